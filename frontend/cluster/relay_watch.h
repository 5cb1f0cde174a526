#pragma once
// Learns which other frontends get the messages of a relay, for `relay-sends-to: auto`.
//
// Hearing from the same relay is not enough: a load balancer gives every frontend some messages of
// each relay. So a frontend picks a message of the relay now and then, and asks the others whether
// they got that same message. A member counts as hearing the relay from its first yes until a
// question stays unanswered. Lost gossip therefore costs a second answer, never silence.
//
// note() is thread-safe; the rest belongs to the thread that gossips. It has no clock or socket.

#include <atomic>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cluster/election.h"
#include "cluster/gossip_message.h"

namespace leasehold {

class RelayWatch {
  public:
    /// Further relays are not watched: every frontend that gets their messages answers.
    static constexpr std::size_t kRelaysMax = 16'384;
    /// A relay that has been silent for so long is forgotten.
    static constexpr Duration kKept = seconds(3600);
    /// The least time between two questions about one relay, and the wait for the answers.
    static constexpr Duration kAskEvery = seconds(2), kAnswerWait = seconds(1);
    /// Equal messages that arrive further apart are a client's retransmissions, not copies.
    static constexpr Duration kCopiesWithin = milliseconds(500);

    /// This frontend has got a message. True: next_due() has become earlier.
    bool note(const RelayedMessage& relayed, MonotonicTime arrived);
    /// Takes the sightings in another member's gossip; tick() handles them.
    void receive(const GossipMessage& message, MonotonicTime now);
    /// Does what is due, and returns what is to be sent. Call it also when the members change.
    std::vector<GossipToMember> tick(std::span<const Member> members, const std::string& self,
                                     MonotonicTime now);
    MonotonicTime next_due() const;

    /// Never nullptr. A change makes a new object.
    const std::shared_ptr<const RelaysByMember>& heard() const { return heard_; }

  private:
    struct Noted {
        RelayedMessage relayed;
        MonotonicTime arrived;
    };
    struct Told {
        std::string member;
        Sighting sighting;
        MonotonicTime arrived;  ///< at that member, by our clock
    };
    using Sightings = std::map<std::string, std::vector<Sighting>>;

    /// Our own copy of the message, if we got one and watch its relay.
    std::optional<Noted> copy_of(const Told& told) const;
    // True: `confirmed_` has gained or lost a relay.
    bool compare(Sightings& out, MonotonicTime now);
    bool forget_unanswered(MonotonicTime now);
    bool forget_old(std::span<const Member> members, MonotonicTime now);

    std::atomic<bool> has_others_ = false;
    mutable std::mutex mutex_;
    std::vector<Noted> recent_;  ///< by the hash of the message; a later one takes the slot
    std::map<std::uint64_t, MonotonicTime> asked_at_;  ///< by relay
    std::vector<Noted> to_ask_;

    std::deque<Noted> asked_;
    std::vector<Told> told_;  ///< our own copy may still be on its way
    /// By member and relay: when both were last known to have got one message.
    std::map<std::string, std::map<std::uint64_t, MonotonicTime>> confirmed_;
    std::shared_ptr<const RelaysByMember> heard_ = std::make_shared<const RelaysByMember>();
    MonotonicTime next_tick_, next_sweep_;
};

}  // namespace leasehold
