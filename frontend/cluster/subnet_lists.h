#pragma once
// Which of this frontend's subnets the other members lack, so that it does not leave the clients of
// such a subnet to them. A member with the same hash of its configuration has the same subnets. Any
// other member is asked for its list, page by page. Belongs to the thread that gossips, and has no
// clock or socket.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cluster/election.h"
#include "cluster/gossip_message.h"
#include "domain/configs.h"

namespace leasehold {

struct SubnetKey {
    Family family = Family::V4;
    std::uint32_t id = 0;
    /// A hash of the settings that decide whether a client of the subnet can be served. Frontends
    /// compare it, so it must stay the same in every release.
    std::uint64_t key = 0;
};

std::vector<SubnetKey> subnet_keys(const Configs& configs);

class SubnetLists {
  public:
    /// A longer list is not taken; its member is treated like one that does not answer.
    static constexpr std::size_t kSubnetsMax = 1 << 20;

    /// How long a frontend may stay on an older revision before its other hash counts.
    static constexpr Duration kCatchUpMax = seconds(10);

    /// `configuration`: as in this frontend's MemberReport.
    void set_own(std::uint64_t configuration, std::vector<SubnetKey> subnets);
    /// Returns the reply to the sender, if the message needs one.
    std::optional<GossipMessage> receive(const GossipMessage& message, const std::string& self,
                                         MonotonicTime now);
    /// Looks at the members, and returns the questions that are due. Call it after receive(), and
    /// several times a second.
    std::vector<GossipToMember> tick(std::span<const Member> members, const std::string& self,
                                     MonotonicTime now);

    /// nullptr: no member lacks a subnet. A change makes a new object.
    std::shared_ptr<const SubnetsByMember> lacking(Family family) const;
    /// Is the member known to be configured differently? Only the hash of a member that tells its
    /// subnets counts: earlier releases, which do not, hash equal files differently. Members with
    /// other server tags are not compared, and one on another revision gets time to catch up.
    bool differs(const Member& member, const Member& self) const;
    /// Has the member another hash, and left every question about its subnets unanswered?
    bool cannot_compare(const Member& member, const Member& self) const;

  private:
    using Keys = std::vector<std::uint64_t>;  ///< ascending

    struct List {
        /// Until the member has told its list: the one before, or else ours when we first saw it.
        std::shared_ptr<const Keys> keys;
        std::uint64_t configuration = 0;  ///< the member's latest
        bool is_current = false;          ///< `keys` are those of `configuration`
        bool answers = false;             ///< frontends of earlier releases do not
        Keys received;
        MonotonicTime ask_at;
        Duration wait;
    };

    /// A member and this frontend serve different revisions.
    struct Lag {
        std::uint64_t older = 0;  ///< the lower of the two revisions
        MonotonicTime since;
        bool is_overdue = false;
    };

    void watch_lags(std::span<const Member> members, const std::string& self, MonotonicTime now);
    static GossipMessage question(List& list, const std::string& self, MonotonicTime now);
    void follow(List& list, std::uint64_t configuration, MonotonicTime now);
    void compare();
    /// The member's list if it lives, has the same families and tags, and another hash; or nullptr.
    const List* with_other_hash(const Member& member, const Member& self) const;

    std::uint64_t configuration_ = 0;
    std::vector<SubnetKey> own_;  ///< ascending by id in each family
    std::shared_ptr<const Keys> own_keys_ = std::make_shared<const Keys>();
    std::map<std::string, List> lists_;
    std::map<std::string, Lag> lags_;
    bool changed_ = false;
    std::map<Family, std::shared_ptr<SubnetsByMember>> lacking_;
};

}  // namespace leasehold
