#include "admin/convert/dnsmasq/read_dnsmasq.h"

#include <fnmatch.h>

#include <algorithm>

#include "admin/convert/dnsmasq/hosts.h"
#include "admin/convert/dnsmasq/rules.h"
#include "domain/overlap.h"

namespace leasehold::convert {
namespace {

constexpr std::string_view kConverted =
    "dhcp-range dhcp-host dhcp-authoritative dhcp-rapid-commit dhcp-sequential-ip dhcp-ignore-clid";
constexpr std::string_view kHarmless =
    "dhcp-leasefile dhcp-lease dhcp-lease-max dhcp-no-override dhcp-scriptuser dhcp-ttl dhcp-fqdn "
    "dhcp-client-update";
/// These concern DHCP too, although their names do not begin with "dhcp".
constexpr std::string_view kAlsoDhcp =
    "pxe-service pxe-prompt shared-network bridge-interface bootp-dynamic conf-script leasequery";

constexpr KnownGap kDnsmasqGaps[] = {
    {"pxe-service pxe-prompt dhcp-pxe-vendor", "PXE clients get no menu, and no boot file from it.",
     "Give each architecture its file (docs/tasks/network-boot.md)."},
    {"dhcp-script dhcp-luascript", "The script does not run.",
     "Use event-subscribers (docs/reference/events.md)."},
    {"dhcp-relay dhcp-split-relay", "Leasehold does not relay.",
     "Keep dnsmasq for that, on another host."},
    {"dhcp-proxy", "Clients renew directly, and not through their relay.",
     "Let the relay override the server identifier (RFC 5107)."},
    {"dhcp-broadcast", "Only clients that ask for a broadcast get one.",
     "For direct clients, set dhcp-socket-type to udp."},
    {"dhcp-reply-delay", "Leasehold answers at once.", "Check that those devices still boot."},
    {"dhcp-alternate-port", "Leasehold uses the standard ports.", "Start it with -p."},
    {"dhcp-ignore-names dhcp-generate-names", "Leases have the names that clients send.",
     "Use ddns-replace-client-name."},
    {"dhcp-duid", "Clients must rebind before they can renew.",
     "Add dnsmasq's DUID with leasehold-admin duid-add."},
    {"shared-network bridge-interface", "Those links do not get addresses of the other range.",
     "See docs/tasks/shared-networks.md."},
    {"bootp-dynamic", "BOOTP clients get no answer.", "Load libdhcp_bootp.so."},
    {"conf-script", "Everything that the script prints is missing.",
     "Save its output, name it in conf-file, and convert again."},
};

void report_other_lines(const DnsmasqLines& lines, Sources& sources) {
    sources.note(
        0,
        "DNS, TFTP and router advertisements stay with dnsmasq. To run it for those alone, see "
        "docs/operate/moving.md. It then no longer knows the names of DHCP clients.");
    for (const DnsmasqLine& line : lines) {
        const std::string& keyword = line.keyword;
        if (is_one_of(keyword, kConverted) || is_one_of(keyword, kTagKeywords) ||
            is_one_of(keyword, kRuleKeywords))
            continue;
        const bool is_garbled =
            keyword.find_first_not_of("abcdefghijklmnopqrstuvwxyzA0123456789-") != keyword.npos;
        if (is_one_of(keyword, kHarmless)) {
            sources.note(line.origin,
                         shown(keyword) + " is left out, because Leasehold does not need it.");
        } else if (keyword.starts_with("dhcp") || is_one_of(keyword, kAlsoDhcp) || is_garbled) {
            report_gap(keyword, kDnsmasqGaps, line.origin, sources);
        }
    }
}

/// Moves the settings that all inner scopes have in common to the outer one.
void hoist(const std::vector<Settings*>& inner, Settings& outer) {
    for (const auto& entry : Settings(*inner.front())) {
        const Key& key = entry.first;
        const std::string value = fingerprint({entry});
        const auto agrees = [&](const Settings* scope) {
            return scope->contains(key) && fingerprint({*scope->find(key)}) == value;
        };
        // A router and the like belong to their subnet, even if it is the only one.
        const bool is_of_link =
            key == option_key(1) || key == option_key(3) || key == option_key(28);
        if (is_of_link || !std::ranges::all_of(inner, agrees)) continue;
        outer[key] = entry.second;
        for (Settings* scope : inner) scope->erase(key);
    }
}

/// In the former class C, dnsmasq chooses no address that ends in .0 or .255.
bool has_skipped_addresses(const IpRange& range) {
    return range.first.is_v4() && range.first.bytes()[0] >= 192 &&
           (range.first.bytes()[3] == 0 || network_around(range.first, 24).last() <= range.last);
}

/// The settings that turn `usual` into `own` if they take precedence over it.
Settings changes_from(const Settings& usual, Settings own, Origin origin) {
    for (const auto& entry : usual) {
        std::vector<Setting>& values = own[entry.first];
        if (fingerprint({{entry.first, values}}) == fingerprint({entry})) {
            own.erase(entry.first);
        } else if (values.empty() || !values.front().guard.empty()) {
            values.insert(values.begin(), {.value = {}, .origin = origin, .is_withheld = true});
        }
    }
    return own;
}

class DnsmasqReader {
  public:
    DnsmasqReader(const DnsmasqLines& lines, Site& site, Sources& sources)
        : lines_(lines), site_(site), sources_(sources), tags_(lines, site, sources) {}

