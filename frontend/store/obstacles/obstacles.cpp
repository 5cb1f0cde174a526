#include "store/obstacles/obstacles.h"

#include <algorithm>
#include <utility>

#include "store/session.h"

namespace leasehold {
namespace {

/// Enough rows to tell whether a lock lasts.
constexpr std::size_t kWatchedRowsMax = 64;
constexpr Duration kLookLasts = seconds(30);

MonotonicTime now_for_obstacles() {
    const auto now = Session::Deadline::clock::now().time_since_epoch();
    return {std::chrono::duration_cast<std::chrono::microseconds>(now).count()};
}

}  // namespace

Obstacles::Obstacles(ObstacleNotes notes) : Obstacles(std::move(notes), now_for_obstacles) {}

Obstacles::Obstacles(ObstacleNotes notes, std::function<MonotonicTime()> clock)
    : notes_(std::move(notes)), clock_(std::move(clock)) {}

void Obstacles::met_lock(std::span<const Ip> rows, const std::string& error) {
    const std::lock_guard lock(mutex_);
    expects_locks_ = true;
    for (const Ip& address : rows) {
        if (met_rows_.size() < kWatchedRowsMax) met_rows_.insert(address);
    }
    if (!rows.empty()) return;
    unseen_at_ = clock_();
    unseen_since_ = unseen_since_.value_or(unseen_at_);
    unseen_error_ = error;
}

void Obstacles::met_full_disk(const std::string& error) {
    const std::lock_guard lock(mutex_);
    has_written_ = false;
    full_disk_at_ = clock_();
    if (!full_disk_.text.empty()) return;
    full_disk_ = {
        .text = "the database's disk is full, so clients get no leases until you make room",
        .detail = error};
    notes_(ObstacleNote::DiskFull, full_disk_.full_text());
}

bool Obstacles::has_lock() const {
    const std::lock_guard lock(mutex_);
    return !lock_.text.empty();
}

bool Obstacles::is_disk_full(MonotonicTime now) const {
    return !full_disk_.text.empty() &&
           now < full_disk_at_ + (has_written_ ? kFullDiskMin : kFullDiskLasts);
}

void Obstacles::watch(const std::function<std::optional<Locks>(const Locks&)>& find) {
    const MonotonicTime now = clock_();
    std::unique_lock lock(mutex_);
    if (!full_disk_.text.empty() && !is_disk_full(now)) {
        full_disk_.text.clear();
        notes_(ObstacleNote::DiskFree, "writes no longer fail for lack of space");
    }
    if (!expects_locks_ || now < look_due_) return;
    look_due_ = now + kLookPeriod;
    Locks suspects{std::exchange(met_rows_, {}), last_found_.on_tables || unseen_since_};
    suspects.rows.insert(last_found_.rows.begin(), last_found_.rows.end());
    lock.unlock();
    std::optional<Locks> found = find(suspects);
    lock.lock();
    if (found) judge(std::move(*found), now);
}

void Obstacles::judge(Locks found, MonotonicTime now) {
    // A locked table explains the failures, even those just before its release.
    const bool is_explained = found.on_tables || last_found_.on_tables;
    if (is_explained || unseen_at_ + kUnseenLockLasts <= now) unseen_since_.reset();
    const bool lasts = (found.on_tables && last_found_.on_tables) ||
                       std::ranges::any_of(found.rows, [&](const Ip& address) {
                           return last_found_.rows.contains(address);
                       });
    const bool was_seen = !found.text.empty();
    std::string text, detail;
    if (lasts || (was_seen && !lock_.text.empty())) {
        text = found.text;
        detail = found.holder;
    } else if (unseen_since_ && *unseen_since_ + kUnseenLockMin <= unseen_at_) {
        text =
            "writes of leases fail on a lock of another session, so some clients get no answer. "
            "Look for an open transaction";
        detail = unseen_error_;
    }
    const Trouble current{.text = text, .detail = detail};
    if (text.empty() && !lock_.text.empty()) {
        notes_(ObstacleNote::Unlocked, "the lock is gone, and its clients are served again");
    }
    if (!text.empty() && (lock_.text.empty() || (found.on_tables && current != lock_))) {
        notes_(ObstacleNote::Locked, current.full_text());
    }
    lock_ = current;
    last_found_ = std::move(found);
    while (last_found_.rows.size() > kWatchedRowsMax) {
        last_found_.rows.erase(std::prev(last_found_.rows.end()));
    }
    expects_locks_ = was_seen || unseen_since_ || !met_rows_.empty();
}

Trouble Obstacles::trouble() const {
    const MonotonicTime now = clock_();
    const std::lock_guard lock(mutex_);
    if (is_disk_full(now)) return full_disk_;
    // Without a session nobody looks, and the lock is no longer known to exist.
    return now < look_due_ + kLookLasts ? lock_ : Trouble();
}

}  // namespace leasehold
