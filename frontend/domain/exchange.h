#pragma once
// The vocabulary of one exchange: what came in (Arrival, Request4), what the store is asked
// (Question), what it knows (Facts), what is decided (Decision4: reply, writes, event) and what
// became of the writes (Outcome). Plain values; the functions that turn one into the next are pure:
// no socket, clock, dice, log or lock.

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/ip.h"
#include "base/time.h"
#include "codec/client_id.h"
#include "codec/packet4.h"
#include "codec/packet6.h"
#include "domain/config.h"
#include "domain/lease.h"

namespace leasehold {

struct EventCause;  // domain/events/lease_event.h
struct Verdict;     // domain/hooks/verdict.h

/// An Ethernet address.
using HardwareAddress = std::array<std::uint8_t, 6>;

/// Where a datagram came in. A broadcast of any kind has the destination 255.255.255.255. With
/// plain UDP sockets `interface_address` is also what it was sent to, unless it was a broadcast.
struct Arrival {
    Ip source;
    std::uint16_t source_port = 0;
    Ip destination;
    std::string interface;
    Ip interface_address;
    bool operator==(const Arrival&) const = default;
};

/// By what clients name this cluster: addresses in option 54 of DHCPv4, DUIDs in option 2 of
/// DHCPv6, of which the first is told to who names none.
struct ServerIdentifiers {
    std::vector<Ip> ours;
    std::vector<Bytes> duids = {};
    /// cluster.shared-addresses, of both families. Those of IPv4 are in `ours` too.
    std::vector<Ip> shared = {};
    bool contains(const Ip& ip) const;
    bool operator==(const ServerIdentifiers&) const = default;
};

/// What came of a ping to an address, for which a DISCOVER waited (ping_check.h).
struct PingAnswer {
    Ip address;
    bool in_use = false;  ///< somebody replied
    bool operator==(const PingAnswer&) const = default;
};

/// What an election asks of a message.
struct Heard {
    std::uint8_t bucket = 0;  ///< RFC 3074: of the client's identifier
    /// Every frontend of the cluster got it, so that one must be chosen.
    bool by_all = false;
    Duration waited{};  ///< how long the client says that it has waited for whoever could answer it
};

/// What both families' rules ask of a client's message more than once. Points into the Config it
/// was read with, which must outlive it.
struct Request {
    /// The message itself.
    virtual AnyPacket message() const = 0;
    virtual Heard heard() const = 0;

    const Config* config = nullptr;
    Arrival arrival;
    ClientId client;
    /// nullptr: no subnet is configured for where this came from.
    const Subnet* subnet = nullptr;
    /// Its shared network: the client may have an address of each subnet in it. nullptr: none.
    const SharedNetwork* network = nullptr;
    /// The message names a server that is not ours.
    bool for_other_server = false;
    /// Options of a length that their definition does not allow: they count as not sent.
    unsigned options_ignored = 0;
    /// The classes that the client is in, in the order it came to them, which counts. Empty if
    /// nothing depends on classes.
    ClassSet classes;
    /// By what the client's reservation is found, in the order of host-reservation-identifiers;
    /// empty where nothing is reserved.
    std::vector<HostIdentifier> identifiers;
    /// The client's reservation that counts: of its subnet, else a global one; nullptr: it has
    /// none. One of the file stands in `config`; one of a database is kept alive by this.
    std::shared_ptr<const Reservation> host;
    /// What hosts databases are to be asked before anything else (empty: nothing): the answer goes
    /// to settle_hosts().
    HostQuestion host_question;
    /// Where pools of the subnet have guards: those that let the client in, without their options.
    std::vector<Pool> guarded_pools;
    /// For a DECLINE: how many more addresses the client may take out of use this hour.
    std::uint32_t declines_left = ~std::uint32_t{0};
    /// What RADIUS and packet-hook have said about this message; nullptr: neither was asked.
    std::shared_ptr<const Verdict> verdict;