    void read(const std::vector<DnsmasqRange>& ranges) {
        read_switches();
        read_interfaces();
        PrefixIndex index;
        std::vector<std::vector<const DnsmasqRange*>> by_subnet;
        for (const DnsmasqRange& range : ranges) {
            tags_.add_range_tag(range.tag);
            is_old_server_ = is_old_server_ || range.local;
            if (family_of(range.network.address) != site_.family) continue;
            const std::size_t number = index.add(range.network, by_subnet.size());
            (number == by_subnet.size() ? by_subnet.emplace_back() : by_subnet[number])
                .push_back(&range);
        }
        DnsmasqRules rules(lines_, tags_, site_, sources_);
        for (const auto& of_subnet : by_subnet) add_subnet(of_subnet, rules);
        std::map<std::string, std::vector<SiteSubnet*>> links;
        std::vector<Settings*> all;
        for (SiteSubnet& subnet : site_.subnets) {
            links[subnet.network.empty() ? subnet.prefix.text() : subnet.network].push_back(
                &subnet);
            all.push_back(&subnet.settings);
        }
        for (const auto& [name, subnets] : links) finish_link(subnets);
        hoist(all, site_.global);
        read_hosts(lines_, tags_, site_, sources_);
        rules.check_domains_of_hosts();
    }

  private:
    void read_switches() {
        const bool is_v4 = site_.family == Family::V4;
        Settings& global = site_.global;
        site_.lifetime_floor = 120;
        global[kLifetime] = {{octets_of(is_v4 ? 3600 : 86400)}};
        if (is_v4) {
            site_.library("ping_check");
            set_keyword(global, "calculate-tee-times", "true");
        } else {
            global[kPreferred] = {{octets_of(UINT32_MAX)}};
            set_keyword(global, "t2-percent", "0.875");
            set_keyword(global, "rapid-commit", "true");
        }
        for (const DnsmasqLine& line : lines_) {
            const auto set = [&](const char* keyword, const char* value) {
                set_keyword(global, keyword, value, line.origin);
            };
            if (line.keyword == "dhcp-sequential-ip") set("allocation-order", "ascending");
            if (!is_v4 && line.keyword == "dhcp-authoritative")
                global[option_key(7)] = {{{255}, line.origin, {}, "", true}};
            if (!is_v4) continue;
            if (line.keyword == "dhcp-authoritative") set("authoritative", "true");
            if (line.keyword == "dhcp-rapid-commit") set("rapid-commit", "true");
            if (line.keyword == "dhcp-ignore-clid") set("match-client-id", "false");
            if (line.keyword == "no-ping") site_.set_pings(false);
        }
    }

    /// The interfaces that a field names, by name, wildcard or address.
    void add_interfaces(const std::string& text, std::set<std::string>& into) const {
        if (!Ip::from_text(text) && text.find('*') == text.npos) into.insert(text);
        for (const ServerAddress& own : sources_.around().addresses) {
            if (own.address.text() == text || fnmatch(text.c_str(), own.interface.c_str(), 0) == 0)
                into.insert(own.interface);
        }
    }

    void check_interface(const std::string& text, Origin origin) const {
        std::set<std::string> found;
        add_interfaces(text, found);
        found.erase("");
        if (!found.empty() || text.starts_with("127.") || is_one_of(text, "::1 :: 0.0.0.0")) return;
        sources_.gap(origin, shown(text) + ", which fits no interface of this host",
                     "Leasehold may serve the wrong links.",
                     "Check the list in interfaces-config.");
    }

    void read_interfaces() {
        const std::string excluding = std::string("except-interface no-dhcp-interface no-dhcpv") +
                                      (site_.family == Family::V4 ? "4" : "6") + "-interface";
        std::set<std::string> named, excluded{"", "lo"};
        Origin limit = 0;
        for (const DnsmasqLine& line : lines_) {
            const bool excludes = is_one_of(line.keyword, excluding);
            if (!excludes && !is_one_of(line.keyword, "interface listen-address")) continue;
            for (const DnsmasqField& field : line.fields) {
                add_interfaces(field.text, excludes ? excluded : named);
                if (!excludes) check_interface(field.text, line.origin);
                if (!excludes || field.text != "lo") limit = line.origin;
            }
        }
        if (limit != 0 && named.empty() && excluded.size() > 2) add_interfaces("*", named);
        std::ranges::set_difference(named, excluded, std::back_inserter(site_.interfaces));
        if (limit != 0 && site_.interfaces.empty()) {
            sources_.gap(limit, "the choice of interfaces, which leaves none on this host",
                         "Leasehold serves all interfaces.",
                         "List the right ones in interfaces-config.");
        }
    }

