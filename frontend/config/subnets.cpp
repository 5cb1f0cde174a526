#include <algorithm>
#include <map>
#include <tuple>

#include "base/text.h"
#include "codec/option_value.h"
#include "config/ddns.h"
#include "config/document/value.h"
#include "config/readers.h"
#include "domain/subnet_ids.h"

namespace leasehold {
namespace {

/// A subnet, and where its parts stand in the file.
struct Placed {
    Subnet subnet;
    Section section;
};

std::vector<Ip> read_relays(const Section& section) {
    std::vector<Ip> addresses;
    const auto relay = section.map("relay");
    if (!relay) return addresses;
    std::vector<Section::Item> items = relay->texts("ip-addresses");
    if (const auto one = relay->text("ip-address")) {
        items.push_back({*one, relay->origin("ip-address"), relay->path("ip-address")});
    }
    for (const auto& item : items) {
        const auto address = Ip::from_text(trimmed(item.text));
        if (address && is_of(*address, section.family())) {
            addresses.push_back(*address);
        } else {
            section.problems().error(item.origin, item.path,
                                     "expected " + numbered("an IPv", section.family()) +
                                         " address, got '" + item.text + "'");
        }
    }
    return addresses;
}

/// interface-id = "0x" octets in hexadecimal | any other text
Bytes read_interface_id(const Chain& chain) {
    const Section& from = chain.filler("interface-id");
    const std::string text = from.text("interface-id").value_or("");
    if (!text.starts_with("0x")) return to_bytes(as_bytes(text));
    auto octets = option_from_hex(text);
    if (octets) return std::move(*octets);
    from.error("interface-id", octets.error().message);
    return {};
}

/// The subnet's own dhcp-server-identifier, or that of its network, if one of the two has one; else
/// the server's.
void read_identifier(Subnet& subnet, const OptionSet& outer, const Config& config) {
    const auto named_in = [&](const OptionSet& options) {
        return configured_identifier(options, config.family);
    };
    subnet.configured_identifier = named_in(subnet.options);
    if (!subnet.configured_identifier) subnet.configured_identifier = named_in(outer);
    subnet.identifies_itself = subnet.configured_identifier.has_value();
    if (!subnet.identifies_itself) subnet.configured_identifier = named_in(config.options);
}

/// What the settings of one scope say, whether a subnet inherits them or not: so that all of them
/// are checked.
Subnet read_settings(const Chain& chain) {
    Subnet subnet;
    subnet.lifetimes = read_lifetimes(chain);
    if (chain.family() == Family::V6) {
        subnet.preferred = read_preferred(chain, subnet.lifetimes);
        subnet.interface_id = read_interface_id(chain);
    }
    subnet.renewal_times = read_renewal_times(chain);
    read_boot_fields(chain, subnet);
    read_switches(chain, subnet);
    subnet.hostnames = read_hostname_rules(chain);
    subnet.ddns = read_ddns_rules(chain);
    return subnet;
}

/// A shared network as its subnets see it.
struct PlacedNetwork {
    Section section;
    std::size_t index = 0;
    SharedNetwork network;
    ClassNames classes;
    std::vector<Ip> relay_addresses;
    /// The one of all that are bound to one; empty: none is yet.
    std::string interface;
    bool authoritative = false, match_client_id = true;
};

class SubnetReader {
  public:
    SubnetReader(const Section& dhcp, const OptionSchema& schema, const Config& config,
                 ReservationReader& reservations)
        : dhcp_(dhcp),
          schema_(schema),
          config_(config),
          reservations_(reservations),
          pools_(schema) {}

    /// `network`: nullptr for a subnet that stands alone.
    void read(const Section& section, PlacedNetwork* network) {
        auto subnet = read_subnet(section, network);
        if (!subnet) return;
        // Kea 2 takes 0 for no id, and firewalls have written it at every subnet.
        const auto id = section.integer("id");
        if (id == 0U || !section.has("id")) {
            dhcp_.problems().note_once(
                "subnet id", section.origin(), section.path(),
                std::string(id ? "the id 0 stands for none" : "has no 'id'") +
                    ": ids are counted from 1 in the order of the file, shared networks first, as "
                    "in Kea 2.x; give each subnet an id before the order changes");
        }
        subnet->id = ids_.of(id.value_or(0));
        reservations_.read(section, &*subnet);
        if (network != nullptr) network->network.subnet_ids.push_back(subnet->id);
        subnets_.push_back({std::move(*subnet), section});
    }

    /// All are read.
    std::vector<Placed>& finish() {
        pools_.check_units();
        return subnets_;
    }