  protected:
    Request() = default;
    Request(const Request&) = default;
    Request(Request&&) = default;
    Request& operator=(const Request&) = default;
    Request& operator=(Request&&) = default;
    ~Request() = default;
};

/// A client's DHCPv4 message.
struct Request4 final : Request {
    AnyPacket message() const override { return packet; }
    Heard heard() const override;  ///< v4/heard.h

    Packet4 packet;
    /// Of BOOTP, which has no types: Discover, and Inform if the client knows its address.
    MessageType4 type = MessageType4::Discover;
    bool bootp = false;
    /// What the answer carries as option 54.
    Ip server_identifier;
    /// dhcp-socket-type raw: an answer can be addressed to the client's hardware.
    bool raw_sockets = false;
    /// Not nullptr: the client's lease there is to be asked for what the relay said of it last, and
    /// the message read again with it (stashed_information.h).
    const Subnet* recalls_from = nullptr;
    /// That was done: option 82 is the lease's, and not echoed.
    bool recalled = false;
    /// Not nullptr: the message was read again for this subnet, which has the lease that it renews
    /// (subnet_of_renewed_lease).
    const Subnet* leased_in = nullptr;
    /// Of the pings that it waited for, in their order.
    std::vector<PingAnswer> pings;
    /// Of a DISCOVER for which no address is free: one whose row only keeps an offer to another
    /// client, who has not requested it yet.
    std::optional<Ip> last_resort;
    /// The `last_resort` that the message had before it waited for its latest ping.
    std::optional<Ip> pinged_resort;
    /// Without any last resort: an address that answered an earlier ping, and may be free by now.
    std::optional<Ip> ping_again;
};

/// The relay or the interface that a message came by, for those who count by that.
std::string came_by(const Ip& relay, const Arrival& arrival);
std::string came_by(const Request& request);
/// The address by which came_by() names the relay; unspecified if there is none.
Ip relay_of(const Request& request);

/// RFC 2131 §3: a message without a type is BOOTP (RFC 951).
bool is_bootp(const Packet4& packet);
/// RFC 4039 §3: a DISCOVER that asks for its ACK at once, where that is allowed.
bool wishes_rapid_commit(const Request4& request);

/// A subnet that the client may have addresses from, and the pools that let it in.
struct OpenSubnet {
    const Subnet* subnet = nullptr;
    std::vector<Pool> pools;  ///< without options
};

/// Where the address of an answer is. No pool: the answer gives none, or none of them holds it.
struct PoolPlace {
    const Subnet* subnet = nullptr;
    const Pool* pool = nullptr;
    /// Of an answer with an address and a prefix: the pool of what `pool` is not for.
    const Pool* other_pool = nullptr;
};

/// A class or subnet with an address-limit or prefix-limit.
struct LimitedClass {
    std::uint64_t class_hash = 0;  ///< limit_hash()
    std::uint32_t limit = 0;       ///< at most kSlotsMax
    std::uint32_t subnet_id = 0;   ///< 0: it is a class
    std::string name = {};         ///< empty for a subnet
    bool operator==(const LimitedClass&) const = default;
};

/// What the store is asked for one exchange: the rows of this client in these subnets, and whatever
/// stands at the candidate addresses.
struct Question {
    LeaseKind kind = LeaseKind::V4;
    ClientId client;
    std::uint32_t iaid = 0;
    std::vector<std::uint32_t> subnet_ids;
    std::vector<Ip> candidates;
    /// The configuration limits leases, so the store fills in Facts::slots and Facts::free_slots.
    bool reads_slots = false;
    /// The limits that a lease of this client may be subject to.
    std::vector<LimitedClass> limited_classes = {};
    bool operator==(const Question&) const = default;

    std::vector<Bytes> owners() const;
};

/// One of the numbered places of a LimitedClass, as it was seen (limits/slot_choice.h).
struct LeaseSlot {
    using Key = std::pair<std::uint64_t, std::uint16_t>;

