#include "server/database/lease_checker.h"

#include <gtest/gtest.h>

#include "tests/server/lab.h"
#include "tests/server/lab6.h"
#include "tests/server/log_file.h"

namespace leasehold {
namespace {

/// A checker over a database in memory. Both families have their leases in subnet 1 at first.
struct CheckedTable {
    Lab lab;
    LogFile file;
    ConfigHolder config;
    LeaseChecker checker{config, file.log()};

    void add(LeaseKind kind, const Ip& address, std::uint32_t subnet_id,
             LeaseState state = LeaseState::Assigned) {
        Writes writes;
        Lease& lease = writes.claims.emplace_back().lease;
        lease.kind = kind;
        lease.address = address;
        lease.prefix_length = kind == LeaseKind::V4 ? 32 : kind == LeaseKind::Na ? 128 : 56;
        lease.subnet_id = subnet_id;
        lease.state = state;
        if (state != LeaseState::Declined) lease.owner = key_in(subnet_id, kind, address);
        lease.valid_lifetime = 1000;
        ASSERT_TRUE(lab.memory.commit({&writes, 1}));
    }
    static Bytes key_in(std::uint32_t subnet_id, LeaseKind kind, const Ip& address) {
        return owner_key(kind, subnet_id, 0, {ClientId::Kind::Duid, to_bytes(address.bytes())});
    }
    void check(Config values, LeaseChecks checks, DatabaseType type = DatabaseType::Memory) {
        values.lease_checks = checks;
        values.has_own_database = type == DatabaseType::Memory;
        config.publish(std::make_shared<const Config>(std::move(values)));
        ASSERT_TRUE(checker.step(lab.store));
    }
    /// The subnet of each row, by address; 0 for one that was deleted.
    std::vector<std::uint32_t> subnets() const {
        std::vector<std::uint32_t> ids;
        for (const Lease& row : lab.database->rows()) {
            ids.push_back(row.state == LeaseState::Released ? 0 : row.subnet_id);
        }
        return ids;
    }
    bool logged(std::string_view text) const { return file.text().find(text) != std::string::npos; }
};

using SubnetIds = std::vector<std::uint32_t>;

TEST(LeaseChecker, TreatsLeasesAsTheKeywordSays) {
    const std::tuple<LeaseChecks, SubnetIds, bool> cases[] = {
        {LeaseChecks::None, {1, 9, 2, 9}, false},
        {LeaseChecks::Warn, {1, 9, 2, 9}, true},
        {LeaseChecks::Fix, {1, 1, 1, 9}, true},
        {LeaseChecks::FixOrDelete, {1, 1, 1, 0}, false},
        {LeaseChecks::Delete, {1, 0, 0, 0}, false}};
    for (const auto& [checks, expected, warns] : cases) {
        CheckedTable table;
        table.add(LeaseKind::V4, ip("192.0.2.10"), 1);
        table.add(LeaseKind::V4, ip("192.0.2.11"), 9);
        table.add(LeaseKind::V4, ip("192.0.2.12"), 2);
        table.add(LeaseKind::V4, ip("203.0.113.1"), 9);
        table.check(small_config(), checks);
        EXPECT_EQ(table.subnets(), expected) << static_cast<int>(checks);
        EXPECT_EQ(table.logged("DHCPSRV_LEASE_SANITY_FAIL found"), warns) << table.file.text();
    }
}

TEST(LeaseChecker, MovesAddressesAndPrefixesWithTheirKeysAfterAReload) {
    CheckedTable table;
    table.add(LeaseKind::Na, ip("2001:db8:1::10"), 1);
    table.add(LeaseKind::Pd, ip("2001:db8:100:100::"), 1);
    Config config = small_config6();
    table.check(config, LeaseChecks::Fix);
    config.subnets.front().id = 7;
    table.check(config, LeaseChecks::Fix);
    EXPECT_EQ(table.subnets(), (SubnetIds{7, 7}));
    for (const Lease& row : table.lab.database->rows()) {
        EXPECT_EQ(row.owner, CheckedTable::key_in(7, row.kind, row.address));
    }
    EXPECT_TRUE(table.logged("DHCPSRV_LEASE_SANITY_FIXED moved 2 leases")) << table.file.text();
}

TEST(LeaseChecker, CorrectsTheKeysOfASubnetThatHasLeftItsSharedNetwork) {
    const std::tuple<Config, LeaseKind, Ip> leases[] = {
        {small_config(), LeaseKind::V4, ip("192.0.2.10")},
        {small_config6(), LeaseKind::Na, ip("2001:db8:1::10")},
        {small_config6(), LeaseKind::Pd, ip("2001:db8:100:100::")}};
    for (const auto& [config, kind, address] : leases) {
        for (const LeaseChecks checks : {LeaseChecks::None, LeaseChecks::Warn}) {
            CheckedTable table;
            Config shared = config;
            shared.shared_networks.push_back({"office", {1}});
            shared.subnets.front().network = 0;
            table.check(shared, checks);
            table.add(kind, address, 1);
            const LeaseMove into_network{address, table.lab.database->rows().at(0).write_id, 1,
                                         CheckedTable::key_in(77, kind, address)};
            ASSERT_EQ(table.lab.memory.move_leases({&into_network, 1}), 1U);
            table.check(config, checks);
            EXPECT_EQ(table.lab.database->rows().at(0).owner,
                      CheckedTable::key_in(1, kind, address));
        }
    }
}

TEST(LeaseChecker, KeepsWhatMayLieOutsideItsSubnetAndWhatIsDeclined) {
    CheckedTable table;
    table.add(LeaseKind::Na, ip("2001:db8:9::1"), 9, LeaseState::Declined);
    table.add(LeaseKind::Na, ip("2001:db8:100:100::5"), 1, LeaseState::Registered);
    table.add(LeaseKind::Pd, ip("2001:db8:900::"), 1);
    table.add(LeaseKind::Pd, ip("fd00:900::"), 9);
    table.check(small_config6(), LeaseChecks::Delete);
    EXPECT_EQ(table.subnets(), (SubnetIds{9, 1, 1, 0}));
}

TEST(LeaseChecker, DeletesNothingFromADatabaseThatOthersMayShare) {
    for (const DatabaseType type : {DatabaseType::Postgres, DatabaseType::Sqlite}) {
        CheckedTable table;
        table.add(LeaseKind::V4, ip("203.0.113.1"), 9);
        table.check(small_config(), LeaseChecks::FixOrDelete, type);
        EXPECT_EQ(table.subnets(), SubnetIds{9});
        EXPECT_TRUE(table.logged("203.0.113.1 has subnet id 9, but belongs to no subnet"));
        EXPECT_TRUE(table.logged("deletes nothing"));
    }
}

TEST(LeaseChecker, GoesOnAfterAnErrorAndReadsAgainOnlyForOtherSubnets) {
    CheckedTable table;
    for (unsigned i = 0; i < 4500; ++i) table.add(LeaseKind::V4, ip("10.0.0.0").plus(i), 9);
    Config config = small_config();
    table.check(config, LeaseChecks::Warn);
    EXPECT_EQ(table.file.text(), "");
    table.lab.store.fail_list = true;
    EXPECT_FALSE(table.checker.step(table.lab.store));
    table.lab.store.fail_list = false;
    EXPECT_TRUE(table.checker.step(table.lab.store));
    EXPECT_TRUE(table.logged("found 4500 leases")) << table.file.text();

    const std::size_t lists = table.lab.store.lists;
    config.decline_probation_s = 5;
    table.check(config, LeaseChecks::Warn);
    EXPECT_EQ(table.lab.store.lists, lists);
}

}  // namespace
}  // namespace leasehold
