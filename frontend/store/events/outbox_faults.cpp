#include "store/events/outbox_faults.h"

#include <utility>

#include "base/text.h"

namespace leasehold {

void OutboxFaults::log_to(LogFault log) {
    const std::lock_guard lock(mutex_);
    log_ = std::move(log);
}

void OutboxFaults::report(OutboxFault fault, std::uint64_t events, const std::string& detail) {
    const MonotonicTime now = clock_();
    const std::lock_guard lock(mutex_);
    Record& record = records_.at(static_cast<std::size_t>(fault));
    record.total += events;
    record.detail = detail;
    record.reported_at = now;
    if (log_ && record.limiter.happened(now)) log_(fault, trouble_of(fault).full_text());
}

std::uint64_t OutboxFaults::total(OutboxFault fault) const {
    const std::lock_guard lock(mutex_);
    return records_.at(static_cast<std::size_t>(fault)).total;
}

Trouble OutboxFaults::trouble() const {
    const MonotonicTime now = clock_();
    const std::lock_guard lock(mutex_);
    for (const OutboxFault fault : {OutboxFault::EventsLost, OutboxFault::ListUnreadable}) {
        const auto& reported_at = records_.at(static_cast<std::size_t>(fault)).reported_at;
        if (reported_at && now - *reported_at < kRemembered) return trouble_of(fault);
    }
    return {};
}

Trouble OutboxFaults::trouble_of(OutboxFault fault) const {
    const Record& record = records_.at(static_cast<std::size_t>(fault));
    const std::string events = counted(record.total, "lease event");
    const std::string advice = record.detail + "; run leasehold-admin check";
    switch (fault) {
        case OutboxFault::ListUnreadable:
            return {
                .text =
                    "this frontend cannot read the table subscriber, so subscribers may miss the "
                    "events of its leases",
                .detail = advice};
        case OutboxFault::EventsLost:
            return {.text = "this frontend commits leases without their events, and has lost " +
                            events +
                            " since its start, because it cannot write the table lease_event",
                    .detail = advice};
        case OutboxFault::EventUnreadable:
            return {.text = "this frontend has deleted " + events +
                            " that it could not decode since its start, the last one " +
                            record.detail};
        case OutboxFault::CauseShortened:
            return {.text = "this frontend has left oversized packets out of " + events +
                            " since its start, the last one " + record.detail};
    }
    return {};
}

}  // namespace leasehold