    std::uint64_t class_hash = 0;
    std::uint16_t number = 0;
    std::uint64_t write_id = 0;  ///< 0: it has no row
    Ip address = {};             ///< the lease that holds it, or held it last

    Key key() const { return {class_hash, number}; }
    bool operator==(const LeaseSlot&) const = default;
};

/// Some of the slots that the client may take in a class, the best first. Both lists are empty if
/// it holds one there already.
struct FreeSlots {
    LimitedClass limited;
    std::vector<LeaseSlot> free = {};  ///< empty: the limit is reached
    /// Slots above the limit. A live lease takes one if none is free, so that it is counted.
    std::vector<LeaseSlot> spare = {};
};

struct Facts {
    DatabaseTime now;
    /// Rows owned by the client, live or remembered; at most one per subnet asked for.
    std::vector<Lease> mine;
    /// Rows at the candidates, in no order; a candidate without a row is free.
    std::vector<Lease> at_candidates;
    /// Reservations of hosts databases at the candidates and at the addresses of `mine`: the
    /// client's own, and those of others, who alone may have the address.
    std::vector<Reservation> reservations{};
    /// How long the message had waited here when these facts were read, by a monotonic clock.
    Duration waited{};
    /// The slots that these leases hold, in any class.
    std::vector<LeaseSlot> slots{};
    /// One entry for each of Question::limited_classes.
    std::vector<FreeSlots> free_slots{};
    /// Those of the candidates and of `mine` that a frontend or a relay uses (pools/known_hosts.h).
    std::vector<Ip> in_use{};
    /// Those of the candidates and of `mine` that no new lease may have now: they are in a pool's
    /// reserve, or a restore may have lost a lease of them (clients/lost_leases.h).
    std::vector<Ip> withheld{};
    /// Addresses that the client says it has, and whose leases a restore may have lost. It keeps
    /// such an address, whatever row stands there.
    std::vector<Ip> lost_leases{};
    /// Set while a restore leaves leases of the client's network in doubt (pools/doubt.h).
    std::optional<DatabaseTime> doubt_ends_at{};

    /// True if the lease was claimed, or extended, after the message arrived: the client has asked
    /// somebody else since, and what it says here is out of date.
    bool claimed_since_arrival(const Lease& row) const;
    /// The row at this address, or nullptr: nobody ever had it.
    const Lease* at(const Ip& address) const;
};

inline bool is_lost_lease(const Ip& address, const Facts& facts) {
    return std::ranges::contains(facts.lost_leases, address);
}

/// Takes the address for lease.owner if it is free, expired or the owner's own (may_claim), for
/// lease.valid_lifetime seconds from the database's now. The store makes expires_at, changed_at
/// and write_id. Without an owner, and Declined: nobody gets the address for that long. The
/// user_context of the owner's own row changes (lease_context.h), and its lease is shortened, only
/// if that row still has lease.write_id; otherwise the claim conflicts.
struct Claim {
    Lease lease;
    /// It keeps an offer: not even the owner's own lease is taken before it has ended, which would
    /// shorten it.
    bool offers = false;
    /// Whoever requests the address first has it (is_open_offer).
    bool open = false;
    /// RFC 6603. Of a prefix: the part of it that its client leaves to others. Of a lease in such a
    /// part: the prefix that the part was left out of. They do not overlap.
    std::optional<Prefix> excluded = std::nullopt;
    /// The slots that the lease takes or keeps. The claim conflicts if another write has changed
    /// one of them since it was seen.
    std::vector<LeaseSlot> slots = {};
    /// All other slots that name this address are deleted.
    bool frees_other_slots = false;
    /// If set, the claim is an extension: it changes only expires_at and write_id. It conflicts
    /// unless the owner has a live lease here with this prefix length and finite lifetime, which
    /// is at least so many seconds old. A store may also refuse it for reasons of its own.
    std::optional<std::uint32_t> extends_from_age = std::nullopt;

