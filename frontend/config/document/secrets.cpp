#include "config/document/secrets.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/signs.h"
#include "base/text.h"
#include "config/document/value.h"
#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

/// A key holds a secret if one of its words is one of these or its plural,
constexpr std::string_view kSecretWords[] = {"key", "cred"};
/// or ends in one of these, as dbpass does, and is no ordinary word,
constexpr std::string_view kSecretEndings[] = {
    "pass",    "passwd",    "pwd",        "pw",      "psk",       "token",  "credential", "apikey",
    "authkey", "accesskey", "privatekey", "privkey", "sharedkey", "sshkey", "tsigkey"};
constexpr std::string_view kOrdinaryWords[] = {"bypass", "compass", "overpass", "underpass"};
/// unless its last word describes the secret, as in key_id.
constexpr std::string_view kPropertyWords[] = {"id",    "type",   "cache",
                                               "count", "length", "lifetime"};
/// A key that has one of these anywhere holds a secret too.
constexpr std::string_view kSecretParts[] = {"password", "passphrase", "secret"};
/// A key that ends in one of these never does.
constexpr std::string_view kPlaceWords[] = {"file", "path", "name"};
/// The parts of a TSIG key that messages may show.
constexpr std::string_view kPublicOfKey[] = {"name", "algorithm", "digest-bits", "secret-file"};
constexpr std::string_view kHidden = "(hidden)";
/// Shorter ones protect nothing, and would blot out half of every message.
constexpr std::size_t kSizeMin = 4;
/// No secret is longer; what stands behind it may be, where a configuration is one line.
constexpr std::size_t kSizeMax = 4096;
constexpr std::string_view kSpace = " \t\r\n";
constexpr std::string_view kBeforeValue = " \t\r\n\"',";
/// What YAML takes for its own at the start of a text, and leaves out where it repeats the rest.
constexpr std::string_view kMarks = "*&!%@`|>?-";

bool is_word(char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

bool is_of_key(char c) { return is_word(c) || c == '-' || c == '_'; }
bool is_lower(char c) { return c >= 'a' && c <= 'z'; }
bool is_upper(char c) { return c >= 'A' && c <= 'Z'; }

/// Cuts the last word off `key` and returns it in lower case: "password" of db_password,
/// dbPassword, DB-PASSWORD and password2. Empty if no word is left.
std::string take_last_word(std::string_view& key) {
    std::size_t end = key.size();
    while (end > 0 && !is_lower(key[end - 1]) && !is_upper(key[end - 1])) --end;
    std::size_t start = end;
    while (start > 0 && is_lower(key[start - 1])) --start;
    const bool capitals = start == end;
    while (start > 0 && is_upper(key[start - 1])) {
        --start;
        if (!capitals) break;
    }
    std::string word = lower_case(key.substr(start, end - start));
    key = key.substr(0, start);
    return word;
}

bool is_secret_word(std::string_view word) {
    if (word.ends_with('s') && !word.ends_with("ss")) word.remove_suffix(1);
    if (std::ranges::count(kOrdinaryWords, word) > 0) return false;
    return std::ranges::count(kSecretWords, word) > 0 ||
           std::ranges::any_of(kSecretEndings, [&](auto end) { return word.ends_with(end); });
}

/// Where the value of the first `password=…` or `"token": …` in a text begins; npos: nowhere.
std::size_t first_assigned_secret(std::string_view text) {
    for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
        for (end = at; end < text.size() && is_of_key(text[end]);) ++end;
        if (end == at) continue;
        const std::size_t sign = text.find_first_not_of(" \t\"'", end);
        if (sign == std::string_view::npos || (text[sign] != '=' && text[sign] != ':')) continue;
        if (names_secret(text.substr(at, end - at)))
            return text.find_first_not_of(kSpace, sign + 1);
    }
    return std::string_view::npos;
}

/// Do so many slips turn one word into the other? A slip is a letter that is missing, added or
/// wrong, or two that are swapped.
bool is_within(std::string_view one, std::string_view other, std::size_t slips) {
    if (one.size() > other.size() + slips || other.size() > one.size() + slips) return false;
    while (!one.empty() && !other.empty() && one.front() == other.front()) {
        one.remove_prefix(1);
        other.remove_prefix(1);
    }
    if (one.empty() || other.empty()) return true;
    if (slips == 0) return false;
    const auto without = [&](std::size_t of_one, std::size_t of_other) {
        return is_within(one.substr(of_one), other.substr(of_other), slips - 1);
    };
    const bool swapped =
        one.size() > 1 && other.size() > 1 && one[0] == other[1] && one[1] == other[0];
    return without(1, 0) || without(0, 1) || without(1, 1) || (swapped && without(2, 2));
}

