#include "server/events/events_setup.h"

#include <utility>

#include "base/check.h"
#include "server/radius/accounting_receiver.h"
#include "server/receivers/program_receiver.h"
#include "server/receivers/webhook_receiver.h"
#include "server/scripts/library_receivers.h"

namespace leasehold {

std::unique_ptr<Receiver> make_receiver(const SubscriberSettings& settings, const RulesInUse& rules,
                                        const EventsSetup& setup) {
    const Log& log = setup.log;
    if (settings.script) return make_script_receiver(settings, rules, log);
    if (settings.legal_log) return make_legal_log_receiver(settings, rules, setup.frontend, log);
    if (settings.radius)
        return make_accounting_receiver(*settings.radius, rules, log, setup.counters);
    if (settings.program) return make_program_receiver(*settings.program, log);
    check(settings.webhook != nullptr, "every kind of subscriber has a receiver");
    return make_webhook_receiver(*settings.webhook);
}

}  // namespace leasehold
