#pragma once
// What DHCP clients say and hear, whichever their family: clients, the world and the oracle know
// nothing of packets. language4.cpp and language6.cpp put it into words.

#include <optional>
#include <string>
#include <vector>

#include "domain/lease.h"
#include "server/runtime/datagram.h"

namespace leasehold::sim {

/// What a client is about. In all states but Off and Bound it says something; the last two last
/// only as long as that.
enum class ClientState : std::uint8_t {
    Off,
    Selecting,
    Requesting,
    Bound,
    Renewing,
    Rebinding,
    Rebooting,
    Releasing,
    Declining,
};

/// An address or a delegated prefix, as clients and servers speak of it.
struct Leased {
    LeaseKind kind = LeaseKind::V4;
    Prefix space;                ///< length 0: its client wants one, and has none
    std::uint32_t lifetime = 0;  ///< seconds; only servers say it
    std::uint32_t iaid = 1;      ///< in DHCPv6; each kind has its own numbers

    bool is_any() const { return space.length > 0; }
};

struct Saying {
    ClientState about = ClientState::Selecting;
    std::uint32_t transaction = 0;  ///< 24 bits, as DHCPv6 has them
    HardwareAddress hwaddr{};
    std::optional<Duration> waited;  ///< so long already; nothing: it does not say
    bool in_a_hurry = false;         ///< it asks for its lease at once (rapid commit)
    std::vector<Leased> leases;      ///< one for each kind that the client wants
    Bytes server;                    ///< the one that it means, by its identifier
    std::string hostname = {};       ///< if set, it asks the server to put this name into DNS

    Family family() const;
    bool asks_for_leases() const {
        return about != ClientState::Releasing && about != ClientState::Declining;
    }
};

/// A Saying on its way.
struct Message {
    std::string name;    ///< "DHCPDISCOVER", "SOLICIT"
    Datagram datagram;   ///< without the address of the frontend that it comes to
    bool to_all = true;  ///< false: it is sent to the server that it means, past the relay
};

struct Answer {
    enum class Kind : std::uint8_t { Offer, Lease, Refusal };
    std::string name;
    Kind kind = Kind::Refusal;
    std::uint32_t transaction = 0;
    HardwareAddress hwaddr{};
    Bytes server;
    std::vector<Leased> leases;
    std::uint32_t renew_after = 0, rebind_after = 0;  ///< seconds
    bool at_once = false;                             ///< to who was in a hurry
};

Message say(const Saying& saying);
/// Error: no client can read it.
Result<Answer> hear(const Outgoing& sent);

/// Where a frontend is in the network of this family, and by what clients name it alone.
Ip frontend_address(Family family, unsigned number);
Bytes frontend_identifier(Family family, unsigned number);

/// The body of option 81 or 39: these flags, then the host name in wire format.
Bytes fqdn_option(const Bytes& flags, const Saying& saying);

// Of each family.
Message say4(const Saying& saying);
Message say6(const Saying& saying);
Result<Answer> hear4(ByteView wire);
Result<Answer> hear6(ByteView wire);

}  // namespace leasehold::sim
