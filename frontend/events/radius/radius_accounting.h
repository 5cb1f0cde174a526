#pragma once
// Turns a lease event into an Accounting-Request (RFC 2866). Pure.

#include <optional>

#include "domain/events/lease_event.h"
#include "domain/hooks/radius_settings.h"

namespace leasehold {

/// The time that the event's record reports. A lease may be reclaimed long after its end.
inline DatabaseTime accounted_time_of(const LeaseEvent& event) {
    return event.kind == LeaseEventKind::Expired ? event.lease.expires_at : event.at;
}

/// Nothing if the event belongs to no session. The sender adds Acct-Delay-Time.
std::optional<RadiusMessage> accounting_request_of(const LeaseEvent& event,
                                                   const RadiusSettings& settings);

}  // namespace leasehold
