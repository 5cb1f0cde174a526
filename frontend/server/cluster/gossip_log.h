#pragma once
// What gossip brings that somebody should read: members that come and go, configurations that
// differ, clocks that are off. One thread.

#include <cstdint>
#include <map>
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

  private:
    const Log& log_;
    std::map<std::string, std::uint64_t> told_;  ///< configurations that were said to differ
    RareLine skews_;
};

}  // namespace leasehold
