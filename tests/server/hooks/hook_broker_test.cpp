#include "server/hooks/hook_broker.h"

#include <gtest/gtest.h>

#include <sstream>

#include "domain/v4/engine4.h"
#include "tests/server/log_file.h"

namespace leasehold {
namespace {

class HookBrokerTest : public testing::Test {
  protected:
    HookBrokerTest() { configure({.socket = "/hook", .timeout = milliseconds(500)}); }

    void configure(HookSettings settings) {
        config.hook = std::make_shared<const HookSettings>(std::move(settings));
        broker.configure(config);
    }

    /// Brings a DISCOVER. Returns its verdict, or nullptr if it waits.
    std::shared_ptr<const Verdict> bring(unsigned client, std::uint32_t xid = 0,
                                         std::uint32_t relay = 1) {
        Packet4 packet;
        packet.op = kBootRequest;
        packet.hlen = 6;
        packet.chaddr[4] = static_cast<std::uint8_t>(client >> 8U);
        packet.chaddr[5] = static_cast<std::uint8_t>(client);
        packet.xid = xid;
        packet.giaddr = Ip::v4(relay);
        packet.options.set_u8(option4::kMessageType, 1);
        const Datagram datagram{encode(packet, 1472), {}};
        const Request4 request = read_request4(packet, {}, config, {}).value();
        Consultation one{&datagram, &request};
        broker.consult({&one, 1}, now);
        return one.verdict;
    }

    /// The ids of the questions that the hook gets now.
    std::vector<std::uint64_t> sent() {
        std::string text;
        broker.write_questions(text, 1U << 30U);
        std::vector<std::uint64_t> ids;
        std::istringstream lines(text);
        for (std::string line; std::getline(lines, line);) {
            ids.push_back(std::stoull(line.substr(line.find(':') + 1)));
        }
        return ids;
    }

    bool answer(std::uint64_t id, const std::string& fields = R"("classes": ["gold"])") {
        const std::string line = R"({"id": )" + std::to_string(id) + ", " + fields + "}";
        return broker.take_answer(read_hook_answer(line, *broker.schema()).value(), now);
    }

    void cache(unsigned client) {
        bring(client);
        answer(sent().at(0), R"("classes": ["gold"], "cache": 60)");
        broker.take_done();
    }

    /// Lets the client's question time out, and returns its verdict.
    Verdict time_out(unsigned client) {
        bring(client);
        sent();
        now = broker.expire(now);
        broker.expire(now);
        return *broker.take_done().at(0).verdict;
    }

