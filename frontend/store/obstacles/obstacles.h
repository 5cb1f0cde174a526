#pragma once
// What keeps a frontend's writes out of a database that answers: another session's lock, or a full
// disk. The stores report each failure here, and one of them then looks for the lock once a second.
// A lock counts only if two looks in a row find it, because frontends also wait for each other now
// and then. Thread-safe.

#include <atomic>
#include <functional>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "base/ip.h"
#include "base/time.h"
#include "base/trouble.h"

namespace leasehold {

enum class ObstacleNote : std::uint8_t { Locked, Unlocked, DiskFull, DiskFree };
/// Called under the lock of Obstacles, on any thread.
using ObstacleNotes = std::function<void(ObstacleNote, const std::string&)>;

/// The locks to look for, or those that were found.
struct Locks {
    std::set<Ip> rows = {};  ///< of the table lease
    bool on_tables = false;
    /// A search fills these in. `text` names the locks and the remedy; `holder` names their
    /// session, if it is known.
    std::string text = {}, holder = {};
};

class Obstacles {
  public:
    static constexpr Duration kLookPeriod = seconds(1);
    /// A lock that no look finds, such as one on a gap in an index, counts if writes have failed on
    /// it for kUnseenLockMin. It ends when none has for kUnseenLockLasts.
    static constexpr Duration kUnseenLockMin = seconds(2), kUnseenLockLasts = seconds(10);
    /// A full disk ends after this long without a failure. Some writes need no new space, so one
    /// that succeeds only shortens the time to kFullDiskMin.
    static constexpr Duration kFullDiskLasts = seconds(30), kFullDiskMin = seconds(5);

    explicit Obstacles(ObstacleNotes notes);
    Obstacles(ObstacleNotes notes, std::function<MonotonicTime()> clock);

    /// A call has given up on a lock. `rows` is empty if no locked lease explains it.
    void met_lock(std::span<const Ip> rows, const std::string& error);
    void met_full_disk(const std::string& error);
    /// A lease was committed. Takes no lock.
    void wrote() {
        if (!has_written_) has_written_ = true;
    }

    /// A lock was met lately, so commits should not wait for locks. Takes no lock.
    bool expects_locks() const { return expects_locks_; }
    /// A lock has lasted long enough to count.
    bool has_lock() const;
    /// Calls `find` if a look is due, and ends the obstacles that are over. `find` returns nullopt
    /// if it cannot tell. One thread calls this about twice a second.
    void watch(const std::function<std::optional<Locks>(const Locks&)>& find);

    /// Why clients get no answer, for the frontend's health. Empty if nothing is in their way.
    Trouble trouble() const;

  private:
    // These need the lock.
    void judge(Locks found, MonotonicTime now);
    bool is_disk_full(MonotonicTime now) const;

    const ObstacleNotes notes_;
    const std::function<MonotonicTime()> clock_;
    std::atomic<bool> expects_locks_ = false, has_written_ = false;

    mutable std::mutex mutex_;
    std::set<Ip> met_rows_;  ///< since the last look
    Locks last_found_;
    std::optional<MonotonicTime> unseen_since_;
    MonotonicTime unseen_at_, look_due_, full_disk_at_;
    std::string unseen_error_;
    Trouble lock_, full_disk_;  ///< without a text if there is none
};

}  // namespace leasehold
