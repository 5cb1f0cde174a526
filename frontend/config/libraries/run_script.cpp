// The parameters of run_script.

#include <memory>
#include <utility>

#include "config/libraries/event_library.h"
#include "domain/events/script_settings.h"

namespace leasehold {

SubscriberSettings read_run_script(EventLibrary& library) {
    constexpr std::uint32_t kLocalBacklogMax = 100'000;
    const Section& parameters = library.parameters();
    SubscriberSettings settings;
    settings.mode = DeliveryMode::Local;
    library.read_delivery(settings);
    const bool is_local = settings.mode == DeliveryMode::Local;

    ScriptSettings script{library.program("name")};
    if (script.path.empty()) library.warn("", "no script is run: give its full path as 'name'");
    script.timeout_ms = parameters.integer("timeout").value_or(script.timeout_ms);
    // After a longer call, another frontend would take over the duty and repeat the call.
    constexpr std::uint32_t kOnceTimeoutMaxMs = 300'000;
    if (settings.mode == DeliveryMode::Once && script.timeout_ms > kOnceTimeoutMaxMs) {
        parameters.note("timeout", "is cut to 300000, the most with 'delivery: once'");
        script.timeout_ms = kOnceTimeoutMaxMs;
    }
    if (parameters.boolean("sync").value_or(false)) {
        parameters.note("sync", "has no effect, as in Kea: no reply waits for the script");
    }
    library.uses({"name", "timeout", "sync"});
    if (is_local) {
        script.processes_max = parameters.integer("max-processes").value_or(script.processes_max);
        settings.backlog_max = parameters.integer("max-backlog").value_or(kLocalBacklogMax);
        library.uses({"max-processes"});
    }
    library.note_unused(is_local ? "run_script with local delivery"
                                 : "run_script with durable delivery");
    settings.script = std::make_shared<const ScriptSettings>(std::move(script));
    return settings;
}

}  // namespace leasehold
