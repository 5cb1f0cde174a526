#pragma once
// One relationship of `high-availability` as this frontend lives it: the state it is in, by Kea's
// names, whose clients it answers, and what people order it to do. Everything follows from the
// members as gossip tells them, so there is nothing to synchronise and no state to be stuck in.
// No clock, no socket, no log; and no say in who may have a lease (promise P6).

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/election.h"
#include "cluster/member.h"
#include "codec/family.h"
#include "domain/high_availability.h"

namespace leasehold {

/// What was heard of the clients of a partner that does not answer.
struct UnansweredCount {
    std::size_t connecting = 0;  ///< clients
    std::size_t waiting = 0;     ///< of them, those that have waited for longer than max-ack-delay
    std::size_t packets = 0;
    bool operator==(const UnansweredCount&) const = default;
};
/// By the member's name.
using UnansweredCounts = std::map<std::string, UnansweredCount>;

/// Something to be told in the log, with Kea's id where it has one.
struct HaNews {
    std::string_view id;
    bool warns = false;
    std::string text;
    bool operator==(const HaNews&) const = default;
};

/// The answer to an order, as Kea's commands give it: 0 done, 1 refused.
struct HaAnswer {
    int result = 0;
    std::string text;
    bool operator==(const HaAnswer&) const = default;
};

class Relationship {
  public:
    /// `self`: the member's name. Without peers: the one that all frontends without
    /// `high-availability` are in that serve this family.
    Relationship(HaRelationship config, std::string self, MonotonicTime now,
                 Family family = Family::V4);

    /// Looks at the members, this frontend's own entry among them, and moves the state on.
    /// `settled`: others have been heard, or waited for.
    void look(std::span<const Member> members, const UnansweredCounts& unanswered, bool settled,
              MonotonicTime now);
    /// The configuration was read again. State and orders stay.
    void replace_config(HaRelationship config) {
        config_ = std::move(config);
        elected_from_.clear();
    }

    /// A relationship without peers has only the frontends with this server tag, which may be
    /// empty.
    void set_tag(const std::string& tag) { tag_id_ = tag.empty() ? 0 : name_hash("tag " + tag); }

    /// While only this family is disabled, the member still serves. Its part then says Waiting, so
    /// that the others take this family's clients, whatever their release.
    void set_disabled(bool disabled) { disabled_ = disabled; }

    Family family() const { return family_; }
    bool is_disabled() const { return disabled_; }
    const HaRelationship& config() const { return config_; }
    HaState state() const { return state_; }
    MonotonicTime since() const { return since_; }
    const std::string& reason() const { return reason_; }
    bool paused() const { return paused_; }
    /// Identifies the relationship in gossip: a hash of its primary, else of the server tag, else
    /// 0. DHCPv6 has other ids, so that a frontend of one family has no part in the other.
    std::uint32_t id() const;
    /// What gossip is to tell of this frontend.
    MemberPart part() const;
    const Election& election() const { return election_; }
    /// Grows with every new election.
    std::uint64_t elections() const { return elections_; }
    /// How long nothing was heard of the one that the list calls so; nothing: it never was.
    std::optional<Duration> silence_of(const std::string& name, MonotonicTime now) const;
    /// The names whose clients that member answers now.
    std::vector<std::string> scopes_of(std::string_view member) const;
    /// The name that the list has for this member; its own if none does.
    std::string name_of(const Member& member) const;
    HaRole role_of(const Member& member) const;
    std::vector<HaNews> take_news() { return std::exchange(news_, {}); }

    // Orders: Kea's commands of the same names. What they change is seen after the next look().
    HaAnswer reset(MonotonicTime now);
    HaAnswer resume();
    /// This frontend answers the clients of these names alone, until its state changes.
    HaAnswer take_scopes(const std::vector<std::string>& names);
    /// Asks a partner to let go of its clients, so that it can be shut down: for as long as this
    /// frontend says so. Empty: the only one.
    HaAnswer maintain(const std::string& partner);
    HaAnswer end_maintenance();
    /// Asked of this frontend itself, as a partner of Kea's would.
    HaAnswer be_maintained(bool wanted);

  private:
    /// How far a partner can be counted on: it answers; it does not, but its clients are left to it
    /// for now; others answer them.
    enum class Standing : std::uint8_t { Answers, Held, Away };
    struct Partner {
        std::string member;
        std::string name;  ///< as the list has it
        Standing standing = Standing::Away;
        bool lives = false;
        std::uint64_t incarnation = 0;
        std::string trouble = {};  ///< why it is Away: "is gone"
    };

    bool has_peers() const { return !config_.peers.empty(); }
    const std::string& own_name() const { return has_peers() ? config_.own_name : self_; }
    HaRole own_role() const;
    const HaPeer* peer_of(const Member& member) const;
    std::size_t place_of(const Member& member) const;
    /// Is it in this relationship, and no backup?
    bool is_active(const Member& member) const;
    HaState state_of(const Member& member) const;
    Partner look_at(const Member& member, const UnansweredCounts& unanswered);
    bool waits_for_clients(const Member& member, const UnansweredCounts& unanswered) const;
    /// auto-failover: false: only people give a partner up.
    bool never_takes_over() const;
    /// Peers that are no backups, and of which nothing is known.
    std::vector<const HaPeer*> absent_peers() const;
    /// The state may say: no further.
    void pause_in(HaState state);
    HaState next_state(std::span<const Member> members, bool settled);
    HaState state_beside_partners();
    bool keeps_maintaining();
    bool is_told_to_rest(std::span<const Member> members);
    void enter(HaState state, MonotonicTime now);
    /// max-ack-delay, or less while the members are not configured alike.
    Duration ack_delay_among(std::span<const Member> members) const;
    void elect(std::span<const Member> members);
    const Partner* find_partner(std::string_view name) const;

    HaRelationship config_;
    std::string self_;
    Family family_;
    std::uint32_t tag_id_ = 0;
    HaState state_ = HaState::Waiting;
    MonotonicTime since_;
    std::string reason_ = "has just started";
    std::string why_;  ///< of the state that next_state() returns
    bool paused_ = false;
    bool disabled_ = false;
    std::set<HaState> paused_once_;
    std::vector<Partner> partners_;  ///< as they were looked at last; no backups
    /// Partners, as the list names them, whose clients are taken until they come back.
    std::set<std::string> given_up_;
    std::map<std::string, MonotonicTime> heard_at_;  ///< partners, likewise
    bool serves_ = false;                            ///< this frontend itself
    bool rests_ = false;                             ///< be_maintained()
    std::string maintained_;                    ///< the partner's name in the list; empty: none
    std::uint64_t maintained_incarnation_ = 0;  ///< as it was seen last
    std::optional<std::vector<std::string>> ordered_scopes_;
    /// What the election was made of: it is looked at several times a second, and seldom changes.
    std::vector<Candidate> elected_from_;
    std::optional<std::vector<std::string>> elected_scopes_;
    Duration elected_delay_;
    bool elected_able_ = false;
    Election election_;
    std::uint64_t elections_ = 0;
    std::vector<HaNews> news_;
};

}  // namespace leasehold
