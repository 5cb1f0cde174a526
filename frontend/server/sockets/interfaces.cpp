#include "server/sockets/interfaces.h"

#include <algorithm>
#include <utility>

#include "server/sockets/short_list.h"
#include "server/sockets/socket_address.h"

namespace leasehold {

namespace {

const std::string kKeyword = "interfaces-config.interfaces";

std::string list_of(std::span<const Interface> all) {
    ShortList list;
    for (const Interface& have : all) {
        list.add([&] {
            std::string text = have.name;
            for (const Ip& address : have.addresses) text += "/" + address.text();
            return text;
        });
    }
    return list.text("none");
}

bool is_of_star(const Interface& have) {
    return have.up && !have.loopback && (!have.addresses.empty() || have.settles);
}

/// Interfaces in the order in which they were first chosen.
class Chosen {
  public:
    /// Adds addresses to those that were chosen of this interface before.
    void add(const Interface& have, std::span<const Ip> addresses) {
        const auto [place, is_new] = places_.try_emplace(have.name, all_.size());
        if (is_new) all_.emplace_back(have).addresses.clear();
        std::vector<Ip>& own = all_[place->second].addresses;
        for (const Ip& address : addresses) {
            if (std::ranges::find(own, address) == own.end()) own.push_back(address);
        }
    }
    std::vector<Interface> take() { return std::move(all_); }

  private:
    std::vector<Interface> all_;
    std::map<std::string, std::size_t> places_;
};

}  // namespace

InterfacesByName by_name(std::span<const Interface> interfaces) {
    InterfacesByName named;
    for (const Interface& one : interfaces) named.emplace(one.name, &one);
    return named;
}

Result<std::vector<Interface>> choose_interfaces(std::span<const Interface> all,
                                                 std::span<const InterfaceChoice> choices) {
    return choose_interfaces(all, by_name(all), choices);
}

Result<std::vector<Interface>> choose_interfaces(std::span<const Interface> all,
                                                 const InterfacesByName& named,
                                                 std::span<const InterfaceChoice> choices) {
    Chosen chosen;
    for (const InterfaceChoice& choice : choices) {
        if (choice.name == "*") {
            for (const Interface& have : all) {
                if (is_of_star(have)) chosen.add(have, have.addresses);
            }
            continue;
        }
        const auto found = named.find(choice.name);
        if (found == named.end() && choice.is_remembered) {
            Interface missing;
            missing.name = choice.name;
            chosen.add(missing, {});
            continue;
        }
        if (found == named.end()) {
            return fail(kKeyword + ": this host has no interface \"" + choice.name +
                        "\"; there are: " + list_of(all));
        }
        const Interface& have = *found->second;
        if (!choice.address) {
            chosen.add(have, have.addresses);
            continue;
        }
        if (std::ranges::count(have.addresses, *choice.address) == 0) {
            if (std::ranges::count(have.tentative, *choice.address) == 0) {
                return fail(kKeyword + ": " + choice.name + " has no address " +
                            choice.address->text() + "; there are: " + list_of(all));
            }
            chosen.add(have, {});
            continue;
        }
        std::vector<Ip> addresses = have.addresses;
        std::erase_if(addresses, [&](const Ip& address) {
            return address != *choice.address && !is_link_local(address);
        });
        chosen.add(have, addresses);
    }
    return chosen.take();
}

bool starts_without_interfaces(const InterfacesConfig& config) {
    return std::ranges::all_of(config.choices, &InterfaceChoice::is_remembered);
}

std::vector<Interface> gossip_interfaces(std::span<const Interface> all) {
    const std::vector<InterfaceChoice> star{{"*", std::nullopt}};
    std::vector<Interface> found = choose_interfaces(all, star).value_or(std::vector<Interface>{});
    if (!found.empty()) return found;
    for (const Interface& have : all) {
        if (have.loopback) found.push_back(have);
    }
    return found;
}

std::vector<Ip> ips_of(std::span<const Interface> interfaces) {
    std::vector<Ip> ips;
    for (const Interface& one : interfaces) {
        ips.insert(ips.end(), one.addresses.begin(), one.addresses.end());
    }
    return ips;
}

}  // namespace leasehold
