#include "store/memory/memory_lease_store.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/check.h"
#include "domain/lease_columns.h"
#include "domain/lease_marks.h"
#include "domain/overlap.h"
#include "domain/ownerless_lease.h"
#include "store/events/change_events.h"
#include "store/lease_table/reclaim_rule.h"
#include "store/lease_table/screening.h"
#include "store/lease_table/write_id.h"

namespace leasehold {

MemoryDatabase::MemoryDatabase(std::function<DatabaseTime()> clock, StoreOptions options)
    : clock_(std::move(clock)), options_(std::move(options)) {
    counts_.complete = true;
}

DatabaseTime MemoryDatabase::now() const {
    const std::lock_guard lock(mutex_);
    return clock_();
}

std::vector<Lease> MemoryDatabase::rows() const {
    const std::lock_guard lock(mutex_);
    std::vector<Lease> all;
    for (const auto& [address, row] : rows_) all.push_back(row);
    return all;
}

void MemoryDatabase::overwrite(std::span<const Lease> rows) {
    const std::lock_guard lock(mutex_);
    // An owner may move from one of these rows to another.
    for (const Lease& row : rows) {
        if (rows_.contains(row.address)) remove(row.address);
    }
    for (const Lease& row : rows) {
        put(row);
        count(row.address, std::nullopt);
    }
}

std::vector<Lease> MemoryDatabase::rows_at(std::span<const Ip> addresses) const {
    const std::lock_guard lock(mutex_);
    std::vector<Lease> found;
    for (const Ip& address : addresses) {
        if (const auto row = rows_.find(address); row != rows_.end()) found.push_back(row->second);
    }
    return found;
}

void MemoryDatabase::clear() {
    const std::lock_guard lock(mutex_);
    while (!rows_.empty()) remove(rows_.begin()->first);
}

/// erase(), and counts it.
void MemoryDatabase::remove(const Ip& address) {
    const Lease before = rows_.at(address);
    erase(before.address);
    count(before.address, before);
}

std::vector<Facts> MemoryDatabase::look_up(std::span<const Question> questions) const {
    const std::lock_guard lock(mutex_);
    const DatabaseTime now = clock_();
    std::vector<Facts> answers;
    for (const Question& question : questions) {
        Facts facts{now, {}, {}};
        for (const Bytes& owner : question.owners()) {
            const auto found = owners_.find(owner);
            if (found != owners_.end()) facts.mine.push_back(rows_.at(found->second));
        }
        for (const Ip& candidate : question.candidates) {
            const auto found = rows_.find(candidate);
            if (found != rows_.end()) facts.at_candidates.push_back(found->second);
        }
        answers.push_back(std::move(facts));
    }
    slots_.add_to(questions, answers);
    return answers;
}

std::size_t MemoryDatabase::forget_slots() {
    const std::lock_guard lock(mutex_);
    return slots_.forget(clock_());
}

void MemoryDatabase::put(Lease row) {
    const auto there = rows_.find(row.address);
    undo_.emplace_back(row.address,
                       there == rows_.end() ? std::nullopt : std::optional(there->second));
    if (there != rows_.end() && !there->second.owner.empty()) owners_.erase(there->second.owner);
    if (!row.owner.empty()) {
        const bool unique = owners_.emplace(row.owner, row.address).second;
        check(unique, "the memory database gives one owner two rows");
    }
    const Ip address = row.address;
    rows_.insert_or_assign(address, std::move(row));
}

void MemoryDatabase::erase(const Ip& address) {
    const auto found = rows_.find(address);
    if (!found->second.owner.empty()) owners_.erase(found->second.owner);
    rows_.erase(found);
}

/// Newest first, so that every state on the way back is one that there was.
void MemoryDatabase::roll_back() {
    for (auto undo = std::exchange(undo_, {}); !undo.empty(); undo.pop_back()) {
        const auto& [address, row] = undo.back();
        if (row) {
            put(*row);
        } else {
            erase(address);
        }
    }
}

bool MemoryDatabase::change(const Change& change, DatabaseTime now, std::uint64_t write_id) {
    const auto found = rows_.find(change.address);
    if (found == rows_.end()) return false;
    // The own write_id: this change was applied already, and the answer was lost.
    if (found->second.write_id != change.write_id_seen && found->second.write_id != write_id) {
        return false;
    }
    Lease row = found->second;
    row.state = change.state;
    row.expires_at =
        change.hold_seconds == 0 ? std::min(row.expires_at, now) : end_of(now, change.hold_seconds);
    if (change.hold_seconds > 0) row.valid_lifetime = change.hold_seconds;
    row.changed_at = now;
    row.write_id = write_id;
    if (!change.keep_owner) remove_client(row);
    put(std::move(row));
    return true;
}

/// Others can have got none of its addresses meanwhile (overlap.h).
static bool goes_on(const Lease& row, const Lease& wanted, DatabaseTime now) {
    return row.owner == wanted.owner && row.expires_at > now &&
           row.prefix_length == wanted.prefix_length;
}

bool MemoryDatabase::overlaps(const Claim& claim, DatabaseTime now) const {
    const auto there = rows_.find(claim.lease.address);
    if (there != rows_.end() && goes_on(there->second, claim.lease, now)) return false;
    return any_in_way(rows_, claim, [&](const Lease& row) {
        return blocks_claim(row, claim, now, options_.skew_margin);
    });
}

bool MemoryDatabase::may_take(const Claim& claim, DatabaseTime now, std::uint64_t write_id) const {
    const Lease& wanted = claim.lease;
    const auto mine = owners_.find(wanted.owner);
    if (mine != owners_.end() && mine->second != wanted.address) return false;
    if (options_.unsafe_claim_for_tests) return true;
    if (wanted.kind != LeaseKind::V4 && overlaps(claim, now)) return false;
    const auto there = rows_.find(wanted.address);
    if (there == rows_.end()) return true;
    const Lease& row = there->second;
    const bool shortens = row.state == LeaseState::Assigned &&
                          row.valid_lifetime > wanted.valid_lifetime &&
                          row.expires_at > end_of(now, wanted.valid_lifetime);
    if (!row.owner.empty() && row.owner == wanted.owner &&
        (row.user_context != wanted.user_context || shortens) && row.write_id != wanted.write_id) {
        return false;
    }
    // A prefix of another length was given after what this claim goes by.
    const bool goes_by_another = claim.offers || row.prefix_length != wanted.prefix_length;
    if (goes_by_another && row.owner == wanted.owner && row.write_id != write_id) {
        return has_ended(row, now) || row.expires_at <= now;
    }
    return may_claim(there->second, wanted.owner, now, options_.skew_margin);
}

/// The same condition as the SQL fragment @alike.
static bool is_alike(const Lease& row, const Lease& wanted) {
    if (row.fqdn_forward != wanted.fqdn_forward || row.fqdn_reverse != wanted.fqdn_reverse) {
        return false;
    }
    const bool endless =
        row.valid_lifetime == kInfiniteLifetime && wanted.valid_lifetime == kInfiniteLifetime;
    const bool in_dns = row.fqdn_forward || row.fqdn_reverse;
    return has_same(column::kNoticed, row, wanted) ||
           (endless && (row.hostname == wanted.hostname || !in_dns));
}

Lease MemoryDatabase::take(const Lease& wanted, DatabaseTime now, std::uint64_t write_id) {
    const auto there = rows_.find(wanted.address);
    const bool as_before = there != rows_.end() && there->second.owner == wanted.owner &&
                           there->second.state == wanted.state &&
                           (wanted.kind == LeaseKind::V4 || goes_on(there->second, wanted, now));
    Lease row = wanted;
    row.expires_at = end_of(now, wanted.valid_lifetime);
    row.changed_at = !as_before                        ? now
                     : is_alike(there->second, wanted) ? there->second.changed_at
                                                       : now - kAmendment;
    row.write_id = write_id;
    put(row);
    return row;
}

std::optional<Lease> MemoryDatabase::extend(const Claim& claim, DatabaseTime now,
                                            std::uint64_t write_id) {
    const Lease& wanted = claim.lease;
    const auto there = rows_.find(wanted.address);
    if (there == rows_.end()) return std::nullopt;
    Lease row = there->second;
    const bool is_old = begun_at(row) + seconds(*claim.extends_from_age) <= now;
    if (!goes_on(row, wanted, now) || row.state != LeaseState::Assigned ||
        row.valid_lifetime != wanted.valid_lifetime || !(is_old || row.write_id == write_id)) {
        return std::nullopt;
    }
    row.expires_at = end_of(now, row.valid_lifetime);
    row.write_id = write_id;
    put(row);
    return row;
}

std::vector<Outcome> MemoryDatabase::apply(std::span<const Writes> batch,
                                           std::span<const std::uint64_t> write_ids) {
    check(batch.size() == write_ids.size(), "a batch has one write_id per exchange");
    std::vector<Outcome> outcomes = screen(batch);
    std::unique_lock lock(mutex_);
    slots_.screen(batch, write_ids, outcomes);
    // As in SQL: an exchange that gets only a part of its writes is taken out, and the rest is
    // written again as if it had not been there.
    while (!write_all(batch, write_ids, outcomes)) roll_back();
    slots_.write(batch, write_ids, outcomes);
    // Of a row that was written twice the first entry has it as it was.
    RowsBefore written(undo_.begin(), undo_.end());
    for (const auto& [address, before] : written) count(address, before);
    const DatabaseTime now = clock_();
    const Audience audience = audience_at(now);
    if (std::ranges::any_of(batch, [&](const Writes& writes) { return audience.wants(writes); })) {
        publish(lock, audience, events_of(batch, outcomes, std::move(written), now));
    }
    return outcomes;
}

void MemoryDatabase::count(const Ip& address, const std::optional<Lease>& before) {
    const auto now = rows_.find(address);
    const auto indexed = [](const Lease& row) { return std::optional(IndexedLease::of(row)); };
    count_change(before ? indexed(*before) : std::nullopt,
                 now != rows_.end() ? indexed(now->second) : std::nullopt, counts_.pools);
    ++counts_.version;
}

LeaseCounts MemoryDatabase::counts(const Configs& configs) const {
    const std::lock_guard lock(mutex_);
    LeaseCounts counts = counts_;
    // They were counted where they said that they are.
    for (const auto& [address, row] : rows_) {
        const IndexedLease told = IndexedLease::of(row);
        IndexedLease placed = told;
        place(placed, address, told, configs);
        if (placed != told) count_change(told, placed, counts.pools);
    }
    return counts;
}

/// The changes of the whole batch stand before its first claim. False: an exchange is half done; it
/// has been given its Conflict.
bool MemoryDatabase::write_all(std::span<const Writes> batch,
                               std::span<const std::uint64_t> write_ids,
                               std::vector<Outcome>& outcomes) {
    undo_.clear();
    const DatabaseTime now = clock_();
    std::vector<std::size_t> done(batch.size(), 0);
    std::vector<std::optional<Ip>> lost(batch.size());
    const auto for_each_good = [&](auto act) {
        for (std::size_t i = 0; i < batch.size(); ++i) {
            if (outcomes[i].kind == Outcome::Kind::Applied) act(i);
        }
    };
    for_each_good([&](std::size_t i) {
        for (const Change& one : batch[i].changes) {
            if (change(one, now, write_ids[i])) ++done[i];
        }
    });
    for_each_good([&](std::size_t i) {
        outcomes[i].claimed.clear();
        for (const Claim& claim : batch[i].claims) {
            std::optional<Lease> row;
            if (claim.extends_from_age) {
                row = extend(claim, now, write_ids[i]);
            } else if (may_take(claim, now, write_ids[i])) {
                reclaim_overlapped(claim, now, write_ids[i]);
                row = take(claim.lease, now, write_ids[i]);
            }
            if (!row) {
                lost[i] = claim.lease.address;
                continue;
            }
            outcomes[i].claimed.push_back(std::move(*row));
            ++done[i];
        }
    });
    bool no_half = true;
    for_each_good([&](std::size_t i) {
        if (done[i] == batch[i].changes.size() + batch[i].claims.size()) {
            outcomes[i].changed.clear();
            for (const Change& one : batch[i].changes) {
                if (std::ranges::count(outcomes[i].claimed, one.address, &Lease::address) > 0) {
                    continue;
                }
                outcomes[i].changed.push_back(rows_.at(one.address));
            }
            return;
        }
        outcomes[i] = {Outcome::Kind::Conflict, {}, {}, lost[i]};
        no_half = no_half && done[i] == 0;
    });
    return no_half;
}

namespace {

bool has_key(const Lease& lease, const LeaseKey& key) {
    switch (key.by) {
        case LeaseKey::By::HwAddress:
            return lease.hwaddr == key.value;
        case LeaseKey::By::ClientId:
            return lease.client_id == key.value;
        case LeaseKey::By::Hostname:
            return lease.hostname == to_string(key.value);
        case LeaseKey::By::RelayId:
            return lease.relay_id == key.value;
        case LeaseKey::By::RemoteId:
            return lease.remote_id == key.value;
    }
    return false;
}

}  // namespace

Page<Lease> MemoryDatabase::list(const LeaseFilter& filter, const Cursor& cursor) const {
    const std::lock_guard lock(mutex_);
    Page<Lease> page;
    auto row = cursor.after ? rows_.upper_bound(*cursor.after) : rows_.begin();
    for (; row != rows_.end(); ++row) {
        const Lease& lease = row->second;
        if (lease.kind != filter.kind && !(filter.with_prefixes && lease.kind == LeaseKind::Pd))
            continue;
        if (filter.subnet_id && lease.subnet_id != *filter.subnet_id) continue;
        if (filter.range && !filter.range->contains(lease.address)) continue;
        if (filter.state && lease.state != *filter.state) continue;
        if (filter.key && !has_key(lease, *filter.key)) continue;
        if (page.rows.size() == cursor.limit) {
            page.last = false;
            break;
        }
        page.rows.push_back(lease);
    }
    return page;
}

Changes MemoryDatabase::changed_since(const Mark& mark) const {
    const std::lock_guard lock(mutex_);
    Changes changes{{}, {clock_()}};
    for (const auto& [address, row] : rows_) {
        if (row.changed_at > mark.seen - mark.overlap) changes.rows.push_back(row);
    }
    return changes;
}

std::size_t MemoryDatabase::move_leases(std::span<const LeaseMove> moves, std::uint64_t event_id) {
    std::unique_lock lock(mutex_);
    std::vector<LeaseEvent> events;
    std::size_t moved = 0;
    for (const LeaseMove& move : moves) {
        const auto found = rows_.find(move.address);
        if (found == rows_.end() || found->second.write_id != move.write_id_seen) continue;
        const auto other = owners_.find(move.owner);
        if (other != owners_.end() && other->second != move.address) continue;
        const Lease before = found->second;
        Lease row = before;
        row.subnet_id = move.subnet_id;
        row.owner = move.owner;
        row.changed_at = clock_();
        if (auto event = move_event(before, row, event_id)) events.push_back(std::move(*event));
        put(std::move(row));
        count(move.address, before);
        ++moved;
    }
    publish(lock, audience_at(clock_()), std::move(events));
    return moved;
}

std::size_t MemoryDatabase::reclaim(Share share, std::size_t max, std::uint32_t hold_seconds,
                                    std::uint64_t write_id) {
    std::unique_lock lock(mutex_);
    const DatabaseTime now = clock_();
    std::vector<LeaseEvent> events;
    std::size_t touched = 0;
    for (auto next = rows_.begin(); next != rows_.end() && touched < max;) {
        Lease& row = (next++)->second;
        if (!in_share(row.address, share)) continue;
        const Reclaim what = reclaim_rule(row, now, hold_seconds, options_.skew_margin);
        if (what == Reclaim::Nothing || is_locked(row.address)) continue;
        const Lease before = row;
        if (what == Reclaim::Mark) {
            row = reclaimed_row(before, now, write_id);
            if (auto event = reclaim_event(before, row)) events.push_back(std::move(*event));
        } else {
            erase(before.address);
        }
        count(before.address, before);
        ++touched;
    }
    publish(lock, audience_at(now), std::move(events));
    return touched;
}

MemoryLeaseStore::MemoryLeaseStore(std::shared_ptr<MemoryDatabase> database, Random random)
    : database_(std::move(database)), random_(random) {}

Result<std::vector<Facts>> MemoryLeaseStore::look_up(std::span<const Question> questions) {
    check(questions.size() <= kQuestionsMax, "more questions than kQuestionsMax");
    return database_->look_up(questions);
}

Result<std::vector<Outcome>> MemoryLeaseStore::commit(std::span<const Writes> batch) {
    check(batch.size() <= kBatchMax, "more exchanges than kBatchMax");
    return database_->apply(batch, new_write_ids(random_, batch));
}

Result<Page<Lease>> MemoryLeaseStore::list(const LeaseFilter& filter, const Cursor& cursor) {
    return database_->list(filter, cursor);
}

Result<Changes> MemoryLeaseStore::changed_since(const Mark& mark) {
    return database_->changed_since(mark);
}

Result<std::size_t> MemoryLeaseStore::move_leases(std::span<const LeaseMove> moves) {
    return database_->move_leases(moves, new_write_id(random_));
}

Result<bool> MemoryLeaseStore::count_leases(LeaseCounts& counts, const Configs& configs,
                                            Duration /*patience*/) {
    counts = database_->counts(configs);
    return false;
}

Result<std::size_t> MemoryLeaseStore::reclaim(Share share, std::size_t max,
                                              std::uint32_t hold_seconds) {
    return database_->reclaim(share, max, hold_seconds, new_write_id(random_));
}

}  // namespace leasehold
