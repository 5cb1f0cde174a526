#pragma once
// Who answers whom. A client's identifier is hashed into one of 256 buckets (RFC 3074), and every
// frontend computes from the same members the same owner of each bucket. Two frontends with
// different views may both answer, or for a moment neither: the claim in the database makes that
// safe (promise P6).

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/share.h"
#include "base/time.h"
#include "cluster/member.h"
#include "domain/exchange.h"
#include "domain/high_availability.h"

namespace leasehold {

inline constexpr std::size_t kBuckets = 256;

/// Who may own buckets.
struct Candidate {
    std::string name;
    std::uint32_t weight = 100;  ///< of the clients, relative to the others
    /// Its place in the list of `high-availability`; kNoPlace: no list names it.
    std::size_t place = kNoPlace;
    /// It does not answer now, but nobody has taken its clients yet (max-unacked-clients).
    bool held = false;
    bool operator==(const Candidate&) const = default;

    static constexpr std::size_t kNoPlace = 1000;
};

/// How clients are divided.
struct ElectionRules {
    Duration max_ack_delay = seconds(10);
    /// hot-standby: one has all of them, the first by place and name; then the next.
    bool one_active = false;
    /// HaRelationship::scope_count(): bucket b belongs to the place b modulo this, if it can; 0: to
    /// nobody in particular.
    std::size_t scopes = 0;
};

/// Who owns each bucket, as indexes of these candidates: bounded rendezvous hashing, after those
/// that belong to a place. Depends on names, weights and places alone; nobody owns more than its
/// share, rounded up. When one goes its buckets move, and few others. Ascending by name, none
/// twice; empty: nobody.
std::array<std::uint16_t, kBuckets> owners_of_buckets(std::span<const Candidate> candidates,
                                                      std::size_t scopes = 0);

/// An immutable view of one frontend; published between threads as shared_ptr<const ClusterView>.
class Election {
  public:
    /// Alone: answers everything.
    Election() = default;
    /// Of these, in any order; nobody: alone. Who is none of them answers nobody.
    Election(std::string_view self, std::vector<Candidate> candidates, const ElectionRules& rules);
    /// Without `high-availability`. The candidates are the Alive members that serve, or else all
    /// Alive ones. A suspect's heirs take its clients, who at worst get two answers. If this
    /// frontend is Alive but does not serve, it ranks last.
    Election(const std::string& self, std::span<const Member> members, Duration max_ack_delay);

    /// True if this frontend answers a client of this bucket that has waited so long (`secs`): the
    /// owner at once, the i-th heir after i times max_ack_delay (RFC 3074 §4, delayed service).
    bool answers(std::uint8_t bucket, Duration waited) const;
    /// The same among the candidates for which `can_answer` holds: the first of them that comes
    /// before this frontend, or nothing if this frontend answers. `steps_in`: it answers even
    /// without being a candidate, if no candidate can.
    std::optional<std::string> answerer(std::uint8_t bucket, Duration waited,
                                        const std::function<bool(const std::string&)>& can_answer,
                                        bool steps_in) const;
    bool alone() const { return candidates_.empty(); }
    /// The name of the owner; empty if this frontend is alone.
    std::string owner(std::uint8_t bucket) const;
    /// Does the owner not answer, though nobody has taken its clients?
    bool is_held(std::uint8_t bucket) const;
    /// Lets a frontend that is no candidate answer after all of them, since a client may reach
    /// nobody else.
    void rank_last();
    /// As ha-scopes says: from now on this frontend answers the clients of these buckets, at once,
    /// and no others.
    void take_only(const std::array<bool, kBuckets>& buckets);
    /// How many members are counted on, and which of them (ascending by name) this one is; (1, 0)
    /// if alone or not counted.
    std::size_t size() const;
    std::size_t position() const;
    /// What of work that all can do is this frontend's.
    Share share() const;
    Duration max_ack_delay() const { return max_ack_delay_; }

