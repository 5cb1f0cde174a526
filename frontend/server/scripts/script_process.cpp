#include "server/scripts/script_process.h"

#include <net/if.h>

#include <algorithm>
#include <utility>

#include "server/runtime/clock.h"

namespace leasehold {
namespace {

constexpr LineKind kScriptOutput{LogTopic::Server, LogSeverity::Info, "LEASEHOLD_SCRIPT_OUTPUT"};
/// The time between SIGTERM and SIGKILL.
constexpr Duration kScriptGrace = milliseconds(200);

}  // namespace

ScriptProcess::ScriptProcess(const Log& log, const std::string& name)
    : output_(log, kScriptOutput, name), errors_(log, kScriptOutput, name) {}

Result<void> ScriptProcess::start(const ProgramCall& call, Duration timeout) {
    auto child = ChildProcess::start(call);
    if (!child) return std::unexpected(child.error());
    child_.emplace(std::move(*child)).close_input();
    command_ = call.arguments.front() + " " + call.arguments.back();
    started_at_ = awake_now();
    timeout_ = timeout;
    return {};
}

std::optional<ScriptEnd> ScriptProcess::check() {
    if (!child_) return std::nullopt;
    const MonotonicTime now = awake_now();
    output_.read(child_->output(), now);
    errors_.read(child_->errors(), now);
    const std::optional<ChildProcess::End> exit = child_->wait({});
    if (!exit && now - started_at_ < timeout_) return std::nullopt;

    ScriptEnd end;
    if (!exit) {
        child_->stop(kScriptGrace);
        end = {ScriptEnd::Kind::TimedOut,
               command_ + " was killed after " + std::to_string(timeout_.us / 1000) + " ms"};
    } else if (!exit->is_success()) {
        end = {ScriptEnd::Kind::Failed, command_ + " " + exit->text()};
    }
    output_.finish(child_->output(), now);
    const std::string last_line = errors_.finish(child_->errors(), now);
    if (!end.error.empty() && !last_line.empty()) end.error += " (" + last_line + ")";
    child_.reset();
    return end;
}

int ScriptProcess::watch(std::vector<pollfd>& descriptors) const {
    constexpr std::int64_t kPauseMaxMs = 50;
    if (!child_) return kPauseMaxMs;
    if (!output_.has_ended()) descriptors.push_back({child_->output(), POLLIN, 0});
    if (!errors_.has_ended()) descriptors.push_back({child_->errors(), POLLIN, 0});
    // The pipes usually close as the script exits. But it may close them earlier, or leave them to
    // a background process, so look again after a fraction of its run time.
    const std::int64_t run_ms = (awake_now() - started_at_).us / 1000;
    return static_cast<int>(std::clamp<std::int64_t>(run_ms / 8, 1, kPauseMaxMs));
}

unsigned interface_index_of(const EventCause* cause) {
    const bool has_one = cause != nullptr && !cause->arrival.interface.empty();
    return has_one ? if_nametoindex(cause->arrival.interface.c_str()) : 0;
}

std::vector<ProgramCall> program_calls(const std::string& script, std::vector<ScriptCall> calls) {
    std::vector<ProgramCall> programs;
    programs.reserve(calls.size());
    for (ScriptCall& call : calls) {
        programs.push_back({{script, std::move(call.hook_point)}, std::move(call.variables)});
    }
    return programs;
}

}  // namespace leasehold
