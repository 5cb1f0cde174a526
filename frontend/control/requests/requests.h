#pragma once
// Answers the requests of the control sockets in Kea's formats: one map over a unix socket, and a
// list of maps over HTTP.

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "control/caller.h"
#include "control/controlled_frontend.h"

namespace leasehold {

/// The size limit of a request that carries no configuration.
inline constexpr std::size_t kCommandSizeMax = 8U << 20U;

/// The size limit for this caller. It exceeds kCommandSizeMax only if the caller may send a
/// configuration.
std::size_t request_size_max(const Caller& caller);
/// The refusal of a longer request. It names the limits.
inline constexpr std::string_view kRequestTooLarge =
    "the request is larger than 8 MiB, the most that a command may have, or than 64 MiB for an "
    "admin's config-set, config-test and config-apply";

using ResponseHeader = std::pair<std::string_view, std::string_view>;

/// Also used for unix sockets, which send only the body.
struct HttpAnswer {
    unsigned status = 200;
    std::string body;
    std::string_view type = "application/json";
    /// Further headers, which replace those of the same name in the socket's http-headers.
    std::span<const ResponseHeader> headers = {};
    /// Headers of this one answer, such as cookies. They replace none.
    std::vector<std::pair<std::string, std::string>> added_headers = {};
    bool operator==(const HttpAnswer& other) const {
        return status == other.status && body == other.body && type == other.type;
    }
};

/// A request that has arrived completely. One thread uses it at a time.
struct ControlRequest {
    Caller caller;
    std::string body = {};
    std::string target = {};  ///< the path and query of an HTTP request
    /// The parsed body, so that the store thread need not parse it again.
    std::optional<Command> command = {};
    /// Set by a server that has a config thread, until it moves the request there.
    bool may_change_thread = false;
    /// Set by a handler that returns nothing because the command belongs on the config thread.
    bool needs_config_thread = false;
    /// The same for the search thread.
    bool needs_search_thread = false;
    std::string accept_encoding = {};  ///< the header of an HTTP request
};

/// An HTTP request's target without its query.
std::string_view path_of_target(std::string_view target);

/// First called with `access` as nullptr. If it returns nothing, it is called again on the store
/// thread or the config thread. It returns only the start of a long list, and sets
/// StoreAccess::rest for the remainder.
/// Throws std::bad_alloc if memory is short.
using RequestHandler = std::optional<HttpAnswer> (*)(ControlRequest& request,
                                                     ControlledFrontend& frontend,
                                                     StoreAccess* access);

/// The RequestHandler of unix sockets. The answer is one map and a newline.
std::optional<HttpAnswer> answer_unix(ControlRequest& request, ControlledFrontend& frontend,
                                      StoreAccess* access);
/// The RequestHandler of commands over HTTP. The status is 200 even if the command fails, 400 if
/// the body is not JSON, and 403 if the caller may not send the command.
std::optional<HttpAnswer> answer_http(ControlRequest& request, ControlledFrontend& frontend,
                                      StoreAccess* access);

/// The answer to a request that is refused before its command runs.
std::string unix_refusal(std::string why);
/// Kea's body for a status other than 200: {"result": 400, "text": "Bad Request"}, without a list
/// around it. `why` is appended to the text.
HttpAnswer http_refusal(unsigned status, std::string_view why = "");

}  // namespace leasehold