    /// The address at which the requests of relays probably arrive.
    std::optional<Ip> address_for_relays(const DnsmasqRange& range) const {
        for (const ServerAddress& own : sources_.around().addresses) {
            const bool is_served = site_.interfaces.empty() || own.interface.empty() ||
                                   std::ranges::count(site_.interfaces, own.interface) > 0;
            // This host may not be the old server at all.
            if (family_of(own.address) != site_.family || !is_served ||
                !(is_old_server_ || own.interface.empty()))
                continue;
            sources_.note(range.origin, "Where dnsmasq sends its own address to this range, " +
                                            own.address.text() + " is assumed.");
            return own.address;
        }
        return std::nullopt;
    }

    void add_subnet(const std::vector<const DnsmasqRange*>& ranges, DnsmasqRules& rules) {
        // Reserved addresses outside all pools get the settings of a static range, or else of the
        // first one whose tags the client has.
        const DnsmasqRange& main = **std::ranges::min_element(ranges, {}, [](const auto* one) {
            return std::pair(!one->filter.empty(), one->addresses.has_value());
        });
        const auto own = main.local ? main.local->address : address_for_relays(main);
        SiteSubnet subnet{ranges.front()->origin, main.network, main.tag,
                          main.local ? main.local->interface : ""};
        subnet.settings = rules.settings_of(main, own);
        if (main.addresses && has_hosts_) {
            const auto end =
                std::ranges::find_if(ranges, [](const auto* one) { return one->filter.empty(); });
            for (auto at = std::make_reverse_iterator(end); at != ranges.rend(); ++at) {
                const DnsmasqRange& tagged = **at;
                if (!sources_.spend(fingerprint(subnet.settings).size(), tagged.origin)) break;
                const Settings changes =
                    changes_from(subnet.settings, rules.settings_of(tagged, own), tagged.origin);
                overlay(subnet.settings, changes,
                        tags_.guard_before_ranges(tagged.filter, tagged.origin));
            }
        }
        for (const DnsmasqRange* range : ranges) {
            if (!range->addresses && !range->filter.empty()) {
                sources_.gap(range->origin, "the tags of a static range",
                             "Hosts get their addresses whatever their tags.",
                             "Guard the subnet with client-classes.");
            }
            if (!range->addresses || !sources_.ok()) continue;
            if (has_skipped_addresses(*range->addresses))
                map_at(site_.keywords, "compatibility")
                    .set("exclude-first-last-24", plain_node("true"));
            SitePool pool{range->origin, *range->addresses, 0,
                          tags_.guard_before_ranges(range->filter, range->origin)};
            pool.settings =
                changes_from(subnet.settings, rules.settings_of(*range, own), pool.origin);
            subnet.pools.push_back(std::move(pool));
        }
        site_.subnets.push_back(std::move(subnet));
    }

    /// dnsmasq tries the ranges with tags first, whereas Leasehold has no order of pools.
    void finish_link(const std::vector<SiteSubnet*>& subnets) {
        if (subnets.size() == 1) subnets[0]->network.clear();
        std::vector<std::string> tagged;
        std::vector<SitePool*> untagged;
        for (SiteSubnet* subnet : subnets) {
            for (SitePool& pool : subnet->pools) {
                if (pool.guard.empty()) untagged.push_back(&pool);
                if (!pool.guard.empty()) tagged.push_back(test_of(pool.guard));
            }
        }
        const std::string others = negated(any_of(tagged));
        for (SitePool* pool : untagged) {
            if (others == kAlways || !sources_.spend(others.size() / 16, pool->origin)) return;
            pool->guard = {others};
            sources_.note(pool->origin,
                          "Clients with a range of their own do not fall back to this one when "
                          "theirs is full.");
        }
    }

    const DnsmasqLines& lines_;
    Site& site_;
    Sources& sources_;
    DnsmasqTags tags_;
    const bool has_hosts_ = std::ranges::count(lines_, "dhcp-host", &DnsmasqLine::keyword) > 0;
    bool is_old_server_ = false;  ///< this host has an address in some range's network
};

}  // namespace

std::vector<Site> read_dnsmasq(const SourceFile& file, Sources& sources) {
    const DnsmasqLines lines = parse_dnsmasq(file, sources);
    report_other_lines(lines, sources);
    const std::vector<DnsmasqRange> ranges = read_ranges(lines, sources);
    std::vector<Site> sites;
    for (const Family family : {Family::V4, Family::V6}) {
        const auto is_of_family = [&](const DnsmasqRange& range) {
            return family_of(range.network.address) == family;
        };
        if (!sources.ok() || std::ranges::none_of(ranges, is_of_family)) continue;
        DnsmasqReader(lines, sites.emplace_back(Site{family}), sources).read(ranges);
    }
    if (sites.empty()) {
        sources.gap(sources.add(file.index, 1), "a file without a range that gives leases",
                    "Its hosts and options are missing.",
                    "If it is a part of another file, name it there in conf-file.");
    }
    return sites;
}

}  // namespace leasehold::convert
