#include "server/built_in_config.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <utility>

#include "base/url_text.h"
#include "config/database_hosts.h"
#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "config/keywords/keywords.h"
#include "control/envelope.h"
#include "server/sockets/interfaces.h"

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

Result<void> add_url_query(std::string_view query, Json& database) {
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
        const Json value = is_text ? Json() : Json::parse(text, nullptr, false);
        // The loader reports a value of the wrong type.
        database[name] = value.is_number() || value.is_boolean() ? value : Json(text);
    }
    return {};
}

/// `rest` follows "://".
Result<Json> server_of_url(std::string_view type, std::string_view rest) {
    Json database{{"type", type}, {"user", "leasehold"}, {"name", "leasehold"}};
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
Result<Json> sqlite_of_url(std::string_view rest) {
    const std::string path = percent_decoded(take_until(rest, '?'));
    if (path.empty()) return fail(kUrlExamples);
    std::error_code no_folder;
    const std::string full = std::filesystem::absolute(path, no_folder).string();
    Json database{{"type", "sqlite"}, {"name", no_folder ? path : full}};
    return add_url_query(rest, database).transform([&] { return database; });
}

Result<Json> database_of_url(std::string_view url) {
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

/// "eth0/192.0.2.1" narrows only the family of its address.
Json interface_names(const std::vector<std::string>& given, Family family) {
    Json names = Json::array();
    for (const std::string& one : given) {
        const std::size_t slash = one.find('/');
        const bool has_ipv6 = one.find(':', slash) != std::string::npos;
        const std::string name = has_ipv6 == (family == Family::V6) ? one : one.substr(0, slash);
        if (std::ranges::count(names, Json(name)) == 0) names.push_back(name);
    }
    return names.empty() ? Json::array({"*"}) : names;
}

}  // namespace

bool can_serve_dhcp6(const std::vector<std::string>& interfaces) {
    const auto is_chosen = [&](const Interface& one) {
        if (interfaces.empty()) return !one.loopback;
        return std::ranges::any_of(interfaces, [&](const std::string& name) {
            return name == "*" ? !one.loopback : name.substr(0, name.find('/')) == one.name;
        });
    };
    const auto all = read_interfaces(Family::V6);
    return all && std::ranges::any_of(*all, [&](const Interface& one) {
               return is_chosen(one) && !(one.addresses.empty() && one.tentative.empty());
           });
}

Result<ConfigTree> built_in_config(const BuiltInOptions& options) {
    const auto database = database_of_url(options.url);
    if (!database) return fail("--database: " + database.error().message);
    const Json socket{{"socket-type", "unix"},
                      {"socket-name", numbered("kea", options.families.at(0)) + "-ctrl-socket"}};
    Json root = Json::object();
    for (const Family family : options.families) {
        Json& dhcp = root[numbered("Dhcp", family)];
        dhcp["lease-database"] = *database;
        dhcp["config-control"]["use-lease-database"] = true;
        dhcp["control-sockets"] = Json::array({socket});
        dhcp["interfaces-config"]["interfaces"] = interface_names(options.interfaces, family);
        if (family == Family::V4 && !options.socket_type.empty()) {
            dhcp["interfaces-config"]["dhcp-socket-type"] = options.socket_type;
        }
        if (!options.server_tag.empty()) dhcp["server-tag"] = options.server_tag;
    }
    return ConfigTree{tree_of(root), Origins(kBuiltInName)};
}

}  // namespace leasehold
