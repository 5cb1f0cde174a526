#include "control/configuration/config_hash.h"

#include <openssl/sha.h>

#include <algorithm>
#include <array>
#include <numeric>
#include <utility>

#include "base/bytes.h"
#include "config/document/tree_json.h"
#include "config/written.h"
#include "control/caller.h"
#include "control/configuration/config_relationships.h"
#include "control/configuration/own_settings.h"
#include "control/effective_document.h"
#include "control/envelope.h"
#include "domain/settings/process_settings.h"

namespace leasehold {
namespace {

/// One line for each zone, without secrets. It is the same whichever file the zones come from.
std::string zones_for_hash(const DnsSettings& dns) {
    std::string text;
    const auto add = [&](const std::string& direction, const DnsZone& zone) {
        text += "\n" + direction + " " + zone.name;
        for (const DnsServer& server : zone.servers) {
            text += " " + server.text();
            if (server.gss) {
                text += " gss " + server.gss->peers.server_principal + " " +
                        server.gss->peers.client_principal;
            }
            if (!server.key) continue;
            text += " key " + server.key->name + " " +
                    std::to_string(static_cast<int>(server.key->algorithm)) + " " +
                    std::to_string(server.key->digest_bits);
        }
    };
    for (const auto& [name, zone] : dns.forward) add("forward", zone);
    for (const auto& [name, zone] : dns.reverse) add("reverse", zone);
    for (const auto& [first, classless] : dns.classless) add("reverse", classless.zone);
    return text;
}

/// The lists that may be long. Except for the classes, their order depends on the frontend's file.
constexpr std::string_view kListsHashedAsWritten[] = {
    "subnet4",    "subnet6",     "shared-networks", "reservations",
    "option-def", "option-data", "client-classes"};

/// Appends a text that is the same for equal nodes, whatever the order of their keys.
void append_for_hash(const ConfigNode& node, const Origins& origins, std::string& text) {
    text.append(std::to_string(node.text.size())).append(":").append(node.text);
    if (node.children.empty()) return;
    std::vector<std::size_t> order(node.children.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    const auto key_at = [&](std::size_t i) { return std::string_view(node.keys[i]); };
    if (node.kind == NodeKind::Map) std::ranges::sort(order, {}, key_at);
    text += '(';
    for (const std::size_t i : order) {
        const ConfigNode& child = node.children[i];
        const std::string_view key = node.kind == NodeKind::Map ? key_at(i) : "";
        // Merging drops empty lists, and each file may have its host's names for interfaces.
        if (child.kind == NodeKind::List && child.empty()) continue;
        if (key == "interface" && !origins.place_of(child.origin).is_object) continue;
        text.append(key).append("=");
        if (key == "user-context") {
            text += to_text(without_secrets_for_hash({{"user-context", json_of(child)}}));
        } else {
            append_for_hash(child, origins, text);
        }
    }
    text += ')';
}

std::string lists_for_hash(const Configs& configs) {
    std::string text;
    for (const Family family : configs.families()) {
        for (const std::string_view list : kListsHashedAsWritten) {
            const auto nodes = configs.written->section(family).node->items(list);
            std::vector<std::string> items(nodes.size());
            for (std::size_t i = 0; i < nodes.size(); ++i) {
                append_for_hash(nodes[i], configs.written->tree().origins, items[i]);
            }
            if (list != "client-classes") std::ranges::sort(items);
            text.append("\n").append(list);
            for (const std::string& item : items) text += item;
        }
    }
    return text;
}

std::string hash_of_settings(Json document, const Configs& configs, const std::string& lists) {
    // Leave out the settings that may differ from host to host.
    for (Json& dhcp : document) {
        for (Json* relationship : relationships_in(dhcp)) relationship->erase("this-server-name");
        if (configs.merged_from != nullptr) dhcp.erase("config-control");
        remove_late_defaults(dhcp);
        erase_own_settings(dhcp);
    }
    std::string text = to_text(without_secrets_for_hash(std::move(document))) + lists;
    if (configs.process->dns) text += zones_for_hash(*configs.process->dns);
    std::array<std::uint8_t, SHA256_DIGEST_LENGTH> digest{};
    SHA256(as_bytes(text).data(), text.size(), digest.data());
    return to_hex(digest);
}

}  // namespace

std::string config_hash(const Configs& configs) {
    if (configs.merged_from == nullptr) {
        return document_hash(effective_document(configs), configs);
    }
    return hash_of_settings(effective_document(configs, kListsHashedAsWritten), configs,
                            lists_for_hash(configs));
}

std::string document_hash(Json document, const Configs& configs) {
    return hash_of_settings(std::move(document), configs, "");
}

}  // namespace leasehold
