#include "server/events/watch_thread.h"

#include <algorithm>
#include <utility>

#include "events/deliverer.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

constexpr Duration kFirstIdleLook = seconds(60), kIdleLookPeriod = seconds(600);
constexpr Duration kDutyCheckPeriod = seconds(1);

}  // namespace

WatchThread::WatchThread(EventsSetup setup, std::function<std::vector<DutyClaim>()> duties_to_renew)
    : setup_(std::move(setup)),
      duties_to_renew_(std::move(duties_to_renew)),
      log_(setup_.log),
      watch_(setup_.frontend, monotonic_now,
             [this](DeliveryNote note, const std::string& about, const std::string& text) {
                 log_.note(note, about, text, monotonic_now());
             }),
      rests_until_(monotonic_now() + kFirstIdleLook),
      thread_("backlog watch", [this] { return tick(); }) {}

void WatchThread::configure(std::vector<DurableSubscriber> subscribers) {
    const std::lock_guard lock(mutex_);
    new_subscribers_ = std::move(subscribers);
    is_subscribing_ = true;
    thread_.wake();
}

void WatchThread::wait_for_subscriptions(Duration patience) {
    std::unique_lock lock(mutex_);
    ticked_.wait_for(lock, to_chrono(patience), [&] { return !is_subscribing_; });
}

EventsStatus WatchThread::status() const {
    const std::lock_guard lock(mutex_);
    return status_;
}

Duration WatchThread::tick() {
    std::unique_lock lock(mutex_);
    auto subscribers = std::exchange(new_subscribers_, std::nullopt);
    lock.unlock();
    if (subscribers) watch_.configure(std::move(*subscribers));
    const Duration wait = watch();
    lock.lock();
    status_ = watch_.status();
    is_subscribing_ = new_subscribers_.has_value();
    ticked_.notify_all();
    return wait;
}

Duration WatchThread::watch() {
    if (watch_.has_nothing_to_watch() && monotonic_now() < rests_until_) {
        stores_.reset();
        return rests_until_ - monotonic_now();
    }
    if (!stores_) stores_ = setup_.make_stores(SessionPurpose::events());
    // If this fails, the deliverer notices at its own next renewal.
    for (const DutyClaim& claim : duties_to_renew_()) {
        (void)stores_->duties->take_duty(claim, kDutyLength);
    }
    const MonotonicTime due = watch_.tick(*stores_);
    rests_until_ = monotonic_now() + kIdleLookPeriod;
    return std::clamp(due - monotonic_now(), Duration{}, kDutyCheckPeriod);
}

}  // namespace leasehold
