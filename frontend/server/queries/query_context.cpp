#include "server/queries/query_context.h"

#include "server/observer/log_ids.h"
#include "server/packets/message_counters.h"
#include "server/runtime/clock.h"

namespace leasehold {

namespace {

Counter counter_for(EventKind why) {
    switch (why) {
        case EventKind::Dropped:
            return Counter::AdminFiltered;
        case EventKind::NotForUs:
            return Counter::NotForUs;
        default:
            return Counter::RfcViolation;
    }
}

}  // namespace

std::optional<LeaseQuery> QueryContext::read(Family family, ByteView wire, const Arrival& arrival,
                                             bool bulk) {
    counters_.add(counter_of(family, Counter::LeaseQueryReceived));
    const ServedFamily& served = of(family);
    auto query = read_lease_query(wire, arrival, bulk, served.config.current(),
                                  served.cluster.current()->identifiers);
    if (query) return std::move(*query);
    not_answered(family, counter_for(query.error().kind),
                 "from " + arrival.source.text() + ": " + query.error().detail);
    return std::nullopt;
}

void QueryContext::sent(Family family, const QueryAnswer& answer, const Ip& to) {
    if (const auto counter = sent_counter(family, answer.type)) counters_.add(*counter);
    if (!log_.wants(LogTopic::Packets, LogSeverity::Debug, kDebugBasic)) return;
    log_.write(
        LogTopic::Packets, LogSeverity::Debug, log_id(family, "DHCP4_LEASE_QUERY_RESPONSE_SENT"),
        "a message of type " + std::to_string(answer.type) + " to " + to.text(), kDebugBasic);
}

void QueryContext::not_answered(Family family, Counter counter, const std::string& why) {
    counters_.add(counter_of(family, counter));
    tell(not_answered_.at(static_cast<std::size_t>(counter)),
         log_id(family, "DHCP4_LEASE_QUERY_PROCESS_FAILED"), why);
}

void QueryContext::rejected(const Ip& from, const std::string& why) {
    tell(rejected_, "BULK_LEASE_QUERY_REJECTED_CONNECTION", "from " + from.text() + ": " + why);
}

void QueryContext::listens(const std::string& where) {
    log_.info(LogTopic::Server, "LEASEHOLD_LEASE_QUERY_OPEN",
              "answers lease queries in bulk at " + where);
}

/// Logs with a rate limit, because strangers may send a thousand queries a second.
void QueryContext::tell(LogLimiter& line, LogId id, const std::string& text) {
    const std::lock_guard lock(mutex_);
    const auto count = line.happened(monotonic_now());
    if (!count) return;
    const std::string more = *count > 1 ? " (the last of " + std::to_string(*count) + ")" : "";
    log_.info(LogTopic::Packets, id, text + more);
}

}  // namespace leasehold
