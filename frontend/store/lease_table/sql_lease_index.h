#pragma once
// Keeps the tables `lease_index` and `lease_count` up to date, from which leases are found by their
// device, and counted. Frontends take turns, each a bounded number of rows. Claims do not touch
// these tables: so a new lease costs its client nothing more.
//
// A turn reads the leases that changed since the turn before, but for those of the last moments
// (kChangesOverlap), whose commits may still be on their way; and a part of the whole table, for
// what changed_at does not show: rows that were deleted, or changed by others. What differs from
// the index is written and counted in one transaction. It first moves the version from that which
// was read: of two frontends at once one gets nothing done. So a turn may run twice, and what is
// counted is always the index.

#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "store/lease_table/lease_index.h"
#include "store/session.h"

namespace leasehold {

/// The result of SqlLeaseIndex::recount().
struct Recounted {
    std::size_t leases = 0;            ///< rows of `lease` that it read
    std::size_t leases_corrected = 0;  ///< that the index lacked, had wrong, or still had
    std::size_t pools_corrected = 0;   ///< whose numbers differed from the index
};

class SqlLeaseIndex {
  public:
    /// The session outlives this, which is for one call.
    explicit SqlLeaseIndex(Session& session) : session_(session) {}

    /// LeaseStore::count_leases. Calls `before_write` between the reads and the transaction.
    SessionResult<bool> turn(LeaseCounts& counts, const Configs& configs, Duration patience,
                             const std::function<void()>& before_write);
    /// The index has all changes before this time; nothing: it still lacks leases of long ago.
    SessionResult<std::optional<DatabaseTime>> complete_until();
    /// Compares the index with all leases, and the counts with the index, and corrects both.
    /// Frontends may serve and count meanwhile.
    SessionResult<Recounted> recount();

  private:
    /// The row of `lease_index_state`.
    struct State {
        DatabaseTime now;
        std::int64_t version = 0;
        DatabaseTime turned_at;    ///< when it was last written
        DatabaseTime changed_at;   ///< up to here, and
        Bytes changed_address;     ///< to this address there, changes are in the index
        Bytes walked_address;      ///< how far this walk through the table has come
        bool is_complete = false;  ///< a walk has been through it all
    };
    struct Seen {
        std::optional<IndexedLease> before, after;
    };

    static SessionResult<State> state_in(const Answer& answer);
    SessionResult<State> read_state(LeaseCounts& counts);
    SessionResult<State> read_turn();
    const Bytes& add_lease(Row row, std::size_t first);
    SessionResult<std::optional<Bytes>> read_leases(const Bytes& after, const Bytes& end,
                                                    std::int64_t page);
    SessionResult<bool> read_changes(State& state);
    SessionResult<void> compare(State& state, bool walk);
    SessionResult<bool> write(const State& state, const PoolCounts& counted);
    PoolCounts count_rows(const Configs& configs);
    SessionResult<bool> commit(const State& state, const PoolCounts& counted);
    SessionResult<bool> recount_page(Bytes& after, Recounted& done);
    SessionResult<bool> correct_counts(const PoolCounts& errors);

    Session& session_;
    std::map<Bytes, Seen> rows_;  ///< by address, in the order of the database
};

}  // namespace leasehold
