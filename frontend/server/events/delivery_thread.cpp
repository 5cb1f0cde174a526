#include "server/events/delivery_thread.h"

#include <algorithm>
#include <utility>

#include "domain/events/receiver_settings.h"
#include "server/dns/transport.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

constexpr Duration kReceiverIdlePeriod = milliseconds(250);
constexpr Duration kLongTick = seconds(1);
/// A thread that is stuck for longer, as on a dead disk, lets its duty pass to another frontend.
constexpr Duration kStuckTick = kReceiverTimeoutMax + seconds(30);

}  // namespace

DeliveryThread::DeliveryThread(const SubscriberId& id, Stores stores, EventsSetup setup)
    : setup_(std::move(setup)),
      // Each thread is a new instance, so one that ends late cannot release its successor's duty.
      claim_{duty_of(id), setup_.frontend, unpredictable_number() >> 1U},
      stores_(std::move(stores)),
      log_(setup_.log),
      thread_("deliverer", [this] { return tick(); }, [this] { end(); }) {}

DeliveryThread::~DeliveryThread() {
    stop({});
    interrupt();
}

void DeliveryThread::configure(DurableSubscriber subscriber) {
    const std::lock_guard lock(mutex_);
    new_settings_ = std::move(subscriber);
    thread_.wake();
}

DeliveryTally DeliveryThread::tally() const {
    const std::lock_guard lock(mutex_);
    return tally_;
}

std::optional<DutyClaim> DeliveryThread::duty_to_renew() const {
    const std::lock_guard lock(mutex_);
    const Duration busy = on_duty_since_ ? monotonic_now() - *on_duty_since_ : Duration{};
    return busy > kLongTick && busy < kStuckTick ? std::optional(claim_) : std::nullopt;
}

void DeliveryThread::interrupt() {
    const std::lock_guard lock(mutex_);
    interrupted_ = true;
    if (receiver_) receiver_->interrupt();
}

void DeliveryThread::use(DurableSubscriber subscriber) {
    const RulesInUse rules = [this, family = subscriber.id.family] {
        return setup_.rules_of(family);
    };
    std::unique_ptr<Receiver> receiver = setup_.receiver_for(*subscriber.settings, rules, setup_);
    if (deliverer_) {
        deliverer_->configure(std::move(subscriber), *receiver);
    } else {
        deliverer_.emplace(
            std::move(subscriber), *receiver, claim_, monotonic_now,
            [this](DeliveryNote note, const std::string& about, const std::string& text) {
                log_.note(note, about, text, monotonic_now());
            });
    }
    // The old receiver may take a while to end, so it is destroyed after the lock is released.
    const std::lock_guard lock(mutex_);
    receiver_.swap(receiver);
    if (interrupted_) receiver_->interrupt();
}

Duration DeliveryThread::tick() {
    std::unique_lock lock(mutex_);
    auto settings = std::exchange(new_settings_, std::nullopt);
    if (deliverer_ && deliverer_->holds_duty()) on_duty_since_ = monotonic_now();
    lock.unlock();
    if (settings) use(std::move(*settings));
    if (!deliverer_) return kLongTick;
    receiver_->idle();
    const MonotonicTime due = deliverer_->tick(stores_);
    lock.lock();
    on_duty_since_.reset();
    tally_ = deliverer_->tally();
    return std::clamp(due - monotonic_now(), Duration{}, kReceiverIdlePeriod);
}

void DeliveryThread::end() {
    std::unique_lock lock(mutex_);
    std::unique_ptr<Receiver> receiver = std::move(receiver_);
    lock.unlock();
    // A program may still be working on an event, so it ends before another frontend takes over.
    receiver.reset();
    if (!deliverer_) return;
    deliverer_->resign(stores_);
}

}  // namespace leasehold
