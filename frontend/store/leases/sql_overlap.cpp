#include "store/leases/sql_overlap.h"

#include <algorithm>
#include <bit>
#include <iterator>
#include <map>
#include <utility>

#include "domain/overlap.h"
#include "store/cells.h"
#include "store/events/sql_outbox.h"
#include "store/lease_store.h"
#include "store/lease_table/block_locks.h"
#include "store/lease_table/history_statements.h"
#include "store/lease_table/lease_row.h"
#include "store/lease_table/lease_statements.h"
#include "store/lease_table/records.h"
#include "store/leases/claim_statements.h"

namespace leasehold {
namespace {

/// New leases per kAround statement. Each adds some forty enclosing prefixes, and SQLite accepts
/// 32,766 parameters.
constexpr std::size_t kClaimsAtOnce = 256;

/// Expired leases that one statement reclaims, and the limit on such statements for one check. Any
/// further expired leases block the claim until housekeeping has reclaimed them.
constexpr std::size_t kReclaimedAtOnce = 1000;
constexpr unsigned kReclaimRoundsMax = 64;

/// The addresses and ranges in which kAround or kClaimApart searches for overlapping leases.
class SearchArea {
  public:
    enum class For : std::uint8_t { Around, ClaimApart };

    SearchArea(std::span<const Claim* const> claims, For statement)
        : for_claim_apart_(statement == For::ClaimApart) {
        for (const Claim* claim : claims) add(*claim);
        // SQLite needs at least one range, so add an empty one if there is none.
        const Bytes some = to_bytes(claims.front()->lease.address.bytes());
        if (ranges_.empty()) ranges_.emplace_back(some, some);
    }

