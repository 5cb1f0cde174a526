#pragma once
// The contract in memory: for the simulator, the talks and the tests, and for lease-database `type:
// memory`. A MemoryDatabase is the truth that several MemoryLeaseStores share; it is thread-safe,
// every call of it is atomic, and its clock is given, so that it runs on virtual time.

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "base/random.h"
#include "store/lease_table/lease_index.h"
#include "store/memory/memory_dns_store.h"
#include "store/memory/memory_event_store.h"
#include "store/memory/memory_slots.h"
#include "store/store_options.h"
#include "store/stores.h"

namespace leasehold {

class MemoryDatabase {
  public:
    /// `clock` is the database's clock; it is called with the database locked.
    explicit MemoryDatabase(std::function<DatabaseTime()> clock, StoreOptions options = {});

    std::vector<Facts> look_up(std::span<const Question> questions) const;
    /// What commit() does, with one write_id per Writes. The same batch with the same write_ids may
    /// be applied again: what was applied answers Applied again (commit_reconnector.h).
    std::vector<Outcome> apply(std::span<const Writes> batch,
                               std::span<const std::uint64_t> write_ids);
    Page<Lease> list(const LeaseFilter& filter, const Cursor& cursor) const;
    Changes changed_since(const Mark& mark) const;
    /// `event_id` becomes the write_id of the moves' events.
    std::size_t move_leases(std::span<const LeaseMove> moves, std::uint64_t event_id);
    std::size_t reclaim(Share share, std::size_t max, std::uint32_t hold_seconds,
                        std::uint64_t write_id);

    std::size_t forget_slots();

    /// Exact: every write counts.
    LeaseCounts counts(const Configs& configs) const;

    /// Every row, ascending by address: for oracles.
    std::vector<Lease> rows() const;
    std::vector<Lease> rows_at(std::span<const Ip> addresses) const;
    DutyStore& duties() { return dns_; }
    DnsStore& dns() { return dns_; }
    EventStore& events() { return events_; }
    EventNeeds event_needs(Family family) const;
    DatabaseTime now() const;
    /// Stores the rows as they are, like a restore: for the simulator. Each owner must be left with
    /// one row (checked).
    void overwrite(std::span<const Lease> rows);
    void clear();
    /// For the simulator: passes on the events of rows that overwrite() has stored.
    void publish(std::vector<LeaseEvent> events);
    /// For the simulator: reclaiming skips these rows, as SQL skips those that others have locked.
    void set_locked_rows(std::function<bool(const Ip&)> locked) { locked_ = std::move(locked); }

  private:
    /// The rows that a transaction has written, as they were before it. nullopt: there was no row.
    using RowsBefore = std::map<Ip, std::optional<Lease>>;

    bool write_all(std::span<const Writes> batch, std::span<const std::uint64_t> write_ids,
                   std::vector<Outcome>& outcomes);
    bool change(const Change& change, DatabaseTime now, std::uint64_t write_id);
    bool overlaps(const Claim& claim, DatabaseTime now) const;
    bool may_take(const Claim& claim, DatabaseTime now, std::uint64_t write_id) const;
    Lease take(const Lease& wanted, DatabaseTime now, std::uint64_t write_id);
    std::optional<Lease> extend(const Claim& claim, DatabaseTime now, std::uint64_t write_id);
    void put(Lease row);
    void erase(const Ip& address);
    void remove(const Ip& address);
    void roll_back();
    /// What became of a row as it was; nothing: it is new.
    void count(const Ip& address, const std::optional<Lease>& before);

    // Events (memory_lease_events.cpp)
    Audience audience_at(DatabaseTime now) const;
    bool is_locked(const Ip& address) const { return locked_ && locked_(address); }
    void reclaim_overlapped(const Claim& claim, DatabaseTime now, std::uint64_t write_id);
    std::vector<LeaseEvent> events_of(std::span<const Writes> batch,
                                      std::span<const Outcome> outcomes, RowsBefore written,
                                      DatabaseTime now);
    /// Adds the events to the outbox, releases the lock, and tells the listener.
    void publish(std::unique_lock<std::mutex>& lock, const Audience& audience,
                 std::vector<LeaseEvent> events);

    const std::function<DatabaseTime()> clock_;
    const StoreOptions options_;
    mutable std::mutex mutex_;
    std::map<Ip, Lease> rows_;
    MemorySlots slots_{rows_, options_.skew_margin};
    std::map<Bytes, Ip> owners_;  ///< the unique index of P4
    /// What this transaction found where it wrote; nothing: there was no row.
    std::vector<std::pair<Ip, std::optional<Lease>>> undo_;
    LeaseCounts counts_;
    MemoryDnsStore dns_{*this};
    MemoryEventStore events_{*this};
    std::function<bool(const Ip&)> locked_;
};

class MemoryLeaseStore : public LeaseStore {
  public:
    /// `random` makes the write_ids.
    MemoryLeaseStore(std::shared_ptr<MemoryDatabase> database, Random random);

    Result<std::vector<Facts>> look_up(std::span<const Question> questions) override;
    Result<std::vector<Outcome>> commit(std::span<const Writes> batch) override;
    bool extends_leases(Family, bool) const override { return true; }
    Result<Page<Lease>> list(const LeaseFilter& filter, const Cursor& cursor) override;
    Result<Changes> changed_since(const Mark& mark) override;
    Result<std::size_t> move_leases(std::span<const LeaseMove> moves) override;
    Result<std::size_t> reclaim(Share share, std::size_t max, std::uint32_t hold_seconds) override;
    Result<std::size_t> forget_slots() override { return database_->forget_slots(); }
    Result<bool> count_leases(LeaseCounts& counts, const Configs& configs,
                              Duration patience) override;
    Result<EventNeeds> event_needs(Family family) override {
        return database_->event_needs(family);
    }

  private:
    std::shared_ptr<MemoryDatabase> database_;
    Random random_;
};

inline Stores memory_stores(const std::shared_ptr<MemoryDatabase>& database, Random random) {
    return {std::make_shared<MemoryLeaseStore>(database, random), &database->duties(),
            &database->dns(), &database->events()};
}

}  // namespace leasehold
