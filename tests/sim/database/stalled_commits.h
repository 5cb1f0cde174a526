#pragma once
// Transactions that the database has decided but not yet made visible, as when a commit waits for a
// standby. Readers see the rows from before. Writers wait for the locks that sql_overlap.h
// describes; this class models those locks, since the simulator runs no SQL.

#include <functional>
#include <list>
#include <optional>
#include <span>
#include <vector>

#include "store/memory/memory_lease_store.h"
#include "timeline.h"

namespace leasehold::sim {

class StalledCommits {
  public:
    /// `revokes`: a new lease must lock the expired rows in its way, and fails if it cannot.
    explicit StalledCommits(bool revokes = true) : revokes_(revokes) {}

    bool empty() const { return stalled_.empty(); }
    /// Must this batch wait for a stalled transaction?
    bool block(std::span<const Writes> batch) const;
    /// The address of a claim that overlaps with a lease whose renewal has stalled, if any.
    std::optional<Ip> lost_to_renewal(const Writes& writes) const;
    /// Decides the batch now. After `length` its rows and events appear, and `visible` runs.
    void begin(MemoryDatabase& database, std::span<const Writes> batch,
               std::span<const std::uint64_t> write_ids, Timeline& timeline, Duration length,
               std::function<void()> visible);

  private:
    struct LockedRow {
        Lease written;
        Bytes owner_before;
        bool is_new = false, is_renewed = false;
    };

    static bool blocks(const LockedRow& row, const Writes& writes);
    bool is_locked(const Ip& address) const;

    bool revokes_;
    std::list<std::vector<LockedRow>> stalled_;
};

}  // namespace leasehold::sim
