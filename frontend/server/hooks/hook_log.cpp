#include "server/hooks/hook_log.h"

#include <optional>

#include "base/text.h"

namespace leasehold {
namespace {

struct IncidentRow {
    LogSeverity severity = LogSeverity::Info;
    LogId id;
    std::optional<Counter> counter = std::nullopt;
};

/// In the order of HookIncident.
constexpr IncidentRow kIncidents[] = {
    {LogSeverity::Warn, "LEASEHOLD_HOOK_TIMEOUT", Counter::HookTimeouts},
    {LogSeverity::Warn, "LEASEHOLD_HOOK_WRONG_ANSWER", Counter::HookWrongAnswers},
    {LogSeverity::Warn, "LEASEHOLD_HOOK_ERROR", Counter::HookErrors},
    {LogSeverity::Warn, "LEASEHOLD_HOOK_UNAVAILABLE", Counter::HookUnavailable},
    {LogSeverity::Warn, "LEASEHOLD_HOOK_OVERLOAD", Counter::HookOverloads},
    {LogSeverity::Warn, "LEASEHOLD_HOOK_NOTE"},
    {LogSeverity::Warn, "LEASEHOLD_HOOK_STRAY_LINE"},
    {LogSeverity::Error, "LEASEHOLD_HOOK_LOST", Counter::HookRestarts},
    {LogSeverity::Info, "LEASEHOLD_HOOK_READY"},
};

}  // namespace

std::string hook_name(Family family) {
    return family == Family::V4 ? "packet-hook of Dhcp4" : "packet-hook of Dhcp6";
}

void HookLog::report(HookIncident incident, const std::string& text, MonotonicTime now) {
    const IncidentRow& row = kIncidents[static_cast<std::size_t>(incident)];
    if (row.counter) counters_.add(*row.counter);
    std::unique_lock lock(mutex_);
    const auto limiter = limiters_.try_emplace(incident, kLinesPerMinute, seconds(60)).first;
    const auto times = limiter->second.happened(now);
    lock.unlock();
    if (!times) return;
    log_.write(LogTopic::Server, row.severity, row.id,
               hook_name(family_) + ": " + text +
                   (*times == 1 ? "" : " (" + counted(*times - 1, "similar line") + " omitted)"));
}

}  // namespace leasehold
