#include "store/repair/write_repeater.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "store/repair/restore_texts.h"

namespace leasehold {
namespace {

constexpr std::size_t kRepeatBatchMax = 256;
/// A single write is given up after so many failures that are not locks.
constexpr unsigned kRepeatFailuresMax = 8;
/// A locked row is tried again for so long. The lock may be that of a frozen frontend, whose
/// transaction the database ends after 10 s.
constexpr Duration kLockPatience = seconds(15);

template <class T>
bool has_met_lock(const SessionResult<T>& result) {
    return !result && result.error().cause == SessionError::Cause::Lock;
}

}  // namespace

void WriteRepeater::start(std::int64_t after) {
    const RepeatCounts kept{.restored = counts_.restored, .has_gap = counts_.has_gap};
    *this = {};
    counts_ = kept;
    read_until_ = after;
    batch_size_ = kRepeatBatchMax;
}

SessionResult<WriteRepeater::Progress> WriteRepeater::step(RepairTables& tables,
                                                           const RestoreTerms& terms,
                                                           const ReadWrites& read) {
    const WriteMemory::Rows batch =
        read(read_until(), read_until() < singly_until_ ? 1 : batch_size_);
    counts_.has_gap = counts_.has_gap || batch.has_gap;
    SessionResult<Progress> progress = Progress::Done;
    if (!batch.rows.empty()) {
        progress = repeat_new(tables, terms, batch);
    } else if (!set_aside_.empty()) {
        progress = retry_write(tables, terms);
    } else if (!locked_slots_.empty()) {
        progress = retry_slots(tables, terms.now);
    } else {
        read_until_ = batch.last;
        finish();
    }
    if (!progress) read_until_.reset();
    return progress;
}

WriteRepeater::Findings WriteRepeater::take_findings() { return std::exchange(findings_, {}); }

/// A batch that fails is divided, so that one row cannot block the others.
SessionResult<WriteRepeater::Progress> WriteRepeater::repeat_new(RepairTables& tables,
                                                                 const RestoreTerms& terms,
                                                                 const WriteMemory::Rows& batch) {
    const bool must_wait = std::ranges::any_of(
        batch.rows, [&](const Lease& row) { return locked_addresses_.contains(row.address); });
    const SessionResult<bool> written = must_wait ? false : write(tables, terms, batch);
    if (!written && ends_session(written.error())) return tl::unexpected(written.error());
    if (written.value_or(false)) {
        read_until_ = batch.last;
        batch_size_ = std::min(batch_size_ * 2, kRepeatBatchMax);
        return restore_slots(tables, batch.with_slots);
    }
    const bool is_locked = must_wait || has_met_lock(written);
    if (batch.rows.size() > 1) {
        // Halving would wait for the same lock many times, and on InnoDB for a second each.
        if (is_locked) singly_until_ = batch.last;
        if (!is_locked) batch_size_ = batch.rows.size() / 2;
    } else if (is_locked) {
        locked_addresses_.insert(batch.rows.front().address);
        set_aside_.push_back({terms.now, batch});
        read_until_ = batch.last;
        failures_ = 0;
    } else if (++failures_ == kRepeatFailuresMax) {
        give_up(batch.rows.front(), written);
        read_until_ = batch.last;
    }
    return has_met_lock(written) ? Progress::MetLock : Progress::GoesOn;
}

SessionResult<WriteRepeater::Progress> WriteRepeater::retry_write(RepairTables& tables,
                                                                  const RestoreTerms& terms) {
    const SetAside first = set_aside_.front();
    const SessionResult<bool> written = write(tables, terms, first.write);
    if (!written && ends_session(written.error())) return tl::unexpected(written.error());
    if (written.value_or(false)) {
        set_aside_.pop_front();
        return restore_slots(tables, first.write.with_slots);
    }
    const bool is_locked = has_met_lock(written);
    if (is_locked ? terms.now >= first.since + kLockPatience : ++failures_ == kRepeatFailuresMax) {
        give_up(first.write.rows.front(), written);
        set_aside_.pop_front();
    }
    return is_locked ? Progress::MetLock : Progress::GoesOn;
}

SessionResult<WriteRepeater::Progress> WriteRepeater::retry_slots(RepairTables& tables,
                                                                  DatabaseTime now) {
    const DatabaseTime since = slots_retried_since_.value_or(now);
    slots_retried_since_ = since;
    const std::vector<Claim> claims = std::move(locked_slots_.front());
    locked_slots_.pop_front();
    const SessionResult<void> done = tables.restore_slots(claims);
    if (!has_met_lock(done)) return done.map([] { return Progress::GoesOn; });
    if (now < since + kLockPatience) {
        const auto middle = std::next(claims.begin(), std::ssize(claims) / 2);
        if (middle != claims.begin()) locked_slots_.emplace_back(claims.begin(), middle);
        locked_slots_.emplace_back(middle, claims.end());
    }
    return Progress::MetLock;
}

/// False: another session has changed one of the rows since they were read.
SessionResult<bool> WriteRepeater::write(RepairTables& tables, const RestoreTerms& terms,
                                         const WriteMemory::Rows& batch) {
    const auto stored = tables.read_rows(rows_wanted_for(batch.rows));
    if (!stored) return tl::unexpected(stored.error());
    RestoreDecision decision = decide_restore(batch.rows, *stored, terms);
    batch.add_causes(decision.swaps);
    if (!decision.swaps.empty()) {
        if (auto swapped = tables.swap_rows(decision.swaps); !swapped.value_or(false)) {
            return swapped;
        }
    }
    failures_ = 0;
    counts_.restored += std::ranges::count_if(decision.swaps, &RowSwap::changes_row);
    for (const Lease& row : batch.rows) conflicts_.erase(row.address);
    for (const RestoreConflict& each : decision.conflicts) {
        conflicts_.emplace(each.lost.address, conflict_text(each));
    }
    return true;
}

SessionResult<WriteRepeater::Progress> WriteRepeater::restore_slots(
    RepairTables& tables, const std::vector<Claim>& claims) {
    if (claims.empty()) return Progress::GoesOn;
    // After one lock the rest is not tried yet, since the whole table may be locked.
    const bool tries = locked_slots_.empty();
    if (tries) {
        const SessionResult<void> done = tables.restore_slots(claims);
        if (!has_met_lock(done)) return done.map([] { return Progress::GoesOn; });
    }
    locked_slots_.push_back(claims);
    return tries ? Progress::MetLock : Progress::GoesOn;
}

void WriteRepeater::give_up(const Lease& row, const SessionResult<bool>& written) {
    failures_ = 0;
    ++counts_.refused;
    findings_.refusals.push_back(refused_write_text(
        row, written ? "other sessions keep changing it" : written.error().message));
}

void WriteRepeater::finish() {
    counts_.conflicts += std::ssize(conflicts_);
    for (auto& [address, text] : std::exchange(conflicts_, {})) {
        findings_.conflicts.push_back(std::move(text));
    }
}

}  // namespace leasehold
