#include "server/events/events_service.h"

#include <algorithm>
#include <utility>

#include "control/controlled_frontend.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

constexpr Duration kSubscribePatience = seconds(10);
/// At shutdown a delivery may finish within this time, which spares the receiver a repeat.
constexpr Duration kLastDeliveryPatience = seconds(1);

}  // namespace

EventsService::EventsService(EventsSetup setup)
    : setup_(std::move(setup)), watch_(setup_, [this] { return duties_to_renew(); }) {}

Result<Switch> EventsService::prepare(const Configs& wanted, const Configs&) {
    auto subscribers = durable_subscribers(wanted, setup_.frontend);
    // The system may refuse a thread, and a switch may not fail, so the threads start here.
    const auto added = std::make_shared<Threads>();
    for (std::size_t i = 0; i < subscribers.size(); ++i) {
        const SubscriberId& id = subscribers[i].id;
        if (threads_.contains(id)) continue;
        (*added)[id] = std::make_unique<DeliveryThread>(
            id, setup_.make_stores(SessionPurpose::events(i)), setup_);
    }
    return Switch{[this, added, subscribers = std::move(subscribers)]() mutable {
        prepared_ = std::move(*added);
        if (started_) return switch_to(std::move(subscribers));
        first_ = std::move(subscribers);
    }};
}

void EventsService::start() {
    started_ = true;
    switch_to(std::move(first_));
    watch_.wait_for_subscriptions(kSubscribePatience);
}

void EventsService::switch_to(std::vector<DurableSubscriber> wanted) {
    std::erase_if(retired_, [](const auto& thread) { return thread->stop({}); });
    if (wanted == running_) return;
    watch_.configure(wanted);
    const std::lock_guard lock(mutex_);
    for (const DurableSubscriber& old : running_) {
        if (std::ranges::count(wanted, old.id, &DurableSubscriber::id) > 0) continue;
        DeliveryThread& thread = *retired_.emplace_back(std::move(threads_.at(old.id)));
        threads_.erase(old.id);
        thread.stop({});
        thread.interrupt();
    }
    threads_.merge(prepared_);
    for (const DurableSubscriber& subscriber : wanted) {
        if (std::ranges::count(running_, subscriber) > 0) continue;
        threads_.at(subscriber.id)->configure(subscriber);
    }
    running_ = std::move(wanted);
}

std::vector<DutyClaim> EventsService::duties_to_renew() const {
    const std::lock_guard lock(mutex_);
    std::vector<DutyClaim> duties;
    for (const auto& [id, thread] : threads_) {
        if (auto duty = thread->duty_to_renew()) duties.push_back(std::move(*duty));
    }
    return duties;
}

void EventsService::report(FrontendStatus& status) {
    std::erase_if(retired_, [](const auto& thread) { return thread->stop({}); });
    status.events = watch_.status();
    for (SubscriberStatus& one : status.events.subscribers) {
        const auto thread = threads_.find(
            {one.family, one.name + (one.frontend.empty() ? "" : "@") + one.frontend});
        if (thread == threads_.end()) continue;
        one.tally = thread->second->tally();
        one.error_age = monotonic_now() - one.tally.failed_at;
    }
}

bool EventsService::stop(Duration patience) {
    const MonotonicTime begun = monotonic_now();
    const auto stop_deliverers = [&](Duration within) {
        bool ended = true;
        for (const auto& [id, thread] : threads_) {
            ended = thread->stop(begun + within - monotonic_now()) && ended;
        }
        return ended;
    };
    watch_.stop({});
    stop_deliverers({});
    stop_deliverers(std::min(kLastDeliveryPatience, Duration{patience.us / 3}));
    for (const auto& [id, thread] : threads_) thread->interrupt();
    const auto rest = [&] { return begun + patience - monotonic_now(); };
    return stop_deliverers(patience) && watch_.stop(rest()) &&
           std::ranges::all_of(retired_, [&](const auto& thread) { return thread->stop(rest()); });
}

}  // namespace leasehold
