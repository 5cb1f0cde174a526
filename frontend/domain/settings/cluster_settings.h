#pragma once
// cluster: how frontends find and hear each other (cluster/membership.h). Kea lacks this keyword.

#include <cstdint>
#include <optional>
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
    bool operator==(const ClusterConfig&) const = default;
};

}  // namespace leasehold
