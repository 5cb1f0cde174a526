#include "events/lease_fields.h"

namespace leasehold {
namespace {

/// A released lease is shown with a lifetime of 0.
std::uint32_t shown_lifetime(const Lease& lease) {
    return lease.state == LeaseState::Released ? 0 : lease.valid_lifetime;
}

/// Kea's "client last transmission time": when the lease began, was extended last, or released.
std::int64_t shown_cltt(const Lease& lease) {
    const DatabaseTime extended =
        is_infinite(lease) ? lease.changed_at : lease.expires_at - seconds(shown_lifetime(lease));
    return extended.us / 1'000'000;
}

}  // namespace

nlohmann::json lease_fields(const Lease& lease) {
    nlohmann::json json{
        {"ip-address", lease.address.text()}, {"subnet-id", lease.subnet_id},
        {"cltt", shown_cltt(lease)},          {"valid-lft", shown_lifetime(lease)},
        {"hostname", lease.hostname},         {"fqdn-fwd", lease.fqdn_forward},
        {"fqdn-rev", lease.fqdn_reverse},     {"state", static_cast<int>(lease.state)}};
    if (lease.pool_id != 0) json["pool-id"] = lease.pool_id;
    const std::string client = to_hex(lease.client_id, ':');
    const bool v4 = lease.kind == LeaseKind::V4;
    if (v4 || !lease.hwaddr.empty()) json["hw-address"] = to_hex(lease.hwaddr, ':');
    if (v4) {
        if (!client.empty()) json["client-id"] = client;
        return json;
    }
    json["duid"] = client.empty() ? kDuidOfNobody : client;
    json["iaid"] = lease.iaid;
    json["preferred-lft"] = lease.preferred_lifetime;
    json["type"] = lease.kind == LeaseKind::Pd ? "IA_PD" : "IA_NA";
    if (lease.kind == LeaseKind::Pd) json["prefix-len"] = lease.prefix_length;
    return json;
}

}  // namespace leasehold
