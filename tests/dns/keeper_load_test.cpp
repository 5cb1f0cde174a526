// The keeper's work, counted in rows and messages, must grow about linearly with its backlog.

#include "tests/dns/keeper_bed.h"
#include "tests/support/soak.h"

namespace leasehold {
namespace {

class KeeperLoad : public KeeperBed, public testing::Test {
  protected:
    KeeperLoad() { frontends[1].frozen = true; }

    void share_one_name(ConflictMode mode) {
        const unsigned clients = test::is_soak() ? 10'000 : 500;
        // The walk and the scan read at a limited rate, which only large tables reach.
        const unsigned rows_per_client = test::is_soak() ? 450 : 300;
        rules.conflict_mode = mode;
        reload();
        for (unsigned i = 1; i <= clients; ++i) give(address(i), i, "phone.example.org");
        const Duration limit = milliseconds(60L * clients);
        EXPECT_LT(drain(limit), limit);
        EXPECT_EQ(server.node("phone.example.org")[DnsType::A].data.size(), 1U);
        EXPECT_LE(network.messages, 3 * clients);
        EXPECT_LT(store.rows_read, rows_per_client * clients);
        database.clear();
        run(seconds(6 + clients / 1000));
        EXPECT_LT(drain(limit), limit);
        EXPECT_TRUE(is_clean());
        EXPECT_LE(network.messages, 7 * clients);
        EXPECT_LT(store.rows_read, 2 * rows_per_client * clients);
    }

    static std::string name_of(unsigned i) { return "pc" + std::to_string(i) + ".example.org"; }

    void delay_datagrams(Duration extra) {
        network.after = [after = network.after, extra](Duration delay,
                                                       std::function<void()> action) {
            after(delay + extra, std::move(action));
        };
    }

