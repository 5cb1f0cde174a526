#include "config/database_url.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/url_text.h"
#include "config/database_hosts.h"
#include "config/document/tree_json.h"
#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

constexpr auto kUrlExamples =
    "expected a URL such as postgresql://USER@HOST/NAME, mysql://USER@HOST:3306/NAME or "
    "sqlite:FILE";
constexpr auto kNoPasswordInUrl =
    "every user of this host could read a password in the URL: set LEASEHOLD_DB_PASSWORD or "
    "LEASEHOLD_DB_PASSWORD_FILE instead";

/// Returns the text before the first `separator`, and leaves the text after it in `rest`.
std::string_view take_until(std::string_view& rest, char separator) {
    const std::size_t end = std::min(rest.find(separator), rest.size());
    return std::exchange(rest, rest.substr(std::min(end + 1, rest.size()))).substr(0, end);
}

Result<void> add_url_query(std::string_view query, nlohmann::json& database) {
    while (!query.empty()) {
        std::string_view pair = take_until(query, '&');
        std::string name = percent_decoded(take_until(pair, '='));
        if (name == "sslmode") name = "ssl-mode";  // libpq's spelling
        if (name == "password") return fail(kNoPasswordInUrl);
        const Keyword* keyword = find_keyword(Scope::LeaseDatabase, name);
        if (keyword == nullptr || name == "type" || name == "user-context") {
            return fail(
                "after '?', expected keywords of lease-database, as in "
                "?ssl-mode=require&connect-timeout=10");
        }
        const std::string text = percent_decoded(pair);
        const bool is_text = keyword->type == ValueType::Text || keyword->type == ValueType::Word;
        const nlohmann::json value =
            is_text ? nlohmann::json() : nlohmann::json::parse(text, nullptr, false);
        // The loader reports a value of the wrong type.
        database[name] = value.is_number() || value.is_boolean() ? value : nlohmann::json(text);
    }
    return {};
}

/// `rest` follows "://".
Result<nlohmann::json> server_of_url(std::string_view type, std::string_view rest) {
    nlohmann::json database{{"type", type}, {"user", "leasehold"}, {"name", "leasehold"}};
    // The last '@' counts, because a password may have any character.
    if (const std::size_t at = rest.rfind('@'); at != std::string_view::npos) {
        if (rest.find(':') < at) return fail(kNoPasswordInUrl);
        database["user"] = percent_decoded(rest.substr(0, at));
        rest.remove_prefix(at + 1);
    }
    std::string_view place = take_until(rest, '?');
    const std::string hosts = percent_decoded(take_until(place, '/'));
    if (!place.empty()) database["name"] = percent_decoded(place);
    if (!hosts.empty()) {
        const auto list = database_hosts(hosts, 0);
        if (!list) return fail(kUrlExamples);
        database["host"] = list->size() == 1 ? list->front().name : hosts;
        if (list->size() == 1 && list->front().port != 0) database["port"] = list->front().port;
    }
    return add_url_query(rest, database).transform([&] { return database; });
}

/// As for leasehold-admin, a relative name is in the current folder.
Result<nlohmann::json> sqlite_of_url(std::string_view rest) {
    const std::string path = percent_decoded(take_until(rest, '?'));
    if (path.empty()) return fail(kUrlExamples);
    std::error_code no_folder;
    const std::string full = std::filesystem::absolute(path, no_folder).string();
    nlohmann::json database{{"type", "sqlite"}, {"name", no_folder ? path : full}};
    return add_url_query(rest, database).transform([&] { return database; });
}

Result<nlohmann::json> settings_of_url(std::string_view url) {
    const std::string_view scheme = take_until(url, ':');
    const bool has_slashes = url.starts_with("//");
    if (has_slashes) url.remove_prefix(2);
    if (scheme == "sqlite") return sqlite_of_url(url);
    if (has_slashes && (scheme == "postgresql" || scheme == "postgres")) {
        return server_of_url("postgresql", url);
    }
    if (has_slashes && (scheme == "mysql" || scheme == "mariadb"))
        return server_of_url("mysql", url);
    return fail(kUrlExamples);
}

}  // namespace

Result<ConfigNode> database_of_url(std::string_view url) {
    return settings_of_url(url).transform([](const auto& settings) { return tree_of(settings); });
}

}  // namespace leasehold
