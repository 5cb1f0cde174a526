// The keeper when DNS servers, the database or other frontends fail.

#include "tests/dns/keeper_bed.h"

namespace leasehold {
namespace {

class KeeperFaults : public KeeperBed, public testing::Test {
  protected:
    static std::string name(unsigned number, const std::string& zone = "example.org") {
        return "pc" + std::to_string(number) + "." + zone;
    }
    Lease come(unsigned number, const std::string& zone = "example.org") {
        return give(address(number), number, name(number, zone));
    }
    bool is_in_dns(unsigned number, const std::string& zone = "example.org") const {
        return resolve(name(number, zone)) == address(number).text() &&
               pointer(address(number)) == name(number, zone);
    }
    void check_that_outage_is_contained(const std::function<void(bool)>& set_failing) {
        add_zone("dead.org", {{kOtherServer}});
        reload();
        set_failing(true);
        for (unsigned i = 100; i < 700; ++i) come(i, "dead.org");
        for (unsigned i = 1; i < 40; ++i) {
            come(i);
            run();
            EXPECT_TRUE(is_in_dns(i)) << i;
        }
        EXPECT_EQ(events[DnsEvent::TargetFailed], 1U);
        EXPECT_LT(network.messages_to[kOtherServer], 200U);
        EXPECT_NE(row(address(699)).error.find(kOtherServer.text()), std::string::npos);
        set_failing(false);
        EXPECT_LT(drain(seconds(30)), seconds(8));
        for (unsigned i = 100; i < 700; ++i) EXPECT_TRUE(is_in_dns(i, "dead.org")) << i;
        EXPECT_EQ(row(address(699)).error, "");
        EXPECT_EQ(events[DnsEvent::TargetRecovered], 1U);
    }

