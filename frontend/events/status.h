#pragma once
// The reports of deliverers and of the backlog watch: notes for the log, and the state that
// commands, metrics and health show.

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/time.h"
#include "codec/family.h"

namespace leasehold {

enum class DeliveryNote : std::uint8_t {
    DutyTaken,
    DutyLost,
    Failed,
    Recovered,
    Rejected,  ///< one event was dropped, because the receiver always rejected it
    Lost,      ///< events were dropped by a limit, or were never recorded
    Removed,   ///< a subscriber that no frontend names
    StoreFailed,
};

/// `text` continues a line that begins with `subscriber`, which may be empty.
using DeliveryNotes =
    std::function<void(DeliveryNote note, const std::string& subscriber, const std::string& text)>;

/// The work of this frontend's deliverer since it started.
struct DeliveryTally {
    std::uint64_t delivered = 0, failures = 0;
    /// The last failure of the receiver or the database. It stays after they have recovered.
    std::string error = {};
    MonotonicTime failed_at = {};
    bool is_failing = false;
};

struct SubscriberStatus {
    Family family = Family::V4;
    std::string name;
    std::string frontend = {};  ///< the owner of this backlog; empty unless delivery is everywhere
    bool is_own = false;        ///< this frontend delivers from this backlog, or stands by to do so
    Duration unnamed_for = {};  ///< since a frontend last confirmed that it has the subscriber
    std::uint64_t backlog = 0, dropped = 0;
    Duration age = {};        ///< of the oldest event
    std::string holder = {};  ///< the frontend that delivers; empty if none does
    bool dropped_lately = false;
    DeliveryTally tally = {};  ///< only if is_own
    Duration error_age = {};   ///< of tally.error
};

struct EventsStatus {
    /// All subscribers of the cluster, as they were read a few seconds ago.
    std::vector<SubscriberStatus> subscribers = {};
    /// Set if this frontend has subscribers, and has been unable to read or renew them for 10 s.
    std::string store_error = {};
};

}  // namespace leasehold
