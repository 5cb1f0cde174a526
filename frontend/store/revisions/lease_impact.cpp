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
constexpr char kIsOutsidePrefix[] = "outside the subnet's new prefix";
constexpr char kIsForAnother[] = "reserved for another client";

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

void add_guarded_ranges(const SubnetSpace& old, const SubnetSpace& now,
                        std::vector<IpRange>& ranges) {
    if (loses_selector(old.admission, now.admission) ||
        old.admission.hosts != now.admission.hosts ||
        has_stricter_guard(old.admission, now.admission, std::nullopt)) {
        ranges.push_back(range_of_prefix(old.prefix));
        for (const DelegatedRange& pool : old.delegated) ranges.push_back(pool.range);
    }
    for (const ClassGuard& guard : now.admission.guards) {
        if (guard.pool && !std::ranges::contains(old.admission.guards, guard))
            ranges.push_back(*guard.pool);
    }
}

void add_lost_ranges(const SubnetSpace& old, const SubnetSpace* now, std::vector<IpRange>& ranges) {
    if (now != nullptr && *now == old) return;
    if (now != nullptr) add_guarded_ranges(old, *now, ranges);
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
    if (change.lacks_before) {
        const auto all = Prefix::from_text(change.family == Family::V4 ? "0.0.0.0/0" : "::/0");
        return {range_of_prefix(all.value())};
    }
    const AddressPlan &before = change.before, &after = change.after;
    std::vector<IpRange> ranges;
    for (const auto& [id, old] : before.subnets) add_lost_ranges(old, after.subnet(id), ranges);
    const SubnetsByAddress old_subnets(before);
    if (!change.subnets_with_other_hosts().empty()) {
        // A reserved prefix may lie outside all subnets and pools.
        for (const auto& one : before.reserved) ranges.push_back(range_of_prefix(one.second.space));
    }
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

/// True if a pool of the subnet has the lease, or a reservation that counts there may give it.
bool is_given_in(const AddressPlan& plan, const SubnetSpace& subnet, const Lease& lease) {
    const auto [first, last] = plan.reserved.equal_range(lease.address);
    return is_in_pool_of(subnet, lease) || std::any_of(first, last, [&](const auto& one) {
               const ReservedSpace& host = one.second;
               return subnet.admission.hosts.has(host.identifier, host.is_global) &&
                      identifies_client(host.identifier, lease).value_or(true);
           });
}

/// The subnet that renews the lease: one whose pool has it, even if the lease names another.
std::uint32_t renewing_subnet(const AddressPlan& plan, const SubnetsByAddress& subnets,
                              const Lease& lease) {
    const auto gives = [&](std::uint32_t id) {
        const SubnetSpace* subnet = plan.subnet(id);
        return subnet != nullptr && is_in_pool_of(*subnet, lease);
    };
    if (gives(lease.subnet_id)) return lease.subnet_id;
    const std::uint32_t giving = subnets.holding(lease.address, lease.kind == LeaseKind::Pd, gives);
    return giving != 0 ? giving : lease.subnet_id;
}

/// Why a configuration does not renew the lease, whatever came before it. Empty: it does.
std::string cause_of_misfit(const AddressPlan& plan, const SubnetsByAddress& subnets,
                            const Lease& lease, std::uint32_t subnet_id) {
    const bool is_prefix = lease.kind == LeaseKind::Pd;
    const SubnetSpace* named = plan.subnet(lease.subnet_id);
    if (named == nullptr || (!is_prefix && !named->prefix.contains(lease.address))) {
        const std::uint32_t heir = subnets.holding(lease.address, is_prefix);
        if (heir != 0) return "renumbered to subnet " + std::to_string(heir);
        return named == nullptr ? "whose subnet this configuration lacks" : kIsOutsidePrefix;
    }
    const ReservedFor reserved = reserved_for(plan, lease);
    if (reserved == ReservedFor::Another) return kIsForAnother;
    return is_given_in(plan, *plan.subnet(subnet_id), lease) ? "" : kIsInNoPool;
}

/// Why the change takes the lease from its client. Empty: it does not.
std::string cause_of_loss(const AddressChange& change, const SubnetsByAddress& new_subnets,
                          const Lease& lease, std::uint32_t subnet_id) {
    const AddressPlan &before = change.before, &after = change.after;
    if (change.lacks_before) return cause_of_misfit(after, new_subnets, lease, subnet_id);
    const SubnetSpace *old = before.subnet(subnet_id), *now = after.subnet(subnet_id);
    const ReservedFor was = reserved_for(before, lease), is = reserved_for(after, lease);
    const bool is_outside = old != nullptr && now != nullptr && lease.kind != LeaseKind::Pd &&
                            old->prefix.contains(lease.address) &&
                            !now->prefix.contains(lease.address);
    const std::uint32_t heir = new_subnets.holding(lease.address, lease.kind == LeaseKind::Pd);
    const bool has_pool_moved = old != nullptr && lease.kind == LeaseKind::Pd && heir != 0 &&
                                heir != subnet_id && is == ReservedFor::Nobody &&
                                is_in_pool_of(*old, lease);
    if (old != nullptr && (now == nullptr || is_outside || has_pool_moved)) {
        if (heir != 0) return "renumbered to subnet " + std::to_string(heir);
        return now == nullptr ? kSubnetIsDeleted : kIsOutsidePrefix;
    }
    if (is == ReservedFor::Another && was != is) return kIsForAnother;
    if (is == ReservedFor::Unknown && was != is) {
        return "reserved by circuit-id or flex-id, perhaps for another client";
    }
    if (old == nullptr) return "";
    if (is == ReservedFor::Nobody && !is_in_pool_of(*now, lease)) {
        if (is_in_pool_of(*old, lease)) return kIsInNoPool;
        if (was >= ReservedFor::Unknown) return kIsNoLongerReserved;
    }
    if (is_given_in(before, *old, lease) && !is_given_in(after, *now, lease))
        return "whose reservation does not count, and in no pool";
    // The classes of a pool do not apply to a reserved address.
    const auto pooled = is == ReservedFor::Nobody ? std::optional(lease.address) : std::nullopt;
    if (has_stricter_guard(old->admission, now->admission, pooled))
        return "behind a new or changed client class";
    return loses_selector(old->admission, now->admission)
               ? "whose relay or interface may no longer select the subnet"
               : "";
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
    const AddressPlan& serving = change.lacks_before ? change.after : change.before;
    const SubnetsByAddress old_subnets(serving), new_subnets(change.after);
    std::map<std::pair<std::uint32_t, std::string>, LostLeases> groups;
    const auto visit = [&](const Lease& lease) {
        const bool is_live = lease.state == LeaseState::Assigned && !lease.owner.empty() &&
                             lease.expires_at > facts->front().now && !is_open_offer(lease);
        if (!is_live) return;
        const std::uint32_t subnet_id = renewing_subnet(serving, old_subnets, lease);
        const std::string cause = cause_of_loss(change, new_subnets, lease, subnet_id);
        if (cause.empty()) return;
        // A caller who is limited to some subnets sees a group by its id, and can change
        // reservations. Such a loss must therefore be filed under the lease's own subnet.
        const bool is_of_pool = cause == kIsInNoPool || cause == kSubnetIsDeleted;
        const std::uint32_t shown_id = is_of_pool ? subnet_id : lease.subnet_id;
        LostLeases& group = groups[{shown_id, cause}];
        if (group.count == 0) group = {change.family, shown_id, cause};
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
