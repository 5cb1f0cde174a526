#include "cluster/relay_watch.h"

#include <gtest/gtest.h>

#include "cluster/gossip_codec.h"

namespace leasehold {
namespace {

/// Three frontends, whose gossip passes through the codec and takes no time.
class RelayWatchTest : public testing::Test {
  protected:
    static constexpr std::uint64_t kRelay = 7;

    RelayWatchTest() {
        for (const char* name : {"a", "b", "c"}) members_.push_back({name, {}});
        pass(milliseconds(20));
    }

    void send(std::string_view to, std::uint64_t message, std::uint64_t relay = kRelay) {
        for (const char name : to) watches_[{name}].note({relay, message}, now_);
    }
    void pass(Duration time, Duration step = milliseconds(20)) {
        for (const MonotonicTime end = now_ + time; now_ < end; now_ = now_ + step) {
            for (const Member& member : members_) {
                for (const auto& [to, message] :
                     watches_[member.name].tick(members_, member.name, now_)) {
                    watches_[to].receive(decode_gossip(encode_gossip(message, {}))->message, now_);
                }
            }
        }
    }
    /// The members that `self` knows to hear the relay.
    std::string hearers(const std::string& self, std::uint64_t relay = kRelay) {
        std::string names;
        for (const auto& [member, relays] : *watches_[self].heard()) {
            if (std::ranges::binary_search(relays, relay)) names += member;
        }
        return names;
    }

    std::vector<Member> members_;
    std::map<std::string, RelayWatch> watches_;
    MonotonicTime now_ = MonotonicTime{} + seconds(100);
};

TEST_F(RelayWatchTest, LearnsWhoGotTheSameMessage) {
    send("ab", 1);
    pass(seconds(2));
    EXPECT_EQ(hearers("a"), "b");
    EXPECT_EQ(hearers("b"), "a");
    EXPECT_EQ(hearers("c"), "");
    EXPECT_EQ(hearers("a", kRelay + 1), "");
}

TEST_F(RelayWatchTest, WaitsForACopyThatIsReadLater) {
    send("a", 1);
    pass(milliseconds(200));
    send("b", 1);
    pass(milliseconds(100));
    EXPECT_EQ(hearers("b"), "a");
}

TEST_F(RelayWatchTest, IsNotMisledByALoadBalancer) {
    for (std::uint64_t message = 1; message < 200; ++message) {
        send(message % 2 == 0 ? "a" : "b", message);
        pass(milliseconds(40));
        ASSERT_EQ(hearers("a") + hearers("b"), "");
    }
}

TEST_F(RelayWatchTest, TakesNoRetransmissionForACopy) {
    send("a", 1);
    pass(milliseconds(800));
    send("b", 1);
    pass(milliseconds(100));
    EXPECT_EQ(hearers("a") + hearers("b"), "");
}

TEST_F(RelayWatchTest, ForgetsAMemberThatTheRelayNoLongerSendsTo) {
    send("abc", 1);
    pass(RelayWatch::kAskEvery);
    send("ac", 2);
    pass(RelayWatch::kAnswerWait + milliseconds(40));
    EXPECT_EQ(hearers("a"), "c");
}

TEST_F(RelayWatchTest, WatchesOnlySoManyRelaysUntilTheyExpire) {
    send("ab", 1);
    pass(seconds(2));
    for (std::uint64_t n = 1; n < RelayWatch::kRelaysMax; ++n) send("a", 100 + n, 100 + n);
    pass(seconds(2));
    send("ab", 2, kRelay + 1);
    pass(seconds(2));
    EXPECT_EQ(hearers("a"), "b");
    EXPECT_EQ(hearers("a", kRelay + 1), "");

    pass(RelayWatch::kKept + seconds(120), seconds(10));
    EXPECT_EQ(hearers("a"), "");
    send("ab", 3, kRelay + 1);
    pass(seconds(2));
    EXPECT_EQ(hearers("a", kRelay + 1), "b");
}

TEST(GossipExtras, FitIntoADatagramBesideTheLongestName) {
    GossipMessage sightings = gossip_from(std::string(kMemberNameMax, 'n')), page = sightings;
    sightings.sightings.assign(kSightingsMax, {1, 2, true});
    page.subnets = SubnetPage{{3, 4}, 500, std::vector<std::uint64_t>(kSubnetPageMax, 5)};
    for (const GossipMessage& message : {sightings, page}) {
        const Bytes wire = encode_gossip(message, {});
        EXPECT_EQ(wire.size() + kGossipMacSize + room_for_updates(message), kGossipDatagramMax);
        EXPECT_EQ(decode_gossip(wire)->message, message);
    }
}

}  // namespace
}  // namespace leasehold
