#pragma once
// The rules about packet-hook that both families share. v4/hook4.h and v6/hook6.h have the rest.

#include <memory>
#include <optional>

#include "domain/exchange.h"

namespace leasehold {

/// True if the hook is responsible for the client, and if its verdict could lead to a reply.
/// `silence` is the reason for which the message would get none without a verdict. The caller
/// checks whether it is for another server, and whether its link has a subnet.
bool is_for_hook(const Request& request, const std::optional<Event>& silence);

bool is_dropped_by_hook(const Request& request);
/// True if the hook failed and no stale verdict stands in, so the client may lack its classes.
bool lacks_verdict(const Request& request);
/// The event for a message that is_dropped_by_hook().
Event drop_by_hook(const Request& request, const Ip& address);

bool has_hook_reservation(const Request& request);
/// The reservation of the request's verdict, which must have one, for the client of this
/// identifier.
std::shared_ptr<const Reservation> hook_reservation(const Request& request,
                                                    HostIdentifier identifier);

/// Describes an address or prefix of the verdict's reservation that is not on the client's link, or
/// that a pool may give to another client. Empty if there is none.
std::string misplaced_hook_reservation(const Request& request);

}  // namespace leasehold
