// Commands that need leases wait for the thread of their store, and nobody else does.
#include "server/control/control_connection.h"

#include <future>

#include "tests/server/control_lab.h"

namespace leasehold {
namespace {

using Job = std::function<void(LeaseStore&)>;

const std::string kSearch = R"({"command": "lease4-get-all"})";
const std::string kDelete = R"({"command": "lease4-del", "arguments": {"ip-address": "10.0.0.1"}})";

TEST(ControlConnection, AnswersOthersWhileACommandWaitsForTheStore) {
    ControlLab lab;
    const std::uint16_t port = free_port();
    const std::string path = lab.path("socket");
    ASSERT_EQ(lab.listen({http_socket(port), unix_socket(path)}), "");
    std::promise<Job> first, second;
    std::atomic<bool> is_first = true;
    lab.frontend.store_thread = [&](Job job) {
        (is_first.exchange(false) ? first : second).set_value(std::move(job));
        return true;
    };
    ControlCaller over_http(port), over_unix(path);
    over_http.say(post(kSearch));
    const Job http_job = first.get_future().get();
    over_unix.say(kSearch);
    const Job unix_job = second.get_future().get();
    EXPECT_EQ(ControlCaller(path).say(kAsk).hear(), kTold + "\n");
    http_job(lab.frontend.leases);
    EXPECT_NE(over_http.hear("}]").find("0 IPv4 lease(s) found."), std::string::npos);
    unix_job(lab.frontend.leases);
    EXPECT_NE(over_unix.hear().find("0 IPv4 lease(s) found."), std::string::npos);
    EXPECT_NE(over_http.say(post(kAsk)).hear("]").find(kTold), std::string::npos);
}

TEST(ControlConnection, RefusesACommandWhereTooManyWait) {
    ControlLab lab;
    const std::uint16_t port = free_port();
    ASSERT_EQ(lab.listen({http_socket(port), unix_socket(lab.path("socket"))}), "");
    lab.frontend.store_thread = [](const Job&) { return false; };
    const std::string why = "too many commands wait for the lease database: try again in a few";
    const std::string refused = ControlCaller(port).say(post(kSearch)).hear();
    EXPECT_TRUE(refused.starts_with("HTTP/1.1 503 ")) << refused;
    EXPECT_NE(refused.find(why), std::string::npos) << refused;
    const std::string told = ControlCaller(lab.path("socket")).say(kSearch).hear();
    EXPECT_TRUE(told.starts_with(R"({"result":1,"text":")" + why)) << told;
}

TEST(ControlConnection, KnowsWhoChangesLeases) {
    ControlLab lab;
    ControlSocketConfig guarded = http_socket(free_port());
    guarded.clients = {{"ops", "1234"}};
    ASSERT_EQ(lab.listen({guarded, unix_socket(lab.path("socket"))}), "");
    ControlCaller(guarded.port)
        .say(post(kDelete, "Authorization: Basic b3BzOjEyMzQ=\r\n"))
        .hear("]");
    ControlCaller(lab.path("socket")).say(kDelete).hear();
    ASSERT_EQ(lab.frontend.logged.size(), 2U);
    EXPECT_NE(lab.frontend.logged[0].find(" by ops at 127.0.0.1: "), std::string::npos);
    const std::string us = " by user " + std::to_string(getuid()) + " of this host: ";
    EXPECT_NE(lab.frontend.logged[1].find(us), std::string::npos) << lab.frontend.logged[1];
}

}  // namespace
}  // namespace leasehold
