#include "dns/repair.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "dns/dhcid.h"
#include "dns/keeper.h"
#include "dns/plan.h"
#include "dns/steps.h"

namespace leasehold {
namespace {

constexpr std::size_t kRepairPage = 500;
/// The keeper only estimates the database's time when it notes an attempt.
constexpr Duration kAttemptTimeMargin = seconds(2);
constexpr std::size_t kSha256DhcidSize = 35;

struct RepairRows {
    std::optional<Lease> lease;
    std::vector<DnsRecord> records;
};

Result<std::map<Ip, RepairRows>> read_repair_rows(DnsStore& store, const std::set<Ip>& addresses) {
    std::map<Ip, RepairRows> rows;
    if (addresses.empty()) return rows;
    const std::vector<Ip> keys(addresses.begin(), addresses.end());
    for (std::size_t at = 0; at < keys.size(); at += kDnsKeysMax) {
        const auto some = std::span(keys).subspan(at, std::min(kDnsKeysMax, keys.size() - at));
        auto leases = store.leases_at(some);
        if (!leases) return std::unexpected(leases.error());
        auto records = store.records_at(some);
        if (!records) return std::unexpected(records.error());
        for (Lease& lease : *leases) rows[lease.address].lease = std::move(lease);
        for (DnsRecord& record : *records) rows[record.id.address].records.push_back(record);
    }
    return rows;
}

RepairFinding finding_about(const DnsRecord& record, bool forward, RepairFinding::Kind kind) {
    const Ip& address = record.id.address;
    const DnsType type = !forward ? DnsType::Ptr : address.is_v4() ? DnsType::A : DnsType::Aaaa;
    return {kind, type, record.name, address};
}

/// Describes how the node differs from the record. nullopt: it does not.
std::optional<RepairFinding> difference_from(const DnsNode& node, const DnsRecord& record,
                                             bool forward) {
    RepairFinding finding = finding_about(record, forward, RepairFinding::Kind::Missing);
    const auto wrong = [&](std::string detail) {
        finding.kind = RepairFinding::Kind::Wrong;
        finding.detail = std::move(detail);
        return finding;
    };
    if (!forward) {
        for (const std::string& name : node.pointers) {
            if (name != record.name) return wrong("it points to " + name);
        }
        return node.pointers.empty() ? std::optional(finding) : std::nullopt;
    }
    if (std::ranges::count(node.addresses, record.id.address) == 0) {
        for (const Ip& other : node.addresses) {
            if (other.is_v4() != record.id.address.is_v4()) continue;
            return wrong("the name has the address " + other.text());
        }
        return finding;
    }
    // In the other modes the DHCID decides nothing, or may be that of the host's other lease.
    const bool must_match = record.mode == ConflictMode::CheckWithDhcid;
    const bool must_exist = must_match || record.mode == ConflictMode::CheckExistsWithDhcid;
    if (must_exist && node.dhcid.empty()) return wrong("the name has no DHCID");
    if (must_match && node.dhcid != record.dhcid) return wrong("the name has another DHCID");
    return std::nullopt;
}

bool has_record_of(const Lease& lease, const DnsRecordId& id) {
    return id.key == record_key(lease.hostname, dhcid_of(lease));
}

/// The flags do not matter, because a client may update its own forward record. A lease from
/// another server may have only the first label, or no name at all, while that server's DHCID fits
/// its client.
bool has_name(Lease lease, const DnsRecord& found) {
    if (lease.hostname == found.name) return true;
    if (lease.fqdn_forward || lease.fqdn_reverse) return false;
    if (found.name.starts_with(lease.hostname + ".")) return true;
    lease.hostname = found.name;
    return dhcid_of(lease) == found.dhcid;
}

/// True if a lease or a row of `dns_record` accounts for the record in DNS.
bool is_accounted_for(const FoundRecord& found, const RepairRows& rows) {
    const std::string& name = found.record.name;
    if (rows.lease && is_live(*rows.lease) && has_name(*rows.lease, found.record)) return true;
    return std::ranges::any_of(rows.records, [&](const DnsRecord& known) {
        const DnsState state = found.forward ? known.forward : known.reverse;
        return known.name == name && state != DnsState::Unused;
    });
}

bool wants_pointer(const DnsRecord& record) {
    return record.reverse == DnsState::Present || record.reverse == DnsState::Adding;
}

std::vector<IpRange> merged_pools(const std::vector<std::shared_ptr<const Config>>& families) {
    std::vector<IpRange> all, merged;
    for (const auto& config : families) {
        for (const Subnet& subnet : config->subnets) {
            for (const Pool& pool : subnet.pools) all.push_back(pool.range);
        }
    }
    std::ranges::sort(all);
    for (const IpRange& range : all) {
        if (merged.empty() || merged.back().last < range.first) merged.push_back(range);
        merged.back().last = std::max(merged.back().last, range.last);
    }
    return merged;
}

}  // namespace

DnsRepair::DnsRepair(std::vector<std::shared_ptr<const Config>> families,
                     const DnsSettings& settings, DnsLookup& lookup, RepairOptions options)
    : families_(std::move(families)),
      options_(std::move(options)),
      zones_(families_, settings, lookup, options_.zone, options_.records_max),
      pools_(merged_pools(families_)) {}

RepairReport DnsRepair::report() const {
    RepairReport report = report_;
    report.zones = zones_.reports();
    return report;
}

Result<bool> DnsRepair::step(const Stores& stores) {
    DnsStore& store = *stores.dns;
    zones_.begin_step();
    Result<void> done;
    switch (phase_) {
        case Phase::Begin:
            done = begin(store);
            break;
        case Phase::Transfer:
            if (!zones_.transfer_next()) phase_ = Phase::Leases;
            break;
        case Phase::Leases:
            done = count_unseen_leases(stores);
            break;
        case Phase::Records:
            done = compare_records(store);
            break;
        case Phase::Orphans:
            done = find_orphans(store);
            break;
        case Phase::Done:
            break;
    }
    const std::vector<DnsRecord> requests = std::exchange(requests_, {});
    if (done && options_.apply && !requests.empty()) {
        done = store.request(requests);
        if (done) report_.requests += requests.size();
    }
    return done.transform([&] { return phase_ == Phase::Done; });
}

Result<void> DnsRepair::begin(DnsStore& store) {
    const Family family = families_.at(0)->family;
    return store.backlog(family, dns_duty(family)).transform([&](const DnsBacklog& backlog) {
        begun_ = backlog.now - kAttemptTimeMargin;
        phase_ = Phase::Transfer;
    });
}

void DnsRepair::end_family(Phase next) {
    after_.reset();
    family_ = (family_ + 1) % families_.size();
    if (family_ == 0) phase_ = next;
}

Result<void> DnsRepair::count_unseen_leases(const Stores& stores) {
    const Config& config = *families_[family_];
    const LeaseKind kind = config.family == Family::V4 ? LeaseKind::V4 : LeaseKind::Na;
    const auto after = after_ ? std::optional(after_->address) : std::nullopt;
    const auto page = stores.leases->list({kind, {}, {}}, {after, kRepairPage});
    if (!page) return std::unexpected(page.error());
    std::map<Ip, const Lease*> unseen;
    std::vector<Ip> addresses;
    for (const Lease& lease : page->rows) {
        if (!wants_dns(lease) || !config.ddns_of(lease).send_updates) continue;
        unseen[lease.address] = &lease;
        addresses.push_back(lease.address);
    }
    const auto records = stores.dns->records_at(addresses);
    if (!records) return std::unexpected(records.error());
    for (const DnsRecord& record : *records) {
        const auto own = unseen.find(record.id.address);
        if (own == unseen.end()) continue;
        const bool stands_in = record.name == own->second->hostname && is_reserved(record);
        if (stands_in || has_record_of(*own->second, record.id)) unseen.erase(own);
    }
    for (const auto& [address, lease] : unseen) {
        const DnsRecord record{{address}, lease->hostname};
        if (lease->fqdn_forward && zones_.covers(zones_.place_of(record, true))) ++report_.pending;
        if (lease->fqdn_reverse && zones_.covers(zones_.place_of(record, false))) ++report_.pending;
    }
    if (page->last || page->rows.empty()) {
        end_family(Phase::Records);
    } else {
        after_ = DnsRecordId{page->rows.back().address};
    }
    return {};
}

Result<void> DnsRepair::compare_records(DnsStore& store) {
    if (page_.empty()) {
        const auto page = store.list(families_[family_]->family, DnsRows::All, after_, kRepairPage);
        if (!page) return std::unexpected(page.error());
        if (page->empty()) {
            end_family(Phase::Orphans);
            return {};
        }
        after_ = page->back().id;
        page_.assign(page->begin(), page->end());
    }
    std::vector<Suspect> suspects;
    for (; !page_.empty() && !zones_.step_is_full(); page_.pop_front()) {
        for (const bool forward : {true, false}) compare(page_.front(), forward, suspects);
    }
    return confirm(store, std::move(suspects));
}

void DnsRepair::compare(const DnsRecord& record, bool forward, std::vector<Suspect>& suspects) {
    const DnsPlace place = zones_.place_of(record, forward);
    if (!zones_.covers(place)) return;
    const DnsState state = forward ? record.forward : record.reverse;
    if (is_pending(state) || state == DnsState::Sent) ++report_.pending;
    if (state == DnsState::Conflict || state == DnsState::Refused) {
        ++report_.blocked;
        requests_.push_back({{record.id.address}, ""});
    }
    if (state != DnsState::Present) return;
    const DnsNode* copy = zones_.copy_of(place);
    auto finding = copy != nullptr ? difference_from(*copy, record, forward) : std::nullopt;
    // The copy may be older than a recent update.
    if (copy == nullptr || (finding && record.attempted_at >= begun_)) {
        const auto node = query(place, finding_about(record, forward, {}).type);
        if (!node) return;
        finding = difference_from(*node, record, forward);
    }
    if (finding) {
        suspects.push_back({record, std::move(*finding)});
    } else {
        ++report_.correct;
    }
}

Result<void> DnsRepair::confirm(DnsStore& store, std::vector<Suspect> suspects) {
    std::set<Ip> addresses, to_resend;
    for (const Suspect& suspect : suspects) addresses.insert(suspect.record.id.address);
    auto rows = read_repair_rows(store, addresses);
    if (!rows) return std::unexpected(rows.error());
    for (Suspect& suspect : suspects) {
        const RepairRows& now = (*rows)[suspect.record.id.address];
        const bool is_wanted =
            is_reserved(suspect.record) ||
            (now.lease && wants_dns(*now.lease) && has_record_of(*now.lease, suspect.record.id));
        if (!is_wanted || std::ranges::count(now.records, suspect.record) == 0) {
            ++report_.pending;
            continue;
        }
        to_resend.insert(suspect.record.id.address);
        note(std::move(suspect.finding));
    }
    for (const Ip& address : to_resend) requests_.push_back({{address}, ""});
    return {};
}

Result<void> DnsRepair::find_orphans(DnsStore& store) {
    if (unknown_.empty()) {
        if (auto taken = take_unknown_records(store); !taken) return taken;
    }
    for (; !unknown_.empty() && !zones_.step_is_full(); unknown_.pop_front()) {
        check_orphan(std::move(unknown_.front()));
    }
    return {};
}

Result<void> DnsRepair::take_unknown_records(DnsStore& store) {
    unknown_ = zones_.take_records(kRepairPage);
    if (unknown_.empty()) phase_ = Phase::Done;
    // A record without a DHCID and outside the pools is a static one.
    std::erase_if(unknown_, [&](const FoundRecord& found) {
        const Ip& address = found.record.id.address;
        const bool is_served = std::ranges::any_of(families_, [&](const auto& config) {
            return (config->family == Family::V4) == address.is_v4();
        });
        return !is_served || (found.record.dhcid.empty() && !is_in_pool(address));
    });
    std::set<Ip> addresses;
    for (const FoundRecord& found : unknown_) addresses.insert(found.record.id.address);
    auto rows = read_repair_rows(store, addresses);
    if (!rows) return std::unexpected(rows.error());
    for (FoundRecord& found : unknown_) {
        const std::vector<DnsRecord>& known = (*rows)[found.record.id.address].records;
        found.is_misplaced = !found.forward && std::ranges::any_of(known, wants_pointer);
    }
    // A misplaced pointer is deleted too, because the lease that should replace it may end first.
    std::erase_if(unknown_, [&](const FoundRecord& found) {
        return is_accounted_for(found, (*rows)[found.record.id.address]) ||
               (found.is_misplaced && !options_.delete_orphans);
    });
    return {};
}

void DnsRepair::check_orphan(FoundRecord found) {
    DnsRecord& record = found.record;
    RepairFinding finding = finding_about(record, found.forward, RepairFinding::Kind::Orphaned);
    // The keeper may have removed the record, and then its row, since the transfer.
    const auto node = query(zones_.place_of(record, found.forward), finding.type);
    if (!node || node->dhcid != record.dhcid) return;
    const auto there = found.forward ? std::ranges::count(node->addresses, record.id.address)
                                     : std::ranges::count(node->pointers, record.name);
    if (there == 0) return;
    if (record.dhcid.size() != kSha256DhcidSize) {
        finding.detail = "it has no valid DHCID, so it may be a static record";
    } else if (!is_in_pool(record.id.address) && !was_reserved_here(record)) {
        finding.detail = "its address is in no pool, so it may belong to another DHCP server";
    } else {
        finding.detail = name_fault(record.name);
    }
    finding.deletable = finding.detail.empty();
    if (finding.deletable && options_.delete_orphans) {
        // The default mode makes the removal of an address depend on this very DHCID.
        record.id.key = record_key(record.name, record.dhcid);
        (found.forward ? record.forward : record.reverse) = DnsState::Present;
        requests_.push_back(std::move(record));
    }
    if (!found.is_misplaced) note(std::move(finding));
}

std::optional<DnsNode> DnsRepair::query(const DnsPlace& place, DnsType type) {
    auto node = zones_.query(place, type);
    if (!node) ++report_.unchecked;
    return node;
}

void DnsRepair::note(RepairFinding finding) {
    using Kind = RepairFinding::Kind;
    ++(finding.kind == Kind::Missing ? report_.missing
       : finding.kind == Kind::Wrong ? report_.wrong
                                     : report_.orphaned);
    if (report_.findings.size() < kRepairFindingsMax) {
        report_.findings.push_back(std::move(finding));
    }
}

bool DnsRepair::was_reserved_here(const DnsRecord& found) const {
    const auto has_subnet = [&](const auto& config) {
        return (config->family == Family::V4) == found.id.address.is_v4() &&
               config->subnet_of(found.id.address) != nullptr;
    };
    return found.dhcid == dhcid_of_reserved(found.name) &&
           std::ranges::any_of(families_, has_subnet);
}

bool DnsRepair::is_in_pool(const Ip& address) const {
    const auto after = std::ranges::upper_bound(pools_, address, {}, &IpRange::first);
    return after != pools_.begin() && std::prev(after)->contains(address);
}

}  // namespace leasehold
