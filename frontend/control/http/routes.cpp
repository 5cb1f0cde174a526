#include "control/http/routes.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "config/document/value.h"
#include "control/http/page_files.h"
#include "control/monitoring/kea_exporter.h"
#include "control/monitoring/metrics.h"
#include "control/service/health.h"

namespace leasehold {
namespace {

constexpr std::string_view kNoCommand =
    "commands are sent by POST, as curl's --data does, the web page is /, and pages for monitors "
    "are /healthz, /readyz and /metrics";

/// Prometheus expects this type, and other clients read it as plain text.
HttpAnswer plain_text(unsigned status, std::string body) {
    return {status, std::move(body), "text/plain; version=0.0.4; charset=utf-8"};
}

std::optional<HttpAnswer> liveness(ControlRequest&, ControlledFrontend&, StoreAccess*) {
    return plain_text(200, "ok\n");
}

/// An impaired frontend counts as ready: it serves some clients, and may be the only one that does.
/// So does one that answers renewals during an outage, or a load balancer would send it none.
std::optional<HttpAnswer> readiness(ControlRequest&, ControlledFrontend& frontend, StoreAccess*) {
    FrontendStatus status = frontend.status();
    for (Trouble& each : status.troubles) each.detail.clear();  // anybody may ask
    const Health health = health_of(status);
    if (health.level == HealthLevel::Down && !status.renews_in_outage) {
        return plain_text(503, health.why + "\n");
    }
    return plain_text(200, "ok\n");
}

std::optional<HttpAnswer> own_metrics(ControlRequest&, ControlledFrontend& frontend, StoreAccess*) {
    return plain_text(200, metrics_page(frontend));
}

std::optional<HttpAnswer> kea_metrics(ControlRequest&, ControlledFrontend& frontend, StoreAccess*) {
    return plain_text(200, kea_exporter_page(frontend));
}

/// The page loads and sends nothing elsewhere, runs no inline script, and cannot be framed.
constexpr ResponseHeader kPageHeaders[] = {
    {"Content-Security-Policy",
     "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
     "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
     "require-trusted-types-for 'script'; trusted-types 'none'"},
    {"X-Frame-Options", "DENY"},
    {"X-Content-Type-Options", "nosniff"},
    {"Cross-Origin-Resource-Policy", "same-origin"},
    // With no-referrer, a browser may send "Origin: null", which the origin check refuses.
    {"Referrer-Policy", "same-origin"},
    // The files change with an upgrade, and are small.
    {"Cache-Control", "no-cache"},
    {"Vary", "Accept-Encoding"},
    {"Content-Encoding", "gzip"},  // last, so that a plain answer can leave it out
};

/// RFC 9110 §12.5.3. Browsers give no weights, and a client that does gets the plain file.
bool accepts_gzip(std::string_view codings) {
    return std::ranges::any_of(split(codings, ','),
                               [](std::string_view one) { return trimmed(one) == "gzip"; });
}

std::optional<HttpAnswer> page_file(ControlRequest& request, ControlledFrontend&, StoreAccess*) {
    const auto file =
        std::ranges::find(page_files(), path_of_target(request.target), &PageFile::path);
    if (file == page_files().end()) return http_refusal(400, kNoCommand);
    if (accepts_gzip(request.accept_encoding))
        return HttpAnswer{200, std::string(file->gzipped), file->type, kPageHeaders};
    return HttpAnswer{200, std::string(file->content), file->type,
                      std::span(kPageHeaders).first(std::size(kPageHeaders) - 1)};
}

/// The answer is in the headers, which the connection adds.
std::optional<HttpAnswer> preflight(ControlRequest&, ControlledFrontend&, StoreAccess*) {
    return HttpAnswer{200, "", "text/plain"};
}

// The health checks need no password, because load balancers and orchestrators have none.
constexpr Route kRoutes[] = {
    // tidy: table
    {HttpMethod::Get, "/", RouteAccess::Page, RouteThread::Connection, page_file},
    {HttpMethod::Get, "/page/*", RouteAccess::Page, RouteThread::Connection, page_file},
    {HttpMethod::Get, "/healthz", RouteAccess::Everybody, RouteThread::Connection, liveness},
    {HttpMethod::Get, "/readyz", RouteAccess::Everybody, RouteThread::Commands, readiness},
    {HttpMethod::Get, "/metrics", RouteAccess::Users, RouteThread::Commands, own_metrics},
    {HttpMethod::Get, "/metrics/kea-exporter", RouteAccess::Users, RouteThread::Commands,
     kea_metrics},
    {HttpMethod::Preflight, "*", RouteAccess::Everybody, RouteThread::Connection, preflight},
    {HttpMethod::Post, "/session/log-in", RouteAccess::Users, RouteThread::Connection, nullptr,
     AccessPurpose::LogIn},
    {HttpMethod::Post, "/session/log-out", RouteAccess::Users, RouteThread::Connection, nullptr,
     AccessPurpose::LogOut},
    {HttpMethod::Post, "/session/begin-sign-on", RouteAccess::Users, RouteThread::Connection,
     nullptr, AccessPurpose::BeginSignOn},
    {HttpMethod::Post, "/session/end-sign-on", RouteAccess::Users, RouteThread::Connection, nullptr,
     AccessPurpose::EndSignOn},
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
    const std::string_view path = path_of_target(target);
    const auto found = std::ranges::find_if(kRoutes, [&](const Route& route) {
        if (route.method != method) return false;
        if (!route.path.ends_with('*')) return path == route.path;
        return path.starts_with(route.path.substr(0, route.path.size() - 1));
    });
    return found == std::end(kRoutes) ? nullptr : &*found;
}

bool has_trusted_origin(const RequestHead& head, const ControlSocketConfig& socket,
                        std::string_view own_name) {
    const Route* route = find_route(head.method, head.target);
    // A link from Prometheus or an alert shows the page to the user, not to the linking site.
    const bool is_link =
        route != nullptr && head.method == HttpMethod::Get && head.fetch_mode == "navigate";
    const bool is_page = route != nullptr && route->access == RouteAccess::Page;
    // Over TLS the browser has checked the certificate for the name that it uses, so that name
    // cannot belong to a DNS rebinding attack.
    const bool is_tls = socket.type == ControlSocketConfig::Type::Https;
    return is_link || is_page ||
           is_trusted_origin(head.browser, is_tls ? host_name_in(head.browser.host) : own_name,
                             allowed_origins(socket));
}

bool needs_caller(const RequestHead& head, const ControlSocketConfig& socket) {
    const Route* route = find_route(head.method, head.target);
    if (route == nullptr) return true;
    // The page's files hold nothing of the cluster, and include the form for logging in.
    if (route->access == RouteAccess::Page) return socket.restricted;
    return route->access != RouteAccess::Everybody;
}

bool needs_all_subnets(const RequestHead& head) {
    const Route* route = find_route(head.method, head.target);
    return route != nullptr && route->access == RouteAccess::Users &&
           route->purpose == AccessPurpose::Request;
}

std::optional<HttpAnswer> route_refusal(const RequestHead& head,
                                        const ControlSocketConfig& socket) {
    const Route* route = find_route(head.method, head.target);
    if (route == nullptr) return http_refusal(400, kNoCommand);
    if (socket.restricted &&
        (route->access == RouteAccess::Users || route->access == RouteAccess::Page)) {
        return http_refusal(403);
    }
    if (head.method == HttpMethod::Post && !head.content_encoding.empty()) {
        return http_refusal(400, "send the command uncompressed, without Content-Encoding");
    }
    return std::nullopt;
}

}  // namespace leasehold
