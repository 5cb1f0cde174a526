#include "config/objects/mistakes.h"

#include <algorithm>
#include <format>
#include <map>
#include <set>

#include "base/loopback.h"
#include "base/text.h"
#include "codec/option_defs6.h"
#include "config/document/value.h"
#include "config/objects/names.h"
#include "config/readers.h"
#include "domain/clients/subnet_ends.h"
#include "domain/config.h"
#include "domain/configs.h"

namespace leasehold {
namespace {

constexpr std::uint16_t kClasslessRoutesOption = 121;

/// RFC 3442: (length[1] the significant octets of the destination router[4])*
bool has_default_route(const Bytes& routes) {
    for (std::size_t at = 0; at < routes.size(); at += 5U + ((routes[at] + 7U) / 8U)) {
        if (routes[at] == 0) return true;
    }
    return false;
}

/// The values of an option that apply somewhere in the subnet: those of its pools, that of the
/// narrowest other scope, and any with never-send.
std::vector<const OptionValue*> values_for(const Config& config, const Subnet& subnet,
                                           std::uint16_t code) {
    std::vector<const OptionValue*> values;
    const auto add = [&](const OptionSet& options, bool is_overridden) {
        for (const OptionValue& option : options) {
            if (option.enterprise == 0 && option.code == code &&
                (option.never_send || !is_overridden))
                values.push_back(&option);
        }
    };
    add(subnet.options, false);
    if (const SharedNetwork* network = config.network_of(subnet))
        add(network->options, !values.empty());
    add(config.options, !values.empty());
    for (const Pool& pool : subnet.pools) add(pool.options, false);
    return values;
}

/// The addresses in the values of an option.
std::vector<Ip> addresses_for(const Config& config, const Subnet& subnet, std::uint16_t code) {
    const std::size_t size = subnet.prefix.address.bytes().size();
    std::vector<Ip> addresses;
    for (const OptionValue* option : values_for(config, subnet, code)) {
        if (option->never_send) return {};
        for (std::size_t at = 0; at + size <= option->data.size(); at += size)
            addresses.push_back(Ip::from_bytes({option->data.data() + at, size}).value());
    }
    return addresses;
}

/// The prefix of a subnet, or one of its pools of prefixes.
struct SubnetRange {
    IpRange range;
    const Subnet* subnet;
};

/// Kea lets subnets share a prefix if something else tells their clients apart.
bool are_told_apart(const Subnet& one, const Subnet& other) {
    const auto selection = [](const Subnet& subnet) {
        return std::tie(subnet.relay_addresses, subnet.interface, subnet.interface_id,
                        subnet.classes, subnet.network_classes);
    };
    return one.prefix == other.prefix && selection(one) != selection(other);
}

class MistakeFinder {
  public:
    explicit MistakeFinder(const Config& config, bool repeats_notes = true)
        : config_(config), repeats_notes_(repeats_notes) {
        for (const ClientClass& one : config.client_classes) add_routers(one.options, of_classes_);
    }

    void check_mask_and_name_servers(const Subnet& subnet) {
        const bool v4 = config_.family == Family::V4;
        const ObjectKey key = subnet_key(config_.family, subnet.id);
        const auto servers =
            addresses_for(config_, subnet, v4 ? option4::kDomainNameServers : option6::kDnsServers);
        if (const auto found = std::ranges::find_if(servers, is_loopback); found != servers.end()) {
            warn(key, "the name server " + found->text() +
                          " is a loopback address, so each client would ask itself. Give the "
                          "server's address on the network");
        }
        if (!v4) return;
        const Ip own =
            first_of_network(Ip::from_text("255.255.255.255").value(), subnet.prefix.length);
        for (const Ip& mask : addresses_for(config_, subnet, option4::kSubnetMask)) {
            if (mask == own) continue;
            warn(key, "the subnet-mask " + mask.text() +
                          " has no effect, because clients get that of " + subnet.text() +
                          ". Correct the prefix, or remove the option");
            break;
        }
    }

