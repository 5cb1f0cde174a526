#include "server/radius/radius_broker.h"

#include <gtest/gtest.h>

#include "domain/v4/engine4.h"
#include "tests/server/log_file.h"
#include "tests/server/radius/played_server.h"

namespace leasehold {
namespace {

class RadiusBrokerTest : public testing::Test {
  protected:
    RadiusBrokerTest() {
        settings.access.servers = {{first.settings(), second.settings()}, {}, seconds(2), 1};
        settings.access.identifier = IdentifierType::HwAddress;
        configure();
    }

    void configure() {
        config.radius = std::make_shared<const RadiusSettings>(settings);
        broker.configure(config);
    }

    /// Brings a message. Returns its verdict, or nullptr if it waits.
    std::shared_ptr<const Verdict> bring(unsigned client,
                                         MessageType4 type = MessageType4::Discover) {
        Packet4 packet;
        packet.op = kBootRequest;
        packet.hlen = 6;
        packet.chaddr[4] = static_cast<std::uint8_t>(client >> 8U);
        packet.chaddr[5] = static_cast<std::uint8_t>(client);
        packet.options.set_u8(option4::kMessageType, static_cast<std::uint8_t>(type));
        if (type == MessageType4::Inform) packet.ciaddr = Ip::v4(9);
        const Datagram datagram{encode(packet, 1472), {}};
        const Request4 request = read_request4(packet, {}, config, {}).value();
        Consultation one{&datagram, &request, &subnet};
        broker.consult({&one, 1}, now);
        pass();
        return one.verdict;
    }

    /// Returns the messages that have got their verdicts by the end of this time.
    std::vector<Datagram> pass(Duration time = {}) {
        now = now + time;
        return broker.advance(now).done;
    }

    /// Lets both servers miss three clients.
    void begin_outage() {
        for (const unsigned client : {101U, 102U, 103U}) bring(client);
        for (int i = 0; i < 4; ++i) pass(seconds(2));
        while (first.receive() || second.receive()) {
        }
    }

