// Leases are found by their device, and counted, whether the index knows them already or not.

#include <algorithm>
#include <thread>

#include "domain/configs.h"
#include "store/lease_table/sql_lease_index.h"
#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

constexpr CountedPool kPool{LeaseKind::V4, kSubnet, 0};

/// What became long enough ago to be counted.
LeaseCounts counted(Bed& bed, LeaseStore& store, const Configs& configs = {}) {
    bed.pass(kChangesOverlap + seconds(1));
    LeaseCounts counts;
    for (int turns = 0; turns < 100; ++turns) {
        const auto more = store.count_leases(counts, configs, {});
        EXPECT_TRUE(more) << more.error().message;
        EXPECT_EQ(counts.trouble, "");
        if (!more.value_or(false)) return counts;
    }
    ADD_FAILURE() << "there is always more to count";
    return counts;
}

std::vector<Ip> found(LeaseStore& store, LeaseKey::By by, Bytes value) {
    const auto page = store.list(
        {.subnet_id = {}, .range = {}, .state = {}, .key = LeaseKey{by, std::move(value)}}, {});
    EXPECT_TRUE(page) << page.error().message;
    std::vector<Ip> addresses;
    if (page) std::ranges::transform(page->rows, std::back_inserter(addresses), &Lease::address);
    return addresses;
}

std::vector<Ip> named(LeaseStore& store, std::string_view name) {
    return found(store, LeaseKey::By::Hostname, to_bytes(as_bytes(name)));
}

Lease named_wish(unsigned n, const std::string& name) {
    Lease lease = wish(n, address(n));
    lease.hostname = name;
    lease.client_id = {1, static_cast<std::uint8_t>(n)};
    return lease;
}

TEST_P(Contract, ADeviceIsFoundBeforeItIsIndexedAndAfterwards) {
    counted(*bed_, *store_);
    const Lease lease = taken(named_wish(1, "printer"));
    taken(named_wish(2, "phone"));
    for (const bool is_indexed : {false, true}) {
        if (is_indexed) counted(*bed_, *store_);
        SCOPED_TRACE(is_indexed);
        EXPECT_EQ(found(*store_, LeaseKey::By::HwAddress, lease.hwaddr), std::vector{address(1)});
        EXPECT_EQ(found(*store_, LeaseKey::By::ClientId, {1, 1}), std::vector{address(1)});
        EXPECT_EQ(named(*store_, "printer"), std::vector{address(1)});
        EXPECT_EQ(named(*store_, "scanner"), std::vector<Ip>());
    }
}

TEST_P(Contract, ARenewalWithAnotherNameIsFoundByItAtOnce) {
    const Lease before = taken(named_wish(1, "old"));
    counted(*bed_, *store_);
    const Lease renewed = taken(named_wish(1, "new"));
    EXPECT_EQ(named(*store_, "new"), std::vector{address(1)});
    EXPECT_EQ(named(*store_, "old"), std::vector<Ip>());
    EXPECT_NE(renewed.changed_at, renewed.expires_at - seconds(kLifetime)) << "it is no new lease";
    counted(*bed_, *store_);
    EXPECT_EQ(named(*store_, "new"), std::vector{address(1)});
}

TEST_P(Contract, LeasesAreCountedFromTheirBeginningToTheirEnd) {
    const Lease first = taken(1, address(1));
    const Lease second = taken(2, address(2));
    taken(3, address(3));
    EXPECT_EQ(counted(*bed_, *store_).pools[kPool], (LeaseCount{3, 0, 3, 0, 0}));
    commit(change(decline(*row_at(address(1)), 60)));
    commit(change(release(*row_at(address(2)))));
    taken(3, address(3));
    EXPECT_EQ(counted(*bed_, *store_).pools[kPool], (LeaseCount{1, 1, 3, 0, 0}));
    bed_->pass(seconds(std::int64_t{2} * kLifetime));
    taken(4, address(3));
    EXPECT_EQ(counted(*bed_, *store_).pools[kPool], (LeaseCount{1, 1, 4, 1, 0}))
        << "another client has the address, and nobody had reclaimed it";
    reclaim(1'000'000);
    const LeaseCounts counts = counted(*bed_, *store_);
    EXPECT_EQ(counts.of(LeaseKind::V4, kSubnet), (LeaseCount{1, 0, 4, 2, 1}));
    EXPECT_TRUE(counts.complete);
}

