#include "store/memory/memory_dns_store.h"

#include <algorithm>

#include "store/memory/memory_lease_store.h"

namespace leasehold {
namespace {

bool is_in_family(const DnsRecordId& id, Family family) {
    return id.address.is_v4() == (family == Family::V4);
}

}  // namespace

Result<DutyState> MemoryDnsStore::take_duty(const DutyClaim& claim, Duration length) {
    const DatabaseTime now = leases_.now();
    const std::lock_guard lock(mutex_);
    Duty& duty = duties_[claim.duty];
    const bool is_own = duty.term > 0 && duty.holder.instance == claim.instance;
    if (!is_own && duty.term > 0 && now < duty.ends_at) return DutyState{now, false, duty.term};
    duty = {claim, now + length, duty.term + (is_own ? 0 : 1)};
    return DutyState{now, true, duty.term};
}

Result<void> MemoryDnsStore::release_duty(const DutyClaim& claim) {
    const std::lock_guard lock(mutex_);
    Duty& duty = duties_[claim.duty];
    if (duty.holder.instance == claim.instance) duty.ends_at = {};
    return {};
}

Result<DutyHolders> MemoryDnsStore::holders() {
    DutyHolders all{leases_.now()};
    const std::lock_guard lock(mutex_);
    for (const auto& [name, duty] : duties_) {
        if (all.now < duty.ends_at) all.frontends[name] = duty.holder.frontend;
    }
    return all;
}

Result<std::vector<Lease>> MemoryDnsStore::leases_at(std::span<const Ip> addresses) {
    return leases_.rows_at(addresses);
}

Result<std::vector<DnsRecord>> MemoryDnsStore::records_at(std::span<const Ip> addresses) {
    const std::lock_guard lock(mutex_);
    std::vector<DnsRecord> found;
    for (const Ip& address : addresses) {
        auto at = records_.lower_bound({address});
        for (; at != records_.end() && at->first.address == address; ++at) {
            found.push_back(at->second);
        }
    }
    return found;
}

Result<std::vector<DnsRecord>> MemoryDnsStore::records_named(std::span<const std::string> names) {
    const std::lock_guard lock(mutex_);
    std::vector<DnsRecord> found;
    for (const std::string& name : std::set(names.begin(), names.end())) {
        auto group = by_name_.lower_bound({name, false, DnsState::Unused});
        for (; group != by_name_.end() && std::get<0>(group->first) == name; ++group) {
            std::size_t left = kNamesakesMax;
            for (auto at = group->second.begin(); at != group->second.end() && left-- > 0; ++at) {
                found.push_back(records_.at(at->second));
            }
        }
    }
    return found;
}

Result<std::vector<DnsRecord>> MemoryDnsStore::list(Family family, DnsRows which,
                                                    const std::optional<DnsRecordId>& after,
                                                    std::size_t limit) {
    const std::lock_guard lock(mutex_);
    std::vector<DnsRecord> page;
    const auto fill = [&](const auto& rows, auto id_of) {
        auto at = after ? rows.upper_bound(*after) : rows.begin();
        for (; at != rows.end() && page.size() < limit; ++at) {
            if (is_in_family(id_of(*at), family)) page.push_back(records_.at(id_of(*at)));
        }
    };
    if (which == DnsRows::Pending) {
        fill(pending_, [](const DnsRecordId& id) { return id; });
    } else {
        fill(records_, [](const auto& entry) { return entry.first; });
    }
    return page;
}

Result<DnsBacklog> MemoryDnsStore::backlog(Family family, const std::string& duty) {
    DnsBacklog backlog{leases_.now()};
    const std::lock_guard lock(mutex_);
    if (backlog.now < duties_[duty].ends_at) backlog.keeper = duties_[duty].holder.frontend;
    for (const DnsRecordId& id : pending_) {
        if (!is_in_family(id, family)) continue;
        const DnsRecord& record = records_.at(id);
        ++backlog.records;
        backlog.oldest = std::min(backlog.oldest.value_or(record.planned_at), record.planned_at);
        if (backlog.error.empty()) backlog.error = record.error;
    }
    return backlog;
}

void MemoryDnsStore::erase(const DnsRecordId& id) {
    const auto row = records_.extract(id);
    if (row.empty()) return;
    pending_.erase(id);
    const DnsRecord& record = row.mapped();
    const auto group = by_name_.find({record.name, id.address.is_v4(), record.forward});
    group->second.erase({record.since, id});
    if (group->second.empty()) by_name_.erase(group);
}

Result<bool> MemoryDnsStore::write(const DutyClaim& claim, const DnsChanges& changes) {
    const std::lock_guard lock(mutex_);
    const Duty& duty = duties_[claim.duty];
    if (duty.term == 0 || duty.holder.instance != claim.instance) return false;
    for (const DnsRecordId& id : changes.erase) erase(id);
    for (const DnsRecord& record : changes.put) {
        erase(record.id);
        records_.emplace(record.id, record);
        if (record.pending()) pending_.insert(record.id);
        by_name_[{record.name, record.id.address.is_v4(), record.forward}].emplace(record.since,
                                                                                   record.id);
    }
    for (const std::uint64_t id : changes.requests_done) requests_.erase(id);
    for (const DnsRecord& record : changes.new_requests) requests_[++last_request_] = record;
    return true;
}

Result<void> MemoryDnsStore::request(std::span<const DnsRecord> records) {
    const std::lock_guard lock(mutex_);
    for (const DnsRecord& record : records) requests_[++last_request_] = record;
    return {};
}

Result<std::vector<DnsRequest>> MemoryDnsStore::requests(Family family, std::size_t limit) {
    const std::lock_guard lock(mutex_);
    std::vector<DnsRequest> found;
    for (auto at = requests_.begin(); at != requests_.end() && found.size() < limit; ++at) {
        if (is_in_family(at->second.id, family)) found.push_back({at->first, at->second});
    }
    return found;
}

}  // namespace leasehold
