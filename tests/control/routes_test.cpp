// The access rules of the HTTP routes, without a socket.
#include "control/http/routes.h"

#include <gtest/gtest.h>

#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

/// 200 if the request is admitted.
unsigned admission_status(HttpMethod method, std::string_view target, bool is_restricted,
                          std::string_view authorization = "Basic b3BzOjEyMzQ=") {
    ControlSocketConfig socket;
    socket.clients = {{"ops", "1234"}};
    socket.restricted = is_restricted;
    const RequestHead head{method, target, {}, "", authorization, ""};
    if (needs_caller(head, socket) && authorization.empty()) return 401;
    return route_refusal(head, socket).value_or(HttpAnswer()).status;
}

TEST(Routes, NeedAPasswordExceptForHealthChecksAndPreflights) {
    EXPECT_EQ(admission_status(HttpMethod::Get, "/readyz?verbose", false, ""), 200U);
    EXPECT_EQ(admission_status(HttpMethod::Preflight, "/any", false, ""), 200U);
    EXPECT_EQ(admission_status(HttpMethod::Get, "/metrics", false, ""), 401U);
    EXPECT_EQ(admission_status(HttpMethod::Post, "/healthz", false, ""), 401U);
    EXPECT_EQ(admission_status(HttpMethod::Get, "/unknown", false, ""), 401U);
    EXPECT_EQ(admission_status(HttpMethod::Get, "/unknown", false), 400U);
}

TEST(Routes, ShowNoMetricsOnARestrictedSocket) {
    EXPECT_EQ(admission_status(HttpMethod::Get, "/metrics", false), 200U);
    EXPECT_EQ(admission_status(HttpMethod::Get, "/metrics", true), 403U);
    EXPECT_EQ(admission_status(HttpMethod::Post, "/", true), 200U);
}

TEST(Routes, ServeThePageToEverybodyWithAStrictPolicy) {
    EXPECT_EQ(admission_status(HttpMethod::Get, "/", false, ""), 200U);
    EXPECT_EQ(admission_status(HttpMethod::Get, "/page/main.js", false, ""), 200U);
    EXPECT_EQ(admission_status(HttpMethod::Get, "/", true), 403U);
    test::SmallFrontend frontend;
    const auto get = [&](const std::string& target) {
        ControlRequest request{{"ops"}, "", target};
        return find_route(HttpMethod::Get, target)->handler(request, frontend, nullptr).value();
    };
    const HttpAnswer page = get("/?from=a-link");
    EXPECT_EQ(page.type, "text/html; charset=utf-8");
    EXPECT_TRUE(page.body.starts_with("<!doctype html>"));
    const auto policy =
        std::ranges::find(page.headers, "Content-Security-Policy", &ResponseHeader::first);
    ASSERT_NE(policy, page.headers.end());
    EXPECT_TRUE(policy->second.starts_with("default-src 'none'; script-src 'self';"));
    EXPECT_EQ(get("/page/../../etc/passwd").status, 400U);
}

TEST(Routes, TrustThePageUnderAnotherNameOnlyOverTls) {
    const auto status = [](ControlSocketConfig::Type type, std::string_view origin) {
        ControlSocketConfig socket;
        socket.type = type;
        const RequestHead head{
            HttpMethod::Post, "/", {"alias.example:8443", origin, ""}, "", "", ""};
        return has_trusted_origin(head, socket, "dhcp1") ? 200U : 403U;
    };
    EXPECT_EQ(status(ControlSocketConfig::Type::Https, "https://alias.example:8443"), 200U);
    EXPECT_EQ(status(ControlSocketConfig::Type::Https, "https://other.example:8443"), 403U);
    EXPECT_EQ(status(ControlSocketConfig::Type::Http, "http://alias.example:8443"), 403U);
}

TEST(Routes, KeepTheParsedCommandForTheStoreThread) {
    test::SmallFrontend frontend;
    ControlRequest request{{"ops"}, R"({"command": "lease4-get-all"})"};
    const RequestHandler handler = find_route(HttpMethod::Post, "/")->handler;
    EXPECT_FALSE(handler(request, frontend, nullptr).has_value());
    request.body = "this is not parsed again";
    const std::string answer = handler(request, frontend, &frontend.access).value().body;
    EXPECT_NE(answer.find("0 IPv4 lease(s) found."), std::string::npos) << answer;
}

TEST(Routes, TakeAMissingServiceFromThePath) {
    test::SmallFrontend frontend;
    frontend.file = "Dhcp4: {}\nDhcp6: {}";
    ASSERT_TRUE(frontend.reload());
    const auto sections = [&](const char* path, const Json& services) {
        const Json command{{"command", "config-get"}, {"service", services}};
        ControlRequest request{{"ops"}, command.dump(), path};
        const Json answer = Json::parse(answer_http(request, frontend, nullptr).value().body);
        const Json& shown = answer.at(0).at("arguments");
        return std::pair(shown.contains("Dhcp4"), shown.contains("Dhcp6"));
    };
    EXPECT_EQ(sections("/service/dhcp4", Json::array()), std::pair(true, false));
    EXPECT_EQ(sections("/service/dhcp6/?a", Json::array()), std::pair(false, true));
    EXPECT_EQ(sections("/service/dhcp6", Json::array({"dhcp4"})), std::pair(true, false));
    EXPECT_EQ(sections("/service/kea", Json::array()), std::pair(true, true));
}

TEST(Routes, LetALargeCommandWaitAsText) {
    test::SmallFrontend frontend;
    ControlRequest request{{"ops"}, R"({"command": "lease4-get-all"})" + std::string(5000, ' ')};
    const RequestHandler handler = find_route(HttpMethod::Post, "/")->handler;
    EXPECT_FALSE(handler(request, frontend, nullptr).has_value());
    EXPECT_FALSE(request.command.has_value());
    const std::string answer = handler(request, frontend, &frontend.access).value().body;
    EXPECT_NE(answer.find("0 IPv4 lease(s) found."), std::string::npos) << answer;
}

}  // namespace
}  // namespace leasehold
