#pragma once
// Runs the RevisionFollower on a thread of its own, and lends it to the config thread. Both compile
// configurations themselves, and wait while the main loop switches to them. So the main loop must
// never wait for the follower: its calls here return at once.

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>

#include "base/random.h"
#include "control/controlled_frontend.h"
#include "server/cluster/cluster_service.h"
#include "server/control/loop_calls.h"
#include "server/revisions/follower.h"
#include "server/runtime/service.h"
#include "server/runtime/shared_value.h"
#include "threads/loop_thread.h"

namespace leasehold {

class RevisionService final : public Service, public RevisionTopic {
  public:
    /// Opens no connection yet. The service sets FollowerSetup::switch_to. `cluster` and `log` must
    /// outlive it.
    static Result<std::unique_ptr<RevisionService>> make(FollowerSetup setup, Random random,
                                                         ClusterService& cluster, const Log& log);
    ~RevisionService() override;

    /// RevisionFollower::start(), which may block as long as the database does.
    Result<Configs> load_first();

    // For the main loop, which calls serve() when the descriptor is readable.
    /// serve() will call `switch_to` with each new configuration.
    void switch_by(std::function<Result<void>(const Configs&)> switch_to);
    int descriptor() const { return calls_.descriptor(); }
    void serve() { calls_.serve(); }
    void start() override;
    void report(FrontendStatus& status) override;
    /// Makes all waiting and future switches fail.
    bool stop(Duration patience) override;

    // For the config thread.
    /// RevisionFollower::replace_file().
    Result<void> replace_file(const Configs& file, bool file_is_edited);
    ConfigStore& store() override { return *command_store_; }
    Result<void> follow(std::shared_ptr<const ConfigState> state) override;
    std::uint64_t random_number() override { return random_.next(); }

  private:
    struct Snapshot {
        ServedRevision served;
        std::uint64_t refusals;
        std::string read_error, unserved_subnets;
    };

    RevisionService(FollowerSetup setup, std::unique_ptr<ConfigStore> own_store,
                    std::unique_ptr<ConfigStore> command_store, Random random,
                    ClusterService& cluster, const Log& log);
    FollowerSetup switching_on_main_loop(FollowerSetup setup);
    Duration tick();
    /// Calls the follower from the config thread.
    Result<void> with_follower(const std::function<Result<void>()>& work);
    /// The caller holds `mutex_`.
    void publish();

    const std::unique_ptr<ConfigStore> own_store_, command_store_;
    Random random_;
    ClusterService& cluster_;
    std::function<Result<void>(const Configs&)> switch_to_;
    LoopCalls calls_;
    SharedValue<Snapshot> snapshot_;  ///< set by load_first()
    std::atomic<bool> heard_of_change_ = false, is_running_ = false;
    std::mutex mutex_;  ///< for `follower_`
    RevisionFollower follower_;
    std::optional<TickThread> thread_;  ///< other threads may use it once `is_running_` is set
};

}  // namespace leasehold