// Kea's hold-reclaimed-time of 0. Each frontend reclaims every 10 s, and one of them counts a
// little later.
TEST_P(Contract, ALeaseThatNobodyRemembersIsCountedToItsEnd) {
    taken(1, address(1));
    counted(*bed_, *store_);
    bed_->pass(seconds(std::int64_t{2} * kLifetime));
    EXPECT_EQ(reclaim(0), 1U);
    bed_->pass(kChangesOverlap);
    reclaim(0);
    EXPECT_EQ(counted(*bed_, *store_).pools[kPool], (LeaseCount{0, 0, 1, 1, 0}));
}

TEST_P(Contract, EachSubnetAndPoolIsCountedForItself) {
    for (unsigned n = 0; n < 7; ++n) {
        Lease lease = wish(n, address(n));
        lease.subnet_id = n % 2;
        lease.pool_id = n % 3;
        taken(lease);
    }
    const LeaseCounts counts = counted(*bed_, *store_);
    EXPECT_EQ(counts.of(LeaseKind::V4, 0).assigned, 4);
    EXPECT_EQ(counts.of(LeaseKind::V4, 1).assigned, 3);
    EXPECT_EQ(counts.of(LeaseKind::Na, 1), LeaseCount());
    EXPECT_EQ(counts.pools.at({LeaseKind::V4, 0, 0}).assigned, 2);
    EXPECT_EQ(counts.pools.at({LeaseKind::V4, 1, 2}).assigned, 1);
}

Configs with_pool(unsigned first, unsigned last) {
    Config config;
    Subnet subnet;
    subnet.id = kSubnet;
    subnet.pools.push_back({{address(first), address(last)}, 0, {}});
    config.subnets = {subnet};
    return {std::make_shared<const Config>(config), nullptr};
}

// Reserved addresses are often outside, and their leases must not fill the pool.
TEST_P(Contract, LeasesOutsideOfPoolsAreCountedForThemselves) {
    constexpr CountedPool kOutside{LeaseKind::V4, kSubnet, kOutsidePools};
    for (unsigned n = 0; n < 5; ++n) taken(n, address(n));
    LeaseCounts counts = counted(*bed_, *store_, with_pool(0, 2));
    EXPECT_EQ(counts.pools[kPool].assigned, 3);
    EXPECT_EQ(counts.pools[kOutside].assigned, 2);
    EXPECT_EQ(counts.of(LeaseKind::V4, kSubnet), (LeaseCount{5, 0, 5, 0, 0}));
    counts = counted(*bed_, *store_, with_pool(0, 3));
    EXPECT_EQ(counts.pools[kPool].assigned, 4) << "the pool has grown";
    EXPECT_EQ(counts.pools[kOutside].assigned, 1);
}

TEST_P(SqlContract, WhoDoesNotServeASubnetLeavesItsLeasesWhereTheyAreCounted) {
    for (unsigned n = 0; n < 5; ++n) taken(n, address(n));
    counted(*bed_, *store_, with_pool(0, 2));
    EXPECT_EQ(counted(*bed_, *store_).pools[kPool].assigned, 3);
}

TEST_P(SqlContract, ASearchReadsTheIndexOnceItIsComplete) {
    taken(named_wish(1, "printer"));
    EXPECT_EQ(named(*store_, "printer"), std::vector{address(1)}) << "without any index";
    counted(*bed_, *store_);
    bed_->sql("UPDATE lease_index SET hostname_hash = 0");
    EXPECT_EQ(named(*store_, "printer"), std::vector<Ip>());
    counted(*bed_, *store_);
    EXPECT_EQ(named(*store_, "printer"), std::vector{address(1)}) << "the walk mends it";
}

TEST_P(SqlContract, RowsThatPeopleDeleteAreCountedNoMore) {
    for (unsigned n = 0; n < 3; ++n) taken(n, address(n));
    EXPECT_EQ(counted(*bed_, *store_).pools[kPool].assigned, 3);
    bed_->sql("DELETE FROM lease");
    EXPECT_EQ(counted(*bed_, *store_).pools[kPool].assigned, 0);
    EXPECT_EQ(bed_->sql("SELECT address FROM lease_index").rows.size(), 0U);
}

