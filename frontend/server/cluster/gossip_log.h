#pragma once
// Logs gossip events for the operator: members that join or leave, configurations that differ, and
// clocks that are off. Not thread-safe.

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "base/log_limiter.h"
#include "cluster/member.h"
#include "server/observer/observer_log.h"

namespace leasehold {

class GossipLog {
  public:
    explicit GossipLog(const Log& log) : log_(log) {}

    void tell(const MemberEvent& event, const Member& self);
    /// Warns once about each differing configuration, and about a skewed clock.
    void compare(const Member& member, bool configured_differently);
    /// Logs once for each member that its configuration cannot be compared with this frontend's.
    void tell_not_compared(const Member& member);
    // These log at most one line a minute each.
    void tell_wrong_key(const Endpoint& from);
    void tell_send_failed(const Endpoint& to, const std::string& error);

  private:
    const Log& log_;
    std::map<std::string, std::uint64_t> told_;  ///< the differing hash last logged, by member
    std::set<std::string> not_compared_;
    LogLimiter skews_, wrong_keys_, send_failures_;
};

}  // namespace leasehold
