#pragma once
// Runs one call of a script at a time, within a time limit, and copies its output to the log at a
// bounded rate. One thread uses it, and must outlive each call (see ChildProcess).

#include <poll.h>

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "events/kea/script_calls.h"
#include "server/programs/child_process.h"
#include "server/programs/error_output.h"

namespace leasehold {

struct ScriptEnd {
    enum class Kind : std::uint8_t { Succeeded, Failed, TimedOut };
    Kind kind = Kind::Succeeded;
    std::string error = {};  ///< names the script and its argument
};

class ScriptProcess {
  public:
    /// Lines of the log begin with `name`. `log` must outlive this.
    ScriptProcess(const Log& log, const std::string& name);

    bool runs() const { return child_.has_value(); }
    /// No call may be running. The error says why the script cannot be run.
    Result<void> start(const ProgramCall& call, Duration timeout);
    /// Reads the output, and kills a script that is overdue. Nothing: the call is still running.
    std::optional<ScriptEnd> check();
    /// Ends the call and its process group at once.
    void kill() { child_.reset(); }
    /// Adds the descriptors to wait on, and returns how long poll() may wait for them.
    int watch(std::vector<pollfd>& descriptors) const;

  private:
    std::optional<ChildProcess> child_;
    ErrorOutput output_, errors_;
    std::string command_;
    MonotonicTime started_at_;
    Duration timeout_;
};

/// The index that this host has for the interface of the cause; 0 if there is none.
unsigned interface_index_of(const EventCause* cause);
std::vector<ProgramCall> program_calls(const std::string& script, std::vector<ScriptCall> calls);

}  // namespace leasehold
