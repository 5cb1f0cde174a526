#pragma once
// The receivers of run_script with durable delivery, and of legal_log.

#include <functional>
#include <memory>
#include <string>

#include "domain/events/subscriber_settings.h"
#include "events/receiver.h"
#include "server/observer/observer_log.h"

namespace leasehold {

/// Returns the configuration in use for the subscriber's family, which is never nullptr.
using CurrentRules = std::function<std::shared_ptr<const Config>()>;

/// For a subscriber that has `script`. The receiver makes one call at a time. If a call fails or is
/// too slow, its exchange is Rejected; if the script cannot start, the receiver is Away.
std::unique_ptr<Receiver> make_script_receiver(const SubscriberSettings& settings,
                                               CurrentRules rules, const Log& log);

/// For a subscriber that has `legal_log`. An event counts as taken once its entries are on disk,
/// committed, or accepted by the syslog daemon.
std::unique_ptr<Receiver> make_legal_log_receiver(const SubscriberSettings& settings,
                                                  CurrentRules rules, const std::string& frontend,
                                                  const Log& log);

}  // namespace leasehold
