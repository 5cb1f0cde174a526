#pragma once
// leasehold --reload: a SIGHUP whose sender waits for the outcome. The frontend answers with
// signals that a process ignores by default, in case the sender has ended and its id is in use
// again.

#include <cstdint>
#include <mutex>
#include <vector>

#include "base/result.h"

namespace leasehold {

/// The value of a SIGHUP that asks for an answer.
inline constexpr int kWantsOutcome = 0x4c48;

enum class ReloadOutcome : std::uint8_t {
    Done,
    Unknown,  ///< no answer: the frontend is still starting, or of a release before 0.5
};

/// Fails if the process cannot be signalled, or refuses the configuration. The caller must have no
/// other thread.
Result<ReloadOutcome> request_reload(int process);

/// The processes that wait for the outcome of the next reload. Thread-safe.
class ReloadRequests {
  public:
    /// Tells the process that an answer will follow.
    void add(int process);
    /// To be called before the file is read.
    std::vector<int> take();
    static void answer(const std::vector<int>& processes, bool has_succeeded);

  private:
    std::mutex mutex_;
    std::vector<int> waiting_;
};

}  // namespace leasehold