/// Asked for places in their order, it reads each line once: a configuration may be one long line.
class Lines {
  public:
    explicit Lines(std::string_view text) : text_(text) {}

    /// Does it stand in a comment of YAML, which nothing repeats? Those of JSON are blanked
    /// already.
    bool is_comment(std::size_t at) {
        while (at > end_ || !begun_) next();
        return at > comment_;
    }
    /// Of the line that was asked about, or of a later one.
    std::size_t end_behind(std::size_t at) const {
        return at <= end_ ? end_ : std::min(text_.find('\n', at), text_.size());
    }

  private:
    void next() {
        const std::size_t start = begun_ ? end_ + 1 : 0;
        begun_ = true;
        end_ = std::min(text_.find('\n', start), text_.size());
        const std::string_view line = text_.substr(start, end_ - start);
        const std::size_t mark = line.find('#');
        const bool comment = mark != std::string_view::npos &&
                             (mark == 0 || line[mark - 1] == ' ') &&
                             line.substr(0, mark).find_first_of("\"'") == std::string_view::npos;
        comment_ = comment ? start + mark : std::string_view::npos;
    }

    std::string_view text_;
    bool begun_ = false;
    std::size_t end_ = 0, comment_ = std::string_view::npos;
};

void add_secret(std::string_view secret, std::vector<std::string_view>& secrets) {
    while (!secret.empty() && kSpace.find(secret.back()) != std::string_view::npos) {
        secret.remove_suffix(1);
    }
    if (secret.size() < kSizeMin) return;
    secrets.emplace_back(secret);
    if (secret.size() > kShownMax) secrets.emplace_back(head_of(secret, kShownMax));
}

/// The keyword ends at `at`. Nobody knows where a text ends that is written wrongly: all ends that
/// it may have count.
void add_value(std::string_view text, std::size_t at, const Lines& lines,
               std::vector<std::string_view>& secrets) {
    std::string_view rest = text.substr(at);
    const auto skip = [&](std::string_view what) {
        rest.remove_prefix(std::min(rest.find_first_not_of(what), rest.size()));
    };
    if (rest.starts_with('"') || rest.starts_with('\'')) rest.remove_prefix(1);
    skip(" \t\r\n:=");
    if (rest.starts_with("\"\"") || rest.starts_with("''")) return;
    skip(" \t\r\n\":'=");
    const std::size_t from = text.size() - rest.size();
    rest = text.substr(from, std::min(lines.end_behind(from) - from, kSizeMax));
    for (const std::string_view ends : {"", "\"", "'", ",}]", " \t,}]\"'"}) {
        const std::string_view value = rest.substr(0, rest.find_first_of(ends));
        add_secret(value, secrets);
        add_secret(value.substr(std::min(value.find_first_not_of(kMarks), value.size())), secrets);
    }
    // Between '{' and '}', YAML ends an unquoted text at a comma, and reads on in the secret.
    for (const std::string_view part : split(rest.substr(0, rest.find_first_of(" \t\"'}]")), ',')) {
        add_secret(part.substr(std::min(part.find_first_not_of(kMarks), part.size())), secrets);
    }
}

/// scheme `mark` user ":" password "@" …
std::vector<std::string_view> passwords_of_urls(std::string_view text, std::string_view mark) {
    std::vector<std::string_view> passwords;
    for (std::size_t at = text.find(mark); at != std::string_view::npos; at = text.find(mark, at)) {
        at += mark.size();
        const std::string_view rest = text.substr(at, kSizeMax);
        std::string_view user = rest.substr(0, rest.find("://"));
        user = user.substr(0, user.find_first_of(" \t\r\n\""));
        // RFC 3986 §3.2.1 allows an apostrophe in a password. A later one may close the text.
        user = user.substr(0, user.find('\'', user.find_first_of("@/")));
        const std::size_t colon = user.find(':'), end = user.rfind('@');
        if (end == std::string_view::npos || colon > end) continue;
        passwords.push_back(user.substr(colon + 1, end - colon - 1));
    }
    return passwords;
}

void sort_longest_first(std::vector<std::string_view>& secrets) {
    std::ranges::sort(secrets, [](std::string_view left, std::string_view right) {
        return left.size() != right.size() ? left.size() > right.size() : left < right;
    });
    secrets.erase(std::unique(secrets.begin(), secrets.end()), secrets.end());
}

bool names_place(std::string_view key) {
    const std::string word = take_last_word(key);
    return std::ranges::any_of(kPlaceWords, [&](auto place) { return word.ends_with(place); });
}

bool takes_path(std::string_view key) {
    static const std::vector<Keyword> kRows =
        keywords_with(kReadsFile | kWritesFile | kRunsProgram);
    return names_place(key) || std::ranges::count(kRows, key, &Keyword::name) > 0;
}

