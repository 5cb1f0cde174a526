#pragma once
// Gossip on the wire: one UDP datagram per message. gossip_seal.h authenticates it and refuses
// replays; here a payload becomes a message and back. Nothing in it is secret.
//
//   datagram = "LHG" version:u8=1 type:u8 stamp:u64 sender:name body updates reports traces
//              *extra mac
//   body     = nonce:u64 target:name             (Ping)
//            | nonce:u64                         (Ack)
//            | nonce:u64 target:name endpoint    (PingRequest)
//            | nothing                           (Join, State, Gossip)
//   updates  = count:u8 count*( state:u8 flags:u8 incarnation:u64 member:name endpoint )
//   flags    = 1: serving; other bits are ignored
//   reports  = one for each update, in their order: length:u8, so many octets of
//              flags:u8 (1: database, 2: serves DHCPv6 alone, 4: serves partly) weight:u16
//              configuration:u64 clock-offset-ms:i32 load:u32 length:u8 version count:u8
//              count*( relationship:u32 name:u32 state:u8 maintains:u32 )
//              and with config-control tags:u32 revision:u64
//   traces   = count:u8 count*( identifier-type:u8 length:u8 identifier order:u64 seconds-left:u16
//              ended:u8 ), or nothing if no extra follows
//   extra    = 1:u8 length:u16 *( message:u64 age-ms:u16 is-answer:u8 )     (sightings)
//            | 2:u8 length:u16 configuration:u64 first:u32                  (subnets wanted)
//            | 3:u8 length:u16 configuration:u64 first:u32 total:u32 *key:u64      (subnets)
//            | 4:u8 length:u16 epoch:u64 epoch-began-at:u64                 (condition)
//              *( part:u8 level:u8 length:u16 text )
//            | 5:u8 length:u16 *( length:u8 address fitness:u8 hold:u8 )    (shared addresses)
//            | 6:u8 length:u16 count:binary64                               (recent answers)
//   endpoint = family:u8 (4 or 6) address (4 or 16 octets) port:u16
//   name     = length:u8 (1 to 255), so many octets of UTF-8
//   mac      = 32 octets: HMAC-SHA256 with the cluster's key over all before it
//
// Integers are in network order. `stamp` is the sender's idea of the database's time in
// microseconds (below 2^63); it grows with every datagram of a sender. A later release can append
// to a report and add kinds of extras: a frontend ignores those that it does not know, and earlier
// releases ignore all that follows the traces. A number of type, state or family that is not named
// above is refused.

#include <cstdint>

#include "base/bytes.h"
#include "base/result.h"
#include "base/time.h"
#include "cluster/gossip_message.h"

namespace leasehold {

/// In one datagram.
inline constexpr std::size_t kUpdatesMax = 255;

/// So many sightings, or keys of subnets, fit into one datagram beside the longest name.
inline constexpr std::size_t kSightingsMax = 80, kSubnetPageMax = 110;

/// So many octets of troubles fit into one datagram beside the longest name.
inline constexpr std::size_t kTroublesSizeMax = 900;

/// No datagram is longer: it fits the smallest MTU that IPv6 guarantees (RFC 8200 §5).
inline constexpr std::size_t kGossipDatagramMax = 1232;

/// The HMAC-SHA256 at the end of each datagram.
inline constexpr std::size_t kGossipMacSize = 32;

/// Everything before the mac. Whatever decodes, encodes, unless it came without reports and has no
/// room for them; check()s that names, the number of updates and the whole size are within their
/// limits.
Bytes encode_gossip(const GossipMessage& message, DatabaseTime stamp);

struct StampedGossip {
    GossipMessage message;
    DatabaseTime stamp;
    bool operator==(const StampedGossip&) const = default;
};
/// What encode_gossip made. Error: says at which octet what was expected. Only for a payload whose
/// mac was right, or fuzzing.
Result<StampedGossip> decode_gossip(ByteView payload);

/// How many octets an update takes; for packing as many as fit into kGossipDatagramMax.
std::size_t encoded_size(const Member& update);
/// Likewise; the first takes one more.
std::size_t encoded_size(const ClientTrace& trace);
std::size_t encoded_size(const Trouble& trouble);
/// How many octets of a datagram are left for more updates or traces than the message has.
std::size_t room_for_updates(const GossipMessage& message);

}  // namespace leasehold
