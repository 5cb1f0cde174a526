#include "server/dns/event_log.h"

#include <optional>

#include "base/text.h"
#include "server/runtime/family_names.h"

namespace leasehold {
namespace {

struct DnsEventRow {
    LogSeverity severity = LogSeverity::Info;
    LogId id;
    std::optional<Counter> counter = {};
};

DnsEventRow row_of(DnsEvent event) {
    switch (event) {
        case DnsEvent::DutyTaken:
            return {LogSeverity::Info, "LEASEHOLD_DNS_KEEPER"};
        case DnsEvent::DutyLost:
        case DnsEvent::SteppedDown:
            return {LogSeverity::Warn, "LEASEHOLD_DNS_KEEPER"};
        case DnsEvent::TargetFailed:
            return {LogSeverity::Error, "LEASEHOLD_DNS_SERVER_FAILED", Counter::DnsServerFailures};
        case DnsEvent::TargetRecovered:
            return {LogSeverity::Info, "LEASEHOLD_DNS_SERVER_RECOVERED"};
        case DnsEvent::Added:
            return {LogSeverity::Info, "LEASEHOLD_DNS_ADDED", Counter::DnsRecordsAdded};
        case DnsEvent::Removed:
            return {LogSeverity::Info, "LEASEHOLD_DNS_REMOVED", Counter::DnsRecordsRemoved};
        case DnsEvent::Sent:
            return {LogSeverity::Info, "LEASEHOLD_DNS_SENT"};
        case DnsEvent::Conflict:
            return {LogSeverity::Warn, "LEASEHOLD_DNS_CONFLICT", Counter::DnsConflicts};
        case DnsEvent::Refused:
            return {LogSeverity::Warn, "LEASEHOLD_DNS_REFUSED", Counter::DnsRefused};
        case DnsEvent::NoZone:
            return {LogSeverity::Warn, "LEASEHOLD_DNS_NO_ZONE", Counter::DnsNoZone};
        case DnsEvent::Invalid:
            return {LogSeverity::Warn, "LEASEHOLD_DNS_INVALID_NAME"};
        case DnsEvent::Checked:
            return {LogSeverity::Info, "LEASEHOLD_DNS_FAILOVER"};
        case DnsEvent::CheckFailed:
            return {LogSeverity::Warn, "LEASEHOLD_DNS_FAILOVER"};
        case DnsEvent::StoreFailed:
            break;
    }
    return {LogSeverity::Warn, "LEASEHOLD_DNS_DATABASE"};
}

}  // namespace

void DnsEventLog::note(DnsEvent event, const std::string& text, MonotonicTime now) {
    const DnsEventRow row = row_of(event);
    if (row.counter) counters_.add(*row.counter);
    const LineKind kind{LogTopic::Dns, row.severity, row.id};
    if (event != DnsEvent::NoZone && event != DnsEvent::StoreFailed) {
        if (repeated_.admit(kind, "", now)) write(kind, text);
        return;
    }
    const auto count = (event == DnsEvent::NoZone ? no_zone_ : database_).happened(now);
    if (!count) return;
    std::string line = text;
    if (event == DnsEvent::StoreFailed) {
        line += "; updates wait. If the database is up, run leasehold-admin check for the rights";
    }
    if (*count > 1) line += " (" + counted(*count, "time") + " since the last such line)";
    write(kind, line);
}

void DnsEventLog::tick(MonotonicTime now) {
    for (const RepeatedLines::LeftOut& each : repeated_.take(now)) {
        write(each.kind, "omitted " + counted(each.count, "more line") + " with this id in 1 s");
    }
}

/// Both families share one logger, so each line names its own.
void DnsEventLog::write(const LineKind& kind, const std::string& text) const {
    log_.write(kind.topic, kind.severity, kind.id, std::string(name_of(family_)) + ": " + text);
}

}  // namespace leasehold
