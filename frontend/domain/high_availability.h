#pragma once
// Kea's `high-availability`, read once: which servers share which clients, in which mode, and how
// patient they are with each other. Plain values; what follows from them while the cluster lives is
// cluster/relationship.h. Nothing here matters to safety (promise P6).

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/ip.h"
#include "codec/packet4.h"
#include "codec/packet6.h"

namespace leasehold {

enum class HaMode : std::uint8_t { LoadBalancing, HotStandby, PassiveBackup };
enum class HaRole : std::uint8_t { Primary, Secondary, Standby, Backup };

/// Kea's states. Numbers on the wire: only append. The last three are known words that Leasehold
/// never enters: leases are never copied.
enum class HaState : std::uint8_t {
    Waiting = 1,
    Ready = 2,
    LoadBalancing = 3,
    HotStandby = 4,
    PartnerDown = 5,
    PassiveBackup = 6,
    Backup = 7,
    InMaintenance = 8,
    PartnerInMaintenance = 9,
    Syncing = 10,
    CommunicationRecovery = 11,
    Terminated = 12,
};

inline constexpr std::uint8_t kHaStates = 12;

/// state-machine: does a server stop in a state until ha-continue?
enum class HaPause : std::uint8_t { Never, Once, Always };

// Kea's words: "load-balancing", "partner-down", "primary".
std::string_view name_of(HaMode mode);
std::string_view name_of(HaRole role);
std::string_view name_of(HaState state);

struct HaPeer {
    std::string name;
    std::string url;  ///< as the file has it
    Ip address;       ///< of the url: gossip goes there, and the peer's own listener is there
    std::uint16_t port = 0;
    bool https = false;
    HaRole role = HaRole::Primary;
    /// False: this server never takes its partners' clients by itself.
    bool auto_failover = true;
    std::string host = {};  ///< the url's DNS name, if it has one instead of an `address`
    bool operator==(const HaPeer&) const = default;
};

/// HA_ and a peer's name: the class of the clients that are this peer's while everybody lives.
constexpr std::string_view kServerClass = "HA_";
std::string server_class(const HaPeer& peer);

/// One entry of `high-availability`.
struct HaRelationship {
    std::string own_name;  ///< this-server-name, or what replaced it (Config::server_name)
    HaMode mode = HaMode::LoadBalancing;
    std::uint32_t heartbeat_delay_ms = 10'000;
    std::uint32_t max_response_delay_ms = 60'000;
    std::uint32_t max_ack_delay_ms = 10'000;
    std::uint32_t max_unacked_clients = 10;
    /// The primary first, then secondaries or standbys, then backups; of one role as in the file.
    std::vector<HaPeer> peers;
    std::map<HaState, HaPause> pauses;  ///< a state that is not named: Never
    bool operator==(const HaRelationship&) const = default;

    /// nullptr: no peer of this name.
    const HaPeer* peer(std::string_view name) const;
    const HaPeer* own_peer() const { return peer(own_name); }
    /// Among which of the first peers clients are divided: all that are no backups with
    /// load-balancing, else the primary alone.
    std::size_t scope_count() const;
    /// Whose client this is while everybody lives, as Kea reckons it (RFC 3074, then the remainder
    /// by the number of active servers): an index into `peers`. Its class is HA_ and the name.
    std::size_t scope_of(std::uint8_t bucket) const { return bucket % scope_count(); }
};

/// RFC 3074 §6: the Pearson hash of the service transaction ID.
std::uint8_t hash3074(ByteView service_transaction_id);

/// RFC 3074 §5: the client identifier (option 61) if there is one, else the hardware address.
std::uint8_t bucket_of(const Packet4& packet);
/// Of DHCPv6 the DUID (option 1).
std::uint8_t bucket_of(const Packet6& packet);

}  // namespace leasehold
