#include "server/hooks/adviser.h"

#include <algorithm>
#include <utility>

#include "base/escape.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

constexpr LineKind kHookErrorOutput{LogTopic::Server, LogSeverity::Warn, "LEASEHOLD_HOOK_STDERR"};

constexpr Duration kGreetingTimeMax = seconds(10);
constexpr LineProgram::Rules kHookRules{.line_size_max = kHookLineSizeMax,
                                        .exit_patience = milliseconds(100),
                                        .term_patience = milliseconds(300),
                                        .restart_pause_max = seconds(10),
                                        .kills_leftovers = true};
/// Questions that are not yet in the buffer can time out without ever reaching the hook.
constexpr std::size_t kQuestionBufferSize = std::size_t{32} * 1024;
/// Reading standard error no more often bounds the time that a flood of it costs.
constexpr Duration kErrorOutputPause = milliseconds(50);
/// A hook may send this many stray lines at once, one more each millisecond, and a few for each
/// answer. A line counts again for each KiB.
constexpr std::int64_t kStrayLinesMax = 4096, kStrayLinesPerAnswer = 4;
constexpr std::size_t kStrayLineShownMax = 200;

}  // namespace

Adviser::Adviser(Family family, std::string frontend, Dispatch dispatch, const Log& log,
                 Counters& counters)
    : family_(family),
      frontend_(std::move(frontend)),
      dispatch_(std::move(dispatch)),
      log_(log),
      hook_log_(Authority::Hook, hook_name(family), log, counters),
      broker_(hook_log_, [this] { thread_.wake(); }) {}

void Adviser::start_thread() {
    thread_.start("hook", [this] { run(); });
}

void Adviser::ask_to_stop() {
    broker_.shut_down();
    thread_.stop({});
}

void Adviser::run() {
    bool is_readable = false;
    while (!thread_.is_stopping()) {
        follow_settings();
        const MonotonicTime now = monotonic_now();
        if (program_ && !program_runs() && now >= program_->restart_at()) start_program(now);
        Result<void> works = program_runs() && is_readable ? receive(now) : Result<void>();
        MonotonicTime next = broker_.expire(now);
        if (program_runs() && works) works = send_questions();
        if (program_runs() && works) works = check_progress(now);
        if (!works) lose_program(works.error().message);
        if (auto done = broker_.take_done(); !done.empty()) dispatch_(std::move(done));
        if (program_) {
            next = std::min(next, program_runs() ? now + seconds(1) : program_->restart_at());
        }
        is_readable = wait(next);
    }
    program_.reset();
}

void Adviser::follow_settings() {
    const auto before = std::exchange(settings_, broker_.settings());
    if (before == settings_ || (before && settings_ && before->has_same_program(*settings_)))
        return;
    program_.reset();
    // Without an earlier program, the messages that wait were meant for this one.
    if (before != nullptr) broker_.change_program();
    if (settings_ == nullptr) return;
    program_.emplace(kHookRules,
                     ErrorOutput(log_, kHookErrorOutput, hook_name(family_), settings_->command));
}

void Adviser::start_program(MonotonicTime now) {
    const auto started = settings_->command.empty() ? program_->connect(settings_->socket)
                                                    : program_->start(settings_->command);
    if (!started) return schedule_restart(started.error().message, now);
    program_->unsent() = hook_greeting(family_, frontend_);
    is_greeted_ = false;
    started_at_ = credit_at_ = now;
    stray_credit_ = kStrayLinesMax;
}

void Adviser::lose_program(const std::string& why) {
    const bool has_exited = program_->exits_within(kHookRules.exit_patience);
    const bool has_closed = program_->lines().has_ended();
    const std::string end = program_->stop();
    std::string text = settings_->path() + " " + (has_exited && has_closed ? end : why);
    if (has_exited && !has_closed) text += ", and " + end;
    schedule_restart(text, monotonic_now());
}

