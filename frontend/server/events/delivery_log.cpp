#include "server/events/delivery_log.h"

#include <utility>

#include "base/text.h"

namespace leasehold {
namespace {

struct DeliveryNoteRow {
    LogSeverity severity = LogSeverity::Info;
    LogId id;
    bool is_rare = false;  ///< at most one line a minute
    std::string_view advice = {};
};

DeliveryNoteRow delivery_row_of(DeliveryNote note) {
    switch (note) {
        case DeliveryNote::DutyTaken:
            return {LogSeverity::Info, "LEASEHOLD_EVENTS_DUTY"};
        case DeliveryNote::DutyLost:
            return {LogSeverity::Warn, "LEASEHOLD_EVENTS_DUTY"};
        case DeliveryNote::Failed:
            return {LogSeverity::Error, "LEASEHOLD_EVENTS_FAILED", true, "; the events wait"};
        case DeliveryNote::Recovered:
            return {LogSeverity::Info, "LEASEHOLD_EVENTS_RECOVERED"};
        case DeliveryNote::Rejected:
            // This line is the only copy of the event, so none is left out.
            return {LogSeverity::Error, "LEASEHOLD_EVENTS_REJECTED"};
        case DeliveryNote::Lost:
            return {LogSeverity::Error, "LEASEHOLD_EVENTS_LOST", true};
        case DeliveryNote::Removed:
            return {LogSeverity::Info, "LEASEHOLD_EVENTS_REMOVED"};
        case DeliveryNote::StoreFailed:
            break;
    }
    return {LogSeverity::Warn, "LEASEHOLD_EVENTS_DATABASE", true,
            "; if the database is up, run leasehold-admin check for the rights"};
}

}  // namespace

void DeliveryLog::note(DeliveryNote note, const std::string& subscriber, const std::string& text,
                       MonotonicTime now) {
    constexpr std::size_t kKindsMax = 1000;
    const DeliveryNoteRow row = delivery_row_of(note);
    if (note == DeliveryNote::Recovered && !std::exchange(owes_recovery_, false)) return;
    std::string line = subscriber + text + std::string(row.advice);
    if (row.is_rare) {
        if (rare_.size() > kKindsMax) rare_.clear();
        const std::string about = note == DeliveryNote::Lost ? subscriber : "";
        const auto count = rare_[std::string(row.id.text()) + about].happened(now);
        if (!count) return;
        if (*count > 1) line += " (" + counted(*count, "time") + " since the last such line)";
    }
    owes_recovery_ = owes_recovery_ || note == DeliveryNote::Failed;
    log_.write(LogTopic::Server, row.severity, row.id, line);
}

}  // namespace leasehold
