#pragma once
// Runs packet-hook for one family, on a thread of its own. It starts or connects to the program,
// exchanges lines with it in batches, restarts it after a failure, and dispatches the messages that
// have got their verdicts. It has no thread until a configuration has a hook.

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "server/hooks/hook_broker.h"
#include "server/programs/line_program.h"
#include "threads/loop_thread.h"

namespace leasehold {

class Adviser {
  public:
    using Dispatch = std::function<void(std::vector<Datagram>)>;

    /// `dispatch` is called on the adviser's thread. The references must outlive this.
    Adviser(Family family, std::string frontend, Dispatch dispatch, const Log& log,
            Counters& counters);
    ~Adviser() { ask_to_stop(); }

    HookBroker& broker() { return broker_; }
    /// Starts the thread, once. It is idle until the broker has settings.
    void start_thread();
    /// Tells the thread to end the program. The messages that still wait are dropped.
    void ask_to_stop();
    void join() { thread_.join(); }

  private:
    bool program_runs() const { return program_ && program_->runs(); }
    void run();
    void follow_settings();
    void start_program(MonotonicTime now);
    void lose_program(const std::string& why);
    void schedule_restart(const std::string& why, MonotonicTime now);
    // These return an error if the run must be given up.
    Result<void> send_questions();
    Result<void> receive(MonotonicTime now);
    Result<void> take_greeting(const std::string& line, MonotonicTime now);
    Result<void> charge_stray_output(std::size_t size, MonotonicTime now);
    Result<void> check_progress(MonotonicTime now) const;
    /// Returns true if there may be answers to read.
    bool wait(MonotonicTime until);

    const Family family_;
    const std::string frontend_;
    const Dispatch dispatch_;
    const Log& log_;
    HookLog hook_log_;
    HookBroker broker_;

    // Only the thread uses these.
    std::shared_ptr<const HookSettings> settings_;
    std::optional<LineProgram> program_;  ///< exists while there are settings
    MonotonicTime started_at_ = {}, read_errors_at_ = {};
    bool is_greeted_ = false;
    /// The lines without a question that the hook may still send, as of `credit_at_`.
    std::int64_t stray_credit_ = 0;
    MonotonicTime credit_at_ = {};

    LoopThread thread_;
};

}  // namespace leasehold
