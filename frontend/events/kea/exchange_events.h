#pragma once
// Kea's libraries see an exchange as a whole: its message, and the leases that it gave and ended.
// These functions rebuild that view from lease events. Pure.

#include <optional>
#include <span>
#include <vector>

#include "domain/events/lease_event.h"

namespace leasehold {

/// How many events at the front belong to one exchange or command. At least 1, unless there are
/// none. An event without a cause stands alone, unless it is in the midst of an exchange's events.
std::size_t first_exchange_size(std::span<const LeaseEvent> events);
/// The cause of such a group of events; nullptr: it has none.
const EventCause* cause_of_exchange(std::span<const LeaseEvent> exchange);
/// True for Expired and Recovered, which no client or command has asked for.
inline bool is_expiry(const LeaseEvent& event) {
    return event.kind == LeaseEventKind::Expired || event.kind == LeaseEventKind::Recovered;
}
/// True if the exchange ends a lease only to give the same address or prefix again, for example
/// under a new identifier of the client. Kea reports no deleted lease then.
bool is_given_again(const LeaseEvent& ended, std::span<const LeaseEvent> exchange);

/// A decoded message. Both members are empty if there is none.
struct DecodedMessage {
    std::optional<Packet4> v4 = std::nullopt;
    std::optional<Packet6> v6 = std::nullopt;

    static DecodedMessage of(Family family, ByteView wire);
    bool empty() const { return !v4 && !v6; }
    bool is(MessageType4 type) const;
    bool is(MessageType6 type) const { return v6 && v6->type == type; }
    bool is_release() const { return is(MessageType4::Release) || is(MessageType6::Release); }
    bool is_decline() const { return is(MessageType4::Decline) || is(MessageType6::Decline); }
    /// A sub-option of option 82, or an option of the DHCPv6 relay nearest to the client that has
    /// it.
    std::optional<Bytes> relay_option(std::uint16_t code) const;
};

/// The facts about a lease's hardware address that the lease does not store.
struct HardwareOrigin {
    std::uint16_t type = 1;                          ///< Ethernet, unless something says otherwise
    std::optional<MacSource> source = std::nullopt;  ///< DHCPv6, if the message has the address
};
HardwareOrigin hardware_origin(const Lease& lease, const DecodedMessage& query,
                               const Arrival& arrival, const Config& config);

}  // namespace leasehold