    WatchedStore& store = frontends[0].store;
};

TEST_F(KeeperLoad, AnIdleKeeperOnlyPolls) {
    give(address(1), 1, "pc.example.org");
    run();
    store.calls = store.writes = network.messages = 0;
    run(seconds(100));
    EXPECT_LT(store.calls, 1200U);
    EXPECT_EQ(store.writes + network.messages, 0U);
}

TEST_F(KeeperLoad, DrainsABacklog) {
    const unsigned clients = test::is_soak() ? 100'000 : 10'000;
    for (unsigned i = 1; i <= clients; ++i)
        give(address(i), i, "pc" + std::to_string(i) + ".example.org");
    EXPECT_LT(drain(seconds(100)), milliseconds(clients / 2));
    EXPECT_EQ(server.names.size(), 2 * clients);
    EXPECT_EQ(network.messages, 2 * clients);
    EXPECT_LT(store.rows_read, 30 * clients);
    EXPECT_LT(store.writes, clients / 20);
}

TEST_F(KeeperLoad, DrainsABacklogOnASlowDatabase) {
    constexpr unsigned kClients = 2000;
    call_time = milliseconds(100);
    for (unsigned i = 1; i <= kClients; ++i)
        give(address(i), i, "pc" + std::to_string(i) + ".example.org");
    run(seconds(30));
    EXPECT_EQ(server.names.size(), 2 * kClients);
    EXPECT_EQ(network.messages, 2 * kClients);
}

TEST_F(KeeperLoad, ASilentServerCostsNoDutyOnASlowDatabase) {
    call_time = milliseconds(400);
    add_zone("dead.org", {{kOtherServer}});
    zones->timeout = seconds(5);
    network.away.insert(kOtherServer);
    reload();
    give(address(1), 1, "pc.dead.org");
    run(seconds(10));
    give(address(2), 2, "pc.example.org");
    run(seconds(15));
    EXPECT_EQ(resolve("pc.example.org"), address(2).text());
    EXPECT_EQ(events[DnsEvent::DutyLost], 0U);
}

TEST_F(KeeperLoad, ChangedLeasesGoBeforeTheUpdatesThatAFailoverRepeats) {
    epoch = 1;
    constexpr unsigned kLeases = 4000;
    std::vector<Lease> leases;
    for (unsigned i = 1; i <= kLeases; ++i) leases.push_back(give(address(i), i, name_of(i)));
    run(seconds(10));
    delay_datagrams(milliseconds(20));
    ++epoch;
    run(seconds(4));

    give(address(kLeases + 1), kLeases + 1, name_of(0));
    for (unsigned i = 400; i <= kLeases; i += 400) end(leases.at(i - 1));
    run(seconds(3));
    EXPECT_EQ(resolve(name_of(0)), address(kLeases + 1).text());
    for (unsigned i = 400; i <= kLeases; i += 400) EXPECT_EQ(resolve(name_of(i)), "") << i;
    EXPECT_GT(database.dns().list(Family::V4, DnsRows::Pending, {}, 1000).value().size(), 500U);
    run(seconds(15));
    EXPECT_EQ(server.names.size(), 2 * (kLeases + 1 - 10));
}

TEST_F(KeeperLoad, AfterAFailoverANewNameWaitsOnlyForTheEarlierNamesOfItsAddress) {
    constexpr unsigned kLeases = 4000, kEarlierNames = 5, kWaitOfOneUpdate = 300;
    epoch = 1;
    for (unsigned i = 2; i <= kLeases; ++i) give(address(i), i, name_of(i));
    for (unsigned i = 1; i <= kEarlierNames; ++i) {
        give(address(1), 1, name_of(kLeases + i));
        run(seconds(3));
    }
    delay_datagrams(milliseconds(50));
    ++epoch;
    run(seconds(4));

    give(address(1), 1, name_of(1));
    const auto added_before = events[DnsEvent::Added];
    for (unsigned step = 0; step < 600 && pointer(address(1)) != name_of(1); ++step) {
        run(milliseconds(100));
    }
    EXPECT_EQ(pointer(address(1)), name_of(1));
    EXPECT_LT(events[DnsEvent::Added] - added_before, 2 * (kEarlierNames + 1) * kWaitOfOneUpdate);
}

TEST_F(KeeperLoad, AnOrphanIsRemovedWhileNewLeasesOverloadTheServer) {
    give(address(1), 1, "orphan.example.org");
    run(seconds(30));
    ASSERT_EQ(resolve("orphan.example.org"), address(1).text());
    delay_datagrams(milliseconds(100));
    database.clear();

    // The server takes the names of about 80 leases each second.
    unsigned last = 1;
    for (unsigned second = 0; second < 30; ++second) {
        for (const unsigned until = 500 + 100 * second; last < until;) {
            ++last;
            give(address(last), last, name_of(last));
        }
        run();
    }
    EXPECT_EQ(resolve("orphan.example.org"), "");
    EXPECT_EQ(pointer(address(1)), "");
    EXPECT_GT(database.dns().list(Family::V4, DnsRows::Pending, {}, 1000).value().size(), 500U);
}

TEST_F(KeeperLoad, ASlowServerGetsNamesInTheirOrder) {
    constexpr unsigned kClients = 1500, kOldest = 600;
    run(seconds(3));
    delay_datagrams(milliseconds(100));
    for (unsigned i = 1; i <= kClients; ++i) give(address(i), i, name_of(i));
    run(seconds(12));
    for (unsigned i = 1; i <= kOldest; ++i) ASSERT_EQ(resolve(name_of(i)), address(i).text());
    EXPECT_EQ(resolve(name_of(kClients)), "");
    store.rows_read = network.messages = 0;
    run(seconds(2));
    EXPECT_LT(store.rows_read, 8 * network.messages);
}

TEST_F(KeeperLoad, OneServersOutcomesGiveTheBacklogNoShareOfAnother) {
    const DnsZone fast{"fast.org", {{kServer}}}, slow{"slow.org", {{kOtherServer}}};
    const DnsEvents no_events;
    TargetHealth health(no_events);
    const DnsJobs jobs(frontends[0].sender, health);
    TurnRoom room(jobs);
    BacklogShare share;
    for (unsigned i = 0; i < 20; ++i) share.count_outcome(fast);
    EXPECT_FALSE(share.reserve(&slow, room));
    EXPECT_TRUE(share.reserve(&fast, room));
    EXPECT_FALSE(share.reserve(&fast, room));
}

TEST_F(KeeperLoad, KeepsTheLimitOnKeysWithManyServers) {
    constexpr unsigned kZones = 40, kClients = 4000;
    const auto zone = [](unsigned i) { return "zone" + std::to_string(i % kZones) + ".org"; };
    for (unsigned i = 0; i < kZones; ++i) add_zone(zone(i), {{kOtherServer.plus(i)}});
    reload();
    for (unsigned i = 1; i <= kClients; ++i)
        give(address(i), i, "pc" + std::to_string(i) + "." + zone(i));
    EXPECT_LT(drain(seconds(30)), seconds(5));
    EXPECT_EQ(server.names.size(), 2 * kClients);
}

TEST_F(KeeperLoad, ManyClientsLoseOneName) { share_one_name(ConflictMode::CheckWithDhcid); }

TEST_F(KeeperLoad, ManyClientsLoseOneNameWithoutDhcids) {
    share_one_name(ConflictMode::NoCheckWithoutDhcid);
}

TEST_F(KeeperLoad, ManyClientsTakeOneName) { share_one_name(ConflictMode::NoCheckWithDhcid); }

}  // namespace
}  // namespace leasehold
