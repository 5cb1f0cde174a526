// Cookies, challenges and proxies.
#include "control/http/access_headers.h"

#include <gtest/gtest.h>

#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

RequestHead head_of_page(std::string_view origin) {
    return {HttpMethod::Post, "/session/log-in", {"dhcp1", origin, ""}, "", "", "", "leasehold"};
}

std::string first_added_header(const RequestHead& head, const AccessVerdict& verdict) {
    const ControlSocketConfig socket;
    return access_answer(head, attempt_of(head, socket, {}), verdict).added_headers.at(0).second;
}

TEST(AccessHeaders, SetAStrictCookieForEachOrigin) {
    const AccessVerdict in{.caller = {}, .session = "abc"};
    EXPECT_EQ(first_added_header(head_of_page("https://dhcp1"), in),
              "__Host-leasehold-session=abc; Path=/; HttpOnly; SameSite=Strict; Secure");
    EXPECT_EQ(first_added_header(head_of_page("http://[::1]:8000"), in),
              "leasehold-session-8000=abc; Path=/; HttpOnly; SameSite=Strict");
}

TEST(AccessHeaders, IgnoreACookieWithoutThePagesHeader) {
    const ControlSocketConfig socket;
    RequestHead head = head_of_page("https://dhcp1");
    head.cookies = "leasehold-session=planted; __Host-leasehold-session=abc";
    EXPECT_EQ(attempt_of(head, socket, {}).session, "abc");
    head.requested_with = "";
    EXPECT_EQ(attempt_of(head, socket, {}).session, "");
}

TEST(AccessHeaders, PreferTheSessionToAPasswordThatTheBrowserAdds) {
    const ControlSocketConfig socket;
    RequestHead head{HttpMethod::Post, "/", {},          "",
                     "Basic old",      "",  "leasehold", "leasehold-session=abc"};
    EXPECT_EQ(attempt_of(head, socket, {}).authorization, "");
    head.requested_with = "leasehold-password";
    EXPECT_EQ(attempt_of(head, socket, {}).authorization, "Basic old");
}

TEST(AccessHeaders, OpenNoPasswordBoxForThePage) {
    RequestHead head = head_of_page("");
    EXPECT_EQ(first_added_header(head, {{}, Denial::Anonymous}), R"(Bearer realm="")");
    head.requested_with = "";
    EXPECT_EQ(first_added_header(head, {{}, Denial::Anonymous}), R"(Basic realm="")");
    EXPECT_EQ(first_added_header(head, {{}, Denial::Slowed, milliseconds(1500)}), "2");
}

TEST(AccessHeaders, BelieveOnlyTrustedProxies) {
    test::SmallFrontend frontend;
    frontend.file = R"(Dhcp4: {control-sockets: [{socket-type: http, authentication: {
        accounts: true, session-lifetime: 900, session-idle-time: 60,
        trusted-proxies: [192.0.2.1, "2001:db8::/64"]}}]})";
    ASSERT_TRUE(frontend.reload());
    const ControlSocketConfig socket = frontend.configs().process->control_sockets.at(0);
    EXPECT_EQ(socket.session_lifetime, seconds(900));
    EXPECT_EQ(socket.session_idle_time, seconds(60));
    const auto address = [&](const char* peer, const char* forwarded_for) {
        RequestHead head = head_of_page("");
        head.forwarded_for = forwarded_for;
        return attempt_of(head, socket, Ip::from_text(peer).value()).address.text();
    };
    EXPECT_EQ(address("192.0.2.2", "203.0.113.1"), "192.0.2.2");
    EXPECT_EQ(address("::ffff:192.0.2.1", "203.0.113.9, 203.0.113.1:4711"), "203.0.113.1");
    EXPECT_EQ(address("192.0.2.1", "203.0.113.1,2001:db8::5"), "203.0.113.1");
    EXPECT_EQ(address("192.0.2.1", "203.0.113.1, unknown"), "192.0.2.1");
    EXPECT_EQ(address("192.0.2.1", ""), "192.0.2.1");
    frontend.file.insert(frontend.file.find("2001:"), R"(::ffff:192.0.2.1", ")");
    EXPECT_FALSE(frontend.reload());
}

}  // namespace
}  // namespace leasehold
