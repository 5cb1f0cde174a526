#pragma once
// Derives lease events from a row before and after a write. All stores use these pure functions,
// with rows that they have read under the row's lock. The caller fills in LeaseEvent::frontend.

#include <optional>
#include <vector>

#include "domain/events/lease_event.h"

namespace leasehold {

inline Family family_of_lease(const Ip& address) {
    return address.is_v4() ? Family::V4 : Family::V6;
}

/// The kinds of events that end a lease without anybody's request.
inline constexpr LeaseEventKinds kLapseKinds =
    bit_of(LeaseEventKind::Expired) | bit_of(LeaseEventKind::Recovered);
/// The kinds of events that LeaseStore::move_leases() makes.
inline constexpr LeaseEventKinds kMoveKinds =
    bit_of(LeaseEventKind::Renewed) | bit_of(LeaseEventKind::Declined);

/// True for the rows that subscribers know: leases, registrations and declined addresses, expired
/// or not, until they are reclaimed. False for written offers.
bool is_reported(const Lease& row);

/// The kinds of events that the writes can make, whatever their rows contain.
LeaseEventKinds possible_kinds(const Writes& writes);
/// Each address once, in the order of the exchange's events: leases end before others begin.
std::vector<Ip> written_addresses(const Writes& writes);

/// True if `before` is the result of the same write, whose commit was in doubt.
bool is_repeat(const Lease& before, const Lease& after);
/// True if a repeated write has prolonged a declined address's probation. The store must restore
/// the old end, which is the one that subscribers know.
bool prolongs_probation(const Lease& before, const Lease& after);

/// Appends the events of one address of an applied exchange. `before` is nullptr if there was no
/// row. `now` is needed only for infinite leases, whose rows do not show when they were renewed.
/// A repeat adds no event again. It does move the lease's end, and reports that as Renewed.
void add_write_events(const Writes& writes, const Lease* before, const Lease& after,
                      DatabaseTime now, std::vector<LeaseEvent>& events);

/// The events of a row that the repair restores over `before`, which is nullptr if there was none.
/// Subscribers may have heard of any of the lost writes in between, so the last event shows the
/// row's state in any case. `written` is when the row was written, and `cause` may be nullptr. The
/// caller must give each event a new write_id.
std::vector<LeaseEvent> restore_events(const Lease* before, const Lease& after,
                                       DatabaseTime written,
                                       const std::shared_ptr<const EventCause>& cause);
/// Appends the events that show the state of `row` to subscribers that know `lost`, a write that
/// the repair leaves out.
void add_corrections(const Lease& lost, const Lease& row, DatabaseTime at,
                     std::vector<LeaseEvent>& events);

/// The row after it was marked as reclaimed.
Lease reclaimed_row(Lease before, DatabaseTime now, std::uint64_t write_id);
std::optional<LeaseEvent> reclaim_event(const Lease& before, const Lease& after);
/// A move keeps the row's write_id, so its event needs an `event_id` of its own.
std::optional<LeaseEvent> move_event(const Lease& before, const Lease& after,
                                     std::uint64_t event_id);

}  // namespace leasehold
