#include "control/http/routes.h"

#include <algorithm>
#include <utility>

#include "config/document/value.h"
#include "control/monitoring/kea_exporter.h"
#include "control/monitoring/metrics.h"
#include "control/service/health.h"

namespace leasehold {
namespace {

constexpr std::string_view kNoCommand =
    "commands are sent by POST, as curl's --data does, and pages for monitors are /healthz, "
    "/readyz and /metrics";
constexpr std::string_view kOtherPage =
    "a web page at another address may not send commands: for one of your own, name its origin "
    "as Access-Control-Allow-Origin in the http-headers of this control socket";

/// Prometheus expects this type, and other clients read it as plain text.
HttpAnswer plain_text(unsigned status, std::string body) {
    return {status, std::move(body), "text/plain; version=0.0.4; charset=utf-8"};
}

std::optional<HttpAnswer> liveness(ControlRequest&, ControlledFrontend&, StoreAccess*) {
    return plain_text(200, "ok\n");
}

/// An impaired frontend counts as ready: it serves some clients, and may be the only one that does.
std::optional<HttpAnswer> readiness(ControlRequest&, ControlledFrontend& frontend, StoreAccess*) {
    const Health health = health_of(frontend.status());
    if (health.level == HealthLevel::Down) return plain_text(503, health.why + "\n");
    return plain_text(200, "ok\n");
}

std::optional<HttpAnswer> own_metrics(ControlRequest&, ControlledFrontend& frontend, StoreAccess*) {
    return plain_text(200, metrics_page(frontend));
}

std::optional<HttpAnswer> kea_metrics(ControlRequest&, ControlledFrontend& frontend, StoreAccess*) {
    return plain_text(200, kea_exporter_page(frontend));
}

/// The answer is in the headers, which the connection adds.
std::optional<HttpAnswer> preflight(ControlRequest&, ControlledFrontend&, StoreAccess*) {
    return HttpAnswer{200, "", "text/plain"};
}

// The health checks need no password, because load balancers and orchestrators have none.
constexpr Route kRoutes[] = {
    // tidy: table
    {HttpMethod::Get, "/healthz", RouteAccess::Everybody, RouteThread::Connection, liveness},
    {HttpMethod::Get, "/readyz", RouteAccess::Everybody, RouteThread::Commands, readiness},
    {HttpMethod::Get, "/metrics", RouteAccess::Users, RouteThread::Commands, own_metrics},
    {HttpMethod::Get, "/metrics/kea-exporter", RouteAccess::Users, RouteThread::Commands,
     kea_metrics},
    {HttpMethod::Preflight, "*", RouteAccess::Everybody, RouteThread::Connection, preflight},
    {HttpMethod::Post, "*", RouteAccess::UsersAndPartners, RouteThread::Commands, answer_http},
};

/// The origins that the socket's http-headers allow to read its answers.
std::vector<std::string> allowed_origins(const ControlSocketConfig& socket) {
    std::vector<std::string> origins;
    for (const auto& [name, value] : socket.headers) {
        if (equal_ignoring_case(name, "Access-Control-Allow-Origin")) origins.push_back(value);
    }
    return origins;
}

}  // namespace

const Route* find_route(HttpMethod method, std::string_view target) {
    const std::string_view path = target.substr(0, target.find('?'));
    const auto found = std::ranges::find_if(kRoutes, [&](const Route& route) {
        if (route.method != method) return false;
        if (!route.path.ends_with('*')) return path == route.path;
        return path.starts_with(route.path.substr(0, route.path.size() - 1));
    });
    return found == std::end(kRoutes) ? nullptr : &*found;
}

Admission admit_request(const RequestHead& head, const ControlSocketConfig& socket,
                        const Credentials& credentials, std::string_view own_name) {
    const Route* route = find_route(head.method, head.target);
    // A link from Prometheus or an alert shows the page to the user, not to the linking site.
    const bool is_link =
        route != nullptr && head.method == HttpMethod::Get && head.fetch_mode == "navigate";
    if (!is_link && !is_trusted_origin(head.browser, own_name, allowed_origins(socket))) {
        return {.refusal = http_refusal(403, kOtherPage)};
    }
    if (route != nullptr && route->access == RouteAccess::Everybody) return {route};
    auto user = credentials.admit(head.authorization);
    // Browsers try without a password first, which is not worth a log line.
    if (!user) {
        return {.refusal = http_refusal(401), .had_wrong_password = !head.authorization.empty()};
    }
    if (route == nullptr) return {.refusal = http_refusal(400, kNoCommand)};
    if (route->access == RouteAccess::Users && socket.restricted) {
        return {.refusal = http_refusal(403)};
    }
    if (head.method == HttpMethod::Post && !head.content_encoding.empty()) {
        return {.refusal =
                    http_refusal(400, "send the command uncompressed, without Content-Encoding")};
    }
    return {route, std::move(*user)};
}

}  // namespace leasehold