  private:
    std::optional<Subnet> read_subnet(const Section& section, PlacedNetwork* network) {
        const Chain chain(network == nullptr
                              ? std::vector{&section, &dhcp_}
                              : std::vector<const Section*>{&section, &network->section, &dhcp_});
        Subnet subnet = read_settings(chain);
        const auto text = section.text("subnet");
        const auto prefix = network_of(text.value_or("0.0.0.0/0"));
        if (!text && !section.has("subnet")) section.error("", "a subnet needs 'subnet'");
        if (!prefix) section.error("subnet", prefix.error().message);
        const bool fits = prefix && is_of(prefix->address, section.family());
        if (prefix && text && !fits) {
            section.error("subnet", "expected " + numbered("an IPv", section.family()) + " prefix");
        }
        subnet.prefix = prefix.value_or(Prefix{});
        subnet.written_address = written_address_of(text.value_or("")).value_or(Ip());
        subnet.interface = section.text("interface").value_or("");
        subnet.relay_addresses = read_relays(section);
        subnet.options = read_options(section, schema_);
        subnet.relationship = read_relationship(chain, config_.high_availability);
        subnet.classes = read_guard(section);
        subnet.additional_classes = read_additional_classes(section);
        if (network == nullptr) {
            read_identifier(subnet, {}, config_);
        } else {
            join(section, *network, subnet);
        }
        const bool known = text && fits;
        pools_.read(section, known, subnet);
        read_pool_names(chain, subnet);
        if (!known) return std::nullopt;
        return subnet;
    }

    /// What a subnet has of its network, and what they must agree on: one link, one client.
    void join(const Section& section, PlacedNetwork& placed, Subnet& subnet) const {
        subnet.network = placed.index;
        subnet.network_classes = placed.classes;
        read_identifier(subnet, placed.network.options, config_);
        // Kea: relays that the subnet names itself count alone.
        if (subnet.relay_addresses.empty()) subnet.relay_addresses = placed.relay_addresses;
        if (subnet.interface.empty()) {
            subnet.interface = placed.section.text("interface").value_or("");
        }
        if (placed.interface.empty()) placed.interface = subnet.interface;
        if (!subnet.interface.empty() && subnet.interface != placed.interface) {
            section.error("interface", "expected the interface of its shared network, '" +
                                           placed.interface + "', got '" + subnet.interface + "'");
        }
        const auto must_agree = [&](std::string_view key, bool own, bool networks) {
            if (own == networks) return;
            section.error(key, std::string("expected what its shared network says, ") +
                                   (networks ? "true" : "false") +
                                   ": remove it here, or set it for the whole network");
        };
        must_agree("authoritative", subnet.authoritative, placed.authoritative);
        must_agree("match-client-id", subnet.match_client_id, placed.match_client_id);
    }

