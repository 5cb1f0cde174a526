#pragma once
// This frontend's lines for the cluster's log, which cluster-log shows. It keeps the latest lines
// of each topic, so its memory is bounded, and a flood of one topic displaces no line of another.
// Thread-safe. The caller provides the time.

#include <array>
#include <atomic>
#include <cstdint>
#include <deque>
#include <mutex>
#include <string>
#include <vector>

#include "store/reports/report_store.h"

namespace leasehold {

/// The lines that are kept of each topic.
inline constexpr std::size_t kJournalLines = 300;
/// Refusals in one second. In a flood the journal holds only a sample of them.
inline constexpr unsigned kRefusalsPerSecond = 10;
/// An event that equals the last one, or another refusal of the same client, is skipped for this
/// long.
inline constexpr Duration kJournalRepeat = seconds(60);

class Journal {
  public:
    struct Entry {
        SharedLine line;  ///< without its time
        MonotonicTime at;
    };

    /// `frontend` is safe text. Lines are numbered from `first_number`.
    Journal(std::string frontend, std::uint64_t first_number);

    /// Whether add() should get a refusal with this hash of its client. It is cheap, so that
    /// a caller can skip building the line.
    bool admits_refusal(std::uint64_t hash, MonotonicTime now);
    /// Returns true once if the journal has a recent refusal of this client, which now has a lease.
    /// It takes no lock unless some client was refused lately.
    bool ends_refusal(std::uint64_t hash, MonotonicTime now);
    /// The texts of `line` may hold anything: they are escaped and shortened here.
    void add(SharedLine line, MonotonicTime now);

    /// The lines that the database does not have yet.
    std::vector<Entry> unwritten() const;
    /// `entries` came from unwritten().
    void mark_written(const std::vector<Entry>& entries);
    /// Why the lines do not reach the database; empty if they do.
    void set_write_error(std::string error);
    std::string write_error() const;
    /// The matching lines, the newest first, dated as if the database's time were `today` now.
    std::vector<SharedLine> latest(const LineQuery& query, MonotonicTime now,
                                   DatabaseTime today) const;

  private:
    struct Seen {
        std::uint64_t hash = 0;
        MonotonicTime until;
    };

    const std::string frontend_;
    mutable std::mutex mutex_;
    std::array<std::deque<Entry>, std::size(kLineTopics)> topics_;
    std::uint64_t next_number_, written_below_;
    std::array<Seen, 1024> refusals_;
    std::atomic<MonotonicTime> refused_until_ = MonotonicTime{};
    std::string write_error_;
    MonotonicTime second_ends_;
    unsigned refusals_in_second_ = 0;
};

}  // namespace leasehold
