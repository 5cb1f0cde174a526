#pragma once
// Kea's flex_id for DHCPv6: a subscriber keeps its leases when its router, or only the router's
// IAID, is replaced. Leases are stored under the substitutes; answers carry what the client sent.

#include "domain/v6/request6.h"

namespace leasehold {

/// Applies replace-client-id to `request.client`, and ignore-iaid to `request.ias`. Comes after the
/// first round of class tests, as in Kea.
void apply_flex_id(Request6& request);

/// The IAID by which the client knows this association of the request.
std::uint32_t iaid_of_client(const Request6& request, const Ia& ia);

}  // namespace leasehold