    Config config;
    LogFile file;
    Counters counters;
    HookLog log{Authority::Hook, hook_name(Family::V4), file.log(), counters};
    HookBroker broker{log, [] {}};
    MonotonicTime now = MonotonicTime{} + seconds(1);
};

TEST_F(HookBrokerTest, TakesAnswersInAnyOrderAndEachOnce) {
    bring(1);
    bring(2);
    EXPECT_FALSE(answer(1)) << "it has not been asked yet";
    const auto ids = sent();
    EXPECT_TRUE(answer(ids.at(1), R"("drop": true)"));
    EXPECT_FALSE(answer(ids.at(1)));
    EXPECT_TRUE(answer(ids.at(0)));
    const auto done = broker.take_done();
    ASSERT_EQ(done.size(), 2U);
    EXPECT_EQ(decode4(done[0].wire)->chaddr[5], 2);
    EXPECT_TRUE(done[0].verdict->drop);
    EXPECT_FALSE(done[1].verdict->drop || done[1].first_seen);
}

TEST_F(HookBrokerTest, JoinsRetransmissionsAndDropsCopiesAndAGreedyClientsExcess) {
    configure({.socket = "/hook", .failures = {.drops = false}});
    for (std::uint32_t xid = 0; xid < OpenQuestions::kMessagesOfClientMax; ++xid) {
        EXPECT_EQ(bring(1, xid), nullptr);
        EXPECT_EQ(bring(1, xid), nullptr);
    }
    EXPECT_TRUE(bring(1, 99)->drop) << "on-failure must not admit it";
    EXPECT_EQ(bring(2), nullptr);
    const auto ids = sent();
    ASSERT_EQ(ids.size(), 2U);
    answer(ids[0]);
    EXPECT_EQ(broker.take_done().size(), OpenQuestions::kMessagesOfClientMax);
    EXPECT_EQ(bring(1, 99), nullptr);
}

TEST_F(HookBrokerTest, KeepsRoomForOtherRelaysDuringAFlood) {
    for (unsigned client = 0; client < 1100; ++client) bring(client);
    EXPECT_EQ(sent().size(), OpenQuestions::kPlaces / 2);
    EXPECT_EQ(counters.value(Counter::HookOverloads), 1100 - OpenQuestions::kPlaces / 2);
    EXPECT_EQ(bring(5000, 0, /*relay=*/2), nullptr);
    EXPECT_EQ(std::ranges::count(file.text(), '\n'), HookLog::kLinesPerMinute);
}

TEST_F(HookBrokerTest, AdmitsNobodyUncheckedWhenTooManyWait) {
    configure({.socket = "/hook", .failures = {.drops = false}});
    for (unsigned client = 0; client < OpenQuestions::kPlaces / 2; ++client) bring(client);
    for (unsigned client = 5000; client < 5005; ++client) EXPECT_TRUE(bring(client)->drop);
    EXPECT_EQ(broker.trouble(now), "");
}

TEST_F(HookBrokerTest, StartsATimeoutOnlyWhenTheQuestionsAheadAreAnswered) {
    for (unsigned client = 1; client <= 10; ++client) bring(client);
    const auto ids = sent();
    // The hook ignores the first question and the last, and takes 300 ms for each other one.
    for (std::size_t i = 1; i < 9; ++i) {
        now = now + milliseconds(300);
        broker.expire(now);
        answer(ids.at(i));
    }
    EXPECT_EQ(broker.take_done().size(), 9U);
    EXPECT_EQ(counters.value(Counter::HookTimeouts), 1U);
    EXPECT_EQ(broker.expire(now), now + milliseconds(500));
}

TEST_F(HookBrokerTest, FailsAQuestionAtItsTimeoutAndNamesTheClient) {
    const MonotonicTime start = now;
    EXPECT_TRUE(time_out(7).drop);
    EXPECT_EQ(now - start, milliseconds(500));
    EXPECT_NE(file.text().find("LEASEHOLD_HOOK_TIMEOUT packet-hook of Dhcp4: hw-address=00:00:00:"
                               "00:00:07: no answer within 500 ms; the message is dropped"),
              std::string::npos)
        << file.text();
}

TEST_F(HookBrokerTest, UsesAnExpiredVerdictOnlyOnFailureAndWithinStaleTime) {
    configure({.socket = "/hook", .failures = {.stale_time = seconds(100)}});
    cache(1);
    now = now + seconds(59);
    EXPECT_NE(bring(1), nullptr);
    now = now + seconds(1);
    const Verdict stale = time_out(1);
    EXPECT_TRUE(stale.is_stale && !stale.drop);
    EXPECT_EQ(stale.classes, ClassNames{"gold"});
    now = now + seconds(100);
    EXPECT_TRUE(time_out(1).drop);
}

TEST_F(HookBrokerTest, ForgetsAnExpiredVerdictThatAnUncachedAnswerReplaces) {
    cache(1);
    now = now + seconds(60);
    bring(1);
    answer(sent().at(0), R"("drop": true)");
    broker.take_done();
    EXPECT_FALSE(time_out(1).is_stale);
}

TEST_F(HookBrokerTest, CachesALateAnswerForTheClientsNextTry) {
    time_out(1);
    EXPECT_TRUE(answer(1, R"("cache": 60)"));
    EXPECT_TRUE(broker.take_done().empty());
    EXPECT_NE(bring(1), nullptr);
}

TEST_F(HookBrokerTest, RemovesTheLeastRecentlyUsedVerdictsFromAFullCache) {
    configure({.socket = "/hook", .failures = {.cache_size = 10'000}});
    for (unsigned client = 1; client <= 100; ++client) {
        cache(client);
        ASSERT_NE(bring(1), nullptr);
    }
    EXPECT_EQ(bring(2), nullptr);
    EXPECT_LT(broker.clear_cache(), 20U);
}

TEST_F(HookBrokerTest, DoesNotCacheAnAnswerThatWasUnderWayWhenTheCacheWasCleared) {
    cache(1);
    bring(2);
    EXPECT_EQ(broker.clear_cache(), 1U);
    answer(sent().at(0), R"("cache": 60)");
    EXPECT_EQ(bring(1), nullptr);
    EXPECT_EQ(bring(2), nullptr);
}

TEST_F(HookBrokerTest, AsksAgainAfterACrashExceptForTheOldestQuestion) {
    bring(1);
    bring(2);
    const auto ids = sent();
    broker.close("it crashed", /*returns_soon=*/true, now);
    EXPECT_EQ(broker.take_done().size(), 1U);
    EXPECT_EQ(broker.trouble(now), "it crashed");
    broker.open({}, now);
    EXPECT_EQ(sent(), std::vector{ids.at(1)});
    answer(ids.at(1));
    EXPECT_EQ(broker.trouble(now), "");
}

TEST_F(HookBrokerTest, FailsAtOnceWhileTheHookStaysAway) {
    bring(1);
    bring(2);
    broker.close("it crashed", /*returns_soon=*/false, now);
    EXPECT_EQ(broker.take_done().size(), 2U);
    EXPECT_EQ(bring(3)->failure, "it crashed");
    broker.open({}, now);
    EXPECT_EQ(bring(3), nullptr);
}

TEST_F(HookBrokerTest, ReturnsMessagesWithoutAVerdictIfTheHookWantsOtherOptionsOrIsRemoved) {
    bring(1);
    broker.open({77}, now);
    EXPECT_EQ(broker.take_done().at(0).verdict, nullptr);
    bring(1);
    broker.configure(Config());
    EXPECT_EQ(broker.take_done().at(0).verdict, nullptr);
}

TEST_F(HookBrokerTest, SeesAHangOnlyIfSeveralClientsGoUnanswered) {
    for (int i = 0; i < 20; ++i) time_out(1);
    EXPECT_FALSE(broker.hangs());
    EXPECT_EQ(broker.trouble(now), "no answer within 500 ms");
    time_out(2);
    time_out(3);
    EXPECT_TRUE(broker.hangs());
    answer(1);
    EXPECT_FALSE(broker.hangs());
}

TEST_F(HookBrokerTest, AdmitsNobodyUncheckedDuringShutdown) {
    configure({.socket = "/hook", .failures = {.drops = false}});
    broker.shut_down();
    EXPECT_EQ(bring(1), nullptr);
    EXPECT_TRUE(sent().empty());
}

}  // namespace
}  // namespace leasehold
