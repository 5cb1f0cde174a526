#include "server/packets/worker.h"

#include <algorithm>
#include <utility>

#include "domain/v4/engine4.h"
#include "server/packets/hook_step.h"
#include "server/packets/timed_election.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

void report_dropped(PacketObserver& observer, std::span<const Queued> all) {
    for (const Queued& dropped : all) {
        if (dropped.is_copy) {
            observer.copied(dropped.datagram);
        } else {
            observer.queue_full(dropped);
        }
    }
}

/// Room for about 1.2 million DISCOVERs. A packet-queue-size below the default lowers it.
constexpr std::size_t kBacklogBytesMax = std::size_t{256} << 20;
constexpr std::size_t kBacklogBytesPerPlace = std::size_t{256} << 10;

}  // namespace

Worker::Worker(const WorkerContext& context, WorkerQueue& queue, unsigned number)
    : context_(context),
      queue_(queue),
      store_(context.opener(SessionPurpose::worker(number)), context.plan,
             SessionPurpose::worker(number).name, context.log,
             // Called when another session has reached the database.
             ReconnectSlot(context.reconnects, [&queue] { queue.wake_disconnected(); })),
      hosts_(context.make_hosts(SessionPurpose::worker(number), store_)),
      responder4_(store_, context.v4.config, context.v4.view, context.v4.cluster, context.observer,
                  monotonic_now, hosts_.get(), context.wait_for_ping, context.authorities4),
      responder6_(store_, context.v6.config, context.v6.view, context.v6.cluster, context.observer,
                  monotonic_now, hosts_.get(), context.wait_for_ping, context.authorities6) {}

void Worker::start() {
    thread_.start("worker", [this] { run(); });
}

void Worker::join() { thread_.join(); }

void Worker::run() {
    while (true) {
        reconnect_if_needed();
        Batch batch = next_batch();
        report_dropped(context_.observer, batch.dropped);
        if (!batch.empty()) {
            const bool all_pools_exhausted = answer(batch);
            queue_.done(batch, all_pools_exhausted);
        } else if (queue_.finished()) {
            break;
        }
    }
    queue_.worker_ended();
}

bool Worker::answer(Batch& batch) {
    const auto is_v4 = [](const Datagram& one) { return one.family() == Family::V4; };
    const std::span<Datagram> all = batch.datagrams;
    const auto count4 = static_cast<std::size_t>(
        std::stable_partition(all.begin(), all.end(), is_v4) - all.begin());
    const auto respond = [&](auto& responder, std::span<const Datagram> part) {
        if (part.empty()) return true;
        // The service may have been disabled while they waited in a backlog.
        if (!context_.may_serve(part.front().family())) {
            for (const Datagram& one : part) context_.observer.service_stopped(one);
            return false;
        }
        // The observer has already logged any error, and the store reconnects by itself.
        (void)responder.respond(part, context_.send);
        return responder.all_pools_exhausted();
    };
    const bool exhausted4 = respond(responder4_, all.first(count4));
    const bool exhausted6 = respond(responder6_, all.subspan(count4));
    return exhausted4 && exhausted6;
}

void Worker::reconnect_if_needed() {
    if (!store_.connected()) {
        store_.mend(monotonic_now());
        if (store_.gave_up()) context_.gave_up();
    }
    report_connection();
}

void Worker::report_connection() {
    if (std::exchange(connected_, store_.connected()) != connected_) queue_.connected(connected_);
}

/// Blocks until there is a batch. Returns an empty one when it is time to reconnect or to stop.
Batch Worker::next_batch() {
    if (connected_) return queue_.take();
    const MonotonicTime until = store_.gave_up() ? MonotonicTime::never() : store_.next_try();
    return queue_.take_without_session(until, [this] { return store_.called(); });
}

WorkerGroup::WorkerGroup(WorkerContext context, unsigned workers, std::size_t lane_size)
    : context_(std::move(context)),
      queue_(workers, workers * lane_size,
             std::min(lane_size * kBacklogBytesPerPlace, kBacklogBytesMax)) {
    for (unsigned number = 1; number <= workers; ++number) {
        workers_.push_back(std::make_unique<Worker>(context_, queue_, number));
    }
}