    /// The arguments point into this object.
    std::vector<Argument> arguments() const {
        std::vector<Argument> all(for_claim_apart_ ? 6 : 3, Argument::list({}));
        for (const auto& [after, before] : ranges_) {
            all[0].values.emplace_back(ByteView(after));
            all[1].values.emplace_back(ByteView(before));
        }
        for (const auto& [first, longest] : enclosing_) all[2].values.emplace_back(first.bytes());
        if (!for_claim_apart_) return all;
        for (const auto& [first, longest] : enclosing_) {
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
        if (for_claim_apart_ && wanted.length > kNetworkLength) {
            Bytes first = to_bytes(wanted.address.bytes());
            std::fill(first.begin() + kNetworkLength / 8, first.end(), std::uint8_t{0});
            add_network({*Ip::from_bytes(first), kNetworkLength});
        } else {
            for (const Prefix& enclosing : prefixes_around(wanted)) add(enclosing);
        }
        if (wanted.length == 128) return;
        Bytes after = to_bytes(wanted.address.bytes());
        if (claim.excluded && claim.excluded->length > wanted.length) {
            // A prefix that starts where the excluded part starts may extend beyond that part.
            if (claim.excluded->address != wanted.address) add({claim.excluded->address, 128});
            ranges_.emplace_back(after, to_bytes(claim.excluded->address.bytes()));
            after = to_bytes(claim.excluded->last().bytes());
        }
        // The bound is exclusive. An extra octet sorts after the last address and before the next.
        Bytes before = to_bytes(wanted.last().bytes());
        before.push_back(0);
        ranges_.emplace_back(std::move(after), std::move(before));
    }

    /// Many clients share one /64 network, so each network is searched only once.
    void add_network(const Prefix& network) {
        if (!networks_.try_emplace(network.address, network.last()).second) return;
        add(network);
        for (const Prefix& enclosing : prefixes_around(network)) add(enclosing);
    }

    void add(const Prefix& enclosing) {
        std::uint8_t& longest = enclosing_[enclosing.address];
        longest = std::max(longest, enclosing.length);
    }

    /// Prefixes longer than this are rare, and have an index of their own.
    static constexpr std::uint8_t kNetworkLength = 64;

    const bool for_claim_apart_;
    std::vector<std::pair<Bytes, Bytes>> ranges_;
    std::map<Ip, Ip> networks_;             ///< first address to last address
    std::map<Ip, std::uint8_t> enclosing_;  ///< first address to the longest length that overlaps
};

/// Calls `found(row, row's address, claim's address)` for each row of kAround or kAnnounced that
/// overlaps a claim.
template <class Found>
void for_each_overlap(const Answer& answer, std::span<const Claim* const> claims, Found found) {
    for (const Row& row : answer.rows) {
        const auto address = Ip::from_bytes(bytes_of(row.at(0)));
        if (!address) continue;
        const Prefix taken{*address, static_cast<std::uint8_t>(number_of(row.at(1)))};
        for (const Claim* claim : claims) {
            // The primary key decides between leases that begin at one address.
            if (taken.address != claim->lease.address && is_in_way(taken, *claim)) {
                found(row, taken.address, claim->lease.address);
            }
        }
    }
}

}  // namespace

SessionResult<Answer> claim_unless_overlapping(Session& session, std::vector<Argument> arguments,
                                               std::span<const Claim* const> claims,
                                               Duration lately, bool leave_open) {
    const SearchArea area(claims, SearchArea::For::ClaimApart);
    std::ranges::move(area.arguments(), std::back_inserter(arguments));
    arguments.push_back(Argument::scalar(lately.us));
    const BoundStatement steps[] = {lock_blocks_and_owners(claims),
                                    {&statements::kClaimApart, std::move(arguments)}};
    return leave_open ? session.begin_with(steps) : session.run_together(steps);
}

SessionResult<Answer> claim_offers(Session& session, std::vector<Argument> arguments,
                                   std::span<const Claim* const> offers) {
    const BoundStatement steps[] = {lock_blocks_and_owners(offers),
                                    {&statements::kClaim, std::move(arguments)}};
    return session.run_together(steps);
}

OverlapGuard::OverlapGuard(Session& session, Duration skew_margin, std::uint64_t write_id,
                           std::optional<std::string> recorded_as, SqlOutbox* outbox)
    : session_(session),
      skew_margin_(skew_margin),
      write_id_(write_id),
      recorded_as_(std::move(recorded_as)),
      outbox_(outbox),
      announcement_(session, write_id) {}

SessionResult<void> OverlapGuard::begin(std::span<const Claim* const> expected) {
    return begin_with(expected, std::nullopt).transform([](const Answer&) {});
}

SessionResult<Answer> OverlapGuard::begin_with(std::span<const Claim* const> expected,
                                               std::optional<BoundStatement> first) {
    if (auto announced = announcement_.publish(); !announced)
        return std::unexpected(announced.error());
    locked_.clear();
    has_met_ended_ = false;
    std::vector<BoundStatement> steps;
    if (session_.dialect() == Dialect::Postgres && !expected.empty()) {
        steps.push_back(lock_blocks_and_owners(expected));
        for (const Claim* claim : expected) locked_.insert(claim->lease.address);
    }
    if (first) steps.push_back(std::move(*first));
    if (steps.empty()) return session_.begin().transform([] { return Answer(); });
    auto answer = session_.begin_with(steps);
    if (!answer) session_.rollback();
    return answer;
}

bool OverlapGuard::is_announced(std::span<const Claim* const> claims) {
    if (session_.sees_all_locks()) return true;
    bool has_all = true;
    for (const Claim* claim : claims) has_all = announcement_.add(claim->lease);
    return has_all;
}

SessionResult<std::set<Ip>> OverlapGuard::find_overlapping(std::span<const Claim* const> claims,
                                                           const AllowedOverlaps& allowed) {
    const auto is_locked = [&](const Claim* claim) {
        return locked_.contains(claim->lease.address);
    };
    if (session_.dialect() == Dialect::Postgres && !std::ranges::all_of(claims, is_locked)) {
        const BoundStatement locks = lock_blocks_and_owners(claims);
        auto locked = session_.run(*locks.statement, locks.arguments);
        if (!locked) return std::unexpected(locked.error());
    }
    // Read announcements before leases. An announcement that is committed in between is then found
    // as a lease.
    auto overlapping = session_.sees_all_locks() ? std::set<Ip>() : find_announced(claims);
    if (!overlapping || !overlapping->empty()) return overlapping;
    for (std::size_t at = 0; at < claims.size(); at += kClaimsAtOnce) {
        auto some =
            find_leased(claims.subspan(at, std::min(kClaimsAtOnce, claims.size() - at)), allowed);
        if (!some) return some;
        overlapping->merge(*some);
    }
    return overlapping;
}

/// If two transactions see each other's announcement, the lease with the lower address wins. Its
/// transaction gets Retry, and succeeds once the other has withdrawn.
SessionResult<std::set<Ip>> OverlapGuard::find_announced(std::span<const Claim* const> claims) {
    const auto announced = announcement_.others(kChangesOverlap + skew_margin_);
    if (!announced) return std::unexpected(announced.error());
    std::set<Ip> overlapping;
    std::set<Bytes> outdated;
    bool must_wait = false;
    for_each_overlap(*announced, claims, [&](const Row& row, const Ip& taken, const Ip& claimed) {
        if (number_of(row.at(2)) == 0) {
            outdated.insert(bytes_of(row.at(3)));
        } else if (taken < claimed) {
            overlapping.insert(claimed);
        } else {
            must_wait = true;
        }
    });
    if (!overlapping.empty()) return overlapping;
    if (must_wait) {
        return std::unexpected(SessionError{SessionError::Kind::Retry,
                                            "another node was about to lease a part of the same"});
    }
    for (const Bytes& key : outdated) {
        if (auto gone = announcement_.withdraw(key); !gone) return std::unexpected(gone.error());
    }
    return overlapping;
}

/// Reclaims expired leases that overlap a claim, and searches again. An expired lease that cannot
/// be reclaimed counts as an overlap.
SessionResult<std::set<Ip>> OverlapGuard::find_leased(std::span<const Claim* const> claims,
                                                      const AllowedOverlaps& allowed) {
    const SearchArea area(claims, SearchArea::For::Around);
    std::vector<Argument> arguments = area.arguments();
    arguments.push_back(Argument::scalar(skew_margin_.us));
    arguments.emplace_back();
    for (unsigned rounds_left = kReclaimRoundsMax;;) {
        const Duration lately = has_met_ended_ ? Duration{} : lately_;
        arguments.back() = Argument::scalar(lately.us);
        const auto answer = session_.run(statements::kAround, arguments);
        if (!answer) return std::unexpected(answer.error());
        std::set<Ip> overlapping, expired;
        for_each_overlap(*answer, claims, [&](const Row& row, const Ip& taken, const Ip& claimed) {
            if (allowed.contains({claimed, taken})) return;
            if (number_of(row.at(2)) != 0 || rounds_left == 0) {
                overlapping.insert(claimed);
            } else if (expired.size() < kReclaimedAtOnce) {
                expired.insert(taken);
            }
        });
        if (!overlapping.empty() || expired.empty()) return overlapping;
        if (lately > Duration{}) {
            // Search again without the ended rows, which may have filled the limited answer.
            has_met_ended_ = true;
            continue;
        }
        const auto reclaimed = reclaim_expired(expired);
        if (!reclaimed) return std::unexpected(reclaimed.error());
        rounds_left = *reclaimed == 0 ? 0 : rounds_left - 1;
    }
}

SessionResult<std::vector<Lease>> OverlapGuard::find_ended(std::span<const Claim* const> claims) {
    std::vector<Lease> ended;
    for (std::size_t at = 0; has_met_ended_ && at < claims.size(); at += kClaimsAtOnce) {
        const auto some = claims.subspan(at, std::min(kClaimsAtOnce, claims.size() - at));
        const SearchArea area(some, SearchArea::For::Around);
        std::vector<Argument> arguments = area.arguments();
        arguments.push_back(Argument::scalar(lately_.us));
        auto answer = session_.run(statements::kEndedAround, arguments);
        if (!answer) return std::unexpected(answer.error());
        for (Row& row : answer->rows) {
            auto lease = read_lease(std::move(row), 0);
            const auto overlaps = [&](const Claim* claim) {
                return is_in_way(space_of(*lease), *claim);
            };
            if (lease && std::ranges::any_of(some, overlaps)) ended.push_back(std::move(*lease));
        }
    }
    return ended;
}

/// Marks the rows as reclaimed if they are still expired and not locked. Returns how many.
SessionResult<std::size_t> OverlapGuard::reclaim_expired(const std::set<Ip>& expired) {
    std::vector<Argument> arguments = {Argument::list({}), Argument::scalar(skew_margin_.us),
                                       Argument::scalar(std::bit_cast<std::int64_t>(write_id_))};
    for (const Ip& address : expired) arguments[0].values.emplace_back(address.bytes());
    const auto marked =
        outbox_ != nullptr
            ? outbox_->reclaim(std::vector(expired.begin(), expired.end()), skew_margin_, write_id_)
            : session_.run(statements::kReclaimMark, arguments).transform([](const Answer& answer) {
                  return answer.affected;
              });
    if (!marked || !recorded_as_ || *marked == 0) return marked;
    HistoryRecords records;
    for (const Ip& address : expired) records.add(address, write_id_);
    return session_
        .run(statements::kRecord, records.arguments(HistoryEvent::Expired, *recorded_as_))
        .transform([&](const Answer&) { return *marked; });
}

}  // namespace leasehold
