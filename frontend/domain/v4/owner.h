#pragma once
// Whose a lease is, by the client's identifier, its hardware address or its reservation.

#include "domain/clients/network.h"

namespace leasehold {

/// The key of the client's lease, wherever in the network it is.
Bytes owner_of(const Request4& request);
/// Is the row this client's, under whatever key? A network that has lost or won a subnet finds its
/// clients by this, and one whose match-client-id has changed; so does a host its reserved address,
/// whatever client identifier it has now.
bool is_clients_own(const Lease& row, const Request4& request);
/// RFC 2131 §4.2: the identity of a client without a client identifier.
ClientId hardware_identity(const Packet4& packet);
/// Cloned machines send one client identifier. If other hardware has a lease under it, and one of
/// the two is reserved by something else, the sender is identified by its hardware address instead,
/// so that both have a lease. Returns true if it was, and `facts` must be read again.
bool separate_from_clone(Request4& request, const Facts& facts);

}  // namespace leasehold
