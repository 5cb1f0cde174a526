#include "dns/dns_world.h"

#include <algorithm>

namespace leasehold::sim {
namespace {

const Ip kPrimary = Ip::v4(0xc6336435), kSpare = Ip::v4(0xc6336436);
constexpr const char* kZoneNames[] = {"example.org", "in-addr.arpa", "ip6.arpa"};
constexpr const char* kStaticName = "www.example.org";

std::shared_ptr<const DnsSettings> make_dns_settings() {
    auto settings = std::make_shared<DnsSettings>();
    settings->forward["example.org"] = {"example.org", {{kPrimary}, {kSpare}}};
    settings->reverse["in-addr.arpa"] = {"in-addr.arpa", {{kPrimary}}};
    settings->reverse["ip6.arpa"] = {"ip6.arpa", {{kSpare}}};
    return settings;
}

DnsType address_type(const Lease& lease) {
    return lease.address.is_v4() ? DnsType::A : DnsType::Aaaa;
}

bool asks_for_name(const Lease& lease) {
    return lease.state == LeaseState::Assigned && lease.kind != LeaseKind::Pd &&
           !lease.hostname.empty() && lease.fqdn_forward;
}

std::string fault_of_tables(DnsStore& tables, const std::map<Ip, std::string>& asked) {
    for (const Family family : {Family::V4, Family::V6}) {
        if (!tables.requests(family, 1).value().empty()) return "a request is still waiting";
        const auto rows = tables.list(family, DnsRows::All, {}, kDnsKeysMax).value();
        for (const DnsRecord& row : rows) {
            const auto lease = asked.find(row.id.address);
            if (!row.pending() && lease != asked.end() && lease->second == row.name) continue;
            return "the row of " + row.name + " at " + row.id.address.text() +
                   (row.pending() ? " is pending" : " is left over");
        }
    }
    return "";
}

}  // namespace

DnsWorld::DnsWorld(Timeline& timeline, Random random, ConflictMode mode, Counts& counts,
                   Tell teller)
    : tell(std::move(teller)),
      settings(make_dns_settings()),
      network{[&timeline](Duration delay, Timeline::Action action) {
                  timeline.after(delay, std::move(action));
              },
              random},
      timeline_(timeline),
      mode_(mode),
      counts_(counts) {
    network.lost = static_cast<unsigned>(network.random.below(300));
    network.doubled = 30;
    network.delayed = network.random.chance(1, 4) ? 10 : 0;
    network.server.zones = {std::begin(kZoneNames), std::end(kZoneNames)};
    network.server.put(kStaticName, DnsType::A, to_bytes(kPrimary.bytes()));
    network.server.put(reverse_name(kPrimary), DnsType::Ptr, pointer_data(kStaticName));
    static_ = network.server.names;
}

std::string DnsWorld::draw_name() {
    // The other two modes are meant to overwrite static records.
    const bool protects =
        mode_ == ConflictMode::CheckWithDhcid || mode_ == ConflictMode::CheckExistsWithDhcid;
    if (protects && network.random.chance(1, 20)) return kStaticName;
    return "host" + std::to_string(network.random.below(10)) + ".example.org";
}

void DnsWorld::trouble() {
    Random& random = network.random;
    if (!random.chance(30, 1000)) return;
    const Duration length = seconds(1 + static_cast<std::int64_t>(random.below(45)));
    if (random.chance(1, 3)) {
        const std::string zone = kZoneNames[random.below(std::size(kZoneNames))];
        counts_.add("DNS zones refusing");
        tell("the zone " + zone + " refuses updates");
        network.server.refused_zones.insert(zone);
        return timeline_.after(length, [this, zone] { network.server.refused_zones.erase(zone); });
    }
    const Ip server = random.chance(1, 2) ? kPrimary : kSpare;
    counts_.add("DNS servers away");
    tell("the DNS server " + server.text() + " goes away");
    network.away.insert(server);
    timeline_.after(length, [this, server] { network.away.erase(server); });
}

void DnsWorld::stop_faults() {
    network.lost = network.doubled = network.delayed = 0;
    network.away.clear();
    network.server.refused_zones.clear();
}

bool DnsWorld::is_excused(const std::string& name) const {
    return unreported.contains(name) || network.changed_late.contains(name);
}

bool DnsWorld::publishes(const Lease& lease) const {
    return network.server.node(lease.hostname)[address_type(lease)].data.contains(
        to_bytes(lease.address.bytes()));
}

std::string DnsWorld::fault_of_name(const std::string& name,
                                    const std::vector<Lease>& askers) const {
    DnsServerModel::Node node = network.server.node(name);
    const auto owner =
        std::ranges::find_if(askers, [&](const Lease& one) { return publishes(one); });
    if (owner == askers.end()) return "has the address of none of its leases";
    const std::size_t dhcids = mode_ == ConflictMode::NoCheckWithoutDhcid ? 0 : 1;
    if (node[DnsType::Dhcid].data.size() != dhcids) return "has a wrong number of DHCIDs";
    for (const DnsType type : {DnsType::A, DnsType::Aaaa}) {
        bool is_wanted = false, is_there = false;
        for (const Lease& lease : askers) {
            // In the default mode a name belongs to one host. Otherwise each family has a winner.
            const bool rightful =
                mode_ != ConflictMode::CheckWithDhcid || lease.hwaddr == owner->hwaddr;
            if (address_type(lease) != type || !rightful) continue;
            is_wanted = true;
            is_there = is_there || publishes(lease);
        }
        if (is_wanted && !is_there) return "lacks the address of one family";
        if (node[type].data.size() != (is_wanted ? 1U : 0U)) return "has an address too many";
    }
    return "";
}

std::string DnsWorld::fault_of_pointer(const Lease& lease) const {
    const std::string owner = reverse_name(lease.address);
    const std::string target = network.server.resolve(owner);
    if (is_excused(owner) || target == lease.hostname) return "";
    // The loser of a conflict need not have a PTR.
    const bool may_lose =
        mode_ != ConflictMode::NoCheckWithDhcid || static_.contains(lease.hostname);
    if (target.empty() && (is_excused(lease.hostname) || (may_lose && !publishes(lease))))
        return "";
    return "the PTR of " + lease.address.text() + " is '" + target + "', not " + lease.hostname;
}

std::optional<std::string> DnsWorld::disagreement(MemoryDatabase& database) const {
    std::map<std::string, std::vector<Lease>> askers;
    std::map<Ip, std::string> asked;
    std::set<std::string> pointers;
    for (const Lease& lease : database.rows()) {
        if (!asks_for_name(lease)) continue;
        askers[lease.hostname].push_back(lease);
        asked[lease.address] = lease.hostname;
        pointers.insert(reverse_name(lease.address));
        if (std::string fault = fault_of_pointer(lease); !fault.empty()) return fault;
    }
    if (askers.empty()) return "no lease asks for a name";
    const DnsServerModel& server = network.server;
    for (const auto& [name, node] : static_) {
        if (server.node(name) != node) return "the static records of " + name + " have changed";
    }
    for (const auto& [name, leases] : askers) {
        if (static_.contains(name) || is_excused(name)) continue;
        const std::string fault = fault_of_name(name, leases);
        if (!fault.empty()) return name + " (" + server.resolve(name) + ") " + fault;
    }
    for (const auto& [name, node] : server.names) {
        const bool is_known =
            askers.contains(name) || pointers.contains(name) || static_.contains(name);
        if (!is_known && !is_excused(name))
            return name + " (" + server.resolve(name) + ") is left over";
    }
    if (std::string fault = fault_of_tables(database.dns(), asked); !fault.empty()) return fault;
    return std::nullopt;
}

}  // namespace leasehold::sim
