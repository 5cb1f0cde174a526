#pragma once
// Passes this frontend's troubles on to its log and to gossip. Only the main thread uses it.

#include <cstdint>
#include <map>

#include "control/controlled_frontend.h"
#include "control/service/trouble_watch.h"
#include "server/cluster/health_gossip.h"
#include "server/observer/counters.h"

namespace leasehold {

class OwnHealth {
  public:
    OwnHealth(HealthGossip& gossip, const Counters& counters, const Log& log)
        : gossip_(gossip), counters_(counters), log_(log) {}

    /// True if look() has not been called lately.
    bool is_due(MonotonicTime now) const { return now >= due_; }
    /// `status` has the reports of all services. This adds the troubles that the counters and
    /// WorkerQueue::take_longest_wait() show.
    void look(FrontendStatus& status, Duration longest_wait, MonotonicTime now);

  private:
    struct Drops {
        std::uint64_t count = 0;  ///< at the last look()
        SymptomWatch watch;
    };

    void add_drops(FrontendStatus& status, MonotonicTime now);
    void add_delays(FrontendStatus& status, Duration longest_wait, MonotonicTime now);

    HealthGossip& gossip_;
    const Counters& counters_;
    const Log& log_;
    MonotonicTime due_;
    TroubleWatch troubles_;
    std::map<Counter, Drops> drops_;
    SymptomWatch delays_;
};

}  // namespace leasehold
