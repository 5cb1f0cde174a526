#include "admin/import/compared_import.h"

#include <algorithm>

#include "admin/import/lease_import.h"
#include "store/lease_table/lease_row.h"
#include "store/lease_table/lease_statements.h"

namespace leasehold {

namespace {

/// The leases of a page that can be brought.
std::vector<Lease> wanted(const std::vector<SourceLease>& page) {
    std::vector<Lease> leases;
    leases.reserve(page.size());
    for (const SourceLease& one : page)
        if (one.skipped.empty()) leases.push_back(one.lease);
    return leases;
}

void see(std::map<std::string, RowSighting>& sightings, const std::string& reason,
         const Ip& address, bool missing) {
    RowSighting& sighting = sightings[reason];
    if (sighting.count++ == 0 || (missing && !sighting.missing)) sighting.first = address.text();
    sighting.missing = sighting.missing || missing;
}

/// Does a client lose something that it still has? An end that could not be read may be to come.
bool is_missed(const SourceLease& one, DatabaseTime now) {
    const LeaseState state = one.lease.state;
    const bool over = state == LeaseState::ExpiredReclaimed || state == LeaseState::Released;
    const bool ended = one.lease.expires_at != DatabaseTime{} && one.lease.expires_at <= now;
    return !one.temporary && !over && !ended;
}

const Lease* at(const std::map<Ip, Lease>& rows, const Ip& address) {
    const auto found = rows.find(address);
    return found == rows.end() ? nullptr : &found->second;
}

}  // namespace

ComparedImport::ComparedImport(LeaseSource& source, Session& session, Random random)
    : source_(source), session_(session), loader_(session, random) {}

Result<ImportReport> ComparedImport::run(const ImportProgress& progress) {
    report_ = {};
    refusals_.clear();
    auto done = look_at_clock().and_then([&] {
        return each_page(ImportStage::Bringing, progress, [&](const Page& p) { return bring(p); });
    });
    if (done) {
        done =
            each_page(ImportStage::Comparing, progress, [&](const Page& p) { return compare(p); });
    }
    if (!done) return std::unexpected(done.error());
    refresh_statistics(session_);
    return report_;
}

Result<void> ComparedImport::each_page(ImportStage stage, const ImportProgress& progress,
                                       const std::function<Result<void>(const Page&)>& handle) {
    const auto total = source_.count();
    if (!total) return std::unexpected(total.error());
    std::uint64_t done = 0;
    for (;;) {
        progress(stage, done, std::max(*total, done));
        const auto page = source_.next_page();
        if (!page) return std::unexpected(page.error());
        if (page->empty()) return {};
        if (auto handled = handle(*page); !handled) return handled;
        done += page->size();
    }
}

Result<void> ComparedImport::look_at_clock() {
    const std::vector<Argument> nobody(2, Argument::list({}));
    const auto answer = session_.run(statements::kLookUp, nobody);
    if (!answer) return fail(answer.error().message);
    now_ = {number_of(answer->rows.at(0).at(0))};
    return {};
}

Result<void> ComparedImport::bring(const Page& page) {
    for (const SourceLease& one : page) {
        ImportCounts& counts = report_.counts[one.lease.kind];
        ++counts.read;
        if (one.skipped.empty()) continue;
        ++counts.skipped;
        see(report_.skipped, one.skipped, one.lease.address, is_missed(one, now_));
    }
    const std::vector<Lease> leases = wanted(page);
    const auto outcomes = load(leases);
    if (!outcomes) return std::unexpected(outcomes.error());
    for (std::size_t i = 0; i < leases.size(); ++i) count(leases[i], (*outcomes)[i]);
    return {};
}

Result<std::vector<LoadOutcome>> ComparedImport::load(const std::vector<Lease>& leases) {
    if (leases.empty()) return std::vector<LoadOutcome>();
    auto outcomes = loader_.load(leases, LoadMode::Follow);
    if (!outcomes) return outcomes;
    for (std::size_t i = 0; i < leases.size(); ++i)
        report_.counts[leases[i].kind].replaced += (*outcomes)[i].replaced ? 1 : 0;
    return outcomes;
}

Result<void> ComparedImport::compare(const Page& page) {
    const std::vector<Lease> leases = wanted(page);
    auto rows = rows_of(leases);
    if (!rows) return std::unexpected(rows.error());
    std::vector<Lease> late;
    for (const Lease& lease : leases) {
        const auto verdict = compare_lease(lease, at(*rows, lease.address), now_);
        if (verdict.kind == ImportVerdict::Kind::Missing && !refusals_.contains(lease.address))
            late.push_back(lease);
    }
    if (!late.empty()) {
        const auto outcomes = load(late);
        if (!outcomes) return std::unexpected(outcomes.error());
        for (const LoadOutcome& one : *outcomes)
            report_.late += one.kind == Loaded::Added || one.kind == Loaded::Extended ? 1 : 0;
        rows = rows_of(leases);
        if (!rows) return std::unexpected(rows.error());
    }
    for (const Lease& lease : leases)
        note(lease, compare_lease(lease, at(*rows, lease.address), now_));
    return {};
}

Result<ComparedImport::Rows> ComparedImport::rows_of(const std::vector<Lease>& leases) {
    Rows rows;
    if (leases.empty()) return rows;
    std::vector<Argument> arguments(2, Argument::list({}));
    for (const Lease& lease : leases) arguments[1].values.emplace_back(lease.address.bytes());
    const auto answer = session_.run(statements::kLookUp, arguments);
    if (!answer) return fail(answer.error().message);
    for (const Row& row : answer->rows) {
        now_ = {number_of(row.at(0))};
        if (std::holds_alternative<std::monostate>(row.at(1))) continue;
        auto lease = read_lease(row, 1);
        if (!lease) return std::unexpected(lease.error());
        rows.insert_or_assign(lease->address, std::move(*lease));
    }
    return rows;
}

void ComparedImport::count(const Lease& lease, const LoadOutcome& outcome) {
    ImportCounts& counts = report_.counts[lease.kind];
    switch (outcome.kind) {
        case Loaded::Added:
            ++counts.added;
            break;
        case Loaded::Extended:
            ++counts.extended;
            break;
        case Loaded::Kept:
            ++counts.kept;
            break;
        case Loaded::Taken:
            ++counts.taken;
            if (outcome.overlaps) refusals_[lease.address] = "overlaps with another client's lease";
            break;
        case Loaded::Moved:
            ++counts.moved;
            break;
        case Loaded::Refused:
            ++counts.refused;
            refusals_[lease.address] = outcome.message;
            break;
        case Loaded::Forgotten:
            ++counts.skipped;
            see(report_.skipped, "ended more than a year ago", lease.address, false);
            break;
    }
}

void ComparedImport::note(const Lease& lease, const ImportVerdict& verdict) {
    ++report_.compared;
    if (verdict.kind == ImportVerdict::Kind::Same) {
        ++report_.same;
        return;
    }
    const bool missing = verdict.kind == ImportVerdict::Kind::Missing;
    const auto refusal = refusals_.find(lease.address);
    const bool refused = missing && refusal != refusals_.end();
    see(report_.differing, refused ? "refused: " + refusal->second : verdict.reason, lease.address,
        missing);
}

}  // namespace leasehold