WorkerGroup::~WorkerGroup() {
    queue_.finish();
    for (const auto& worker : workers_) worker->join();
}

void WorkerGroup::start() {
    for (const auto& worker : workers_) worker->start();
}

template <class Rules>
bool WorkerGroup::another_answers(Queued& queued, const ServedFamily& family) const {
    const Datagram& datagram = queued.datagram;
    const std::shared_ptr<const ClusterView> cluster = family.cluster.current();
    // A frontend that serves alone need not decode and classify each message twice.
    const bool is_only_candidate =
        cluster->election.size() == 1 && cluster->election.answers(0, {});
    if (is_only_candidate && !cluster->others_serve && cluster->relationships.empty()) return false;
    const bool may_hand_over =
        !cluster->helpers.empty() && cluster->relationships.empty() && Backlog::can_keep(queued);
    if (came_to_sole_shared_address(datagram.arrival, *cluster)) {
        queued.may_hand_over = may_hand_over;
        return false;
    }
    const std::shared_ptr<const Config> config = family.config.current();
    auto request = Rules::decode(datagram.wire).and_then([&](auto packet) {
        return read_for_election(std::move(packet), datagram.arrival, *config,
                                 cluster->identifiers);
    });
    // The worker reports malformed datagrams.
    if (!request) return false;
    // As in elected_other().
    if (config->may_ask_for_verdicts()) request->subnet = subnet_of_link(*request);
    if (const auto client = unanswered(*request, *cluster)) context_.unanswered(*client);
    if (const auto relayed = relayed_message(*request); relayed && datagram.first_seen) {
        context_.relayed(*relayed, datagram.received);
    }
    auto answerer = left_to_other(*request, datagram.received, *cluster, family.view);
    if (!answerer) {
        queued.may_hand_over = may_hand_over && is_unknown_to_a_helper(*request, *cluster);
        return false;
    }
    if (datagram.first_seen) context_.observer.received(datagram);
    context_.observer.decided(*request, {EventKind::NotElected, {}, std::move(*answerer)});
    return true;
}

bool WorkerGroup::another_answers(Queued& queued) const {
    const Datagram& datagram = queued.datagram;
    // This frontend was elected before it asked, or the one that has handed it over was.
    if (datagram.verdict != nullptr || datagram.handover != nullptr) return false;
    return datagram.family() == Family::V4 ? another_answers<Rules4>(queued, context_.v4)
                                           : another_answers<Rules6>(queued, context_.v6);
}

bool WorkerGroup::may_answer(const Datagram& datagram) const {
    return datagram.family() == Family::V4 ||
           !context_.v6.cluster.current()->identifiers.duids.empty();
}

void WorkerGroup::dispatch(std::vector<Queued> queued) {
    std::vector<Queued> ours;
    ours.reserve(queued.size());
    for (Queued& one : queued) {
        if (!context_.may_serve(one.datagram.family()) || !may_answer(one.datagram)) {
            context_.observer.service_stopped(one.datagram);
        } else if (!another_answers(one)) {
            ours.push_back(std::move(one));
        }
    }
    if (context_.hand_over && std::ranges::any_of(ours, &Queued::may_hand_over)) {
        context_.hand_over(ours, queue_.load());
    }
    enqueue(std::move(ours));
}

void WorkerGroup::enqueue(std::vector<Queued> queued) {
    if (queued.empty()) return;
    report_dropped(context_.observer, queue_.push(std::move(queued)));
}

bool WorkerGroup::any_connected() { return queue_.any_connected(); }

bool WorkerGroup::all_connected() { return queue_.all_connected(); }

bool WorkerGroup::stop(Duration patience) {
    // Leaves the cluster some time to record the departure.
    constexpr Duration kDrainMax = seconds(3);
    const MonotonicTime deadline = monotonic_now() + std::min(patience, kDrainMax);
    queue_.finish();
    return queue_.ended_by(deadline);
}

}  // namespace leasehold
