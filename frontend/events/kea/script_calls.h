#pragma once
// Decides at which of Kea's hook points run_script is called, and with which variables. Pure.

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "domain/events/lease_event.h"

namespace leasehold {

struct ScriptCall {
    std::string hook_point;              ///< the script's argument, such as "lease4_renew"
    std::vector<std::string> variables;  ///< "NAME=value"
};

/// The calls for the events of one exchange (first_exchange_size), in their order. Commands and
/// housekeeping cause none, except where leases expire. `interface_index` is that of the cause's
/// interface.
std::vector<ScriptCall> script_calls(std::span<const LeaseEvent> exchange, const Config& config,
                                     unsigned interface_index);

/// The part of an exchange for which Kea calls the script although no lease is written, so that
/// there is no event.
struct UnwrittenExchange {
    EventCause cause;
    std::vector<Lease> unchanged;  ///< leases that were reused, or offered again
    bool commits_nothing = false;  ///< leases4_committed or leases6_committed follows, with none
};

/// For an exchange that has ended with these grants and writes. Nothing: it has no such part.
std::optional<UnwrittenExchange> unwritten_part(const Request& request, ByteView wire,
                                                std::span<const Grant> grants,
                                                const Writes& writes);
std::vector<ScriptCall> script_calls(const UnwrittenExchange& exchange, const Config& config,
                                     unsigned interface_index);

}  // namespace leasehold
