#pragma once
// cluster: how frontends find and hear each other (cluster/membership.h). Kea lacks this keyword.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/ip.h"

namespace leasehold {

/// An address at which another frontend may be gossiping.
struct ClusterSeed {
    Ip address;
    std::uint16_t port = 0;
    bool operator==(const ClusterSeed&) const = default;
};

/// One of shared-addresses: an address that one frontend at a time has.
struct SharedAddress {
    Ip address;
    /// The holder adds routes to this network and by this gateway, for a host that has none.
    std::optional<Prefix> network = std::nullopt;
    std::optional<Ip> gateway = std::nullopt;
    std::string interface = {};  ///< empty: the one whose network contains the address
    bool operator==(const SharedAddress&) const = default;
};

/// One datagram of gossip tells of all.
inline constexpr std::size_t kSharedAddressesMax = 32;

/// With high-availability, the loader sets the timings to the shortest of all relationships, and
/// adds their peers to the seeds.
struct ClusterConfig {
    std::optional<Ip> address;  ///< for gossip; nullopt: the first address that is served
    /// Listen for gossip on all addresses, because this server's urls are in several networks.
    bool every_address = false;
    std::uint16_t port = 7946;
    Bytes key;  ///< a secret of at least 16 octets; empty: use the key in the database
    /// Also accepted, so that frontends can be given a new key one at a time.
    Bytes previous_key;
    std::vector<ClusterSeed> seeds;
    std::uint32_t heartbeat_delay_ms = 1000;
    std::uint32_t max_response_delay_ms = 3000;
    std::uint32_t max_ack_delay_ms = 10000;
    /// This frontend's share of the clients is its weight divided by the sum of all weights.
    std::uint32_t weight = 100;
    std::vector<SharedAddress> shared_addresses;
    /// A frontend with a new name dismisses one that has crashed, as a new container should.
    bool replaces_dead = false;
    bool operator==(const ClusterConfig&) const = default;
};

}  // namespace leasehold
