#pragma once
// Runs packet-hook for one family, on a thread of its own. It starts or connects to the program,
// exchanges lines with it in batches, restarts it after a failure, and dispatches the messages that
// have got their verdicts. It has no thread until a configuration has a hook.

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "server/hooks/hook_broker.h"
#include "server/hooks/hook_link.h"
#include "server/programs/error_output.h"

namespace leasehold {

class Adviser {
  public:
    using Dispatch = std::function<void(std::vector<Datagram>)>;

    /// `dispatch` is called on the adviser's thread. The references must outlive this.
    Adviser(Family family, std::string frontend, Dispatch dispatch, const Log& log,
            Counters& counters);
    ~Adviser();
    Adviser(const Adviser&) = delete;
    Adviser& operator=(const Adviser&) = delete;

    HookBroker& broker() { return broker_; }
    /// Starts the thread, once. It is idle until the broker has settings.
    Result<void> start_thread();
    /// Tells the thread to end the program. The messages that still wait are dropped.
    void ask_to_stop();
    void join();

  private:
    void wake() const;
    void run();
    void follow_settings();
    void open_link(MonotonicTime now);
    void lose_link(const std::string& why, MonotonicTime now);
    void schedule_restart(const std::string& why, MonotonicTime now);
    // These return an error if the link must be given up.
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
    Descriptor waker_{-1};
    std::atomic<bool> stopping_ = false;
    std::thread thread_;

    // Only the thread uses these.
    std::shared_ptr<const HookSettings> settings_;
    std::unique_ptr<HookLink> link_;
    std::optional<ErrorOutput> error_output_;
    MonotonicTime start_at_ = {}, started_at_ = {}, read_errors_at_ = {};
    bool is_greeted_ = false;
    unsigned failed_runs_ = 0;  ///< since the last valid answer
    /// The lines without a question that the hook may still send, as of `credit_at_`.
    std::int64_t stray_credit_ = 0;
    MonotonicTime credit_at_ = {};
};

}  // namespace leasehold
