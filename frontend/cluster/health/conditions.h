#pragma once
// The troubles and the epoch of every member. Each frontend sends its own straight to all others,
// because earlier releases pass on only the parts of a report that they know. It repeats them, so
// a lost datagram costs one round. Not thread-safe, and has no clock or socket.

#include <map>
#include <span>
#include <string>
#include <vector>

#include "cluster/gossip_message.h"

namespace leasehold {

class Conditions {
  public:
    /// A condition that is not repeated for so many rounds is forgotten.
    static constexpr int kRoundsKept = 5;
    /// The time between two repeats. It grows with the cluster, so that a frontend whose condition
    /// does not change sends at most ten datagrams a second.
    static Duration round_among(std::size_t members);

    /// Drops the details of the troubles, and shortens the list to fit into one datagram.
    void set_own(MemberCondition own);
    /// A change of this number waits for the next round.
    void set_recent_answers(double own) { recent_answers_ = own; }
    void receive(const GossipMessage& message, MonotonicTime now);
    /// Returns the messages that are due. Call it several times a second.
    std::vector<GossipToMember> tick(std::span<const Member> members, const std::string& self,
                                     MonotonicTime now);

    const MemberCondition& own() const { return own_; }
    /// nullptr: the member is gone, has not been heard lately, or runs an earlier release.
    const MemberCondition* of(const std::string& member) const;
    /// `member` may be this frontend.
    std::optional<double> recent_answers_of(const std::string& member,
                                            const std::string& self) const;
    /// True if some other member has no trouble of this part, and is not down.
    bool has_member_without(TroublePart part) const;

  private:
    struct Heard {
        MemberCondition condition;
        MonotonicTime at;
        std::optional<double> recent_answers;
    };
    struct Told {
        std::uint64_t version = 0;
        MonotonicTime at;
    };

    MemberCondition own_;
    double recent_answers_ = 0;
    std::uint64_t version_ = 0;  ///< counts the changes of `own_`
    std::map<std::string, Heard> heard_;
    std::map<std::string, Told> told_;
};

}  // namespace leasehold
