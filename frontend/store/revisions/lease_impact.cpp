#include "store/revisions/lease_impact.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>

#include "base/text.h"
#include "config/document/value.h"
#include "domain/clients/lease_identifiers.h"
#include "domain/lease_marks.h"
#include "domain/overlap.h"
#include "domain/reservation.h"

namespace leasehold {
namespace {

/// With more ranges than this, one query reads on across the gaps between them.
constexpr std::size_t kSeparateQueriesMax = 64;
constexpr std::size_t kLostExamplesMax = 5;

/// Finds the subnet that has an address in its prefix, or a prefix in one of its pools.
class SubnetsByAddress {
  public:
    explicit SubnetsByAddress(const AddressPlan& plan) {
        for (const auto& [id, subnet] : plan.subnets) {
            prefixes_[subnet.prefix.length].emplace(subnet.prefix.first(), id);
            for (const DelegatedRange& pool : subnet.delegated) {
                pools_.emplace(pool.range.last, OwnedPool{pool, id});
            }
        }
    }

    struct OwnedPool {
        DelegatedRange pool;
        std::uint32_t subnet_id;
    };
    /// nullptr: no pool of prefixes has the address.
    const OwnedPool* delegating(const Ip& address) const {
        const auto found = pools_.lower_bound(address);
        const bool has_it = found != pools_.end() && found->second.pool.range.contains(address);
        return has_it ? &found->second : nullptr;
    }

    /// The id of the narrowest subnet, or 0.
    std::uint32_t of(const Lease& lease) const {
        if (lease.kind == LeaseKind::Pd) {
            const OwnedPool* found = delegating(lease.address);
            return found == nullptr ? 0 : found->subnet_id;
        }
        for (const auto& [length, ids] : prefixes_) {
            const auto found = ids.find(first_of_network(lease.address, length));
            if (found != ids.end()) return found->second;
        }
        return 0;
    }

