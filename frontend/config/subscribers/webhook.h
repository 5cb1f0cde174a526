#pragma once
// Reads the keywords of a subscriber that has a `url`. Single sign-on shares some of them.

#include <string_view>
#include <vector>

#include "config/document/section.h"
#include "domain/events/receiver_settings.h"

namespace leasehold {

/// url = ("http" | "https") "://" authority ["/" path] ["?" query]
Result<HttpUrl> parse_http_url(std::string_view text);
/// The segments of the URL's path that are long enough to be a token, as in the webhooks of chat
/// services. They point into `url`.
std::vector<std::string_view> tokens_in_path(std::string_view url);
/// The content of the file in `trust-anchor`, or an empty string.
std::string read_trust_anchor(const Section& entry, const ReadFile& read_file);
std::optional<HttpUrl> read_http_proxy(const Section& entry);

/// Leaves the timeout at its default.
WebhookSettings read_webhook(const Section& entry, const ReadFile& read_file);

}  // namespace leasehold
