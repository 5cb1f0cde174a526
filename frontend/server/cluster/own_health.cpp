#include "server/cluster/own_health.h"

#include <utility>

#include "config/document/section.h"
#include "control/caller.h"
#include "control/service/health.h"

namespace leasehold {

namespace {

constexpr Duration kHealthLook = milliseconds(500);
/// Half of the 4 s after which a DHCPv4 client asks again (RFC 2131 §4.1).
constexpr Duration kHealthyWaitMax = seconds(2);

constexpr std::pair<Counter, std::string_view> kDropCauses[] = {
    {Counter::QueueFull, "its queue is full"},
    {Counter::ProcessingFailed, "it cannot read or write their leases"},
    {Counter::SendFailed, "it cannot send the answers"},
};

/// Whether another trouble already explains why messages get no answer. That counts as a pause of
/// the symptoms, and resets no watch: a starved frontend can be briefly Down after each stall.
bool explains_silence(const FrontendStatus& status) {
    return health_of(status).level == HealthLevel::Down ||
           (status.failover.last && status.failover.last->is_repairing);
}

}  // namespace

void OwnHealth::add_drops(FrontendStatus& status, MonotonicTime now) {
    const bool has_cause = explains_silence(status);
    for (const Family family : counters_.families()) {
        for (const auto& [of_v4, cause] : kDropCauses) {
            const Counter counter = counter_of(family, of_v4);
            const std::uint64_t dropped = counters_.value(counter);
            Drops& drops = drops_[counter];
            const bool has_grown = std::exchange(drops.count, dropped) != dropped;
            if (!drops.watch.persists(has_grown && !has_cause, now) || has_cause) continue;
            status.impair(TroublePart::Packets, numbered("it keeps dropping DHCPv", family) +
                                                    " messages, because " + std::string(cause));
        }
    }
}

void OwnHealth::add_delays(FrontendStatus& status, Duration longest_wait, MonotonicTime now) {
    const bool has_cause = explains_silence(status);
    if (delays_.persists(longest_wait > kHealthyWaitMax && !has_cause, now) && !has_cause) {
        status.impair(TroublePart::Packets,
                      "messages keep waiting for over 2 s: check the load on the database and on "
                      "this frontend's host, and whether a client floods it");
    }
}

void OwnHealth::look(FrontendStatus& status, Duration longest_wait, MonotonicTime now) {
    due_ = now + kHealthLook;
    add_drops(status, now);
    add_delays(status, longest_wait, now);
    std::vector<Trouble> troubles = troubles_of(status);
    const TroubleWatch::News news = troubles_.look(troubles, now);
    for (const Trouble& each : news.ended) {
        log_.info(LogTopic::Server, "LEASEHOLD_TROUBLE_ENDED",
                  std::string(name_of(each.part)) + ": this has ended: " + each.text);
    }
    for (const Trouble& each : news.begun) {
        log_.warn(LogTopic::Server, "LEASEHOLD_TROUBLE",
                  std::string(name_of(each.part)) + ": " + each.text);
    }
    // A text may name a server by a URL or a connection string from the configuration.
    for (Trouble& each : troubles) each.text = without_likely_secrets(each.text).get<std::string>();
    gossip_.set_own({{status.failover.epoch, status.failover.epoch_began_at}, std::move(troubles)});
}

}  // namespace leasehold
