#include "control/configuration/left_out.h"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "config/document/section.h"
#include "config/document/value.h"

namespace leasehold {
namespace {

/// Keywords of which a section has one.
struct Kept {
    std::string_view key, older = {};
    bool shared = true;  ///< either section sets it for both families

    bool stands_in(const Json& dhcp) const { return dhcp.contains(key) || dhcp.contains(older); }
};
/// The way by which commands come, and the keywords that server/reload.cpp takes only at a start.
constexpr Kept kKept[] = {{"control-sockets", "control-socket"},
                          {"hosts-databases", "hosts-database", false},
                          {"lease-database"},
                          {"lease-history"},
                          {"cluster"},
                          {"multi-threading"}};

/// The maps in a list, if it is one.
void add_maps(Json& around, const std::string& key, std::vector<Json*>& maps) {
    const auto list = around.find(key);
    if (list == around.end() || !list->is_array()) return;
    for (Json& one : *list) {
        if (one.is_object()) maps.push_back(&one);
    }
}

std::vector<Json*> subnets_of(Json& dhcp, Family family) {
    std::vector<Json*> places{&dhcp}, subnets;
    add_maps(dhcp, "shared-networks", places);
    for (Json* place : places) add_maps(*place, numbered("subnet", family), subnets);
    return subnets;
}

/// 0 stands for none.
bool has_id(const Json& subnet) {
    const Json id = subnet.value("id", Json());
    return !id.is_null() && id != 0;
}

/// `as_written`: with the address that tells subnets of one prefix apart.
std::string prefix_of(const Json& subnet, bool as_written = false) {
    const auto text = subnet.find("subnet");
    if (text == subnet.end() || !text->is_string()) return "";
    const auto prefix = network_of(text->get<std::string>());
    if (!prefix) return "";
    return Prefix{as_written ? *written_address_of(text->get<std::string>()) : prefix->address,
                  prefix->length}
        .text();
}

void keep_setting(const Kept& kept, const Json& sent, const Json& in_use, Json& document) {
    const bool replaced =
        kept.shared && std::any_of(sent.begin(), sent.end(),
                                   [&](const Json& dhcp) { return kept.stands_in(dhcp); });
    for (const char* section : {"Dhcp4", "Dhcp6"}) {
        if (!in_use.contains(section)) continue;
        if (sent.contains(section) && kept.stands_in(sent[section])) continue;
        for (const std::string& key : {std::string(kept.key), std::string(kept.older)}) {
            if (!in_use[section].contains(key)) continue;
            if (replaced) {
                document[section].erase(key);
            } else {
                document[section][key] = in_use[section][key];
            }
        }
    }
}

/// Would one of the section's HTTP sockets listen where the control agent does?
bool replaces_agent(Json& dhcp, const Json& agent) {
    const ControlSocketConfig usual;
    const Json port = usual.port, address = usual.address.text();
    std::vector<Json*> sockets;
    add_maps(dhcp, "control-sockets", sockets);
    if (dhcp.contains("control-socket")) sockets.push_back(&dhcp["control-socket"]);
    return std::ranges::any_of(sockets, [&](const Json* socket) {
        if (!socket->contains("socket-type") || socket->contains("socket-name")) return false;
        const Json own = socket->value("socket-address", address),
                   its = agent.value("http-host", address);
        const auto is_any = [](const Json& one) { return one == "0.0.0.0" || one == "::"; };
        return socket->value("socket-port", port) == agent.value("http-port", port) &&
               (own == its || is_any(own) || is_any(its));
    });
}

}  // namespace

Json with_kept_settings(const Json& sent, const Json& in_use) {
    Json document = sent;
    for (const auto& [name, section] : in_use.items()) {
        if (!sent.contains(name)) document[name] = section;
    }
    for (const Kept& kept : kKept) keep_setting(kept, sent, in_use, document);
    const auto agent = in_use.find("Control-agent");
    if (agent == in_use.end() || !agent->is_object() || sent.contains(agent.key())) return document;
    for (const auto& section : sent.items()) {
        if (replaces_agent(document[section.key()], *agent)) document.erase(agent.key());
    }
    return document;
}

void keep_ids(Json& dhcp, const Config& in_use) {
    std::map<std::string, std::uint64_t> known;
    std::set<std::uint64_t> taken;
    for (const Subnet& subnet : in_use.subnets) known.emplace(subnet.written_text(), subnet.id);
    for (const Subnet& subnet : in_use.subnets) known.emplace(subnet.prefix.text(), subnet.id);
    std::vector<Json*> nameless;
    for (Json* subnet : subnets_of(dhcp, in_use.family)) {
        if (!has_id(*subnet)) {
            nameless.push_back(subnet);
        } else if ((*subnet)["id"].is_number_unsigned()) {
            taken.insert((*subnet)["id"].get<std::uint64_t>());
        }
    }
    const auto is_known = [&](Json* subnet) { return known.contains(prefix_of(*subnet)); };
    if (taken.empty() && std::ranges::none_of(nameless, is_known)) return;
    std::erase_if(nameless, [&](Json* subnet) {
        const auto own = known.find(prefix_of(*subnet, /*as_written=*/true));
        if (own == known.end() || !taken.insert(own->second).second) return false;
        (*subnet)["id"] = own->second;
        return true;
    });
    std::vector<Json*> others;
    for (Json* subnet : nameless) {
        const auto own = known.find(prefix_of(*subnet));
        if (own != known.end() && taken.insert(own->second).second) {
            (*subnet)["id"] = own->second;
        } else {
            others.push_back(subnet);
        }
    }
    for (const Subnet& subnet : in_use.subnets) taken.insert(subnet.id);
    std::uint64_t next = 1;
    for (Json* subnet : others) {
        while (taken.contains(next)) ++next;
        (*subnet)["id"] = next++;
    }
}

}  // namespace leasehold
