#pragma once
// The control sockets, which open before the database has answered and stay open from then on.
// Until a frontend takes over, answers report that the database is missing, and a command can stop
// the program.

#include <functional>
#include <memory>
#include <string>

#include "server/frontend_control.h"
#include "server/runtime/signals.h"
#include "store/stores.h"

namespace leasehold {

class StartupControl {
  public:
    /// The parts of a frontend that commands use, as FrontendControl takes them.
    struct Target {
        std::function<Configs()> configs;
        LoopActions actions;
        ControlStores stores;
    };

    /// `name` is this frontend's. The referenced objects must outlive this one.
    StartupControl(ProgramVersion version, ConfigSource source, Configs configs, std::string name,
                   ClusterService& cluster, const Counters& counters, const Log& log);

    /// Opens the configured control sockets. An error names the socket that failed.
    Result<void> open();
    /// Handles commands and signals for up to `patience`. Returns true if one asks to stop. SIGHUP
    /// calls `hung_up`.
    bool stop_asked(const Signals& signals, Duration patience,
                    const std::function<void()>& hung_up);
    /// From now on the health says that a revision is missing, and no longer blames the database.
    void report_missing_revision();
    /// The exit value that the shutdown command gave; 0 after a signal.
    int exit_value() const { return control_.stop_asked().value_or(0); }
    /// From now on commands go to `target`, which outlives this object. The caller's loop serves
    /// the result; commands that need a loop wait until it runs.
    FrontendControl& hand_over(Target target);
    /// The counts that commands report.
    const std::shared_ptr<SharedValue<LeaseCounts>>& lease_counts() const { return lease_counts_; }

  private:
    SharedValue<Target> target_;
    const std::shared_ptr<SharedValue<LeaseCounts>> lease_counts_ =
        std::make_shared<SharedValue<LeaseCounts>>();
    FrontendControl control_;
};

}  // namespace leasehold
