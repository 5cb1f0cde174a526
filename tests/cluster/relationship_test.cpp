#include "cluster/relationship.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>

namespace leasehold {
namespace {

using Names = std::vector<std::string>;

bool has(const std::string& text, std::string_view words) {
    return text.find(words) != std::string::npos;
}

HaRelationship configured(HaMode mode, const std::vector<std::pair<std::string, HaRole>>& peers) {
    HaRelationship config;
    config.mode = mode;
    for (const auto& [name, role] : peers) {
        HaPeer& peer = config.peers.emplace_back();
        peer.name = name;
        peer.role = role;
    }
    return config;
}

HaRelationship pair(HaMode mode) {
    return configured(
        mode, {{"server1", HaRole::Primary},
               {"server2", mode == HaMode::LoadBalancing ? HaRole::Secondary : HaRole::Standby}});
}

/// Frontends that hear each other at once.
class Cluster {
  public:
    Cluster(const HaRelationship& config, const Names& names) {
        for (const std::string& name : names) {
            HaRelationship own = config;
            own.own_name = name;
            members_.push_back({name, {}, 1, MemberState::Alive, true});
            relationships_.emplace_back(own, name, now_);
        }
        settle();
    }

    void settle() {
        for (int round = 0; round < 4; ++round) {
            for (std::size_t i = 0; i < members_.size(); ++i) {
                // Who is gone looks at nothing.
                if (is_gone(members_[i].state)) continue;
                relationships_[i].look(members_, unanswered_, settled, now_);
                members_[i].report.parts = {relationships_[i].part()};
            }
        }
    }
    void is(std::string_view name, MemberState state) {
        member(name).state = state;
        settle();
    }
    void serves(std::string_view name, bool serving) {
        member(name).serving = serving;
        settle();
    }
    void misses_an_interface(std::string_view name) {
        member(name).report.serves_partly = true;
        serves(name, false);
    }
    void is_stuck(std::string_view name) {
        member(name).report.database = true;
        serves(name, false);
    }
    bool others_serve(const std::string& name) const {
        return leasehold::others_serve(name, members_);
    }
    /// It has been started anew.
    void restarts(std::string_view name) {
        Member& one = member(name);
        one.incarnation += 5'000'000;
        relationships_[static_cast<std::size_t>(&one - members_.data())] =
            Relationship(at(name).config(), std::string(name), now_);
        settle();
    }
    void unanswered(const std::string& partner, std::size_t waiting) {
        unanswered_[partner] = {waiting, waiting, waiting};
        settle();
    }
    Relationship& at(std::string_view name) {
        return relationships_[static_cast<std::size_t>(&member(name) - members_.data())];
    }
    HaState state(std::string_view name) { return at(name).state(); }
    Names scopes(std::string_view name) { return at(name).scopes_of(name); }
    /// How many answer a client of that bucket that has not waited.
    std::size_t answers(std::uint8_t bucket) {
        std::size_t count = 0;
        for (std::size_t i = 0; i < members_.size(); ++i) {
            if (is_gone(members_[i].state)) continue;
            if (relationships_[i].election().answers(bucket, {})) ++count;
        }
        return count;
    }
    bool one_answers_each() {
        std::array<std::uint8_t, kBuckets> buckets{};
        std::iota(buckets.begin(), buckets.end(), std::uint8_t{0});
        return std::ranges::all_of(buckets, [&](std::uint8_t b) { return answers(b) == 1; });
    }

    bool settled = true;

  private:
    static bool is_gone(MemberState state) { return state != MemberState::Alive; }
    Member& member(std::string_view name) {
        return *std::ranges::find(members_, name, &Member::name);
    }

