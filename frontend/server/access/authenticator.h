#pragma once
// Runs the Gatekeeper for all control sockets. Three threads do its slow work, so that neither a
// hash nor a blocked write delays a read. Each starts when it is first needed. Thread-safe.

#include <functional>
#include <mutex>

#include "control/access/gatekeeper.h"
#include "control/controlled_frontend.h"
#include "store/stores.h"
#include "threads/loop_thread.h"

namespace leasehold {

class Authenticator {
  public:
    /// Each function returns the stores of one thread, and is called for each of its jobs.
    Authenticator(std::function<Stores()> for_reads, std::function<Stores()> for_writes)
        : for_reads_(std::move(for_reads)), for_writes_(std::move(for_writes)) {}

    /// As Gatekeeper::check().
    std::optional<AccessVerdict> check(AccessAttempt& attempt);
    /// Makes the next requests see a change that this frontend has just committed.
    void forget_accounts();
    void report(FrontendStatus& status);
    /// False: a thread still waits for the database after `patience`.
    bool stop(Duration patience);

  private:
    using Lock = std::unique_lock<std::mutex>;
    /// Does one job, for which it releases the lock. Returns the pause before the next.
    using Step = Duration (Authenticator::*)(Lock& lock);

    void wake(LoopThread& thread, const char* name, Step step);
    Duration read(Lock& lock);
    Duration write(Lock& lock);
    Duration hash(Lock& lock);

    const std::function<Stores()> for_reads_, for_writes_;
    std::mutex mutex_;
    Gatekeeper gatekeeper_;
    bool is_stopping_ = false;
    std::string thread_error_;
    LoopThread reader_, writer_, hasher_;
};

}  // namespace leasehold
