#pragma once
// The parts of lease_query; only lease_query*.cpp include this.

#include "domain/queries/lease_query.h"

namespace leasehold {

/// Why a query is discarded.
inline std::unexpected<Event> discard(EventKind kind, std::string why) {
    return std::unexpected(Event{kind, {}, std::move(why)});
}
/// Of a requester that is not configured.
std::unexpected<Event> discard_stranger(const Ip& requester);

/// Does its client have the lease now? Nobody has what only keeps an offer.
bool is_held(const Lease& row, DatabaseTime now);
/// Those that the query is about, the one first whose client was heard last.
std::vector<const Lease*> leases_in(const LeaseQuery& query, const FoundLeases& found);
/// Does this server know that nobody has the address?
bool is_known_free(const LeaseQuery& query, const FoundLeases& found);

/// Since the client was heard last, in seconds.
std::uint32_t seconds_since_heard(const Lease& lease, DatabaseTime now);
/// What is left of a time that began then.
std::uint32_t seconds_left(std::uint32_t lifetime, const Lease& lease, DatabaseTime now);

// The packet of the query is of their family; the rest of it is what they read.
std::expected<void, Event> read_query4(const Arrival& arrival, const ServerIdentifiers& identifiers,
                                       LeaseQuery& query);
std::expected<void, Event> read_query6(const Arrival& arrival, const ServerIdentifiers& identifiers,
                                       LeaseQuery& query);
std::vector<QueryAnswer> answers4(const LeaseQuery& query, const FoundLeases& found);
std::vector<QueryAnswer> answers6(const LeaseQuery& query, const FoundLeases& found);
QueryAnswer broken_off4(const LeaseQuery& query, bool first, std::string_view why);
QueryAnswer broken_off6(const LeaseQuery& query, bool first, std::string_view why);

}  // namespace leasehold
