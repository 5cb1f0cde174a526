#include "dns/follower.h"

#include <algorithm>
#include <map>
#include <set>

#include "base/hash.h"
#include "dns/dhcid.h"
#include "dns/plan.h"
#include "dns/working_set.h"

namespace leasehold {
namespace {

constexpr Duration kChangesPeriod = milliseconds(250), kRecentOverlap = milliseconds(500);
/// A new holder reads the changes of this much time. Its walk finds the older ones.
constexpr Duration kTakeoverOverlap = seconds(20);
/// The slow walk reads one page in each period, and pauses after a whole round.
constexpr std::size_t kWalkPage = 1000;
constexpr Duration kWalkPeriod = milliseconds(500), kWalkPause = seconds(5);
/// A page of leases has kChangesPage rows.
constexpr Duration kWalkPeriodOfLeases = seconds(2);
/// Each request can add namesakes, and the sum must stay below kDnsKeysMax.
constexpr std::size_t kRequestsAtOnce = 256;
/// Bounds the memory for writes that were seen. Beyond it, a write is just planned twice.
constexpr std::size_t kSeenMax = 200'000;

LeaseKind named_kind(Family family) { return family == Family::V4 ? LeaseKind::V4 : LeaseKind::Na; }

std::uint64_t hash_of_write(const Lease& row) {
    return hash64(row.address.bytes(), HashSeed::Known) ^ row.write_id ^
           (static_cast<std::uint64_t>(row.changed_at.us) << 12U);
}

/// The keepers of the two families do not see each other's work until it is committed, so one lease
/// of a dual-stack host can lose a conflict just as the other wins the name. Returns a request for
/// each such loser.
Result<std::vector<DnsRecord>> dual_stack_requests(DnsStore& store,
                                                   const std::vector<DnsRecord>& page) {
    // A loss that was noted this long after the win has another cause.
    constexpr Duration kRaceMax = seconds(15);
    std::multimap<std::string, const DnsRecord*> losers;
    std::vector<std::string> names;
    for (const DnsRecord& record : page) {
        if (record.forward != DnsState::Conflict) continue;
        if (!losers.contains(record.name)) names.push_back(record.name);
        losers.emplace(record.name, &record);
    }
    std::vector<DnsRecord> requests;
    if (names.empty()) return requests;
    const auto namesakes = store.records_named(names);
    if (!namesakes) return std::unexpected(namesakes.error());
    for (const DnsRecord& winner : *namesakes) {
        if (winner.forward != DnsState::Present) continue;
        for (auto [at, end] = losers.equal_range(winner.name); at != end; ++at) {
            const DnsRecord& loser = *at->second;
            if (is_dual_stack(loser, winner) &&
                loser.attempted_at < winner.attempted_at + kRaceMax) {
                requests.push_back({{loser.id.address}, ""});
            }
        }
    }
    return requests;
}

DnsRecord& find_or_add(const DnsRecordId& id, const DnsRecord& reported,
                       std::vector<DnsRecord>& known) {
    const auto found = std::ranges::find(known, id, &DnsRecord::id);
    if (found != known.end()) return *found;
    known.push_back({.id = id,
                     .name = reported.name,
                     .dhcid = reported.dhcid,
                     .mode = reported.mode,
                     .reverse_zone = reported.reverse_zone});
    return known.back();
}

/// Marks a record that may be in DNS as present, so that plan() either resends or removes it.
void adopt(const DnsRecord& reported, std::vector<DnsRecord>& known) {
    DnsRecord& own = find_or_add(reported.id, reported, known);
    if (reported.reverse != DnsState::Unused) own.reverse = DnsState::Present;
    if (reported.forward == DnsState::Unused) return;
    own.forward = DnsState::Present;
    if (own.dhcid == reported.dhcid) return;
    // One of the two has borrowed its DHCID, and only the right one removes the record. So the
    // reported one gets a row of its own, with a key that no lease has.
    const DnsRecordId twin{reported.id.address, record_key(reported.name, reported.dhcid) ^ 1U};
    find_or_add(twin, reported, known).forward = DnsState::Present;
}

}  // namespace

LeaseFollower::LeaseFollower(DatabaseTime now)
    : recent_{now - kTakeoverOverlap}, settled_{now - kTakeoverOverlap}, retry_before_(now) {}

void LeaseFollower::review(DatabaseTime now) {
    retry_before_ = now;
    walk_ = {};
    walks_fast_ = true;
    walk_due_ = {};
}

Result<void> LeaseFollower::tick(const KeeperContext& context, Planned& planned) {
    // The quiet check looks back only for kQuietAfter, so it cannot replace a read that is late.
    const bool may_skip = context.now >= changes_due_ &&
                          context.now < changes_due_ + kChangesPeriod &&
                          context.now < settled_due_ && !recent_.place;
    if (may_skip && context.stores.is_quiet(context.now)) {
        changes_due_ = next_quiet_check(context.now);
    } else if (context.now >= changes_due_) {
        auto done = follow_changes(context, recent_, kRecentOverlap, planned.urgent);
        if (done) done = follow_requests(context, planned);
        if (done && context.now >= settled_due_) {
            done = follow_changes(context, settled_, kChangesOverlap, planned.urgent);
            if (done && !settled_.place) {
                settled_due_ = context.now + kChangesOverlap;
                seen_before_ = std::exchange(seen_, {});
            }
        }
        if (!done) return done;
        const bool has_more = recent_.place || settled_.place;
        changes_due_ = has_more ? context.now : context.now + kChangesPeriod;
    }
    if (auto done = follow_reserved(context, planned.other); !done) return done;
    if (context.now < walk_due_) return {};
    return walk_.reserved_from ? walk_reserved(context, planned.other)
                               : walk(context, planned.other);
}

void LeaseFollower::plan_soon(const std::vector<Ip>& addresses) {
    unplanned_.insert(addresses.begin(), addresses.end());
}

Result<void> LeaseFollower::follow_reserved(const KeeperContext& context,
                                            std::vector<DnsRecord>& pending) {
    if (unplanned_.empty()) return {};
    const auto count = static_cast<std::ptrdiff_t>(std::min(unplanned_.size(), kWalkPage));
    const auto end = std::next(unplanned_.begin(), count);
    auto done = reconcile(context, {unplanned_.begin(), end}, Cause::Walk, {}, pending);
    if (done) unplanned_.erase(unplanned_.begin(), end);
    return done;
}

Result<void> LeaseFollower::walk_reserved(const KeeperContext& context,
                                          std::vector<DnsRecord>& pending) {
    const auto& names = context.reserved.by_address;
    auto next = names.lower_bound(walk_.reserved_from.value_or(Ip()));
    std::vector<Ip> addresses;
    for (; next != names.end() && addresses.size() < kWalkPage; ++next) {
        addresses.push_back(next->first);
    }
    if (auto done = reconcile(context, std::move(addresses), Cause::Walk, {}, pending); !done) {
        return done;
    }
    walk_.reserved_from = next == names.end() ? std::nullopt : std::optional(next->first);
    walk_due_ = context.now + (walks_fast_ ? Duration{} : kWalkPeriod);
    return {};
}

Result<void> LeaseFollower::follow_changes(const KeeperContext& context, Mark& mark,
                                           Duration overlap, std::vector<DnsRecord>& pending) {
    mark.overlap = overlap;
    const auto page = context.stores.leases->changed_since(mark);
    if (!page) return std::unexpected(page.error());
    std::vector<Ip> addresses;
    std::vector<std::uint64_t> writes;
    for (const Lease& row : page->rows) {
        const std::uint64_t write = hash_of_write(row);
        if (row.kind != named_kind(context.config.family) || seen_.contains(write)) continue;
        writes.push_back(write);
        if (!seen_before_.contains(write)) addresses.push_back(row.address);
    }
    if (auto done = reconcile(context, std::move(addresses), Cause::Change, {}, pending); !done) {
        return done;
    }
    if (seen_.size() < kSeenMax) seen_.insert(writes.begin(), writes.end());
    mark = page->next;
    return {};
}

/// A request with a name reports an update that may have been sent. A failover makes up to
/// kSentUpdatesMax of them, mostly for records that are right, so they are not urgent.
Result<void> LeaseFollower::follow_requests(const KeeperContext& context, Planned& planned) {
    const auto requests = context.records.requests(context.config.family, kRequestsAtOnce);
    if (!requests) return std::unexpected(requests.error());
    if (requests->empty()) return {};
    DnsChanges changes;
    std::vector<Ip> addresses;
    std::set<Ip> urgent;
    std::vector<std::string> names;
    for (const auto& [id, record] : *requests) {
        changes.requests_done.push_back(id);
        addresses.push_back(record.id.address);
        if (record.name.empty()) {
            urgent.insert(record.id.address);
            continue;
        }
        names.push_back(record.name);
        changes.put.push_back(record);
    }
    // An update that the keeper did not know of may have displaced the name's rightful address.
    const auto namesakes = context.records.records_named(names);
    if (!namesakes) return std::unexpected(namesakes.error());
    for (const DnsRecord& other : *namesakes) {
        const bool same_family = other.id.address.is_v4() == (context.config.family == Family::V4);
        if (same_family && is_published(other.forward)) addresses.push_back(other.id.address);
    }
    std::vector<DnsRecord> pending;
    auto done =
        reconcile(context, std::move(addresses), Cause::Request, std::move(changes), pending);
    for (DnsRecord& record : pending) {
        auto& queue = urgent.contains(record.id.address) ? planned.urgent : planned.other;
        queue.push_back(std::move(record));
    }
    return done;
}

Result<void> LeaseFollower::walk(const KeeperContext& context, std::vector<DnsRecord>& pending) {
    const Family family = context.config.family;
    std::vector<Ip> addresses;
    DnsChanges changes;
    Walk next{walk_.in_records};
    if (walk_.in_records) {
        const auto page = context.records.list(family, DnsRows::All, walk_.after, kWalkPage);
        if (!page) return std::unexpected(page.error());
        for (const DnsRecord& record : *page) addresses.push_back(record.id.address);
        if (page->size() == kWalkPage) next.after = page->back().id;
        auto requests = dual_stack_requests(context.records, *page);
        if (!requests) return std::unexpected(requests.error());
        changes.new_requests = *std::move(requests);
    } else {
        const auto page = context.stores.leases->changed_since(walk_.leases);
        if (!page) return std::unexpected(page.error());
        for (const Lease& row : page->rows) {
            if (row.kind == named_kind(family) && is_live(row)) addresses.push_back(row.address);
        }
        if (!page->last) next.leases = page->next;
    }
    if (auto done = reconcile(context, std::move(addresses), Cause::Walk, changes, pending);
        !done) {
        return done;
    }
    const bool table_is_done = !next.after && !next.leases.place;
    const bool round_is_over = table_is_done && walk_.in_records;
    const Duration period = next.leases.place ? kWalkPeriodOfLeases : kWalkPeriod;
    if (table_is_done) next.in_records = !next.in_records;
    const bool has_reserved = !context.reserved.by_address.empty();
    if (table_is_done && next.in_records && has_reserved) next.reserved_from = Ip();
    walk_ = next;
    if (round_is_over) walks_fast_ = false;
    Duration pause = round_is_over ? kWalkPause : period;
    // A renewal keeps changed_at, so only the walk finds it, and the cluster still counts as idle.
    if (round_is_over && !updates_on_renewal(context.config)) pause = context.relaxed(pause);
    walk_due_ = context.now + (walks_fast_ ? Duration{} : pause);
    return {};
}

Result<void> LeaseFollower::reconcile(const KeeperContext& context, std::vector<Ip> addresses,
                                      Cause cause, DnsChanges changes,
                                      std::vector<DnsRecord>& pending) {
    struct Rows {
        std::optional<Lease> lease;
        std::vector<DnsRecord> records;
    };
    std::map<Ip, Rows> rows;
    for (const Ip& address : addresses) rows[address];
    addresses.clear();
    for (const auto& entry : rows) addresses.push_back(entry.first);
    for (std::size_t at = 0; at < addresses.size(); at += kDnsKeysMax) {
        const auto some =
            std::span(addresses).subspan(at, std::min(kDnsKeysMax, addresses.size() - at));
        auto leases = context.records.leases_at(some);
        if (!leases) return std::unexpected(leases.error());
        auto records = context.records.records_at(some);
        if (!records) return std::unexpected(records.error());
        for (Lease& lease : *leases) rows[lease.address].lease = std::move(lease);
        for (DnsRecord& record : *records) rows[record.id.address].records.push_back(record);
    }
    for (DnsRecord& reported : std::exchange(changes.put, {})) {
        reported.reverse_zone = reverse_domain_of(reported.id.address, context.config);
        adopt(reported, rows[reported.id.address].records);
    }
    const PlanContext planning{context.config, context.database_now, retry_before_, context.zones,
                               &context.reserved};
    const bool resend = cause == Cause::Request;
    for (auto& [address, at] : rows) {
        const Lease* lease = at.lease ? &*at.lease : nullptr;
        if (const auto dhcpd = at.lease ? dhcpd_name_in(lease->user_context) : std::nullopt) {
            has_seen_dhcpd_name_ = true;
            add_dhcpd_record(*lease, *dhcpd, cause == Cause::Change, planning, at.records);
        }
        for (DnsRecord& record : plan(address, lease, std::move(at.records), planning, resend)) {
            if (is_finished(record)) {
                changes.erase.push_back(record.id);
            } else {
                changes.put.push_back(std::move(record));
            }
        }
    }
    if (auto written = context.write(changes); !written) return written;
    std::ranges::copy_if(changes.put, std::back_inserter(pending), &DnsRecord::pending);
    return {};
}

}  // namespace leasehold
