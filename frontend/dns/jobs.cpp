#include "dns/jobs.h"

#include <algorithm>
#include <utility>

#include "dns/dhcid.h"

namespace leasehold {
namespace {

/// BIND drops updates when more than 100 are queued (update-quota), and both families share that.
constexpr std::size_t kSentMax = 32;
/// Enough further jobs to keep a server busy until the publisher's next turn.
constexpr std::size_t kWaitingMax = 224;
/// Ends a job whose name keeps appearing and disappearing between two steps.
constexpr unsigned kExchangesMax = 10;

/// Fewer names may all belong to other accounts.
constexpr std::size_t kRefusalsTelling = 5;

std::string route_to(const DnsServer& server) {
    if (server.gss) return " at " + server.text() + ", with GSS-TSIG";
    return " at " + server.text() +
           (server.key ? ", with the key " + server.key->name : ", unsigned");
}

std::string advice_to_allow(const DnsServer& server) {
    if (server.gss) {
        const std::string& principal = server.gss->peers.client_principal;
        return "allow " + (principal.empty() ? "the frontends' principal" : principal) +
               " to update the zone";
    }
    return server.key ? "allow the key '" + server.key->name + "' to update the zone"
                      : "give the zone a key-name, or allow updates from every frontend's address";
}

std::string advice_for_name(const DnsJob& job, const DnsServer& server) {
    const std::string start =
        server.text() + " takes updates of " + job.zone.name + ", but refuses this name: ";
    const std::string types = is_marked(job.heir.value_or(job.record)) ? "A, AAAA, PTR and TXT"
                                                                       : "A, AAAA, PTR and DHCID";
    if (server.gss) {
        return start +
               "another account may own the record. Delete it, or give the frontends' principal "
               "the right to change it, and resend. With BIND, let update-policy allow " +
               types;
    }
    return start + "see its log and check-names, and let its update-policy or ACL allow " + types +
           (job.forward && job.dhcpd.guard ? ", and TXT for the names that dhcpd wrote" : "");
}

std::string advice_for(DnsCode code, const DnsServer& server) {
    const std::string allow = advice_to_allow(server);
    switch (code) {
        case DnsCode::Refused:
            return "the server answers REFUSED: " + allow;
        case DnsCode::NotAuth:
        case DnsCode::NotZone:
            return "the server answers NOTAUTH or NOTZONE: make sure that it is the primary of a "
                   "zone with exactly this name, and " +
                   allow;
        case DnsCode::ServFail:
            return "the server answers SERVFAIL: see its log; it may be unable to load the zone or "
                   "to write its journal";
        case DnsCode::NotImp:
            return "the server answers NOTIMP: make sure that it has a zone with exactly this "
                   "name. Samba also has no DHCID records, so it needs no-check-without-dhcid";
        default:
            return "the server answers with the code " + std::to_string(static_cast<int>(code)) +
                   ": see its log";
    }
}

/// Samba 4.17 answers SERVFAIL if another account owns the record. It works only in this mode.
bool may_be_foreign_record(const DnsJob& job, const DnsServer& server, DnsCode code) {
    return code == DnsCode::ServFail && server.gss &&
           job.record.mode == ConflictMode::NoCheckWithoutDhcid;
}

/// Samba answers so to every update with a DHCID, and if it lacks the zone. Neither is the name's
/// fault.
bool never_takes_record(const DnsServer& server, DnsCode code) {
    return code == DnsCode::NotImp && server.gss;
}

bool is_move(const DnsJob& job, UpdateStep step) {
    return step == UpdateStep::ReplaceMarked && job.displaced;
}

UpdateStep first_step_of(const DnsJob& job) {
    return job.heir ? handover_step(job.record, *job.heir, job.forward)
                    : first_step(job.record, job.dhcpd, job.forward, job.adds);
}

bool is_below_apex(const DnsJob& job) {
    return job.owner.substr(job.owner.find('.') + 1) == job.zone.name;
}

}  // namespace

std::size_t DnsJobs::room(const DnsZone& zone) const {
    const auto lane = lanes_.find(zone.servers.front().text());
    if (lane == lanes_.end()) return kWaitingMax;
    return kWaitingMax - std::min(kWaitingMax, lane->second.waiting.size());
}

void DnsJobs::add(DnsJob job) {
    if (job.forward) names_.insert(job.record.name);
    addresses_.insert(job.record.id.address);
    lane_of(job).waiting.push_back(next_id_);
    const UpdateStep step = first_step_of(job);
    jobs_.emplace(next_id_++, Running{std::move(job), step});
}

void DnsJobs::send_waiting(MonotonicTime now) {
    first_new_ = next_id_;
    for (auto& [server, lane] : lanes_) {
        while (lane.sent < kSentMax && !lane.waiting.empty()) {
            const std::uint64_t id = lane.waiting.front();
            lane.waiting.pop_front();
            ++lane.sent;
            try_next_server(id, jobs_.at(id), now);
        }
    }
}

void DnsJobs::try_next_server(std::uint64_t id, Running& running, MonotonicTime now) {
    const DnsZone& zone = running.job.zone;
    const bool has_more = running.servers_tried++ < zone.servers.size();
    running.server = has_more ? health_.choose(zone, now) : nullptr;
    running.probe = running.passed = Probe::None;
    if (running.server != nullptr) return send(id, running);
    finish(id, DnsJob::Outcome::Failed, health_.error_of(zone));
}

void DnsJobs::send(std::uint64_t id, Running& running) {
    DnsJob& job = running.job;
    const DnsRecord& record = job.record;
    job.was_sent = true;
    if (job.through_kea) {
        // kea-dhcp-ddns knows no markers, and without a check it could remove a static record.
        const ConflictMode mode = is_marked(record) ? ConflictMode::CheckWithDhcid : record.mode;
        return sender_.send(
            id,
            NameChange{job.adds, job.forward, job.reverse, record.name, record.id.address,
                       record.dhcid, record.ttl, mode, record.reverse_zone},
            *job.through_kea);
    }
    job.route = route_to(*running.server);
    DnsUpdate update{job.zone.name};
    if (running.probe == Probe::None && is_move(job, running.step)) {
        update = marked_move(record, *job.displaced, job.zone.name);
    } else if (running.probe == Probe::None && job.heir && running.step == first_step_of(job)) {
        update = handover_update(record, *job.heir, job.zone.name, job.owner);
    } else if (running.probe == Probe::None) {
        update = update_for(running.step, record, job.dhcpd, job.zone.name, job.owner);
    } else if (running.probe == Probe::Neighbour) {
        update = neighbour_probe(record, job.forward, job.zone.name, job.owner);
    } else if (running.probe == Probe::BelowApex) {
        update = neighbour_probe(record, job.forward, job.zone.name, "any." + job.zone.name);
    }
    sender_.send(id, update, *running.server, job.timeout);
}

bool DnsJobs::send_probe(std::uint64_t id, Running& running, DnsCode code) {
    if (running.probe == Probe::None) {
        running.probe = running.passed == Probe::None ? Probe::Empty : running.passed;
    } else if (running.probe == Probe::Empty && code == DnsCode::NotAuth) {
        // An empty update matches every rule of Knot's ACL, including one that denies a single
        // name.
        running.probe = Probe::Neighbour;
    } else if (running.probe == Probe::Neighbour && !is_below_apex(running.job)) {
        // A rule may deny a whole subtree, and the apex has no neighbour in its zone.
        running.probe = Probe::BelowApex;
    } else {
        return false;
    }
    send(id, running);
    return true;
}

void DnsJobs::take(const DnsReply& reply, MonotonicTime now) {
    const auto found = jobs_.find(reply.id);
    if (found == jobs_.end()) return;
    Running& running = found->second;
    if (reply.kind == DnsReply::Kind::Answered) return advance(reply.id, running, reply.code, now);
    if (reply.kind == DnsReply::Kind::Unreachable) {
        health_.unreachable(running.job.zone, *running.server, reply.error, now);
    } else {
        // Knot gives a name that its ACL denies the same answer as an unknown key.
        if (reply.code == DnsCode::NotAuth && send_probe(reply.id, running, reply.code)) return;
        health_.rejected(running.job.zone, *running.server, reply.error, now);
    }
    try_next_server(reply.id, running, now);
}

void DnsJobs::advance(std::uint64_t id, Running& running, DnsCode code, MonotonicTime now) {
    using Kind = StepResult::Kind;
    const DnsJob& job = running.job;
    const bool is_futile = never_takes_record(*running.server, code);
    // Such a server cannot have a record that was sent with a DHCID.
    if (is_futile && !job.adds && job.record.mode != ConflictMode::NoCheckWithoutDhcid) {
        return finish(id, DnsJob::Outcome::Done);
    }
    const StepResult result =
        job.through_kea ? StepResult{} : after_step(running.step, job.record.mode, code);
    if (result.kind == Kind::Failed) {
        // One client's name must not stop a zone, so find out which of the two is at fault.
        const bool may_be_name = code == DnsCode::Refused || code == DnsCode::NotZone ||
                                 code == DnsCode::FormErr || code == DnsCode::NotAuth ||
                                 may_be_foreign_record(job, *running.server, code);
        if (may_be_name && send_probe(id, running, code)) return;
        const std::string advice = advice_for(code, *running.server);
        // A probe says nothing about SERVFAIL, because an empty update needs no journal. But if the
        // record has failed like this before, and the zone has recovered since, the name is at
        // fault.
        // The row keeps only the text of that failure, which another frontend may have written.
        const bool failed_before =
            job.record.attempted_at > job.record.planned_at && job.record.error.ends_with(advice);
        if (!may_be_name && !is_futile && failed_before &&
            health_.works(job.zone, *running.server)) {
            return finish(id, DnsJob::Outcome::Refused, job.record.error);
        }
        health_.rejected(job.zone, *running.server, advice, now);
        return try_next_server(id, running, now);
    }
    // A server that cannot write its journal still checks prerequisites, so that proves nothing.
    if (code == DnsCode::NoError || result.kind != Kind::Next) {
        recovered_ = health_.succeeded(job.zone, *running.server) || recovered_;
    }
    if (running.probe != Probe::None && running.passed == Probe::None) {
        // The whole zone may have refused until a moment ago, so the name gets a second try.
        running.passed = std::exchange(running.probe, Probe::None);
        return send(id, running);
    }
    if (running.probe != Probe::None) {
        return finish(id, DnsJob::Outcome::Refused, advice_for_name(job, *running.server));
    }
    if (code == DnsCode::NoError && confirms_change(running.step)) running.job.is_confirmed = true;
    if (result.kind == Kind::Next && ++running.exchanges < kExchangesMax) {
        running.step = result.next;
        return send(id, running);
    }
    if (result.kind == Kind::Conflict && is_move(job, running.step)) {
        running.job.displaced.reset();  // an earlier try may have moved the name already
        return send(id, running);
    }
    if (result.kind == Kind::Conflict && job.heir) {
        running.job.heir.reset();
        running.step = first_step_of(job);
        return send(id, running);
    }
    if (result.kind == Kind::Alias) return finish(id, DnsJob::Outcome::Alias);
    finish(id, result.kind == Kind::Done ? DnsJob::Outcome::Done : DnsJob::Outcome::Conflict);
}

void DnsJobs::finish(std::uint64_t id, DnsJob::Outcome outcome, std::string error) {
    DnsJob job = std::move(jobs_.extract(id).mapped().job);
    --lane_of(job).sent;
    job.outcome = outcome;
    job.error = std::move(error);
    note_refusals(job);
    finished_.push_back(std::move(job));
}

void DnsJobs::note_refusals(const DnsJob& job) {
    if (!job.zone.servers.front().gss) return;
    Refusals& zone = refusals_[job.zone.name];
    zone.has_changed = zone.has_changed || (job.adds && job.is_confirmed);
    // A record that was refused before is only being retried.
    const bool is_new = job.record.attempted_at <= job.record.planned_at;
    if (job.outcome == DnsJob::Outcome::Refused && is_new &&
        zone.refused.size() < kRefusalsTelling) {
        zone.refused.insert(job.owner);
    }
}

std::string DnsJobs::refusing_zone() const {
    for (const auto& [name, zone] : refusals_) {
        if (!zone.has_changed && zone.refused.size() == kRefusalsTelling) return name;
    }
    return "";
}

void DnsJobs::release(const DnsJob& job) {
    if (job.forward) names_.erase(job.record.name);
    addresses_.erase(job.record.id.address);
}

std::vector<DnsJob> DnsJobs::take_finished() {
    for (const DnsJob& job : finished_) release(job);
    return std::exchange(finished_, {});
}

void DnsJobs::drop_new() {
    for (auto& [server, lane] : lanes_) {
        std::erase_if(lane.waiting, [&](std::uint64_t id) { return id >= first_new_; });
    }
    for (auto at = jobs_.lower_bound(first_new_); at != jobs_.end(); at = jobs_.erase(at)) {
        release(at->second.job);
    }
}

std::vector<DnsJob> DnsJobs::abandon() {
    sender_.cancel_all();
    std::vector<DnsJob> sent;
    for (const DnsJob& job : finished_) {
        if (job.may_have_changed_dns()) sent.push_back(job);
    }
    for (const auto& [id, running] : jobs_) {
        if (running.job.was_sent) sent.push_back(running.job);
    }
    jobs_.clear();
    lanes_.clear();
    finished_.clear();
    names_.clear();
    addresses_.clear();
    return sent;
}

}  // namespace leasehold
