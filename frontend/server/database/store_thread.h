#pragma once
// A thread with a lease store of its own, for work that is no DHCP and must not hold it up: control
// commands, lease queries. It does one job after the other, in their order. Thread-safe.

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <thread>

#include "server/database/reconnecting_store.h"

namespace leasehold {

class StoreThread {
  public:
    using Job = std::function<void(LeaseStore&)>;
    /// So many jobs may wait: one for each connection of the control server.
    static constexpr std::size_t kWaitingMax = 64;

    /// The first job opens the session, which `owner` names in the log: "commands".
    StoreThread(OpenStore open, std::string owner, const Log& log);
    ~StoreThread() { join(); }

    /// False: too many wait, or it ends; the job is not done. Otherwise it is done on the desk's
    /// thread. While no database answers, the calls of its store fail, and say why.
    bool post(Job job);
    /// Takes no more jobs. False: after `patience` it has not done all that it had taken.
    bool stop(Duration patience);
    /// stop() without impatience: the thread is gone.
    void join();

  private:
    struct Posted {
        Job job;
        MonotonicTime at;
    };
    void run();
    void serve(const Posted& posted);

    ReconnectingStore store_;  ///< the thread's
    MonotonicTime failed_;     ///< the thread's: when it was last left without a session
    std::mutex mutex_;
    std::condition_variable changed_;
    std::deque<Posted> waiting_;
    bool stopping_ = false, ended_ = false;
    std::thread thread_;
};

}  // namespace leasehold