    Frontend& holder = frontends.front();
};

TEST_F(KeeperFaults, TriesServersInTurnAndReturnsToTheFirst) {
    add_zone("example.org", {{kOtherServer}, {kServer}});
    reload();
    network.away = {kOtherServer};
    come(1);
    run(seconds(5));
    EXPECT_TRUE(is_in_dns(1));
    come(2);
    run();
    EXPECT_TRUE(is_in_dns(2));
    network.away.clear();
    run(seconds(60));
    come(3);
    run();
    EXPECT_EQ(events[DnsEvent::TargetRecovered], 1U);
}

TEST_F(KeeperFaults, RetriesAZonesOnlyServerSoonEvenIfItIsASpareElsewhere) {
    add_zone("example.org", {{kServer}, {kOtherServer}});
    reload();
    network.away = {kServer};
    come(1);
    run(seconds(4));
    network.away.clear();
    run(seconds(4));
    EXPECT_TRUE(is_in_dns(1));
}

TEST_F(KeeperFaults, ADeadServerDelaysNoOtherZone) {
    check_that_outage_is_contained(
        [&](bool fails) { network.away = fails ? std::set{kOtherServer} : std::set<Ip>(); });
}

TEST_F(KeeperFaults, ARefusingZoneDelaysNoOther) {
    check_that_outage_is_contained(
        [&](bool fails) { server.refused_zones = {fails ? "dead.org" : ""}; });
}

TEST_F(KeeperFaults, ARefusedNameDoesNotStopItsZone) {
    server.refused_names = {name(1)};
    come(1);
    come(2);
    run();
    EXPECT_TRUE(is_in_dns(2));
    EXPECT_EQ(row(address(1)).forward, DnsState::Refused);
    run(seconds(310));
    EXPECT_EQ(events[DnsEvent::Refused], 1U);
    EXPECT_EQ(events[DnsEvent::TargetFailed], 0U);
    server.refused_names.clear();
    run(seconds(310));
    EXPECT_TRUE(is_in_dns(1));
}

TEST_F(KeeperFaults, ANameThatKnotDeniesDoesNotStopItsZone) {
    network.denied_name = name(1);
    come(1);
    run(seconds(45));
    EXPECT_EQ(row(address(1)).forward, DnsState::Refused);
    EXPECT_TRUE(server.names.empty());
    network.denied_name = reverse_name(address(2));
    come(2);
    Lease pointer_only = come(3);
    pointer_only.fqdn_forward = false;
    change(pointer_only);
    run();
    EXPECT_EQ(row(address(2)).reverse, DnsState::Refused);
    EXPECT_EQ(pointer(address(3)), name(3));
    EXPECT_EQ(events[DnsEvent::TargetFailed] + events[DnsEvent::SteppedDown], 0U);
}

TEST_F(KeeperFaults, DoesNotBlameANameIfItsZoneHasJustRecovered) {
    server.refused_zones = {"example.org"};
    holder.sender.on_answer = [&] { server.refused_zones.clear(); };
    come(1);
    run();
    EXPECT_TRUE(is_in_dns(1));
}

TEST_F(KeeperFaults, RetriesARefusedRemoval) {
    const Lease lease = come(1);
    run();
    server.refused_names = {name(1)};
    end(lease);
    run();
    EXPECT_EQ(row(address(1)).forward, DnsState::Stuck);
    server.refused_names.clear();
    run(seconds(310));
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperFaults, ANameThatGetsServfailDoesNotStopItsZone) {
    server.failing_names = {name(1)};
    come(1);
    run(seconds(5));
    come(2);
    run(seconds(10));
    EXPECT_TRUE(is_in_dns(2));
    EXPECT_EQ(row(address(1)).forward, DnsState::Refused);
    come(3);
    run();
    EXPECT_TRUE(is_in_dns(3));
}

TEST_F(KeeperFaults, DoesNotBlameANameForServfailAfterAFailedPrerequisite) {
    come(1);
    run();
    server.failing_names = {name(1)};
    give(address(2), 1, name(1));
    run(seconds(20));
    server.failing_names.clear();
    run(seconds(5));
    EXPECT_EQ(resolve(name(1)), address(2).text());
}

TEST_F(KeeperFaults, ForgetsAPointerThatNeverHadAZone) {
    zones->reverse.erase("in-addr.arpa");
    reload();
    const Lease lease = come(1, "unknown.org");
    run();
    end(lease);
    run();
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperFaults, ForgetsAPointerWithoutAZoneWhoseLeaseEndsDuringAnOutage) {
    zones->reverse = {{"192.in-addr.arpa", {"192.in-addr.arpa", {{kServer}}}}};
    reload();
    network.away = {kServer};
    const Lease v4 = come(1), v6 = give(address(2, Family::V6), 2, name(2));
    run(seconds(5));
    end(v4);
    end(v6);
    run(seconds(5));
    network.away.clear();
    run(seconds(10));
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperFaults, RemovesARecordThatAnEarlierKeeperAddedWithABorrowedDhcid) {
    const Bytes borrowed(35, 7);
    server.put(name(1), DnsType::A, to_bytes(address(1).bytes()));
    server.put(name(1), DnsType::Dhcid, borrowed);
    const Lease lease = come(1);
    run();
    DnsRecord reported = row(address(1));
    ASSERT_EQ(reported.forward, DnsState::Conflict);
    reported.dhcid = borrowed;
    ASSERT_TRUE(database.dns().request({&reported, 1}));
    run();
    end(lease);
    run();
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperFaults, HardlyPollsAnIdleClusterButSendsAndRetriesAsUsual) {
    WatchedStore& store = frontends.front().store;
    store.tells_quiet = true;
    run(seconds(10));
    const std::size_t before = store.calls;
    run(seconds(60));
    EXPECT_LT(store.calls - before, 60U);
    come(1);
    run(milliseconds(700));
    EXPECT_EQ(resolve(name(1)), address(1).text());

    run(seconds(30));
    server.silent_zones = {"example.org"};
    come(2);
    run(seconds(5));
    server.silent_zones.clear();
    EXPECT_LT(drain(seconds(60)), seconds(6));
}

TEST_F(KeeperFaults, WalksThePagesOfAnIdleClusterAtTheUsualPace) {
    WatchedStore& store = frontends.front().store;
    for (unsigned client = 1; client <= 1001; ++client) come(client);
    run(seconds(30));
    store.tells_quiet = true;
    run(seconds(15));  // into the long pause between two rounds
    store.walked_pages = 0;
    for (unsigned i = 0; i < 120 && store.walked_pages == 0; ++i) run();
    run();
    EXPECT_EQ(store.walked_pages, 2U);
}

TEST_F(KeeperFaults, ASilentZoneDoesNotStopTheOtherZonesOfItsServer) {
    add_zone("a.org", {{kServer}});
    reload();
    server.silent_zones = {"a.org"};
    come(1, "a.org");
    run(seconds(5));
    come(2);
    run(seconds(15));
    EXPECT_TRUE(is_in_dns(2));
    for (unsigned client = 3; client < 9; ++client) {
        come(client);
        run();
        EXPECT_TRUE(is_in_dns(client)) << client;
    }
}

TEST_F(KeeperFaults, KeepsARemovalWhileItsZoneIsNotConfigured) {
    add_zone("new.org", {{kServer}});
    reload();
    const Lease lease = come(1, "new.org");
    run();
    zones->forward.erase("new.org");
    reload();
    end(lease);
    run();
    EXPECT_EQ(row(address(1)).forward, DnsState::Stuck);
    add_zone("new.org", {{kServer}});
    reload();
    run();
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperFaults, RestoresAPointerThatALateRemovalTakesAlong) {
    give(address(1), 1, name(1));
    run();
    server.refused_names = {reverse_name(address(1))};
    end(database.rows().at(0));
    run();
    server.refused_names.clear();
    give(address(1), 2, name(1));
    run(seconds(320));
    EXPECT_EQ(pointer(address(1)), name(1));
    EXPECT_EQ(row(address(1)).reverse, DnsState::Present);
}

TEST_F(KeeperFaults, ResendsInTheConfiguredConflictMode) {
    rules.conflict_mode = ConflictMode::NoCheckWithDhcid;
    reload();
    come(1);
    run();
    server.names.erase(name(1));
    server.put(name(1), DnsType::A, to_bytes(address(9).bytes()));
    rules.conflict_mode = ConflictMode::CheckWithDhcid;
    rules.ttl = 60;
    reload();
    run();
    EXPECT_EQ(resolve(name(1)), address(9).text());
    EXPECT_EQ(row(address(1)).forward, DnsState::Conflict);
}

TEST_F(KeeperFaults, UsesAZoneThatAReloadAdds) {
    come(1, "new.org");
    run(seconds(20));
    EXPECT_EQ(events[DnsEvent::NoZone], 1U);
    EXPECT_EQ(pointer(address(1)), "");
    add_zone("new.org", {{kServer}});
    reload();
    run();
    EXPECT_TRUE(is_in_dns(1, "new.org"));
}

TEST_F(KeeperFaults, AddsThePointerOnceForwardUpdatesAreOff) {
    come(1, "new.org");
    run();
    zones->forward.clear();
    reload();
    run();
    EXPECT_EQ(pointer(address(1)), name(1, "new.org"));
}

TEST_F(KeeperFaults, UsesAKeyThatAReloadCorrects) {
    network.key_name = "right";
    come(1);
    run(seconds(10));
    EXPECT_NE(row(address(1)).error.find("key"), std::string::npos);
    const DnsServer keyed{kServer, 53, TsigKey{"right"}};
    zones->forward["example.org"].servers = zones->reverse["in-addr.arpa"].servers = {keyed};
    reload();
    run();
    EXPECT_TRUE(is_in_dns(1));
}

TEST_F(KeeperFaults, WaitsForKeaDhcpDdns) {
    zones.reset();
    reload();
    network.away = {DhcpDdnsClient().server_address};
    come(1);
    run(seconds(10));
    EXPECT_EQ(events[DnsEvent::TargetFailed], 1U);
    network.away.clear();
    run(seconds(2));
    EXPECT_TRUE(is_in_dns(1));
}

TEST_F(KeeperFaults, AnotherFrontendTakesOverFromADeadHolder) {
    start(Family::V4);
    const Lease old = come(1);
    run();
    holder.frozen = true;
    end(old);
    come(2);
    run(seconds(8));
    EXPECT_FALSE(is_in_dns(2));
    run(seconds(4));
    EXPECT_TRUE(is_in_dns(2));
    EXPECT_EQ(resolve(name(1)), "");
}

TEST_F(KeeperFaults, AnotherFrontendTakesOverAtOnceFromAHolderThatResigns) {
    const Frontend& heir = start(Family::V4);
    run();
    holder.keeper.resign(holder.store.all());
    holder.frozen = true;
    run(seconds(2));
    EXPECT_TRUE(heir.keeper.holds_duty());
}

TEST_F(KeeperFaults, UndoesTheStaleUpdateOfAFrozenHolder) {
    start(Family::V4);
    holder.sender.cut_off = true;
    const Lease lease = come(1);
    run();
    holder.frozen = true;
    end(lease);
    run(milliseconds(15'100));  // between two polls of the new holder
    ASSERT_TRUE(is_clean());
    holder.frozen = holder.sender.cut_off = false;
    run(milliseconds(2));
    ASSERT_EQ(resolve(name(1)), address(1).text());
    run();
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperFaults, StepsDownIfItReachesNoServer) {
    start(Family::V4);
    holder.sender.cut_off = true;
    come(1);
    run(seconds(40));
    EXPECT_EQ(events[DnsEvent::SteppedDown], 1U);
    EXPECT_TRUE(is_in_dns(1));
}

TEST_F(KeeperFaults, OffersTheDutyEverMoreRarelyIfNobodyWithAKeyTakesIt) {
    holder.keeper.set_lack("a key");
    come(1);
    run(seconds(100));
    EXPECT_EQ(events[DnsEvent::SteppedDown], 3U);
    EXPECT_TRUE(is_in_dns(1));
}

TEST_F(KeeperFaults, OnlyAZoneWhoseKeyIsAwaitedWaitsForIt) {
    add_zone("secure.org", {{kServer, 53, std::nullopt, std::make_shared<GssServer>()}});
    reload();
    holder.sender.awaits_gss_keys = true;
    for (unsigned i = 100; i < 700; ++i) come(i, "secure.org");
    come(1);
    run();
    EXPECT_TRUE(is_in_dns(1));
    EXPECT_EQ(resolve(name(100, "secure.org")), "");
    holder.sender.awaits_gss_keys = false;
    run(seconds(5));
    EXPECT_TRUE(is_in_dns(699, "secure.org"));
    EXPECT_EQ(events[DnsEvent::TargetFailed], 0U);
}

TEST_F(KeeperFaults, StepsDownIfItMayRenewTheDutyButNotWriteRecords) {
    start(Family::V4);
    holder.store.may_write_records = false;
    come(1);
    run(seconds(5));
    EXPECT_EQ(holder.keeper.lasting_store_error(), "");
    run(seconds(10));
    EXPECT_EQ(holder.keeper.lasting_store_error(), "permission denied");
    run(seconds(15));
    EXPECT_EQ(events[DnsEvent::SteppedDown], 1U);
    EXPECT_TRUE(is_in_dns(1));
    run(seconds(6));  // a successor that is refused too has reported that by now
    EXPECT_EQ(holder.keeper.lasting_store_error(), "permission denied");
    run(seconds(9));
    EXPECT_EQ(holder.keeper.lasting_store_error(), "");
}

TEST_F(KeeperFaults, BecomesMorePatientUntilAnUpdateSucceeds) {
    network.away = {kServer};
    come(1);
    run(seconds(200));
    EXPECT_EQ(events[DnsEvent::SteppedDown], 2U);
    EXPECT_EQ(events[DnsEvent::TargetFailed], 1U);
    network.away.clear();
    run(seconds(10));
    network.away = {kServer};
    come(2);
    run(seconds(40));
    EXPECT_EQ(events[DnsEvent::SteppedDown], 3U);
}

TEST_F(KeeperFaults, StopsSendingWithoutTheDatabase) {
    network.away = {kServer};
    come(1);
    run();
    holder.store.down = true;
    run(seconds(7));
    const std::size_t messages = network.messages, calls = holder.store.calls;
    network.away.clear();
    run(seconds(20));
    EXPECT_EQ(network.messages, messages);
    EXPECT_LT(holder.store.calls - calls, 50U);
    holder.store.down = false;
    run(seconds(6));
    EXPECT_TRUE(is_in_dns(1));
}

/// A client moves, and then leaves. Returns the number of store calls.
std::size_t move_and_leave(std::size_t failing_call, bool fails_after_acting) {
    KeeperBed bed;
    bed.frontends[1].frozen = true;
    WatchedStore& store = bed.frontends[0].store;
    store.failing_call = failing_call;
    store.fails_after_acting = fails_after_acting;
    const Lease older = bed.give(bed.address(1), 1, "pc.example.org");
    bed.run(milliseconds(300));
    const Lease newer = bed.give(bed.address(2), 1, "pc.example.org");
    bed.run(seconds(3));
    EXPECT_EQ(bed.resolve("pc.example.org"), newer.address.text());
    bed.end(newer);
    bed.run(seconds(3));
    EXPECT_EQ(bed.resolve("pc.example.org"), older.address.text());
    bed.end(older);
    bed.run(seconds(3));
    EXPECT_TRUE(bed.is_clean());
    EXPECT_EQ(bed.events[DnsEvent::StoreFailed], failing_call == 0 ? 0U : 1U);
    return store.calls;
}

TEST(KeeperStore, SurvivesAnErrorAtEveryCall) {
    const std::size_t calls = move_and_leave(0, false);
    for (std::size_t call = 1; call <= calls; ++call) {
        SCOPED_TRACE(call);
        move_and_leave(call, false);
        move_and_leave(call, true);
    }
}

}  // namespace
}  // namespace leasehold