  private:
    std::map<std::uint8_t, std::map<Ip, std::uint32_t>, std::greater<>> prefixes_;  ///< by length
    std::map<Ip, OwnedPool> pools_;  ///< by last address
};

IpRange range_of_prefix(const Prefix& prefix) { return {prefix.first(), prefix.last()}; }

/// Adds the parts of `range` that none of the ascending `covers` has, with their borders.
void add_uncovered(IpRange range, std::span<const IpRange> covers, std::vector<IpRange>& ranges) {
    for (const IpRange& cover : covers) {
        if (cover.last < range.first || range.last < cover.first) continue;
        if (range.first < cover.first) ranges.push_back({range.first, cover.first});
        if (range.last <= cover.last) return;
        range.first = cover.last;
    }
    ranges.push_back(range);
}

void add_lost_ranges(const SubnetSpace& old, const SubnetSpace* now, std::vector<IpRange>& ranges) {
    if (now != nullptr && *now == old) return;
    std::vector<IpRange> covers;
    if (now != nullptr) covers = {range_of_prefix(now->prefix)};
    add_uncovered(range_of_prefix(old.prefix), covers, ranges);
    for (const IpRange& pool : old.pools) {
        if (now != nullptr) add_uncovered(pool, now->pools, ranges);
    }
    for (const DelegatedRange& pool : old.delegated) {
        covers.clear();
        for (std::size_t i = 0; now != nullptr && i < now->delegated.size(); ++i) {
            if (now->delegated[i].length == pool.length) covers.push_back(now->delegated[i].range);
        }
        std::ranges::sort(covers);
        add_uncovered(pool.range, covers, ranges);
    }
}

bool has_same_reservation(const AddressPlan& plan, const ReservedSpace& wanted) {
    const auto [first, last] = plan.reserved.equal_range(wanted.space.address);
    return std::any_of(first, last, [&](const auto& one) { return one.second == wanted; });
}

/// The places of all leases that the change might affect: ascending, and apart from each other.
std::vector<IpRange> affected_ranges(const AddressChange& change) {
    const AddressPlan &before = change.before, &after = change.after;
    std::vector<IpRange> ranges;
    for (const auto& [id, old] : before.subnets) add_lost_ranges(old, after.subnet(id), ranges);
    const SubnetsByAddress old_subnets(before);
    for (const auto& [one, other] : {std::pair(&before, &after), std::pair(&after, &before)}) {
        for (const auto& [address, reserved] : one->reserved) {
            if (has_same_reservation(*other, reserved)) continue;
            ranges.push_back(range_of_prefix(reserved.space));
            // A delegated prefix that contains the reserved one begins before it.
            if (const auto* found = old_subnets.delegating(address)) {
                const Ip first = first_of_network(address, found->pool.length);
                ranges.push_back({first, first});
            }
        }
    }
    std::ranges::sort(ranges);
    std::vector<IpRange> apart;
    for (const IpRange& range : ranges) {
        if (apart.empty() || apart.back().last < range.first) apart.push_back(range);
        apart.back().last = std::max(apart.back().last, range.last);
    }
    return apart;
}

/// nullopt: the identifier is one that leases do not record.
std::optional<bool> identifies_client(const std::string& identifier, const Lease& lease) {
    if (identifier.starts_with("circuit-id") || identifier.starts_with("flex-id")) return {};
    return std::ranges::count(identifiers_of_lease(lease), identifier, &HostIdentifier::text) > 0;
}

enum class ReservedFor : std::uint8_t { Nobody, Another, Unknown, ThisClient };

ReservedFor reserved_for(const AddressPlan& plan, const Lease& lease) {
    const Prefix space = space_of(lease);
    auto next = plan.reserved.lower_bound(space.first());
    if (next != plan.reserved.begin() && std::prev(next)->second.space.contains(space.first())) {
        --next;
    }
    ReservedFor found = ReservedFor::Nobody;
    for (; next != plan.reserved.end() && next->first <= space.last(); ++next) {
        const auto matches = identifies_client(next->second.identifier, lease);
        found = std::max(found, !matches   ? ReservedFor::Unknown
                                : *matches ? ReservedFor::ThisClient
                                           : ReservedFor::Another);
    }
    return found;
}

bool is_in_pool_of(const SubnetSpace& subnet, const Lease& lease) {
    if (lease.kind != LeaseKind::Pd) {
        return std::ranges::any_of(
            subnet.pools, [&](const IpRange& pool) { return pool.contains(lease.address); });
    }
    return std::ranges::any_of(subnet.delegated, [&](const DelegatedRange& pool) {
        return pool.range.contains(lease.address) && pool.length == lease.prefix_length;
    });
}

/// Why the change takes the lease from its client. Empty: it does not.
std::string cause_of_loss(const AddressChange& change, const SubnetsByAddress& new_subnets,
                          const Lease& lease) {
    const AddressPlan &before = change.before, &after = change.after;
    const SubnetSpace *old = before.subnet(lease.subnet_id), *now = after.subnet(lease.subnet_id);
    const ReservedFor was = reserved_for(before, lease), is = reserved_for(after, lease);
    const bool is_outside =
        now != nullptr && lease.kind != LeaseKind::Pd && !now->prefix.contains(lease.address);
    const std::uint32_t heir = new_subnets.of(lease);
    const bool has_pool_moved = old != nullptr && lease.kind == LeaseKind::Pd && heir != 0 &&
                                heir != lease.subnet_id && is == ReservedFor::Nobody &&
                                is_in_pool_of(*old, lease);
    if (old != nullptr && (now == nullptr || is_outside || has_pool_moved)) {
        if (heir != 0) return "renumbered to subnet " + std::to_string(heir);
        return now == nullptr ? kSubnetIsDeleted : "outside the subnet's new prefix";
    }
    if (is == ReservedFor::Another && was != is) return "reserved for another client";
    if (is == ReservedFor::Unknown && was != is) {
        return "reserved by circuit-id or flex-id, perhaps for another client";
    }
    if (old == nullptr || is != ReservedFor::Nobody || is_in_pool_of(*now, lease)) return "";
    if (is_in_pool_of(*old, lease)) return "no longer in a pool";
    return was >= ReservedFor::Unknown ? "no longer reserved, and in no pool" : "";
}

/// Visits every row in the ranges.
Result<void> for_each_lease_in(LeaseStore& store, std::span<const IpRange> ranges,
                               const std::function<void(const Lease&)>& visit) {
    LeaseFilter filter;
    filter.kind = ranges.front().first.is_v4() ? LeaseKind::V4 : LeaseKind::Na;
    filter.with_prefixes = filter.kind == LeaseKind::Na;
    Cursor cursor;
    while (!ranges.empty()) {
        const std::size_t count = ranges.size() > kSeparateQueriesMax ? ranges.size() : 1;
        filter.range = {ranges.front().first, ranges[count - 1].last};
        const auto page = store.list(filter, cursor);
        if (!page) return std::unexpected(page.error());
        const std::span<const IpRange> later = ranges.subspan(count);
        for (const Lease& row : page->rows) {
            while (ranges.front().last < row.address) ranges = ranges.subspan(1);
            if (ranges.front().contains(row.address)) visit(row);
            cursor.after = row.address;
        }
        if (page->last || page->rows.empty()) ranges = later;
    }
    return {};
}

Result<void> add_lost_leases(LeaseStore& store, const AddressChange& change,
                             std::span<const IpRange> ranges, std::vector<LostLeases>& lost) {
    const Question nothing;
    const auto facts = store.look_up({&nothing, 1});
    if (!facts) return std::unexpected(facts.error());
    const SubnetsByAddress new_subnets(change.after);
    std::map<std::pair<std::uint32_t, std::string>, LostLeases> groups;
    const auto visit = [&](const Lease& lease) {
        const bool is_live = lease.state == LeaseState::Assigned && !lease.owner.empty() &&
                             lease.expires_at > facts->front().now && !is_open_offer(lease);
        const std::string cause = is_live ? cause_of_loss(change, new_subnets, lease) : "";
        if (cause.empty()) return;
        LostLeases& group = groups[{lease.subnet_id, cause}];
        if (group.count == 0) group = {change.family, lease.subnet_id, cause};
        if (++group.count > kLostExamplesMax) return;
        group.examples.push_back(lease.kind == LeaseKind::Pd ? space_of(lease).text()
                                                             : lease.address.text());
    };
    return for_each_lease_in(store, ranges, visit).transform([&] {
        for (auto& group : groups) lost.push_back(std::move(group.second));
    });
}

}  // namespace

std::uint64_t LeaseImpact::count() const {
    std::uint64_t sum = 0;
    for (const LostLeases& group : lost) sum += group.count;
    return sum;
}

std::vector<std::string> LeaseImpact::warnings(std::size_t listed_max) const {
    std::vector<std::string> lines;
    std::uint64_t unlisted = 0;
    for (const LostLeases& group : lost) {
        if (lines.size() == listed_max) {
            unlisted += group.count;
            continue;
        }
        lines.push_back(subnet_key(group.family, group.subnet_id).text() + ": " +
                        counted(group.count, "live lease") + " " + group.cause + ": " +
                        join(group.examples, ", ") +
                        (group.count > group.examples.size() ? ", ..." : ""));
    }
    if (unlisted > 0) lines.push_back("and " + counted(unlisted, "more live lease"));
    return lines;
}

bool may_take_leases(const AddressChanges& changes) {
    return std::ranges::any_of(
        changes, [](const AddressChange& change) { return !affected_ranges(change).empty(); });
}

Result<LeaseImpact> find_lease_impact(LeaseStore& leases, const AddressChanges& changes) {
    LeaseImpact impact;
    for (const AddressChange& change : changes) {
        const std::vector<IpRange> ranges = affected_ranges(change);
        if (ranges.empty()) continue;
        const auto searched = add_lost_leases(leases, change, ranges, impact.lost);
        if (!searched) return std::unexpected(searched.error());
    }
    return impact;
}

}  // namespace leasehold
