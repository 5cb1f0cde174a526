#include "server/radius/radius_service.h"

#include <utility>

#include "config/document/section.h"
#include "control/controlled_frontend.h"
#include "server/runtime/clock.h"

namespace leasehold {

RadiusService::OfFamily::OfFamily(Family family, const Log& log, Counters& counters)
    : incidents(Authority::Radius, numbered("RADIUS access of Dhcp", family), log, counters),
      broker(family, incidents, [this] { thread.wake(); }) {}

RadiusService::RadiusService(Dispatch dispatch, const Log& log, Counters& counters)
    : dispatch_(std::move(dispatch)),
      v4_(Family::V4, log, counters),
      v6_(Family::V6, log, counters) {}

Result<Switch> RadiusService::prepare(const Configs& wanted, const Configs&) {
    for (const Family family : wanted.families()) {
        const auto& radius = wanted.of(family)->radius;
        if (radius == nullptr || !radius->decides()) continue;
        of(family).thread.start("radius", [this, family] { run(of(family)); });
    }
    return Switch{[this, wanted] {
        for (const Family family : wanted.families()) broker(family).configure(*wanted.of(family));
    }};
}

void RadiusService::run(OfFamily& own) {
    while (!own.thread.is_stopping()) {
        RadiusBroker::Progress progress = own.broker.advance(monotonic_now());
        if (!progress.done.empty()) dispatch_(std::move(progress.done));
        own.thread.wait(progress.due - monotonic_now(), progress.awaited);
    }
}

void RadiusService::report(FrontendStatus& status) {
    for (const Family family : {Family::V4, Family::V6}) {
        if (!broker(family).is_configured()) continue;
        const std::string error = broker(family).trouble(monotonic_now());
        status.radius_errors[family] = error;
        if (error.empty()) continue;
        status.impair(TroublePart::Radius, numbered("RADIUS access of Dhcp", family) + " fails",
                      error);
    }
}

bool RadiusService::stop(Duration patience) {
    const MonotonicTime end = monotonic_now() + patience;
    for (OfFamily* own : {&v4_, &v6_}) {
        own->broker.shut_down();
        own->thread.stop({});
    }
    return v4_.thread.stop(end - monotonic_now()) && v6_.thread.stop(end - monotonic_now());
}

}  // namespace leasehold