/// As find_secrets(), for a text that follows `previous`, which is a key or empty.
std::vector<std::string_view> secrets_after(std::string_view previous, std::string_view text) {
    std::vector<std::string_view> secrets;
    Lines lines(text);
    bool is_in_path = false;
    for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
        if (at == 0 || kBeforeValue.find(text[at - 1]) != std::string_view::npos) {
            is_in_path = text[at] == '/' && takes_path(std::exchange(previous, {}));
        }
        for (end = at; end < text.size() && is_of_key(text[end]);) ++end;
        // `name: /var/lib/secrets/leases.csv` has no secret, but `name: /db?password=…` does.
        const std::string_view next = text.substr(end, 1);
        if (end == at || (is_in_path && next != "=" && next != ":")) continue;
        previous = text.substr(at, end - at);
        if (names_secret(previous) && !lines.is_comment(at)) add_value(text, end, lines, secrets);
    }
    for (const std::string_view password : passwords_of_urls(text, "//")) {
        add_secret(password, secrets);
    }
    sort_longest_first(secrets);
    return secrets;
}

/// `is_secret`: the node is, or lies within, the value of a key that names a secret.
void add_from_tree(const ConfigNode& node, std::string_view own_key, bool is_secret,
                   std::vector<std::string_view>& secrets) {
    if (is_secret) add_secret(node.text, secrets);
    std::ranges::copy(secrets_after(own_key, node.text), std::back_inserter(secrets));
    for (std::size_t i = 0; i < node.children.size(); ++i) {
        const std::string_view key = node.keys.empty() ? std::string_view() : node.keys[i];
        std::ranges::copy(find_secrets(key), std::back_inserter(secrets));
        if (std::ranges::count(kPublicOfKey, key) > 0 && node.has("algorithm")) continue;
        add_from_tree(node.children[i], key, is_secret || (!key.empty() && names_secret(key)),
                      secrets);
    }
}

}  // namespace

bool names_secret(std::string_view key) {
    static const std::vector<Keyword> kSecretRows = keywords_with(kIsSecret);
    if (std::ranges::count(kSecretRows, key, &Keyword::name) > 0) return true;
    if (names_place(key)) return false;
    std::string_view rest = key;
    std::string word = take_last_word(rest);
    if (is_within(word, "password", 2) || is_within(word, "secret", 1)) return true;
    if (std::ranges::count(kPropertyWords, word) > 0) word.clear();
    for (; !word.empty(); word = take_last_word(rest)) {
        if (is_secret_word(word)) return true;
    }
    const std::string lower = lower_case(key);
    return std::ranges::any_of(kSecretParts,
                               [&](auto part) { return lower.find(part) != std::string::npos; });
}

/// Connection strings differ in how they quote and separate values, so all that follows the name of
/// a secret counts as a part of it.
std::vector<std::string_view> secrets_in_value(std::string_view text) {
    std::size_t rest = first_assigned_secret(text);
    std::vector<std::string_view> secrets;
    for (const std::string_view password : passwords_of_urls(text, "://")) {
        const auto at = static_cast<std::size_t>(password.data() - text.data());
        if (at + password.size() < rest) {
            secrets.push_back(password);
        } else {
            rest = std::min(rest, at);
        }
    }
    if (rest != std::string_view::npos) secrets.push_back(text.substr(rest));
    return secrets;
}

std::vector<std::string_view> find_secrets(std::string_view text) {
    return secrets_after({}, text);
}

std::vector<std::string> find_secrets_in_tree(const ConfigNode& root) {
    std::vector<std::string_view> secrets;
    add_from_tree(root, {}, /*is_secret=*/false, secrets);
    sort_longest_first(secrets);
    return {secrets.begin(), secrets.end()};
}

std::string without_secrets(std::string message, const std::vector<std::string_view>& secrets) {
    // A secret that is longer than the message cannot be in it.
    const auto first = std::ranges::partition_point(
        secrets, [&](std::string_view secret) { return secret.size() > message.size(); });
    for (auto next = first; next != secrets.end(); ++next) {
        const std::string_view secret = *next;
        if (secret.empty()) continue;  // it would match everywhere, without end
        for (std::size_t at = message.find(secret); at != std::string::npos;
             at = message.find(secret, at)) {
            const std::size_t end = at + secret.size();
            // "kea" is no secret in "kea-dhcp4.conf4you", whatever the password is.
            const bool inside =
                (at > 0 && is_word(message[at - 1]) && is_word(secret.front())) ||
                (end < message.size() && is_word(message[end]) && is_word(secret.back()));
            if (!inside) message.replace(at, secret.size(), kHidden);
            at += inside ? 1 : kHidden.size();
        }
    }
    return message;
}

}  // namespace leasehold
