#include "domain/v4/reserved.h"

#include "domain/clients/address_guard.h"
#include "domain/v4/owner.h"

namespace leasehold {

std::optional<Ip> reserved_address(const Request4& request) {
    if (request.host == nullptr || request.subnet == nullptr) return std::nullopt;
    const std::optional<Ip>& address = request.host->address;
    if (!address) return std::nullopt;
    const Subnet& subnet = subnet_at(request, *address);
    if (!subnet.prefix.contains(*address)) return std::nullopt;
    if (!may_have_address(subnet, LeaseKind::V4, *address, AddressSource::Reservation, {})) {
        return std::nullopt;
    }
    const bool of_subnet = request.host->subnet_id != kGlobalReservations;
    // Kea: who says that none is in a pool lets everybody have what is.
    const bool ignored =
        of_subnet && subnet.reservation_modes.out_of_pool && subnet.pool_of(*address) != nullptr;
    return ignored ? std::nullopt : address;
}

std::optional<Bytes> duid_of(const Bytes& client_identifier) {
    // RFC 4361 §6.1: type 255, four octets of IAID, then the DUID.
    constexpr std::size_t kDuidAt = 5, kDuidMin = 3;
    if (client_identifier.size() < kDuidAt + kDuidMin || client_identifier.front() != 255) {
        return std::nullopt;
    }
    return Bytes(client_identifier.begin() + kDuidAt, client_identifier.end());
}

bool is_of_its_host(const Lease& row, const Request4& request) {
    if (reserved_address(request) != row.address) return false;
    // Two interfaces of one machine send the same DUID (RFC 4361), and clones the same identifier:
    // they are two clients all the same.
    if (row.hwaddr.empty() || !equal(row.hwaddr, request.packet.hwaddr())) return false;
    const auto& [type, value] = request.host->identifier;
    switch (type) {
        // Containers may share a hardware address.
        case IdentifierType::ClientId:
            return row.client_id == value;
        case IdentifierType::Duid:
            return duid_of(row.client_id) == value;
        case IdentifierType::HwAddress:
        case IdentifierType::CircuitId:
        case IdentifierType::FlexId:
            // The row does not tell the last two; the same hardware in the same place is the host.
            break;
    }
    return true;
}

bool has_reserved_name(const Request4& request) {
    return request.host != nullptr && !request.host->hostname.empty();
}

}  // namespace leasehold
