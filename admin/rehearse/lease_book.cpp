#include "admin/rehearse/lease_book.h"

#include <algorithm>

namespace leasehold {
namespace {

std::uint64_t owner_hash(const Bytes& owner) { return hash64(owner, HashSeed::Known); }

/// Identifies the device, whatever subnet and identifier its owner key has.
std::uint64_t holder_hash(const Lease& lease) {
    const bool by_hardware = lease.kind == LeaseKind::V4 && !lease.hwaddr.empty();
    return owner_hash(by_hardware ? lease.hwaddr : lease.client_id);
}

bool is_of_sender(const Lease& row, const CapturedMessage& request) {
    if (!request.hwaddr.empty() && !row.hwaddr.empty()) return row.hwaddr == request.hwaddr;
    return !row.client_id.empty() && row.client_id == request.client_id;
}

Lease assumed_lease(const Question& question, const OldExchange& old, const GivenLease& given,
                    const Config& config) {
    Lease lease;
    lease.kind = given.kind;
    lease.address = given.prefix.address;
    lease.prefix_length = given.prefix.length;
    lease.subnet_id = std::ranges::min(question.subnet_ids);
    lease.owner = owner_key(given.kind, lease.subnet_id, question.iaid, question.client);
    for (const std::uint32_t id : question.subnet_ids) {
        if (config.subnet(id)->prefix.contains(lease.address)) lease.subnet_id = id;
    }
    // For a new client the row has expired, and only remembers the address.
    if (old.request.purpose == CapturedMessage::Purpose::Extend) {
        lease.expires_at = old.time + kSkewMargin;
    }
    return lease;
}

}  // namespace

bool LeaseBook::Stored::supersedes(DatabaseTime from, DatabaseTime until) const {
    // Some lease files do not say when a lease began, so its end counts too.
    return begun + kSkewMargin >= from || (written >= from && end + kSkewMargin >= until);
}

void LeaseBook::add_stored(Lease lease) {
    Entry& entry = entries_[lease.address];
    const DatabaseTime begun = lease.state == LeaseState::Assigned
                                   ? begun_at(lease)
                                   : std::min(lease.changed_at, lease.expires_at);
    entry.stored =
        Stored{holder_hash(lease), begun, lease.changed_at, lease.expires_at, lease.subnet_id};
    last_write_ = std::max(last_write_, lease.changed_at);
    stored_by_owner_[owner_hash(lease.owner)] = &entry;
    entry.lease = std::move(lease);
}

Facts LeaseBook::rows_for(const Question& question, DatabaseTime now) const {
    Facts facts;
    facts.now = now;
    for (const Bytes& owner : question.owners()) {
        for (const auto* index : {&granted_by_owner_, &stored_by_owner_}) {
            const auto found = index->find(owner_hash(owner));
            if (found == index->end() || found->second->lease.owner != owner) continue;
            facts.mine.push_back(found->second->lease);
            break;
        }
    }
    for (const Ip& address : question.candidates) {
        const auto found = entries_.find(address);
        if (found != entries_.end()) facts.at_candidates.push_back(found->second.lease);
    }
    return facts;
}

/// Whether a row of the client, or at the given address, was live when the old server replied.
bool LeaseBook::existed(const Lease& row, const OldExchange& old, const GivenLease& given) const {
    if (row.expires_at <= old.time + kSkewMargin) return false;
    const Entry& entry = entries_.at(row.address);
    const bool is_given = row.address == given.prefix.address;
    if (is_given && row.state == LeaseState::Assigned && is_of_sender(row, old.request)) {
        return true;
    }
    // The capture has missed the end of that lease, unless two clients have become one.
    if (entry.granted_at) return !is_given && row.client_id != old.request.client_id;
    return !entry.stored->supersedes(old.time, end_of(old.time, given.valid));
}

Facts LeaseBook::look_up(const Question& question, const OldExchange& old,
                         const Config& config) const {
    Facts facts = rows_for(question, old.time);
    const auto given = std::ranges::find_if(old.reply.leases, [&](const GivenLease& lease) {
        return lease.kind == question.kind &&
               (lease.iaid == question.iaid || (config.ignores_iaid && question.iaid == 0));
    });
    if (given == old.reply.leases.end() || question.subnet_ids.empty()) return facts;
    const Ip& address = given->prefix.address;
    std::erase_if(facts.mine, [&](const Lease& row) { return !existed(row, old, *given); });
    std::erase_if(facts.at_candidates, [&](const Lease& row) {
        const bool may_be_own = is_of_sender(row, old.request);
        return row.address == address || (may_be_own && !existed(row, old, *given));
    });
    const auto there = entries_.find(address);
    if (there != entries_.end() && existed(there->second.lease, old, *given)) {
        facts.at_candidates.push_back(there->second.lease);
    } else if (facts.mine.empty()) {
        facts.mine.push_back(assumed_lease(question, old, *given, config));
    }
    // The client's leases look old, so that lease caching does not shorten the new lifetime.
    for (Lease& row : facts.mine) row.valid_lifetime = kInfiniteLifetime - 1;
    return facts;
}

void LeaseBook::grant(Lease lease, const OldExchange& old, std::optional<std::uint32_t> client) {
    Entry& entry = entries_[lease.address];
    if (!entry.granted_at) ++granted_;
    if (!entry.granted_at || entry.lease.owner != lease.owner) {
        const bool extends = old.request.purpose == CapturedMessage::Purpose::Extend;
        entry.granted_at = extends ? DatabaseTime() : old.time;
    }
    entry.client = client;
    granted_by_owner_[owner_hash(lease.owner)] = &entry;
    entry.lease = std::move(lease);
}

void LeaseBook::release(const Ip& address, const OldExchange& old) {
    const auto found = entries_.find(address);
    if (found == entries_.end() || !is_of_sender(found->second.lease, old.request)) return;
    // It expires, so that it still counts for earlier requests, which may be decided last.
    DatabaseTime& end = found->second.lease.expires_at;
    end = std::min(end, old.time - kSkewMargin);
    found->second.client.reset();
}

std::optional<DatabaseTime> LeaseBook::granted_until(const Ip& address) const {
    const auto found = entries_.find(address);
    if (found == entries_.end() || !found->second.granted_at) return std::nullopt;
    return found->second.lease.expires_at;
}

std::optional<std::uint32_t> LeaseBook::stored_subnet_id(const Lease& lease,
                                                         DatabaseTime time) const {
    const auto found = entries_.find(lease.address);
    if (found == entries_.end()) return std::nullopt;
    const std::optional<Stored>& stored = found->second.stored;
    if (!stored || stored->holder != holder_hash(lease) || stored->end <= time) return std::nullopt;
    return stored->subnet_id;
}

std::vector<LeaseBook::Missing> LeaseBook::missing(DatabaseTime now) const {
    std::vector<Missing> all;
    for (const auto& [address, entry] : entries_) {
        const Lease& lease = entry.lease;
        const std::uint64_t owner = owner_hash(lease.owner);
        if (!entry.client || lease.expires_at <= now) continue;
        if (granted_by_owner_.at(owner) != &entry) continue;  // the client has moved
        if (entry.stored && entry.stored->holder == holder_hash(lease) && entry.stored->end > now)
            continue;
        const auto is_newer = [&](const std::optional<Stored>& stored) {
            return stored && stored->supersedes(begun_at(lease), lease.expires_at);
        };
        const auto elsewhere = stored_by_owner_.find(owner);
        if (elsewhere != stored_by_owner_.end() && is_newer(elsewhere->second->stored)) continue;
        if (is_newer(entry.stored)) continue;
        const bool is_new = !stored_by_owner_.empty() && *entry.granted_at > last_write_;
        all.push_back({address, *entry.client, is_new});
    }
    std::ranges::sort(all, {}, &Missing::address);
    return all;
}

}  // namespace leasehold