    bool writes_slots() const { return frees_other_slots || !slots.empty(); }
    bool operator==(const Claim&) const = default;
};

/// Changes a row that was seen, if it is still as it was seen (same write_id): ends a lease by
/// release, decline, or because its owner moves to another address.
struct Change {
    Ip address;
    std::uint64_t write_id_seen = 0;
    LeaseState state = LeaseState::Released;
    /// False: the row belongs to nobody from now on (owner, hwaddr, client_id and hostname
    /// emptied).
    bool keep_owner = true;
    /// 0: expires now, if it has not already (release, move). Otherwise quarantined for so many
    /// seconds from now (decline-probation-period).
    std::uint32_t hold_seconds = 0;
    bool operator==(const Change&) const = default;
};

/// The writes of one exchange: changes first, then claims, in one transaction with the rest of the
/// batch.
struct Writes {
    std::vector<Change> changes;
    std::vector<Claim> claims;
    /// For a DECLINE: decliner_of() its client, which becomes part of the write_id. kPingDecliner
    /// after a ping. Otherwise 0.
    std::uint32_t decliner = 0;
    /// For the events of these writes. A worker sets it if LeaseStore::event_needs() asks.
    std::shared_ptr<const EventCause> cause = nullptr;
    /// For the deletion of a lease: deleted_owner_of() its owner, which becomes part of the
    /// write_id (lease_marks.h).
    std::optional<std::uint32_t> deleted_owner = std::nullopt;

