#include "server/cluster/gossip_loop.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <atomic>

#include "cluster/gossip_seal.h"
#include "server/runtime/clock.h"
#include "server/sockets/udp_socket.h"
#include "tests/server/log_file.h"
#include "tests/server/patience.h"

namespace leasehold {
namespace {

const Bytes kKey(32, 0x5a);
/// Some instant of a database's clock.
constexpr DatabaseTime kDatabase{seconds(1'700'000'000).us};

/// A frontend's gossip on a port of the loopback that the system chooses.
struct Node {
    LogFile file;
    Counters counters;
    ClusterHolders views{ClusterHolder{ClusterView{}}, ClusterHolder{ClusterView{}}};
    ClientTraces traces;
    const ClusterHolder& view = views.v4;
    std::atomic<bool> serving = true;
    std::atomic<int> joined = 0;
    std::unique_ptr<GossipLoop> loop = open();
    std::string name;

    /// By default `dead_after` is so long that a node which a busy machine stalls stays a member.
    explicit Node(std::string its_name, Bytes key = kKey,
                  const std::vector<Family>& families = {Family::V4},
                  Duration dead_after = seconds(60))
        : name(std::move(its_name)) {
        GossipStart start;
        start.config.relationships.clear();
        for (const Family family : families) {
            start.config.relationships[family] = relationships_of({}, {});
        }
        start.self.name = name;
        start.self.incarnation = static_cast<std::uint64_t>(kDatabase.us);
        start.config.timing.period = milliseconds(60);
        start.config.timing.probe_timeout = milliseconds(20);
        start.config.timing.max_response_delay = dead_after;
        start.clock.learn(kDatabase, monotonic_now(), monotonic_now());
        start.keys = {std::move(key)};
        start.identifiers = {{Ip::v4(0xc0000201)}};
        start.random = Random(name.front());
        loop->start(std::move(start));
    }
    std::unique_ptr<GossipLoop> open() {
        GossipNeighbours neighbours{views, counters, file.log(), traces};
        neighbours.serving = [this] { return bool(serving); };
        neighbours.joined = [this] { ++joined; };
        auto opened = GossipLoop::open({Ip::v4(INADDR_LOOPBACK), 0}, std::move(neighbours));
        return std::move(opened.value());
    }
    bool said(std::string_view words) const { return file.text().find(words) != std::string::npos; }
    std::size_t size(Family family = Family::V4) const {
        return views.of(family).current()->election.size();
    }
};

/// Somebody who sends whatever it likes.
class Stranger {
  public:
    Stranger() : socket_(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0)) {}
    void send(ByteView datagram, const Endpoint& to) const {
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_port = htons(to.port);
        address.sin_addr.s_addr = htonl(to.address.number());
        ::sendto(socket_.number(), datagram.data(), datagram.size(), 0,
                 reinterpret_cast<const sockaddr*>(&address), sizeof address);
    }

  private:
    Descriptor socket_;
};

TEST(GossipLoop, FindsAnotherAndShares) {
    Node a("a"), b("b");
    EXPECT_EQ(a.size(), 1U);
    b.loop->meet({a.loop->endpoint()});
    EXPECT_TRUE(b.loop->wait_joined(kPatience));
    EXPECT_TRUE(comes_true([&] { return a.size() == 2 && b.size() == 2; }));
    EXPECT_TRUE(comes_true([&] { return a.joined == 1; }));
    EXPECT_TRUE(comes_true(
        [&] { return a.said("LEASEHOLD_CLUSTER_JOINED \"b\" at " + b.loop->endpoint().text()); }));
    // One of the two answers each client, and both agree which.
    const auto left = a.view.current(), right = b.view.current();
    for (unsigned bucket = 0; bucket < kBuckets; ++bucket) {
        const auto number = static_cast<std::uint8_t>(bucket);
        EXPECT_NE(left->election.answers(number, {}), right->election.answers(number, {}));
    }
}

// kea-dhcp4 and kea-dhcp6 of two hosts, and one frontend that is both.
TEST(GossipLoop, DividesTheClientsOfAFamilyAmongThoseThatServeIt) {
    Node a4("a4"), a6("a6", kKey, {Family::V6}), both("both", kKey, {Family::V4, Family::V6});
    for (Node* each : {&a6, &both}) each->loop->meet({a4.loop->endpoint()});
    const auto settled = [&] {
        return a4.size() == 2 && both.size() == 2 && a6.size(Family::V6) == 2 &&
               both.size(Family::V6) == 2;
    };
    EXPECT_TRUE(comes_true(settled));
}

TEST(GossipLoop, DoesWithoutOneThatIsGone) {
    Node a("a", kKey, {Family::V4}, milliseconds(180));
    {
        Node b("b");
        a.loop->meet({b.loop->endpoint()});
        ASSERT_TRUE(comes_true([&] { return a.size() == 2; }));
    }
    EXPECT_TRUE(comes_true([&] { return a.size() == 1; }));
    EXPECT_TRUE(comes_true([&] { return a.said("LEASEHOLD_CLUSTER_DIED \"b\""); }));
    EXPECT_TRUE(a.said("LEASEHOLD_CLUSTER_SUSPECTED \"b\""));
}

TEST(GossipLoop, DoesWithoutOneThatHasNoDatabase) {
    Node a("a"), b("b");
    a.loop->meet({b.loop->endpoint()});
    ASSERT_TRUE(comes_true([&] { return a.size() == 2; }));
    b.serving = false;
    EXPECT_TRUE(comes_true([&] { return a.size() == 1; }));
    EXPECT_TRUE(comes_true([&] { return a.said("LEASEHOLD_CLUSTER_DOES_NOT_SERVE \"b\""); }));
    b.serving = true;
    EXPECT_TRUE(comes_true([&] { return a.size() == 2; }));
}

// Its own word counts like any other: else its clients waited for the next change somewhere.
TEST(GossipLoop, AnswersItsShareAsSoonAsItServes) {
    Node a("a"), b("b");
    b.serving = false;
    a.loop->meet({b.loop->endpoint()});
    ASSERT_TRUE(comes_true([&] { return a.size() == 1 && b.said("JOINED \"a\""); }));
    b.serving = true;
    EXPECT_TRUE(
        comes_true([&] { return b.size() == 2 && b.view.current()->election.share().part == 1; }));
}

TEST(GossipLoop, SaysThatItLeavesAndIsHeard) {
    Node a("a"), b("b");
    a.loop->meet({b.loop->endpoint()});
    ASSERT_TRUE(comes_true([&] { return a.size() == 2 && b.size() == 2; }));
    EXPECT_FALSE(b.loop->leave_heard());
    b.loop->leave();
    EXPECT_TRUE(comes_true([&] { return b.loop->leave_heard(); }));
    EXPECT_TRUE(comes_true([&] { return a.size() == 1; }));
    EXPECT_TRUE(comes_true([&] { return a.said("LEASEHOLD_CLUSTER_LEFT \"b\""); }));
    // Before it left, a late answer to a probe may have made it a suspect.
    const std::string log = a.file.text();
    EXPECT_EQ(log.find("SUSPECTED", log.find("LEASEHOLD_CLUSTER_LEFT")), std::string::npos) << log;
    EXPECT_FALSE(a.said("DIED"));
    // It goes on answering its share: who has not heard yet sends it clients.
    EXPECT_EQ(b.size(), 2U);
}

TEST(GossipLoop, NeedsNobodyToHearThatItLeaves) {
    Node a("a");
    a.loop->leave();
    EXPECT_TRUE(comes_true([&] { return a.loop->leave_heard(); }));
}

TEST(GossipLoop, PublishesTheIdentifiersItIsTold) {
    Node a("a");
    a.loop->set_identifiers({{Ip::v4(1)}});
    a.loop->set_own_identifiers({{Ip::v4(1), Ip::v4(2)}});
    EXPECT_TRUE(comes_true([&] {
        return a.view.current()->identifiers.ours == std::vector<Ip>{Ip::v4(1), Ip::v4(2)};
    }));
    // The configured DUID comes first: clients are told that one.
    a.loop->set_identifiers({{}, {{1, 1, 1}, {2, 2, 2}}});
    a.loop->set_own_identifiers({{}, {{2, 2, 2}}});
    EXPECT_TRUE(comes_true([&] {
        return a.view.current()->identifiers.duids == std::vector<Bytes>{{2, 2, 2}, {1, 1, 1}};
    }));
}

TEST(GossipLoop, CountsAnotherClustersKeyAndSaysItOnce) {
    Node a("a"), other("b", Bytes(32, 0x11));
    other.loop->meet({a.loop->endpoint()});
    EXPECT_TRUE(comes_true([&] { return a.counters.value(Counter::GossipWrongKey) >= 1; }));
    EXPECT_TRUE(comes_true([&] {
        return a.said(
            "LEASEHOLD_CLUSTER_WRONG_KEY 1 datagram not sealed with this cluster's "
            "key, the last from " +
            other.loop->endpoint().text());
    }));
    EXPECT_EQ(a.size(), 1U);
    // A key that is rotated opens what the old one sealed, and the other way round.
    a.loop->replace_keys({kKey, Bytes(32, 0x11)});
    other.loop->replace_keys({kKey, Bytes(32, 0x11)});
    other.loop->meet({a.loop->endpoint()});
    EXPECT_TRUE(comes_true([&] { return a.size() == 2; }));
}

TEST(GossipLoop, GoesOnProbingUnderAFloodOfNonsense) {
    Node a("a"), b("b");
    a.loop->meet({b.loop->endpoint()});
    ASSERT_TRUE(comes_true([&] { return a.size() == 2 && b.size() == 2; }));
    const Stranger stranger;
    Random random(7);
    for (int i = 0; i < 20'000; ++i) {
        Bytes datagram(random.below(kGossipDatagramMax + 100));
        for (std::uint8_t& octet : datagram) octet = static_cast<std::uint8_t>(random.next());
        if (datagram.size() > 3 && random.chance(1, 2)) {
            datagram[0] = 'L', datagram[1] = 'H', datagram[2] = 'G', datagram[3] = 1;
        }
        stranger.send(datagram, a.loop->endpoint());
    }
    const auto refused = [&] {
        return a.counters.value(Counter::GossipMalformed) +
               a.counters.value(Counter::GossipWrongKey);
    };
    EXPECT_TRUE(comes_true([&] { return refused() > 100; }));  // the kernel drops what is too much
    // Both still hear of each other, and count on each other.
    const auto heard = a.counters.value(Counter::GossipReceived);
    EXPECT_TRUE(comes_true([&] { return a.counters.value(Counter::GossipReceived) > heard + 5; }));
    EXPECT_TRUE(comes_true([&] { return a.size() == 2 && b.size() == 2; }));
}

TEST(GossipLoop, TellsOthersWhichClientsAreTraced) {
    Node a("a"), b("b");
    const HostIdentifier client{IdentifierType::HwAddress, {2, 0, 0, 0, 0, 1}};
    const auto traced_by = [&](Node& node) {
        return !node.traces.running(monotonic_now()).empty();
    };
    a.loop->meet({b.loop->endpoint()});
    a.traces.set(client, 300, {}, monotonic_now());
    ASSERT_TRUE(comes_true([&] { return traced_by(b); }));
    EXPECT_EQ(b.traces.running(monotonic_now()).front().client, client);
    b.traces.set(client, 0, {}, monotonic_now());
    EXPECT_TRUE(comes_true([&] { return !traced_by(a); }));
}

TEST(GossipLoop, SaysWhoseAddressItCannotHave) {
    Node a("a");
    ClusterHolders views;
    Counters counters;
    const Log log = silent_log();
    const auto second = GossipLoop::open(a.loop->endpoint(), {views, counters, log, a.traces});
    ASSERT_FALSE(second);
    EXPECT_NE(second.error().message.find(a.loop->endpoint().text()), std::string::npos);
    EXPECT_NE(second.error().message.find("cluster.address, cluster.port"), std::string::npos);
    EXPECT_NE(second.error().message.find("another frontend"), std::string::npos);
}

}  // namespace
}  // namespace leasehold
