#include "domain/v4/owner.h"

#include <algorithm>

#include "domain/clients/hosts.h"
#include "domain/clients/network.h"
#include "domain/lease_reuse.h"
#include "domain/v4/reserved.h"

namespace leasehold {
namespace {

/// By its client identifier and by its hardware address: whichever match-client-id went by.
bool names_it_both_ways(const Lease& row, const Packet4& packet) {
    const Bytes* id = packet.options.find(option4::kClientIdentifier);
    return id != nullptr && row.client_id == *id && equal(row.hwaddr, packet.hwaddr());
}

}  // namespace

Bytes owner_of(const Request4& request) {
    return owner_key(LeaseKind::V4, owner_subnet_id(request), 0, request.client);
}

bool is_clients_own(const Lease& row, const Request4& request) {
    return name_one_client(row.owner, owner_of(request)) ||
           names_it_both_ways(row, request.packet) || is_of_its_host(row, request);
}

ClientId hardware_identity(const Packet4& packet) {
    Writer value;
    value.u8(packet.htype);
    value.bytes(packet.hwaddr());
    return {ClientId::Kind::HardwareAddress, value.take()};
}

bool separate_from_clone(Request4& request, const Facts& facts) {
    // With replace-client-id, the identifier is meant to outlast the hardware.
    if (request.client.kind != ClientId::Kind::ClientIdentifier || request.packet.hlen == 0 ||
        request.config->replaces_client_id || request.subnet == nullptr) {
        return false;
    }
    const auto reserved = reserved_address(request);
    if (reserved && (request.host->identifier.type == IdentifierType::ClientId ||
                     request.host->identifier.type == IdentifierType::Duid)) {
        return false;
    }
    const auto is_of_clone = [&](const Lease& row) {
        if (row.hwaddr.empty() || equal(row.hwaddr, request.packet.hwaddr())) return false;
        if (reserved) return row.address != *reserved;
        return is_live(row, facts) && is_kept_for_other(request, row.address, facts);
    };
    if (std::ranges::none_of(facts.mine, is_of_clone)) return false;
    request.client = hardware_identity(request.packet);
    return true;
}

}  // namespace leasehold
