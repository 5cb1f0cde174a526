#include "control/configuration/left_out.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <vector>

#include "config/document/section.h"
#include "config/document/value.h"
#include "config/keywords/keywords.h"
#include "domain/settings/control_settings.h"

namespace leasehold {
namespace {

/// A setting, which may have an older keyword too.
struct Kept {
    std::string_view key, older = {};
    bool shared = true;  ///< either section sets it for both families

    bool stands_in(const ConfigNode& dhcp) const {
        return dhcp.has(key) || (!older.empty() && dhcp.has(older));
    }
};

/// The control sockets, and the maps in which a change needs a restart.
std::vector<Kept> kept_settings() {
    static const auto kPaths = keyword_paths(kNeedsRestart);
    std::vector<Kept> all = {{"control-sockets", "control-socket"},
                             {"hosts-databases", "hosts-database", false}};
    for (const auto& [path, row] : kPaths) {
        const std::string_view key = std::string_view(path).substr(0, path.find('/'));
        if (key == "config-control") continue;  // see keep_config_control()
        const auto is_it = [&](const Kept& kept) { return kept.key == key || kept.older == key; };
        if (std::ranges::none_of(all, is_it)) all.push_back({key});
    }
    return all;
}

std::vector<ConfigNode*> subnets_of(ConfigNode& dhcp, Family family) {
    std::vector<ConfigNode*> subnets;
    const auto add_from = [&](ConfigNode& parent) {
        for (ConfigNode& subnet : parent.items(numbered("subnet", family))) {
            if (subnet.kind == NodeKind::Map) subnets.push_back(&subnet);
        }
    };
    add_from(dhcp);
    std::ranges::for_each(dhcp.items("shared-networks"), add_from);
    return subnets;
}

/// The id 0 means none.
bool has_id(const ConfigNode& subnet) {
    const ConfigNode* id = subnet.find("id");
    return id != nullptr && id->kind != NodeKind::Null && integer_of(*id) != 0;
}

void set_id(ConfigNode& subnet, std::int64_t id) {
    subnet.set("id", {NodeKind::Plain, subnet.origin, std::to_string(id)});
}

/// `as_written`: with the address that tells subnets of one prefix apart.
std::string prefix_of(const ConfigNode& subnet, bool as_written = false) {
    const std::string text(subnet.text_at("subnet"));
    const auto prefix = network_of(text);
    if (!prefix) return "";
    return Prefix{as_written ? *written_address_of(text) : prefix->address, prefix->length}.text();
}

/// False if a subnet would get the id of an unrelated one, and with it that one's leases.
bool may_number_by_position(const std::vector<ConfigNode*>& subnets, const Config& in_use,
                            const IsUsedSubnetId& is_used) {
    for (std::uint32_t id = 1; is_used && id <= subnets.size(); ++id) {
        const Subnet* old = in_use.subnet(id);
        const auto prefix = network_of(std::string(subnets[id - 1]->text_at("subnet")));
        const bool is_resized =
            old != nullptr && prefix &&
            (old->prefix.contains(prefix->address) || prefix->contains(old->prefix.address));
        if (!is_resized && (old != nullptr || is_used(in_use.family, id))) return false;
    }
    return true;
}

/// Would one of the section's HTTP sockets listen where the control agent does?
bool replaces_agent(const ConfigNode& dhcp, const ConfigNode& agent) {
    const ControlSocketConfig usual;
    const std::string port = std::to_string(usual.port), address = usual.address.text();
    const auto value = [](const ConfigNode& map, std::string_view key, std::string_view standard) {
        return map.has(key) ? map.text_at(key) : standard;
    };
    const auto collides = [&](const ConfigNode& socket) {
        if (!socket.has("socket-type") || socket.has("socket-name")) return false;
        const std::string_view own = value(socket, "socket-address", address),
                               its = value(agent, "http-host", address);
        const auto is_any = [](std::string_view one) { return one == "0.0.0.0" || one == "::"; };
        return value(socket, "socket-port", port) == value(agent, "http-port", port) &&
               (own == its || is_any(own) || is_any(its));
    };
    return std::ranges::any_of(dhcp.items("control-sockets"), collides) ||
           (dhcp.has("control-socket") && collides(*dhcp.find("control-socket")));
}

bool has_ddns_file(const ConfigNode& dhcp) {
    const ConfigNode* client = dhcp.find("dhcp-ddns");
    return client != nullptr && !client->text_at("config-file").empty();
}

}  // namespace

void keep_settings(ConfigNode& sent, const ConfigNode& in_use) {
    const auto is_sent = [&](const auto& stands_in) {
        return std::ranges::any_of(
            std::array{sent.find("Dhcp4"), sent.find("Dhcp6")},
            [&](const ConfigNode* dhcp) { return dhcp != nullptr && stands_in(*dhcp); });
    };
    // A shared setting in a section that was sent also replaces the one in the other section.
    std::vector<Kept> replaced;
    for (const Kept& kept : kept_settings()) {
        const auto has_it = [&](const ConfigNode& dhcp) { return kept.stands_in(dhcp); };
        if (kept.shared && is_sent(has_it)) replaced.push_back(kept);
    }
    // A config-file that was sent replaces the zones in use, wherever they come from.
    const bool sends_ddns_file = is_sent(has_ddns_file);
    if (!sends_ddns_file && !sent.has("DhcpDdns") && in_use.has("DhcpDdns")) {
        sent.set("DhcpDdns", *in_use.find("DhcpDdns"));
    }
    const ConfigNode* agent = sent.has("Control-agent") ? nullptr : in_use.find("Control-agent");
    for (const std::string_view name : {"Dhcp4", "Dhcp6"}) {
        const ConfigNode* old = in_use.find(name);
        if (old == nullptr) continue;
        if (!sent.has(name)) {
            ConfigNode& copy = sent.set(name, *old);
            for (const Kept& kept : replaced) {
                copy.erase(kept.key);
                copy.erase(kept.older);
            }
            if (sends_ddns_file && has_ddns_file(copy))
                copy.find("dhcp-ddns")->erase("config-file");
            continue;
        }
        ConfigNode& dhcp = *sent.find(name);
        for (const Kept& kept : kept_settings()) {
            if (kept.stands_in(dhcp) || std::ranges::count(replaced, kept.key, &Kept::key) > 0) {
                continue;
            }
            for (const std::string_view key : {kept.key, kept.older}) {
                if (old->has(key)) dhcp.set(key, *old->find(key));
            }
        }
        if (agent != nullptr && replaces_agent(dhcp, *agent)) agent = nullptr;
    }
    if (agent != nullptr) sent.set("Control-agent", *agent);
}

void keep_config_control(ConfigNode& sent, const ConfigNode& in_use) {
    for (const std::string_view key : {"config-control", "server-tag"}) {
        if (!sent.has(key) && in_use.has(key)) sent.set(key, *in_use.find(key));
    }
}

void keep_ids(ConfigNode& dhcp, const Config& in_use, const IsUsedSubnetId& is_used) {
    std::map<std::string, std::int64_t> known;
    std::set<std::int64_t> taken;
    for (const Subnet& subnet : in_use.subnets) known.emplace(subnet.written_text(), subnet.id);
    for (const Subnet& subnet : in_use.subnets) known.emplace(subnet.prefix.text(), subnet.id);
    std::vector<ConfigNode*> without_id;
    for (ConfigNode* subnet : subnets_of(dhcp, in_use.family)) {
        if (!has_id(*subnet)) {
            without_id.push_back(subnet);
        } else if (const auto id = integer_of(*subnet->find("id"))) {
            taken.insert(*id);
        }
    }
    const auto is_known = [&](ConfigNode* subnet) { return known.contains(prefix_of(*subnet)); };
    if (taken.empty() && std::ranges::none_of(without_id, is_known) &&
        may_number_by_position(without_id, in_use, is_used)) {
        return;
    }
    for (const bool as_written : {true, false}) {
        std::erase_if(without_id, [&](ConfigNode* subnet) {
            const auto own = known.find(prefix_of(*subnet, as_written));
            if (own == known.end() || !taken.insert(own->second).second) return false;
            set_id(*subnet, own->second);
            return true;
        });
    }
    for (const Subnet& subnet : in_use.subnets) taken.insert(subnet.id);
    std::int64_t next = 1;
    for (ConfigNode* subnet : without_id) {
        while (taken.contains(next) ||
               (is_used && is_used(in_use.family, static_cast<std::uint32_t>(next)))) {
            ++next;
        }
        set_id(*subnet, next++);
    }
}

}  // namespace leasehold
