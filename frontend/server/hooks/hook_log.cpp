#include "server/hooks/hook_log.h"

#include <optional>
#include <utility>

#include "base/text.h"

namespace leasehold {
namespace {

struct IncidentRow {
    LogSeverity severity;
    std::string_view id;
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
    const auto index = static_cast<std::size_t>(incident);
    const IncidentRow& row = kIncidents[index];
    if (row.counter) counters_.add(*row.counter);
    std::uint64_t omitted = 0;
    {
        const std::lock_guard lock(mutex_);
        Budget& budget = budgets_.at(index);
        if (now >= budget.minute_end) budget = {now + seconds(60), 0, budget.omitted};
        if (budget.written == kLinesPerMinute) {
            ++budget.omitted;
            return;
        }
        ++budget.written;
        omitted = std::exchange(budget.omitted, 0);
    }
    log_.write(LogTopic::Server, row.severity, row.id,
               hook_name(family_) + ": " + text +
                   (omitted == 0 ? "" : " (" + counted(omitted, "similar line") + " omitted)"));
}

}  // namespace leasehold