    MonotonicTime now_{seconds(1000).us};
    std::vector<Member> members_;
    std::vector<Relationship> relationships_;
    UnansweredCounts unanswered_;
};

TEST(Relationship, GoesFromWaitingByReadyToLoadBalancing) {
    HaRelationship config = pair(HaMode::LoadBalancing);
    config.own_name = "server1";
    Relationship one(config, "server1", MonotonicTime{});
    std::vector<Member> members{{"server1", {}, 1, MemberState::Alive, true}};
    one.look(members, {}, false, MonotonicTime{});
    EXPECT_EQ(one.state(), HaState::Waiting);
    EXPECT_FALSE(one.election().answers(0, seconds(65535)));
    members.push_back({"server2", {}, 1, MemberState::Alive, true});
    members[1].report.parts = {{one.id(), name_hash("server2"), HaState::LoadBalancing}};
    one.look(members, {}, true, MonotonicTime{5});
    EXPECT_EQ(one.state(), HaState::LoadBalancing);
    EXPECT_EQ(one.since(), MonotonicTime{5});
    EXPECT_EQ(one.reason(), "\"server2\" is there");
    Names ids;
    for (const HaNews& news : one.take_news()) ids.emplace_back(news.id);
    EXPECT_EQ(ids, (Names{"HA_STATE_TRANSITION", "HA_STATE_TRANSITION", "HA_LOCAL_DHCP_ENABLE"}));
}

TEST(Relationship, AFrontendThatMissesAnInterfaceAnswersAfterAllOthers) {
    for (const HaRelationship& config :
         {HaRelationship{}, pair(HaMode::LoadBalancing), pair(HaMode::HotStandby)}) {
        Cluster cluster(config, {"server1", "server2"});
        const Election& election = cluster.at("server1").election();
        const Duration delay = election.max_ack_delay();
        cluster.serves("server1", false);
        EXPECT_FALSE(election.answers(0, delay)) << "it has no database";
        cluster.misses_an_interface("server1");
        EXPECT_TRUE(cluster.one_answers_each());
        EXPECT_FALSE(election.answers(0, delay - seconds(1)));
        EXPECT_TRUE(election.answers(0, delay));
    }
}

TEST(Relationship, AFrontendThatMissesAnInterfaceTakesTheClientsOfOneThatGivesNoLeases) {
    for (const HaRelationship& config :
         {HaRelationship{}, pair(HaMode::LoadBalancing), pair(HaMode::HotStandby)}) {
        Cluster cluster(config, {"server1", "server2"});
        cluster.is_stuck("server1");
        cluster.serves("server2", false);
        EXPECT_FALSE(cluster.scopes("server1").empty()) << "it may serve renewals in an outage";
        EXPECT_FALSE(cluster.others_serve("server1"));
        cluster.misses_an_interface("server2");
        EXPECT_TRUE(cluster.others_serve("server1"));
        EXPECT_TRUE(cluster.one_answers_each());
        EXPECT_EQ(cluster.at("server2").election().size(), 1U);
        EXPECT_TRUE(cluster.at("server2").election().answers(0, {}));
    }
}

TEST(Relationship, BesideAnOldReleaseAnyFrontendWithADatabaseMayBeGivingLeases) {
    std::vector<Member> members{{"cut-off", {}, 1}, {"partial", {}, 1}, {"third", {}, 1}};
    members[1].report.database = true;
    for (Member& member : members) member.report.version = "0.4.0";
    EXPECT_FALSE(others_serve("cut-off", members));
    // The third may have passed the report on, and dropped its flag.
    members[2].report.version = "0.1.0+17";
    EXPECT_TRUE(others_serve("cut-off", members));
    members[1].report.database = false;
    EXPECT_FALSE(others_serve("cut-off", members));
}

// kea-dhcp4 and kea-dhcp6 may have one database.
TEST(Relationship, HasNoPlaceForWhoServesAnotherFamily) {
    const HaRelationship all;
    Relationship v4(all, "four", MonotonicTime{});
    Relationship v6(all, "six", MonotonicTime{}, Family::V6);
    std::vector<Member> members{{"earlier release", {}, 1, MemberState::Alive, true},
                                {"four", {}, 1, MemberState::Alive, true},
                                {"six", {}, 1, MemberState::Alive, true}};
    members[1].report.parts = {v4.part()};
    members[2].report.parts = {v6.part()};
    v4.look(members, {}, true, MonotonicTime{});
    v6.look(members, {}, true, MonotonicTime{});
    EXPECT_EQ(v4.election().size(), 2U);
    EXPECT_EQ(v6.election().size(), 1U);
    EXPECT_TRUE(v6.election().answers(0, {}));
}

TEST(Relationship, DividesClientsAsKeaDoes) {
    Cluster cluster(pair(HaMode::LoadBalancing), {"server1", "server2"});
    EXPECT_TRUE(cluster.one_answers_each());
    EXPECT_TRUE(cluster.at("server1").election().answers(4, {}));
    EXPECT_TRUE(cluster.at("server2").election().answers(5, {}));
    EXPECT_EQ(cluster.scopes("server1"), (Names{"server1"}));
    EXPECT_EQ(cluster.scopes("server2"), (Names{"server2"}));
}

// max-unacked-clients 10: the eleventh client that waits decides.
TEST(Relationship, TakesOverAfterMoreThanMaxUnackedClients) {
    for (const HaMode mode : {HaMode::LoadBalancing, HaMode::HotStandby}) {
        Cluster cluster(pair(mode), {"server1", "server2"});
        const HaState normal = cluster.state("server2");
        cluster.is("server1", MemberState::Suspect);
        cluster.is("server1", MemberState::Dead);
        cluster.unanswered("server1", 10);
        EXPECT_EQ(cluster.state("server2"), normal);
        EXPECT_FALSE(cluster.at("server2").election().answers(0, {}));
        EXPECT_TRUE(cluster.at("server2").election().is_held(0));
        cluster.unanswered("server1", 11);
        EXPECT_EQ(cluster.state("server2"), HaState::PartnerDown);
        EXPECT_TRUE(cluster.one_answers_each());
        EXPECT_EQ(cluster.scopes("server2").front(), "server1");
        // It is back: everything is as it was.
        cluster.is("server1", MemberState::Alive);
        EXPECT_EQ(cluster.state("server2"), normal);
        EXPECT_TRUE(cluster.one_answers_each());
        EXPECT_EQ(cluster.scopes("server1"), Names{"server1"});
    }
}

TEST(Relationship, TakesOverAtOnceWithoutMaxUnackedClients) {
    HaRelationship config = pair(HaMode::HotStandby);
    config.max_unacked_clients = 0;
    Cluster cluster(config, {"server1", "server2"});
    EXPECT_EQ(cluster.scopes("server2"), Names{});
    cluster.is("server1", MemberState::Suspect);
    EXPECT_EQ(cluster.state("server2"), HaState::HotStandby);
    cluster.is("server1", MemberState::Dead);
    EXPECT_EQ(cluster.state("server2"), HaState::PartnerDown);
    EXPECT_EQ(cluster.scopes("server2"), (Names{"server1"}));
}

// The standby has no clients, so that none of them could tell that it is gone.
TEST(Relationship, APrimaryNeedsNoClientsToSeeItsStandbyGone) {
    Cluster cluster(pair(HaMode::HotStandby), {"server1", "server2"});
    cluster.is("server2", MemberState::Dead);
    EXPECT_EQ(cluster.state("server1"), HaState::PartnerDown);
}

TEST(Relationship, TakesNobodysClientsWithoutAutoFailover) {
    HaRelationship config = pair(HaMode::LoadBalancing);
    config.max_unacked_clients = 0;
    for (HaPeer& peer : config.peers) peer.auto_failover = false;
    Cluster cluster(config, {"server1", "server2"});
    cluster.is("server1", MemberState::Dead);
    EXPECT_EQ(cluster.state("server2"), HaState::LoadBalancing);
    EXPECT_EQ(cluster.scopes("server2"), (Names{"server2"}));
    // Until somebody says so.
    EXPECT_EQ(cluster.at("server2").take_scopes({"server1", "server2"}).result, 0);
    cluster.settle();
    EXPECT_TRUE(cluster.one_answers_each());
}

TEST(Relationship, WhoLeavesOrLosesItsDatabaseHasHeirsAtOnce) {
    Cluster cluster(pair(HaMode::LoadBalancing), {"server1", "server2"});
    cluster.serves("server1", false);
    EXPECT_EQ(cluster.state("server2"), HaState::PartnerDown);
    EXPECT_EQ(cluster.at("server2").reason(), "\"server1\" does not serve");
    EXPECT_TRUE(cluster.at("server2").election().answers(0, {}));
    EXPECT_FALSE(cluster.at("server1").election().answers(0, {}));
    cluster.serves("server1", true);
    cluster.is("server1", MemberState::Left);
    EXPECT_EQ(cluster.state("server2"), HaState::PartnerDown);
    EXPECT_TRUE(cluster.one_answers_each());
}

TEST(Relationship, FiveShareAndNoListNeedsToNameThem) {
    Cluster cluster(pair(HaMode::LoadBalancing), {"server1", "server2", "x3", "x4", "x5"});
    EXPECT_TRUE(cluster.one_answers_each());
    EXPECT_EQ(cluster.state("x4"), HaState::LoadBalancing);
    EXPECT_FALSE(cluster.scopes("x4").empty());
    cluster.is("x4", MemberState::Left);
    EXPECT_TRUE(cluster.one_answers_each());
    EXPECT_EQ(cluster.state("server2"), HaState::LoadBalancing);
}

TEST(Relationship, BackupsAnswerWhenOrderedAlone) {
    const HaRelationship config = configured(
        HaMode::PassiveBackup, {{"server1", HaRole::Primary}, {"server2", HaRole::Backup}});
    Cluster cluster(config, {"server1", "server2"});
    EXPECT_EQ(cluster.state("server1"), HaState::PassiveBackup);
    EXPECT_EQ(cluster.state("server2"), HaState::Backup);
    EXPECT_TRUE(cluster.one_answers_each());
    cluster.is("server1", MemberState::Dead);
    EXPECT_EQ(cluster.answers(0), 0U);
    EXPECT_FALSE(cluster.at("server2").election().answers(0, seconds(65535)));
    EXPECT_EQ(cluster.at("server2").take_scopes({"server1"}),
              (HaAnswer{0, "New HA scopes configured."}));
    cluster.settle();
    EXPECT_TRUE(cluster.one_answers_each());
    EXPECT_EQ(cluster.scopes("server2"), (Names{"server1"}));
    const HaAnswer refused = cluster.at("server2").take_scopes({"server2"});
    EXPECT_EQ(refused.result, 1);
    EXPECT_TRUE(has(refused.text, "'scopes' may name server1"));
}

TEST(Relationship, APartnerRestsForAsLongAsItIsTold) {
    Cluster cluster(pair(HaMode::LoadBalancing), {"server1", "server2"});
    EXPECT_EQ(cluster.at("server1").maintain("").result, 0);
    cluster.settle();
    EXPECT_EQ(cluster.state("server1"), HaState::PartnerInMaintenance);
    EXPECT_EQ(cluster.state("server2"), HaState::InMaintenance);
    EXPECT_TRUE(cluster.one_answers_each());
    EXPECT_EQ(cluster.scopes("server1"), (Names{"server1", "server2"}));
    EXPECT_EQ(cluster.at("server1").end_maintenance().result, 0);
    cluster.settle();
    EXPECT_EQ(cluster.state("server2"), HaState::LoadBalancing);
    EXPECT_EQ(cluster.at("server1").end_maintenance().result, 1);
    // It is shut down, and comes back as if nothing had been.
    cluster.at("server1").maintain("server2");
    cluster.settle();
    cluster.is("server2", MemberState::Left);
    EXPECT_EQ(cluster.state("server1"), HaState::PartnerDown);
    cluster.is("server2", MemberState::Alive);
    EXPECT_EQ(cluster.state("server1"), HaState::LoadBalancing);
    EXPECT_EQ(cluster.state("server2"), HaState::LoadBalancing);
    // Who told it to rest dies: its clients are not left alone.
    cluster.at("server1").maintain("server2");
    cluster.settle();
    cluster.is("server1", MemberState::Dead);
    EXPECT_NE(cluster.state("server2"), HaState::InMaintenance);
}

TEST(Relationship, NobodyRestsForOneThatDoesNotServe) {
    Cluster cluster(pair(HaMode::LoadBalancing), {"server1", "server2"});
    cluster.at("server1").maintain("server2");
    cluster.settle();
    cluster.serves("server1", false);
    EXPECT_EQ(cluster.state("server2"), HaState::PartnerDown);
    EXPECT_TRUE(cluster.at("server2").election().answers(0, {}));
    EXPECT_EQ(cluster.at("server1").end_maintenance().result, 0);
    cluster.settle();
    EXPECT_EQ(cluster.at("server1").maintain("server2").result, 1) << "it would answer nobody";
}

TEST(Relationship, MaintenanceEndsWithTheLifeOfThePartner) {
    Cluster cluster(pair(HaMode::LoadBalancing), {"server1", "server2"});
    cluster.at("server1").maintain("server2");
    cluster.settle();
    cluster.restarts("server2");
    EXPECT_EQ(cluster.state("server1"), HaState::LoadBalancing);
    EXPECT_EQ(cluster.state("server2"), HaState::LoadBalancing);
}

TEST(Relationship, MaintainsOneAtATimeAndNoBackup) {
    HaRelationship config = configured(HaMode::LoadBalancing, {{"server1", HaRole::Primary},
                                                               {"server2", HaRole::Secondary},
                                                               {"server3", HaRole::Secondary},
                                                               {"spare", HaRole::Backup}});
    Cluster cluster(config, {"server1", "server2", "server3", "spare"});
    EXPECT_EQ(cluster.at("server1").maintain("server2").result, 0);
    cluster.settle();
    EXPECT_TRUE(has(cluster.at("server1").maintain("server3").text, "one at a time"));
    EXPECT_TRUE(has(cluster.at("server1").maintain("spare").text, "is a backup"));
}

TEST(Relationship, WithoutAutoFailoverNobodyIsTakenOverWhoLeftOrWasNeverThere) {
    HaRelationship config = pair(HaMode::HotStandby);
    for (HaPeer& peer : config.peers) peer.auto_failover = false;
    Cluster cluster(config, {"server1", "server2"});
    cluster.is("server1", MemberState::Left);
    EXPECT_EQ(cluster.state("server2"), HaState::HotStandby);
    EXPECT_FALSE(cluster.at("server2").election().answers(0, {}));
    Cluster alone(config, {"server2"});
    EXPECT_EQ(alone.state("server2"), HaState::HotStandby);
    EXPECT_FALSE(alone.at("server2").election().answers(0, {}));
    // Until somebody says so.
    EXPECT_EQ(alone.at("server2").maintain("server1").result, 0);
    alone.settle();
    EXPECT_EQ(alone.state("server2"), HaState::PartnerDown);
    EXPECT_TRUE(alone.at("server2").election().answers(0, {}));
}

TEST(Relationship, AnOrderIsANewElection) {
    Cluster cluster(pair(HaMode::LoadBalancing), {"server1", "server2"});
    const std::uint64_t before = cluster.at("server1").elections();
    cluster.settle();
    EXPECT_EQ(cluster.at("server1").elections(), before);
    cluster.at("server1").take_scopes({});
    cluster.settle();
    EXPECT_GT(cluster.at("server1").elections(), before);
}

TEST(Relationship, NeverDoAllRest) {
    Cluster cluster(pair(HaMode::LoadBalancing), {"server1", "server2", "x3"});
    cluster.at("server1").maintain("server2");
    cluster.at("server2").maintain("x3");
    cluster.at("x3").maintain("server1");
    cluster.settle();
    EXPECT_TRUE(cluster.one_answers_each());
    Cluster other(pair(HaMode::LoadBalancing), {"server1", "server2"});
    EXPECT_EQ(other.at("server1").be_maintained(true).result, 0);
    other.settle();
    EXPECT_EQ(other.state("server1"), HaState::InMaintenance);
    EXPECT_EQ(other.at("server2").be_maintained(true).result, 1001);
    other.is("server2", MemberState::Left);
    EXPECT_EQ(other.state("server1"), HaState::PartnerDown);
}

TEST(Relationship, AsksWhichOfSeveralPartnersIsMeant) {
    Cluster cluster(pair(HaMode::LoadBalancing), {"server1", "server2", "x3"});
    const HaAnswer answer = cluster.at("server1").maintain("");
    EXPECT_EQ(answer.result, 1);
    EXPECT_TRUE(has(answer.text, "server2, x3"));
    EXPECT_TRUE(has(cluster.at("server1").maintain("nobody").text, "server2, x3"));
    cluster.is("x3", MemberState::Left);
    EXPECT_TRUE(has(cluster.at("server1").maintain("x3").text, "offline for maintenance"));
}

TEST(Relationship, WaitsFromTheStartUntilHaContinue) {
    HaRelationship config = pair(HaMode::LoadBalancing);
    config.pauses = {{HaState::Waiting, HaPause::Once}};
    Cluster cluster(config, {"server1", "server2"});
    EXPECT_EQ(cluster.state("server1"), HaState::Waiting);
    EXPECT_EQ(cluster.answers(0), 0U);
    for (const char* name : {"server1", "server2"}) cluster.at(name).resume();
    cluster.settle();
    EXPECT_EQ(cluster.state("server1"), HaState::LoadBalancing);
    EXPECT_TRUE(cluster.one_answers_each());
}

TEST(Relationship, StaysInAStateUntilHaContinue) {
    HaRelationship config = pair(HaMode::LoadBalancing);
    config.pauses = {{HaState::Waiting, HaPause::Never}, {HaState::Ready, HaPause::Once}};
    Cluster cluster(config, {"server1", "server2"});
    EXPECT_EQ(cluster.state("server1"), HaState::Ready);
    EXPECT_EQ(cluster.at("server1").resume().text, "HA state machine continues.");
    cluster.settle();
    EXPECT_EQ(cluster.state("server1"), HaState::PartnerDown);
    EXPECT_TRUE(cluster.one_answers_each());
    cluster.at("server2").resume();
    cluster.settle();
    EXPECT_EQ(cluster.state("server1"), HaState::LoadBalancing);
    EXPECT_EQ(cluster.at("server1").resume().text, "HA state machine is not paused.");
    EXPECT_EQ(cluster.at("server1").reset(MonotonicTime{}).text, "HA state machine reset.");
    EXPECT_EQ(cluster.state("server1"), HaState::Waiting);
    cluster.settle();
    EXPECT_EQ(cluster.state("server1"), HaState::LoadBalancing);
}

// Without `high-availability` a suspect's clients are answered at once.
TEST(Relationship, WithoutPeersAllShare) {
    Cluster cluster({}, {"a", "b", "c"});
    EXPECT_TRUE(cluster.one_answers_each());
    EXPECT_EQ(cluster.scopes("b"), (Names{"b"}));
    cluster.is("a", MemberState::Suspect);
    EXPECT_TRUE(cluster.one_answers_each());
    Cluster alone({}, {"a"});
    EXPECT_EQ(alone.state("a"), HaState::LoadBalancing);
    EXPECT_EQ(alone.at("a").reason(), "it has no partner");
    EXPECT_TRUE(alone.one_answers_each());
}

// One server is the primary of a relationship and the standby of another.
TEST(Relationship, OneServerHasAPartInSeveral) {
    HaRelationship first = pair(HaMode::HotStandby), second = first;
    second.peers[0].name = "server3";
    second.peers[1].name = "server1";
    first.own_name = second.own_name = "server1";
    Relationship primary(first, "server1", MonotonicTime{}),
        standby(second, "server1", MonotonicTime{});
    std::vector<Member> members;
    for (const char* name : {"server1", "server2", "server3"}) {
        members.push_back({name, {}, 1, MemberState::Alive, true});
    }
    members[1].report.parts = {{primary.id(), name_hash("server2"), HaState::HotStandby}};
    members[2].report.parts = {{standby.id(), name_hash("server3"), HaState::HotStandby}};
    for (Relationship* each : {&primary, &standby}) each->look(members, {}, true, MonotonicTime{});
    EXPECT_TRUE(primary.election().answers(1, {}));
    EXPECT_FALSE(standby.election().answers(1, {}));
    members[2].state = MemberState::Left;
    for (Relationship* each : {&primary, &standby}) each->look(members, {}, true, MonotonicTime{});
    EXPECT_TRUE(standby.election().answers(1, {}));
    EXPECT_EQ(standby.state(), HaState::PartnerDown);
    EXPECT_EQ(primary.state(), HaState::HotStandby);
}

}  // namespace
}  // namespace leasehold
