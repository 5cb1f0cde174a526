#include "server/database/housekeeping.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/server/lab.h"
#include "tests/server/lab6.h"
#include "tests/server/log_file.h"
#include "tests/store/bed.h"

namespace leasehold {
namespace {

/// Housekeeping of one frontend over the lab's database.
struct House {
    Lab lab;
    Log log = silent_log();
    bool away = false;
    MonotonicTime now;
    ConfigHolder config6;
    SharedPoolView view6{Family::V6};
    SharedValue<LeaseCounts> counts;
    Housekeeping work{
        ReconnectingStore(
            [this]() -> Result<Stores> {
                if (away) return fail("connection refused");
                return Stores{std::make_unique<MemoryLeaseStore>(lab.database, Random(7))};
            },
            {}, "housekeeping", log),
        {{lab.config, lab.view, lab.cluster}, {config6, view6, lab.cluster}},
        counts,
        log};

    House() {
        config6.publish(std::make_shared<const Config>(small_config6()));
        serve6();
    }
    bool serve6() {
        return view6.with([&](PoolView& view) { return view.serve(config6.current()->subnets); });
    }
    void pass(Duration time) {
        now = now + time;
        lab.now = lab.now + time;
        work.tick(now);
    }
    bool believed_taken(std::string_view address) {
        SharedPoolView& of_family = ip(address).is_v4() ? lab.view : view6;
        return of_family.with([&](PoolView& view) { return view.believed_taken(ip(address)); });
    }
    /// Another frontend leases this address or prefix of DHCPv6.
    void leased_elsewhere6(LeaseKind kind, std::string_view address) {
        MemoryLeaseStore store(lab.database, Random(9));
        Writes writes;
        Lease& lease = writes.claims.emplace_back().lease;
        lease.kind = kind;
        lease.address = ip(address);
        lease.prefix_length = kind == LeaseKind::Pd ? 56 : 128;
        lease.owner = to_bytes(lease.address.bytes());
        lease.valid_lifetime = 1000;
        ASSERT_TRUE(store.commit({&writes, 1}));
    }
    /// Another frontend leases so many addresses in a row.
    void fill(std::string_view first, std::size_t count) {
        MemoryLeaseStore store(lab.database, Random(8));
        for (std::size_t done = 0; done < count; done += kBatchMax) {
            std::vector<Writes> batch(std::min(kBatchMax, count - done));
            for (std::size_t i = 0; i < batch.size(); ++i) {
                Lease lease;
                lease.address = ip(first).plus(done + i);
                lease.owner = to_bytes(lease.address.bytes());
                lease.valid_lifetime = 1000;
                batch[i].claims.push_back({lease});
            }
            ASSERT_TRUE(store.commit(batch));
        }
    }
    /// Another frontend leases it to client n.
    void leased_elsewhere(std::uint8_t client, std::string_view address) {
        Lab other;
        other.database = lab.database;
        MemoryLeaseStore store(lab.database, Random(client));
        Responder responder(store, lab.config, other.view, lab.cluster, other.observer,
                            [] { return kHostNow; });
        ASSERT_TRUE(responder.respond(std::vector{request_of(client, address)},
                                      [](std::span<const Outgoing>) {}));
    }
};

TEST(Housekeeping, LearnsTheLeasesThatThereAreAtStart) {
    House house;
    house.leased_elsewhere(1, "192.0.2.10");
    EXPECT_FALSE(house.believed_taken("192.0.2.10"));
    house.work.tick(house.now);
    EXPECT_TRUE(house.believed_taken("192.0.2.10"));
    EXPECT_FALSE(house.believed_taken("192.0.2.11"));
}

TEST(Housekeeping, LearnsWhatOthersLeaseWithinSeconds) {
    House house;
    house.work.tick(house.now);
    house.leased_elsewhere(1, "192.0.2.10");
    EXPECT_FALSE(house.believed_taken("192.0.2.10"));
    house.pass(seconds(3));
    EXPECT_TRUE(house.believed_taken("192.0.2.10"));
}

TEST(Housekeeping, ChecksTheSubnetsOfLeases) {
    House house;
    house.leased_elsewhere(1, "192.0.2.10");
    Config renumbered = small_config();
    renumbered.subnets.front().id = 7;
    std::ranges::reverse(renumbered.subnets);
    renumbered.lease_checks = LeaseChecks::Fix;
    house.lab.config.publish(std::make_shared<const Config>(renumbered));
    house.work.tick(house.now);
    EXPECT_EQ(house.lab.database->rows().at(0).subnet_id, 7U);
}

TEST(Housekeeping, LearnsTheLeasesOfBothFamilies) {
    House house;
    house.leased_elsewhere6(LeaseKind::Na, "2001:db8:1::10");
    house.work.tick(house.now);
    EXPECT_TRUE(house.believed_taken("2001:db8:1::10"));
    house.leased_elsewhere6(LeaseKind::Pd, "2001:db8:100:100::");
    house.leased_elsewhere(1, "192.0.2.10");
    house.pass(seconds(3));
    EXPECT_TRUE(house.believed_taken("2001:db8:100:100::"));
    EXPECT_TRUE(house.believed_taken("192.0.2.10"));
    EXPECT_FALSE(house.believed_taken("2001:db8:100:200::"));
}

// PoolView::serve counts the new pools from zero.
TEST(Housekeeping, FillsAgainOnceOtherPoolsAreServed) {
    House house;
    house.leased_elsewhere6(LeaseKind::Na, "2001:db8:1::10");
    house.work.tick(house.now);
    Config wider = small_config6();
    wider.subnets.front().pools.front().range.last = ip("2001:db8:1::ff");
    house.config6.publish(std::make_shared<const Config>(std::move(wider)));
    ASSERT_TRUE(house.serve6());
    EXPECT_FALSE(house.believed_taken("2001:db8:1::10"));
    house.work.fill_again();
    house.pass(kHousekeepingTick);
    EXPECT_TRUE(house.believed_taken("2001:db8:1::10"));
}

// A commit that waited long for a standby shows up with the time of its statement, which
// changed_since does not reach back to.
TEST(Housekeeping, LearnsByAndByWhatWasCommittedMuchLaterThanWritten) {
    House house;
    house.work.tick(house.now);
    house.lab.now = kNow - seconds(500);
    house.leased_elsewhere(1, "192.0.2.10");
    house.lab.now = kNow;
    house.pass(seconds(3));
    EXPECT_TRUE(house.believed_taken("192.0.2.10"));
}

TEST(Housekeeping, ReadsTheTableAgainOnceTheClockWasSetBack) {
    House house;
    house.lab.now = kNow + seconds(86'400);
    house.pass(seconds(1));
    house.lab.now = kNow;
    house.leased_elsewhere(1, "192.0.2.15");
    house.pass(seconds(4));
    house.pass(seconds(1));
    EXPECT_TRUE(house.believed_taken("192.0.2.15"));
    EXPECT_EQ(house.lab.view.with([](PoolView& view) { return view.now(); }), house.lab.now);
}

TEST(Housekeeping, ReadsALargeTableAgainInParts) {
    House house;
    house.work.tick(house.now);
    house.lab.now = kNow - seconds(500);
    house.fill("10.0.0.0", kRescanRows + 64);
    house.lab.now = kNow;
    const Ip last = ip("10.0.0.0").plus(kRescanRows + 63);
    house.pass(seconds(3));
    EXPECT_TRUE(house.believed_taken("10.0.0.0"));
    EXPECT_FALSE(house.believed_taken(last.text())) << "a bounded part at a time";
    house.pass(seconds(3));
    EXPECT_TRUE(house.believed_taken(last.text())) << "the rest";
    house.lab.now = kNow - seconds(500);
    house.leased_elsewhere(1, "192.0.2.10");
    house.lab.now = kNow;
    house.pass(seconds(3));
    house.pass(seconds(3));
    EXPECT_TRUE(house.believed_taken("192.0.2.10")) << "and then from the start again";
}

/// Remembers what list() was asked for.
struct ListeningStore : DirectedStore {
    ListeningStore(LeaseStore& store, std::vector<LeaseFilter>& told)
        : DirectedStore(store), filters(told) {}
    Result<Page<Lease>> list(const LeaseFilter& filter, const Cursor& cursor) override {
        filters.push_back(filter);
        return DirectedStore::list(filter, cursor);
    }
    std::vector<LeaseFilter>& filters;
};

TEST(Housekeeping, LearnsOfLeasesThatAreNoUnitsOfThePoolsThatTheyOverlap) {
    House house;
    house.leased_elsewhere6(LeaseKind::Pd, "2001:db8:1::");         // over the pool of addresses
    house.leased_elsewhere6(LeaseKind::Na, "2001:db8:100:105::1");  // under a prefix
    house.work.tick(house.now);
    const Subnet subnet = house.config6.current()->subnets.front();
    house.view6.with([&](const PoolView& view) {
        EXPECT_EQ(view.probes(subnet.pools, {1}, {.count = 16}).size(), 0U);
        EXPECT_EQ(view.probes(subnet.pd_pools, {1}, {.count = 16}).size(), 15U);
    });
}

// A site may have millions of leases of IPv4, and few of IPv6.
TEST(Housekeeping, PassesOverNoRowsOfTheOtherFamily) {
    House house;
    Config unchecked = small_config6();
    unchecked.lease_checks = LeaseChecks::None;
    house.config6.publish(std::make_shared<const Config>(unchecked));
    std::vector<LeaseFilter> asked;
    Housekeeping work(
        ReconnectingStore(
            [&]() -> Result<Stores> {
                return Stores{std::make_unique<ListeningStore>(house.lab.memory, asked)};
            },
            {}, "housekeeping", house.log),
        {{house.config6, house.view6, house.lab.cluster}}, house.counts, house.log);
    for (int turn = 0; turn < 2; ++turn) {
        house.now = house.now + seconds(3);
        work.tick(house.now);
        ASSERT_EQ(asked.size(), 2U);
        for (const LeaseFilter& filter : asked) {
            const Subnet& subnet = house.config6.current()->subnets.front();
            // A prefix may begin before the pools that it covers.
            const Ip first = filter.kind == LeaseKind::Pd ? ip("2001::") : ip("2001:db8:1::10");
            EXPECT_EQ(filter.range, (IpRange{first, subnet.pd_pools.back().range.last}));
        }
        asked.clear();
    }
}

TEST(Housekeeping, ReclaimsExpiredLeases) {
    House house;
    house.leased_elsewhere(1, "192.0.2.10");
    house.work.tick(house.now);
    EXPECT_EQ(house.lab.database->rows().front().state, LeaseState::Assigned);
    house.pass(seconds(1100));  // the lease was for 1000
    EXPECT_EQ(house.lab.database->rows().front().state, LeaseState::ExpiredReclaimed);
}

// Together they reclaim everything, and neither does the other's work.
TEST(Housekeeping, ReclaimsOnlyItsShareInACluster) {
    House house;
    house.fill("192.0.2.0", 200);
    const auto reclaimed = [&] {
        return std::ranges::count(house.lab.database->rows(), LeaseState::ExpiredReclaimed,
                                  &Lease::state);
    };
    const std::vector<Member> members{{"a", {}, 1, MemberState::Alive, true},
                                      {"b", {}, 1, MemberState::Alive, true}};
    const auto be = [&](const std::string& self) {
        house.lab.cluster.publish(std::make_shared<const ClusterView>(
            ClusterView{{}, Election(self, members, seconds(10))}));
    };
    be("a");
    house.pass(seconds(1100));
    EXPECT_GT(reclaimed(), 50);
    EXPECT_LT(reclaimed(), 150);
    be("b");
    house.pass(seconds(20));
    EXPECT_EQ(reclaimed(), 200);
}

TEST(Housekeeping, FillsLaterIfTheDatabaseIsAwayAtFirst) {
    House house;
    house.leased_elsewhere(1, "192.0.2.10");
    house.away = true;
    house.work.tick(house.now);
    EXPECT_FALSE(house.believed_taken("192.0.2.10"));
    house.away = false;
    house.pass(seconds(1));
    EXPECT_TRUE(house.believed_taken("192.0.2.10"));
}

TEST(Housekeeping, TellsHowManyLeasesTheClusterHas) {
    House house;
    house.leased_elsewhere(1, "192.0.2.10");
    house.work.tick(house.now);
    const auto first = house.counts.current();
    EXPECT_EQ(first->pools.at({LeaseKind::V4, 1, 0}).assigned, 1);
    house.leased_elsewhere(2, "192.0.2.11");
    house.pass(seconds(3));
    EXPECT_EQ(house.counts.current()->pools.at({LeaseKind::V4, 1, 0}).assigned, 2);
    EXPECT_EQ(first->pools.at({LeaseKind::V4, 1, 0}).assigned, 1) << "who has it keeps it";
}

/// Counts, if it may.
struct CountingStore : DirectedStore {
    CountingStore(LeaseStore& store, const bool& allowed) : DirectedStore(store), may(allowed) {}
    Result<bool> count_leases(LeaseCounts& counts, const Configs&, Duration) override {
        counts.trouble = may ? "" : "permission denied";
        if (may) ++counts.version;
        return false;
    }
    const bool& may;
};

TEST(Housekeeping, SaysOnceThatItMayNotCountAndOnceThatItDoesAgain) {
    House house;
    LogFile log;
    bool may = true;
    Housekeeping work(ReconnectingStore(
                          [&]() -> Result<Stores> {
                              return Stores{std::make_unique<CountingStore>(house.lab.memory, may)};
                          },
                          {}, "housekeeping", log.log()),
                      {{house.lab.config, house.lab.view, house.lab.cluster}}, house.counts,
                      log.log());
    for (const bool next : {true, false, false, true, true}) {
        may = next;
        house.now = house.now + seconds(3);
        work.tick(house.now);
    }
    const std::string text = log.text();
    const std::size_t denied = text.find("LEASES_NOT_COUNTED permission denied");
    const std::size_t again = text.find("LEASES_COUNTED_AGAIN");
    EXPECT_LT(denied, again) << text;
    EXPECT_NE(again, text.npos) << text;
    EXPECT_EQ(text.find("COUNTED", again + 10), text.npos) << text;
    EXPECT_EQ(text.rfind("NOT_COUNTED"), text.find("NOT_COUNTED")) << text;
}

/// Housekeeping over SQLite, where there is a history: so many records of two days ago, and one of
/// now.
class Archive : public testing::Test {
  protected:
    void record(int old, std::uint32_t retention_s) {
        work_.keep_history({true, retention_s});
        bed_->sql("WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < " +
                  std::to_string(old) +
                  ") INSERT INTO lease_change SELECT '192.0.2.1', i, strftime('%Y-%m-%d "
                  "%H:%M:%f', 'now', CASE i WHEN 0 THEN '-1 hour' ELSE '-2 days' END), 1, 4, 32, "
                  "1, 0, 0, NULL, NULL, '', 0, 60, 0, x'', x'', 'alpha' FROM n");
    }
    std::size_t left() { return bed_->sql("SELECT 1 FROM lease_change").rows.size(); }
    void pass(Duration time) { work_.tick(now_ = now_ + time); }
    void be(const std::string& self) {
        const std::vector<Member> members{{"a", {}, 1, MemberState::Alive, true},
                                          {"b", {}, 1, MemberState::Alive, true}};
        lab_.cluster.publish(std::make_shared<const ClusterView>(
            ClusterView{{}, Election(self, members, seconds(10))}));
    }

    std::unique_ptr<test::Bed> bed_ = test::make_bed(test::BedKind::Sqlite);
    Lab lab_;
    Log log_ = silent_log();
    MonotonicTime now_;
    SharedValue<LeaseCounts> counts_;
    Housekeeping work_{
        ReconnectingStore(
            [this]() -> Result<Stores> { return bed_->store({.recorded_as = "alpha"}).all; }, {},
            "housekeeping", log_),
        {{lab_.config, lab_.view, lab_.cluster}},
        counts_,
        log_};
};

TEST_F(Archive, ForgetsTheHistoryOfLongAgoInSmallPartsUntilItIsGone) {
    record(25'000, 86400);
    pass({});
    EXPECT_EQ(left(), 5001U);
    pass(kHousekeepingTick);
    EXPECT_EQ(left(), 1U) << "what is left is not put off";
    work_.keep_history({true, 60});
    pass(seconds(10));
    EXPECT_EQ(left(), 0U) << "a reload may shorten it";
}

TEST_F(Archive, ForgetsNothingWhereItIsToBeKeptForEver) {
    record(10, 0);
    pass({});
    EXPECT_EQ(left(), 11U);
}

TEST_F(Archive, IsTheWorkOfOneFrontendOfACluster) {
    record(10, 86400);
    be("b");
    pass({});
    EXPECT_EQ(left(), 11U);
    be("a");
    pass(seconds(10));
    EXPECT_EQ(left(), 1U);
}

/// Every read of changes finds so many rows, and counting never catches up.
struct StormyStore : DirectedStore {
    struct Weather {
        std::size_t rows = 0;
        bool is_indexed = true;
        std::size_t full_overlaps = 0;
    };

    StormyStore(LeaseStore& store, Weather& wanted) : DirectedStore(store), weather(wanted) {}
    Result<Changes> changed_since(const Mark& mark) override {
        if (mark.overlap == kChangesOverlap) ++weather.full_overlaps;
        return Changes{std::vector(weather.rows, row("192.0.2.10")), {mark.seen, mark.overlap}};
    }
    Result<bool> count_leases(LeaseCounts& counts, const Configs&, Duration) override {
        counts.complete = weather.is_indexed;
        return weather.rows > 0;
    }
    Weather& weather;
};

/// Runs the ten refreshes of one period, and returns the pause after the last.
Duration run_in(StormyStore::Weather& weather, Config config = small_config()) {
    Lab lab(std::move(config));
    const Log log = silent_log();
    SharedValue<LeaseCounts> counts;
    const auto open = [&]() -> Result<Stores> {
        return Stores{std::make_unique<StormyStore>(lab.memory, weather)};
    };
    Housekeeping work(ReconnectingStore(open, {}, "housekeeping", log),
                      {{lab.config, lab.view, lab.cluster}}, counts, log);
    for (std::int64_t turn = 0; turn <= 10; ++turn) work.tick(MonotonicTime{} + seconds(3 * turn));
    return work.pause();
}

TEST(Housekeeping, ReadsAStormOfChangesTwiceOnlyIfItServesDuringOutages) {
    StormyStore::Weather calm{100}, storm{2 * kRescanRows}, storm_for_outages = storm;
    Config serves_in_outage = small_config();
    serves_in_outage.renewals_in_outage = true;
    run_in(calm);
    run_in(storm);
    run_in(storm_for_outages, serves_in_outage);
    EXPECT_EQ(calm.full_overlaps, 1U);
    EXPECT_EQ(storm.full_overlaps, 0U);
    EXPECT_EQ(storm_for_outages.full_overlaps, 1U);
}

TEST(Housekeeping, HurriesWhileTheCountsAreBehindButNotInTheFirstWalk) {
    StormyStore::Weather calm, behind{1}, first_walk{1, false};
    EXPECT_EQ(run_in(calm), kHousekeepingTick);
    EXPECT_EQ(run_in(behind), kCatchUpTick);
    EXPECT_EQ(run_in(first_walk), kHousekeepingTick);
}

}  // namespace
}  // namespace leasehold
