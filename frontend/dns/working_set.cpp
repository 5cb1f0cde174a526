#include "dns/working_set.h"

#include <algorithm>
#include <tuple>

#include "dns/dhcid.h"
#include "dns/plan.h"

namespace leasehold {
namespace {

/// Ties go to the lower address, which is the first in a DHCPv6 reply.
bool is_newer(const DnsRecord& one, const DnsRecord& other) {
    return std::tie(one.since, other.id) > std::tie(other.since, one.id);
}

/// True if adding `one` would replace the address of `other`, which has the same name and family.
bool competes(const DnsRecord& one, const DnsRecord& other) {
    return one.mode != ConflictMode::CheckWithDhcid || one.dhcid == other.dhcid;
}

bool has_or_gets_name(const DnsRecord* record) {
    return is_published(record->forward) || record->forward == DnsState::Adding;
}

bool is_same_host(const DnsRecord& one, const DnsRecord& other) {
    return one.id.key == other.id.key || (!one.hwaddr.empty() && one.hwaddr == other.hwaddr);
}

/// Orders the records that are being added under one name; the lowest gets it. A holder that is
/// only sent again goes before new records, and those go before the losers of earlier conflicts.
auto rank_of_claim(const DnsRecord& record) {
    return std::tuple(has_lost_conflict(record), record.attempted_at == DatabaseTime{},
                      record.since, record.id);
}

const DnsRecord* newest_in(const std::vector<const DnsRecord*>& records, DnsState state) {
    const auto found = std::ranges::find(records, state, &DnsRecord::forward);
    return found == records.end() ? nullptr : *found;
}

/// True if both records are about one address and, as PTR records, have one owner name.
bool has_same_place(const DnsRecord& one, const DnsRecord& other, bool forward) {
    return one.id.address == other.id.address &&
           (forward || one.reverse_zone == other.reverse_zone);
}

}  // namespace

bool has_lost_conflict(const DnsRecord& record) { return record.error.starts_with(kNameIsTaken); }

bool is_dual_stack(const DnsRecord& one, const DnsRecord& other) {
    return is_same_host(one, other) && one.name == other.name &&
           one.id.address.is_v4() != other.id.address.is_v4();
}

Result<WorkingSet> WorkingSet::read(DnsStore& store, const std::vector<const DnsRecord*>& records) {
    std::set<Ip> addresses;
    std::set<std::string> names;
    for (const DnsRecord* record : records) {
        addresses.insert(record->id.address);
        names.insert(record->name);
    }
    auto at = store.records_at(std::vector(addresses.begin(), addresses.end()));
    if (!at) return std::unexpected(at.error());
    auto named = store.records_named(std::vector(names.begin(), names.end()));
    if (!named) return std::unexpected(named.error());
    WorkingSet set;
    for (const auto* rows : {&*at, &*named}) {
        for (const DnsRecord& row : *rows) {
            const auto [entry, is_new] = set.records_.try_emplace(row.id, row);
            if (is_new) set.by_name_[row.name].push_back(&entry->second);
        }
    }
    for (auto& [name, rows] : set.by_name_) {
        std::ranges::sort(rows, [](auto* one, auto* other) { return is_newer(*one, *other); });
    }
    return set;
}

const DnsRecord* WorkingSet::find(const DnsRecordId& id) const {
    const auto found = records_.find(id);
    return found == records_.end() ? nullptr : &found->second;
}

DnsRecord& WorkingSet::edit(const DnsRecord& record) {
    edited_.insert(record.id);
    return records_.at(record.id);
}

DnsChanges WorkingSet::changes() const {
    DnsChanges changes;
    for (const DnsRecordId& id : edited_) {
        const DnsRecord& record = records_.at(id);
        if (is_finished(record)) {
            changes.erase.push_back(id);
        } else {
            changes.put.push_back(record);
        }
    }
    for (const Ip& address : requested_) changes.new_requests.push_back({{address}, ""});
    return changes;
}

Result<void> WorkingSet::read_leases(DnsStore& store,
                                     const std::vector<const DnsRecord*>& records) {
    if (records.empty()) return {};
    std::set<Ip> addresses;
    for (const DnsRecord* record : records) addresses.insert(record->id.address);
    const auto leases = store.leases_at(std::vector(addresses.begin(), addresses.end()));
    if (!leases) return std::unexpected(leases.error());
    for (const Lease& lease : *leases) leases_.emplace(lease.address, lease);
    return {};
}

DhcpdName WorkingSet::dhcpd_name_of(const DnsRecord& record) const {
    if (guessed_.contains(record.id)) return {record.name, guessed_.at(record.id)};
    const auto lease = leases_.find(record.id.address);
    if (lease == leases_.end()) return {};
    const auto noted = dhcpd_name_in(lease->second.user_context);
    return noted && noted->name == record.name ? *noted : DhcpdName();
}

bool WorkingSet::guess_guard(const DnsRecord& record, bool tried) {
    const auto lease = leases_.find(record.id.address);
    if (lease == leases_.end() || is_marked(record)) return false;
    const Bytes dhcid = dhcid_of(lease->second);
    const bool stands_in = lease->second.hostname == record.name && is_reserved(record);
    if (!stands_in && (tried || record.id.key != record_key(record.name, dhcid))) return false;
    if (newest_in(by_name_.at(record.name), DnsState::Present) != nullptr) return false;
    // A reservation's own DHCID is not the one that Kea or dhcpd's style `standard` has written.
    const auto guard = stands_in && !tried ? DhcpdGuard{DhcpdGuard::Kind::Dhcid, dhcid}
                                           : interim_guard_of(lease->second);
    if (guard) guessed_[record.id] = *guard;
    return guard.has_value();
}

std::vector<const DnsRecord*> WorkingSet::namesakes(const DnsRecord& record,
                                                    bool same_family) const {
    std::vector<const DnsRecord*> found;
    const auto rows = by_name_.find(record.name);
    if (rows == by_name_.end()) return found;
    for (const DnsRecord* other : rows->second) {
        const bool is_same = other->id.address.is_v4() == record.id.address.is_v4();
        if (is_same == same_family && other->id != record.id) found.push_back(other);
    }
    return found;
}

std::vector<const DnsRecord*> WorkingSet::pending_near(const DnsRecord& record) const {
    std::vector<const DnsRecord*> near = namesakes(record, /*same_family=*/true);
    const Ip& address = record.id.address;
    for (auto at = records_.lower_bound({address}); at != records_.end(); ++at) {
        if (at->first.address != address) break;
        if (at->second.name != record.name) near.push_back(&at->second);
    }
    std::erase_if(near, [](const DnsRecord* other) { return !other->pending(); });
    return near;
}

const DnsRecord* WorkingSet::removal_before(const DnsRecord& record, bool forward) const {
    // A removal touches only its own name and address. Another record has both when a device comes
    // back with another client identifier.
    for (const DnsRecord* other : namesakes(record, /*same_family=*/true)) {
        const DnsState state = forward ? other->forward : other->reverse;
        if (has_same_place(*other, record, forward) && state == DnsState::Removing) return other;
    }
    if (!forward && is_reserved(record)) {
        // A lease's PTR record may lack a DHCID, and would then look like a static one.
        const auto near = pending_near(record);
        const auto removal = std::ranges::find_if(near, [&](const DnsRecord* other) {
            return has_same_place(*other, record, false) && other->reverse == DnsState::Removing;
        });
        if (removal != near.end()) return *removal;
    }
    // The name's previous owner must leave first, or the new one would run into a conflict.
    const auto others = forward ? namesakes(record, true) : std::vector<const DnsRecord*>();
    return newest_in(others, DnsState::Removing);
}

const DnsRecord* WorkingSet::heir_of(const DnsRecord& record, bool forward) const {
    for (const DnsRecord* other : namesakes(record, /*same_family=*/true)) {
        if (!has_same_place(*other, record, forward)) continue;
        const DnsState state = forward ? other->forward : other->reverse;
        // An heir fails while the server refuses the handover.
        const bool wants =
            state == DnsState::Adding || state == DnsState::Conflict || state == DnsState::Refused;
        if (wants && (is_reserved(record) || is_reserved(*other))) return other;
    }
    return nullptr;
}

const DnsRecord* WorkingSet::holder_against(const DnsRecord& record) const {
    for (const DnsRecord* other : namesakes(record, /*same_family=*/true)) {
        if (is_same_host(record, *other) || !has_or_gets_name(other)) continue;
        if (is_published(other->forward) || rank_of_claim(*other) < rank_of_claim(record)) {
            return other;
        }
    }
    return nullptr;
}

bool WorkingSet::is_superseded(const DnsRecord& record) const {
    return std::ranges::any_of(namesakes(record, true), [&](const DnsRecord* other) {
        return is_published(other->forward) && is_newer(*other, record) && competes(record, *other);
    });
}

const DnsRecord* WorkingSet::lender_for(const DnsRecord& record) const {
    // An earlier lease of this client may still have the name with a borrowed DHCID.
    for (const DnsRecord* other : namesakes(record, /*same_family=*/true)) {
        const bool same_client = other->id.key == record.id.key;
        if (same_client && is_published(other->forward) && other->dhcid != record.dhcid)
            return other;
    }
    for (const DnsRecord* other : namesakes(record, /*same_family=*/false)) {
        const bool same_host = is_dual_stack(record, *other);
        if (same_host && has_or_gets_name(other) && other->dhcid != record.dhcid) return other;
    }
    return nullptr;
}

std::optional<Ip> WorkingSet::marked_address_displaced_by(const DnsRecord& record) const {
    if (!is_marked(record)) return std::nullopt;
    auto others = namesakes(record, /*same_family=*/true);
    std::erase_if(others, [](const DnsRecord* other) { return !is_marked(*other); });
    // The holder is superseded before the first try, which may get no answer.
    for (const DnsState state : {DnsState::Present, DnsState::Superseded}) {
        if (const DnsRecord* holder = newest_in(others, state)) return holder->id.address;
    }
    return std::nullopt;
}

void WorkingSet::supersede_others(const DnsRecord& record) {
    for (const DnsRecord* other : namesakes(record, /*same_family=*/true)) {
        // A DNS server that has taken this address has dropped all others.
        const bool displaced = record.forward == DnsState::Present || competes(record, *other);
        if (is_published(other->forward) && displaced) edit(*other).forward = DnsState::Superseded;
    }
}

void WorkingSet::wake_other_family(const DnsRecord& record) {
    for (const DnsRecord* other : namesakes(record, /*same_family=*/false)) {
        if (other->forward == DnsState::Conflict && is_dual_stack(record, *other)) {
            requested_.insert(other->id.address);
        }
    }
}

void WorkingSet::restore_successor(const DnsRecord& removed, bool forward) {
    const auto direction = forward ? &DnsRecord::forward : &DnsRecord::reverse;
    for (const DnsRecord* other : namesakes(removed, /*same_family=*/true)) {
        if (has_same_place(*other, removed, forward) && is_published(other->*direction)) {
            edit(*other).*direction = DnsState::Adding;
        }
    }
}

void WorkingSet::wake_superseded(const DnsRecord& record) {
    const auto others = namesakes(record, /*same_family=*/true);
    for (const DnsRecord* waiting : others) {
        if (waiting->forward != DnsState::Superseded) continue;
        const auto beats_it = [&](const DnsRecord* other) {
            return has_or_gets_name(other) && competes(*waiting, *other);
        };
        if (std::ranges::none_of(others, beats_it)) edit(*waiting).forward = DnsState::Adding;
    }
}

void WorkingSet::pass_name_on(const DnsRecord& record, bool confirmed) {
    const auto others = namesakes(record, /*same_family=*/true);
    const auto wake = [&](const DnsRecord* next) {
        if (next == nullptr) return;
        DnsRecord& woken = edit(*next);
        woken.forward = DnsState::Adding;
        // kea-dhcp-ddns has skipped the PTR if the name was taken.
        if (woken.reverse == DnsState::Sent) woken.reverse = DnsState::Adding;
    };
    if (!confirmed) wake(newest_in(others, DnsState::Sent));
    wake_superseded(record);
    if (std::ranges::any_of(others, has_or_gets_name)) return;
    wake(newest_in(others, DnsState::Conflict));
    // The other family has a keeper of its own, perhaps on another frontend.
    const auto foreign = namesakes(record, /*same_family=*/false);
    if (std::ranges::any_of(foreign, [](auto* other) { return is_published(other->forward); })) {
        return;
    }
    for (const DnsState state : {DnsState::Conflict, DnsState::Adding}) {
        if (const DnsRecord* next = newest_in(foreign, state)) requested_.insert(next->id.address);
    }
}

}  // namespace leasehold