    void check_routers(const Subnet& subnet) {
        if (config_.family == Family::V6 ||
            std::ranges::count(config_.flexible_options, option4::kRouters, &FlexibleOption::code) >
                0) {
            return;
        }
        if (std::ranges::any_of(values_for(config_, subnet, option4::kRouters),
                                &OptionValue::never_send))
            return;
        const ObjectKey key = subnet_key(config_.family, subnet.id);
        const auto routes = values_for(config_, subnet, kClasslessRoutesOption);
        if (!routes.empty() && std::ranges::none_of(routes, &OptionValue::never_send)) {
            if (!std::ranges::all_of(routes, has_default_route, &OptionValue::data))
                warn(key, "option 121 of " + subnet.text() +
                              " has no default route, and makes clients ignore the option "
                              "'routers'. Add a route to 0.0.0.0/0");
            return;
        }
        const std::set<Ip>& routers = routers_of(subnet);
        const auto outside = std::ranges::find_if(
            routers, [&](const Ip& router) { return !subnet.prefix.contains(router); });
        const auto unusable = std::ranges::find_if(
            routers, [&](const Ip& router) { return is_unusable_end(subnet.prefix, router); });
        if (routers.empty()) {
            warn(key, subnet.text() +
                          " has no router, so its clients cannot reach other networks. Set the "
                          "option 'routers'");
        } else if (outside != routers.end()) {
            warn(key, "the router " + outside->text() + " is outside " + subnet.text() +
                          ", so clients may not reach it. Give the subnet a router of its own");
        } else if (unusable != routers.end()) {
            warn(key, "the router " + describe_unusable(*unusable, subnet.prefix) +
                          ". Correct the option 'routers'");
        }
    }

    /// Warns once of each range that lies in an earlier one, if either subnet passes the test.
    void check_overlaps(std::vector<SubnetRange> ranges, bool are_delegated,
                        const Config::SubnetTest& test) {
        std::ranges::stable_sort(ranges, [](const SubnetRange& left, const SubnetRange& right) {
            return std::tie(left.range.first, right.range.last) <
                   std::tie(right.range.first, left.range.last);
        });
        std::vector<SubnetRange> around;
        for (const SubnetRange& inner : ranges) {
            while (!around.empty() && around.back().range.last < inner.range.first)
                around.pop_back();
            const Subnet& subnet = *inner.subnet;
            const auto outer = std::ranges::find_if(around, [&](const SubnetRange& one) {
                return (test(*one.subnet) || test(subnet)) && !are_told_apart(*one.subnet, subnet);
            });
            if (outer != around.end()) {
                warn(subnet_key(config_.family, subnet.id),
                     are_delegated
                         ? std::format("a pd-pool of {} overlaps one of subnet {}, so routers on "
                                       "either link get prefixes from it. Check both pools",
                                       subnet.text(), outer->subnet->id)
                         : std::format("{} overlaps subnet {} ({}), so clients may get addresses "
                                       "of the wrong network. Check both prefix lengths",
                                       subnet.text(), outer->subnet->id, outer->subnet->text()));
            }
            around.push_back(inner);
        }
    }

    /// Checks the subnets that pass the test, and the reservations that do or lie in such a subnet.
    void check(const Config::SubnetTest& is_affected,
               const std::function<bool(const Reservation&)>& is_changed) {
        std::vector<SubnetRange> links, delegated;
        for (const Subnet& subnet : config_.subnets) {
            if (is_affected(subnet)) {
                check_routers(subnet);
                check_mask_and_name_servers(subnet);
            }
            links.push_back({{subnet.prefix.first(), subnet.prefix.last()}, &subnet});
            for (const Pool& pool : subnet.pd_pools) delegated.push_back({pool.range, &subnet});
        }
        check_overlaps(std::move(links), /*are_delegated=*/false, is_affected);
        check_overlaps(std::move(delegated), /*are_delegated=*/true, is_affected);
        for (const Reservation& host : config_.reservations.all()) {
            const bool has_changed = is_changed(host);
            if (has_changed) check_identifier(host);
            check_addresses(
                host, [&](const Subnet& subnet) { return has_changed || is_affected(subnet); });
        }
    }

    void check_identifier(const Reservation& host) {
        constexpr std::size_t kEthernet = 6, kEui64 = 8, kInfiniBand = 20;
        const std::size_t size = host.identifier.value.size();
        if (host.identifier.type == IdentifierType::HwAddress && size != kEthernet &&
            size != kEui64 && size != kInfiniBand) {
            warn(key_of(host), "the hardware address has " + counted(size, "octet") +
                                   ", but those of Ethernet and Wi-Fi have 6. Check it");
        }
    }

    /// Checks the reserved addresses that lie in a subnet which passes the test.
    void check_addresses(const Reservation& host, const Config::SubnetTest& test) {
        if (host.address) check_address(host, *host.address, test);
        for (const Prefix& prefix : host.prefixes) {
            if (prefix.first() == prefix.last()) check_address(host, prefix.address, test);
        }
    }

    ObjectKey key_of(const Reservation& host) const {
        return reservation_key(config_.family, host.subnet_id, host.identifier);
    }
    std::vector<std::string> take_warnings() { return std::move(warnings_); }

