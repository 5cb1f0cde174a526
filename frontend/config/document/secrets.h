#pragma once
// Passwords and keys of a configuration, found in its text even where a colon or a quote is
// missing: no message may repeat them, whatever went wrong around them.

#include <string>
#include <string_view>
#include <vector>

namespace leasehold {

/// What stands in place of a secret for whoever may not see it, as in Kea's logs.
constexpr std::string_view kHiddenSecret = "*****";

/// Does this key hold a secret, in whatever spelling? basic-auth-password, dbPassword, API_TOKEN
/// and pasword do; password-file names a file.
bool names_secret(std::string_view key);

/// The secrets within one value: passwords of URLs, and the rest of a connection string from
/// `password=` on. They are parts of `text`, in their order.
std::vector<std::string_view> secrets_in_value(std::string_view text);

/// What stands behind the keywords of secrets (password, secret, key …), the longest first: parts
/// of `text`.
std::vector<std::string_view> find_secrets(std::string_view text);

/// The message with every secret replaced by "(hidden)".
std::string without_secrets(std::string message, const std::vector<std::string_view>& secrets);

}  // namespace leasehold
