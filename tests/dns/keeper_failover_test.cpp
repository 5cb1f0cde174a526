// The keeper when a failover of the database loses its latest commits.

#include "tests/dns/keeper_bed.h"

namespace leasehold {
namespace {

const std::string kOld = "old.example.org", kLost = "lost.example.org", kNew = "new.example.org";

class KeeperFailover : public KeeperBed, public testing::TestWithParam<Family> {
  protected:
    KeeperFailover() { epoch = 1; }

    /// The standby gets no commits from here on.
    void lag() {
        leases_ = database.rows();
        records_ = database.dns().list(family, DnsRows::All, {}, kDnsKeysMax).value();
    }
    /// Puts the leases and records back as they were at lag(), and starts the next epoch.
    void fail_over() {
        database.clear();
        database.overwrite(leases_);
        DnsChanges lost, kept{records_};
        const auto records = database.dns().list(family, DnsRows::All, {}, kDnsKeysMax).value();
        for (const DnsRecord& record : records) lost.erase.push_back(record.id);
        const DutyClaim standby{"standby", "test", 1};
        ASSERT_TRUE(database.duties().take_duty(standby, {}));
        ASSERT_TRUE(database.dns().write(standby, lost).value());
        ASSERT_TRUE(database.dns().write(standby, kept).value());
        ++epoch;
    }
    /// The keepers die with the primary, and a new one starts afterwards.
    void replace_keepers() {
        for (Frontend& one : frontends) one.frozen = true;
        start(family);
    }
    /// The first lease loses its name during the lag, and the second gets another one.
    void lose_a_removal_and_a_rename() {
        const Lease expiring = give(first, 1, kOld);
        give(second, 2, "two.example.org");
        run();
        lag();
        end(expiring, LeaseState::ExpiredReclaimed);
        give(second, 2, kLost);
        run();
        ASSERT_EQ(resolve(kOld), "");
        ASSERT_EQ(resolve(kLost), second.text());
        fail_over();
        give(second, 2, kNew);
    }
    void expect_names_of_the_leases() {
        EXPECT_EQ(resolve(kOld), first.text());
        EXPECT_EQ(pointer(first), kOld);
        EXPECT_EQ(resolve(kNew), second.text());
        EXPECT_EQ(pointer(second), kNew);
    }

    const Family family = GetParam();
    const Ip first = address(1, family), second = address(2, family);

  private:
    std::vector<Lease> leases_;
    std::vector<DnsRecord> records_;
};

INSTANTIATE_TEST_SUITE_P(Both, KeeperFailover, testing::Values(Family::V4, Family::V6));

TEST_P(KeeperFailover, MendsDnsFromItsMemoryWithoutReadingTheZones) {
    lookup.allows_transfers = false;
    lose_a_removal_and_a_rename();
    run();
    expect_names_of_the_leases();
    EXPECT_EQ(server.names.size(), 4U);
}

TEST_P(KeeperFailover, MendsDnsFromItsMemoryThroughKeaDhcpDdns) {
    zones.reset();
    reload();
    lose_a_removal_and_a_rename();
    run(seconds(2));
    expect_names_of_the_leases();
    EXPECT_EQ(server.names.size(), 4U);
}

TEST_P(KeeperFailover, KeepsItsMemoryWhileTheDatabaseIsAway) {
    lookup.allows_transfers = false;
    lose_a_removal_and_a_rename();
    for (Frontend& one : frontends) one.store.down = true;
    run(seconds(1800));
    for (Frontend& one : frontends) one.store.down = false;
    run(seconds(20));
    EXPECT_EQ(server.names.size(), 4U);
    expect_names_of_the_leases();
}

TEST_P(KeeperFailover, AKeeperThatStartsAfterwardsChecksTheZones) {
    const Ip outside = address(5000, family);
    server.put("static.example.org", DnsType::A, to_bytes(address(9).bytes()));
    server.change({true, true, false, "foreign.example.org", outside, Bytes(35, 7), 600});
    lose_a_removal_and_a_rename();
    replace_keepers();
    run(seconds(20));
    expect_names_of_the_leases();
    EXPECT_FALSE(server.names.contains(kLost));
    EXPECT_EQ(resolve("static.example.org"), address(9).text());
    EXPECT_EQ(resolve("foreign.example.org"), outside.text());
    EXPECT_EQ(events[DnsEvent::Checked], 1U);
    replace_keepers();
    run(seconds(30));
    EXPECT_EQ(events[DnsEvent::Checked], 1U);
}

TEST_P(KeeperFailover, AKeeperThatDiesDuringARemovalLeavesTheNameFree) {
    lag();
    const Lease lost = give(first, 1, kLost);
    run();
    for (Frontend& one : frontends) {
        one.sender.on_send = [&](const std::string&) {
            one.sender.cut_off = resolve(kLost).empty();
        };
    }
    end(lost);
    run();
    ASSERT_EQ(resolve(kLost), "");
    fail_over();
    replace_keepers();
    give(second, 2, kLost);
    run(seconds(20));
    EXPECT_EQ(resolve(kLost), second.text());
}

TEST_P(KeeperFailover, AKeeperThatStartsAfterwardsSendsKeaDhcpDdnsAllNames) {
    zones.reset();
    reload();
    constexpr unsigned kOthers = 600;
    for (unsigned i = 3; i < 3 + kOthers; ++i) {
        give(address(i, family), i, "pc" + std::to_string(i) + ".example.org");
    }
    run(seconds(10));
    lose_a_removal_and_a_rename();
    server.names.clear();
    replace_keepers();
    run(seconds(30));
    expect_names_of_the_leases();
    EXPECT_EQ(server.names.size(), 4 + 2 * kOthers);
}

TEST_P(KeeperFailover, RepeatsTheCheckUntilTheServerAnswersEvenIfTheDutyPasses) {
    lose_a_removal_and_a_rename();
    network.away = {kServer};
    replace_keepers();
    run(seconds(25));
    EXPECT_GE(events[DnsEvent::CheckFailed], 2U);
    EXPECT_EQ(events[DnsEvent::Checked], 0U);
    network.away.clear();
    replace_keepers();
    run(seconds(20));
    expect_names_of_the_leases();
    EXPECT_EQ(server.names.size(), 4U);
}

TEST_P(KeeperFailover, LeavesOrphansAloneWithoutAFailover) {
    server.change({true, true, true, kLost, first, Bytes(35, 7), 600});
    run(seconds(10));
    replace_keepers();
    run(seconds(30));
    EXPECT_EQ(resolve(kLost), first.text());
    EXPECT_EQ(events[DnsEvent::Checked], 0U);
}

TEST_P(KeeperFailover, SendsNothingForOldRecordsThatAreRight) {
    give(first, 1, kOld);
    run(kSentUpdatesKept + seconds(5));
    const std::size_t before = network.messages;
    ++epoch;
    run(seconds(10));
    EXPECT_EQ(events[DnsEvent::Checked], 2U);
    EXPECT_EQ(network.messages, before);
}

}  // namespace
}  // namespace leasehold
