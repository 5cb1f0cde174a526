#include "server/devices/device_rows.h"

#include <algorithm>

#include "base/escape.h"
#include "base/text.h"
#include "codec/duid.h"
#include "control/reports/report_parts.h"
#include "control/reports/search_text.h"
#include "domain/clients/lease_identifiers.h"
#include "server/devices/device_kinds.h"

namespace leasehold {

namespace {

bool is_current(const Lease& lease, DatabaseTime now) {
    return lease.expires_at > now &&
           (lease.state == LeaseState::Assigned || lease.state == LeaseState::Registered);
}

bool is_printable_ascii(ByteView text) {
    return std::ranges::all_of(text, [](auto octet) { return octet >= ' ' && octet <= '~'; });
}

/// Escapes the text, and cuts it between two characters.
void fit_text(std::string& text, std::size_t size_max) {
    if (text.size() <= size_max && is_printable_ascii(as_bytes(text))) return;
    std::string fitted;
    for (std::string_view rest = text; !rest.empty();) {
        const std::size_t size = fitted.size();
        rest.remove_prefix(append_escaped(rest, fitted));
        if (fitted.size() <= size_max) continue;
        fitted.resize(size);
        break;
    }
    text = std::move(fitted);
}

std::string search_text_of(const Device& row, const Bytes& remote_id) {
    std::string all;
    const auto add = [&](const std::string& part) {
        if (part.empty() || all.find(part) != std::string::npos) return;
        all.append(is_printable_ascii(as_bytes(part)) ? part : without_typography(part))
            .push_back('\n');
    };
    if (const auto address = address_in_key(row.key)) add(address->text());
    for (const std::string* text :
         {&row.hostname, &row.comment, &row.maker, &row.device_kind, &row.vendor_class})
        add(*text);
    // People know this maker by its initials, which most of its entries in the registries lack.
    if (row.maker.starts_with("Hewlett")) add("HP");
    for (const Bytes* octets : {&row.identifier.value, &row.hwaddr, &row.circuit_id, &remote_id}) {
        add(to_hex(*octets));
        // A switch often puts a type and a length before the name of its port.
        std::string text = to_string(*octets);
        std::erase_if(text, [](char c) { return c < ' ' || c > '~'; });
        if (text.size() + 2 >= octets->size()) add(text);
    }
    return folded_for_search(all).substr(0, kDeviceSearchTextMax);
}

}  // namespace

DatabaseTime end_of_use(const Lease& lease, DatabaseTime now) {
    constexpr Duration kDay = seconds(86'400);
    const bool is_released = lease.state == LeaseState::Released;
    return std::min(lease.expires_at, is_released
                                          ? lease.changed_at
                                          : DatabaseTime{((now.us / kDay.us) + 2) * kDay.us});
}

Device row_of_lease(const DeviceSources& from) {
    const Lease& lease = *from.lease;
    const auto type = lease.kind == LeaseKind::V4 ? IdentifierType::ClientId : IdentifierType::Duid;
    Device row{.key = device_key(lease.address),
               .kind = lease.kind,
               .subnet_id = lease.subnet_id,
               .state = is_current(lease, from.now) ? DeviceState::Leased : DeviceState::Ended,
               .since = lease.changed_at,
               .prefix_length = lease.prefix_length,
               .identifier = {type, lease.client_id},
               .hwaddr = lease.hwaddr,
               .hostname = lease.hostname};
    if (lease.state == LeaseState::Declined) row.state = DeviceState::Declined;
    if (const auto ids = circuit_ids_of(lease); !ids.empty()) row.circuit_id = ids.back();
    if (lease.user_context.find("\"comment\"") != std::string::npos)
        row.comment = searchable_comment(stored_json(lease.user_context));
    if (const ReservedDevice* host = from.reservation) {
        row.is_reserved = true;
        if (row.hostname.empty()) row.hostname = lower_case(host->hostname);
        if (!host->comment.empty()) row.comment = host->comment;
        const bool has_own_row =
            std::ranges::count(host->addresses, lease.address, &Prefix::address) > 0;
        if (has_own_row && row.state == DeviceState::Ended) row.state = DeviceState::Hidden;
    }
    const ByteView client =
        ByteView(lease.owner).subspan(std::min(kOwnerKeyHeader, lease.owner.size()));
    if (from.sighting != nullptr && from.sighting->client_hash == sighted_client_hash(client)) {
        row.vendor_class = from.sighting->vendor_class;
    } else if (from.old != nullptr && from.old->identifier == row.identifier &&
               (!lease.client_id.empty() || from.old->hwaddr == row.hwaddr)) {
        row.vendor_class = from.old->vendor_class;
    }
    return row;
}

Device row_of_reservation(const Bytes& key, Family family, const DeviceSources& from) {
    const ReservedDevice& host = *from.reservation;
    Device row{.key = key,
               .kind = family == Family::V4 ? LeaseKind::V4 : LeaseKind::Na,
               .subnet_id = host.subnet_id,
               .state = DeviceState::Reserved,
               .is_reserved = true,
               .was_used = from.old != nullptr && from.old->was_used,
               .since = from.old == nullptr ? from.now : from.old->since,
               .identifier = host.identifier,
               .hostname = lower_case(host.hostname),
               .comment = host.comment};
    if (host.identifier.type == IdentifierType::HwAddress) row.hwaddr = host.identifier.value;
    std::optional<DatabaseTime> used_until = from.used_until;
    for (const Prefix& reserved : host.addresses) {
        row.prefix_length = reserved.length;
        if (reserved.first() != reserved.last()) row.kind = LeaseKind::Pd;
        row.since = std::min(row.since, from.now);
        const Lease* lease = from.lease;
        if (lease == nullptr || lease->owner.empty() || !may_identify(host.identifier, *lease))
            continue;
        used_until = end_of_use(*lease, from.now);
        if (is_current(*lease, from.now) && lease->subnet_id == host.subnet_id)
            row.state = DeviceState::Hidden;
    }
    if (used_until) {
        row.was_used = true;
        row.since = *used_until;
    }
    if (host.is_blocked) row.state = DeviceState::Blocked;
    return row;
}

void complete_row(Device& row, const Makers& makers, const DeviceSources& from) {
    const Device* old = from.old;
    if (row.hwaddr.empty() && row.identifier.type == IdentifierType::Duid)
        row.hwaddr = hwaddr_of_duid(row.identifier.value).value_or(Bytes());
    // Another frontend may have had the registries.
    const bool keeps_maker = makers.empty() && old != nullptr && old->hwaddr == row.hwaddr;
    row.maker = keeps_maker ? std::string_view(old->maker) : makers.of(row.hwaddr);
    row.device_kind = kind_of_device(row.vendor_class);
    for (std::string* text : {&row.hostname, &row.maker, &row.vendor_class})
        fit_text(*text, kDeviceValueMax);
    fit_text(row.comment, kDeviceCommentMax);
    for (Bytes* octets : {&row.identifier.value, &row.hwaddr, &row.circuit_id})
        octets->resize(std::min(octets->size(), kDeviceValueMax));
    row.search_text =
        search_text_of(row, is_key_of_lease(row.key) ? from.lease->remote_id : Bytes());
}

}  // namespace leasehold
