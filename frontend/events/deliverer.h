#pragma once
// Carries the events of one subscriber from the database to its receiver (promise P10). It deletes
// an event only after the receiver has accepted it, so any frontend can take over at any time. One
// thread uses a deliverer. It has no sockets or clock of its own, so the simulator can run it.

#include <functional>
#include <optional>
#include <vector>

#include "events/send_queue.h"
#include "events/status.h"
#include "events/subscriptions.h"
#include "store/duties/duty.h"
#include "store/failover_gate.h"
#include "store/stores.h"

namespace leasehold {

class Deliverer {
  public:
    /// `claim.duty` is duty_of(subscriber.id). `receiver` must outlive the deliverer, or be
    /// replaced by configure().
    Deliverer(DurableSubscriber subscriber, Receiver& receiver, DutyClaim claim,
              std::function<MonotonicTime()> clock, DeliveryNotes notes);

    /// Switches to new settings for the same backlog, and keeps the duty.
    void configure(DurableSubscriber subscriber, Receiver& receiver);
    /// Does the work that is due, with at most one call of the receiver. Returns the time of the
    /// next tick. If that call outlasts the duty, another thread should renew it meanwhile.
    MonotonicTime tick(const Stores& stores);
    /// Deletes the delivered events and gives up the duty, so that another frontend goes on at
    /// once. It does not use the receiver.
    void resign(const Stores& stores);

    /// Always false for delivery everywhere, which needs none.
    bool holds_duty() const { return duty_.is_held(); }
    const DeliveryTally& tally() const { return tally_; }

  private:
    Result<void> work(const Stores& stores);
    Result<void> keep_duty(DutyStore& store);
    Result<void> read(EventStore& store);
    void send(const SendQueue::Attempt& attempt);
    void follow_epoch(const Stores& stores);
    Result<void> erase_settled(const Stores& stores);
    void note_failure(DeliveryNote note, const std::string& error);
    void back_off(Duration at_least);
    bool should_step_down();
    void start_afresh();
    void say(DeliveryNote note, const std::string& text) const;

    DurableSubscriber subscriber_;
    Receiver* receiver_;
    Duty duty_;
    const std::function<MonotonicTime()> clock_;
    const DeliveryNotes notes_;

    SendQueue queue_;
    std::vector<std::uint64_t> delivered_, dropped_;  ///< still to be deleted
    Epoch epoch_ = 0;                                 ///< in which those ids were read
    ClockOffset database_clock_ = {};
    bool read_was_full_ = false, receiver_should_forget_ = false;
    MonotonicTime read_at_, read_due_, busy_at_, send_due_, store_due_;
    Backoff backoff_{milliseconds(250), seconds(10)};
    std::optional<MonotonicTime> failing_since_;
    DeliveryTally tally_;
};

}  // namespace leasehold
