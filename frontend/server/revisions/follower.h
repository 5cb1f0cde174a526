#pragma once
// Decides which revision of the configuration database a frontend serves, and records that in the
// table `config_use`. It has no thread or clock. One thread at a time may use it, and its calls
// block as long as the store's do.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "cluster/cluster_status.h"
#include "config/objects/merge.h"
#include "server/observer/observer_log.h"
#include "server/revisions/with_revision.h"
#include "store/revisions/revision_memory.h"

namespace leasehold {

/// How often the follower reads `config_use`, and how often it rewrites its own unchanged row.
inline constexpr Duration kUsesRead = seconds(3), kUseRenewed = seconds(3600);
/// How long a replaced revision stays in the database.
inline constexpr Duration kRevisionKept = seconds(90 * 86'400);
/// A revision that splits a shared network waits this long for another one that mends it. A series
/// of such revisions waits no longer than the second time.
inline constexpr Duration kSplitWait = seconds(5), kSplitWaitMax = seconds(60);
/// For how long a revision that a failover has lost impairs the frontend's health.
inline constexpr Duration kLossReported = seconds(86'400);

struct FollowerSetup {
    std::string name;   ///< of the frontend
    LoadedConfig file;  ///< has config-control; its notes are in the log already
    CompileTree compile;
    /// Makes the running frontend use this configuration. After an error nothing has changed.
    std::function<Result<void>(const Configs&)> switch_to = {};
};

class RevisionFollower {
  public:
    /// `store` and `log` must outlive the follower.
    RevisionFollower(ConfigStore& store, FollowerSetup setup, const Log& log);

    /// Loads the first configuration, without calling `switch_to`: the newest revision, or else the
    /// one that this frontend served last. Repeat it until it succeeds, before any other call.
    Result<void> start();
    /// Does what is due, and returns the wait until its next call.
    Duration tick(MonotonicTime now);
    /// Another frontend serves another revision, so the next tick reads the newest. It has no
    /// effect if config-fetch-wait-time is 0.
    void hear_of_change();
    /// Switches to a revision that the caller has read or written, unless a newer one is known.
    /// Fails if the frontend cannot load the newest one. It may only be due: see kSplitWait.
    Result<void> follow(const StatePtr& state);
    /// Switches to a new file, under the newest revision that loads with it: the refused one, if
    /// there is one, or the one in use. After an error nothing has changed.
    Result<void> replace_file(const Configs& file, bool file_is_edited);

    /// The configuration in use.
    const Configs& configs() const { return configs_; }
    ServedRevision served() const;
    /// The rows of `config_use` as they were read last, with served() for this frontend.
    std::map<std::string, ServedRevision> cluster() const;
    /// Names the subnets in the database whose family no frontend follows. Empty if there is none.
    std::string unserved_subnets() const;
    std::uint64_t refusals() const { return refusals_; }
    /// Empty if the last attempt to read the newest revision succeeded.
    const std::string& read_error() const { return read_error_; }

  private:
    const Revision& revision() const { return configs_.merged_from->state->revision; }
    std::uint32_t fetch_wait_s() const;
    ConfigUse own_use() const;
    /// The revision in this frontend's row, if it is older than the newest. Otherwise nullptr.
    Result<StatePtr> read_last_served();
    Result<void> look();
    /// Repairs a failover if there was one, and considers the newest state.
    Result<void> catch_up(const StatePtr& read);
    void log_repair(const CaughtUp& caught_up, std::uint64_t lost_before);
    std::string loss_text() const;
    void consider(const StatePtr& state);
    void wait_for_whole_networks(MonotonicTime now);
    /// Lays `state` over the file of `base`, and switches to the result.
    Result<void> adopt(const Configs& base, const StatePtr& state);
    void refuse(const Error& error);
    void log_new_notes(const std::vector<ConfigProblem>& notes);
    void log_overridden_settings() const;
    void log_unknown_tags() const;
    Result<void> update_uses(MonotonicTime now);
    Result<void> forget_old_revisions(MonotonicTime now);

    ConfigStore& store_;
    const std::string name_;
    const CompileTree compile_;
    const std::function<Result<void>(const Configs&)> switch_to_;
    const Log& log_;

    RevisionMemory memory_;
    std::optional<MonotonicTime> loss_ends_;
    Configs configs_;
    bool started_ = false;
    StatePtr newest_;           ///< the last state that was read, whether it is served or not
    std::string refusal_;       ///< why `newest_` is not served
    bool is_stopping_ = false;  ///< that refusal is no fault of the revision
    /// Set while `newest_` is not served because it splits a shared network.
    struct SplitWait {
        bool has_news = true;  ///< a revision has come since the last tick
        MonotonicTime due = MonotonicTime::never(), due_max = MonotonicTime::never();
    };
    std::optional<SplitWait> split_wait_;
    std::uint64_t refusals_ = 0;
    std::set<std::string> notes_;  ///< of the configuration in use
    std::vector<ConfigUse> uses_;
    std::string read_error_, uses_error_;
    MonotonicTime look_due_, uses_due_, renewal_due_, forgetting_due_;
};

}  // namespace leasehold
