#pragma once
// A worker is a thread with one session, since the drivers of the databases block: it takes what is
// queued, as one batch, and answers it, whichever family it is of.

#include <functional>
#include <memory>
#include <thread>
#include <vector>

#include "server/database/reconnecting_store.h"
#include "server/database/served_family.h"
#include "server/packets/observer_packets.h"
#include "server/packets/responder.h"
#include "server/packets/worker_queue.h"
#include "store/host_store.h"

namespace leasehold {

/// What all workers share; everything outlives them. `gave_up` is called from the
/// thread of a worker whose store gave up (ReconnectingStore), at least once.
struct WorkerContext {
    ServedFamily v4, v6;
    PacketObserver& observer;
    const Log& log;
    Send send;
    OpenStore open_store;
    ReconnectPlan plan;
    ReconnectSchedule& reconnects;
    std::function<void()> gave_up;
    /// False: on-fail stop-retry-exit, and a session is missing. Thread-safe.
    std::function<bool()> may_serve = [] { return true; };
    /// Hears of clients whose frontend does not answer. Thread-safe.
    std::function<void(const Unanswered&)> unanswered = [](const Unanswered&) {};
    /// What a worker asks hosts databases by; nullptr: there are none.
    std::function<std::unique_ptr<HostStore>()> make_hosts = []() -> std::unique_ptr<HostStore> {
        return nullptr;
    };
    WaitForPing wait_for_ping = {};
    /// Hears of messages that other frontends may have got too, with their arrival. Thread-safe.
    std::function<void(const RelayedMessage&, MonotonicTime)> relayed = [](auto&, auto) {};
};

class Worker {
  public:
    Worker(const WorkerContext& context, WorkerQueue& queue, unsigned number);

    void start();
    void join();

  private:
    void run();
    void mend();
    void tell_connected();
    Batch next_batch();
    /// True: there was no address for anybody in it.
    bool answer(Batch& batch);

    const WorkerContext& context_;
    WorkerQueue& queue_;
    ReconnectingStore store_;
    std::unique_ptr<HostStore> hosts_;
    Responder responder4_;
    Responder6 responder6_;
    std::thread thread_;
    bool connected_ = false;  ///< as the queue knows it
};

class WorkerGroup {
  public:
    WorkerGroup(WorkerContext context, unsigned workers, std::size_t lane_size);
    ~WorkerGroup();

    void start();
    /// Queues them; while no worker has a session, what needs no store is still answered. What
    /// another frontend answers takes no place in a lane: of N that hear everything, each would
    /// have room for 1/N of its own. Thread-safe.
    void dispatch(std::vector<Queued> queued);
    /// True if a worker has a session with the database. Thread-safe.
    bool any_connected();
    /// True if all have one. Thread-safe.
    bool all_connected();
    unsigned size() const { return static_cast<unsigned>(workers_.size()); }
    /// WorkerQueue::waiting_since(). Thread-safe.
    std::optional<MonotonicTime> waiting_since() const { return queue_.waiting_since(); }
    /// WorkerQueue::averages(). Thread-safe.
    std::array<double, 3> queue_averages() const { return queue_.averages(); }
    /// Serves what waits and ends all workers. False: one still waits for the database after
    /// `patience`; what it has not committed nobody was told of.
    bool stop(Duration patience);

  private:
    template <class Rules>
    bool another_answers(const Datagram& datagram, const ServedFamily& family) const;
    bool another_answers(const Datagram& datagram) const;
    /// A server of DHCPv6 without a DUID cannot say who it is (RFC 9915 §21.3).
    bool may_answer(const Datagram& datagram) const;

    WorkerContext context_;
    WorkerQueue queue_;
    std::vector<std::unique_ptr<Worker>> workers_;
};

}  // namespace leasehold
