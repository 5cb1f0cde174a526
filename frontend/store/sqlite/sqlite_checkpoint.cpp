#include "store/sqlite/sqlite_checkpoint.h"

#include <sqlite3.h>

#include <memory>

namespace leasehold {
namespace {

/// Holds the file's write lock: a second connection with an open transaction that writes nothing. A
/// connection cannot make a checkpoint within a transaction of its own. A lock file of ours would
/// not keep other programs away.
class WriteLock {
  public:
    WriteLock(const std::string& file, std::chrono::milliseconds patience) {
        sqlite3* opened = nullptr;
        const int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX;
        const int code = sqlite3_open_v2(file.c_str(), &opened, flags, nullptr);
        holder_.reset(opened);
        if (code != SQLITE_OK) return;
        sqlite3_busy_timeout(opened, static_cast<int>(patience.count()));
        held_ = sqlite3_exec(opened, "BEGIN IMMEDIATE", nullptr, nullptr, nullptr) == SQLITE_OK;
    }
    bool held() const { return held_; }

  private:
    /// Closing ends the transaction.
    std::unique_ptr<sqlite3, int (*)(sqlite3*)> holder_{nullptr, sqlite3_close};
    bool held_ = false;
};

}  // namespace

void SqliteCheckpoint::replace_automatic(sqlite3* database) {
    log_pages_ = 0;
    const auto note = [](void* pages, sqlite3*, const char*, int now) {
        *static_cast<int*>(pages) = now;
        return SQLITE_OK;
    };
    // SQLite's automatic checkpoints are such a hook themselves, and a connection has one.
    sqlite3_wal_hook(database, note, &log_pages_);
}

void SqliteCheckpoint::run_if_due(sqlite3* database, const std::string& file,
                                  std::chrono::milliseconds patience, Session::Deadline now) {
    if (log_pages_ < kPages || now < retry_at_) return;
    const WriteLock lock(file, patience);
    if (!lock.held()) return;
    int in_log = 0, copied = 0;
    // What fails here stays in the log, where it is durable. PASSIVE waits for no reader.
    const int code =
        sqlite3_wal_checkpoint_v2(database, nullptr, SQLITE_CHECKPOINT_PASSIVE, &in_log, &copied);
    // Somebody reads what was before: without a pause every commit would try again.
    const bool whole = code == SQLITE_OK && copied == in_log;
    if (!whole) retry_at_ = now + kRetry;
    log_pages_ = 0;
}

}  // namespace leasehold
