#include "config/document/tool_view.h"

#include <algorithm>
#include <string>
#include <vector>

namespace leasehold {
namespace {

bool is_added(const ConfigNode& item) {
    const ConfigNode* context = item.find("user-context");
    return context != nullptr && context->text_at(kToolViewKey) == kAddedForTools;
}

void remove_added(ConfigNode& map, std::string_view key, ConfigProblems& problems) {
    if (map.items(key).empty()) return;
    std::erase_if(map.find(key)->children, [&](const ConfigNode& item) {
        if (!is_added(item)) return false;
        problems.note(item.origin, "",
                      "this entry is ignored: config-get added it for tools such as Stork. To use "
                      "it, remove '" +
                          std::string(kToolViewKey) + "' from its user-context");
        return true;
    });
}

/// A role that the user has edited since config-get is kept.
void restore_role(ConfigNode& peer) {
    ConfigNode* const context = peer.find("user-context");
    if (context == nullptr || !context->has(kToolViewKey)) return;
    if (peer.text_at("role") == "backup") peer.find("role")->text = context->text_at(kToolViewKey);
    if (peer.text_at("url").starts_with(kToolViewScheme)) {
        peer.find("url")->text.erase(0, kToolViewScheme.size());
    }
    context->erase(kToolViewKey);
    if (context->empty()) peer.erase("user-context");
}

void restore_peers(ConfigNode& relationship, ConfigProblems& problems) {
    const bool own_is_added =
        std::ranges::any_of(relationship.items("peers"), [&](const ConfigNode& peer) {
            return is_added(peer) && peer.has("name") &&
                   peer.text_at("name") == relationship.text_at("this-server-name");
        });
    remove_added(relationship, "peers", problems);
    for (ConfigNode& peer : relationship.items("peers")) restore_role(peer);
    // this-server-name must name one of the peers.
    if (own_is_added) relationship.erase("this-server-name");
}

}  // namespace

void undo_tool_view(ConfigNode& root, ConfigProblems& problems) {
    for (const std::string_view name : {"Dhcp4", "Dhcp6"}) {
        ConfigNode* const dhcp = root.find(name);
        if (dhcp == nullptr) continue;
        if (ConfigNode* const control = dhcp->find("config-control")) {
            remove_added(*control, "config-databases", problems);
            control->erase(kSectionHashKey);
        }
        remove_added(*dhcp, "hooks-libraries", problems);
        for (ConfigNode& hook : dhcp->items("hooks-libraries")) {
            ConfigNode* const parameters = hook.find("parameters");
            if (parameters == nullptr) continue;
            for (ConfigNode& relationship : parameters->items("high-availability")) {
                restore_peers(relationship, problems);
            }
        }
    }
}

}  // namespace leasehold
