#include "server/sockets/sockets.h"

#include "tests/server/sockets_lab.h"

namespace leasehold {
namespace {

constexpr std::uint16_t kPort = 47167, kOtherPort = 47168;

OpenReport open(Sockets& sockets, const Interface& interface,
                const InterfacesConfig& config = InterfacesConfig{}) {
    return sockets.open({&interface, 1}, config);
}

bool sent(const Sockets& sockets, const Outgoing& outgoing) {
    return sockets.send({&outgoing, 1}).empty();
}

TEST(Sockets, AnswerFromTheAddressThatWasAsked) {
    Sockets sockets(Family::V4, kPort);
    EXPECT_EQ(open(sockets, loopback({"127.0.0.1", "127.0.0.3"})).opened,
              std::vector<std::string>{"127.0.0.1:47167, 127.0.0.3:47167 on lo"});
    auto client = udp_socket("127.0.0.2", kOtherPort);
    ASSERT_TRUE(sent(sockets, {{9}, ip("127.0.0.2"), kOtherPort, "lo", ip("127.0.0.3")}));
    const std::vector<Datagram> heard = wait_for(client);
    ASSERT_EQ(heard.size(), 1U);
    EXPECT_EQ(heard[0].arrival.source, ip("127.0.0.3"));
    EXPECT_FALSE(sent(sockets, {{9}, ip("127.0.0.2"), kOtherPort, "lo", ip("127.0.0.9")}));
    EXPECT_FALSE(sent(sockets, {{9}, kBroadcast, kOtherPort, "eth9", ip("127.0.0.1")}));
}

// On the same port as DHCPv4's, if somebody asks for that by -p.
TEST(Sockets, ServeBothFamiliesBesideEachOther) {
    if (!has_ipv6()) GTEST_SKIP() << "this host has no ::1";
    Sockets v4(Family::V4, kPort), v6(Family::V6, kPort);
    EXPECT_EQ(open(v4, loopback()).failed.size(), 0U);
    const OpenReport report = open(v6, loopback({"::1"}));
    EXPECT_EQ(report.opened, std::vector<std::string>{"[::1]:47167 on lo"});
    EXPECT_TRUE(report.notes.empty()) << "of sockets that DHCPv6 has no use for";
    auto client = udp_socket("::1", kOtherPort);
    ASSERT_TRUE(sent(v6, {{9}, ip("::1"), kOtherPort, "lo", ip("::1")}));
    ASSERT_EQ(wait_for(client).size(), 1U);
    EXPECT_EQ(open(v6, loopback({})).failed.size(), 0U) << "it is open";
}

TEST(Sockets, HearByTheDescriptorThatTheyGive) {
    Sockets sockets(Family::V4, kPort);
    open(sockets, loopback());
    const auto client = udp_socket("127.0.0.2", kOtherPort);
    ASSERT_TRUE(sent(client, {{7}, ip("127.0.0.1"), kPort, "lo", ip("127.0.0.2")}));
    pollfd waiting{sockets.descriptor(), POLLIN, 0};
    ASSERT_GT(poll(&waiting, 1, 10'000), 0);
    Bytes heard;
    for (const Datagram& datagram : sockets.receive().datagrams) heard = datagram.wire;
    EXPECT_EQ(heard, Bytes{7});
}

// Loopback has no Ethernet frames to address.
TEST(Sockets, ServeAnInterfaceWithoutEthernetByUdpAndSaySo) {
    Sockets sockets(Family::V4, kPort);
    InterfacesConfig config;
    config.raw_sockets = false;
    EXPECT_TRUE(open(sockets, loopback(), config).notes.empty());
    config.raw_sockets = true;
    Sockets others(Family::V4, kOtherPort);
    const OpenReport report = open(others, loopback(), config);
    ASSERT_EQ(report.notes.size(), 1U);
    EXPECT_NE(report.notes[0].find("lo is no Ethernet and is served by UDP"), std::string::npos);
    EXPECT_EQ(report.failed.size(), 0U);
}

TEST(Sockets, RefuseAPortThatAnotherServerHas) {
    Sockets first(Family::V4, kPort), second(Family::V4, kPort);
    open(first, loopback());
    const OpenReport report = open(second, loopback());
    ASSERT_EQ(report.failed.size(), 1U);
    EXPECT_NE(report.failed[0].find("another DHCP server"), std::string::npos);
    EXPECT_TRUE(second.addresses().empty());
    EXPECT_EQ(second.text(), "nothing yet");
}

TEST(Sockets, SayWhyAnInterfaceCannotBeOpened) {
    Sockets sockets(Family::V4, kPort);
    EXPECT_EQ(open(sockets, loopback({})).failed,
              std::vector<std::string>{"interface lo has no IPv4 address"});
    Interface down = loopback();
    down.up = false;
    EXPECT_EQ(open(sockets, down).failed, std::vector<std::string>{"interface lo is down"});
}

TEST(Sockets, OpenNothingTwiceAndCloseWhatIsNotWanted) {
    Sockets sockets(Family::V4, kPort);
    const Interface one = loopback(), two = loopback({"127.0.0.1", "127.0.0.2"});
    open(sockets, one);
    EXPECT_TRUE(open(sockets, one).opened.empty());
    EXPECT_TRUE(sockets.close_others({&one, 1}, {}).empty());
    EXPECT_EQ(sockets.close_others({&two, 1}, {}), std::vector<std::string>{"lo"});
    EXPECT_EQ(open(sockets, two).failed.size(), 0U);
    EXPECT_EQ(sockets.addresses(), (std::vector<Ip>{ip("127.0.0.1"), ip("127.0.0.2")}));
}

}  // namespace
}  // namespace leasehold
