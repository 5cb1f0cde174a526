#pragma once
// What frontends say to each other. A message says who sends it and, whatever its type, carries as
// many member updates as fit (SWIM's piggybacking). No message ever carries a lease.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/time.h"
#include "base/trouble.h"
#include "cluster/client_traces.h"
#include "cluster/member.h"

namespace leasehold {

/// Numbers on the wire: only append.
enum class GossipType : std::uint8_t {
    Ping = 1,         ///< direct probe of `target`: answer with an Ack of the same nonce
    Ack = 2,          ///< I, or (relayed) whom you asked for, live
    PingRequest = 3,  ///< please ping `target` at `target_endpoint` for me
    Join = 4,         ///< I am new, or was cut off: tell me everybody you know
    State = 5,        ///< a part of everybody, in answer to Join
    Gossip = 6,       ///< news only; no answer
};

/// The sender got this message of a client from a relay (relay_watch.h).
struct Sighting {
    std::uint64_t message = 0;  ///< RelayedMessage::message
    std::uint16_t age_ms = 0;
    bool is_answer = false;  ///< to the receiver's own sighting, so it needs no answer
    bool operator==(const Sighting&) const = default;
};

/// A place in the list of a member's subnets (subnet_lists.h).
struct SubnetPlace {
    std::uint64_t configuration = 0;  ///< as in its report
    std::uint32_t first = 0;
    bool operator==(const SubnetPlace&) const = default;
};

struct SubnetPage {
    SubnetPlace place;
    std::uint32_t total = 0;  ///< of the whole list
    std::vector<std::uint64_t> keys;
    bool operator==(const SubnetPage&) const = default;
};

/// FailoverStatus::epoch and epoch_began_at.
struct MemberEpoch {
    std::int64_t number = 0;  ///< 0: the member has joined none
    DatabaseTime began_at = {};
    bool operator==(const MemberEpoch&) const = default;
};

/// What the sender says about its own health (health/conditions.h).
struct MemberCondition {
    MemberEpoch epoch = {};
    std::vector<Trouble> troubles = {};  ///< their details are not encoded
    bool operator==(const MemberCondition&) const = default;
};

/// How good a holder of a shared address a frontend would be. Numbers on the wire: only append.
enum class Fitness : std::uint8_t {
    Unable,      ///< it cannot have the address, or it is stopping
    Mute,        ///< it answers no client of that family
    NoDatabase,  ///< or its workers stand still, which a database may cause too
    Well,
};

/// Numbers on the wire: only append.
enum class AddressHold : std::uint8_t { None, Taking, Holding };

/// The sender's fitness for a shared address, and its hold on it (sharing/address_holders.h).
struct AddressClaim {
    Ip address;
    Fitness fitness = Fitness::Unable;
    AddressHold hold = AddressHold::None;
    bool operator==(const AddressClaim&) const = default;
};

struct GossipMessage {
    GossipType type = GossipType::Gossip;
    std::string sender;
    std::uint64_t nonce = 0;   ///< Ping, Ack, PingRequest
    std::string target;        ///< Ping, PingRequest
    Endpoint target_endpoint;  ///< PingRequest
    std::vector<Member> updates;
    std::vector<ClientTrace> traces = {};  ///< at most 255
    std::vector<Sighting> sightings = {};
    std::optional<SubnetPlace> subnets_wanted = std::nullopt;
    std::optional<SubnetPage> subnets = std::nullopt;
    std::optional<MemberCondition> condition = std::nullopt;
    std::optional<std::vector<AddressClaim>> claims = std::nullopt;
    /// As in MemberStatus. It travels with the condition.
    std::optional<double> recent_answers = std::nullopt;
    bool operator==(const GossipMessage&) const = default;
};

/// An empty message of the type Gossip.
inline GossipMessage gossip_from(const std::string& sender) {
    GossipMessage message;
    message.sender = sender;
    return message;
}

/// A message on its way to a member.
struct GossipToMember {
    std::string member;
    GossipMessage message;
};

/// A message on its way to an endpoint.
struct GossipOutgoing {
    GossipMessage message;
    Endpoint to;
    bool operator==(const GossipOutgoing&) const = default;
};

}  // namespace leasehold
