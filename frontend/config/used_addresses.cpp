// Keeps the addresses out of pools that no client can use, and those that the configuration gives
// to a router, a relay or a server, or that this host has (promise P12). Such an address easily
// ends up in a pool, and a client that gets it takes the network down.

#include <algorithm>
#include <span>

#include "codec/option_defs.h"
#include "config/document/value.h"
#include "config/readers.h"
#include "domain/clients/subnet_ends.h"
#include "domain/overlap.h"

namespace leasehold {
namespace {

using AddressUsers = std::map<Ip, AddressUser>;

/// These keywords describe clients, so most addresses below them belong to no other host.
constexpr std::string_view kAboutClients[] = {"subnet4", "subnet6", "shared-networks",
                                              "reservations", "client-classes"};
/// The exceptions: what clients are told, such as the address of a boot server in an option's text.
constexpr std::string_view kToldToClients[] = {"data", "boot-file-name", "server-hostname"};
constexpr std::string_view kFreeText[] = {"user-context", "comment", "password"};

/// The addresses in a text such as a URL or "192.0.2.7:5432", but not those of prefixes.
std::vector<Ip> addresses_in_text(std::string_view text) {
    constexpr std::string_view kOfAddress = "0123456789abcdefABCDEF.:";
    std::vector<Ip> addresses;
    for (std::size_t at = text.find_first_of(kOfAddress); at < text.size();) {
        const std::size_t end = std::min(text.find_first_not_of(kOfAddress, at), text.size());
        const std::string_view word = text.substr(at, end - at), rest = text.substr(end);
        at = text.find_first_of(kOfAddress, end);
        const bool is_prefix =
            rest.size() > 1 && rest[0] == '/' && rest[1] >= '0' && rest[1] <= '9';
        if (is_prefix || word.find_first_of(".:") == std::string_view::npos) continue;
        const auto address =
            Ip::from_text(word.contains('.') ? word.substr(0, word.find(':')) : word);
        if (address) addresses.push_back(*address);
    }
    return addresses;
}

std::vector<Ip> addresses_in_data(ByteView data, std::size_t size) {
    std::vector<Ip> addresses;
    for (; data.size() >= size; data = data.subspan(size)) {
        addresses.push_back(Ip::from_bytes(data.first(size)).value());
    }
    return addresses;
}

/// RFC 3442: each route is a prefix length, the significant octets of its prefix, and a router.
std::vector<Ip> routers_of_routes(ByteView data) {
    std::vector<Ip> routers;
    for (Reader reader(data); reader.remaining() > 0;) {
        reader.bytes((reader.u8() + 7U) / 8U);
        const Ip router = Ip::v4(reader.u32());
        if (!reader.ok()) break;
        routers.push_back(router);
    }
    return routers;
}

/// Collects the hosts that a configuration names. Of an address's roles, the first in AddressUser
/// counts.
class NamedHosts {
  public:
    explicit NamedHosts(const Config& config) : config_(config) {}

    void add(const Ip& address, AddressUser user) {
        AddressUser& known = users_.emplace(address, user).first->second;
        known = std::min(known, user);
    }

    /// For anything that has options and a `next-server`.
    void add_scope(const auto& scope) {
        add_options(scope.options);
        if (!scope.next_server.is_unspecified()) add(scope.next_server, AddressUser::Server);
    }

    void add_options(const OptionSet& options) {
        for (const OptionValue& option : options) {
            if (option.enterprise == 0 && !option.data.empty()) add_option(option);
        }
    }

    /// Finds the addresses in the texts of the tree, such as a database's `host` or a peer's `url`.
    void add_texts(const ConfigNode& node, bool is_about_clients = false) {
        if (!is_about_clients) {
            for (const Ip& address : addresses_in_text(node.text))
                add(address, AddressUser::Server);
        }
        for (std::size_t i = 0; i < node.children.size(); ++i) {
            const std::string_view key = node.keys.empty() ? std::string_view() : node.keys[i];
            if (std::ranges::contains(kFreeText, key)) continue;
            if (key == "shared-addresses") add_shared(node.children[i]);
            add_texts(node.children[i], is_about_clients
                                            ? !std::ranges::contains(kToldToClients, key)
                                            : std::ranges::contains(kAboutClients, key));
        }
    }

    const AddressUsers& users() const { return users_; }

  private:
    /// Unlike other texts, these name a host with the length of its network.
    void add_shared(const ConfigNode& list) {
        for (const ConfigNode& entry : list.children) {
            for (const Ip& address : addresses_in_text(entry.text.substr(0, entry.text.find('/'))))
                add(address, AddressUser::Server);
        }
    }

