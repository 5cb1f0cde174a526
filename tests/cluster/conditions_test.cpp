#include "cluster/health/conditions.h"

#include <gtest/gtest.h>

#include "cluster/gossip_codec.h"
#include "cluster/health/epoch_watch.h"

namespace leasehold {
namespace {

/// The frontend "a" among three members.
class HealthByGossip : public testing::Test {
  protected:
    HealthByGossip() {
        for (const char* name : {"a", "b", "c"}) {
            members.push_back({name, {Ip::v4(1), 7946}, 1, MemberState::Alive, true});
            members.back().report.database = true;
        }
    }
    std::vector<GossipToMember> tick(Duration later) {
        now = now + later;
        return conditions.tick(members, "a", now);
    }
    void hear(const std::string& sender, MemberCondition condition) {
        GossipMessage message = gossip_from(sender);
        message.condition = std::move(condition);
        conditions.receive(message, now);
    }
    std::optional<MemberEpoch> look(Duration later) {
        now = now + later;
        return epochs.look(members, "a", conditions, now);
    }

    // The newer epoch has the smaller number, as random numbers may.
    static constexpr MemberEpoch kOld{900, DatabaseTime{1}}, kNew{7, DatabaseTime{2}};
    const Trouble hook{TroublePart::Hook, HealthLevel::Impaired, "its hook fails"};
    std::vector<Member> members;
    Conditions conditions;
    EpochWatch epochs;
    MonotonicTime now;
};

TEST_F(HealthByGossip, KnowsWhetherAnotherMemberIsFreeOfATrouble) {
    EXPECT_FALSE(conditions.has_member_without(TroublePart::Hook));
    hear("b", {.troubles = {hook}});
    hear("c", {.troubles = {{TroublePart::Database, HealthLevel::Down, "it has no database"}}});
    EXPECT_FALSE(conditions.has_member_without(TroublePart::Hook));
    EXPECT_TRUE(conditions.has_member_without(TroublePart::Kerberos));
}

TEST_F(HealthByGossip, TellsAChangeSoonAndRepeatsItEachRound) {
    EXPECT_EQ(tick({}).size(), 2U);
    EXPECT_TRUE(tick(seconds(1)).empty());
    conditions.set_own({kNew, {hook}});
    EXPECT_EQ(tick({}).at(0).message.condition, (MemberCondition{kNew, {hook}}));
    EXPECT_TRUE(tick(seconds(1)).empty());
    members[2].state = MemberState::Dead;
    EXPECT_EQ(tick(seconds(1)).size(), 1U);
}

TEST_F(HealthByGossip, ForgetsWhatIsNotRepeatedAndWhatTheDeadSaid) {
    hear("b", {{}, {hook}});
    hear("c", {{}, {hook}});
    members[2].state = MemberState::Dead;
    tick(seconds(10));
    EXPECT_NE(conditions.of("b"), nullptr);
    EXPECT_EQ(conditions.of("c"), nullptr);
    tick(seconds(1));
    EXPECT_EQ(conditions.of("b"), nullptr);
}

TEST_F(HealthByGossip, CarriesNoDetail) {
    Trouble failing = hook;
    failing.detail = "no route for /hook?t=hunter2";
    conditions.set_own({kNew, {failing}});
    const Bytes wire = encode_gossip(tick({}).at(0).message, {});
    EXPECT_EQ(to_string(wire).find("hunter2"), std::string::npos);
    EXPECT_EQ(decode_gossip(wire).value().message.condition, (MemberCondition{kNew, {hook}}));
}

TEST_F(HealthByGossip, FitsAnyListIntoOneDatagramAndKeepsTheGravest) {
    for (const std::size_t size : {0U, 1U, 60U, 400U, 5000U}) {
        std::vector<Trouble> many(300, {hook.part, hook.level, std::string(size, '\xff')});
        many.push_back({TroublePart::Database, HealthLevel::Down, "it has no session"});
        conditions.set_own({kNew, many});
        GossipMessage message = gossip_from(std::string(kMemberNameMax, 'n'));
        message.condition = conditions.own();
        const auto heard = decode_gossip(encode_gossip(message, {})).value().message.condition;
        ASSERT_TRUE(heard);
        EXPECT_EQ(heard->troubles.front(), many.back());
        EXPECT_TRUE(heard->troubles.back().text.ends_with("more troubles"));
    }
}

TEST_F(HealthByGossip, TakesAnUnknownPartAndLevelAndSkipsABrokenList) {
    GossipMessage message = gossip_from("b");
    message.condition = {kNew, {{static_cast<TroublePart>(200), static_cast<HealthLevel>(9), "x"}}};
    Bytes wire = encode_gossip(message, {});
    const Trouble other{TroublePart::Other, HealthLevel::Impaired, "x"};
    EXPECT_EQ(decode_gossip(wire).value().message.condition, (MemberCondition{kNew, {other}}));
    wire.back() = 0xff;
    EXPECT_EQ(decode_gossip(wire).value().message.condition, std::nullopt);
}

TEST_F(HealthByGossip, NamesTheFrontendsOnTheOlderDatabaseAfterFiveSeconds) {
    conditions.set_own({kNew});
    hear("b", {kOld});
    hear("c", {});
    EXPECT_EQ(look({}), std::nullopt);
    look(seconds(4));
    EXPECT_EQ(epochs.split(), "");
    look(seconds(1));
    EXPECT_EQ(epochs.split(),
              "frontends use different databases, so addresses can be given twice. Stop the old "
              "primary (docs/operate/failures.md). The older database is used by b");
    hear("b", {kNew});
    look({});
    EXPECT_EQ(epochs.split(), "");
    hear("b", {kOld});
    look(seconds(1));
    EXPECT_EQ(epochs.split(), "") << "the five seconds start again";
}

TEST_F(HealthByGossip, SeesNoSplitInAFrontendThatIsDeadOrLacksItsDatabase) {
    conditions.set_own({kNew});
    hear("b", {kOld});
    hear("c", {kOld});
    members[1].report.database = false;
    members[2].state = MemberState::Dead;
    look({});
    look(seconds(9));
    EXPECT_EQ(epochs.split(), "");
}

TEST_F(HealthByGossip, ReturnsANewerEpochAtOnceAndAgainUntilItIsJoined) {
    hear("b", {kNew});
    EXPECT_EQ(look({}), std::nullopt) << "this frontend has no epoch";
    conditions.set_own({kOld});
    EXPECT_EQ(look({}), kNew);
    EXPECT_EQ(look(seconds(4)), std::nullopt);
    EXPECT_EQ(look(seconds(1)), kNew);
    conditions.set_own({kNew});
    EXPECT_EQ(look(seconds(5)), std::nullopt);
}

}  // namespace
}  // namespace leasehold