/// MariaDB would wait a second at each try.
class LockedIndex : public SqlContract {};
INSTANTIATE_TEST_SUITE_P(, LockedIndex, ::testing::Values(BedKind::Postgres), bed_name);

TEST_P(LockedIndex, ALockedIndexIsReportedAndDoesNotStopASearch) {
    taken(named_wish(1, "printer"));
    LeaseCounts counts = counted(*bed_, *store_);
    const auto holder = bed_->session();
    ASSERT_TRUE(holder->begin());
    ASSERT_TRUE(holder->run_raw("LOCK TABLE lease_index"));
    for (int turn = 0; turn < 2; ++turn) ASSERT_TRUE(store_->count_leases(counts, {}, {}));
    EXPECT_NE(counts.trouble.find("holds a lock on lease_index"), std::string::npos);
    EXPECT_EQ(named(*store_, "printer"), std::vector{address(1)});
    holder->rollback();
    ASSERT_TRUE(store_->count_leases(counts, {}, {}));
    EXPECT_EQ(counts.trouble, "");
}

// One call of reclaim() looks at 32,768 rows.
TEST(ReclaimAll, ReachesTheEndOfATableThatHousekeepingTakesInParts) {
    const auto bed = make_bed(BedKind::Sqlite);
    bed->sql(
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 40000) INSERT "
        "INTO lease SELECT CAST(printf('%04X', i) AS blob), 4, 32, 1, 0, 0, NULL, x'', x'', 0, "
        "3600, "
        "0, CASE WHEN i > 39990 THEN 0 ELSE 9223372036854775807 END, 0, '', 0, 0, x'', x'', '', i "
        "FROM n");
    EXPECT_EQ(bed->store()->reclaim({}, 100, 0), 0U);
    EXPECT_EQ(bed->store()->reclaim_all(4, 0), 4U);
    EXPECT_EQ(bed->store()->reclaim_all(100, 0), 6U);
}

class LargeIndex : public SqlContract {
  protected:
    static constexpr std::int64_t kRows = 2500;

    void SetUp() override {
        SqlContract::SetUp();
        take(0, kRows);
    }
    void take(unsigned first, unsigned end) {
        for (unsigned n = first; n < end; n += kBatchMax) {
            std::vector<Writes> batch;
            for (unsigned i = n; i < std::min<unsigned>(n + kBatchMax, end); ++i) {
                batch.push_back(claim(i, address(i)));
            }
            commit(batch);
        }
        bed_->pass(seconds(1000));
    }
};

TEST_P(LargeIndex, LeasesOfBeforeTheUpgradeAreCountedInSmallParts) {
    LeaseCounts counts;
    ASSERT_EQ(store_->count_leases(counts, {}, {}), true);
    EXPECT_FALSE(counts.complete);
    EXPECT_LT(counts.pools[kPool].assigned, kRows);
    EXPECT_EQ(counted(*bed_, *store_).pools[kPool].assigned, kRows);
}

TEST_P(LargeIndex, ARecountCorrectsTheIndexAndTheCounts) {
    const auto session = bed_->session();
    const auto recount = [&] {
        const auto done = SqlLeaseIndex(*session).recount();
        EXPECT_TRUE(done) << done.error().message;
        return done.value_or(Recounted());
    };
    EXPECT_EQ(recount().leases_corrected, std::size_t{kRows}) << "nobody has counted yet";
    LeaseCounts counts;
    const auto read = [&] {
        EXPECT_TRUE(store_->count_leases(counts, {}, seconds(3600)));
        return counts.pools[kPool];
    };
    EXPECT_EQ(read().assigned, kRows);
    EXPECT_TRUE(counts.complete);
    bed_->sql("UPDATE lease_count SET assigned = 7, declined = 3");
    ASSERT_TRUE(store_->commit(std::vector{change(release(*row_at(address(2400))))}));
    const Recounted done = recount();
    EXPECT_EQ(done.leases, std::size_t{kRows});
    EXPECT_EQ(done.leases_corrected, 1U);
    EXPECT_EQ(done.pools_corrected, 1U);
    EXPECT_EQ(read(), (LeaseCount{kRows - 1, 0, kRows, 0, 0}));
}

