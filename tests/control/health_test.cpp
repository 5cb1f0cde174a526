#include "control/service/health.h"

#include <gtest/gtest.h>

#include "cluster/member_version.h"
#include "control/service/ha_status.h"
#include "control/service/trouble_watch.h"
#include "control/service_switch.h"
#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

Health health_of(test::SmallFrontend& frontend) {
    return health_of(*frontend.cluster(), troubles_of(frontend.status()));
}

/// As gossip has it once it has told the others.
void look_again(test::SmallFrontend& frontend) {
    frontend.relationships.front().look(frontend.members, frontend.unanswered, true, frontend.now);
}

TEST(Health, OfAFrontendTellsWhoDisabledIt) {
    FrontendStatus status;
    EXPECT_EQ(health_of(status), Health{});
    status.impair(TroublePart::Hook, "its hook fails", "it crashed");
    status.disabled_by = {{Family::V4, {}}, {Family::V6, {kOriginUser}}};
    EXPECT_EQ(health_of(status),
              (Health{HealthLevel::Impaired,
                      "DHCPv6 is disabled (dhcp-disable); its hook fails: it crashed"}));
    status.disabled_by[Family::V4] = {kOriginUser, kOriginRemote, kOriginRemote + 1};
    EXPECT_EQ(health_of(status), (Health{HealthLevel::Down,
                                         "DHCP is disabled (dhcp-disable); a partner has disabled "
                                         "DHCP"}));
}

TEST(Health, NamesTheCauseOfAnOutageBeforeTheDead) {
    ClusterStatus cluster{"z", {}, {}};
    for (const char* name : {"a", "b", "c"}) {
        cluster.members.push_back({{name, {}, 1, MemberState::Dead}, {}});
    }
    cluster.members.push_back({{"z", {}, 1, MemberState::Alive}, {}});
    const Trouble own[] = {{TroublePart::Database, HealthLevel::Down, "no database"}};
    EXPECT_EQ(
        health_of(cluster, own).why,
        "z: no database; a, b, c: they do not answer: they, their hosts or the network are down");
}

TEST(Health, OfAClusterIsThatOfWhoeverIsIll) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    EXPECT_EQ(health_of(frontend), Health{});
    frontend.members[1].state = MemberState::Suspect;
    EXPECT_EQ(health_of(frontend),
              (Health{HealthLevel::Impaired, "b: it has not answered lately"}));
    frontend.members[1].state = MemberState::Alive;
    frontend.service.disable(Family::V4, kOriginUser, MonotonicTime::never());
    EXPECT_EQ(health_of(frontend),
              (Health{HealthLevel::Impaired, "a: DHCP is disabled (dhcp-disable)"}));
}

TEST(Health, IsDownWhenNobodyAnswers) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    for (Member& member : frontend.members) {
        member.serving = false;
        member.report.database = true;
    }
    look_again(frontend);
    EXPECT_EQ(health_of(frontend).level, HealthLevel::Down);
    // The other side may serve well.
    frontend.members[0].report.database = false;
    frontend.members[1].state = MemberState::Dead;
    look_again(frontend);
    EXPECT_EQ(health_of(frontend).level, HealthLevel::Unreachable);
}

TEST(Health, IsNotDownWhenEveryFrontendMissesOneOfItsInterfaces) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    for (Member& member : frontend.members) {
        member.serving = false;
        member.report.database = member.report.serves_partly = true;
    }
    look_again(frontend);
    std::vector<Trouble> own{{TroublePart::Sockets, HealthLevel::Impaired, "it is deaf on eth1"}};
    EXPECT_EQ(health_of(*frontend.cluster(), own).level, HealthLevel::Impaired);
    for (Member& member : frontend.members) member.report.serves_partly = false;
    look_again(frontend);
    own = {{TroublePart::Sockets, HealthLevel::Down, "it is deaf everywhere"}};
    EXPECT_EQ(health_of(*frontend.cluster(), own).level, HealthLevel::Down);
}

TEST(Health, IsNotDownWithoutADatabaseWhileAnotherFrontendOnlyMissesAnInterface) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    for (Member& member : frontend.members) member.serving = false;
    frontend.members[0].report.database = false;
    frontend.members[1].report.database = true;
    frontend.members[1].report.serves_partly = true;
    look_again(frontend);
    const std::vector<Trouble> own{{TroublePart::Database, HealthLevel::Down, "it has no session"}};
    EXPECT_EQ(health_of(*frontend.cluster(), own).level, HealthLevel::Impaired);
}

TEST(Health, IsDownWhenOnlyAPassiveBackupIsLeft) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    HaRelationship config = frontend.relationships.front().config();
    config.mode = HaMode::PassiveBackup;
    config.own_name = "b";
    config.peers[1].role = HaRole::Backup;
    frontend.relationships = {Relationship(config, "b", frontend.now)};
    std::swap(frontend.members[0].name, frontend.members[1].name);
    look_again(frontend);
    ClusterStatus cluster = *frontend.cluster();
    cluster.self = "b";
    EXPECT_EQ(health_of(cluster, {}).level, HealthLevel::Down);
}

TEST(Health, MissesWhoHasLeftOnlyIfAListNamesIt) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    frontend.members[1].state = MemberState::Left;
    EXPECT_EQ(health_of(frontend), (Health{HealthLevel::Impaired, "b: it has been stopped"}));
    frontend.relationships = {Relationship(HaRelationship{}, "a", frontend.now)};
    for (Member& member : frontend.members) member.report.parts.clear();
    look_again(frontend);
    EXPECT_EQ(health_of(frontend), Health{});
}

