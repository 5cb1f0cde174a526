#pragma once
// Finds the passwords and keys of a configuration, even in a text that lacks a colon or a quote.
// No error message may repeat them.

#include <string>
#include <string_view>
#include <vector>

namespace leasehold {

struct ConfigNode;

/// Shown instead of a secret to a user who may not see it, as in Kea's logs.
constexpr std::string_view kHiddenSecret = "*****";

/// Does this key hold a secret, in whatever spelling? basic-auth-password, dbPassword, API_TOKEN
/// and pasword do; password-file names a file.
bool names_secret(std::string_view key);

/// The secrets within one value: passwords of URLs, and the rest of a connection string from
/// `password=` on. They are parts of `text`, in their order.
std::vector<std::string_view> secrets_in_value(std::string_view text);

/// The values that follow keywords such as password, secret or key, the longest first. They are
/// views into `text`.
std::vector<std::string_view> find_secrets(std::string_view text);
/// The same for a tree that came without a text.
std::vector<std::string> find_secrets_in_tree(const ConfigNode& root);

/// The message with every secret replaced by "(hidden)".
std::string without_secrets(std::string message, const std::vector<std::string_view>& secrets);

}  // namespace leasehold
