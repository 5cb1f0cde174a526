#include "store/repair/write_repeater.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "domain/overlap.h"
#include "store/repair/restore_texts.h"

namespace leasehold {
namespace {

constexpr std::size_t kRepeatBatchMax = 256;
/// A single write is given up after so many failures that are not locks.
constexpr unsigned kRepeatFailuresMax = 8;
/// No further writes are read while this many are set aside, because each new one is compared with
/// all of them.
constexpr std::size_t kSetAsideMax = 1000;
/// A locked row is tried again for so long. The lock may be that of a frozen frontend, whose
/// transaction the database ends after 10 s.
constexpr Duration kLockPatience = seconds(15);
/// The patience for rows that are set aside later than kLockPatience after the first lock.
constexpr Duration kShortLockPatience = seconds(2);
/// Locked slots are tried for less than the barrier lasts, because no lease depends on them.
constexpr Duration kSlotPatience = seconds(3);

template <class T>
bool has_met_lock(const SessionResult<T>& result) {
    return !result && result.error().cause == SessionError::Cause::Lock;
}

SessionResult<RestoreDecision> decide(RepairTables& tables, const RestoreTerms& terms,
                                      const WriteMemory::Rows& batch) {
    return tables.read_rows(rows_wanted_for(batch.rows, terms, batch.exclusions))
        .transform([&](const std::vector<Lease>& stored) {
            return decide_restore(batch.rows, stored, terms, batch.exclusions);
        });
}

/// The locked rows among those that the batch must write.
SessionResult<std::set<Ip>> find_locked(RepairTables& tables, const RestoreTerms& terms,
                                        const WriteMemory::Rows& batch) {
    return decide(tables, terms, batch).and_then([&](const RestoreDecision& decision) {
        std::set<Ip> addresses;
        for (const RowSwap& swap : decision.swaps) addresses.insert(swap.after.address);
        return tables.locked_rows(addresses);
    });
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
    if (!batch.rows.empty() && set_aside_.size() < kSetAsideMax) {
        progress = repeat_new(tables, terms, batch);
    } else if (!set_aside_.empty()) {
        progress = retry_writes(tables, terms);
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
    const std::size_t set_aside_before = set_aside_.size();
    const auto rest = locked_since_ ? set_locked_aside(tables, terms, batch) : batch;
    const SessionResult<bool> written = rest.and_then([&](const WriteMemory::Rows& rows) {
        return rows.rows.empty() ? true : write(tables, terms, rows);
    });
    if (!written && ends_session(written.error())) return std::unexpected(written.error());
    if (written.value_or(false)) {
        read_until_ = batch.last;
        batch_size_ = std::min(batch_size_ * 2, kRepeatBatchMax);
        return restore_slots(tables, rest->with_slots);
    }
    set_aside_.resize(set_aside_before);  // the batch is read again
    if (has_met_lock(written)) {
        if (!locked_since_) {
            locked_since_ = terms.now;
        } else if (batch.rows.size() > 1) {
            // Halving would wait for the same lock many times, and on InnoDB for a second each.
            singly_until_ = batch.last;
        } else {
            set_aside(batch.rows.front(), batch, terms.now);
            read_until_ = batch.last;
            failures_ = 0;
        }
        return Progress::MetLock;
    }
    if (batch.rows.size() > 1) {
        batch_size_ = batch.rows.size() / 2;
    } else if (++failures_ == kRepeatFailuresMax) {
        give_up(batch.rows.front(), written);
        read_until_ = batch.last;
    }
    return Progress::GoesOn;
}

/// Returns the writes that are not locked, and need not wait for one that is.
SessionResult<WriteMemory::Rows> WriteRepeater::set_locked_aside(RepairTables& tables,
                                                                 const RestoreTerms& terms,
                                                                 const WriteMemory::Rows& batch) {
    return find_locked(tables, terms, batch).transform([&](const std::set<Ip>& locked) {
        WriteMemory::Rows rest;
        for (const Lease& row : batch.rows) {
            if (locked.contains(row.address) ||
                must_wait(claim_for(row, batch.exclusions), set_aside_.size())) {
                set_aside(row, batch, terms.now);
            } else {
                rest.append(row, batch);
            }
        }
        return rest;
    });
}

void WriteRepeater::set_aside(const Lease& row, const WriteMemory::Rows& batch, DatabaseTime now) {
    const bool is_patient = now < locked_since_.value_or(now) + kLockPatience;
    set_aside_.push_back({now + (is_patient ? kLockPatience : kShortLockPatience), {}});
    set_aside_.back().write.append(row, batch);
}

/// Moves next_retry_ to a write that need not wait, and returns it with some that follow it. The
/// writes take turns, so that a lasting lock does not hold up one whose lock has ended.
WriteMemory::Rows WriteRepeater::next_retries() {
    const auto waits = [&](std::size_t index) {
        const WriteMemory::Rows& one = set_aside_[index].write;
        return must_wait(claim_for(one.rows.front(), one.exclusions), next_retry_);
    };
    while (next_retry_ < set_aside_.size() && waits(next_retry_)) ++next_retry_;
    if (next_retry_ == set_aside_.size()) next_retry_ = 0;
    WriteMemory::Rows batch;
    const std::size_t end = std::min(next_retry_ + retry_size_, set_aside_.size());
    for (std::size_t index = next_retry_; index < end && !waits(index); ++index) {
        batch.append(set_aside_[index].write.rows.front(), set_aside_[index].write);
    }
    return batch;
}

SessionResult<WriteRepeater::Progress> WriteRepeater::retry_writes(RepairTables& tables,
                                                                   const RestoreTerms& terms) {
    const WriteMemory::Rows batch = next_retries();
    const auto first = std::next(set_aside_.begin(), static_cast<std::ptrdiff_t>(next_retry_));
    bool sees_lock = false;
    const SessionResult<bool> written =
        find_locked(tables, terms, batch)
            .and_then([&](const std::set<Ip>& locked) -> SessionResult<bool> {
                sees_lock = !locked.empty();
                if (!sees_lock) return write(tables, terms, batch);
                return std::unexpected(SessionError{SessionError::Kind::Retry,
                                                    "another session has locked its row",
                                                    SessionError::Cause::Lock});
            });
    if (!written && ends_session(written.error())) return std::unexpected(written.error());
    if (written.value_or(false)) {
        set_aside_.erase(first, std::next(first, std::ssize(batch.rows)));
        retry_size_ = std::min(retry_size_ * 2, kRepeatBatchMax);
        return restore_slots(tables, batch.with_slots);
    }
    retry_size_ = 1;
    const bool is_locked = has_met_lock(written);
    const Progress progress = is_locked && !sees_lock ? Progress::MetLock : Progress::GoesOn;
    if (batch.rows.size() > 1) return progress;
    if (is_locked ? terms.now >= first->given_up_at : ++failures_ == kRepeatFailuresMax) {
        give_up(batch.rows.front(), written);
        set_aside_.erase(first);
    } else if (is_locked) {
        failures_ = 0;
        ++next_retry_;
    }
    return progress;
}

SessionResult<WriteRepeater::Progress> WriteRepeater::retry_slots(RepairTables& tables,
                                                                  DatabaseTime now) {
    const DatabaseTime since = slots_retried_since_.value_or(now);
    slots_retried_since_ = since;
    const std::vector<Claim> claims = std::move(locked_slots_.front());
    locked_slots_.pop_front();
    const SessionResult<void> done = tables.restore_slots(claims);
    if (!has_met_lock(done)) return done.transform([] { return Progress::GoesOn; });
    if (now < since + kSlotPatience) {
        const auto middle = std::next(claims.begin(), std::ssize(claims) / 2);
        if (middle != claims.begin()) locked_slots_.emplace_back(claims.begin(), middle);
        locked_slots_.emplace_back(middle, claims.end());
    } else {
        locked_slots_.clear();
    }
    return Progress::MetLock;
}

/// False: another session has changed one of the rows since they were read.
SessionResult<bool> WriteRepeater::write(RepairTables& tables, const RestoreTerms& terms,
                                         const WriteMemory::Rows& batch) {
    auto decided = decide(tables, terms, batch);
    if (!decided) return std::unexpected(decided.error());
    RestoreDecision& decision = *decided;
    batch.add_causes(decision.swaps);
    if (!decision.swaps.empty()) {
        if (auto swapped = tables.swap_rows(decision.swaps); !swapped.value_or(false)) {
            return swapped;
        }
    }
    failures_ = 0;
    for (const Lease& row : batch.rows) conflicts_.erase(row.address);
    for (const RestoreConflict& each : decision.conflicts) {
        conflicts_.emplace(each.lost.address, conflict_text(each));
    }
    counts_.restored += std::ranges::count_if(decision.swaps, [&](const RowSwap& swap) {
        return swap.changes_row && !conflicts_.contains(swap.after.address);
    });
    return true;
}

SessionResult<WriteRepeater::Progress> WriteRepeater::restore_slots(
    RepairTables& tables, const std::vector<Claim>& claims) {
    if (claims.empty()) return Progress::GoesOn;
    // After one lock the rest is not tried yet, since the whole table may be locked.
    const bool tries = locked_slots_.empty();
    if (tries) {
        const SessionResult<void> done = tables.restore_slots(claims);
        if (!has_met_lock(done)) return done.transform([] { return Progress::GoesOn; });
    }
    locked_slots_.push_back(claims);
    return tries ? Progress::MetLock : Progress::GoesOn;
}

bool WriteRepeater::must_wait(const Claim& claim, std::size_t count) const {
    const auto end = std::next(set_aside_.begin(), static_cast<std::ptrdiff_t>(count));
    return std::any_of(set_aside_.begin(), end, [&](const SetAside& earlier) {
        const Lease& other = earlier.write.rows.front();
        return other.address == claim.lease.address || is_in_way(space_of(other), claim);
    });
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
