#pragma once
// Inspects a datagram without decoding it: enough to choose its lane, and to keep two datagrams of
// one client from being processed at the same time. It never fails; a datagram that is not DHCP has
// no client.

#include <cstdint>
#include <optional>

#include "base/bytes.h"
#include "codec/family.h"

namespace leasehold {

/// How far a client has come. The workers serve the stages in this order.
enum class ClientStage : std::uint8_t {
    Bound,       ///< it renews, releases or declines its lease
    Requesting,  ///< any other message that is not of the next stage
    Selecting,   ///< DISCOVER, SOLICIT, and whatever is no client's message
};

struct Peek {
    /// Option 53, or 0. In DHCPv6, the type of the client's message inside any relay messages.
    std::uint8_t type = 0;
    ClientStage stage = ClientStage::Selecting;
    bool ends_lease = false;  ///< RELEASE or DECLINE
    /// False if only decoding can identify the client, because option 61 is split (RFC 3396) or may
    /// be in an overloaded field (RFC 2131 §4.1). Such a datagram gets a batch of its own.
    bool client_is_certain = false;
    /// How long the client says that it has been asking: `secs`, or the Elapsed Time option.
    std::uint16_t elapsed_s = 0;
    /// Tells apart the messages that one client may have open at once: an INFORM beside a REQUEST,
    /// or in DHCPv6 one for addresses beside one for prefixes.
    std::uint32_t subject = 0;
    std::uint32_t relay = 0;  ///< giaddr, or in DHCPv6 a hash of the relay's link; 0 if not relayed
    /// A hash of the whole datagram, for detecting duplicates.
    std::uint64_t message_hash = 0;
    /// Hashes of the two identifiers that a client may use.
    std::optional<std::uint64_t> hwaddr, client_id;

    bool operator==(const Peek&) const = default;
};

Peek peek4(ByteView wire);
Peek peek6(ByteView wire);
inline Peek peek(Family family, ByteView wire) {
    return family == Family::V4 ? peek4(wire) : peek6(wire);
}

}  // namespace leasehold
