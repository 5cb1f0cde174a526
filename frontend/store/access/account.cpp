#include "store/access/account.h"

#include <algorithm>
#include <set>

#include "base/text.h"
#include "store/access/hashing.h"

namespace leasehold {
namespace {

constexpr std::size_t kAccountNameMax = 64;
constexpr int kPasswordLengthMin = 12;
constexpr int kPasswordLengthMax = 128;

/// True if little remains without the account's name, common words and rows of keys.
bool is_easy_to_guess(std::string_view account, std::string_view password) {
    constexpr std::size_t kDistinctMin = 5;
    const std::string_view words[] = {"administrator", "leasehold",  "password", "changeme",
                                      "123456789",     "qwertyuiop", "123456",   "qwerty",
                                      "abcdefgh",      account};
    std::string rest = lower_case(password);
    for (const std::string_view word : words) {
        while (!word.empty() && rest.find(word) != std::string::npos) {
            rest.erase(rest.find(word), word.size());
        }
    }
    return std::set<char>(rest.begin(), rest.end()).size() < kDistinctMin;
}

}  // namespace

Result<void> check_account_name(std::string_view name) {
    constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyz0123456789._-@";
    if (name.empty() || name.size() > kAccountNameMax ||
        name.find_first_not_of(kAllowed) != std::string_view::npos) {
        return fail("a name consists of 1 to 64 lower-case letters, digits and the signs . _ - @");
    }
    return {};
}

Result<std::string> hash_new_password(std::string_view account, std::string_view password) {
    const ByteView bytes = as_bytes(password);
    // RFC 7617 §2 forbids control characters.
    if (!is_storable_text(password) ||
        std::ranges::any_of(bytes, [](std::uint8_t byte) { return byte < ' ' || byte == 0x7f; })) {
        return fail("a password must be UTF-8 without control characters");
    }
    const auto length =
        std::ranges::count_if(bytes, [](std::uint8_t byte) { return (byte & 0xc0U) != 0x80U; });
    if (length < kPasswordLengthMin || length > kPasswordLengthMax) {
        return fail("a password must have 12 to 128 characters");
    }
    if (password.starts_with(kTokenPrefix)) {
        return fail("a password must not begin with 'lht_', which marks a token");
    }
    if (is_easy_to_guess(account, password)) {
        return fail("the password is too easy to guess: choose several unrelated words");
    }
    return hash_password(password);
}

Result<Role> role_named(std::string_view name) {
    const auto* found = std::ranges::find(kRoleNames, name);
    if (found == std::end(kRoleNames)) return fail("the role must be read-only, operator or admin");
    return static_cast<Role>(found - std::begin(kRoleNames));
}

}  // namespace leasehold