void Adviser::schedule_restart(const std::string& why, MonotonicTime now) {
    const Duration pause = program_->schedule_restart();
    hook_log_.report(HookIncident::Lost,
                     why + "; trying again in " + std::to_string(pause.us / 1000) + " ms", now);
    broker_.close(why, /*returns_soon=*/pause == LineProgram::kFirstPause, now);
}

Result<void> Adviser::send_questions() {
    std::string& unsent = program_->unsent();
    bool has_more = true;
    while (has_more) {
        if (is_greeted_) broker_.write_questions(unsent, kQuestionBufferSize);
        has_more = unsent.size() >= kQuestionBufferSize;
        if (!program_->flush()) return fail("has stopped reading");
        has_more = has_more && unsent.empty();
    }
    return {};
}

Result<void> Adviser::receive(MonotonicTime now) {
    LineReader& lines = program_->lines();
    const bool has_read = program_->read();
    const auto schema = broker_.schema();
    bool has_line = false;
    while (const auto line = lines.next()) {
        has_line = true;
        if (!is_greeted_) {
            if (auto taken = take_greeting(line->text, now); !taken) return taken;
            continue;
        }
        const auto answer = read_hook_answer(line->text, *schema, line->is_cut);
        if (answer && broker_.take_answer(*answer, now)) {
            if (answer->verdict != nullptr) program_->note_success();
            stray_credit_ += kStrayLinesPerAnswer;
            continue;
        }
        const std::string_view start = std::string_view(line->text).substr(0, kStrayLineShownMax);
        hook_log_.report(HookIncident::StrayLine,
                         "expected a JSON map with the id of an open question, got '" +
                             std::string(start) + "'; other output belongs on standard error",
                         now);
        if (auto left = charge_stray_output(line->text.size(), now); !left) return left;
    }
    if (lines.has_ended()) {
        return fail(settings_->command.empty() ? "has closed the connection"
                                               : "has closed its output");
    }
    // This may be an endless line.
    return has_read && !has_line ? charge_stray_output(0, now) : Result<void>();
}

Result<void> Adviser::take_greeting(const std::string& line, MonotonicTime now) {
    auto options = read_hook_greeting(line, family_);
    if (!options) {
        return fail(R"(must first send a line such as {"version": 1}, but sent ')" +
                    escaped_line(line, kStrayLineShownMax) + "': " + options.error().message);
    }
    is_greeted_ = true;
    broker_.open(std::move(*options), now);
    hook_log_.report(HookIncident::Ready, settings_->path() + " is ready", now);
    return {};
}

Result<void> Adviser::charge_stray_output(std::size_t size, MonotonicTime now) {
    const std::int64_t earned = (now - credit_at_).us / milliseconds(1).us;
    credit_at_ = credit_at_ + milliseconds(earned);
    stray_credit_ = std::min(stray_credit_ + earned, kStrayLinesMax);
    stray_credit_ -= 1 + static_cast<std::int64_t>(size / 1024);
    if (stray_credit_ < 0) return fail("floods its output with lines that answer no question");
    return {};
}

Result<void> Adviser::check_progress(MonotonicTime now) const {
    if (is_greeted_) {
        return broker_.hangs() ? fail("has stopped answering") : Result<void>();
    }
    if (now - started_at_ < kGreetingTimeMax) return {};
    return fail("has not answered the greeting within 10 s: check that it flushes its output");
}

bool Adviser::wait(MonotonicTime until) {
    const MonotonicTime now = monotonic_now();
    if (!program_runs()) {
        thread_.wait(until - now);
        return false;
    }
    auto streams = program_->streams();
    auto& [answers, questions, errors] = streams;
    if (now < read_errors_at_) {
        until = std::min(until, read_errors_at_);
        errors.fd = -1;
    }
    const bool is_idle = !thread_.wait(until - now, streams);
    // An idle read logs how many lines were omitted.
    if (errors.fd >= 0 && (errors.revents != 0 || is_idle)) program_->read_errors();
    if (errors.revents != 0) read_errors_at_ = monotonic_now() + kErrorOutputPause;
    return answers.revents != 0;
}

}  // namespace leasehold
