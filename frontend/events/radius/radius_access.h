#pragma once
// Turns a DHCP message into an Access-Request, and the answer into a verdict. Pure.

#include "domain/hooks/radius_settings.h"
#include "domain/hooks/verdict.h"
#include "domain/v6/request6.h"
#include "events/hooks/question.h"

namespace leasehold {

/// The question's text begins with the encoded attributes. Its subject has only the User-Name and
/// the link, so a renewal that lacks the relay's options finds the cached verdict.
/// The error says why the client cannot be asked about; it then gets no answer.
Result<HookQuestion> radius_question_about(const Request& request, const Subnet& link);
RadiusMessage access_request_of(const HookQuestion& question);

struct AccessAnswer {
    Verdict verdict;
    Duration cache;
};
/// `answer` is authentic. An attribute that is used but invalid makes it a reject (RFC 2865 §5).
AccessAnswer read_access_answer(const RadiusMessage& answer, Family family,
                                const RadiusAccess& access);

}  // namespace leasehold
