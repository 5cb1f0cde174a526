#include "events/radius/radius_accounting.h"

#include <algorithm>

#include "domain/clients/radius_clients.h"
#include "events/radius/radius_names.h"

namespace leasehold {
namespace {

/// RFC 2866 §5.1.
std::uint32_t accounting_status_of(LeaseEventKind kind) {
    constexpr std::uint32_t kStart = 1, kStop = 2, kInterimUpdate = 3;
    if (kind == LeaseEventKind::Assigned) return kStart;
    return kind == LeaseEventKind::Renewed ? kInterimUpdate : kStop;
}

RadiusAttribute leased_attribute_of(const Lease& lease) {
    if (lease.kind == LeaseKind::Pd) {
        return {radius::kDelegatedIpv6Prefix, radius_prefix({lease.address, lease.prefix_length})};
    }
    return {lease.kind == LeaseKind::V4 ? radius::kFramedIpAddress : radius::kFramedIpv6Address,
            to_bytes(lease.address.bytes())};
}

}  // namespace

std::optional<RadiusMessage> accounting_request_of(const LeaseEvent& event,
                                                   const RadiusSettings& settings) {
    const Lease& lease = event.lease;
    if ((bit_of(event.kind) & kAccountedKinds) == 0) return std::nullopt;
    // An address that a ping has found in use was nobody's, though its row may have an old session.
    const bool names_nobody =
        lease.owner.empty() && lease.hwaddr.empty() && lease.client_id.empty();
    if (event.kind == LeaseEventKind::Declined && names_nobody) return std::nullopt;
    // A session that has begun gets its Stop even if its subnet has become exempt.
    const bool is_accounted = !lease.owner.empty() && settings.accounts_in(lease.subnet_id);
    if (!is_accounted && !session_in(lease.user_context)) return std::nullopt;

    const Family family = lease.kind == LeaseKind::V4 ? Family::V4 : Family::V6;
    const IdentifierType type =
        family == Family::V4 ? IdentifierType::ClientId : IdentifierType::Duid;
    const std::string name = radius_name_of({type, lease.client_id}, family, settings);
    const std::string hardware =
        radius_name_of({IdentifierType::HwAddress, lease.hwaddr}, family, settings);
    const AccountingSession session = session_of(lease);

    RadiusAttributes attributes;
    add_radius_text(attributes, radius::kUserName, name.empty() ? hardware : name);
    if (!name.empty()) add_radius_text(attributes, radius::kCallingStationId, hardware);
    attributes.push_back(leased_attribute_of(lease));
    add_radius_text(attributes, radius::kAcctSessionId, session.id);
    attributes.push_back(
        {radius::kAcctStatusType, radius_number(accounting_status_of(event.kind))});
    // RFC 2866 §5.7, and RFC 2869 §2.1 for an Interim-Update.
    if (const auto start = start_of(session); start && event.kind != LeaseEventKind::Assigned) {
        const std::int64_t length_s = (accounted_time_of(event) - *start).us / seconds(1).us;
        const auto sent = std::clamp<std::int64_t>(length_s, 0, UINT32_MAX);
        attributes.push_back(
            {radius::kAcctSessionTime, radius_number(static_cast<std::uint32_t>(sent))});
    }
    if (!session.echo.empty()) attributes.push_back({radius::kClass, session.echo});
    for (const ConfiguredAttribute& configured : settings.accounting_attributes) {
        attributes.push_back(radius_attribute_of(configured.definition, configured.value));
    }
    if (find_attribute(attributes, radius::kNasPort) == nullptr) {
        attributes.push_back(
            {radius::kNasPort, radius_number(settings.nas_port_of(lease.subnet_id))});
    }
    return RadiusMessage{RadiusCode::AccountingRequest, std::move(attributes)};
}

}  // namespace leasehold
