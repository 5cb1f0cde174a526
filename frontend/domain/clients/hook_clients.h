#pragma once
// The rules about verdicts that both families share. v4/hook4.h and v6/hook6.h have the rest.

#include <memory>
#include <optional>

#include "domain/exchange.h"
#include "domain/hooks/hook_settings.h"

namespace leasehold {

/// True if the authority is configured, and has not been asked about the message yet.
bool has_yet_to_ask(const Request& request, Authority authority);
/// True if that authority is responsible for the client, and if its verdict could lead to a reply.
/// `link` is the subnet of the client's link, or nullptr. `silence` is the reason for which the
/// message would get none without the verdict. The caller checks whether it is for another server.
bool is_up_to(Authority authority, const Request& request, const Subnet* link,
              const std::optional<Event>& silence);
/// The rules of an authority that is configured.
const FailureRules& failure_rules_of(const Config& config, Authority authority);

bool is_dropped_by_hook(const Request& request);
/// True if an authority failed and no stale verdict stands in, so the client may lack its classes.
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
