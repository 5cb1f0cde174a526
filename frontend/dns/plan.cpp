#include "dns/plan.h"

#include <algorithm>

#include "dns/dhcid.h"
#include "dns/steps.h"

namespace leasehold {
namespace {

/// An administrator may delete a conflicting record, or change a server's policy, at any time.
constexpr Duration kRetryConflict = seconds(3600), kRetryRefusal = seconds(300);
/// A removal that the server keeps refusing is given up after this time.
constexpr Duration kStuckMax = seconds(7 * 86400);

bool is_leaving(DnsState state) { return state == DnsState::Removing || state == DnsState::Stuck; }

bool is_retry_due(DnsState state, const DnsRecord& record, const PlanContext& context) {
    if (record.attempted_at < context.retry_before) return true;
    const Duration age = context.now - record.attempted_at;
    if (state == DnsState::Refused || state == DnsState::Stuck) return age >= kRetryRefusal;
    return state == DnsState::Conflict && age >= kRetryConflict;
}

/// The next state of a direction that the lease asks for.
DnsState when_wanted(DnsState state, const DnsRecord& record, const PlanContext& context) {
    switch (state) {
        case DnsState::Conflict:
        case DnsState::NoZone:
        case DnsState::Refused:
            return is_retry_due(state, record, context) ? DnsState::Adding : state;
        case DnsState::Sent:
            return context.zones != nullptr ? DnsState::Adding : state;
        case DnsState::Withheld:
            return record.forward == DnsState::Unused ? DnsState::Adding : state;
        case DnsState::Present:
        case DnsState::Superseded:
        case DnsState::Invalid:
            return state;
        default:
            return DnsState::Adding;
    }
}

/// A record that failed is removed as well, because an earlier attempt may have added it.
DnsState when_unwanted(bool forward, const DnsRecord& record, const PlanContext& context) {
    const DnsState state = forward ? record.forward : record.reverse;
    // A record without a zone was never sent, even if the publisher has not marked it yet.
    if (state == DnsState::Adding && context.zones != nullptr &&
        place_of(record, forward, *context.zones).zone == nullptr) {
        return DnsState::Unused;
    }
    if (state == DnsState::Unused || state == DnsState::NoZone || state == DnsState::Invalid) {
        return DnsState::Unused;
    }
    if (state != DnsState::Stuck) return DnsState::Removing;
    if (context.now - record.since > kStuckMax) return DnsState::Unused;
    return is_retry_due(state, record, context) ? DnsState::Removing : state;
}

/// A record is removed in the mode in which it was added, so it takes the configured mode only when
/// it is added again. If it may be in DNS without a DHCID, it keeps its mode until its lease ends:
/// any check would take it for a static record.
bool may_change_mode(const DnsRecord& before) {
    if (before.mode != ConflictMode::NoCheckWithoutDhcid) return true;
    const DnsState state = before.forward;
    return !is_published(before.reverse) &&
           (state == DnsState::Conflict || state == DnsState::NoZone || state == DnsState::Refused);
}

DatabaseTime named_since(const Lease& lease, const DdnsRules& rules) {
    // An import changes all leases of a client at once, but dhcpd gave the name to the latest.
    if (begun_at(lease) < lease.changed_at && dhcpd_name_in(lease.user_context)) {
        return begun_at(lease);
    }
    return rules.update_on_renew ? std::max(begun_at(lease), lease.changed_at) : lease.changed_at;
}

/// The record that an address should have.
struct WantedRecord {
    DnsRecord record;  ///< without states
    bool forward = false, reverse = false;
    bool may_begin = true;  ///< false: it is kept up if it exists, but not added
    bool resends_when_renewed = false;
};

WantedRecord wanted_by(const Lease& lease, const PlanContext& context) {
    const DdnsRules& rules = context.config.ddns_of(lease);
    const Bytes dhcid = dhcid_of(lease);
    return {{.id = {lease.address, record_key(lease.hostname, dhcid)},
             .name = lease.hostname,
             .dhcid = dhcid,
             .hwaddr = lease.hwaddr,
             .ttl = rules.ttl_for(lease.valid_lifetime),
             .mode = rules.conflict_mode,
             .since = named_since(lease, rules)},
            lease.fqdn_forward,
            lease.fqdn_reverse,
            rules.send_updates,
            rules.update_on_renew};
}

WantedRecord wanted_by(const Ip& address, const ReservedName& reserved,
                       const PlanContext& context) {
    constexpr Duration kDay = seconds(86'400);
    const bool needs_marker = reserved.mode == ConflictMode::NoCheckWithoutDhcid &&
                              context.zones != nullptr && reserved.name.size() <= kMarkedNameMax;
    const Bytes dhcid = dhcid_of_reserved(
        reserved.name, needs_marker ? ReservedProof::Marker : ReservedProof::Dhcid);
    // Without a marker, only a mode that checks the DHCID spares static records.
    const bool keeps_mode = needs_marker || reserved.mode == ConflictMode::CheckWithDhcid;
    const DatabaseTime today{context.now.us - context.now.us % kDay.us};
    return {{.id = {address, record_key(reserved.name, dhcid)},
             .name = reserved.name,
             .dhcid = dhcid,
             .hwaddr = reserved.hwaddr,
             .ttl = reserved.ttl,
             .mode = keeps_mode ? reserved.mode : ConflictMode::CheckExistsWithDhcid,
             .since = reserved.is_refreshed ? today : DatabaseTime{}},
            /*forward=*/true,
            // kea-dhcp-ddns would replace a static PTR record.
            /*reverse=*/context.zones != nullptr,
            /*may_begin=*/true,
            reserved.is_refreshed};
}

/// After a renaming, the host's lease has the old name until it is renewed. If the reservation has
/// no hardware address, its row remembers that of the host's lease.
bool is_of_reserved_host(const Lease& lease, const ReservedName& reserved,
                         const std::vector<DnsRecord>& records) {
    if (reserved.name == lease.hostname) return true;
    if (lease.hwaddr.empty()) return false;
    if (!reserved.hwaddr.empty()) return reserved.hwaddr == lease.hwaddr;
    return std::ranges::any_of(records, [&](const DnsRecord& record) {
        return record.hwaddr == lease.hwaddr && is_reserved(record);
    });
}

std::optional<WantedRecord> wanted_at(const Ip& address, const Lease* lease,
                                      const std::vector<DnsRecord>& records,
                                      const PlanContext& context) {
    const ReservedName* reserved = context.reserved ? context.reserved->find(address) : nullptr;
    if (lease == nullptr || !wants_dns(*lease)) {
        if (reserved == nullptr) return std::nullopt;
        return wanted_by(address, *reserved, context);
    }
    WantedRecord leased = wanted_by(*lease, context);
    // Without fqdn_forward, the client registers its address itself.
    if (reserved == nullptr || !lease->fqdn_forward) return leased;
    if (!is_of_reserved_host(*lease, *reserved, records)) return leased;
    WantedRecord wanted = wanted_by(address, *reserved, context);
    // The hardware address pairs the families, and `since` chooses among a name's addresses.
    if (wanted.record.hwaddr.empty()) wanted.record.hwaddr = lease->hwaddr;
    wanted.record.since = std::max(wanted.record.since, leased.record.since);
    wanted.reverse = wanted.reverse || leased.reverse;
    return wanted;
}

/// Brings the wanted record up to date. True: DNS must hear of it again.
bool follow_wanted(DnsRecord& record, const WantedRecord& wanted) {
    bool resend = record.ttl != wanted.record.ttl;
    record.ttl = wanted.record.ttl;
    record.hwaddr = wanted.record.hwaddr;
    if (record.mode != wanted.record.mode && record.forward == DnsState::Conflict) resend = true;
    if (wanted.record.since > record.since) {
        record.since = wanted.record.since;
        // The client has come back, and may now have the newest lease of its name.
        resend = resend || wanted.resends_when_renewed || record.forward == DnsState::Superseded;
        // A reserved host's lease shows the DHCID that an earlier server may have given its name.
        resend = resend || (record.forward == DnsState::Conflict && is_reserved(record));
    }
    return resend;
}

/// Gives the record the configured ddns-reverse-zone. A PTR record that it may have under the old
/// one gets a row of its own, which plan() removes since no lease has its key.
void follow_reverse_zone(DnsRecord& record, const PlanContext& context,
                         std::vector<DnsRecord>& left_behind) {
    const std::string& zone = reverse_domain_of(record.id.address, context.config);
    if (record.reverse_zone == zone) return;
    // If its zone has left the configuration too, the old record is out of reach.
    const bool has_zone =
        context.zones == nullptr || place_of(record, false, *context.zones).zone != nullptr;
    if (has_zone && when_unwanted(false, record, context) != DnsState::Unused) {
        const std::uint64_t key = record_key(record.name + " " + record.reverse_zone, record.dhcid);
        left_behind.push_back({.id = {record.id.address, key},
                               .name = record.name,
                               .dhcid = record.dhcid,
                               .mode = record.mode,
                               .reverse = DnsState::Removing,
                               .since = context.now,
                               .planned_at = context.now,
                               .reverse_zone = record.reverse_zone});
    }
    record.reverse_zone = zone;
    record.reverse = DnsState::Unused;
}

}  // namespace

bool wants_dns(const Lease& lease) {
    return is_live(lease) && lease.kind != LeaseKind::Pd && !lease.hostname.empty() &&
           (lease.fqdn_forward || lease.fqdn_reverse);
}

const std::string& reverse_domain_of(const Ip& address, const Config& config) {
    const Subnet* subnet = config.subnet_of(address);
    if (subnet == nullptr) return config.ddns.reverse_zone;
    const Pool* pool = subnet->pool_of(address, address.is_v4() ? LeaseKind::V4 : LeaseKind::Na);
    return (pool != nullptr && pool->ddns ? *pool->ddns : subnet->ddns).reverse_zone;
}

DnsPlace place_of(const DnsRecord& record, bool forward, const DnsSettings& zones) {
    if (forward) return zones.forward_place(record.name);
    return zones.reverse_place(record.id.address, record.reverse_zone);
}

bool updates_on_renewal(const Config& config) {
    const auto in_pool = [](const Pool& pool) { return pool.ddns && pool.ddns->update_on_renew; };
    const auto in_subnet = [&](const Subnet& subnet) {
        return subnet.ddns.update_on_renew || std::ranges::any_of(subnet.pools, in_pool);
    };
    return config.ddns.update_on_renew || std::ranges::any_of(config.subnets, in_subnet);
}

std::vector<DnsRecord> plan(const Ip& address, const Lease* lease, std::vector<DnsRecord> records,
                            const PlanContext& context, bool resend) {
    const bool may_be_reserved = context.reserved != nullptr && !context.reserved->is_complete &&
                                 context.reserved->find(address) == nullptr;
    if (may_be_reserved && std::ranges::any_of(records, is_reserved)) {
        if (!resend) return {};
        // The request must not be lost. A later plan sends the records again to correct their TTL.
        for (DnsRecord& record : records) record.ttl = 0;
        return records;
    }
    const auto own = wanted_at(address, lease, records, context);
    if (own && own->may_begin && std::ranges::count(records, own->record.id, &DnsRecord::id) == 0) {
        const DnsRecord& wanted = own->record;
        records.push_back(
            {.id = wanted.id, .name = wanted.name, .dhcid = wanted.dhcid, .mode = wanted.mode});
    }
    std::vector<DnsRecord> changed, left_behind;
    for (const DnsRecord& before : records) {
        DnsRecord record = before;
        const bool is_own = own && record.id == own->record.id;
        if (is_own) follow_reverse_zone(record, context, left_behind);
        const bool again = is_own && (follow_wanted(record, *own) || resend);
        const auto next = [&](bool forward, bool wanted) {
            if (!wanted) return when_unwanted(forward, record, context);
            const DnsState state = forward ? record.forward : record.reverse;
            return again ? DnsState::Adding : when_wanted(state, record, context);
        };
        record.forward = next(/*forward=*/true, is_own && own->forward);
        record.reverse = next(/*forward=*/false, is_own && own->reverse);
        const bool adds = (record.forward == DnsState::Unused ? record.reverse : record.forward) ==
                          DnsState::Adding;
        if (is_own && adds && may_change_mode(before)) {
            record.mode = own->record.mode;
        }
        // From here on, `since` is the time at which the name ended.
        if (!is_own && !is_leaving(before.forward) && !is_leaving(before.reverse)) {
            record.since = context.now;
        }
        const bool has_work =
            again || record.mode != before.mode || record.forward != before.forward ||
            record.reverse != before.reverse || record.reverse_zone != before.reverse_zone;
        if (has_work) record.planned_at = std::max(context.now, before.planned_at + Duration{1});
        if (record != before) changed.push_back(std::move(record));
    }
    for (DnsRecord& record : left_behind) {
        // An earlier change of the zone may have left a row with this key.
        std::erase_if(changed, [&](const DnsRecord& other) { return other.id == record.id; });
        changed.push_back(std::move(record));
    }
    return changed;
}

void add_dhcpd_record(Lease lease, const DhcpdName& dhcpd, bool has_changed,
                      const PlanContext& context, std::vector<DnsRecord>& records) {
    const DdnsRules& rules = context.config.ddns_of(lease);
    if (context.zones == nullptr || !rules.send_updates) return;
    const bool is_gone = !wants_dns(lease) || lease.hostname != dhcpd.name;
    if (is_gone && !has_changed) return;
    if (std::ranges::count(records, dhcpd.name, &DnsRecord::name) > 0) return;
    lease.hostname = dhcpd.name;
    const Bytes dhcid = dhcid_of(lease);
    records.push_back({.id = {lease.address, record_key(dhcpd.name, dhcid)},
                       .name = dhcpd.name,
                       .dhcid = dhcid,
                       // A removal may be a repeated one, so it must spare static records.
                       .mode = is_gone ? ConflictMode::CheckWithDhcid : rules.conflict_mode,
                       .forward = dhcpd.guard ? DnsState::Adding : DnsState::Unused,
                       .reverse = dhcpd.has_pointer ? DnsState::Adding : DnsState::Unused,
                       .planned_at = context.now,
                       .reverse_zone = reverse_domain_of(lease.address, context.config)});
}

}  // namespace leasehold
