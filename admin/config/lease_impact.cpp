#include "admin/config/lease_impact.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <tuple>

#include "admin/config/examples.h"
#include "admin/import/subnet_plan.h"
#include "base/text.h"
#include "config/document/value.h"
#include "config/objects/merge.h"
#include "domain/overlap.h"
#include "domain/reservation.h"

namespace leasehold {
namespace {

/// With more ranges than this, one query reads on across the gaps between them.
constexpr std::size_t kSeparateQueriesMax = 64;
constexpr std::size_t kLeaseWarningsMax = 50;

struct ReservedSpace {
    Prefix space;
    std::string identifier;  ///< "hw-address=02:00:00:00:00:01"
};

/// The addresses that one family's subnets and reservations give to clients.
struct AddressPlan {
    SubnetPlan subnets;
    std::multimap<Ip, ReservedSpace> reserved;  ///< by first address
};

/// It skips invalid values, which check_change() reports.
std::optional<PlannedSubnet> planned_subnet(const ConfigNode& body, Family family) {
    const auto number = [](const ConfigNode& map, std::string_view key) {
        return map.has(key) ? integer_of(*map.find(key)).value_or(0) : 0;
    };
    const bool v4 = family == Family::V4;
    const auto prefix = network_of(std::string(body.text_at("subnet")));
    if (!prefix || prefix->address.is_v4() != v4) return std::nullopt;
    PlannedSubnet subnet;
    subnet.kind = v4 ? LeaseKind::V4 : LeaseKind::Na;
    subnet.id = static_cast<std::uint32_t>(number(body, "id"));
    subnet.prefix = *prefix;
    for (const ConfigNode& pool : body.items("pools")) {
        const auto range = pool_range(std::string(pool.text_at("pool")));
        if (range && range->first.is_v4() == v4) subnet.pools.push_back(*range);
    }
    std::ranges::sort(subnet.pools);
    for (const ConfigNode& pool : body.items("pd-pools")) {
        const auto space = network_of(std::string(pool.text_at("prefix")) + "/" +
                                      std::string(pool.text_at("prefix-len")));
        if (!space || v4 || space->address.is_v4()) continue;
        const auto length = std::clamp<std::int64_t>(number(pool, "delegated-len"), 1, 128);
        subnet.delegated.push_back({*space, static_cast<std::uint8_t>(length)});
    }
    return subnet;
}

void add_reserved_spaces(const ObjectKey& key, const ConfigNode& body, AddressPlan& plan) {
    const auto add = [&](const std::string& text) {
        const auto space = network_of(text);
        if (!space || space->address.is_v4() != (key.family == Family::V4)) return;
        plan.reserved.emplace(space->address,
                              ReservedSpace{*space, key.name.substr(key.name.find('/') + 1)});
    };
    if (body.has("ip-address")) add(std::string(body.text_at("ip-address")) + "/32");
    for (const ConfigNode& address : body.items("ip-addresses")) add(address.text + "/128");
    for (const ConfigNode& prefix : body.items("prefixes")) add(prefix.text);
}

AddressPlan address_plan(const ConfigObjects& file, const ConfigObjects& stored, Family family) {
    std::vector<PlannedSubnet> subnets;
    std::set<std::pair<Ip, std::uint8_t>> stored_prefixes;
    AddressPlan plan;
    for (const ConfigObjects* source : {&stored, &file}) {
        for (const auto& [key, object] : *source) {
            const bool matters =
                key.kind == ObjectKind::Subnet || key.kind == ObjectKind::Reservation;
            if (!matters || key.family != family || object->tags.empty()) continue;
            if (source == &file && stored.contains(key)) continue;
            const ConfigNode body = tree_of_body(object->body).value_or(ConfigNode());
            if (key.kind == ObjectKind::Reservation) {
                add_reserved_spaces(key, body, plan);
            } else if (auto subnet = planned_subnet(body, family)) {
                const std::pair prefix(subnet->prefix.address, subnet->prefix.length);
                if (source == &stored) stored_prefixes.insert(prefix);
                if (source == &file && stored_prefixes.contains(prefix)) continue;
                subnets.push_back(std::move(*subnet));
            }
        }
    }
    plan.subnets = SubnetPlan(std::move(subnets));
    return plan;
}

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

void add_lost_ranges(const PlannedSubnet& old, const PlannedSubnet* now,
                     std::vector<IpRange>& ranges) {
    std::vector<IpRange> covers;
    if (now != nullptr) covers = {range_of_prefix(now->prefix)};
    add_uncovered(range_of_prefix(old.prefix), covers, ranges);
    for (const IpRange& pool : old.pools) {
        if (now != nullptr) add_uncovered(pool, now->pools, ranges);
    }
    for (const PlannedPrefixPool& pool : old.delegated) {
        covers.clear();
        for (std::size_t i = 0; now != nullptr && i < now->delegated.size(); ++i) {
            if (now->delegated[i].delegated_length != pool.delegated_length) continue;
            covers.push_back(range_of_prefix(now->delegated[i].prefix));
        }
        std::ranges::sort(covers);
        add_uncovered(range_of_prefix(pool.prefix), covers, ranges);
    }
}

bool has_same_reservation(const AddressPlan& plan, const ReservedSpace& wanted) {
    const auto [first, last] = plan.reserved.equal_range(wanted.space.address);
    return std::any_of(first, last, [&](const auto& one) {
        return one.second.space == wanted.space && one.second.identifier == wanted.identifier;
    });
}

/// The places of all leases that the change might affect: ascending, and apart from each other.
std::vector<IpRange> affected_ranges(const AddressPlan& before, const AddressPlan& after) {
    std::vector<IpRange> ranges;
    for (const PlannedSubnet& old : before.subnets.subnets()) {
        add_lost_ranges(old, after.subnets.by_id(old.kind, old.id), ranges);
    }
    for (const auto& [one, other] : {std::pair(&before, &after), std::pair(&after, &before)}) {
        for (const auto& [address, reserved] : one->reserved) {
            if (has_same_reservation(*other, reserved)) continue;
            ranges.push_back(range_of_prefix(reserved.space));
            // A delegated prefix that contains the reserved one begins before it.
            const PlannedSubnet* subnet = before.subnets.of(LeaseKind::Pd, address);
            if (subnet == nullptr) continue;
            for (const PlannedPrefixPool& pool : subnet->delegated) {
                if (!pool.prefix.contains(address)) continue;
                const Ip first = first_of_network(address, pool.delegated_length);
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
    const auto is = [&](IdentifierType type, ByteView value) {
        return identifier == HostIdentifier{type, to_bytes(value)}.text();
    };
    if (identifier.starts_with("circuit-id") || identifier.starts_with("flex-id")) return {};
    const ByteView id = lease.client_id;
    if (is(IdentifierType::HwAddress, lease.hwaddr)) return true;
    if (lease.kind != LeaseKind::V4) return is(IdentifierType::Duid, id);
    // RFC 4361 §6.1: the type 255 and an IAID precede the DUID.
    constexpr std::size_t kBeforeDuid = 5;
    const bool has_duid = id.size() > kBeforeDuid && id.front() == 255;
    return is(IdentifierType::ClientId, id) ||
           (has_duid && is(IdentifierType::Duid, id.subspan(kBeforeDuid)));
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

bool is_in_pool_of(const PlannedSubnet& subnet, const Lease& lease) {
    if (lease.kind != LeaseKind::Pd) {
        return std::ranges::any_of(
            subnet.pools, [&](const IpRange& pool) { return pool.contains(lease.address); });
    }
    return std::ranges::any_of(subnet.delegated, [&](const PlannedPrefixPool& pool) {
        return pool.prefix.contains(lease.address) && pool.delegated_length == lease.prefix_length;
    });
}

/// Why the change takes the lease from its client. Empty: it does not.
std::string cause_of_loss(const AddressPlan& before, const AddressPlan& after, const Lease& lease) {
    const PlannedSubnet* old = before.subnets.by_id(lease.kind, lease.subnet_id);
    const PlannedSubnet* now = after.subnets.by_id(lease.kind, lease.subnet_id);
    const ReservedFor was = reserved_for(before, lease), is = reserved_for(after, lease);
    const bool is_outside =
        now != nullptr && lease.kind != LeaseKind::Pd && !now->prefix.contains(lease.address);
    if (old != nullptr && (now == nullptr || is_outside)) {
        const PlannedSubnet* heir = after.subnets.of(lease.kind, lease.address);
        if (heir != nullptr) return "renumbered to subnet " + std::to_string(heir->id);
        return now == nullptr ? "whose subnet is deleted" : "outside the subnet's new prefix";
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
        if (!page) return tl::unexpected(page.error());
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

/// By family, subnet id and cause.
using LostLeases = std::map<std::tuple<Family, std::uint32_t, std::string>, FirstExamples>;

/// False: the change affects no address of this family.
Result<bool> find_lost_leases(LeaseStore& store, const AddressPlan& before,
                              const AddressPlan& after, Family family, LostLeases& lost) {
    const std::vector<IpRange> ranges = affected_ranges(before, after);
    if (ranges.empty()) return false;
    const Question nothing;
    const auto facts = store.look_up({&nothing, 1});
    if (!facts) return tl::unexpected(facts.error());
    const auto visit = [&](const Lease& lease) {
        const bool is_live = lease.state == LeaseState::Assigned && !lease.owner.empty() &&
                             lease.expires_at > facts->front().now && !is_open_offer(lease);
        const std::string cause = is_live ? cause_of_loss(before, after, lease) : "";
        if (cause.empty()) return;
        lost[{family, lease.subnet_id, cause}].add(
            lease.kind == LeaseKind::Pd ? space_of(lease).text() : lease.address.text());
    };
    return for_each_lease_in(store, ranges, visit).map([] { return true; });
}

std::vector<std::string> warnings_about(const LostLeases& lost) {
    std::vector<std::string> warnings;
    std::uint64_t unlisted = 0;
    for (const auto& [where, leases] : lost) {
        const auto& [family, subnet_id, cause] = where;
        if (warnings.size() == kLeaseWarningsMax) {
            unlisted += leases.count();
            continue;
        }
        warnings.push_back(subnet_key(family, subnet_id).text() + ": " +
                           counted(leases.count(), "live lease") + " " + cause + ": " +
                           leases.names());
    }
    if (unlisted > 0) warnings.push_back("and " + counted(unlisted, "more live lease"));
    return warnings;
}

}  // namespace

Result<LeaseImpact> find_lease_impact(LeaseStore& leases, const ConfigObjects& file,
                                      const ConfigObjects& before, const ConfigObjects& after) {
    const ConfigObjects changes = changes_between(before, after);
    LostLeases lost;
    bool affects_addresses = false;
    for (const Family family : {Family::V4, Family::V6}) {
        if (objects_of(changes, family, ObjectKind::Subnet).empty() &&
            objects_of(changes, family, ObjectKind::Reservation).empty()) {
            continue;
        }
        const auto searched = find_lost_leases(leases, address_plan(file, before, family),
                                               address_plan(file, after, family), family, lost);
        if (!searched) return tl::unexpected(searched.error());
        affects_addresses = affects_addresses || *searched;
    }
    if (!lost.empty() || !affects_addresses) return LeaseImpact{warnings_about(lost)};
    // Unlike list(), this reads one page whichever family the rows have.
    return leases.changed_since({}).map(
        [](const Changes& page) { return LeaseImpact{{}, page.rows.empty()}; });
}

}  // namespace leasehold
