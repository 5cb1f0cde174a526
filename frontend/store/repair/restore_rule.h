#pragma once
// Decides which remembered rows are written again after a failover. Pure functions.
//
// A restored row keeps its original times, so the later of two writes wins, in whatever order the
// frontends repeat them. If a lease in the table is older than another client's remembered one, it
// had ended, or the old primary would have refused that claim. Once the barrier has ended, the
// table also has leases that were given in ignorance of the lost ones. From then on no live lease
// of another client is displaced.

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "domain/lease.h"

namespace leasehold {

struct EventCause;  // domain/events/lease_event.h
struct LeaseEvent;

struct RestoreTerms {
    DatabaseTime now;
    DatabaseTime failover;  ///< when it was noticed; later rows were written without the lost ones
    bool is_late = false;   ///< clients have been served since
};

/// The stored rows that a decision needs.
struct WantedRows {
    std::vector<Ip> addresses;
    std::vector<Bytes> owners;
    std::vector<Prefix> prefixes;  ///< the leases inside these
};

struct RowSwap {
    std::optional<Lease> before;  ///< nullopt: the address has no row
    Lease after;
    /// The exchange that wrote `after`, if it is remembered.
    std::shared_ptr<const EventCause> cause = nullptr;
    /// Lost writes of this address that `after` hides, although subscribers may know them.
    std::vector<Lease> superseded = {};
    /// False: the swap only locks the address, to keep the events for `superseded` in order. If
    /// there is no row to lock, `after` is a placeholder that must not outlast the transaction.
    bool changes_row = true;
};

/// A lost lease that cannot be restored, because `holder` is in its way.
struct RestoreConflict {
    Lease lost, holder;
};

struct RestoreDecision {
    std::vector<RowSwap> swaps;  ///< ascending by address
    std::vector<RestoreConflict> conflicts;
};

/// When a client or a command last wrote the row. Reclaiming does not count.
DatabaseTime written_at(const Lease& row);

WantedRows rows_wanted_for(std::span<const Lease> remembered);

/// `remembered` is in the order of its commits. `stored` has the rows that rows_wanted_for() names.
RestoreDecision decide_restore(std::span<const Lease> remembered, std::span<const Lease> stored,
                               const RestoreTerms& terms);

/// The restored prefixes whose addresses no stored row has kept from other clients.
std::vector<Lease> new_prefixes(std::span<const RowSwap> swaps);
/// True if one of the prefixes is live, and overlaps a live one that was written later.
bool overlaps_later_prefix(std::span<const Lease> prefixes, std::span<const Lease> stored,
                           DatabaseTime now);

/// Returns the lease events for a swap. The caller must give each a new write_id. `now` becomes the
/// event's time for a renewed infinite lease, because its row has no time of renewal.
std::vector<LeaseEvent> events_of_swap(const RowSwap& swap, DatabaseTime now);

}  // namespace leasehold
