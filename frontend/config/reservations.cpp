// reservations of the server and of subnets, and what says how they are looked up.

#include <algorithm>
#include <array>
#include <iterator>
#include <span>

#include "base/text.h"
#include "codec/option_value.h"
#include "config/readers.h"
#include "domain/clients/subnet_ends.h"

namespace leasehold {
namespace {

constexpr std::array kTypes4{IdentifierType::HwAddress, IdentifierType::Duid,
                             IdentifierType::CircuitId, IdentifierType::ClientId,
                             IdentifierType::FlexId};
constexpr std::array kTypes6{IdentifierType::HwAddress, IdentifierType::Duid,
                             IdentifierType::FlexId};
// RFC 2131 §2: chaddr; in DHCPv6 that of InfiniBand is whole.
constexpr std::size_t kHwAddressMax4 = 16, kHwAddressMax6 = 20;
constexpr std::size_t kOptionSizeMax = 255;  // of one option

/// By which clients of the family can be found; flex-id, the last, only if that is said.
std::span<const IdentifierType> types_of(Family family) {
    if (family == Family::V4) return kTypes4;
    return kTypes6;
}

std::string identifier_names(Family family) {
    std::string names;
    for (const IdentifierType type : types_of(family)) {
        if (!names.empty()) names += ", ";
        names += name_of(type);
    }
    return names;
}

Result<Bytes> identifier_value(IdentifierType type, Family family, const std::string& text) {
    const bool quoted = text.starts_with('\'');
    if (quoted && (type == IdentifierType::HwAddress || type == IdentifierType::Duid)) {
        return fail("expected hexadecimal digits, not a text in quotes");
    }
    auto value = option_from_hex(text);
    if (!value && type == IdentifierType::HwAddress) {
        return fail("expected a hardware address such as 1a:1b:1c:1d:1e:0f, got '" + text + "'");
    }
    if (!value) return value;
    const std::size_t hw_address_max = family == Family::V4 ? kHwAddressMax4 : kHwAddressMax6;
    const std::size_t size_max =
        type == IdentifierType::HwAddress ? hw_address_max : kOptionSizeMax;
    if (value->empty() || value->size() > size_max) {
        return fail("expected 1 to " + std::to_string(size_max) + " bytes, got " +
                    std::to_string(value->size()));
    }
    return value;
}

/// By what the host is found. Exactly one identifier is said.
std::optional<HostIdentifier> read_identifier(const Section& entry) {
    std::optional<HostIdentifier> identifier;
    std::string_view first;
    for (const IdentifierType type : types_of(entry.family())) {
        const std::string_view key = name_of(type);
        if (!entry.has(key)) continue;
        if (!first.empty()) {
            entry.error(key, "the host has '" + std::string(first) +
                                 "' already: it is found by one identifier");
            return std::nullopt;
        }
        first = key;
        const auto text = entry.text(key);
        if (!text) continue;
        auto value = identifier_value(type, entry.family(), *text);
        if (value) {
            identifier = HostIdentifier{type, std::move(*value)};
        } else {
            entry.error(key, value.error().message);
        }
    }
    if (first.empty()) {
        entry.error("", "a host needs an identifier: one of " + identifier_names(entry.family()));
    }
    return identifier;
}

/// Error: no host can have it here.
Result<Ip> host_address(const std::string& text, Family family, const Subnet* subnet) {
    const auto address = Ip::from_text(trimmed(text));
    if (!address || !is_of(*address, family) || address->is_unspecified() ||
        address->is_broadcast()) {
        return fail("expected the " + numbered("IPv", family) + " address of a host, got '" + text +
                    "'");
    }
    if (subnet != nullptr && !subnet->prefix.contains(*address)) {
        return fail("'" + text + "' is not inside the subnet " + subnet->prefix.text());
    }
    return *address;
}

Result<Prefix> host_prefix(const std::string& text) {
    auto prefix = Prefix::from_text(trimmed(text));
    // One of 128 bits would count as an address.
    if (!prefix || (!prefix->address.is_v4() && prefix->length < kAddressLength6)) return prefix;
    return fail("expected an IPv6 prefix of at most 127 bits, got '" + text + "'");
}

std::optional<Ip> read_address(const Section& entry, const Subnet* subnet) {
    const auto text = entry.text("ip-address");
    if (!text) return std::nullopt;
    const auto address = host_address(*text, entry.family(), subnet);
    if (address) return *address;
    entry.error("ip-address", address.error().message);
    return std::nullopt;
}

/// excluded-prefixes: one for each of the prefixes, or "".
void read_excluded(const Section& entry, std::size_t addresses, Reservation& host) {
    const std::vector<Section::Item> items = entry.texts("excluded-prefixes");
    if (items.empty()) return;
    if (items.size() != host.prefixes.size() - addresses) {
        return entry.error("excluded-prefixes",
                           "expected one for each of 'prefixes', or \"\" where none is excluded");
    }
    host.excluded.resize(host.prefixes.size());
    for (std::size_t i = 0; i < items.size(); ++i) {
        if (items[i].text.empty()) continue;
        const Prefix& whole = host.prefixes[addresses + i];
        const auto part = Prefix::from_text(trimmed(items[i].text));
        if (part && part->length > whole.length && whole.contains(part->address)) {
            host.excluded[addresses + i] = *part;
        } else {
            entry.problems().error(
                items[i].origin, items[i].path,
                "expected a part of " + whole.text() + ", got '" + items[i].text + "'");
        }
    }
}

/// What a DHCPv6 host gets.
void read_prefixes(const Section& entry, const Subnet* subnet, Reservation& host) {
    const auto refuse = [&](const Section::Item& item, const Error& error) {
        entry.problems().error(item.origin, item.path, error.message);
    };
    for (const Section::Item& item : entry.texts("ip-addresses")) {
        if (const auto address = host_address(item.text, entry.family(), subnet)) {
            host.prefixes.push_back({*address, kAddressLength6});
        } else {
            refuse(item, address.error());
        }
    }
    const std::size_t addresses = host.prefixes.size();
    bool complete = true;
    for (const Section::Item& item : entry.texts("prefixes")) {
        if (const auto prefix = host_prefix(item.text)) {
            host.prefixes.push_back(*prefix);
        } else {
            refuse(item, prefix.error());
            complete = false;
        }
    }
    if (complete) read_excluded(entry, addresses, host);
}

std::vector<IdentifierType> read_types(const Section& dhcp) {
    constexpr std::string_view kKey = "host-reservation-identifiers";
    const auto all = types_of(dhcp.family());
    if (!dhcp.has(kKey)) return {all.begin(), std::prev(all.end())};
    std::vector<IdentifierType> types;
    for (const Section::Item& item : dhcp.texts(kKey)) {
        if (item.text == "auto") return {all.begin(), all.end()};
        const auto found =
            std::ranges::find(all, item.text, [](IdentifierType type) { return name_of(type); });
        if (found == all.end()) {
            dhcp.problems().error(
                item.origin, item.path,
                "expected one of " + identifier_names(dhcp.family()) + ", got '" + item.text + "'");
        } else if (std::ranges::find(types, *found) != types.end()) {
            dhcp.problems().error(item.origin, item.path, "stands in the list already");
        } else {
            types.push_back(*found);
        }
    }
    if (dhcp.texts(kKey).empty()) {
        dhcp.error(kKey, "expected one of " + identifier_names(dhcp.family()));
    }
    return types;
}

/// The rules skip such an address (address_guard.h). It is no error, because a frontend must start
/// with a file that has served until now.
void warn_of_unusable(const Section& entry, const Reservation& host, const Subnet& subnet) {
    const std::string_view key = entry.family() == Family::V4 ? "ip-address" : "ip-addresses";
    for (const Ip& address : unusable_addresses_of(host, subnet.prefix)) {
        entry.problems().warn(entry.origin(key), entry.path(key),
                              describe_unusable(address, subnet.prefix) +
                                  ", so the host does not get it. Reserve another address");
    }
    for (const Prefix& prefix : host.prefixes) {
        if (prefix.length == 128 || !is_undelegable(prefix.address)) continue;
        entry.problems().warn(
            entry.origin("prefixes"), entry.path("prefixes"),
            describe_undelegable(prefix) + ", so the host does not get it. Reserve another prefix");
    }
}

/// Reservations by which no client is ever found.
void note_useless(const Section& dhcp, const Config& config) {
    const bool counts = config.early_global_reservations ||
                        std::ranges::any_of(config.subnets, [](const Subnet& subnet) {
                            return subnet.reservation_modes.global;
                        });
    if (!counts && !dhcp.list("reservations").empty()) {
        dhcp.note("reservations", "do not count: reservations-global is true nowhere");
    }
    for (const IdentifierType type : types_of(dhcp.family())) {
        const auto& used = config.host_identifiers;
        const auto& hosts = config.reservations.all();
        const auto is_of_type = [&](const Reservation& host) {
            return host.identifier.type == type;
        };
        if (std::ranges::find(used, type) != used.end()) continue;
        if (std::ranges::none_of(hosts, is_of_type)) continue;
        dhcp.note("host-reservation-identifiers",
                  "reservations by '" + std::string(name_of(type)) +
                      "' are ignored: add it to host-reservation-identifiers");
    }
}

}  // namespace

ReservationReader::ReservationReader(const Section& dhcp, const OptionSchema& schema)
    : unique_(dhcp.boolean("ip-reservations-unique").value_or(true)), schema_(schema) {}

void ReservationReader::read(const Section& section, const Subnet* subnet) {
    if (subnet != nullptr && !subnet->reservation_modes.in_subnet &&
        !section.list("reservations").empty()) {
        section.note("reservations", "do not count: reservations-in-subnet is false here");
    }
    for (const Section& entry : section.list("reservations")) read_host(entry, subnet);
}

Reservation read_reserved_values(const Section& entry, const Subnet* subnet,
                                 const OptionSchema& schema) {
    Reservation host;
    if (subnet != nullptr) host.subnet_id = subnet->id;
    if (entry.family() == Family::V4) {
        host.address = read_address(entry, subnet);
    } else {
        read_prefixes(entry, subnet, host);
    }
    host.hostname = entry.text("hostname").value_or("");
    if (host.hostname.size() > kHostnameMax) {
        entry.error("hostname", "expected at most " + std::to_string(kHostnameMax) +
                                    " bytes, got " + std::to_string(host.hostname.size()));
    }
    host.options = read_options(entry, schema);
    for (const Section::Item& item : entry.texts("client-classes")) {
        host.classes.push_back(item.text);
    }
    Subnet fields;
    read_boot_fields(Chain({&entry}), fields);
    host.next_server = fields.next_server;
    host.server_hostname = std::move(fields.server_hostname);
    host.boot_file_name = std::move(fields.boot_file_name);
    return host;
}

void ReservationReader::read_host(const Section& entry, const Subnet* subnet) {
    Reservation host = read_reserved_values(entry, subnet, schema_);
    auto identifier = read_identifier(entry);
    if (!identifier) return;
    host.identifier = std::move(*identifier);
    if (subnet != nullptr) warn_of_unusable(entry, host, *subnet);
    if (is_new(entry, host)) hosts_.push_back(std::move(host));
}

/// Tells of what is reserved twice in one place, naming both.
bool ReservationReader::is_new(const Section& entry, const Reservation& host) {
    const std::string here = entry.problems().place(entry.origin());
    const std::string where =
        host.subnet_id == kGlobalReservations ? "for all subnets" : "in this subnet";
    const auto [known, is_first] =
        identifiers_.emplace(std::pair(host.identifier, host.subnet_id), here);
    if (!is_first) {
        entry.error(name_of(host.identifier.type),
                    host.identifier.text() + " has a reservation " + where + " already, at " +
                        known->second,
                    known->second);
        return false;
    }
    const auto is_free = [&](const Ip& address, std::string_view key, const std::string& text) {
        const auto [holder, is_alone] =
            addresses_.emplace(std::tuple(address, host.subnet_id, key == "prefixes"), here);
        if (is_alone || !unique_) return true;
        entry.error(key,
                    text + " is reserved " + where + " already, at " + holder->second +
                        " (for several hosts: ip-reservations-unique false)",
                    holder->second);
        return false;
    };
    if (host.address) return is_free(*host.address, "ip-address", host.address->text());
    for (std::size_t i = 0; i < host.prefixes.size(); ++i) {
        const Prefix& prefix = host.prefixes[i];
        const bool is_address = prefix.length == kAddressLength6;
        if (!is_free(prefix.address, is_address ? "ip-addresses" : "prefixes",
                     is_address ? prefix.address.text() : prefix.text())) {
            return false;
        }
        kept_.push_back({prefix, i < host.excluded.size() ? host.excluded[i] : std::nullopt, entry,
                         hosts_.size(), i});
    }
    return true;
}

/// A prefix that contains the host's own link would take every address of the link's pools. RFC
/// 6603 is made for this case, so the link is excluded as if the file said so. That is not done if
/// the prefix contains another host's reservation, which is more likely a mistake.
void ReservationReader::exclude_own_links(const Config& config) {
    for (auto kept = kept_.begin(); kept != kept_.end(); ++kept) {
        // A host with an error is not among hosts_.
        if (kept->excluded || !kept->entry.problems().ok()) continue;
        Reservation& host = hosts_[kept->host];
        const Subnet* subnet = config.subnet(host.subnet_id);
        if (subnet == nullptr || subnet->pools.empty()) continue;
        const Prefix& link = subnet->prefix;
        if (link.length <= kept->prefix.length || !kept->prefix.contains(link.address)) continue;
        const auto is_inside = [&](const Kept& other) {
            return kept->prefix.contains(other.prefix.address);
        };
        const auto other = std::find_if(std::next(kept), kept_.end(), [&](const Kept& next) {
            return !is_inside(next) || (next.host != kept->host && next.prefix != kept->prefix);
        });
        if (other != kept_.end() && is_inside(*other)) continue;
        host.excluded.resize(host.prefixes.size());
        host.excluded[kept->index] = kept->excluded = link;
        kept->entry.note("prefixes", kept->prefix.text() + " contains the host's own subnet " +
                                         link.text() +
                                         ", which is excluded from it so that clients get "
                                         "addresses there. Say so in 'excluded-prefixes'");
    }
}

/// Tells of reservations that lie in another host's prefix. Equal prefixes are one lease, which
/// is_new() has checked.
void ReservationReader::check_overlaps() {
    const Kept* outer = nullptr;
    for (const Kept& kept : kept_) {
        if (outer == nullptr || !outer->prefix.contains(kept.prefix.address)) {
            outer = &kept;
            continue;
        }
        const bool on_link = outer->excluded && outer->excluded->contains(kept.prefix.address) &&
                             kept.prefix.length >= outer->excluded->length;
        if (kept.prefix == outer->prefix || kept.entry.path() == outer->entry.path() || on_link) {
            continue;
        }
        const std::string there = kept.entry.problems().place(outer->entry.origin());
        const std::string inside =
            " is a part of " + outer->prefix.text() + ", which is reserved at " + there;
        if (kept.prefix.length == kAddressLength6) {
            kept.entry.note("ip-addresses",
                            kept.prefix.address.text() + inside +
                                ": leases never overlap, so only the host that asks first gets "
                                "its reservation. Move the address, or name its link in "
                                "'excluded-prefixes' there");
        } else {
            kept.entry.error("prefixes", kept.prefix.text() + inside, there);
        }
    }
}

/// Tells of pools of addresses that a reserved prefix takes entirely.
void ReservationReader::note_covered_pools(const Config& config) const {
    std::vector<const Kept*> outermost;
    for (const Kept& kept : kept_) {
        if (kept.prefix.length == kAddressLength6) continue;
        if (outermost.empty() || !outermost.back()->prefix.contains(kept.prefix.address)) {
            outermost.push_back(&kept);
        }
    }
    for (const Subnet& subnet : config.subnets) {
        for (const Pool& pool : subnet.pools) {
            const auto behind =
                std::ranges::upper_bound(outermost, pool.range.first, {},
                                         [](const Kept* kept) { return kept->prefix.address; });
            if (behind == outermost.begin()) continue;
            const Kept& kept = **std::prev(behind);
            const bool is_open = kept.excluded && kept.excluded->first() <= pool.range.last &&
                                 pool.range.first <= kept.excluded->last();
            if (is_open || !kept.prefix.contains(pool.range.last)) continue;
            kept.entry.note("prefixes", kept.prefix.text() + " contains a whole pool of subnet " +
                                            std::to_string(subnet.id) +
                                            ", so no client gets an address from that pool. Move "
                                            "one of them, or name the link in 'excluded-prefixes'");
        }
    }
}

void ReservationReader::finish(const Section& dhcp, Config& config) {
    std::ranges::stable_sort(kept_, {}, [](const Kept& kept) {
        return std::pair(kept.prefix.address, kept.prefix.length);
    });
    exclude_own_links(config);
    check_overlaps();
    note_covered_pools(config);
    config.host_identifiers = read_types(dhcp);
    config.early_global_reservations =
        dhcp.boolean("early-global-reservations-lookup").value_or(false);
    config.reservations = Reservations(std::move(hosts_));
    note_useless(dhcp, config);
    keep_reserved(config);
}

ReservationModes read_reservation_modes(const Chain& chain) {
    ReservationModes modes;
    const auto flag = [&](std::string_view key, bool standard) {
        return chain.setter(key).boolean(key).value_or(standard);
    };
    // Kea before 2.0 had one word for the three.
    if (const auto mode = chain.setter("reservation-mode").text("reservation-mode")) {
        modes.global = *mode == "global";
        modes.out_of_pool = *mode == "out-of-pool";
        modes.in_subnet = modes.out_of_pool || *mode == "all";
    }
    modes.global = flag("reservations-global", modes.global);
    modes.in_subnet = flag("reservations-in-subnet", modes.in_subnet);
    modes.out_of_pool = flag("reservations-out-of-pool", modes.out_of_pool);
    return modes;
}

}  // namespace leasehold
