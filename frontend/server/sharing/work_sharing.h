#pragma once
// Lets frontends answer messages that only one of them has received, as at a shared address, behind
// keepalived or by anycast. It runs both sides, helpers.h and callers.h, on one thread. They talk
// over TCP, at the address and port of gossip. A failure only leaves the messages where they came.

#include <atomic>

#include "server/runtime/service.h"
#include "server/sharing/callers.h"
#include "server/sharing/helpers.h"
#include "threads/loop_thread.h"

namespace leasehold {

class WorkSharing final : public Service {
  public:
    WorkSharing(SharingContext context, Counters& counters, const Log& log);

    /// Helpers::choose(). Thread-safe.
    void hand_over(std::vector<Queued>& queued, std::optional<std::size_t> load);
    /// Callers::send_back(). Thread-safe.
    void send_back(std::span<const Outgoing> all) { callers_.send_back(all); }

    void start() override;
    /// Takes back the messages that helpers still have.
    bool stop(Duration patience) override { return thread_.stop(patience); }

  private:
    void run();

    const SharingContext context_;
    Helpers helpers_;
    Callers callers_;
    std::atomic<bool> is_busy_ = false;  ///< the thread will soon send without being woken
    LoopThread thread_;
};

}  // namespace leasehold
