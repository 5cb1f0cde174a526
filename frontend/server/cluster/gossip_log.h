#pragma once
// What gossip brings that somebody should read: members that come and go, configurations that
// differ, clocks that are off. One thread.

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "cluster/member.h"
#include "server/observer/observer_log.h"
#include "server/runtime/rare_line.h"

namespace leasehold {

class GossipLog {
  public:
    explicit GossipLog(const Log& log) : log_(log) {}

    void tell(const MemberEvent& event, const Member& self);
    /// Warns of another configuration, once for each, and of a wrong clock.
    void compare(const Member& member, bool configured_differently);
    /// Says once for each member that its configuration cannot be compared with ours.
    void tell_not_compared(const Member& member);

  private:
    const Log& log_;
    std::map<std::string, std::uint64_t> told_;  ///< configurations that were said to differ
    std::set<std::string> not_compared_;
    RareLine skews_;
};

}  // namespace leasehold
