#pragma once
// What comes in by a control socket, answered: over a unix socket one map for one map, over HTTP a
// list of answers, as Kea has both (and as its control agent had). No answer: the command needs
// leases, and must be asked again with `access`, on the thread of their store. A long list returns
// only its start, and StoreAccess::rest gives what follows.

#include <optional>
#include <string>
#include <string_view>

#include "control/caller.h"
#include "control/controlled_frontend.h"

namespace leasehold {

/// The longest command, unless it has a configuration.
inline constexpr std::size_t kCommandSizeMax = 8U << 20U;

/// The longest request that is read from this caller: more than kCommandSizeMax only if the caller
/// may send a configuration.
std::size_t request_size_max(const Caller& caller);
/// The refusal of a longer request. It names the limits.
inline constexpr std::string_view kRequestTooLarge =
    "the request is larger than 8 MiB, the most that a command may have, or than 64 MiB for an "
    "admin's config-set and config-test";

/// One map, and a line end. Both answer_ functions throw std::bad_alloc if memory is short.
std::optional<std::string> answer_unix(std::string_view request, const Caller& caller,
                                       ControlledFrontend& frontend, StoreAccess* access = nullptr);

/// For a command that is not even read.
std::string unix_refusal(std::string why);

struct HttpAnswer {
    unsigned status = 200;
    std::string body;
    std::string_view type = "application/json";
    bool operator==(const HttpAnswer&) const = default;
};

/// A list with an answer for each service that was asked, with status 200 whatever became of the
/// command; 400 if the body is no JSON, 403 if the caller may not send the command.
std::optional<HttpAnswer> answer_http(std::string_view body, const Caller& caller,
                                      ControlledFrontend& frontend, StoreAccess* access = nullptr);

/// What Kea says for a status other than 200: the bare map {"result": 400, "text": "Bad Request"}.
/// `why` stands behind that text.
HttpAnswer http_refusal(unsigned status, std::string_view why = "");

}  // namespace leasehold