  private:
    void warn(const ObjectKey& key, const std::string& text) {
        warnings_.push_back(key.text() + ": " + text + ".");
    }

    /// False: the options name no router.
    bool add_routers(const OptionSet& options, std::set<Ip>& routers) const {
        const std::vector<Ip> more = routers_in(options, config_.family);
        routers.insert(more.begin(), more.end());
        return !more.empty();
    }

    /// The routers that its clients may get, by the precedence of domain/option_layers.h.
    const std::set<Ip>& routers_of(const Subnet& subnet) {
        const auto [place, is_new] = routers_.try_emplace(subnet.id);
        std::set<Ip>& routers = place->second;
        if (!is_new) return routers;
        bool pools_suffice = !subnet.pools.empty();
        for (const Pool& pool : subnet.pools) {
            if (!add_routers(pool.options, routers)) pools_suffice = false;
        }
        if (add_routers(subnet.options, routers) || pools_suffice) return routers;
        const SharedNetwork* network = config_.network_of(subnet);
        if (network != nullptr && add_routers(network->options, routers)) return routers;
        const auto first = of_classes_.lower_bound(subnet.prefix.first());
        const auto end = of_classes_.upper_bound(subnet.prefix.last());
        routers.insert(first, end);
        if (first == end) add_routers(config_.options, routers);
        return routers;
    }

    void check_address(const Reservation& host, const Ip& address, const Config::SubnetTest& test) {
        const Subnet* subnet = host.subnet_id == kGlobalReservations
                                   ? config_.subnet_of(address)
                                   : config_.subnet(host.subnet_id);
        if (subnet == nullptr || !test(*subnet)) return;
        const auto warn_of = [&](const char* role, const char* unless) {
            warn(key_of(host), address.text() + " is the " + role + " of " + subnet->text() +
                                   ". Reserve another address" + unless);
        };
        const auto used = subnet->used.find(address);
        if (is_unusable_end(subnet->prefix, address)) {
            if (!repeats_notes_ && host.subnet_id != kGlobalReservations) return;
            warn(key_of(host),
                 describe_unusable(address, subnet->prefix) + ". Reserve another address");
        } else if (routers_of(*subnet).contains(address)) {
            warn_of("router", ", unless this device is the router");
        } else if (used != subnet->used.end() && used->second == AddressUser::ThisHost) {
            warn_of("DHCP server", ", unless this device is that host");
        }
    }

    const Config& config_;
    bool repeats_notes_;
    std::set<Ip> of_classes_;
    std::map<std::uint32_t, std::set<Ip>> routers_;  ///< by subnet id
    std::vector<std::string> warnings_;
};

}  // namespace

std::vector<std::string> likely_mistakes(const Config& config, const ConfigObjects& changes) {
    const Family family = config.family;
    const auto changes_option = [&](std::string_view prefix) {
        return !objects_of(changes, family, ObjectKind::Option, prefix).empty();
    };
    const bool changes_global_routers = changes_option("dhcp4.3@") || changes_option("dhcp4.121@");
    const bool changes_mask_or_name_servers =
        changes_option("dhcp4.1@") || changes_option("dhcp4.6@") || changes_option("dhcp6.23@");
    MistakeFinder finder(config);
    std::set<std::uint32_t> affected;
    for (const Subnet& subnet : config.subnets) {
        const SharedNetwork* network = config.network_of(subnet);
        if (changes_global_routers || changes.contains(subnet_key(family, subnet.id)) ||
            (network != nullptr &&
             changes.contains({family, ObjectKind::Network, network->name}))) {
            affected.insert(subnet.id);
        } else if (changes_mask_or_name_servers) {
            finder.check_mask_and_name_servers(subnet);
        }
    }
    finder.check([&](const Subnet& subnet) { return affected.contains(subnet.id); },
                 [&](const Reservation& host) { return changes.contains(finder.key_of(host)); });
    return finder.take_warnings();
}

std::vector<std::string> likely_mistakes(const Configs& configs, bool repeats_notes) {
    std::vector<std::string> warnings;
    for (const Family family : configs.families()) {
        MistakeFinder finder(*configs.of(family), repeats_notes);
        finder.check([](const Subnet&) { return true; }, [](const Reservation&) { return true; });
        warnings.append_range(finder.take_warnings());
    }
    return warnings;
}

std::vector<std::string> likely_mistakes(const Config& config, const Reservation& host) {
    MistakeFinder finder(config);
    finder.check_identifier(host);
    finder.check_addresses(host, [](const Subnet&) { return true; });
    return finder.take_warnings();
}

}  // namespace leasehold