    void add_option(const OptionValue& option) {
        const bool is_v4 = config_.family == Family::V4;
        const auto def =
            config_.option_schema.find(is_v4 ? kOptionSpace4 : kOptionSpace6, option.code);
        if (!def || !def->encapsulates.empty()) return;
        std::vector<Ip> addresses;
        if (def->type == OptionType::Ipv4Address) addresses = addresses_in_data(option.data, 4);
        if (def->type == OptionType::Ipv6Address) addresses = addresses_in_data(option.data, 16);
        const bool has_routes = def->type == OptionType::ClasslessStaticRoute;
        if (has_routes) addresses = routers_of_routes(option.data);
        const bool routes = has_routes || (is_v4 && option.code == option4::kRouters);
        for (const Ip& address : addresses) {
            add(address, routes ? AddressUser::Router : AddressUser::Server);
        }
    }

    const Config& config_;
    AddressUsers users_;
};

AddressUsers hosts_named_in(const Section& file, const HostFacts& host, const Config& config) {
    NamedHosts hosts(config);
    for (const Ip& address : host.own_addresses()) hosts.add(address, AddressUser::ThisHost);
    hosts.add_options(config.options);
    for (const SharedNetwork& network : config.shared_networks) hosts.add_options(network.options);
    for (const Subnet& subnet : config.subnets) {
        hosts.add_scope(subnet);
        for (const Ip& relay : subnet.relay_addresses) hosts.add(relay, AddressUser::Relay);
        for (const Pool& pool : subnet.pools) hosts.add_options(pool.options);
        for (const Pool& pool : subnet.pd_pools) hosts.add_options(pool.options);
    }
    for (const ClientClass& each : config.client_classes) hosts.add_scope(each);
    for (const Reservation& each : config.reservations.all()) hosts.add_scope(each);
    hosts.add_texts(file.node());
    return hosts.users();
}

auto hosts_in(const AddressUsers& hosts, const IpRange& range) {
    return std::ranges::subrange(hosts.lower_bound(range.first), hosts.upper_bound(range.last));
}

/// Pools are often written as the whole subnet.
void trim_pools(Subnet& subnet) {
    for (Pool& pool : subnet.pools) {
        IpRange& range = pool.range;
        if (range.size() > 1 && is_unusable_end(subnet.prefix, range.first)) {
            range.first = range.first.plus(1);
        }
        if (!is_unusable_end(subnet.prefix, range.last)) continue;
        if (range.size() > 1) {
            range.last = pool.at(range.size() - 2);
        } else {
            subnet.reserved.add(range.last);
        }
    }
}

}  // namespace

std::vector<Ip> routers_in(const OptionSet& options, Family family) {
    std::vector<Ip> routers;
    if (family == Family::V6) return routers;
    for (const OptionValue& option : options) {
        if (option.enterprise != 0 || option.code != option4::kRouters) continue;
        routers.append_range(addresses_in_data(option.data, 4));
    }
    return routers;
}

void leave_out_unusable_addresses(Config& config) {
    for (Subnet& subnet : config.subnets) trim_pools(subnet);
}

void leave_out_used_addresses(const Section& file, const Section& dhcp, const HostFacts& host,
                              Config& config) {
    const AddressUsers hosts = hosts_named_in(file, host, config);
    const std::string subnets = numbered("subnet", config.family);
    for (Subnet& subnet : config.subnets) {
        const auto leave_out = [&](const Ip& unit, const Ip& address, AddressUser user) {
            subnet.used.emplace(unit, user);
            if (subnet.reserved.contains(unit)) return;
            subnet.reserved.add(unit);
            const std::string whose(describe(user));
            dhcp.problems().note_once(
                "used addresses " + whose, dhcp.origin(subnets), dhcp.path(subnets),
                "a pool of subnet " + std::to_string(subnet.id) + " has " + address.text() +
                    ", which is " + whose + ": a client gets it only by a reservation");
        };
        const IpRange all{subnet.prefix.first(), subnet.prefix.last()};
        for (const auto& [address, user] : hosts_in(hosts, all)) {
            subnet.used.emplace(address, user);
            if (subnet.pool_of(address) != nullptr) leave_out(address, address, user);
        }
        for (const Pool& pool : subnet.pd_pools) {
            for (const auto& [address, user] : hosts_in(hosts, pool.range)) {
                // A delegated prefix may leave the router's own link out (RFC 6603).
                const ExcludedLink* near = link_near(subnet.excluded_links, address);
                const Ip unit = first_of_network(address, pool.length());
                const bool is_excluded =
                    (near != nullptr && near->link.contains(address)) ||
                    (pool.excluded &&
                     excluded_around(unit, pool.length(), *pool.excluded).contains(address));
                if (!is_excluded) leave_out(unit, address, user);
            }
        }
    }
}

}  // namespace leasehold