    const Section& dhcp_;
    const OptionSchema& schema_;
    const Config& config_;  ///< its options and high-availability are read
    ReservationReader& reservations_;
    PoolReader pools_;
    std::vector<Placed> subnets_;
    SubnetIds ids_;
};

PlacedNetwork read_network(const Section& section, const Section& dhcp,
                           const OptionSchema& schema) {
    PlacedNetwork placed{section, 0, {}, read_guard(section), read_relays(section), {}};
    const Subnet settings = read_settings(Chain({&section, &dhcp}));
    placed.authoritative = settings.authoritative;
    placed.match_client_id = settings.match_client_id;
    placed.interface = section.text("interface").value_or("");
    placed.network.name = section.text("name").value_or("");
    placed.network.options = read_options(section, schema);
    placed.network.additional_classes = read_additional_classes(section);
    if (placed.network.name.empty()) section.error("name", "a shared network needs a 'name'");
    return placed;
}

std::vector<SharedNetwork> read_networks(const Section& dhcp, const OptionSchema& schema,
                                         SubnetReader& reader) {
    std::vector<SharedNetwork> networks;
    std::map<std::string, Section> names;
    for (const Section& section : dhcp.list("shared-networks")) {
        PlacedNetwork placed = read_network(section, dhcp, schema);
        placed.index = networks.size();
        const std::string& name = placed.network.name;
        const auto [first, is_new] = names.emplace(name, section);
        if (!is_new && !name.empty()) {
            const Section& other = first->second;
            section.error("name", "the shared network at " +
                                      other.problems().place(other.origin("name")) +
                                      " has the name '" + name + "' too");
        }
        for (const Section& subnet : section.list(numbered("subnet", section.family()))) {
            reader.read(subnet, &placed);
        }
        networks.push_back(std::move(placed.network));
    }
    return networks;
}

void check_ids(const std::vector<Placed>& subnets) {
    std::map<std::uint32_t, const Section*> seen;
    for (const Placed& placed : subnets) {
        const auto [first, is_new] = seen.emplace(placed.subnet.id, &placed.section);
        if (is_new) continue;
        const Section& other = *first->second;
        placed.section.error("id", "the subnet at " + other.problems().place(other.origin("id")) +
                                       " has the id " + std::to_string(placed.subnet.id) + " too");
    }
}

/// As in Kea, subnets may hold each other (a wide one as a fallback), and several may have one
/// prefix if each is written with another address.
void check_prefixes(std::vector<Placed>& subnets) {
    const auto key = [](const Placed& placed) {
        const Subnet& subnet = placed.subnet;
        return std::tuple(subnet.prefix.first(), subnet.prefix.length, subnet.written_address);
    };
    std::ranges::stable_sort(subnets, {}, key);
    std::size_t widest = 0;  // of those that might hold the next
    for (std::size_t i = 1; i < subnets.size(); ++i) {
        const Section& section = subnets[i].section;
        const Prefix& prefix = subnets[i].subnet.prefix;
        const auto place = [&](std::size_t index) {
            const Section& other = subnets[index].section;
            return other.problems().place(other.origin("subnet"));
        };
        const Prefix& outer = subnets[widest].subnet.prefix;
        const std::string written = subnets[i].subnet.written_text();
        if (key(subnets[i]) == key(subnets[i - 1])) {
            section.error("subnet", written + " is the subnet at " + place(i - 1) + " already",
                          place(i - 1));
        } else if (prefix == subnets[i - 1].subnet.prefix) {
            subnets[i].subnet.shares_prefix = subnets[i - 1].subnet.shares_prefix = true;
            section.problems().note_once(
                "equal subnets", section.origin("subnet"), section.path("subnet"),
                written + " is the same network as the subnet at " + place(i - 1) +
                    ": 'relay', 'interface' or 'client-classes' must tell their clients apart, or "
                    "else the lower id serves them, as in Kea");
        } else if (outer.last() < prefix.first()) {
            widest = i;
        } else {
            section.problems().note_once(
                "overlapping subnets", section.origin("subnet"), section.path("subnet"),
                prefix.text() + " is inside " + outer.text() + " at " + place(widest) +
                    ": of subnets that hold a client's link the one with the lowest id that lets "
                    "it in serves it, as in Kea");
        }
    }
}

/// exclude-first-last-24: devices take these for the addresses of a network and of a broadcast,
/// whatever the netmask says.
void leave_out_ends(Subnet& subnet) {
    constexpr std::uint8_t kLongest = 24;
    if (subnet.prefix.length > kLongest) return;
    for (const Pool& pool : subnet.pools) {
        // 64 bits: the pool may end at 255.255.255.255.
        const std::uint64_t last = pool.range.last.number();
        for (std::uint64_t first = pool.range.first.number() & ~0xffU; first <= last;
             first += 256) {
            for (const std::uint64_t end : {first, first + 255}) {
                subnet.reserved.add(Ip::v4(static_cast<std::uint32_t>(end)));
            }
        }
    }
}

}  // namespace

void read_subnets(const Section& dhcp, const OptionSchema& schema, ReservationReader& reservations,
                  Config& config) {
    config.ddns = read_settings(Chain({&dhcp})).ddns;
    SubnetReader reader(dhcp, schema, config, reservations);
    config.shared_networks = read_networks(dhcp, schema, reader);
    for (const Section& section : dhcp.list(numbered("subnet", dhcp.family()))) {
        reader.read(section, nullptr);
    }
    std::vector<Placed>& subnets = reader.finish();
    check_ids(subnets);
    check_prefixes(subnets);
    for (Placed& placed : subnets) {
        if (config.compatibility.exclude_first_last_24) leave_out_ends(placed.subnet);
        read_subnet_tuning(placed.section, placed.subnet.id, schema, config);
        config.client_domains.insert(lower_case(placed.subnet.hostnames.suffix));
        for (const Pool& pool : placed.subnet.pools) {
            if (pool.hostnames) config.client_domains.insert(lower_case(pool.hostnames->suffix));
        }
        config.subnets.push_back(std::move(placed.subnet));
    }
    config.client_domains.erase("");
    std::ranges::stable_sort(config.subnets, {}, &Subnet::id);
    config.subnet_index = SubnetIndex(config.subnets);
}

}  // namespace leasehold