    bool empty() const { return changes.empty() && claims.empty(); }
    /// Extensions are never mixed with other writes, in an exchange or in a batch.
    bool extends() const { return !claims.empty() && claims.front().extends_from_age; }
    bool operator==(const Writes&) const = default;
};

/// The result of one exchange's writes. After a conflict in one of them none is done, so that a
/// client whose move fails keeps what it had. Only extensions may be done in part.
struct Outcome {
    enum class Kind : std::uint8_t {
        Applied,   ///< durable; `claimed` holds the rows as they are in the database
        Conflict,  ///< somebody else was first: ask again with fresh facts
        Refused,   ///< the database will never take this (bad text, a constraint): drop and count
    };
    Kind kind = Kind::Applied;
    std::vector<Lease> claimed;
    std::string message;  ///< why, for Refused
    /// Of Conflict, if the database told: an address that was claimed and cannot be had. Perhaps no
    /// row stands there, but a lease of IPv6 that overlaps with it.
    std::optional<Ip> lost = std::nullopt;
    /// For Applied: the rows that the changes left, except those that a claim then took.
    std::vector<Lease> changed = {};
};

/// What happened, for the observer: one log line and counters. Kea's message ids where it has one.
enum class EventKind : std::uint8_t {
    Offered,          ///< DHCP4_LEASE_OFFER
    Allocated,        ///< DHCP4_LEASE_ALLOC
    Renewed,          ///< DHCP4_LEASE_ALLOC … an own lease extended
    Reused,           ///< DHCP4_LEASE_REUSE: an own lease, young yet, told again and not written
    RenewedInOutage,  ///< no database answers: told again until when its lease is its own
    Released,         ///< DHCP4_RELEASE
    ReleaseIgnored,   ///< DHCP4_RELEASE_FAIL: nothing of that client there
    Declined,         ///< DHCP4_DECLINE_LEASE
    DeclineIgnored,   ///< DHCP4_DECLINE_LEASE_NOT_FOUND
    DeclineLimit,     ///< max-declines-per-hour is reached: the address stays in use
    FoundInUse,       ///< DHCP4_SERVER_INITIATED_DECLINE: a ping to the free address was answered
    V6Only,           ///< RFC 8925: the client was offered no address, since it can do without
    Informed,         ///< DHCP4_INFORM …
    Confirmed,        ///< the addresses of a CONFIRM are of its link
    Registered,       ///< RFC 9686: a client told which address it uses
    Refused,          ///< DHCP4_PACKET_NAK …: a NAK was sent
    NotForUs,         ///< the client chose another server
    NotElected,       ///< HA_BUFFER4_RECEIVE_NOT_FOR_US: another frontend, `detail`, answers it
    UnknownClient,    ///< RFC 2131 §4.3.2: silence, another server may know this client
    NoSubnet,         ///< DHCP4_SUBNET_SELECTION_FAILED
    PoolExhausted,    ///< ALLOC_ENGINE_V4_ALLOC_FAIL
    LeaseLimit,       ///< max-leases-per-client is reached
    ClassLimit,       ///< a class or subnet, named in `detail`, has all the leases that it may have
    RateLimit,        ///< the message exceeds the rate-limit of a class or subnet
    DroppedByHook,    ///< the hook said so, or it failed and on-failure is `drop`
    LostRace,         ///< every round of the race for an address was lost: the client tries again
    Outdated,         ///< the client got another lease while this message waited; silence
    Dropped,          ///< DHCP4_PACKET_DROP_0010: the client is in the class DROP
    Malformed,        ///< a rule of RFC 2131 broken by the client; `detail` says which
};

struct Event {
    EventKind kind = EventKind::Malformed;
    Ip address;
    std::string detail;
    std::uint32_t lifetime = 0;  ///< seconds granted, or quarantined after a decline
    /// The address reserved for the client, which it is not offered: another client holds it yet.
    std::optional<Ip> reserved_elsewhere = std::nullopt;
    /// The offer should have been written, but those of its relay or interface are as many as may
    /// be (written_offers.h): another frontend may offer the same address.
    bool not_kept = false;
    std::uint8_t prefix_length = 0;  ///< of the prefix that starts at `address`; 0: no prefix
    bool operator==(const Event&) const = default;
};

/// One address or prefix that a message is about: DHCPv4 has one, DHCPv6 one for each identity
/// association.
struct Grant {
    Question question;
    Facts facts;
    Event event;
    /// None of the candidates was free: ask again with the next ones, while there are attempts
    /// left. If there are none, the decision stands as it is.
    bool wants_more_candidates = false;
    unsigned attempt = 0;    ///< as ask() counts: each asks about further addresses
    std::optional<Ip> held;  ///< in this round, before its facts are known
    unsigned losses = 0;     ///< DHCPv6: how many of its claims the store has refused
    /// DHCPv6: its claims failed too often, and it makes no more. A lease that the client extends
    /// is confirmed for the time that it has left; otherwise the association gets a status.
    bool gave_up = false;
};

/// A message and where it goes (RFC 2131 §4.1): address, port, and by which interface.
struct Reply4 {
    Packet4 packet;
    Ip destination;
    std::uint16_t destination_port = 0;
    std::string interface;
    Ip source;
    /// The largest UDP payload the client takes (option 57, at least kMessageSizeMin4).
    std::size_t size_max = 1472;
    /// The client has no address that answers ARP yet: the frame goes here. Where no frame can be
    /// addressed (the interface is no Ethernet), the answer is broadcast instead.
    std::optional<HardwareAddress> link_destination = std::nullopt;
    bool operator==(const Reply4&) const = default;
};

/// The same of DHCPv6.
struct Reply6 {
    Packet6 packet;
    Ip destination;
    std::uint16_t destination_port = 0;
    std::string interface;
    Ip source;
    bool operator==(const Reply6&) const = default;
};

/// The writes are those of all grants together. Without grants `event` says what happened.
struct Decision6 {
    std::optional<Reply6> reply;
    Writes writes;
    std::optional<Event> event;
};

struct Decision4 {
    std::optional<Reply4> reply;
    Writes writes;
    Event event;
    /// None of the candidates was free: ask again with the next ones, while there are attempts
    /// left. If there are none, the decision stands as it is.
    bool wants_more_candidates = false;
};

}  // namespace leasehold
