#pragma once
// The destination of one subscriber's events, such as a webhook or a log file. A receiver belongs
// to its subscriber's thread, and each call blocks for a bounded time.

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "base/clock_offset.h"
#include "domain/events/lease_event.h"

namespace leasehold {

/// "assigned", as the configuration and the JSON of events spell it.
std::string_view name_of(LeaseEventKind kind);

struct Delivery {
    enum class Kind : std::uint8_t {
        Done,      ///< it has taken `taken` events, at least one, and the rest may follow at once
        Away,      ///< it takes nothing more for now, whatever the events are
        Rejected,  ///< it works, but refuses at least one of the remaining events
        /// It still waits for the answer to the first of the remaining events. Other addresses may
        /// go on, and a later call with that event tells the outcome.
        Pending,
    };
    Kind kind = Kind::Done;
    std::size_t taken = 0;      ///< the first so many events have arrived, whatever the kind
    std::string error = {};     ///< for the log: what failed, and what to do
    bool is_exact = false;      ///< with Rejected: it refuses the first of the remaining events
    Duration retry_after = {};  ///< the pause that the receiver asks for
    /// With Rejected: the receiver only stayed silent, and may be away. Other addresses go on, but
    /// this never leads to a drop.
    bool may_be_outage = false;
};

class Receiver {
  public:
    virtual ~Receiver() = default;
    /// `events` is not empty. A call should return within a few seconds, with Done and a part of
    /// the events if necessary, unless it waits for the receiver's configured timeout.
    virtual Delivery deliver(std::span<const LeaseEvent> events) = 0;
    /// Called before each delivery. Only `delivery: once` knows the database's clock.
    virtual void follow_clock(ClockOffset /*of_database*/) {}
    /// Another frontend may have delivered later events since the last call, so the receiver must
    /// not send any earlier one again by itself.
    virtual void forget() {}
    /// Called a few times a second between deliveries. It must not block.
    virtual void idle() {}
    /// Makes the current call and all later ones return soon. Any thread may call it.
    virtual void interrupt() {}
};

}  // namespace leasehold
