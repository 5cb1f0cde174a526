#include "control/configuration/edits.h"

#include <algorithm>

#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "config/objects/merge.h"
#include "config/written.h"
#include "control/configuration/change_review.h"

namespace leasehold {
namespace {

/// Messages show this in place of a file and line.
constexpr auto kFromCommand = "the command";

/// The map or list under this key. It is created if it is missing.
ConfigNode& entry_of(ConfigNode& map, std::string_view key, NodeKind kind, Origin origin) {
    ConfigNode* found = map.find(key);
    return found != nullptr && found->kind == kind ? *found : map.set(key, {kind, origin});
}

}  // namespace

Result<ConfigTree> replaced_by(const Json& arguments, const Configs& served, const Configs& asked,
                               const IsUsedSubnetId& is_used) {
    if (!arguments.is_object()) return fail("Missing mandatory 'arguments' parameter.");
    Origins origins = served.written->tree().origins;
    const Origin origin = origins.add(kFromCommand);
    ConfigNode root{NodeKind::Map, origin};
    for (const Family family : asked.families()) {
        const std::string name = numbered("Dhcp", family);
        const auto section = arguments.find(name);
        if (section == arguments.end()) continue;
        if (!section->is_object()) return fail("'" + name + "' parameter expected to be a map.");
        ConfigNode& dhcp = root.set(name, tree_of(*section, origin));
        keep_ids(dhcp, *asked.of(family), is_used);
        if (asked.of(family)->follows_database) {
            keep_config_control(dhcp, *served.written->section(family).node);
        }
    }
    if (const auto agent = arguments.find("Control-agent"); agent != arguments.end()) {
        root.set(agent.key(), tree_of(*agent, origin));
    }
    if (const auto ddns = arguments.find("DhcpDdns"); ddns != arguments.end()) {
        if (!ddns->is_object()) return fail("'DhcpDdns' parameter expected to be a map.");
        root.set(ddns.key(), tree_of(*ddns, origin));
    }
    if (root.empty()) {
        return fail("Missing mandatory '" + numbered("Dhcp", asked.main_family()) + "' parameter.");
    }
    for (const auto& [key, value] : arguments.items()) {
        // Tools send back the hash that config-get gave them.
        if (key == "hash" || key == kDryRun || key == kProtectLeases || root.has(key)) continue;
        return fail("Unsupported '" + key + "' parameter.");
    }
    keep_settings(root, served.written->root());
    return ConfigTree{std::move(root), std::move(origins)};
}

ConfigTree with_interfaces(const Json& names, const Configs& asked) {
    ConfigTree tree = asked.merged_from ? *asked.merged_from->file : asked.written->tree();
    const Origin origin = tree.origins.add(kFromCommand);
    for (const Family family : asked.families()) {
        ConfigNode& dhcp = *tree.root.find(numbered("Dhcp", family));
        ConfigNode& config = entry_of(dhcp, "interfaces-config", NodeKind::Map, origin);
        auto& served = entry_of(config, "interfaces", NodeKind::List, origin).children;
        for (const ConfigNode& name : tree_of(names, origin).children) {
            if (std::ranges::count(served, name.text, &ConfigNode::text) == 0) {
                served.push_back(name);
            }
        }
    }
    return tree;
}

}  // namespace leasehold
