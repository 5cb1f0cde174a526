#pragma once
// SQLite's checkpoints: the copying of committed pages from the write-ahead log into the database
// file. SQLite makes them by itself while others write, and before 3.51.3 such a meeting can lose
// pages that were committed (sqlite.org/wal.html#walresetbug). Ours happen while nobody can write,
// in this process or in another. Belongs to one connection and its thread.

#include <chrono>
#include <string>

#include "store/session.h"

struct sqlite3;

namespace leasehold {

class SqliteCheckpoint {
  public:
    /// From now on this connection makes no checkpoints by itself, except when it is the last one
    /// to close the file: then nobody else has it open. This object must outlive the connection.
    void replace_automatic(sqlite3* database);
    /// To be called between transactions, after one that wrote. Copies the log if it has grown
    /// long. Waits for other writers for `patience` at most: without the lock it leaves the log as
    /// it is, and a later call copies it.
    void run_if_due(sqlite3* database, const std::string& file, std::chrono::milliseconds patience,
                    Session::Deadline now);

  private:
    /// Less than SQLite's own 1,000: another program that writes a little to the file (the sqlite3
    /// shell, say) then finds no log so long that it makes a checkpoint beside our writers.
    static constexpr int kPages = 800;
    /// The pause after a reader has kept a checkpoint from copying everything.
    static constexpr std::chrono::milliseconds kRetry{100};

    int log_pages_ = 0;
    Session::Deadline retry_at_;
};

}  // namespace leasehold
