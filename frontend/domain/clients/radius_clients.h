#pragma once
// The rules about RADIUS that both families share: the subnet that an Access-Accept leads to, and
// the accounting session of a lease. Pure.
//
// The write that begins a lease stores its session in the user_context. So every event of the lease
// carries the session, whichever frontend sends it, and a failover or restore treats both alike.

#include <functional>

#include "codec/context/relay_context.h"
#include "domain/exchange.h"

namespace leasehold {

/// The subnet by reselect-subnet-pool and reselect-subnet-address, or else request.subnet.
/// `select` repeats the usual selection among the subnets that pass a test.
const Subnet* reselected_subnet(
    const Request& request, const std::function<const Subnet*(const Config::SubnetTest&)>& select);

/// What reselected_subnet() looks for, such as "the address 192.0.2.9". Empty if nothing.
std::string reselection_text(const Request& request);

/// Gives `next` a new session, unless it continues the lease in its row. Call it after
/// keep_user_context(). `verdict` may be nullptr.
void store_session(const Config& config, const Verdict* verdict, const Facts& facts, Lease& next);

/// The stored session. A lease from before accounting has none, and gets an id that follows from
/// its address and client.
AccountingSession session_of(const Lease& lease);

/// When the session began, as its id tells. nullopt for a lease from before accounting.
std::optional<DatabaseTime> start_of(const AccountingSession& session);

}  // namespace leasehold
