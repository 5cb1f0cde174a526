#pragma once
// Sends lease events to RADIUS accounting. Many records are under way at a time, but only one for
// each address, so a server gets a session's records in their order. A record without an answer
// holds up only its own address.

#include <functional>
#include <memory>

#include "domain/config.h"
#include "domain/hooks/radius_settings.h"
#include "events/receiver.h"
#include "server/observer/counters.h"
#include "server/observer/observer_log.h"

namespace leasehold {

/// `rules` returns the configuration in use for the family. The references must outlive the result.
std::unique_ptr<Receiver> make_accounting_receiver(
    RadiusServers servers, std::function<std::shared_ptr<const Config>()> rules, const Log& log,
    Counters& counters);

}  // namespace leasehold
