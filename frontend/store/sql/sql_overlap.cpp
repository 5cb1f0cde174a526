#include "store/sql/sql_overlap.h"

#include <algorithm>
#include <bit>
#include <iterator>
#include <map>
#include <utility>

#include "base/hash.h"
#include "domain/overlap.h"
#include "store/cells.h"
#include "store/lease_store.h"
#include "store/sql/records.h"
#include "store/statements/statements.h"

namespace leasehold {
namespace {

/// New leases in one kAround. Each may lie in some forty larger prefixes, and SQLite takes 32,766
/// parameters.
constexpr std::size_t kClaimsAtOnce = 256;

/// Expired leases that one statement marks, and how many such statements a transaction runs. Beyond
/// that they stay in the way until housekeeping has reclaimed them.
constexpr std::size_t kRevokedAtOnce = 1000;
constexpr unsigned kRevocationsMax = 64;

/// The lists that say where kAround or kClaimApart looks.
class Surroundings {
  public:
    enum class For : std::uint8_t { Around, Alone };

    Surroundings(std::span<const Claim* const> fresh, For whom) : for_alone_(whom == For::Alone) {
        for (const Claim* claim : fresh) add(*claim);
        // SQLite wants one at least: nothing is between an address and itself.
        const Bytes some = to_bytes(fresh.front()->lease.address.bytes());
        if (ranges_.empty()) ranges_.emplace_back(some, some);
    }

    /// They look into this object.
    std::vector<Argument> arguments() const {
        std::vector<Argument> all(for_alone_ ? 6 : 3, Argument::list({}));
        for (const auto& [after, before] : ranges_) {
            all[0].values.emplace_back(ByteView(after));
            all[1].values.emplace_back(ByteView(before));
        }
        for (const auto& [first, longest] : larger_) all[2].values.emplace_back(first.bytes());
        if (!for_alone_) return all;
        for (const auto& [first, longest] : larger_) {
            all[3].values.emplace_back(std::int64_t{longest});
        }
        for (const auto& [first, last] : networks_) {
            all[4].values.emplace_back(first.bytes());
            all[5].values.emplace_back(last.bytes());
        }
        return all;
    }

  private:
    void add(const Claim& claim) {
        if (claim.lease.kind == LeaseKind::V4) return;
        const Prefix wanted = space_of(claim.lease);
        if (for_alone_ && wanted.length > kNetworkLength) {
            Bytes first = to_bytes(wanted.address.bytes());
            std::fill(first.begin() + kNetworkLength / 8, first.end(), std::uint8_t{0});
            add_network({*Ip::from_bytes(first), kNetworkLength});
        } else {
            for (const Prefix& larger : prefixes_around(wanted)) add(larger);
        }
        if (wanted.length == 128) return;
        Bytes after = to_bytes(wanted.address.bytes());
        if (claim.excluded && claim.excluded->length > wanted.length) {
            // Whatever begins there may reach beyond it.
            add({claim.excluded->address, 128});
            ranges_.emplace_back(after, to_bytes(claim.excluded->address.bytes()));
            after = to_bytes(claim.excluded->last().bytes());
        }
        // One octet more sorts behind the last address, and before the next.
        Bytes before = to_bytes(wanted.last().bytes());
        before.push_back(0);
        ranges_.emplace_back(std::move(after), std::move(before));
    }

    /// Few networks have many clients: what is around one of them is looked for once.
    void add_network(const Prefix& network) {
        if (!networks_.try_emplace(network.address, network.last()).second) return;
        add(network);
        for (const Prefix& larger : prefixes_around(network)) add(larger);
    }

    void add(const Prefix& larger) {
        std::uint8_t& longest = larger_[larger.address];
        longest = std::max(longest, larger.length);
    }

    /// Longer prefixes than this are so rare that they have an index.
    static constexpr std::uint8_t kNetworkLength = 64;

