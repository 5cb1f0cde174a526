#include "domain/exchange.h"

#include <algorithm>

#include "domain/late_messages.h"

namespace leasehold {

bool is_bootp(const Packet4& packet) { return !packet.options.contains(option4::kMessageType); }

bool wishes_rapid_commit(const Request4& request) {
    if (request.type != MessageType4::Discover || !request.subnet->rapid_commit) return false;
    const Bytes* wish = request.packet.options.find(option4::kRapidCommit);
    return wish != nullptr && wish->empty();
}

std::string came_by(const Ip& relay, const Arrival& arrival) {
    return relay.is_unspecified() ? arrival.interface : relay.text();
}

std::string came_by(const Request& request) { return came_by(relay_of(request), request.arrival); }

Ip relay_of(const Request& request) {
    const AnyPacket message = request.message();
    if (message.v4() != nullptr) return message.v4()->giaddr;
    // The relay next to this server has sent it.
    return message.v6()->relays.empty() ? Ip() : request.arrival.source;
}

bool ServerIdentifiers::contains(const Ip& ip) const {
    return std::ranges::find(ours, ip) != ours.end();
}

std::vector<Bytes> Question::owners() const {
    std::vector<Bytes> keys;
    keys.reserve(subnet_ids.size());
    for (const std::uint32_t subnet_id : subnet_ids) {
        keys.push_back(owner_key(kind, subnet_id, iaid, client));
    }
    return keys;
}

bool Facts::claimed_since_arrival(const Lease& row) const {
    return may_predate(begun_at(row), *this, /*under_way=*/Duration{});
}

const Lease* Facts::at(const Ip& address) const {
    const auto found = std::ranges::find(at_candidates, address, &Lease::address);
    return found == at_candidates.end() ? nullptr : &*found;
}

}  // namespace leasehold
