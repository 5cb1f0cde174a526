#include "store/leases/announcement.h"

#include "store/cells.h"
#include "store/leases/announcement_statements.h"

namespace leasehold {

Announcement::Announcement(Session& session, std::uint64_t write_id) : session_(session) {
    Writer octets;
    octets.u8(0);
    octets.u64(write_id);
    key_ = octets.take();
}

Announcement::~Announcement() {
    if (!announced_.empty()) (void)withdraw(key_);
}

bool Announcement::add(const Lease& lease) {
    if (!announced_.contains(lease.address)) queued_.push_back(lease);
    return queued_.empty();
}

SessionResult<Answer> Announcement::others(Duration age_max) {
    auto all = session_.run(statements::kAnnounced, scalars_of({age_max.us}));
    if (all) std::erase_if(all->rows, [&](const Row& row) { return bytes_of(row.at(3)) == key_; });
    return all;
}

SessionResult<void> Announcement::publish() {
    if (queued_.empty()) return {};
    std::vector<Argument> arguments(4, Argument::list({}));
    for (const Lease& lease : queued_) {
        add_row(arguments, {static_cast<std::int64_t>(lease.kind), std::int64_t{lease.subnet_id},
                            lease.address.bytes(), std::int64_t{lease.prefix_length}});
        announced_.insert(lease.address);
    }
    arguments.push_back(Argument::scalar(ByteView(key_)));
    auto made = session_.run(statements::kAnnounce, arguments);
    queued_.clear();
    if (!made) return std::unexpected(std::move(made.error()));
    return {};
}

SessionResult<std::size_t> Announcement::withdraw(ByteView key) {
    const std::vector<Argument> arguments = {Argument::scalar(key)};
    return session_.run(statements::kWithdraw, arguments).transform([](const Answer& gone) {
        return gone.affected;
    });
}

SessionResult<void> Announcement::commit(std::span<const BoundStatement> last) {
    if (!announced_.empty()) {
        const auto withdrawn = withdraw(key_);
        if (!withdrawn) {
            session_.rollback();
            return std::unexpected(withdrawn.error());
        }
        if (*withdrawn < announced_.size()) {
            session_.rollback();
            announced_.clear();
            (void)withdraw(key_);
            return std::unexpected(SessionError{
                SessionError::Kind::Retry, "another node has withdrawn this one's announcement"});
        }
    }
    auto done = session_.commit_with(last);
    if (done) announced_.clear();
    return done;
}

}  // namespace leasehold
