#pragma once
// The messages that the load client sends and what it reads of the answers. Each family writes them
// byte by byte in a fixed layout, so that the client costs little beside the server that it
// measures.

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>

#include "base/bytes.h"
#include "base/ip.h"

namespace leasehold::load {

/// What a client says, in the words of DHCPv4. DHCPv6 calls them SOLICIT, REQUEST, RENEW, RELEASE.
enum class Says : std::uint8_t { Discover, Request, Renew, Release };
/// What a server answers: ADVERTISE, and REPLY with a lease or without one.
enum class Answers : std::uint8_t { Offer, Ack, Nak };

/// What tells one client from another: 02:<series>:<number, 32 bits>.
struct Hardware {
    std::uint8_t series = 0;
    std::uint32_t number = 0;
};

/// A message of a client as its relay passes it on.
struct Outgoing {
    Says says = Says::Discover;
    std::uint32_t xid = 0;  ///< of DHCPv6 the lower 24 bits, and the others in the IAID
    Hardware hardware;
    Ip relay;
    std::uint32_t address = 0;            ///< offered to the client, or its own: Speech::number()
    std::uint32_t server_identifier = 0;  ///< of DHCPv4
    std::uint16_t elapsed_s = 0;          ///< since the client first sent this message
};

struct Message {
    std::array<std::uint8_t, 384> bytes{};
    std::size_t size = 0;
};

/// What an answer says.
struct Incoming {
    Answers answers = Answers::Nak;
    std::uint32_t xid = 0;
    std::uint32_t address = 0;  ///< as Speech::number()
    std::uint32_t server_identifier = 0;
};

/// How a family says it.
class Speech {
  public:
    virtual ~Speech() = default;
    /// Into a new message, whose octets are 0.
    virtual void write(const Outgoing& outgoing, Message& message) const = 0;
    /// Nothing when it is no answer of a DHCP server.
    virtual std::optional<Incoming> read(std::span<const std::uint8_t> wire) const = 0;
    /// Of servers and relays.
    virtual std::uint16_t port() const = 0;
    /// The 32 bits that tell an address or prefix from the others of a run, and the reverse.
    virtual std::uint32_t number(const Ip& address) const = 0;
    virtual Ip address(std::uint32_t number) const = 0;
};

/// With `subnets`, clients are spread over that many /19 networks from 10.0.0.0 on, and each
/// message has a host name, a vendor class and option 82. rig/realistic.py has the matching
/// configuration.
std::unique_ptr<Speech> speech4(std::uint32_t subnets = 0);
/// `server_duid`: of every server. Clients ask for addresses in 2001:db8::/96, or with `prefixes`
/// for /56 prefixes in 3fff::/32.
std::unique_ptr<Speech> speech6(Bytes server_duid, bool prefixes);

/// Makes an OFFER of a DISCOVER of speech4(), and an ACK of a REQUEST. The client's number decides
/// its address.
void turn_into_answer4(Message& message);

// What both write.
inline std::uint8_t* put32(std::uint8_t* at, std::uint32_t value) {
    for (int shift = 24; shift >= 0; shift -= 8) *at++ = static_cast<std::uint8_t>(value >> shift);
    return at;
}
inline std::uint32_t get32(const std::uint8_t* at) {
    return (std::uint32_t{at[0]} << 24) | (std::uint32_t{at[1]} << 16) |
           (std::uint32_t{at[2]} << 8) | at[3];
}
inline std::array<std::uint8_t, 6> octets(const Hardware& hardware) {
    std::array<std::uint8_t, 6> all = {0x02, hardware.series};
    put32(all.data() + 2, hardware.number);
    return all;
}

}  // namespace leasehold::load
