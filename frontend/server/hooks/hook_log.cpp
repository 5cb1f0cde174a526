// tidy: table
#include "server/hooks/hook_log.h"

#include <algorithm>
#include <optional>

#include "base/check.h"
#include "base/text.h"

namespace leasehold {
namespace {

struct IncidentRow {
    Authority authority = Authority::Hook;
    HookIncident incident = HookIncident::Note;
    LogSeverity severity = LogSeverity::Info;
    LogId id;
    std::optional<Counter> counter = std::nullopt;
};

// clang-format off
constexpr IncidentRow kIncidents[] = {
    {Authority::Hook, HookIncident::Timeout, LogSeverity::Warn, "LEASEHOLD_HOOK_TIMEOUT", Counter::HookTimeouts},
    {Authority::Hook, HookIncident::WrongAnswer, LogSeverity::Warn, "LEASEHOLD_HOOK_WRONG_ANSWER", Counter::HookWrongAnswers},
    {Authority::Hook, HookIncident::ReportedError, LogSeverity::Warn, "LEASEHOLD_HOOK_ERROR", Counter::HookErrors},
    {Authority::Hook, HookIncident::Unavailable, LogSeverity::Warn, "LEASEHOLD_HOOK_UNAVAILABLE", Counter::HookUnavailable},
    {Authority::Hook, HookIncident::Overload, LogSeverity::Warn, "LEASEHOLD_HOOK_OVERLOAD", Counter::HookOverloads},
    {Authority::Hook, HookIncident::Note, LogSeverity::Warn, "LEASEHOLD_HOOK_NOTE"},
    {Authority::Hook, HookIncident::StrayLine, LogSeverity::Warn, "LEASEHOLD_HOOK_STRAY_LINE"},
    {Authority::Hook, HookIncident::Lost, LogSeverity::Error, "LEASEHOLD_HOOK_LOST", Counter::HookRestarts},
    {Authority::Hook, HookIncident::Ready, LogSeverity::Info, "LEASEHOLD_HOOK_READY"},
    {Authority::Radius, HookIncident::Timeout, LogSeverity::Warn, "LEASEHOLD_RADIUS_FAILED", Counter::RadiusTimeouts},
    {Authority::Radius, HookIncident::Unavailable, LogSeverity::Warn, "LEASEHOLD_RADIUS_FAILED", Counter::RadiusUnavailable},
    {Authority::Radius, HookIncident::Overload, LogSeverity::Warn, "LEASEHOLD_RADIUS_OVERLOAD", Counter::RadiusOverloads},
    {Authority::Radius, HookIncident::Lost, LogSeverity::Error, "LEASEHOLD_RADIUS_SERVER_LOST"},
    {Authority::Radius, HookIncident::Ready, LogSeverity::Info, "LEASEHOLD_RADIUS_SERVER_BACK"},
    {Authority::Radius, HookIncident::Late, LogSeverity::Warn, "LEASEHOLD_RADIUS_ANSWER_IGNORED", Counter::RadiusLate},
    {Authority::Radius, HookIncident::Malformed, LogSeverity::Warn, "LEASEHOLD_RADIUS_ANSWER_IGNORED", Counter::RadiusMalformed},
    {Authority::Radius, HookIncident::Forged, LogSeverity::Warn, "LEASEHOLD_RADIUS_ANSWER_IGNORED", Counter::RadiusForged},
    {Authority::Radius, HookIncident::Unsigned, LogSeverity::Warn, "LEASEHOLD_RADIUS_ANSWER_IGNORED", Counter::RadiusUnsigned},
};
// clang-format on

}  // namespace

std::string hook_name(Family family) {
    return family == Family::V4 ? "packet-hook of Dhcp4" : "packet-hook of Dhcp6";
}

HookLog::OwnCounters HookLog::own_counters() const {
    if (authority_ == Authority::Hook) {
        return {Counter::HookAnswers, Counter::HookCacheHits, Counter::HookStaleVerdicts};
    }
    return {Counter::RadiusAnswers, Counter::RadiusCacheHits, Counter::RadiusStaleVerdicts};
}

void HookLog::report(HookIncident incident, const std::string& text, MonotonicTime now) {
    const auto* found = std::ranges::find_if(kIncidents, [&](const IncidentRow& row) {
        return row.authority == authority_ && row.incident == incident;
    });
    check(found != std::end(kIncidents), "each incident of an authority has a row");
    const IncidentRow& row = *found;
    if (row.counter) counters_.add(*row.counter);
    std::unique_lock lock(mutex_);
    const auto limiter = limiters_.try_emplace(incident, kLinesPerMinute, seconds(60)).first;
    const auto times = limiter->second.happened(now);
    lock.unlock();
    if (!times) return;
    log_.write(LogTopic::Server, row.severity, row.id,
               name_ + ": " + text +
                   (*times == 1 ? "" : " (" + counted(*times - 1, "similar line") + " omitted)"));
}

}  // namespace leasehold
