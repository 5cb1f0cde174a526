#include "admin/convert/dnsmasq/hosts.h"

#include <algorithm>

#include "admin/convert/dnsmasq/ranges.h"
#include "admin/import/lists/text_file.h"
#include "base/text.h"

namespace leasehold::convert {
namespace {

struct HostLine {
    SiteHost host;
    std::vector<HostIdentifier> identifiers = {};
    std::vector<Ip> addresses = {};  ///< of both families
    std::string wildcard = {};       ///< a hardware address with "*"
};

/// A host with a name but no address gets the one that these files have for its name.
std::multimap<std::string, Ip> read_hosts_files(const DnsmasqLines& lines, Sources& sources) {
    std::set<std::string> paths;
    if (std::ranges::count(lines, "no-hosts", &DnsmasqLine::keyword) == 0)
        paths.insert("/etc/hosts");
    for (const DnsmasqLine& line : lines) {
        if (line.keyword == "port" && line.field(0) == "0") return {};  // they are a part of DNS
        if (!is_one_of(line.keyword, "addn-hosts hostsdir")) continue;
        bool is_found = false;
        for (const std::string& path : sources.candidates(line.field(0), line.origin)) {
            const auto files = sources.around().list_folder(path);
            is_found = is_found || files || sources.around().read_file(path);
            for (const std::string& file : files.value_or(std::vector{path})) paths.insert(file);
        }
        if (!is_found) {
            sources.gap(line.origin, "the unreadable file " + shown(line.field(0)),
                        "Hosts do not get the addresses that it has for their names.",
                        "Copy it beside this one, and convert again.");
        }
    }
    std::multimap<std::string, Ip> addresses;
    for (const std::string& path : paths) {
        std::string text = sources.around().read_file(path).value_or("");
        std::ranges::replace(text, '\t', ' ');
        for (const std::string_view line : text_lines(text)) {
            const std::vector<std::string_view> words =
                split(trimmed(line.substr(0, line.find('#'))), ' ');
            const auto address = Ip::from_text(words[0]);
            if (!address || address->is_unspecified()) continue;
            for (const std::string_view name : std::span(words).subspan(1)) {
                if (!name.empty()) addresses.emplace(lower_case(name), *address);
            }
        }
    }
    return addresses;
}

Result<void> read_host_field(const DnsmasqField& field, const DnsmasqTags& tags, Family family,
                             HostLine& into) {
    const std::string& text = field.text;
    SiteHost& host = into.host;
    const auto identify = [&](IdentifierType type, const Result<Bytes>& value) {
        return value.transform(
            [&](const Bytes& octets) { into.identifiers.push_back({type, octets}); });
    };
    // A reservation by hardware address ignores the client identifier anyway.
    if (text.empty() || text == "id:*") return {};
    if (text.starts_with("tag:")) return fail("a reservation cannot depend on a tag");
    if (lower_case(text).starts_with("id:")) {
        const IdentifierType type =
            family == Family::V4 ? IdentifierType::ClientId : IdentifierType::Duid;
        if (!field.is_quoted && text.find(':', 3) != text.npos)
            return identify(type, from_hex(text.substr(3)));
        if (family == Family::V6) return {};
        // Some clients put the type 0 before the text.
        into.identifiers.push_back({type, octets_of('\0' + text.substr(3))});
        return identify(type, octets_of(text.substr(3)));
    }
    if (tag_in(text) != text) {
        host.classes.push_back(tags.class_of(tag_in(text)));
    } else if (text.starts_with('[') || address_in(text, Family::V4)) {
        const auto address = text.starts_with('[')
                                 ? address_in(text.substr(1, text.size() - 2), Family::V6)
                                 : address_in(text, Family::V4);
        if (!address && family == Family::V4) return {};  // it concerns only DHCPv6
        return address.transform([&](const Ip& valid) { into.addresses.push_back(valid); });
    } else if (text.find('*') != text.npos) {
        into.wildcard = text;
    } else if (text.find(':') != text.npos) {
        return identify(IdentifierType::HwAddress, from_hex(text.substr(text.find('-') + 1)));
    } else if (text == "ignore") {
        host.settings[kRefuse].push_back({{1}, host.origin});
    } else if (const auto seconds = duration_in(text)) {
        host.settings[kLifetime].push_back({octets_of(std::max(120U, *seconds)), host.origin});
    } else {
        host.hostname = text.substr(0, text.find('.'));
    }
    return {};
}

void add_host(HostLine line, const PrefixIndex& subnets, Site& site, Sources& sources) {
    std::map<std::optional<std::size_t>, std::vector<Ip>> by_subnet;
    if (line.addresses.empty()) by_subnet[std::nullopt];
    for (const Ip& address : line.addresses) {
        if (family_of(address) != site.family) continue;
        if (address.is_v4() || Reader(address.bytes()).u64() != 0) {
            by_subnet[subnets.find(address)].push_back(address);
            continue;
        }
        for (std::size_t i = 0; i < site.subnets.size(); ++i)
            by_subnet[i].push_back(in_network(site.subnets[i].prefix, address));
    }
    if (line.identifiers.empty() && !line.host.hostname.empty() && !by_subnet.empty()) {
        if (site.family == Family::V4) {
            site.identify_by(kClientName);
            line.identifiers.push_back(
                {IdentifierType::FlexId, octets_of(lower_case(line.host.hostname))});
        } else if (!line.addresses.empty()) {
            sources.gap(line.host.origin, "a DHCPv6 host by its name",
                        "It does not get its address.",
                        "Add its DUID with id:, and convert again.");
        }
    }
    for (const auto& [subnet, addresses] : by_subnet) {
        line.host.addresses = addresses;
        for (const HostIdentifier& identifier : line.identifiers) {
            if (sources.spend(10, line.host.origin))
                site.hosts.emplace_back(line.host).identifier = identifier;
        }
    }
}

}  // namespace

void read_hosts(const DnsmasqLines& lines, const DnsmasqTags& tags, Site& site, Sources& sources) {
    std::optional<std::multimap<std::string, Ip>> named;
    const PrefixIndex subnets = site.index();
    // The last line for a client counts.
    for (auto line = lines.rbegin(); line != lines.rend() && sources.ok(); ++line) {
        if (line->keyword != "dhcp-host") continue;
        HostLine read{{line->origin}};
        Result<void> valid;
        for (const DnsmasqField& field : line->fields) {
            if (valid) valid = read_host_field(field, tags, site.family, read);
        }
        if (!read.wildcard.empty() && (!read.addresses.empty() || !read.host.hostname.empty())) {
            valid = fail("a reservation needs a hardware address without '*'");
        }
        if (!valid) {
            report_line(*line, valid.error().message, sources);
            continue;
        }
        if (!read.wildcard.empty() && site.family == Family::V4) {
            overlay(site.overrides, read.host.settings,
                    with({negated(kKnown)}, matches_hardware(read.wildcard).value_or(kNever)));
        }
        const auto lacks_address = [&] {
            return std::ranges::count(read.addresses, site.family, family_of) == 0;
        };
        if (!read.host.hostname.empty() && lacks_address()) {
            if (!named) named = read_hosts_files(lines, sources);
            const auto [first, end] = named->equal_range(lower_case(read.host.hostname));
            for (auto at = first; at != end && lacks_address(); ++at)
                read.addresses.push_back(at->second);
        }
        add_host(std::move(read), subnets, site, sources);
    }
}

}  // namespace leasehold::convert
