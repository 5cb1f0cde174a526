#pragma once
// What one frontend believes of its cluster, for people and tools: a value, made when somebody
// asks.

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/trouble.h"
#include "cluster/membership.h"
#include "cluster/relationships.h"

namespace leasehold {

/// The revision that a frontend with config-control serves.
struct ServedRevision {
    std::uint64_t number = 0;
    std::map<Family, std::string> tags = {};  ///< of the families that follow the database
    std::uint64_t refused = 0;                ///< a newer revision that it cannot load; 0: none
    std::string error = {};                   ///< why it does not serve the newest revision
};

struct MemberStatus {
    Member member;
    /// Since it was known to live; for ourselves 0.
    Duration age;
    bool configured_differently = false;  ///< than this frontend (SubnetLists::differs())
    std::optional<ServedRevision> revision = std::nullopt;
    /// Its part of the clients, from 0 to 1. nullopt: it has other server tags than this frontend.
    std::optional<double> share = std::nullopt;
    /// As another member has last told them. Earlier releases tell none.
    std::vector<Trouble> troubles = {};
    /// Gossip takes it for dead, but it has since written to the database that it serves.
    bool serves_out_of_reach = false;
    /// The messages that it has answered. Each counts for less with every minute that passes.
    /// Earlier releases do not tell it.
    std::optional<double> recent_answers = std::nullopt;
};

/// One server of a relationship.
struct HaServerStatus {
    std::string name;  ///< as the list has it
    HaRole role = HaRole::Secondary;
    /// Nothing: it has not been heard of.
    std::optional<MemberStatus> member;
    /// Without `member`: for how long; nothing: it never was.
    std::optional<Duration> silence;
    HaState state = HaState::Waiting;  ///< as it told last
    std::vector<std::string> scopes;   ///< whose clients it answers
    /// It has not answered for max-response-delay.
    bool interrupted = false;
    UnansweredCount unanswered;
    /// How many more clients must wait until its clients are taken; 0: not interrupted.
    std::size_t unacked_left = 0;
};

struct RelationshipStatus {
    HaRelationship config;  ///< without peers: there is no `high-availability`
    HaServerStatus own;
    std::vector<HaServerStatus> partners;  ///< in the order of the list, others by name
    Duration since;                        ///< how long it has been in its state
    std::string reason;
    bool paused = false;
    Family family = Family::V4;
    bool is_disabled = false;  ///< Relationship::set_disabled()
};

struct ClusterStatus {
    std::string self;
    std::vector<MemberStatus> members;              ///< ascending by name
    std::vector<RelationshipStatus> relationships;  ///< of the family that was asked for
    /// Those of the other family, if this frontend serves both.
    std::vector<RelationshipStatus> other_relationships = {};
};

struct ClusterView;
/// Fills in MemberStatus::share from the recent answers of the members that serve. If there are
/// none, or one does not tell them, it takes the mean of this frontend's elections.
void add_shares(ClusterStatus& status, const ClusterView& view);

/// `cluster` needs only its name and its members.
RelationshipStatus status_of(const Relationship& relationship, const ClusterStatus& cluster,
                             const UnansweredCounts& unanswered, MonotonicTime now);
ClusterStatus status_of(const Membership& membership, const Relationships& relationships,
                        const UnansweredCounts& unanswered, const MembershipOptions& timing,
                        MonotonicTime now);

}  // namespace leasehold
