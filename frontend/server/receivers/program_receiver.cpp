#include "server/receivers/program_receiver.h"

#include <atomic>
#include <utility>

#include "base/escape.h"
#include "base/text.h"
#include "events/event_json.h"
#include "server/programs/line_program.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

constexpr std::size_t kProgramAnswerMax = 200;
/// A call returns after this time with the events that the program has taken so far.
constexpr Duration kProgramTurn = milliseconds(500);
constexpr LineProgram::Rules kReceiverRules{.line_size_max = kProgramAnswerMax,
                                            .exit_patience = milliseconds(500),
                                            .term_patience = milliseconds(500),
                                            .restart_pause_max = seconds(5)};
constexpr LineKind kReceiverErrors{LogTopic::Server, LogSeverity::Warn, "LEASEHOLD_EVENTS_PROGRAM"};
/// A waiting receiver notices an interruption within this time.
constexpr int kProgramPollMs = 50;

class ProgramReceiver final : public Receiver {
  public:
    ProgramReceiver(ProgramSettings settings, const Log& log)
        : settings_(std::move(settings)),
          program_(kReceiverRules, {log, kReceiverErrors, path(), settings_.arguments}) {}

    Delivery deliver(std::span<const LeaseEvent> events) override {
        if (const auto running = run_program(); !running) {
            return {Delivery::Kind::Away, 0, running.error().message};
        }
        const MonotonicTime end = monotonic_now() + kProgramTurn;
        std::size_t taken = 0;
        do {
            Delivery one = offer(event_json(events[taken]) + "\n");
            if (one.kind != Delivery::Kind::Done) {
                one.taken = taken;
                return one;
            }
            program_.note_success();
        } while (++taken < events.size() && monotonic_now() < end);
        return {Delivery::Kind::Done, taken};
    }

    void idle() override {
        program_.read_errors();
        if (program_.exits_within({})) end_program();
    }

    void interrupt() override { interrupted_ = true; }

  private:
    const std::string& path() const { return settings_.arguments.front(); }

    Result<void> run_program() {
        idle();
        if (program_.runs()) return {};
        while (!interrupted_ && monotonic_now() < program_.restart_at()) {
            poll(nullptr, 0, kProgramPollMs);
        }
        if (interrupted_) return fail(path() + " is being stopped");
        return program_.start(settings_.arguments);
    }

    std::string end_program() {
        std::string end = program_.stop();
        program_.schedule_restart();
        return end;
    }

    /// The event itself may make the program crash or hang, so that counts as a rejection.
    Delivery rejected(const std::string& why) const {
        return {Delivery::Kind::Rejected, 0, path() + " " + why, /*is_exact=*/true};
    }

    Delivery out_of_step(const std::string& line) {
        end_program();
        return {Delivery::Kind::Away, 0,
                path() + " wrote '" + escaped_line(line, 2 * kProgramAnswerMax) +
                    "'. Expected one line for each event: ok, reject or retry. Write all other "
                    "output to standard error"};
    }

    Delivery judge_refusal(const std::string& line) {
        const std::string_view answer = trimmed(line);
        const std::string_view word = answer.substr(0, answer.find(' '));
        const std::string text = "answered '" + escaped_line(answer, 2 * kProgramAnswerMax) + "'";
        if (word == "reject") return rejected(text);
        if (word == "retry") return {Delivery::Kind::Away, 0, path() + " " + text};
        return out_of_step(line);
    }

    Delivery offer(const std::string& line) {
        const MonotonicTime deadline = monotonic_now() + settings_.timeout;
        std::string& unsent = program_.unsent();
        unsent = line;
        program_.read();
        while (true) {
            // A line before the event is sent cannot be its answer.
            if (const auto answer = program_.lines().next()) {
                if (unsent.empty() && trimmed(answer->text) == "ok")
                    return {Delivery::Kind::Done, 1};
                const std::string text = program_.errors().without_passwords(answer->text);
                return unsent.empty() ? judge_refusal(text) : out_of_step(text);
            }
            if (!program_.flush() || program_.lines().has_ended()) {
                return rejected(end_program() + " before it answered");
            }
            if (interrupted_) return {Delivery::Kind::Away, 0, path() + " is being stopped"};
            if (monotonic_now() >= deadline) {
                end_program();
                return rejected(
                    "did not answer within the timeout, and was stopped. Check that it "
                    "flushes its output after each line");
            }
            wait_for_program();
        }
    }

    void wait_for_program() {
        auto streams = program_.streams();
        poll(streams.data(), streams.size(), kProgramPollMs);
        const auto& [output, input, errors] = streams;
        if (output.revents != 0) program_.read();
        if (errors.revents != 0) program_.read_errors();
    }

    const ProgramSettings settings_;
    LineProgram program_;
    std::atomic<bool> interrupted_ = false;
};

}  // namespace

std::unique_ptr<Receiver> make_program_receiver(ProgramSettings settings, const Log& log) {
    return std::make_unique<ProgramReceiver>(std::move(settings), log);
}

}  // namespace leasehold
