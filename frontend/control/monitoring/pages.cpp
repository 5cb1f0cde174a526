#include "control/monitoring/pages.h"

#include <algorithm>
#include <utility>

#include "control/health.h"
#include "control/monitoring/kea_exporter.h"
#include "control/monitoring/metrics.h"

namespace leasehold {
namespace {

/// Prometheus reads this type, and whoever wants plain text.
HttpAnswer text(unsigned status, std::string body) {
    return {status, std::move(body), "text/plain; version=0.0.4; charset=utf-8"};
}

/// Impaired it serves some clients, and maybe nobody else does.
HttpAnswer readiness(ControlledFrontend& frontend) {
    const Health health = health_of(frontend.status());
    if (health.level == HealthLevel::Down) return text(503, health.why + "\n");
    return text(200, "ok\n");
}

constexpr MonitoringPage kPages[] = {
    // tidy: table
    {"/healthz", true, [](ControlledFrontend&) { return text(200, "ok\n"); }, true},
    {"/readyz", true, readiness},
    {"/metrics", false,
     [](ControlledFrontend& frontend) { return text(200, metrics_page(frontend)); }},
    {"/metrics/kea-exporter", false,
     [](ControlledFrontend& frontend) { return text(200, kea_exporter_page(frontend)); }},
};

}  // namespace

const MonitoringPage* find_page(std::string_view target) {
    const auto found =
        std::ranges::find(kPages, target.substr(0, target.find('?')), &MonitoringPage::path);
    return found == std::end(kPages) ? nullptr : &*found;
}

}  // namespace leasehold
