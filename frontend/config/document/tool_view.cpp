#include "config/document/tool_view.h"

#include <algorithm>
#include <string>
#include <vector>

namespace leasehold {
namespace {

ConfigNode* child_of(ConfigNode* map, std::string_view key) {
    if (map == nullptr) return nullptr;
    const auto found = std::ranges::find(map->keys, key);
    if (found == map->keys.end()) return nullptr;
    return &map->children[static_cast<std::size_t>(found - map->keys.begin())];
}

/// nullptr: `map` has no list under this key.
std::vector<ConfigNode>* items_of(ConfigNode* map, std::string_view key) {
    ConfigNode* list = child_of(map, key);
    return list != nullptr && list->kind == NodeKind::List ? &list->children : nullptr;
}

void erase_key(ConfigNode& map, std::string_view key) {
    const auto at = std::ranges::find(map.keys, key) - map.keys.begin();
    map.children.erase(map.children.begin() + at);
    map.keys.erase(map.keys.begin() + at);
    map.key_lines.erase(map.key_lines.begin() + at);
}

bool is_added(const ConfigNode& item) {
    const ConfigNode* context = item.find("user-context");
    const ConfigNode* mark = context == nullptr ? nullptr : context->find(kToolViewKey);
    return mark != nullptr && mark->text == kAddedForTools;
}

void remove_added(std::vector<ConfigNode>& items, ConfigProblems& problems) {
    std::erase_if(items, [&](const ConfigNode& item) {
        if (!is_added(item)) return false;
        problems.note(item.line, "",
                      "this entry is ignored: config-get added it for tools such as Stork. To use "
                      "it, remove '" +
                          std::string(kToolViewKey) + "' from its user-context");
        return true;
    });
}

/// A role that somebody has edited since stays.
void restore_role(ConfigNode& peer) {
    ConfigNode* const context = child_of(&peer, "user-context");
    const ConfigNode* const mark = child_of(context, kToolViewKey);
    if (mark == nullptr) return;
    ConfigNode* const role = child_of(&peer, "role");
    if (role != nullptr && role->text == "backup") role->text = mark->text;
    ConfigNode* const url = child_of(&peer, "url");
    if (url != nullptr && url->text.starts_with(kToolViewScheme)) {
        url->text.erase(0, kToolViewScheme.size());
    }
    erase_key(*context, kToolViewKey);
    if (context->empty()) erase_key(peer, "user-context");
}

void restore_peers(ConfigNode& hook, ConfigProblems& problems) {
    auto* const relationships = items_of(child_of(&hook, "parameters"), "high-availability");
    if (relationships == nullptr) return;
    for (ConfigNode& relationship : *relationships) {
        auto* const peers = items_of(&relationship, "peers");
        if (peers == nullptr) continue;
        const ConfigNode* own = relationship.find("this-server-name");
        const bool own_is_added = std::ranges::any_of(*peers, [&](const ConfigNode& peer) {
            const ConfigNode* name = peer.find("name");
            return is_added(peer) && own != nullptr && name != nullptr && name->text == own->text;
        });
        remove_added(*peers, problems);
        for (ConfigNode& peer : *peers) restore_role(peer);
        // It may name only a peer.
        if (own_is_added) erase_key(relationship, "this-server-name");
    }
}

}  // namespace

void undo_tool_view(ConfigNode& root, ConfigProblems& problems) {
    for (const std::string_view section : {"Dhcp4", "Dhcp6"}) {
        auto* const hooks = items_of(child_of(&root, section), "hooks-libraries");
        if (hooks == nullptr) continue;
        remove_added(*hooks, problems);
        for (ConfigNode& hook : *hooks) restore_peers(hook, problems);
    }
}

}  // namespace leasehold
