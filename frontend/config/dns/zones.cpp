#include "config/dns/zones.h"

#include <algorithm>
#include <iterator>
#include <set>

#include "base/text.h"
#include "config/dns/keys.h"
#include "config/dns/names.h"

namespace leasehold {
namespace {

constexpr std::size_t kServersMax = 32;
/// A dead server delays every update of its zone by this much.
constexpr std::uint32_t kTimeoutMaxMs = 30'000;
/// Notes about single zones. A generated file may have thousands of zones.
constexpr std::size_t kZoneNotesMax = 50;

class ZoneReader {
  public:
    ZoneReader(const Section& ddns, const ReadFile& read_file)
        : ddns_(ddns), keys_(read_tsig_keys(ddns, read_file)) {}

    DnsSettings run(const std::function<void(DnsSettings&)>& add_gss) {
        read_timeout();
        for (const Section& domain : domains("forward-ddns")) {
            if (auto zone = read_zone(domain)) add(domain, *zone, settings_.forward);
        }
        for (const Section& domain : domains("reverse-ddns")) {
            if (auto zone = read_zone(domain)) add_reverse(domain, std::move(*zone));
        }
        add_gss(settings_);
        note_unsigned();
        if (notes_ > kZoneNotesMax) {
            ddns_.note("reverse-ddns",
                       "the notes on " + counted(notes_ - kZoneNotesMax, "zone") + " are left out");
        }
        return std::move(settings_);
    }

  private:
    void read_timeout() {
        const auto timeout_ms = ddns_.integer("dns-server-timeout");
        if (!timeout_ms) return;
        settings_.timeout = milliseconds(std::min(*timeout_ms, kTimeoutMaxMs));
        if (*timeout_ms <= kTimeoutMaxMs) return;
        ddns_.note("dns-server-timeout",
                   "is reduced to the maximum of " + std::to_string(kTimeoutMaxMs) + " ms");
    }

    std::vector<Section> domains(std::string_view direction) const {
        const auto section = ddns_.map(direction);
        return section ? section->list("ddns-domains") : std::vector<Section>();
    }

    static Result<std::string> zone_name(const Section& domain) {
        if (!domain.has("name")) return fail("a domain needs 'name'");
        const std::string written = domain.text("name").value_or("");
        // Kea matches every name to "*", but then sends updates for a zone that is called "*".
        if (written == "*" || written.starts_with("*.")) {
            return fail(
                "a wildcard cannot work, because an update must name its zone (RFC 2136 §2.3): "
                "list each zone by its name");
        }
        return canonical_dns_name(written);
    }

    std::optional<DnsZone> read_zone(const Section& domain) {
        const auto name = zone_name(domain);
        if (!name) domain.error("name", name.error().message);
        const TsigKey* const key = key_of(domain, nullptr);
        const std::vector<Section> entries = domain.list("dns-servers");
        if (entries.empty() || entries.size() > kServersMax) {
            domain.error("dns-servers",
                         "a domain needs 1 to " + std::to_string(kServersMax) + " 'dns-servers'");
            return std::nullopt;
        }
        std::vector<DnsServer> servers;
        servers.reserve(entries.size());
        for (const Section& entry : entries) servers.push_back(read_server(entry, key));
        if (!name) return std::nullopt;
        domains_.emplace_back(*name, domain);
        return DnsZone{*name, std::move(servers)};
    }

    DnsServer read_server(const Section& entry, const TsigKey* domain_key) const {
        DnsServer server;
        server.port = static_cast<std::uint16_t>(entry.integer("port").value_or(server.port));
        if (const TsigKey* key = key_of(entry, domain_key)) server.key = *key;
        const std::string written = entry.text("ip-address").value_or("");
        const auto address = Ip::from_text(written);
        if (!entry.text("hostname").value_or("").empty()) {
            entry.error("hostname", "is not supported, as in Kea: give the server's 'ip-address'");
        } else if (!entry.has("ip-address")) {
            entry.error("", "a DNS server needs 'ip-address'");
        } else if (!address || address->is_unspecified()) {
            entry.error("ip-address", "expected the IP address of a server, got '" + written + "'");
        } else {
            server.address = *address;
        }
        return server;
    }

