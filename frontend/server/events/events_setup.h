#pragma once
// The collaborators of the threads that deliver events and watch the backlogs.

#include <functional>
#include <memory>
#include <string>

#include "domain/events/subscriber_settings.h"
#include "events/receiver.h"
#include "server/observer/counters.h"
#include "server/observer/observer_log.h"
#include "store/stores.h"

namespace leasehold {

/// Returns the configuration in use for one family. Thread-safe.
using RulesInUse = std::function<std::shared_ptr<const Config>()>;

struct EventsSetup;

/// Chooses the receiver by the settings. It runs on the subscriber's thread, and cannot fail: a
/// receiver reports its problems when it gets events.
std::unique_ptr<Receiver> make_receiver(const SubscriberSettings& settings, const RulesInUse& rules,
                                        const EventsSetup& setup);

/// The log and the counters must outlive every thread.
struct EventsSetup {
    std::string frontend;
    MakeStores make_stores;
    const Log& log;
    Counters& counters;
    std::function<std::shared_ptr<const Config>(Family)> rules_of;
    std::function<decltype(make_receiver)> receiver_for = make_receiver;
};

}  // namespace leasehold
