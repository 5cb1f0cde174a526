#include "server/built_in_config.h"

#include <algorithm>

#include "config/database_url.h"
#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "control/envelope.h"
#include "server/sockets/interfaces.h"

namespace leasehold {
namespace {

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
        dhcp["lease-database"] = json_of(*database);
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