    /// The key that a domain or server names. As in Kea, an empty key-name names none.
    const TsigKey* key_of(const Section& section, const TsigKey* inherited) const {
        const std::string written = section.text("key-name").value_or("");
        if (written.empty()) return inherited;
        const auto found = keys_.find(canonical_dns_name(written).value_or(""));
        if (found != keys_.end()) return &found->second;
        // The text is not repeated, because it may be the secret by mistake.
        section.error("key-name", "no key in 'tsig-keys' has this name: add the key there");
        return nullptr;
    }

    /// Kea takes "a.test" and "a.test." for two zones, so some files have both.
    void add(const Section& domain, const DnsZone& zone, DnsSettings::Zones& zones) {
        const auto [first, is_new] = zones.emplace(zone.name, zone);
        if (is_new) return;
        const std::string twice = "'" + zone.name + "' is listed twice";
        if (first->second == zone) return note(domain, "has no effect: " + twice);
        domain.error("name", twice + ": give one entry all its servers");
    }

    void add_reverse(const Section& domain, DnsZone zone) {
        const auto range = classless_range(zone.name);
        if (!range) return domain.error("name", range.error().message);
        if (*range) return add_classless(domain, {**range, std::move(zone)});
        if (!is_reverse_zone(zone.name)) {
            note(domain,
                 "no address belongs to it, except by ddns-reverse-zone; expected a name such as "
                 "2.0.192.in-addr.arpa, 0/26.2.0.192.in-addr.arpa or 8.b.d.0.1.0.0.2.ip6.arpa");
        }
        add(domain, zone, settings_.reverse);
    }

    void add_classless(const Section& domain, ClasslessZone added) {
        const auto text_of = [](const IpRange& range) {
            return range.first.text() + " to " + range.last.text();
        };
        const IpRange range = added.range;
        // The ranges are disjoint, so only the last one that starts before our end can overlap.
        const auto after = settings_.classless.upper_bound(range.last);
        if (after != settings_.classless.begin()) {
            const ClasslessZone& other = std::prev(after)->second;
            if (other.range.last >= range.first) {
                return domain.error("name", "covers " + text_of(range) + ", and so overlaps '" +
                                                other.zone.name + "' (" + text_of(other.range) +
                                                "): give each address one zone");
            }
        }
        note(domain, "is read as the classless zone (RFC 2317) for " + text_of(range));
        settings_.classless.emplace(range.first, std::move(added));
    }

    void note(const Section& domain, const std::string& message) {
        if (++notes_ <= kZoneNotesMax) domain.note("name", message);
    }

    void note_unsigned() const {
        std::set<std::string> names;
        const auto look_at = [&](const DnsZone& zone) {
            const auto is_unsigned = [](const DnsServer& server) {
                return !server.key && !server.gss;
            };
            if (std::ranges::any_of(zone.servers, is_unsigned)) names.insert(zone.name);
        };
        for (const auto& [name, zone] : settings_.forward) look_at(zone);
        for (const auto& [name, zone] : settings_.reverse) look_at(zone);
        for (const auto& [start, classless] : settings_.classless) look_at(classless.zone);
        const auto first = std::ranges::find_if(
            domains_, [&](const auto& domain) { return names.contains(domain.first); });
        if (first == domains_.end()) return;
        const std::string others =
            names.size() == 1 ? "" : " and " + counted(names.size() - 1, "other zone");
        first->second.note("", "updates for this zone" + others +
                                   " are not signed, so the DNS server must trust the address "
                                   "of every frontend: add 'key-name'");
    }

    const Section& ddns_;
    const TsigKeys keys_;
    DnsSettings settings_;
    std::vector<std::pair<std::string, Section>> domains_;  ///< with their names, as listed
    std::size_t notes_ = 0;
};

}  // namespace

DnsSettings read_dns_zones(const Section& ddns, const ReadFile& read_file,
                           const std::function<void(DnsSettings&)>& add_gss) {
    return ZoneReader(ddns, read_file).run(add_gss);
}

}  // namespace leasehold
