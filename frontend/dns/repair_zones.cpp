#include "dns/repair_zones.h"

#include <algorithm>
#include <charconv>
#include <span>

#include "base/text.h"
#include "codec/domain_name.h"
#include "dns/plan.h"

namespace leasehold {
namespace {

constexpr unsigned kSilentServerTriesMax = 3;
constexpr std::size_t kLookupsPerStep = 16;

void add_to_node(DnsNode& node, DnsRr rr) {
    if (rr.type == DnsType::Dhcid) {
        node.dhcid = std::move(rr.data);
    } else if (rr.type == DnsType::Ptr) {
        std::size_t offset = 0;
        if (const auto name = read_domain_name(rr.data, offset)) {
            node.pointers.push_back(lower_case(*name));
        }
    } else if (const auto address = Ip::from_bytes(rr.data)) {
        node.addresses.push_back(*address);
    }
}

/// The address that a PTR record's name spells. The caller checks it by computing the name again.
std::optional<Ip> address_in_reverse_name(std::string_view name,
                                          const std::optional<Ip>& classless_first) {
    const bool is_v6 = !classless_first && std::ranges::count(name, '.') >= 32;
    Bytes octets(is_v6 ? 16 : 4);
    if (classless_first) octets = to_bytes(classless_first->bytes());
    const std::size_t labels = classless_first ? 1 : is_v6 ? 32 : 4;
    for (std::size_t label = 0; label < labels; ++label) {
        const std::size_t dot = name.find('.');
        if (dot == std::string_view::npos) return std::nullopt;
        unsigned value = 0;
        std::from_chars(name.data(), name.data() + dot, value, is_v6 ? 16 : 10);
        name.remove_prefix(dot + 1);
        std::uint8_t& octet = octets[octets.size() - 1 - (is_v6 ? label / 2 : label)];
        octet = static_cast<std::uint8_t>(is_v6 && label % 2 == 1 ? octet | value << 4U : value);
    }
    return *Ip::from_bytes(octets);
}

}  // namespace

RepairZones::RepairZones(std::vector<std::shared_ptr<const Config>> families,
                         const DnsSettings& settings, DnsLookup& lookup, const std::string& only,
                         std::size_t records_max)
    : families_(std::move(families)), settings_(settings), lookup_(lookup), room_(records_max) {
    const auto add = [&](const DnsZone& zone, const std::optional<Ip>& classless_first) {
        if (!only.empty() && zone.name != only) return;
        index_[&zone] = zones_.size();
        zones_.push_back({&zone, {zone.name}, classless_first});
    };
    for (const auto& entry : settings.forward) add(entry.second, std::nullopt);
    for (const auto& entry : settings.reverse) add(entry.second, std::nullopt);
    for (const auto& [first, classless] : settings.classless) add(classless.zone, first);
}

bool RepairZones::transfer_next() {
    if (transferring_ == zones_.size()) return false;
    Zone& zone = zones_[transferring_];
    const std::vector<DnsServer>& servers = zone.settings->servers;
    const auto done = transfer(zone, servers[zone.servers_tried++]);
    zone.report.transferred = done.has_value();
    zone.report.error = done ? "" : done.error().message;
    if (done || zone.servers_tried == servers.size()) ++transferring_;
    return true;
}

Result<void> RepairZones::transfer(Zone& zone, const DnsServer& server) {
    ServerHistory& history = servers_[server.text()];
    if (!history.has_answered && history.failed_transfers >= kSilentServerTriesMax) {
        return fail("not tried, because the transfers of other zones failed: " + history.error);
    }
    std::size_t records = 0;
    auto done = lookup_.transfer(zone.settings->name, server, [&](DnsRr rr) {
        history.has_answered = true;
        if (++records > room_) return false;
        DnsNode& node = zone.nodes[rr.name];
        add_to_node(node, std::move(rr));
        return true;
    });
    if (done) {
        history.has_answered = true;
        room_ -= records;
        // Later queries go to the server that the copy came from.
        zone.query_server = zone.servers_tried - 1;
        return done;
    }
    zone.nodes = {};
    if (records > room_) {
        return fail("the zones have more records than one repair can hold: repair one at a time");
    }
    ++history.failed_transfers;
    history.error = done.error().message;
    // A query tells a server that refuses this transfer from one that is down.
    if (!history.has_answered) {
        history.has_answered = lookup_.query(zone.settings->name, DnsType::A, server).has_value();
        if (!history.has_answered) ++history.failed_queries;
    }
    return done;
}

DnsPlace RepairZones::place_of(const DnsRecord& record, bool forward) const {
    if (forward) return settings_.forward_place(record.name);
    const Ip& address = record.id.address;
    for (const auto& config : families_) {
        if ((config->family == Family::V4) != address.is_v4()) continue;
        return settings_.reverse_place(address, reverse_domain_of(address, *config));
    }
    return settings_.reverse_place(address);
}

const DnsNode* RepairZones::copy_of(const DnsPlace& place) const {
    static const DnsNode kNoRecords;
    const Zone& zone = zones_[index_.at(place.zone)];
    if (!zone.report.transferred) return nullptr;
    const auto found = zone.nodes.find(place.owner);
    return found == zone.nodes.end() ? &kNoRecords : &found->second;
}

std::optional<DnsNode> RepairZones::query(const DnsPlace& place, DnsType type) {
    Zone& zone = zones_[index_.at(place.zone)];
    for (; zone.query_server < place.zone->servers.size(); ++zone.query_server) {
        const DnsServer& server = place.zone->servers[zone.query_server];
        ServerHistory& history = servers_[server.text()];
        if (history.has_answered || history.failed_queries < kSilentServerTriesMax) {
            ++lookups_;
            auto records = lookup_.query(place.owner, type, server);
            auto dhcids = records ? lookup_.query(place.owner, DnsType::Dhcid, server) : records;
            if (dhcids) {
                history.has_answered = true;
                DnsNode node;
                for (DnsRr& rr : *records) add_to_node(node, std::move(rr));
                for (DnsRr& rr : *dhcids) add_to_node(node, std::move(rr));
                return node;
            }
            lookups_ = kLookupsPerStep;  // the failure may have taken a whole timeout
            // A name below a delegation fails by itself, while the server still has the zone.
            if (history.has_answered && lookup_.query(place.zone->name, DnsType::A, server)) {
                zone.report.error = dhcids.error().message;
                return std::nullopt;
            }
            ++history.failed_queries;
            history.error = dhcids.error().message;
        }
        if (zone.query_server + 1 == place.zone->servers.size()) zone.report.error = history.error;
    }
    return std::nullopt;
}

bool RepairZones::step_is_full() const { return lookups_ >= kLookupsPerStep; }

std::deque<FoundRecord> RepairZones::take_records(std::size_t count) {
    std::deque<FoundRecord> found;
    while (taking_ < zones_.size() && found.size() < count) {
        Zone& zone = zones_[taking_];
        if (zone.nodes.empty()) {
            ++taking_;
            continue;
        }
        const auto entry = zone.nodes.extract(zone.nodes.begin());
        const auto add = [&](const Ip& address, const std::string& name, bool forward) {
            FoundRecord one{{{address}, name, entry.mapped().dhcid}, forward};
            // This leaves out glue for other zones, and names that are no reverse names.
            const DnsPlace place = place_of(one.record, forward);
            if (place.zone == zone.settings && place.owner == entry.key()) {
                found.push_back(std::move(one));
            }
        };
        for (const Ip& address : entry.mapped().addresses) add(address, entry.key(), true);
        for (const std::string& name : entry.mapped().pointers) {
            const auto address = address_in_reverse_name(entry.key(), zone.classless_first);
            if (address) add(*address, name, false);
        }
    }
    return found;
}

std::vector<ZoneReport> RepairZones::reports() const {
    std::vector<ZoneReport> all;
    all.reserve(zones_.size());
    const auto has_answered = [&](const DnsServer& server) {
        const auto history = servers_.find(server.text());
        return history != servers_.end() && history->second.has_answered;
    };
    for (const Zone& zone : zones_) {
        all.push_back(zone.report);
        const auto servers_left = std::span(zone.settings->servers).subspan(zone.query_server);
        all.back().answers = std::ranges::any_of(servers_left, has_answered);
    }
    return all;
}

}  // namespace leasehold
