#include "events/trouble.h"

#include "base/text.h"
#include "events/subscriptions.h"

namespace leasehold {

std::vector<std::string> troubles_of(const EventsStatus& status) {
    constexpr Duration kAgeMax = seconds(60);
    if (!status.store_error.empty()) {
        return {"it cannot use the tables for events: " + status.store_error};
    }
    std::vector<std::string> troubles;
    for (const SubscriberStatus& one : status.subscribers) {
        if (!one.is_own) continue;
        const std::string subscriber = "the " + text_of(SubscriberId{one.family, one.name});
        if (one.age > kAgeMax) {
            troubles.push_back(subscriber + " has a backlog of " + counted(one.backlog, "event") +
                               ", the oldest from " + std::to_string(one.age.us / seconds(1).us) +
                               " s ago" +
                               (one.holder.empty() ? ", and no frontend delivers them" : "") +
                               (one.tally.is_failing ? ": " + one.tally.error : ""));
        }
        if (one.dropped_lately) {
            troubles.push_back("events of " + subscriber + " were dropped in the last 10 minutes");
        }
    }
    return troubles;
}

}  // namespace leasehold
