#include "events/deliverer.h"

#include <algorithm>
#include <utility>

#include "events/event_json.h"

namespace leasehold {
namespace {

constexpr Duration kPauseAfterStoreError = seconds(1);
/// No delivery starts later than this after a renewal, so that it rarely overlaps with a successor.
constexpr Duration kDeliversFor = seconds(6);
/// The backlog is read often for a while after an event, and less often otherwise.
constexpr Duration kBusyPoll = milliseconds(50), kIdlePoll = milliseconds(250);
constexpr Duration kBusyFor = seconds(5);
/// A command or a limit may delete events, so the queue is read again when it is this old.
constexpr Duration kQueueLasts = seconds(1);
constexpr Duration kRetryAfterMax = seconds(300);

/// Every role may read the cluster's log, but only admins the audit trail.
std::string text_of_dropped(const LeaseEvent& event) {
    if (event.entry == nullptr) return event_json(event);
    return "entry " + std::to_string(event.entry->id) + " of the audit trail";
}

}  // namespace

Deliverer::Deliverer(DurableSubscriber subscriber, Receiver& receiver, DutyClaim claim,
                     std::function<MonotonicTime()> clock, DeliveryNotes notes)
    : subscriber_(std::move(subscriber)),
      receiver_(&receiver),
      duty_(std::move(claim), kDeliversFor),
      clock_(std::move(clock)),
      notes_(std::move(notes)),
      queue_(subscriber_.settings->batch_max) {}

void Deliverer::configure(DurableSubscriber subscriber, Receiver& receiver) {
    subscriber_ = std::move(subscriber);
    receiver_ = &receiver;
    duty_.reset_patience();
    start_afresh();
}

void Deliverer::start_afresh() {
    // resign() comes here too, when the receiver may be gone.
    receiver_should_forget_ = true;
    queue_ = SendQueue(subscriber_.settings->batch_max);
    read_due_ = send_due_ = {};
    backoff_.reset();
    failing_since_.reset();
}

MonotonicTime Deliverer::tick(const Stores& stores) {
    if (clock_() < store_due_) return store_due_;
    if (const auto done = work(stores); !done) {
        note_failure(DeliveryNote::StoreFailed, done.error().message);
        store_due_ = clock_() + kPauseAfterStoreError;
    }
    if (should_step_down()) {
        say(DeliveryNote::DutyLost, "nothing gets through, so this frontend lets another one try");
        resign(stores);
        store_due_ = clock_() + kPauseAfterSteppingDown;
    }
    if (clock_() < store_due_) return store_due_;
    if (!subscriber_.has_duty()) return send_due_;
    return duty_.is_held() ? std::min(send_due_, duty_.due()) : duty_.due();
}

Result<void> Deliverer::work(const Stores& stores) {
    const MonotonicTime now = clock_();
    const bool delivers = !subscriber_.has_duty() || duty_.is_held();
    const bool is_idle = delivered_.empty() && dropped_.empty() &&
                         (!delivers || (now >= busy_at_ + kBusyFor && stores.is_quiet(now)));
    if (auto erased = is_idle ? Result<void>() : erase_settled(stores); !erased) return erased;
    if (subscriber_.has_duty()) {
        // The caller learns of a new duty before the first, possibly long, call of the receiver.
        const bool held = duty_.is_held();
        if (auto kept = keep_duty(*stores.duties); !kept || !held || !duty_.is_held()) return kept;
    }
    if (clock_() < send_due_) return {};
    if (is_idle) {
        start_afresh();
        tally_.is_failing = false;
        send_due_ = next_quiet_check(now);
        return {};
    }
    if (auto filled = read(*stores.events); !filled) return filled;
    if (subscriber_.has_duty() && !duty_.may_work(clock_())) return {};
    if (const auto attempt = queue_.next(clock_())) {
        send(*attempt);
        return erase_settled(stores);
    }
    send_due_ = read_due_;
    return {};
}

Result<void> Deliverer::keep_duty(DutyStore& store) {
    if (clock_() < duty_.due()) return {};
    const bool was_held = duty_.is_held();
    const auto renewal = duty_.keep(store, clock_());
    if (!renewal) return std::unexpected(renewal.error());
    database_clock_ = ClockOffset::between(renewal->now, clock_());
    if (duty_.is_held() != was_held) {
        say(duty_.is_held() ? DeliveryNote::DutyTaken : DeliveryNote::DutyLost,
            duty_.is_held()
                ? "this frontend now delivers its events"
                : "another frontend has taken over, because this one could not renew its "
                  "duty in the database");
    }
    if (!duty_.is_held()) {
        failing_since_.reset();
        tally_.is_failing = false;
        return {};
    }
    // Another frontend has delivered meanwhile, so the queue is out of date.
    if (!renewal->is_unbroken) start_afresh();
    return {};
}

Result<void> Deliverer::read(EventStore& store) {
    if (clock_() < read_due_) return {};
    const std::size_t limit = queue_.read_limit();
    auto events = store.read(subscriber_.id, limit, 0);
    if (!events) return std::unexpected(events.error());
    read_at_ = clock_();
    read_was_full_ = events->size() == limit;
    if (events->empty()) {
        failing_since_.reset();
        tally_.is_failing = false;
    }
    // The command that makes a test event does not know its frontend's name.
    for (StoredEvent& stored : *events) {
        if (stored.event.kind == LeaseEventKind::Test)
            stored.event.frontend = duty_.claim().frontend;
    }
    queue_.refill(std::move(*events));
    const Duration poll = read_at_ < busy_at_ + kBusyFor ? kBusyPoll : kIdlePoll;
    read_due_ = read_at_ + (queue_.has_fresh() ? kQueueLasts : poll);
    return {};
}

void Deliverer::send(const SendQueue::Attempt& attempt) {
    const MonotonicTime begun = clock_();
    if (std::exchange(receiver_should_forget_, false)) receiver_->forget();
    receiver_->follow_clock(database_clock_);
    const Delivery delivery = receiver_->deliver(attempt.events);
    SendQueue::Settled settled = queue_.settle(attempt, delivery, begun, clock_());
    delivered_ = std::move(settled.delivered);
    tally_.delivered += delivered_.size();
    if (delivery.taken > 0) {
        busy_at_ = clock_();
        backoff_.reset();
        duty_.reset_patience();
        failing_since_.reset();
        if (!settled.failed && std::exchange(tally_.is_failing, false)) {
            say(DeliveryNote::Recovered, "events are delivered again");
        }
    }
    if (settled.failed) note_failure(DeliveryNote::Failed, delivery.error);
    if (settled.dropped) {
        dropped_ = {settled.dropped->id};
        say(DeliveryNote::Rejected, "dropped an event that the receiver always rejects (" +
                                        delivery.error +
                                        "): " + text_of_dropped(settled.dropped->event));
    }
    if (settled.should_pause || delivery.retry_after > Duration{}) {
        back_off(std::min(delivery.retry_after, kRetryAfterMax));
    }
    if (attempt.purpose == SendQueue::Attempt::Purpose::Batch && !queue_.has_fresh()) {
        // A short wait lets the next batch grow.
        read_due_ = read_was_full_ ? read_at_ : read_at_ + kBusyPoll;
    }
}

/// After a failover that lost commits, the database gives their ids to other events.
void Deliverer::follow_epoch(const Stores& stores) {
    FailoverGate* const gate = stores.failover;
    if (gate == nullptr) return;
    // After an error, the next call of the store fails too.
    const Epoch epoch = gate->current_epoch().value_or(epoch_);
    if (std::exchange(epoch_, epoch) == epoch) return;
    delivered_.clear();
    dropped_.clear();
    start_afresh();
}

Result<void> Deliverer::erase_settled(const Stores& stores) {
    follow_epoch(stores);
    for (std::vector<std::uint64_t>* ids : {&delivered_, &dropped_}) {
        if (ids->empty()) continue;
        if (stores.failover != nullptr) stores.failover->pin(epoch_);
        auto erased = stores.events->erase(subscriber_.id, *ids, ids == &dropped_);
        if (stores.failover != nullptr) stores.failover->pin(0);
        if (!erased) return erased;
        ids->clear();
    }
    return {};
}

void Deliverer::note_failure(DeliveryNote note, const std::string& error) {
    tally_.error = error;
    tally_.failed_at = clock_();
    tally_.is_failing = true;
    if (note == DeliveryNote::Failed) ++tally_.failures;
    if (!failing_since_) failing_since_ = tally_.failed_at;
    say(note, error);
}

void Deliverer::back_off(Duration at_least) {
    send_due_ = clock_() + std::max(backoff_.next(), at_least);
    // A receiver that asks for a pause is reachable, and a successor would not know of the pause.
    if (at_least > Duration{}) failing_since_.reset();
}

bool Deliverer::should_step_down() {
    if (!duty_.is_held() || !failing_since_) return false;
    if (!duty_.loses_patience(tally_.failed_at - *failing_since_)) return false;
    failing_since_.reset();
    return true;
}

void Deliverer::resign(const Stores& stores) {
    // If these fail, the duty ends by itself, and the events are delivered again.
    (void)erase_settled(stores);
    if (duty_.is_held()) duty_.resign(*stores.duties);
}

void Deliverer::say(DeliveryNote note, const std::string& text) const {
    notes_(note, text_of(subscriber_.id), ": " + text);
}

}  // namespace leasehold
