#include "server/control/control_server.h"

#include <sys/resource.h>

#include "tests/server/control_lab.h"

namespace leasehold {
namespace {

bool answers(std::uint16_t port) {
    return ControlCaller(port).say(post(kAsk, "Connection: close\r\n")).hear().ends_with("]");
}

TEST(ControlServer, NamesAPortThatIsInUse) {
    ControlLab first, second;
    const std::uint16_t port = free_port();
    ASSERT_EQ(first.listen({http_socket(port)}), "");
    const std::string number = std::to_string(port);
    EXPECT_EQ(second.listen({http_socket(port)}),
              "cannot take commands at http://127.0.0.1:" + number + "/: port " + number +
                  " is in use by another program; end it, or choose another socket-port");
}

TEST(ControlServer, ChangesNothingWhenOneSocketCannotBeHad) {
    ControlLab lab, other;
    const std::uint16_t port = free_port(), taken = free_port();
    ASSERT_EQ(other.listen({http_socket(taken)}), "");
    ASSERT_EQ(lab.listen({http_socket(port)}), "");
    EXPECT_NE(lab.listen({unix_socket(lab.path("new")), http_socket(taken)}), "");
    EXPECT_TRUE(answers(port));
    EXPECT_FALSE(ControlCaller(lab.path("new")).connected());
}

TEST(ControlServer, GoesOnWhereItStays) {
    ControlLab lab;
    const std::uint16_t port = free_port(), left = free_port();
    ASSERT_EQ(lab.listen({http_socket(port), http_socket(left)}), "");
    ControlCaller before(port);
    EXPECT_TRUE(before.say(post(kAsk)).hear("]").ends_with("]"));
    ASSERT_EQ(lab.listen({http_socket(port), http_socket(left)}), "");
    EXPECT_TRUE(before.say(post(kAsk)).hear("]").ends_with("]")) << "nothing has changed";
    ControlSocketConfig guarded = http_socket(port);
    guarded.clients = {{"admin", "1234"}};
    ASSERT_EQ(lab.listen({guarded}), "");
    // Who comes now must say who it is, and so must who was there.
    EXPECT_TRUE(comes_true([&] { return !answers(port); }));
    EXPECT_EQ(before.say(post(kAsk)).hear("]"), "");
    EXPECT_TRUE(comes_true([&] { return !ControlCaller(left).connected(); }));
}

// 0.0.0.0 cannot be bound while 127.0.0.1 is, and the old socket stays until the new one is there.
TEST(ControlServer, MovesToAnotherAddressOfItsPort) {
    ControlLab lab, other;
    ControlSocketConfig everywhere = http_socket(free_port());
    everywhere.address = Ip::v4(0);
    ASSERT_EQ(lab.listen({http_socket(everywhere.port)}), "");
    ASSERT_EQ(lab.listen({everywhere}), "");
    // Who connects in the moment in which the old one is closed is told so, and comes again.
    const auto answered = [&] { return answers(everywhere.port); };
    EXPECT_TRUE(comes_true(answered));
    EXPECT_NE(other.listen({everywhere}), "");
    ASSERT_EQ(lab.listen({http_socket(everywhere.port)}), "");
    EXPECT_TRUE(comes_true(answered));
}

TEST(ControlServer, AnswersWhileOthersHoldConnectionsWithHalfARequest) {
    ControlLab lab;
    const std::uint16_t port = free_port();
    ASSERT_EQ(lab.listen({http_socket(port), unix_socket(lab.path("socket"))}), "");
    std::vector<std::unique_ptr<ControlCaller>> crowd;
    for (int i = 0; i < 300; ++i) {
        crowd.push_back(std::make_unique<ControlCaller>(port));
        crowd.back()->say("POST / HTTP/1.1\r\nContent-Length: 100\r\n\r\n{");
    }
    EXPECT_TRUE(answers(port));
    EXPECT_EQ(ControlCaller(lab.path("socket")).say(kAsk).hear(), kTold + "\n");
}

// A reload may come when there is no descriptor left for what it wants.
TEST(ControlServer, SaysSoWhereNoDescriptorIsLeft) {
    rlimit before{};
    ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &before), 0);
    std::size_t refused = 0;
    for (const bool listens_before : {true, false}) {
        ControlLab lab;
        if (listens_before) {
            ASSERT_EQ(lab.listen({unix_socket(lab.path("socket"))}), "");
        }
        std::string error = "not tried";
        for (rlim_t more = 0; more < 20 && !error.empty(); ++more) {
            const std::uint16_t port = free_port();
            // The first numbers that are free.
            const Descriptor free(dup(0));
            const rlimit few{static_cast<rlim_t>(free.number()) + more, before.rlim_max};
            ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &few), 0);
            error = lab.listen({unix_socket(lab.path("socket")), http_socket(port)});
            ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &before), 0);
            if (error.empty()) continue;
            ++refused;
            EXPECT_NE(error.find("cannot take commands"), std::string::npos) << error;
        }
        EXPECT_EQ(error, "");
        EXPECT_EQ(ControlCaller(lab.path("socket")).say(kAsk).hear(), kTold + "\n");
    }
    EXPECT_GT(refused, 4U);
}

}  // namespace
}  // namespace leasehold