  private:
    static constexpr std::uint16_t kNever = 0xffff;

    std::vector<Candidate> candidates_;  ///< ascending by name; empty: alone
    bool counted_ = false;               ///< this frontend is one of them
    bool one_active_ = false;
    std::size_t position_ = 0;
    std::array<std::uint16_t, kBuckets> owners_{};
    /// This frontend's place in the order of each bucket: 0 for the owner, 1 for the first heir.
    std::array<std::uint16_t, kBuckets> ranks_{};
    /// For each bucket the candidates that come before this frontend, the owner first; all of them
    /// if it is none. Empty if take_only() has replaced the order.
    std::vector<std::vector<std::uint16_t>> ahead_;
    Duration max_ack_delay_;
};

/// True if a member other than `self` is alive or suspect, and gives leases on some interface.
bool others_serve(const std::string& self, std::span<const Member> members);
/// Does one of those members report another configuration than `self`?
bool others_differ(const std::string& self, std::span<const Member> members);

/// The other members that would answer a message as `self` does, and may do so now.
std::vector<Member> helpers_of(const std::string& self, std::span<const Member> members);

/// By the name of a member, each list ascending: RelayedMessage::relay, and Subnet::id.
using RelaysByMember = std::map<std::string, std::vector<std::uint64_t>>;
using SubnetsByMember = std::map<std::string, std::vector<std::uint32_t>>;

/// What a frontend believes of its cluster: one snapshot per batch.
struct ClusterView {
    /// Every server identifier in the `frontend` table, and this node's own.
    ServerIdentifiers identifiers;
    /// Among all frontends, whatever their relationships.
    Election election;
    /// The result of others_serve(): another frontend may be changing leases.
    bool others_serve = false;
    /// One for each of Config::high_availability.
    std::vector<Election> relationships = {};
    /// The relays that others are known to hear (relay_watch.h); nullptr: all hear every relay.
    std::shared_ptr<const RelaysByMember> relays_heard = nullptr;
    /// Our subnets that others lack (subnet_lists.h); nullptr: none.
    std::shared_ptr<const SubnetsByMember> subnets_lacking = nullptr;
    /// Another frontend serves with another configuration, so it may have subnets that we lack.
    bool others_differ = false;
    std::vector<Member> helpers = {};  ///< the result of helpers_of()

    /// The one that a client of this subnet is subject to; nullptr: this frontend answers by
    /// itself.
    const Election* election_of(const Subnet* subnet) const;
};

/// A client's message that a relay may have sent to all frontends, or to this one alone.
struct RelayedMessage {
    std::uint64_t relay = 0;    ///< a hash of the way that it took
    std::uint64_t message = 0;  ///< a hash, equal at all frontends that this relay sent it to
};
/// Nothing: it was not relayed, or its destination or the configuration settles who got it.
std::optional<RelayedMessage> relayed_message(const Request& request);

/// The frontend that answers this message in place of this one; nothing: this one does. A client is
/// left only to a member that has its subnet and hears its relay. `measured` counts as the client's
/// wait if the message claims a shorter one.
std::optional<std::string> answered_by_other(const Request& request, const ClusterView& cluster,
                                             Duration measured = {});

/// True if the message came to the only shared address of its family, so nobody else got it.
bool came_to_sole_shared_address(const Arrival& arrival, const ClusterView& cluster);
/// True if some helper has not got this message's like, and so has no share of such clients.
bool is_unknown_to_a_helper(const Request& request, const ClusterView& cluster);

/// A client of a partner that does not answer, and is not given up yet.
struct Unanswered {
    std::string partner;       ///< the member's name
    std::uint64_t client = 0;  ///< a hash: who tries again counts once
    bool waits = false;        ///< for longer than max-ack-delay
};
/// Nothing: the message is none of a held partner's.
std::optional<Unanswered> unanswered(const Request& request, const ClusterView& cluster);

}  // namespace leasehold