TEST(Health, NamesARefusedServerEvenIfTheFrontendIsDown) {
    FrontendStatus status;
    status.failover.refusal = "it refuses db1";
    EXPECT_EQ(health_of(status), (Health{HealthLevel::Impaired, "it refuses db1"}));
    status.has_database = false;
    EXPECT_EQ(health_of(status),
              (Health{HealthLevel::Down, "it has no session with its database; it refuses db1"}));
}

TEST(Health, OfAMemberIsWhatItsTroublesSay) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    ClusterStatus cluster = *frontend.cluster();
    MemberStatus& other = cluster.members[1];
    const auto level = [&] { return health_of(troubles_of(other, cluster, {})).level; };
    other.troubles = {{TroublePart::Hook, HealthLevel::Impaired, "its hook fails"}};
    EXPECT_EQ(health_of(cluster, {}), (Health{HealthLevel::Impaired, "b: its hook fails"}));
    EXPECT_EQ(to_json(cluster, {})["members"][1]["troubles"][0]["part"], "hook");

    other.troubles = {{TroublePart::Database, HealthLevel::Down, "it has no session"}};
    EXPECT_EQ(level(), HealthLevel::Ok) << "it has said since then that it serves";
    other.member.serving = false;
    other.member.report.database = true;
    other.troubles = {{TroublePart::Sockets, HealthLevel::Impaired, "it is deaf on eth1"}};
    EXPECT_EQ(level(), HealthLevel::Impaired);
    other.troubles.clear();
    EXPECT_EQ(level(), HealthLevel::Down);
}

TEST(Health, OfAClusterNamesASplitOnce) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    ClusterStatus cluster = *frontend.cluster();
    const std::vector<Trouble> split{{TroublePart::Split, HealthLevel::Impaired, "two databases"}};
    cluster.members[1].troubles = split;
    EXPECT_EQ(health_of(cluster, split), (Health{HealthLevel::Impaired, "two databases"}));
}

TEST(Health, OfAClusterCountsThisFrontendsOwnMaintenance) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    frontend.members[0].report.parts[0].state = HaState::InMaintenance;
    EXPECT_EQ(health_of(frontend).why, "a: it is in maintenance, and others answer its clients");
}

TEST(ClusterStatus, WarnsWhileReleasesAreMixed) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    const auto shown = [&] { return to_json(*frontend.cluster(), {}); };
    for (Member& member : frontend.members) member.report.version = member_version("0.4.0", 18);
    EXPECT_FALSE(shown().contains("warnings"));
    frontend.members[1].report.version = member_version("0.1.0", 17);
    EXPECT_EQ(shown()["members"][1]["version"], "0.1.0");
    EXPECT_EQ(shown()["members"][1]["schema"], 17);
    EXPECT_EQ(shown()["health"], "OK");
    EXPECT_EQ(shown()["warnings"][0],
              "frontends run different releases: 0.1.0 (schema 17) on b; 0.4.0 (schema 18) on a; "
              "upgrade all of them before you use new features (docs/operate/upgrading.md)");
    frontend.members[1].state = MemberState::Left;
    EXPECT_FALSE(shown().contains("warnings"));
}

TEST(TroubleWatch, ReportsTheBeginningAndTheEndOfEachLastingTrouble) {
    TroubleWatch watch;
    const auto look = [&](int at, const std::vector<std::string>& texts) {
        std::vector<Trouble> troubles;
        troubles.reserve(texts.size());
        for (const std::string& text : texts) {
            troubles.push_back({TroublePart::Dns, HealthLevel::Impaired, text});
        }
        const TroubleWatch::News news = watch.look(troubles, MonotonicTime{} + seconds(at));
        std::string said;
        for (const Trouble& each : news.begun) said += "+" + each.text;
        for (const Trouble& each : news.ended) said += "-" + each.text;
        return said;
    };
    EXPECT_EQ(look(0, {"v4 has 1 update", "v6 has 1 update", "brief"}), "");
    EXPECT_EQ(look(2, {"v4 has 2 updates", "v6 has 1 update"}),
              "+v4 has 2 updates+v6 has 1 update");
    EXPECT_EQ(look(3, {"v4 has 3 updates"}), "-v6 has 1 update");
    EXPECT_EQ(look(4, {}), "-v4 has 3 updates");
}

TEST(SymptomWatch, CountsOnlySymptomsThatGoOnEvenIfItsCallerStalls) {
    SymptomWatch watch;
    const auto look = [&](int at, bool has_occurred) {
        return watch.persists(has_occurred, MonotonicTime{} + seconds(at));
    };
    for (int at = 0; at < 10; ++at) EXPECT_FALSE(look(at, at % 5 == 0));
    for (int at = 10; at <= 15; ++at) EXPECT_EQ(look(at, true), at == 15);
    EXPECT_TRUE(look(25, false));  // the reader has not yet found what came during the stall
    EXPECT_TRUE(look(26, true));
    for (int at = 27; at <= 30; ++at) EXPECT_EQ(look(at, false), at < 30);
    EXPECT_FALSE(look(31, true));
    EXPECT_FALSE(look(40, true));  // this may be the same burst
    EXPECT_TRUE(look(41, true));
}

}  // namespace
}  // namespace leasehold
