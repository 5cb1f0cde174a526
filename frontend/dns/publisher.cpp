#include "dns/publisher.h"

#include <algorithm>

#include "base/signs.h"
#include "dns/dhcid.h"
#include "dns/plan.h"

namespace leasehold {
namespace {

constexpr std::size_t kQueuedMax = 4096, kScanPage = 1000;
/// A turn starts at most this many jobs, and notes at most as many as can be under way.
constexpr std::size_t kCandidatesMax = 256, kRunningMax = kDnsKeysMax - 2 * kCandidatesMax;
/// A turn waits this long for more outcomes to share its commit, unless this many are there.
constexpr Duration kTurnPeriod = milliseconds(20);
constexpr std::size_t kOutcomesEnough = 128;
constexpr Duration kTrialPeriod = milliseconds(500);
/// The pause between two scans grows with their length, which bounds the load on the database.
constexpr Duration kScanPause = seconds(2), kScanPausePerRow = {300};

std::string text_of(const DnsRecord& record, bool forward) {
    const std::string address = record.id.address.text();
    return forward ? record.name + " (" + address + ")" : address + " (PTR " + record.name + ")";
}

DnsState& state_of(DnsRecord& record, bool forward) {
    return forward ? record.forward : record.reverse;
}

/// kea-dhcp-ddns is treated like the only server of a zone.
DnsZone zone_for(const DhcpDdnsClient& kea) {
    return {"kea-dhcp-ddns", {{kea.server_address, kea.server_port}}};
}

/// Ends the attempt to add the forward record. As in Kea, no PTR points to a name that is not ours.
void give_up_forward(DnsRecord& record, DnsState state, const KeeperContext& context) {
    record.forward = state;
    if (record.reverse != DnsState::Adding) return;
    // A withheld PTR is removed when its lease ends, which would get stuck without a zone.
    const bool has_zone =
        context.zones == nullptr || place_of(record, false, *context.zones).zone != nullptr;
    record.reverse = has_zone ? DnsState::Withheld : DnsState::NoZone;
}

/// The name that the job could not get may have dhcpd's guard for this very client, although no
/// import has said so: dhcpd's fixed hosts are in no lease file.
bool may_have_met_guard(const DnsJob& job) {
    const auto& tried = job.dhcpd.guard;
    return job.outcome == DnsJob::Outcome::Conflict && job.forward &&
           (!tried || tried->kind == DhcpdGuard::Kind::Dhcid);
}

/// dhcpd's PTR has no DHCID, so it looks static. Removing the address has proved that it is not.
void claim_dhcpd_pointer(const DnsJob& removal, DnsRecord& record) {
    if (removal.is_confirmed && removal.dhcpd.has_pointer && is_pending(record.reverse) &&
        record.mode != ConflictMode::NoCheckWithoutDhcid) {
        record.mode = ConflictMode::NoCheckWithDhcid;
    }
}

}  // namespace

void DnsPublisher::enqueue(const DnsRecord& record, bool urgent) {
    std::deque<DnsRecord>& queue = urgent ? urgent_ : backlog_;
    if (queue.size() >= kQueuedMax) {
        missed_ = true;
        return;
    }
    const auto [place, is_new] = queued_.try_emplace(record.id, urgent);
    if (!is_new) {
        if (!urgent || std::exchange(place->second, true)) return;
        backlog_.erase(std::ranges::find(backlog_, record.id, &DnsRecord::id));
    }
    queue.push_back(record);
}

void DnsPublisher::review() {
    health_.retry_all();
    jobs_.forget_refusals();
    missed_ = true;
}

MonotonicTime DnsPublisher::due() const {
    MonotonicTime next = backlog_.size() >= kScanPage ? MonotonicTime::never()
                         : missed_ || scanned_        ? MonotonicTime{}
                                                      : scan_due_;
    if (!trials_.empty()) next = std::min(next, trials_due_);
    if (jobs_.finished().size() >= kOutcomesEnough) return {};
    const bool has_work = !queued_.empty() || !jobs_.finished().empty();
    return has_work ? std::min(next, turn_due_) : next;
}

Result<void> DnsPublisher::tick(const KeeperContext& context, bool may_have_dhcpd_names) {
    if (jobs_.take_recovery()) missed_ = recovered_ = true;
    if (context.now >= trials_due_) {
        trials_due_ = context.now + kTrialPeriod;
        queue_trials();
    }
    if (auto scanned = scan(context); !scanned) return scanned;
    if (context.now < turn_due_ && jobs_.finished().size() < kOutcomesEnough) return {};
    turn_due_ = context.now + kTurnPeriod;
    const std::vector<DnsJob> finished = jobs_.take_finished();
    for (const DnsJob& job : finished) {
        if (job.may_have_changed_dns()) sent_.add(job, context.now);
        if (on_outcome_) on_outcome_(job);
    }
    auto done = turn(finished, context, may_have_dhcpd_names);
    if (!done) {
        for (const DnsJob& job : finished) {
            if (job.may_have_changed_dns()) unnoted_.push_back(job.record);
        }
        // The rows are still pending, so their updates are repeated.
        jobs_.drop_new();
        missed_ = true;
    }
    return done;
}

void DnsPublisher::queue_trials() {
    std::vector<DnsRecord> records;
    for (auto& [zone, record] : std::exchange(trials_, {})) records.push_back(std::move(record));
    std::ranges::stable_sort(records, {}, &DnsRecord::attempted_at);
    for (const DnsRecord& record : records) enqueue(record, /*urgent=*/true);
}

Result<void> DnsPublisher::scan(const KeeperContext& context) {
    // New records end the long pause after an empty scan, because their updates may fail.
    if (scanned_rows_ == 0 && !queued_.empty())
        scan_due_ = std::min(scan_due_, context.now + kScanPause);
    const bool is_due = scanned_ || missed_ || context.now >= scan_due_;
    if (!is_due || backlog_.size() >= kScanPage) return {};
    const auto page =
        context.records.list(context.config.family, DnsRows::Pending, scanned_, kScanPage);
    if (!page) return std::unexpected(page.error());
    if (!scanned_) {
        missed_ = false;
        scanned_rows_ = 0;
    }
    for (const DnsRecord& record : *page) enqueue(record, false);
    scanned_rows_ += page->size();
    scanned_ = page->size() == kScanPage ? std::optional(page->back().id) : std::nullopt;
    scan_due_ = context.now + (scanned_rows_ == 0 ? context.relaxed(kScanPause) : kScanPause) +
                Duration{kScanPausePerRow.us * static_cast<std::int64_t>(scanned_rows_)};
    return {};
}

std::vector<DnsRecord> DnsPublisher::take_candidates(const KeeperContext& context,
                                                     const std::vector<DnsJob>& finished) {
    const DnsZone kea = zone_for(context.config.dhcp_ddns);
    const auto zone_of = [&](const DnsRecord& record, bool forward) {
        return context.zones == nullptr ? &kea : place_of(record, forward, *context.zones).zone;
    };
    // The PTRs that follow finished jobs start first. A candidate that then found no room would
    // lose its place in the queue.
    TurnRoom room(jobs_);
    for (const DnsJob& job : finished) {
        backlog_share_.count_outcome(job.zone);
        const bool pointer_follows = !job.reverse && is_pending(job.record.reverse);
        if (pointer_follows) room.reserve(zone_of(job.record, /*forward=*/false));
    }
    std::vector<DnsRecord> taken;
    if (jobs_.running() + finished.size() >= kRunningMax) return taken;
    const auto take_from = [&](std::deque<DnsRecord>& queue, const auto& reserve) {
        std::erase_if(queue, [&](const DnsRecord& record) {
            if (taken.size() == kCandidatesMax) return false;
            // A busy record is queued again when the job that is in its way ends.
            if (!jobs_.is_busy(record)) {
                if (!reserve(zone_of(record, is_pending(record.forward)))) return false;
                taken.push_back(record);
            }
            queued_.erase(record.id);
            return true;
        });
    };
    const auto reserve_room = [&](const DnsZone* zone) { return room.reserve(zone); };
    take_from(backlog_, [&](const DnsZone* zone) { return backlog_share_.reserve(zone, room); });
    take_from(urgent_, reserve_room);
    take_from(backlog_, reserve_room);
    return taken;
}

Result<void> DnsPublisher::turn(const std::vector<DnsJob>& finished, const KeeperContext& context,
                                bool may_have_dhcpd_names) {
    const std::vector<DnsRecord> candidates = take_candidates(context, finished);
    std::vector<const DnsRecord*> all;
    all.reserve(finished.size() + candidates.size());
    for (const DnsJob& job : finished) all.push_back(&job.record);
    for (const DnsRecord& record : candidates) all.push_back(&record);
    if (all.empty()) return {};
    auto set = WorkingSet::read(context.records, all);
    if (!set) return std::unexpected(set.error());
    std::vector<const DnsRecord*> blocked;
    for (const DnsJob& job : finished) {
        if (may_have_met_guard(job)) blocked.push_back(&job.record);
    }
    if (auto read = set->read_leases(context.records, may_have_dhcpd_names ? all : blocked);
        !read) {
        return read;
    }
    for (const DnsJob& job : finished) note_outcome(job, *set, context);
    // The next step of a record that was worked on goes before new records.
    for (const DnsRecord* record : all) {
        const DnsRecord* stored = set->find(record->id);
        if (stored != nullptr && stored->pending() && !jobs_.is_busy(*stored)) {
            start(*stored, *set, context);
        }
    }
    for (const DnsJob& job : finished) {
        for (const DnsRecord* near : set->pending_near(job.record)) enqueue(*near, true);
    }
    return context.write(set->changes());
}

void DnsPublisher::note_outcome(const DnsJob& job, WorkingSet& set, const KeeperContext& context) {
    const DnsRecord* stored = set.find(job.record.id);
    if (stored == nullptr) {
        if (job.may_have_changed_dns()) unnoted_.push_back(job.record);
        return;
    }
    // The row is written even if it stays the same, because the write checks the duty.
    DnsRecord& record = set.edit(*stored);
    // If the lease has changed meanwhile, the record stays pending for its new state.
    if (record.planned_at != job.record.planned_at) return;
    if (job.was_sent) record.attempted_at = context.database_now;
    // The other direction's error stays for as long as that direction is not in DNS.
    const DnsState other = job.forward ? record.reverse : record.forward;
    const bool other_failed = other > DnsState::Superseded && other != DnsState::Withheld;
    if (!job.error.empty() || !other_failed) record.error = head_of(job.error, kDnsErrorMax);
    const std::string text = text_of(record, job.forward);
    if (job.outcome == DnsJob::Outcome::Failed) return;
    if (may_have_met_guard(job) && set.guess_guard(record, job.dhcpd.guard.has_value())) return;
    if (job.outcome == DnsJob::Outcome::Conflict && !job.forward) {
        record.reverse = DnsState::Conflict;
        record.error =
            "the address has a static PTR record, which stays: delete it to get this one";
        return events_(DnsEvent::Conflict, text + ": " + record.error);
    }
    if (job.outcome == DnsJob::Outcome::Conflict) return note_conflict(record, set, context);
    if (job.outcome == DnsJob::Outcome::Alias) return note_alias(job, record, set, context);
    if (job.outcome == DnsJob::Outcome::Refused) {
        state_of(record, job.forward) = job.adds ? DnsState::Refused : DnsState::Stuck;
        if (job.adds && job.forward) give_up_forward(record, DnsState::Refused, context);
        if (job.forward) set.wake_superseded(record);
        if (job.record.error != record.error || job.record.attempted_at > job.record.planned_at)
            events_(DnsEvent::Refused, text + ": " + job.error);
        return;
    }
    const DnsState added = job.through_kea ? DnsState::Sent : DnsState::Present;
    for (const bool forward : {true, false}) {
        if (!(forward ? job.forward : job.reverse)) continue;
        state_of(record, forward) = job.adds ? added : DnsState::Unused;
        if (job.through_kea) {
            events_(DnsEvent::Sent, text_of(record, forward) +
                                        ": sent kea-dhcp-ddns a request to " +
                                        (job.adds ? "add" : "remove") + " the record");
        } else if (job.is_confirmed) {
            events_(job.adds ? DnsEvent::Added : DnsEvent::Removed, text_of(record, forward));
        }
        if (!job.adds) set.restore_successor(record, forward);
    }
    if (!job.forward) return;
    if (!job.adds) {
        claim_dhcpd_pointer(job, record);
        return set.pass_name_on(record, /*confirmed=*/!job.through_kea);
    }
    if (record.reverse == DnsState::Withheld) record.reverse = DnsState::Adding;
    set.supersede_others(record);
    set.wake_other_family(record);
}

/// RFC 4703 lets a name have only one DHCID, but a dual-stack host usually has two identities. So
/// its second lease borrows the DHCID of the first.
void DnsPublisher::note_conflict(DnsRecord& record, WorkingSet& set, const KeeperContext& context) {
    const bool has_borrowed = record.id.key != record_key(record.name, record.dhcid);
    const DnsRecord* partner = is_marked(record) ? nullptr : set.lender_for(record);
    if (partner != nullptr && (!has_borrowed || is_published(partner->forward))) {
        record.dhcid = partner->dhcid;
        return;
    }
    give_up_forward(record, DnsState::Conflict, context);
    set.wake_superseded(record);
    record.error =
        std::string(kNameIsTaken) +
        "another client or to a static record: give the client another name, "
        "or delete the record and resend. For a dual-stack host, use check-exists-with-dhcid";
    if (is_reserved(record)) {
        record.error = std::string(kNameIsTaken) +
                       "a client or to a static record: rename the reservation, or delete "
                       "the record and run dns-repair with apply";
    }
    events_(DnsEvent::Conflict, text_of(record, true) + ": " + record.error);
}

void DnsPublisher::note_alias(const DnsJob& job, DnsRecord& record, WorkingSet& set,
                              const KeeperContext& context) {
    if (job.forward) {
        give_up_forward(record, DnsState::Conflict, context);
        set.wake_superseded(record);
        record.error =
            "the name is an alias (CNAME), which can have no address: give the client "
            "another name, or delete the alias and resend";
    } else {
        record.reverse = DnsState::Conflict;
        record.error =
            job.owner +
            " is an alias (CNAME), which can have no PTR record: list the "
            "classless zone that it points to in reverse-ddns, or delete the alias and resend";
    }
    events_(DnsEvent::Conflict, text_of(record, job.forward) + ": " + record.error);
}

void DnsPublisher::start(const DnsRecord& record, WorkingSet& set, const KeeperContext& context) {
    if (const std::string fault = name_fault(record.name); !fault.empty()) {
        DnsRecord& invalid = set.edit(record);
        for (DnsState* state : {&invalid.forward, &invalid.reverse}) {
            if (*state == DnsState::Adding) *state = DnsState::Invalid;
            if (*state == DnsState::Removing) *state = DnsState::Unused;
        }
        invalid.error = fault;
        return events_(DnsEvent::Invalid, text_of(record, true) + ": " + fault);
    }
    for (const bool forward : {true, false}) {
        const DnsState state = forward ? record.forward : record.reverse;
        if (!is_pending(state)) continue;
        DnsJob job{record, state == DnsState::Adding, forward, !forward, {}, {}};
        if (context.zones != nullptr) job.dhcpd = set.dhcpd_name_of(record);
        // The PTR waits for claim_dhcpd_pointer().
        if (!forward && job.dhcpd.guard && record.forward == DnsState::Removing) continue;
        if (job.adds && forward && yields_name(record, set, context)) continue;
        if (job.adds && !may_add(record, forward, set)) continue;
        const bool ready = context.zones != nullptr ? prepare_update(job, set, context)
                                                    : prepare_request(job, context);
        if (!ready || !may_send(job, set, context)) continue;
        if (job.adds && forward) job.displaced = set.marked_address_displaced_by(record);
        const DnsRecord* heir =
            job.adds || job.through_kea ? nullptr : set.heir_of(record, forward);
        if (heir != nullptr) job.heir = *heir;
        // This is committed before the update is sent, so it survives a crash in between.
        if (job.adds && forward) set.supersede_others(record);
        job.record = record;
        return jobs_.add(std::move(job));
    }
}

/// In check-with-dhcid the DNS server guards a client's name, and no-check-with-dhcid is meant to
/// give it to the latest client. In the other two modes only the keeper can guard it.
bool DnsPublisher::yields_name(const DnsRecord& record, WorkingSet& set,
                               const KeeperContext& context) {
    const bool is_guarded_here = record.mode == ConflictMode::CheckExistsWithDhcid ||
                                 record.mode == ConflictMode::NoCheckWithoutDhcid;
    if (!is_guarded_here || is_reserved(record)) return false;
    if (context.zones != nullptr && context.zones->forward_place(record.name).zone == nullptr) {
        return false;
    }
    const DnsRecord* holder = set.holder_against(record);
    if (holder == nullptr) {
        if (has_lost_conflict(record)) set.edit(record).error.clear();
        return false;
    }
    DnsRecord& loser = set.edit(record);
    give_up_forward(loser, DnsState::Conflict, context);
    loser.attempted_at = context.database_now;
    loser.error = std::string(kNameIsTaken) + "the host at " + holder->id.address.text() +
                  ": give the client another name, or end that host's lease";
    set.wake_superseded(loser);
    events_(DnsEvent::Conflict, text_of(loser, true) + ": " + loser.error);
    return true;
}

bool DnsPublisher::may_add(const DnsRecord& record, bool forward, WorkingSet& set) {
    if (!forward && record.forward == DnsState::Adding) return false;
    if (const DnsRecord* removal = set.removal_before(record, forward)) {
        enqueue(*removal, true);
        return false;
    }
    if (!forward || !set.is_superseded(record)) return true;
    DnsRecord& older = set.edit(record);
    older.forward = DnsState::Superseded;
    if (older.reverse == DnsState::Withheld) older.reverse = DnsState::Adding;
    older.error.clear();
    return false;
}

bool DnsPublisher::prepare_update(DnsJob& job, WorkingSet& set, const KeeperContext& context) {
    auto [zone, owner] = place_of(job.record, job.forward, *context.zones);
    // A client that is named like a zone must not change the zone's own addresses.
    if (zone != nullptr && (!job.forward || zone->name != owner)) {
        job.zone = *zone;
        job.owner = std::move(owner);
        job.timeout = context.zones->timeout;
        return true;
    }
    DnsRecord& record = set.edit(job.record);
    state_of(record, job.forward) = job.adds ? DnsState::NoZone : DnsState::Unused;
    record.attempted_at = context.database_now;
    // As in Kea, a configuration without any zone of one direction switches that direction off.
    const DnsSettings& zones = *context.zones;
    const bool is_off =
        job.forward ? zones.forward.empty() : zones.reverse.empty() && zones.classless.empty();
    if (is_off) {
        if (record.reverse == DnsState::Withheld) record.reverse = DnsState::Adding;
        return false;
    }
    if (!job.adds && zone != nullptr) return false;
    // The zone may only be missing on this frontend, so the removal is kept for a later try.
    if (!job.adds) state_of(record, job.forward) = DnsState::Stuck;
    if (job.adds && job.forward) give_up_forward(record, DnsState::NoZone, context);
    record.error = job.forward ? "no zone in forward-ddns contains the name: add the zone, set "
                                 "ddns-qualifying-suffix, or reserve a name for the client"
                               : "no zone in reverse-ddns contains " + owner + ": add the zone";
    if (zone != nullptr) record.error = "the name is that of a zone: give the client another name";
    events_(DnsEvent::NoZone, text_of(record, job.forward) + ": " + record.error);
    return false;
}

bool DnsPublisher::prepare_request(DnsJob& job, const KeeperContext& context) {
    // One request for both directions lets kea-dhcp-ddns skip the PTR after a conflict.
    job.reverse = job.reverse || job.record.reverse == job.record.forward;
    job.through_kea = context.config.dhcp_ddns;
    job.zone = zone_for(*job.through_kea);
    return true;
}

bool DnsPublisher::may_send(const DnsJob& job, WorkingSet& set, const KeeperContext& context) {
    if (health_.is_open(job.zone, context.now)) {
        if (jobs_.room(job.zone) > 0 && !jobs_.awaits_key(job.zone)) return true;
        enqueue(job.record, true);
        return false;
    }
    DnsRecord& trial = trials_.try_emplace(job.zone.name, job.record).first->second;
    if (job.record.attempted_at < trial.attempted_at) trial = job.record;
    // The view shows the reason, which takes one write for each record and outage.
    if (job.record.error.empty()) {
        set.edit(job.record).error = head_of(health_.error_of(job.zone), kDnsErrorMax);
    }
    return false;
}

void DnsPublisher::abandon(MonotonicTime now) {
    urgent_.clear();
    backlog_.clear();
    queued_.clear();
    trials_.clear();
    scanned_.reset();
    review();
    for (DnsJob& job : jobs_.abandon()) {
        sent_.add(job, now);
        unnoted_.push_back(std::move(job.record));
    }
}

void DnsPublisher::distrust_outcomes(MonotonicTime now) {
    abandon(now);
    for (DnsRecord& record : sent_.requests()) unnoted_.push_back(std::move(record));
}

}  // namespace leasehold
