#include "store/revisions/address_review.h"

#include <algorithm>
#include <format>
#include <set>

#include "base/text.h"
#include "config/document/section.h"
#include "domain/option_schema.h"
#include "store/hosts/host_row.h"
#include "store/hosts/stored_hosts.h"

namespace leasehold {
namespace {

/// Visits the reservations of the subnets whose ids pass the test.
Result<void> for_each_host(std::span<HostTable* const> tables, Family family,
                           const std::function<bool(std::uint32_t)>& is_wanted,
                           const std::function<void(const Reservation&)>& visit) {
    const OptionSchema schema({}, nullptr, family);
    const auto visit_rows = [&](const HostRows& rows) {
        std::optional<Reservation> whole;
        for (const Row& row : rows) {
            auto host = read_host(row, schema, /*with_options=*/false);
            if (host && whole) whole->prefixes.append_range(host->reservation.prefixes);
            if (host && !whole) whole = std::move(host->reservation);
        }
        if (whole) visit(*whole);
    };
    for (HostTable* table : tables) {
        const auto ids = table->subnet_ids(family);
        if (!ids) return std::unexpected(ids.error());
        for (const std::uint32_t id : *ids) {
            if (!is_wanted(id)) continue;
            if (auto done = for_each_stored_host(*table, family, id, visit_rows); !done)
                return done;
        }
    }
    return {};
}

/// A reservation in a hosts database keeps its lease outside the pools. Adds those that may do so,
/// or may cease to, to both plans, and returns whether there were any.
Result<bool> add_keeping_hosts(std::span<HostTable* const> tables, const LeaseImpact& impact,
                               AddressChange& change) {
    std::set<std::uint32_t> ids = change.subnets_with_other_hosts();
    for (const LostLeases& group : impact.lost) {
        if (group.family == change.family && group.cause == kIsInNoPool)
            ids.insert(group.subnet_id);
    }
    bool has_added = false;
    if (ids.empty()) return false;
    ids.insert(kGlobalReservations);
    const auto add = [&](const Reservation& host) {
        change.before.add_reservation(host);
        change.after.add_reservation(host);
        has_added = true;
    };
    return for_each_host(
               tables, change.family, [&](auto id) { return ids.contains(id); }, add)
        .transform([&] { return has_added; });
}

bool keeps_prefix(const AddressChange& change, std::uint32_t id) {
    const SubnetSpace *old = change.before.subnet(id), *now = change.after.subnet(id);
    return old != nullptr && now != nullptr && old->prefix == now->prefix;
}

/// Finds the reservations whose subnet is deleted or has another prefix, and those of unknown
/// subnets that a new one covers.
Result<void> review_hosts(std::span<HostTable* const> tables, const AddressChange& change,
                          std::map<std::uint32_t, LeftBehind>& deleted, AddressReview& review) {
    const bool adds_subnet = has_new_subnet(change);
    if (!adds_subnet && deleted.empty()) return {};
    const auto is_affected = [&](std::uint32_t id) {
        if (change.before.subnet(id) != nullptr) return !keeps_prefix(change, id);
        return adds_subnet && id != kGlobalReservations && change.after.subnet(id) == nullptr;
    };
    const SubnetsByAddress subnets(change.after);
    return for_each_host(tables, change.family, is_affected, [&](const Reservation& host) {
        const std::uint32_t id = host.subnet_id;
        const SubnetSpace *old = change.before.subnet(id), *now = change.after.subnet(id);
        if (const auto found = deleted.find(id); found != deleted.end())
            ++found->second.reservations;
        bool is_exposed = false, is_stranded = false;
        for (const Prefix& space : reserved_spaces(host)) {
            const bool is_address = space.first() == space.last();
            if (now != nullptr && is_address && now->prefix.contains(space.address)) continue;
            const std::uint32_t heir = subnets.holding(space.address, !is_address);
            if (heir != 0 && heir != id && (old != nullptr || !keeps_prefix(change, heir)))
                is_exposed = true;
            if (now != nullptr && old->prefix.contains(space.address)) is_stranded = true;
        }
        if (is_exposed || is_stranded)
            ++(is_exposed ? review.exposed : review.stranded)[subnet_key(change.family, id)];
    });
}

void review_subnets(std::span<HostTable* const> tables, const AddressChange& change,
                    AddressReview& review) {
    std::map<std::uint32_t, LeftBehind> deleted;
    for (const auto& [id, subnet] : change.before.subnets) {
        if (change.after.subnet(id) == nullptr) deleted[id] = {change.family, id};
    }
    for (const LostLeases& group : review.impact.lost) {
        const auto found = deleted.find(group.subnet_id);
        if (group.family == change.family && group.cause == kSubnetIsDeleted &&
            found != deleted.end())
            found->second.leases = group.count;
    }
    if (const auto done = review_hosts(tables, change, deleted, review); !done)
        review.hosts_error = done.error().message;
    for (const auto& [id, left] : deleted) {
        if (left.leases + left.reservations > 0) review.left_behind.push_back(left);
    }
}

/// "3 in DHCPv4 subnet 7, and others in 2 more subnets"
std::string counts_text(const std::map<ObjectKey, std::uint64_t>& counts) {
    const auto& [subnet, count] = *counts.begin();
    return std::format(
        "{} in {}{}", count, subnet.text(),
        counts.size() == 1 ? "" : ", and others in " + counted(counts.size() - 1, "more subnet"));
}

}  // namespace

std::string LeftBehind::text() const {
    std::vector<std::string> what, remedies;
    if (leases > 0) {
        what.push_back(counted(leases, "live lease"));
        remedies.push_back(numbered("lease", family) + "-wipe");
    }
    if (reservations > 0) {
        what.push_back(counted(reservations, "reservation") + " in a hosts database");
        remedies.emplace_back("reservation-del");
    }
    return std::format(
        "{} leaves behind {}, which a later subnet with this id would inherit: remove them with "
        "{}.",
        subnet_key(family, subnet_id).text(), join(what, " and "), join(remedies, " and "));
}

bool AddressReview::needs_confirmation() const {
    return !leases_error.empty() || !impact.lost.empty() || !exposed.empty();
}

std::vector<std::string> AddressReview::warnings() const {
    std::vector<std::string> all;
    if (!leases_error.empty()) all.push_back("the leases could not be checked: " + leases_error);
    if (!hosts_error.empty())
        all.push_back("a hosts database could not be checked: " + hosts_error);
    if (may_drop) {
        all.emplace_back(
            "the class DROP has a new test. Clients that pass it get no answer, so their live "
            "leases will end.");
    }
    if (!exposed.empty()) {
        all.push_back(std::format(
            "reservations in a hosts database would stop working, because their addresses are now "
            "in a subnet with another id: {}. Keep the old id, or add them again with the new one.",
            counts_text(exposed)));
    }
    if (!stranded.empty()) {
        all.push_back(std::format(
            "reservations in a hosts database have addresses outside the new prefix: {}. Give them "
            "new addresses.",
            counts_text(stranded)));
    }
    return all;
}

bool has_new_subnet(const AddressChange& change) {
    return std::ranges::any_of(change.after.subnets, [&](const auto& subnet) {
        return !keeps_prefix(change, subnet.first);
    });
}

bool may_drop_clients(const AddressChanges& changes) {
    return std::ranges::any_of(changes, [](const AddressChange& change) {
        const std::string& tests = change.after.drop_tests;
        return !change.lacks_before && !tests.empty() && tests != change.before.drop_tests;
    });
}

AddressReview review_addresses(LeaseStore& leases, std::span<HostTable* const> hosts,
                               AddressChanges changes) {
    AddressReview review{.may_drop = may_drop_clients(changes)};
    auto impact = find_lease_impact(leases, changes);
    bool has_more_hosts = false;
    for (AddressChange& change : changes) {
        const auto added = impact ? add_keeping_hosts(hosts, *impact, change) : false;
        if (!added) review.hosts_error = added.error().message;
        has_more_hosts = has_more_hosts || added.value_or(false);
    }
    if (has_more_hosts) impact = find_lease_impact(leases, changes);
    if (impact) {
        review.impact = std::move(*impact);
    } else {
        review.leases_error = impact.error().message;
    }
    for (const AddressChange& change : changes) review_subnets(hosts, change, review);
    return review;
}

}  // namespace leasehold
