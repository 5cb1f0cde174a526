#include "store/sql/sql_commit.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace leasehold {
namespace {

/// After this many collisions in one commit, the exchanges are written one by one. Isolating one
/// contested row by halving takes six collisions, and each of them waits for a lock.
constexpr unsigned kSplitsMax = 12;

std::vector<const Ip*> addresses_of(const Pending& pending) {
    std::vector<const Ip*> addresses;
    for (const Change& change : pending.writes->changes) addresses.push_back(&change.address);
    for (const Claim& claim : pending.writes->claims) addresses.push_back(&claim.lease.address);
    return addresses;
}

/// Gives up on exchanges whose writes were rolled back.
void set_conflict(std::span<const Pending> batch, const std::string& why) {
    for (const Pending& pending : batch) *pending.outcome = {Outcome::Kind::Conflict, {}, why};
}

}  // namespace

SqlCommit::SqlCommit(Session& session, const StoreOptions& options, SqlOutbox& outbox,
                     Session::Deadline deadline)
    : session_(session),
      writer_(session, options, outbox),
      reconnector_(session, deadline),
      retry_deadline_(deadline - std::chrono::microseconds(options.deadline.us / 2)) {}

Result<void> SqlCommit::commit(std::span<const Pending> batch, unsigned tries_max) {
    if (batch.empty()) return {};
    std::vector<Pending> rest(batch.begin(), batch.end());
    for (unsigned tries = 1;; ++tries) {
        const auto done = writer_.write(rest);
        if (done) return {};
        const SessionError& error = done.error();
        switch (error.kind) {
            case SessionError::Kind::Lost:
            case SessionError::Kind::InDoubt:
                if (auto connected = reconnector_.reconnect(error); !connected) return connected;
                break;
            case SessionError::Kind::Retry:
                if (rest.size() > 1 && may_retry()) {
                    return ++collisions_ <= kSplitsMax ? commit_unlocked_first(rest, error)
                                                       : commit_one_by_one(rest, error);
                }
                if (tries < tries_max && may_retry()) break;
                set_conflict(rest, error.message);
                return {};
            case SessionError::Kind::Refused:
                return commit_halves(rest, error);
            case SessionError::Kind::Unusable:
            case SessionError::Kind::Barred:
                return fail(error.message);
        }
    }
}

/// After a collision: asks which rows are locked, and commits the other exchanges first. The locked
/// rows get one more attempt per commit. A batch thus waits for locks twice (in all 0.1 s on
/// PostgreSQL, 2 s on MariaDB) however many rows are locked; halving would wait at every step.
Result<void> SqlCommit::commit_unlocked_first(std::span<const Pending> batch,
                                              const SessionError& error) {
    const std::set<Bytes> locked = locked_addresses(batch);
    std::vector<Pending> free, blocked;
    for (const Pending& pending : batch) {
        const bool is_blocked = std::ranges::any_of(addresses_of(pending), [&](const Ip* address) {
            return locked.contains(to_bytes(address->bytes()));
        });
        (is_blocked ? blocked : free).push_back(pending);
    }
    // A collision over an owner, or with an uncommitted new row, shows no locked address.
    if (blocked.empty()) return commit_halves(batch, error);
    const bool retried_before = std::exchange(retried_locked_rows_, true);
    if (auto done = commit(free); !done) return done;
    if (!retried_before && may_retry()) return commit(blocked, 1);
    set_conflict(blocked, error.message);
    return {};
}

/// After bad data, or a collision that no locked row explains: commits each half separately. An
/// exchange that the database rejects on its own is Refused.
Result<void> SqlCommit::commit_halves(std::span<const Pending> batch, const SessionError& error) {
    if (batch.size() == 1) {
        *batch.front().outcome = {Outcome::Kind::Refused, {}, error.message};
        return {};
    }
    const std::size_t half = batch.size() / 2;
    return commit(batch.first(half)).and_then([&] { return commit(batch.subspan(half)); });
}

/// After many collisions: commits each exchange separately, which by then is faster than halving.
Result<void> SqlCommit::commit_one_by_one(std::span<const Pending> batch,
                                          const SessionError& error) {
    for (std::size_t i = 0; i < batch.size(); ++i) {
        if (!may_retry()) {
            set_conflict(batch.subspan(i), error.message);
            break;
        }
        if (auto done = commit(batch.subspan(i, 1)); !done) return done;
    }
    return {};
}

/// The batch's addresses whose rows other transactions have locked. Empty if the query fails.
std::set<Bytes> SqlCommit::locked_addresses(std::span<const Pending> batch) {
    Argument addresses = Argument::list({});
    for (const Pending& pending : batch) {
        for (const Ip* address : addresses_of(pending)) {
            addresses.values.emplace_back(address->bytes());
        }
    }
    std::set<Bytes> locked;
    if (const auto answer = session_.run(statements::kHeld, std::vector{addresses})) {
        for (const Row& row : answer->rows) locked.insert(bytes_of(row.front()));
    }
    return locked;
}

}  // namespace leasehold
