#pragma once
// Which address is pinged before a client gets it, and what follows from a reply
// (RFC 2131 §2.2: "the allocating server SHOULD probe the reused address before allocating").
// How long is waited, and by which socket, is the server's part (server/sockets/pinger.h).

#include "domain/exchange.h"

namespace leasehold {

/// How the address is pinged before this client gets it; nullptr: not at all. What is reserved for
/// it is its own, and so is the lease that it has, or had lately: only it would reply.
const PingCheck* wanted_ping(const Request4& request, const Ip& address, const Facts& facts);

/// Did somebody reply who is not the client, by its lease?
bool is_found_in_use(const Request4& request, const Ip& address, const Facts& facts);

/// True if the row only records an answered ping, and this client may have the address all the
/// same: the client renews it or has it reserved, or it is pinged again and stays silent.
bool overrules_ping(const Request4& request, const Lease& row);
/// Frees such a row before its address is offered, so that any frontend can grant the REQUEST.
std::vector<Change> end_of_quarantine(const Request4& request, const Ip& address,
                                      const Facts& facts);

/// Nobody gets the address for decline-probation-period, as if a client had declined it. The writes
/// succeed only while it stands free, as the facts say: nobody's lease is touched.
Decision4 quarantine(const Request4& request, const Ip& address, const Facts& facts);

}  // namespace leasehold
