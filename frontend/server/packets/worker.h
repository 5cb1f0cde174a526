#pragma once
// A worker is a thread with its own database session, because the drivers block. It takes a batch
// from the queue, and passes each family's messages to that family's responder.

#include <functional>
#include <memory>
#include <vector>

#include "server/database/reconnecting_store.h"
#include "server/database/served_family.h"
#include "server/packets/observer_packets.h"
#include "server/packets/responder.h"
#include "server/queues/worker_queue.h"
#include "server/runtime/service.h"
#include "store/hosts/host_store.h"
#include "threads/thread.h"

namespace leasehold {

/// Shared by all workers; everything it refers to must outlive them. A worker whose store has
/// stopped reconnecting calls `gave_up` from its own thread, at least once.
struct WorkerContext {
    ServedFamily v4, v6;
    PacketObserver& observer;
    const Log& log;
    Send send;
    std::function<OpenStore(const SessionPurpose&)> opener;
    ReconnectPlan plan;
    ReconnectSchedule& reconnects;
    std::function<void()> gave_up;
    /// Returns false while service is stopped, as by on-fail stop-retry-exit. Thread-safe.
    std::function<bool(Family)> may_serve = [](Family) { return true; };
    /// Called for clients whose own frontend does not answer. Thread-safe.
    std::function<void(const Unanswered&)> unanswered = [](const Unanswered&) {};
    /// Makes a worker's connection to the hosts databases; nullptr if there are none.
    std::function<std::unique_ptr<HostStore>(const SessionPurpose&, ReconnectingStore&)>
        make_hosts = [](const SessionPurpose&, ReconnectingStore&) { return nullptr; };
    WaitForPing wait_for_ping = {};
    Authorities authorities4 = {}, authorities6 = {};
    /// Called with each relayed message that other frontends may have received too, and its time of
    /// arrival. Thread-safe.
    std::function<void(const RelayedMessage&, MonotonicTime)> relayed = [](auto&, auto) {};
    /// Removes the messages that other frontends will answer. `load` is WorkerQueue::load().
    /// Thread-safe.
    std::function<void(std::vector<Queued>&, std::optional<std::size_t> load)> hand_over = {};
};

class Worker {
  public:
    Worker(const WorkerContext& context, WorkerQueue& queue, unsigned number);

    void start();
    void join();

  private:
    void run();
    void reconnect_if_needed();
    void report_connection();
    Batch next_batch();
    /// Returns true if every message found its pools exhausted.
    bool answer(Batch& batch);

    const WorkerContext& context_;
    WorkerQueue& queue_;
    ReconnectingStore store_;
    std::unique_ptr<HostStore> hosts_;
    Responder responder4_;
    Responder6 responder6_;
    Thread thread_;
    bool connected_ = false;  ///< as last reported to the queue
};

class WorkerGroup final : public Service {
  public:
    WorkerGroup(WorkerContext context, unsigned workers, std::size_t lane_size);
    ~WorkerGroup() override;

    void start() override;
    /// Queues the datagrams. Messages that need no store are answered even while no worker has a
    /// session. Messages that another frontend answers are dropped first: otherwise each of N
    /// frontends that receive everything could use only 1/N of its lanes. Thread-safe.
    void dispatch(std::vector<Queued> queued);
    /// Queues the datagrams, without asking who answers them. Thread-safe.
    void enqueue(std::vector<Queued> queued);
    /// True if a worker has a session with the database. Thread-safe.
    bool any_connected();
    /// True if every worker has a session. Thread-safe.
    bool all_connected();
    unsigned size() const { return static_cast<unsigned>(workers_.size()); }
    /// WorkerQueue::waiting_since(). Thread-safe.
    std::optional<MonotonicTime> waiting_since() const { return queue_.waiting_since(); }
    /// WorkerQueue::take_longest_wait(). Thread-safe.
    Duration take_longest_wait() { return queue_.take_longest_wait(); }
    /// WorkerQueue::averages(). Thread-safe.
    std::array<double, 3> queue_averages() const { return queue_.averages(); }
    /// Answers the queued messages and ends all workers. Returns false if a worker still waits for
    /// the database after `patience`; no client has been told of its uncommitted leases.
    bool stop(Duration patience) override;

  private:
    template <class Rules>
    bool another_answers(Queued& queued, const ServedFamily& family) const;
    /// Also sets Queued::may_hand_over.
    bool another_answers(Queued& queued) const;
    /// False for DHCPv6 until the server has a DUID, which every reply needs (RFC 9915 §21.3).
    bool may_answer(const Datagram& datagram) const;

    WorkerContext context_;
    WorkerQueue queue_;
    std::vector<std::unique_ptr<Worker>> workers_;
};

}  // namespace leasehold