    const bool for_alone_;
    std::vector<std::pair<Bytes, Bytes>> ranges_;
    std::map<Ip, Ip> networks_;          ///< first and last addresses
    std::map<Ip, std::uint8_t> larger_;  ///< where they begin, and the longest of those that count
};

/// The block of 2^(128 - length) addresses, as a number: its bits, with a one behind them, but for
/// the first, which tells no addresses apart that anybody delegates.
std::int64_t number_of_block(std::uint64_t bits, unsigned length) {
    const unsigned rest = 64 - length;
    return std::bit_cast<std::int64_t>(bits >> rest << rest << 1 | std::uint64_t{1} << rest);
}

/// Nothing in PostgreSQL shows a row that is not committed. So a transaction locks the blocks that
/// its new leases lie in: shared where it has a part of the block, exclusively where it has the
/// whole. Blocks have 8, 16, … 64 bits, and a prefix of a length between counts as the larger one.
/// It locks the owners too: otherwise two frontends that give one client a lease at once would meet
/// at the unique key, which is an error in the server's log.
BoundStatement hold_blocks(std::span<const Claim* const> claims) {
    constexpr unsigned kStep = 8, kLongest = 64;
    std::map<std::int64_t, bool> alone;
    for (const Claim* claim : claims) {
        if (!claim->lease.owner.empty()) {
            alone[std::bit_cast<std::int64_t>(hash64(claim->lease.owner, HashSeed::Known))] = true;
        }
        if (claim->lease.kind == LeaseKind::V4) continue;
        const std::uint64_t bits = Reader(claim->lease.address.bytes()).u64();
        const unsigned length = claim->lease.prefix_length;
        const unsigned whole = std::clamp(length / kStep * kStep, kStep, kLongest);
        for (unsigned part = kStep; part < whole; part += kStep) {
            alone.try_emplace(number_of_block(bits, part), false);
        }
        // Two addresses are apart by their keys.
        alone[number_of_block(bits, whole)] |= length < 128;
        const std::uint64_t blocks = length < kStep ? 1U << (kStep - length) : 1;
        for (std::uint64_t next = 1; next < blocks; ++next) {
            alone[number_of_block(bits + (next << (kLongest - kStep)), kStep)] = true;
        }
    }
    std::vector<Argument> arguments(2, Argument::list({}));
    for (const auto& [number, is_alone] : alone) {
        arguments[0].values.emplace_back(number);
        arguments[1].values.emplace_back(std::int64_t{is_alone ? 1 : 0});
    }
    return {&statements::kHold, std::move(arguments)};
}

/// Calls `found` with each row of kAround or kAnnounced that is in the way of a claim, the row's
/// address, and the claim's.
template <class Found>
void each_in_way(const Answer& answer, std::span<const Claim* const> fresh, Found found) {
    for (const Row& row : answer.rows) {
        const auto address = Ip::from_bytes(bytes_of(row.at(0)));
        if (!address) continue;
        const Prefix taken{*address, static_cast<std::uint8_t>(number_of(row.at(1)))};
        for (const Claim* claim : fresh) {
            // The primary key decides between leases that begin at one address.
            if (taken.address != claim->lease.address && is_in_way(taken, *claim)) {
                found(row, taken.address, claim->lease.address);
            }
        }
    }
}

}  // namespace

SessionResult<Answer> claim_apart(Session& session, std::vector<Argument> arguments,
                                  std::span<const Claim* const> claims, bool stays_open) {
    const Surroundings surroundings(claims, Surroundings::For::Alone);
    std::ranges::move(surroundings.arguments(), std::back_inserter(arguments));
    const BoundStatement steps[] = {hold_blocks(claims),
                                    {&statements::kClaimApart, std::move(arguments)}};
    return stays_open ? session.begin_with(steps) : session.run_together(steps);
}

SessionResult<Answer> claim_offers(Session& session, std::vector<Argument> arguments,
                                   std::span<const Claim* const> offers) {
    const BoundStatement steps[] = {hold_blocks(offers),
                                    {&statements::kClaim, std::move(arguments)}};
    return session.run_together(steps);
}

OverlapGuard::OverlapGuard(Session& session, Duration skew_margin, std::uint64_t id,
                           std::optional<std::string> recorded_as)
    : session_(session), skew_margin_(skew_margin), id_(id), recorded_as_(std::move(recorded_as)) {
    Writer octets;
    octets.u8(0);
    octets.u64(id);
    key_ = octets.take();
}

OverlapGuard::~OverlapGuard() {
    if (!told_.empty()) (void)withdraw(key_);
}

SessionResult<void> OverlapGuard::begin(std::span<const Claim* const> expected) {
    if (auto told = announce(); !told) return told;
    held_.clear();
    if (session_.dialect() != Dialect::Postgres || expected.empty()) return session_.begin();
    const BoundStatement hold = hold_blocks(expected);
    if (auto begun = session_.begin_with({&hold, 1}); !begun) {
        session_.rollback();
        return tl::unexpected(std::move(begun.error()));
    }
    for (const Claim* claim : expected) held_.insert(claim->lease.address);
    return {};
}

bool OverlapGuard::is_announced(std::span<const Claim* const> fresh) {
    if (session_.sees_all_locks()) return true;
    for (const Claim* claim : fresh) {
        if (!told_.contains(claim->lease.address)) coming_.push_back(claim->lease);
    }
    return coming_.empty();
}

SessionResult<std::set<Ip>> OverlapGuard::find_overlapping(std::span<const Claim* const> fresh,
                                                           const AllowedOverlaps& allowed) {
    const auto is_held = [&](const Claim* claim) { return held_.contains(claim->lease.address); };
    if (session_.dialect() == Dialect::Postgres && !std::ranges::all_of(fresh, is_held)) {
        const BoundStatement hold = hold_blocks(fresh);
        auto held = session_.run(*hold.statement, hold.arguments);
        if (!held) return tl::unexpected(held.error());
    }
    // Announcements are read before leases: one that is withdrawn in between is a lease by then.
    auto overlapping = session_.sees_all_locks() ? std::set<Ip>() : find_announced(fresh);
    if (!overlapping || !overlapping->empty()) return overlapping;
    for (std::size_t at = 0; at < fresh.size(); at += kClaimsAtOnce) {
        auto some =
            find_leased(fresh.subspan(at, std::min(kClaimsAtOnce, fresh.size() - at)), allowed);
        if (!some) return some;
        overlapping->merge(*some);
    }
    return overlapping;
}

/// If two transactions see each other's announcement, the one whose lease begins first stays: it
/// comes again when the other has given way.
SessionResult<std::set<Ip>> OverlapGuard::find_announced(std::span<const Claim* const> fresh) {
    const std::vector<Argument> age = {Argument::scalar((kChangesOverlap + skew_margin_).us)};
    const auto announced = session_.run(statements::kAnnounced, age);
    if (!announced) return tl::unexpected(announced.error());
    std::set<Ip> overlapping;
    std::set<Bytes> outdated;
    bool waits = false;
    each_in_way(*announced, fresh, [&](const Row& row, const Ip& taken, const Ip& claimed) {
        const Bytes& key = bytes_of(row.at(3));
        if (key == key_) return;
        if (number_of(row.at(2)) == 0) {
            outdated.insert(key);
        } else if (taken < claimed) {
            overlapping.insert(claimed);
        } else {
            waits = true;
        }
    });
    if (!overlapping.empty()) return overlapping;
    if (waits) {
        return tl::unexpected(SessionError{SessionError::Kind::Retry,
                                           "another node was about to lease a part of the same"});
    }
    for (const Bytes& key : outdated) {
        if (auto gone = withdraw(key); !gone) return tl::unexpected(gone.error());
    }
    return overlapping;
}

/// Looks until no expired lease is left in the way, or none of them can be revoked.
SessionResult<std::set<Ip>> OverlapGuard::find_leased(std::span<const Claim* const> fresh,
                                                      const AllowedOverlaps& allowed) {
    const Surroundings surroundings(fresh, Surroundings::For::Around);
    std::vector<Argument> arguments = surroundings.arguments();
    arguments.push_back(Argument::scalar(skew_margin_.us));
    for (unsigned revocations_left = kRevocationsMax;;) {
        const auto answer = session_.run(statements::kAround, arguments);
        if (!answer) return tl::unexpected(answer.error());
        std::set<Ip> overlapping, expired;
        each_in_way(*answer, fresh, [&](const Row& row, const Ip& taken, const Ip& claimed) {
            if (allowed.contains({claimed, taken})) return;
            if (number_of(row.at(2)) != 0 || revocations_left == 0) {
                overlapping.insert(claimed);
            } else if (expired.size() < kRevokedAtOnce) {
                expired.insert(taken);
            }
        });
        if (!overlapping.empty() || expired.empty()) return overlapping;
        const auto revoked = revoke(expired);
        if (!revoked) return tl::unexpected(revoked.error());
        revocations_left = *revoked == 0 ? 0 : revocations_left - 1;
    }
}

/// Marks those rows as reclaimed that have expired and are not locked. Returns how many.
SessionResult<std::size_t> OverlapGuard::revoke(const std::set<Ip>& expired) {
    std::vector<Argument> arguments = {Argument::list({}), Argument::scalar(skew_margin_.us),
                                       Argument::scalar(std::bit_cast<std::int64_t>(id_))};
    for (const Ip& address : expired) arguments[0].values.emplace_back(address.bytes());
    const auto marked = session_.run(statements::kReclaimMark, arguments);
    if (!marked) return tl::unexpected(marked.error());
    if (!recorded_as_ || marked->affected == 0) return marked->affected;
    Records records;
    for (const Ip& address : expired) records.add(address, id_);
    return session_.run(statements::kRecord, records.arguments(LeaseEvent::Expired, *recorded_as_))
        .map([&](const Answer&) { return marked->affected; });
}

SessionResult<void> OverlapGuard::announce() {
    if (coming_.empty()) return {};
    std::vector<Argument> arguments(4, Argument::list({}));
    for (const Lease& lease : coming_) {
        arguments[0].values.emplace_back(static_cast<std::int64_t>(lease.kind));
        arguments[1].values.emplace_back(std::int64_t{lease.subnet_id});
        arguments[2].values.emplace_back(lease.address.bytes());
        arguments[3].values.emplace_back(std::int64_t{lease.prefix_length});
        told_.insert(lease.address);
    }
    arguments.push_back(Argument::scalar(ByteView(key_)));
    auto made = session_.run(statements::kAnnounce, arguments);
    coming_.clear();
    if (!made) return tl::unexpected(std::move(made.error()));
    return {};
}

SessionResult<std::size_t> OverlapGuard::withdraw(ByteView key) {
    const std::vector<Argument> arguments = {Argument::scalar(key)};
    return session_.run(statements::kWithdraw, arguments).map([](const Answer& gone) {
        return gone.affected;
    });
}

SessionResult<void> OverlapGuard::commit() {
    if (!told_.empty()) {
        const auto withdrawn = withdraw(key_);
        if (!withdrawn) {
            session_.rollback();
            return tl::unexpected(withdrawn.error());
        }
        if (*withdrawn < told_.size()) {
            session_.rollback();
            told_.clear();
            (void)withdraw(key_);
            return tl::unexpected(SessionError{
                SessionError::Kind::Retry, "another node has withdrawn this one's announcement"});
        }
    }
    auto done = session_.commit();
    if (done) told_.clear();
    return done;
}

}  // namespace leasehold
