#include "domain/stored_reservation.h"

#include <algorithm>

namespace leasehold {

void add_entries_of(const Reservation& host, StoredReservations& all) {
    constexpr std::uint8_t kLength4 = 32, kLength6 = 128;
    const std::size_t before = all.size();
    if (host.address) all.push_back({host.subnet_id, *host.address, kLength4});
    for (const Prefix& prefix : host.prefixes) {
        all.push_back({host.subnet_id, prefix.address, prefix.length});
    }
    const auto is_address = [](const auto& one) {
        return one.address.is_v4() || one.length == kLength6;
    };
    const auto added = std::span(all).subspan(before);
    const auto first = std::ranges::find_if(added, is_address);
    if (first == added.end() || host.hostname.empty()) return;
    first->hostname = host.hostname;
    const Bytes& identifier = host.identifier.value;
    if (host.identifier.type == IdentifierType::HwAddress && identifier.size() == 6) {
        std::ranges::copy(identifier, first->hwaddr.emplace().begin());
    }
}

}  // namespace leasehold
