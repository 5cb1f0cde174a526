#include "control/monitoring/event_metrics.h"

#include <algorithm>

namespace leasehold {

void add_event_metrics(Exposition& page, const EventsStatus& status, const Configs& configs) {
    std::vector<SubscriberStatus> shown = status.subscribers;
    std::erase_if(shown, [](const SubscriberStatus& one) { return !one.is_own; });
    // Zeros under an empty name, so that the page always has the same metrics.
    if (shown.empty()) shown.push_back({configs.main_family(), ""});
    const auto add = [&](MetricName name, auto value_of) {
        page.begin(name);
        for (const SubscriberStatus& one : shown) {
            page.add(
                {{"family", one.family == Family::V4 ? "ipv4" : "ipv6"}, {"subscriber", one.name}},
                static_cast<double>(value_of(one)));
        }
    };
    add("leasehold_events_backlog", [](const SubscriberStatus& one) { return one.backlog; });
    add("leasehold_events_backlog_age_seconds",
        [](const SubscriberStatus& one) { return one.age.us / seconds(1).us; });
    add("leasehold_events_dropped_total", [](const SubscriberStatus& one) { return one.dropped; });
    add("leasehold_events_delivered_total",
        [](const SubscriberStatus& one) { return one.tally.delivered; });
    add("leasehold_events_failures_total",
        [](const SubscriberStatus& one) { return one.tally.failures; });
    page.begin("leasehold_events_database_failing");
    page.add({}, status.store_error.empty() ? 0 : 1);
}

}  // namespace leasehold