// Such are also leases whose commit took long: their changed_at had passed by then.
TEST_P(LargeIndex, WhatPeopleChangeIsSeenInLargerParts) {
    LeaseCounts counts = counted(*bed_, *store_);
    bed_->sql("DELETE FROM lease");
    ASSERT_TRUE(store_->count_leases(counts, {}, {}));
    EXPECT_EQ(counts.pools[kPool].assigned, 0);
}

// A million of them would take more memory and time than a frontend has.
TEST_P(LargeIndex, LeasesThatAreGoneAreForgottenInParts) {
    take(kRows, 3 * kRows);
    LeaseCounts counts = counted(*bed_, *store_);
    ASSERT_EQ(counts.pools[kPool].assigned, 3 * kRows);
    bed_->sql("DELETE FROM lease");
    for (const std::int64_t left : {4500, 1500, 0}) {
        ASSERT_TRUE(store_->count_leases(counts, {}, {}));
        EXPECT_EQ(counts.pools[kPool].assigned, left);
    }
}

TEST_P(SqlContract, OfTwoThatCountAtOnceEachLeaseIsCountedOnce) {
    counted(*bed_, *store_);
    const auto other = bed_->store();
    for (unsigned round = 0; round < 5; ++round) {
        for (unsigned n = 0; n < 20; ++n) taken(n + 20 * round, address(n + 20 * round));
        bed_->pass(kChangesOverlap + seconds(1));
        const auto count = [](LeaseStore& store) {
            LeaseCounts counts;
            for (int turn = 0; turn < 3; ++turn) (void)store.count_leases(counts, {}, {});
        };
        std::thread beside([&] { count(*other); });
        count(*store_);
        beside.join();
    }
    EXPECT_EQ(counted(*bed_, *store_).pools[kPool], (LeaseCount{100, 0, 100, 0, 0}));
}

TEST_P(SqlContract, WhoStandsInForASilentOneGoesOnWithoutAPause) {
    counted(*bed_, *store_);
    const auto other = bed_->store();
    LeaseCounts counts;
    bed_->pass(seconds(30));
    for (unsigned n = 1; n <= 3; ++n) {
        taken(n, address(n));
        bed_->pass(kChangesOverlap + seconds(1));
        ASSERT_TRUE(other->count_leases(counts, {}, seconds(20)));
        EXPECT_EQ(counts.pools[kPool].assigned, n);
    }
}

TEST_P(SqlContract, WhoIsPatientLeavesItToTheOthersAndHearsTheirCounts) {
    taken(1, address(1));
    counted(*bed_, *store_);
    taken(2, address(2));
    bed_->pass(kChangesOverlap + seconds(1));
    LeaseCounts counts;
    const auto other = bed_->store();
    EXPECT_EQ(other->count_leases(counts, {}, seconds(3600)), false);
    EXPECT_EQ(counts.pools[kPool].assigned, 1);
    ASSERT_TRUE(store_->count_leases(counts, {}, {}));
    LeaseCounts theirs = counts;
    theirs.own_version = 0;
    EXPECT_EQ(other->count_leases(theirs, {}, seconds(3600)), false);
    EXPECT_EQ(theirs.pools[kPool].assigned, 2);
}

// A standby took over that had not heard of the last lease, and others went on counting there.
TEST_P(SqlContract, CountsThatTheDatabaseHasLostAreForgotten) {
    taken(1, address(1));
    taken(2, address(2));
    LeaseCounts counts = counted(*bed_, *store_);
    ASSERT_EQ(counts.pools[kPool].assigned, 2);
    bed_->sql("UPDATE lease_count SET assigned = 1");
    const auto other = bed_->store();
    LeaseCounts theirs;
    for (int turn = 0; turn < 25; ++turn) {
        ASSERT_TRUE(other->count_leases(theirs, {}, {}));
        ASSERT_TRUE(store_->count_leases(counts, {}, seconds(3600)));
    }
    EXPECT_EQ(counts.pools[kPool].assigned, 1);
}

INSTANTIATE_TEST_SUITE_P(, LargeIndex,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
