#include "control/service/health.h"

#include <gtest/gtest.h>

#include "control/service_switch.h"
#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

Health health_of(test::SmallFrontend& frontend) {
    return health_of(*frontend.cluster(), health_of(frontend.status()));
}

/// As gossip has it once it has told the others.
void look_again(test::SmallFrontend& frontend) {
    frontend.relationships.front().look(frontend.members, frontend.unanswered, true, frontend.now);
}

TEST(Health, OfAFrontendTellsWhoDisabledIt) {
    FrontendStatus status;
    EXPECT_EQ(health_of(status), Health{});
    status.trouble = "clients are not heard on eth1";
    EXPECT_EQ(health_of(status), (Health{HealthLevel::Impaired, status.trouble}));
    status.answers = false;
    EXPECT_EQ(health_of(status), (Health{HealthLevel::Down, status.trouble}));
    status.disabled_by = {kOriginUser, kOriginRemote, kOriginRemote + 1};
    EXPECT_EQ(health_of(status), (Health{HealthLevel::Down,
                                         "DHCP is disabled (dhcp-disable); a partner has disabled "
                                         "DHCP"}));
}

TEST(Health, OfAClusterIsThatOfWhoeverIsIll) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    EXPECT_EQ(health_of(frontend), Health{});
    frontend.members[1].state = MemberState::Suspect;
    EXPECT_EQ(health_of(frontend),
              (Health{HealthLevel::Impaired, "b: it has not answered lately"}));
    frontend.members[1].state = MemberState::Alive;
    frontend.service.disable(kOriginUser, MonotonicTime::never());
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

}  // namespace
}  // namespace leasehold
