#include "store/revisions/admission.h"

#include <algorithm>
#include <format>

#include "base/text.h"
#include "config/document/value.h"

namespace leasehold {
namespace {

/// The class's name and test, followed by those of the classes that its test names.
std::string class_with_tests(const std::string& name, const ClassNodes& classes) {
    std::string text;
    std::vector<std::string> names{name};
    for (std::size_t i = 0; i < names.size(); ++i) {
        text += names[i] + '\n';
        const auto found = classes.find(names[i]);
        if (found == classes.end()) continue;
        const std::string test = std::format("{}{}", found->second->text_at("test"),
                                             found->second->text_at("template-test"));
        text += test + '\n';
        if (!test.contains("member")) continue;
        // An expression quotes the name of a class, so every second piece may be one.
        bool is_quoted = false;
        for (const std::string_view piece : split(test, '\'')) {
            if (is_quoted && classes.contains(piece) && !std::ranges::contains(names, piece))
                names.emplace_back(piece);
            is_quoted = !is_quoted;
        }
    }
    return text;
}

void add_guard(SubnetAdmission& admission, const ConfigNode& node, std::optional<IpRange> pool,
               const ClassNodes& classes) {
    ClassGuard guard{pool, {}};
    const auto add = [&](std::string_view name) {
        if (!name.empty()) guard.classes.insert(class_with_tests(std::string(name), classes));
    };
    add(node.text_at("client-class"));
    for (const ConfigNode& name : node.items("client-classes")) add(name.text);
    const bool admits_all = guard.classes.empty() || guard.classes.contains("ALL\n");
    if (!admits_all) admission.guards.push_back(std::move(guard));
}

std::set<std::string> selectors_in(const ConfigNode& node, const ConfigNode& subnet) {
    std::set<std::string> selectors;
    for (const std::string_view key : {"interface", "interface-id"}) {
        if (!node.text_at(key).empty())
            selectors.insert(std::format("{} {}", key, node.text_at(key)));
    }
    const ConfigNode* relay = node.find("relay");
    if (relay == nullptr) return selectors;
    const auto prefix = network_of(std::string(subnet.text_at("subnet")));
    const auto add = [&](std::string_view text) {
        // A relay inside the prefix selects the subnet without being named.
        const auto address = Ip::from_text(text);
        if (address && prefix && !prefix->contains(*address)) selectors.insert(address->text());
    };
    add(relay->text_at("ip-address"));
    for (const ConfigNode& address : relay->items("ip-addresses")) add(address.text);
    return selectors;
}

/// Follows the loader (config/reservations.cpp).
CountedHosts counted_hosts(const ConfigNode& subnet, const ConfigNode* network,
                           const FindGlobal& global) {
    const auto inherited = [&](std::string_view key) {
        const ConfigNode* value = subnet.find(key);
        if (value == nullptr && network != nullptr) value = network->find(key);
        return value != nullptr ? value : global(key);
    };
    CountedHosts hosts;
    if (const ConfigNode* mode = inherited("reservation-mode")) {
        hosts.global = mode->text == "global";
        hosts.own = mode->text == "all" || mode->text == "out-of-pool";
    }
    if (const ConfigNode* flag = inherited("reservations-global"))
        hosts.global = boolean_of(*flag).value_or(hosts.global);
    if (const ConfigNode* flag = inherited("reservations-in-subnet"))
        hosts.own = boolean_of(*flag).value_or(hosts.own);
    if (const ConfigNode* types = global("host-reservation-identifiers")) {
        hosts.types.emplace();
        for (const ConfigNode& type : types->children) hosts.types->insert(type.text);
        if (hosts.types->contains("auto")) hosts.types.reset();
    } else {
        hosts.types =
            std::set<std::string, std::less<>>{"circuit-id", "client-id", "duid", "hw-address"};
    }
    return hosts;
}

}  // namespace

bool CountedHosts::has(std::string_view identifier, bool is_global) const {
    return (is_global ? global : own) &&
           (!types || types->contains(identifier.substr(0, identifier.find('='))));
}

std::string drop_tests(const ClassNodes& classes) {
    const auto found = classes.find("DROP");
    const bool has_test = found != classes.end() && (!found->second->text_at("test").empty() ||
                                                     found->second->has("template-test"));
    return has_test ? class_with_tests("DROP", classes) : "";
}

SubnetAdmission read_admission(const ConfigNode& subnet, const ConfigNode* network,
                               const ClassNodes& classes, const FindGlobal& global) {
    SubnetAdmission admission{.selectors = selectors_in(subnet, subnet),
                              .hosts = counted_hosts(subnet, network, global)};
    add_guard(admission, subnet, std::nullopt, classes);
    if (network != nullptr) {
        admission.is_in_network = true;
        admission.network_selectors = selectors_in(*network, subnet);
        add_guard(admission, *network, std::nullopt, classes);
    }
    for (const ConfigNode& pool : subnet.items("pools")) {
        if (const auto range = pool_range(std::string(pool.text_at("pool"))))
            add_guard(admission, pool, *range, classes);
    }
    for (const ConfigNode& pool : subnet.items("pd-pools")) {
        const auto space =
            network_of(std::format("{}/{}", pool.text_at("prefix"), pool.text_at("prefix-len")));
        if (space) add_guard(admission, pool, IpRange{space->first(), space->last()}, classes);
    }
    return admission;
}

bool loses_selector(const SubnetAdmission& before, const SubnetAdmission& after) {
    const auto is_lost = [&](const std::string& selector) {
        return !after.selectors.contains(selector) && !after.network_selectors.contains(selector);
    };
    // Stork edits a shared network by deleting it and adding it again, so leaving one is no loss.
    return std::ranges::any_of(before.selectors, is_lost) ||
           (after.is_in_network && std::ranges::any_of(before.network_selectors, is_lost));
}

bool has_stricter_guard(const SubnetAdmission& before, const SubnetAdmission& after,
                        const std::optional<Ip>& address) {
    const auto applies = [&](const ClassGuard& guard) {
        return !guard.pool || (address && guard.pool->contains(*address));
    };
    return std::ranges::any_of(after.guards, [&](const ClassGuard& now) {
        return applies(now) && std::ranges::none_of(before.guards, [&](const ClassGuard& old) {
                   return applies(old) && std::ranges::includes(now.classes, old.classes);
               });
    });
}

}  // namespace leasehold