    PlayedRadiusServer first, second;
    RadiusSettings settings;
    Config config;
    Subnet subnet;
    MonotonicTime now = MonotonicTime{} + seconds(100'000);
    LogFile file;
    Counters counters;
    HookLog log{Authority::Radius, "RADIUS", file.log(), counters};
    RadiusBroker broker{Family::V4, log, [] {}};
};

TEST_F(RadiusBrokerTest, CachesAnAcceptUntilItsSessionTimeoutAndARejectBriefly) {
    bring(1);
    first.answer(first.request(), {RadiusCode::AccessAccept, {{27, radius_number(100)}}});
    bring(2);
    first.answer(first.request(), {RadiusCode::AccessReject});
    pass();
    pass(seconds(59));
    EXPECT_TRUE(bring(2)->drop);
    pass(seconds(1));
    EXPECT_EQ(bring(2), nullptr);
    EXPECT_FALSE(bring(1)->drop);
    pass(seconds(40));
    EXPECT_EQ(bring(1), nullptr);
}

TEST_F(RadiusBrokerTest, TriesTheServersInTurnAndTakesASlowOnesAnswer) {
    bring(1);
    const Bytes request = first.request();
    EXPECT_FALSE(second.receive());
    pass(seconds(2));
    EXPECT_TRUE(second.receive());
    pass(seconds(2));
    EXPECT_EQ(first.request(), request);
    pass(seconds(2));
    first.answer(request);
    EXPECT_FALSE(pass().at(0).verdict->drop);
}

TEST_F(RadiusBrokerTest, DropsTheMessageAfterTheLastTryAndNamesTheServers) {
    bring(1);
    for (int i = 0; i < 3; ++i) EXPECT_TRUE(pass(seconds(2)).empty());
    const Verdict verdict = *pass(seconds(2)).at(0).verdict;
    EXPECT_TRUE(verdict.drop);
    EXPECT_NE(verdict.reason.find(second.settings().text() + " does not answer"),
              std::string::npos);
    EXPECT_EQ(broker.trouble(now), "") << "a server may ignore one client";
}

TEST_F(RadiusBrokerTest, TriesASilentServerLastAndThenWithOneRequest) {
    bring(1);
    first.request();
    pass(seconds(2));
    second.answer(second.request());
    bring(2);
    second.answer(second.request());
    EXPECT_FALSE(first.receive());
    pass(seconds(30));
    bring(3);
    bring(4);
    EXPECT_EQ(to_string(attribute_in(first.request(), 1)), "00:00:00:00:00:03");
    EXPECT_EQ(to_string(attribute_in(second.request(), 1)), "00:00:00:00:00:04");
}

TEST_F(RadiusBrokerTest, LeavesAClosedPortAtOnce) {
    first.close();
    bring(1);
    pass();
    second.answer(second.request());
    EXPECT_FALSE(pass().at(0).verdict->drop);
    EXPECT_NE(broker.trouble(now).find("Connection refused"), std::string::npos);
}

TEST_F(RadiusBrokerTest, IgnoresAndCountsAnswersThatAreNotAuthentic) {
    bring(1);
    const Bytes request = first.request();
    const RadiusMessage accept{RadiusCode::AccessAccept};
    first.send(radius_answer_to(request, accept, "a guess", "a guess"));
    first.send(radius_answer_to(request, accept, PlayedRadiusServer::kSecret, ""));
    first.send(Bytes{2, request[1], 0});
    EXPECT_TRUE(pass().empty());
    first.answer(request, {RadiusCode::AccessReject});
    first.answer(request);
    EXPECT_TRUE(pass().at(0).verdict->drop);
    for (const Counter counter : {Counter::RadiusForged, Counter::RadiusUnsigned,
                                  Counter::RadiusMalformed, Counter::RadiusLate}) {
        EXPECT_EQ(counters.value(counter), 1U) << name_of(counter);
    }
    EXPECT_TRUE(bring(1)->drop) << "the late accept is not cached";
}

TEST_F(RadiusBrokerTest, FailsAtOnceDuringAnOutageAndNoticesItsEnd) {
    settings.access.cache_time = seconds(1);
    configure();
    bring(1);
    first.answer(first.request(), {RadiusCode::AccessAccept, {{88, {'a'}}}});
    pass();
    pass(seconds(1));
    begin_outage();
    EXPECT_NE(broker.trouble(now), "");
    EXPECT_TRUE(bring(2)->drop);
    EXPECT_EQ(bring(1)->classes, ClassNames{"a"});
    first.answer(first.request());
    EXPECT_FALSE(first.receive()) << "one probe a second";
    pass();
    EXPECT_FALSE(bring(2)->drop);
    EXPECT_EQ(bring(3), nullptr);
}

TEST_F(RadiusBrokerTest, FindsTheSecondServerBackUnderSteadyTraffic) {
    begin_outage();
    for (unsigned client = 1; client <= 3; ++client) {
        ASSERT_TRUE(bring(client)->drop);
        pass(seconds(1));
    }
    second.answer(second.receive().value());
    pass();
    EXPECT_EQ(bring(4), nullptr);
}

TEST_F(RadiusBrokerTest, CachesNoAnswerToAnInformNorToARequestOfOlderSettings) {
    const auto older = config.radius;
    settings.access.cache_time = seconds(999);
    configure();
    config.radius = older;
    bring(2);
    first.answer(first.request());
    pass();
    configure();
    EXPECT_EQ(bring(2), nullptr);
    bring(3, MessageType4::Inform);
    first.request();
    first.answer(first.request(), {RadiusCode::AccessReject});
    pass();
    EXPECT_EQ(bring(3), nullptr);
}

TEST_F(RadiusBrokerTest, NeverAdmitsAClientWithoutItsIdentifier) {
    settings.access.identifier = IdentifierType::ClientId;
    settings.access.failures.drops = false;
    configure();
    EXPECT_EQ(bring(1)->reason,
              "RADIUS cannot be asked: the message has no client-id for the User-Name");
}

TEST_F(RadiusBrokerTest, ServesMoreClientsThanThereAreIdentifiers) {
    for (unsigned client = 1; client <= 700; ++client) bring(client);
    std::size_t served = 0;
    while (const auto request = first.receive()) {
        first.answer(*request);
        served += pass().size();
    }
    EXPECT_EQ(served, 700U);
}

TEST_F(RadiusBrokerTest, LetsAStormWaitForASlowServerThatAnswers) {
    settings.access.servers = {{first.settings()}, {}, seconds(1), 0};
    settings.access.failures.drops = false;
    configure();
    for (unsigned client = 1; client <= 1000; ++client) bring(client);
    std::size_t rejected = 0;
    for (int round = 0; round < 5; ++round) {
        std::vector<Bytes> requests;
        while (auto request = first.receive()) requests.push_back(std::move(*request));
        now = now + milliseconds(900);
        for (const Bytes& request : requests) first.answer(request, {RadiusCode::AccessReject});
        for (const Datagram& message : pass()) rejected += message.verdict->drop ? 1U : 0U;
    }
    EXPECT_EQ(rejected, 1000U);
}

TEST_F(RadiusBrokerTest, DoublesThePauseBeforeEachRepeat) {
    settings.access.servers = {{first.settings()}, {}, seconds(3), 5};
    configure();
    bring(1);
    for (const Duration pause : {seconds(3), seconds(6), seconds(12), seconds(16), seconds(16)}) {
        ASSERT_TRUE(first.receive());
        const MonotonicTime due = broker.advance(now).due;
        EXPECT_LE(due - now, pause);
        EXPECT_GE((due - now).us, pause.us * 9 / 10);
        EXPECT_TRUE(pass(due - now).empty());
    }
    EXPECT_EQ(pass(seconds(3)).size(), 1U);
}

TEST_F(RadiusBrokerTest, WrapsAVendorsAttribute) {
    settings.access.attributes = {{{"Line", 2, RadiusType::String, 3561}, {7, 8}}};
    configure();
    bring(1);
    EXPECT_EQ(attribute_in(first.request(), 26), (Bytes{0, 0, 0x0d, 0xe9, 2, 4, 7, 8}));
}

TEST_F(RadiusBrokerTest, LimitsThePendingRequests) {
    settings.access.pending_max = 1;
    settings.access.failures.drops = false;
    configure();
    EXPECT_EQ(bring(1), nullptr);
    EXPECT_TRUE(bring(2)->drop);
    EXPECT_EQ(counters.value(Counter::RadiusOverloads), 1U);
}

TEST_F(RadiusBrokerTest, KeepsTheCacheForANewSubnetButNotForOtherServers) {
    bring(1);
    first.answer(first.request());
    pass();
    settings.nas_ports[9] = 1;
    settings.exempt_subnets = {8};
    configure();
    EXPECT_NE(bring(1), nullptr);
    bring(2);
    settings.access.servers.list = {second.settings()};
    configure();
    EXPECT_EQ(pass().at(0).verdict, nullptr) << "the message is considered again";
    EXPECT_EQ(bring(1), nullptr);
    EXPECT_TRUE(second.receive());
}

}  // namespace
}  // namespace leasehold
