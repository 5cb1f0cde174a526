#pragma once
// A frontend's part in the scenario `revisions`. One fiber runs the real RevisionFollower, as
// RevisionService does. Another writes changes with write_change(), as the config thread does.

#include <optional>

#include "revisions/sim_config_store.h"
#include "server/revisions/follower.h"

namespace leasehold::sim {

struct Surroundings;

class RevisionPart {
  public:
    /// `around.revisions` must be set. `serve` gets every configuration, including the first.
    RevisionPart(const Surroundings& around, Process& process, Random random, unsigned frontend,
                 std::function<void(const Configs&)> serve);
    ~RevisionPart();
    RevisionPart(const RevisionPart&) = delete;
    RevisionPart& operator=(const RevisionPart&) = delete;

    /// The revision that the frontend serves; 0 until it has loaded one.
    std::uint64_t revision() const { return revision_; }
    /// Gossip says that another frontend serves another revision.
    void hear_of_change();
    /// Starts to write the edit, unless the frontend is starting or is still writing another.
    void write(const PlanEdit& edit);
    /// For the end of a run: checks that the frontend serves the newest revision.
    void check_newest();

    /// The worker calls these around each batch.
    void begin_batch();
    void end_batch();
    const ReplySource& batch() const { return batch_; }

  private:
    SimConfigStore open_store(Random random, const std::shared_ptr<Fiber>& fiber, bool follows);
    void keep_following(Fiber& fiber);
    void wake_follower();
    void switch_to(const Configs& configs);
    void keep_writing(Fiber& fiber);
    void write_now(const PlanEdit& edit);

    const Surroundings& around_;
    RevisionWorld& world_;
    Process& process_;
    const std::string name_;
    const std::function<void(const Configs&)> serve_;
    std::shared_ptr<Fiber> following_, writing_;
    SimConfigStore follower_store_, writer_store_;
    RevisionFollower follower_;
    std::uint64_t revision_ = 0;
    ReplySource batch_;
    std::optional<PlanEdit> edit_;  ///< that the writer is working on
    StatePtr written_;              ///< by the writer, and not yet given to the follower
    bool heard_of_change_ = false, napping_ = false;
    std::uint64_t naps_ = 0;  ///< the timer of an earlier nap is void
};

}  // namespace leasehold::sim
