#pragma once
// A thread that runs the jobs of one script from a bounded queue, in a bounded number of processes.
// It counts and logs what goes wrong. Thread-safe; no call but stop() waits for a script.

#include <condition_variable>
#include <list>
#include <mutex>
#include <string>

#include "base/log_limiter.h"
#include "events/kea/script_status.h"
#include "server/scripts/script_process.h"
#include "server/scripts/script_queue.h"
#include "threads/loop_thread.h"

namespace leasehold {

struct ScriptLimits {
    Duration timeout;
    std::size_t processes_max = 1;
    std::size_t jobs_max = 1;
};

class ScriptRunner {
  public:
    /// The queue holds at most so much memory, whatever ScriptLimits::jobs_max is.
    static constexpr std::size_t kBytesMax = std::size_t{128} << 20U;
    /// Minor jobs may fill only a tenth of the queue, and at most this many places.
    static constexpr std::size_t kMinorJobsMax = 1000;
    /// How long a failure or an overflow impairs the health.
    static constexpr Duration kTroubleLasts = seconds(300);

    /// Any client can cause a minor job without getting a lease. A flood of them must not push out
    /// the others.
    enum class Weight : std::uint8_t { Minor, Major };

    /// Lines of the log begin with `name`. `log` must outlive this.
    ScriptRunner(std::string name, ScriptLimits limits, const Log& log);
    ScriptRunner(const ScriptRunner&) = delete;
    ~ScriptRunner() { stop({}); }

    void set_limits(ScriptLimits limits);
    /// Drops the job if the queue is full.
    void add(ScriptJob job, Weight weight = Weight::Major);
    ScriptCounts counts() const;
    /// The last failure or overflow, if it is recent.
    std::string trouble() const;
    /// Works on for up to `patience`, and then kills the scripts and drops the queue. Only the
    /// owner may call it.
    void stop(Duration patience);

  private:
    struct Slot {
        ScriptProcess process;
        std::optional<std::uint64_t> job = std::nullopt;
        std::vector<ProgramCall> calls = {};  ///< the job's remaining calls, in reverse order
    };

    void run();
    /// Takes the slot one step further. False: it has nothing to do until something happens.
    bool advance(Slot& slot, bool may_take);
    void count(const ScriptEnd& end);
    /// Needs the lock.
    void report(LogLimiter& line, LogId id, std::string text);

    const std::string name_;
    const Log& log_;

    mutable std::mutex mutex_;
    std::condition_variable emptied_;
    ScriptLimits limits_;
    ScriptQueue queue_;
    ScriptCounts counts_;
    LogLimiter failures_, overflows_;
    std::string trouble_;
    MonotonicTime trouble_at_;

    LoopThread thread_;
};

}  // namespace leasehold
