#pragma once
// Authentication in terms of HTTP: the headers and cookies that make up an attempt, and the answers
// to a denial, a log-in and a log-out. Pure functions.

#include "control/access/access_attempt.h"
#include "control/http/routes.h"

namespace leasehold {

/// `peer` is the other end of the connection. The caller adds the time and the certificate.
AccessAttempt attempt_of(const RequestHead& head, const ControlSocketConfig& socket,
                         const Ip& peer);

/// The answer to a denied request, and to any log-in or log-out.
HttpAnswer access_answer(const RequestHead& head, const AccessAttempt& attempt,
                         const AccessVerdict& verdict);

/// The entry of the audit trail for such a request, if it deserves one.
std::optional<AuditEntry> audit_entry_for(const AccessAttempt& attempt,
                                          const AccessVerdict& verdict);

}  // namespace leasehold
