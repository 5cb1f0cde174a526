#pragma once
// A client that misses a reply with a shorter lifetime goes on believing in the longer one. So its
// row keeps the later end until a renewal shows that the client has heard (promise P12). The reply
// itself has the shorter lifetime. Pure functions.

#include "domain/exchange.h"

namespace leasehold {

/// The client's message, as far as it shows which lifetime the client goes by.
struct ClientTransaction {
    std::uint32_t id = 0;
    bool is_renewal = false;  ///< in the state RENEWING, or a Renew of DHCPv6
    Duration waited{};        ///< since the client began this transaction, as it says
};

/// Turns the lease of a reply into the one to claim. `times` are those of the lease's subnet.
void keep_promised_end(const ClientTransaction& transaction, const RenewalTimes& times,
                       const Facts& facts, Lease& lease);

/// For a command that replaces `row` by `lease`. The lease gets the end that the command asks for.
/// If that is sooner, its user_context notes the old one, since nothing tells the client.
void note_promised_end(const Lease& row, DatabaseTime now, Lease& lease);

}  // namespace leasehold
