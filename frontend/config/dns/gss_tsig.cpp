#include "config/dns/gss_tsig.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "config/dns/names.h"

namespace leasehold {
namespace {

/// Each has a thread in every frontend.
constexpr std::size_t kGssServersMax = 64;

/// A server of a zone.
struct ZoneServer {
    const std::string* zone;
    DnsServer* server;
};
using ZoneServers = std::multimap<std::pair<Ip, std::uint16_t>, ZoneServer>;

ZoneServers servers_by_address(DnsSettings& settings) {
    ZoneServers servers;
    const auto add = [&](DnsZone& zone) {
        for (DnsServer& server : zone.servers) {
            servers.emplace(std::pair(server.address, server.port),
                            ZoneServer{&zone.name, &server});
        }
    };
    for (auto& [name, zone] : settings.forward) add(zone);
    for (auto& [name, zone] : settings.reverse) add(zone);
    for (auto& [first, classless] : settings.classless) add(classless.zone);
    return servers;
}

/// Applies the parameters that both the library and each of its servers may have.
void read_inherited(const Section& section, GssServer& server) {
    const auto read_text = [&](std::string_view key, std::string& value) {
        if (auto text = section.text(key); text && !text->empty()) value = std::move(*text);
    };
    const auto read_time = [&](std::string_view key, Duration unit, Duration& value) {
        if (const auto count = section.integer(key)) value = Duration{unit.us * *count};
    };
    GssPeers& peers = server.peers;
    read_text("server-principal", peers.server_principal);
    read_text("client-principal", peers.client_principal);
    for (const std::string_view key : {"server-principal", "client-principal"}) {
        const std::string principal = section.text(key).value_or("");
        const std::size_t realm = principal.rfind('@');
        if (principal.find_first_of("abcdefghijklmnopqrstuvwxyz", realm) != std::string::npos) {
            section.note(key, "a realm is usually in capitals, and its case matters");
        }
    }
    peers.detects_replays = section.boolean("gss-replay-flag").value_or(peers.detects_replays);
    peers.checks_sequence = section.boolean("gss-sequence-flag").value_or(peers.checks_sequence);
    read_time("tkey-lifetime", seconds(1), server.timing.lifetime);
    read_time("rekey-interval", seconds(1), server.timing.rekey_interval);
    read_time("retry-interval", seconds(1), server.timing.retry_interval);
    read_time("exchange-timeout", milliseconds(1), server.timing.exchange_timeout);
    server.falls_back = section.boolean("fallback").value_or(server.falls_back);
    if (section.boolean("gss-sequence-flag").value_or(false)) {
        section.note("gss-sequence-flag",
                     "a lost message leaves a gap, so a server that checks their order may reject "
                     "the next ones, which delays them: remove this");
    }
    if (const auto rekey = section.integer("rekey-interval");
        rekey && seconds(*rekey) >= server.timing.lifetime) {
        section.note("rekey-interval",
                     "has no effect: a key is renewed after three quarters of tkey-lifetime at the "
                     "latest");
    }
}

void read_credentials(const Section& parameters, const ReadFile& read_file, GssPeers& peers) {
    peers.keytab = parameters.text("client-keytab").value_or("");
    peers.credentials_cache = parameters.text("credentials-cache").value_or("");
    if (!peers.keytab.empty() && !std::exchange(peers.credentials_cache, "").empty()) {
        parameters.note("credentials-cache",
                        "has no effect: with client-keytab, tickets are kept in memory");
    }
    // DHCP must start without the keytab, and the frontend notices when it arrives.
    const std::string file = kerberos_file_of(peers.keytab);
    if (file.empty() || !read_file) return;
    if (const auto content = read_file(file); !content) {
        parameters.problems().warn(parameters.origin("client-keytab"),
                                   parameters.path("client-keytab"),
                                   content.error().message + ": DNS updates will wait for it");
    }
}

/// Returns nothing if the entry has an error.
std::optional<GssServer> read_gss_server(const Section& entry, GssServer server) {
    read_inherited(entry, server);
    server.id = entry.text("id").value_or("");
    server.peers.port = static_cast<std::uint16_t>(entry.integer("port").value_or(53));
    const auto address = Ip::from_text(entry.text("ip-address").value_or(""));
    if (server.id.empty()) {
        entry.error("id", "a server needs an 'id'");
    } else if (!address) {
        entry.error("ip-address", "expected the DNS server's 'ip-address', as in 'dns-servers'");
    } else if (server.peers.server_principal.find('/') == std::string::npos) {
        entry.error("server-principal",
                    "expected a 'server-principal' such as DNS/dc1.example.org@EXAMPLE.ORG");
    } else {
        server.peers.address = *address;
        return server;
    }
    return std::nullopt;
}

void give_to_zones(const Section& entry, const GssServer& gss, const ZoneServers& servers) {
    const auto [first, last] = servers.equal_range({gss.peers.address, gss.peers.port});
    const std::string named = DnsServer{gss.peers.address, gss.peers.port}.text();
    if (first == last) {
        return entry.error("ip-address", "no zone has the server " + named +
                                             ": list it in 'dns-servers', or remove this entry");
    }
    std::set<std::string> wanted, found;
    const std::vector<Section::Item> domains = entry.texts("domain-names");
    for (const auto& domain : domains) wanted.insert(canonical_dns_name(domain.text).value_or(""));
    const auto shared = std::make_shared<const GssServer>(gss);
    for (auto each = first; each != last; ++each) {
        const auto& [zone, server] = each->second;
        if (!wanted.empty() && !wanted.contains(*zone)) continue;
        found.insert(*zone);
        if (server->gss) {
            return entry.error("", "the entry '" + server->gss->id + "' also covers " + named +
                                       " for the zone " + *zone +
                                       ": remove one, or give each its own 'domain-names'");
        }
        server->gss = shared;
    }
    for (const auto& domain : domains) {
        if (found.contains(canonical_dns_name(domain.text).value_or(""))) continue;
        entry.problems().error(domain.origin, domain.path,
                               "expected the name of a zone that has the server " + named +
                                   ", got '" + domain.text + "'");
    }
}

}  // namespace

void read_gss_tsig(const Section& hook, const ReadFile& read_file, DnsSettings& settings) {
    const auto parameters = hook.map("parameters");
    const std::vector<Section> entries =
        parameters ? parameters->list("servers") : std::vector<Section>();
    if (!parameters || entries.empty()) {
        return hook.note("library", "has no effect until its 'parameters' list some 'servers'");
    }
    if (entries.size() > kGssServersMax) {
        return parameters->error("servers", "expected at most " + std::to_string(kGssServersMax) +
                                                " servers: list only those that zones use");
    }
    GssServer defaults;
    read_inherited(*parameters, defaults);
    read_credentials(*parameters, read_file, defaults.peers);
    const ZoneServers servers = servers_by_address(settings);
    for (const Section& entry : entries) {
        auto server = read_gss_server(entry, defaults);
        if (!server) continue;
        if (std::ranges::count(settings.gss_servers, server->id, &GssServer::id) > 0) {
            entry.error("id", "an earlier server has the same id: rename one of them");
            continue;
        }
        give_to_zones(entry, *server, servers);
        settings.gss_servers.push_back(std::move(*server));
    }
    const auto lacks_principal = [](const GssServer& server) {
        return server.peers.client_principal.empty();
    };
    if (std::ranges::any_of(settings.gss_servers, lacks_principal)) {
        parameters->note("",
                         "without 'client-principal', each frontend takes the principal of its "
                         "own credentials, and cannot change the records of another: name the "
                         "one that all of them share");
    }
}

}  // namespace leasehold
