#include "server/cluster/gossip_log.h"

#include <cstdlib>
#include <utility>

#include "base/text.h"
#include "server/runtime/clock.h"

namespace leasehold {

namespace {

/// A larger clock skew is only logged, because lifetimes come from the database's clock.
constexpr std::int32_t kSkewMaxMs = 30'000;

}  // namespace

void GossipLog::tell(const MemberEvent& event, const Member& self) {
    using Kind = MemberEvent::Kind;
    const Member& member = event.member;
    const std::string who = "\"" + member.name + "\" at " + member.endpoint.text();
    switch (event.kind) {
        case Kind::Joined:
            return log_.info(
                LogTopic::Cluster, "LEASEHOLD_CLUSTER_JOINED",
                who + (member.serving ? " is there and serves" : " is there, not serving yet"));
        case Kind::Suspected:
            return log_.warn(LogTopic::Cluster, "LEASEHOLD_CLUSTER_SUSPECTED",
                             who + " does not answer");
        case Kind::Died:
            return log_.warn(LogTopic::Cluster, "LEASEHOLD_CLUSTER_DIED", who + " is gone");
        case Kind::Left:
            return log_.info(LogTopic::Cluster, "LEASEHOLD_CLUSTER_LEFT", who + " has left");
        case Kind::ServingChanged:
            if (member.serving) {
                return log_.info(LogTopic::Cluster, "LEASEHOLD_CLUSTER_SERVES",
                                 who + " serves: it has its database");
            }
            return log_.warn(LogTopic::Cluster, "LEASEHOLD_CLUSTER_DOES_NOT_SERVE",
                             who +
                                 " has just started, misses an interface, or has lost its "
                                 "database; others answer its clients");
        case Kind::NameConflict:
            return log_.error(LogTopic::Cluster, "LEASEHOLD_CLUSTER_NAME_CONFLICT",
                              "another frontend, at " + event.other.text() +
                                  ", has this one's name \"" + self.name + "\", at " +
                                  self.endpoint.text() +
                                  ": give each its own by --name or LEASEHOLD_NAME");
        case Kind::ReportChanged:
            return;
    }
}

void GossipLog::compare(const Member& member, bool configured_differently) {
    const std::uint64_t its = configured_differently ? member.report.configuration : 0;
    if (std::exchange(told_[member.name], its) != its && configured_differently) {
        log_.warn(LogTopic::Cluster, "LEASEHOLD_CLUSTER_CONFIG_DIFFERS",
                  "\"" + member.name + "\" at " + member.endpoint.text() +
                      " has another configuration than this frontend: give all the "
                      "same file, and reload it");
    }
    const std::int32_t skew = member.report.clock_offset_ms;
    if (member.state != MemberState::Alive) return;
    if (std::abs(skew) <= kSkewMaxMs || !skews_.happened(monotonic_now())) return;
    log_.warn(LogTopic::Cluster, "HA_HIGH_CLOCK_SKEW",
              "the clock of \"" + member.name + "\" is " + std::to_string(skew / 1000) +
                  " s ahead of the database's: leases do not depend on it, log files "
                  "do; mend its time service");
}

void GossipLog::tell_wrong_key(const Endpoint& from) {
    const auto count = wrong_keys_.happened(monotonic_now());
    if (!count) return;
    log_.warn(LogTopic::Cluster, "LEASEHOLD_CLUSTER_WRONG_KEY",
              counted(*count, "datagram") + " not sealed with this cluster's key, the last from " +
                  from.text() + ": a frontend with another database or cluster.key, or a forgery");
}

void GossipLog::tell_send_failed(const Endpoint& to, const std::string& error) {
    const auto count = send_failures_.happened(monotonic_now());
    if (!count) return;
    log_.warn(LogTopic::Cluster, "LEASEHOLD_CLUSTER_SEND_FAIL",
              counted(*count, "datagram") + ", the last to " + to.text() + ": " + error);
}

void GossipLog::tell_not_compared(const Member& member) {
    if (!not_compared_.insert(member.name).second) return;
    log_.info(LogTopic::Cluster, "LEASEHOLD_CLUSTER_CONFIG_UNKNOWN",
              "the configuration of \"" + member.name + "\" at " + member.endpoint.text() +
                  " cannot be compared with this frontend's, because it seems to run an earlier "
                  "release: keep the files equal until it is upgraded");
}

}  // namespace leasehold
