#pragma once
// The jobs that wait for a script. A job may start once all earlier jobs that share an address with
// it are done. Not thread-safe.

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/ip.h"
#include "server/programs/child_process.h"

namespace leasehold {

/// The calls for one exchange, which run one after the other.
struct ScriptJob {
    std::set<Ip> addresses;
    /// Called when the job starts, so that a worker spends no time on variables.
    std::function<std::vector<ProgramCall>()> calls;
    std::size_t bytes = 0;  ///< roughly the memory that it holds
};

class ScriptQueue {
  public:
    /// Both count the jobs that were taken and are not done yet, too.
    std::size_t size() const { return jobs_.size(); }
    std::size_t bytes() const { return bytes_; }

    void add(ScriptJob job);
    /// The oldest job that may start: its number, and its ScriptJob::calls.
    std::optional<std::pair<std::uint64_t, decltype(ScriptJob::calls)>> take();
    /// Ends a job that take() has returned.
    void done(std::uint64_t number);

  private:
    struct Queued {
        ScriptJob job;
        std::size_t blocked_by = 0;  ///< its addresses that an earlier job has too
    };

    std::map<std::uint64_t, Queued> jobs_;
    std::map<Ip, std::list<std::uint64_t>> by_address_;
    std::set<std::uint64_t> ready_;
    std::uint64_t next_number_ = 0;
    std::size_t bytes_ = 0;
};

}  // namespace leasehold
