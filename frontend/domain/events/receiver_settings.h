#pragma once
// The two kinds of receivers that an entry of event-subscribers can name.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "base/time.h"

namespace leasehold {

inline constexpr Duration kReceiverTimeout = seconds(15), kReceiverTimeoutMax = seconds(300);

struct HttpUrl {
    bool https = false;
    std::string host;  ///< a name or an address, without brackets
    std::uint16_t port = 0;
    std::string authority;  ///< the host and port as written, for the header Host
    std::string target;     ///< the path and the query

    /// For messages. It leaves out the target, which may contain a token.
    std::string origin() const { return (https ? "https://" : "http://") + authority; }
    bool operator==(const HttpUrl&) const = default;
};

using HttpHeaders = std::vector<std::pair<std::string, std::string>>;

struct WebhookSettings {
    HttpUrl url;
    Bytes secret = {};  ///< decoded; empty: requests are not signed
    /// The content of trust-anchor, in PEM. Empty: the system's authorities are trusted.
    std::string authorities = {};
    HttpHeaders headers = {};
    Duration timeout = kReceiverTimeout;  ///< for one request, from the name lookup to the answer
    std::optional<HttpUrl> proxy = std::nullopt;
    bool operator==(const WebhookSettings&) const = default;
};

struct ProgramSettings {
    std::vector<std::string> arguments;   ///< the first is the program's full path
    Duration timeout = kReceiverTimeout;  ///< for the answer to one event
};

}  // namespace leasehold
