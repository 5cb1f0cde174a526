#include "dns/reserved_names.h"

#include <algorithm>

#include "base/text.h"

namespace leasehold {
namespace {

/// The subnet in which clients get this reservation, if it publishes their names; else nullptr.
const Subnet* publishing_subnet(const StoredReservation& entry, const Config& config) {
    const bool is_global = entry.subnet_id == kGlobalReservations;
    const auto publishes = [&](const Subnet& subnet) {
        const ReservationModes& modes = subnet.reservation_modes;
        return subnet.ddns.publishes_reservations && (is_global ? modes.global : modes.in_subnet) &&
               subnet.prefix.contains(entry.address);
    };
    if (is_global) return config.first_subnet_holding(entry.address, publishes);
    const Subnet* own = config.subnet(entry.subnet_id);
    return own != nullptr && publishes(*own) ? own : nullptr;
}

void add_reserved_name(const StoredReservation& entry, const Config& config, ReservedNames& names) {
    if (entry.hostname.empty() || entry.address.is_v4() != (config.family == Family::V4)) return;
    const Subnet* subnet = publishing_subnet(entry, config);
    if (subnet == nullptr) return;
    // A lease at this address gets its name by the same rules, which may be those of a pool.
    Lease place;
    place.kind = config.family == Family::V4 ? LeaseKind::V4 : LeaseKind::Na;
    place.address = entry.address;
    place.subnet_id = subnet->id;
    const DdnsRules& rules = config.ddns_of(place);
    std::string name = lower_case(reserved_hostname(entry.hostname, subnet->hostnames_of(place)));
    if (!rules.send_updates || name.empty() || name.size() > kHostnameMax) return;
    names.by_address.try_emplace(
        entry.address,
        ReservedName{std::move(name), entry.hwaddr ? to_bytes(*entry.hwaddr) : Bytes(),
                     rules.ttl_for(subnet->lifetimes.standard), rules.update_on_renew,
                     rules.conflict_mode});
}

}  // namespace

const ReservedName* ReservedNames::find(const Ip& address) const {
    const auto found = by_address.find(address);
    return found == by_address.end() ? nullptr : &found->second;
}

bool publishes_reservations(const Config& config) {
    return std::ranges::any_of(config.subnets,
                               [](const Subnet& one) { return one.ddns.publishes_reservations; });
}

ReservedNames reserved_names_of(const Config& config, const StoredReservations* stored) {
    ReservedNames names;
    if (!publishes_reservations(config)) return names;
    StoredReservations configured;
    for (const Reservation& host : config.reservations.all()) add_entries_of(host, configured);
    const bool has_stored = config.asks_hosts_databases && stored != nullptr;
    for (const bool global : {false, true}) {
        const auto add_all = [&](const StoredReservations& entries) {
            for (const StoredReservation& entry : entries) {
                if ((entry.subnet_id == kGlobalReservations) != global) continue;
                add_reserved_name(entry, config, names);
            }
        };
        add_all(configured);
        if (has_stored) add_all(*stored);
    }
    names.is_complete = has_stored || !config.asks_hosts_databases;
    return names;
}

std::vector<Ip> changed_addresses(const ReservedNames& before, const ReservedNames& now) {
    std::vector<Ip> addresses;
    for (const auto& [address, name] : now.by_address) {
        const ReservedName* earlier = before.find(address);
        if (earlier == nullptr || *earlier != name) addresses.push_back(address);
    }
    for (const auto& [address, name] : before.by_address) {
        if (now.find(address) == nullptr) addresses.push_back(address);
    }
    std::ranges::sort(addresses);
    return addresses;
}

}  // namespace leasehold
