// The repair over real SQL. A failover is modelled by putting back copies of the tables.

#include <algorithm>

#include "store/known_subscribers.h"
#include "store/repair/failover_repair.h"
#include "store/sql/sql_repair_tables.h"
#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

constexpr const char* kReplicatedTables[] = {"lease", "failover_state", "failover_member"};

class RepairContract : public SqlContract {
  protected:
    struct Frontend {
        std::shared_ptr<FailoverRepair> repair;
        StoreOptions options;
        std::unique_ptr<LeaseStore> store;
    };

    Frontend start(const std::string& name, std::size_t memory_bytes = kWriteMemoryMax) {
        const auto note = [this](RepairNote kind, const std::string& text) {
            notes_.emplace(kind, text);
        };
        Frontend frontend{
            std::make_shared<FailoverRepair>(name, Random(++seed_), note, memory_bytes),
            patient_options(), nullptr};
        frontend.options.repair = frontend.repair;
        frontend.options.recorded_as = name;
        frontend.options.subscribers = std::make_shared<KnownSubscribers>();
        reconnect(frontend);
        EXPECT_TRUE(frontend.store->failover()->watch());
        return frontend;
    }
    void reconnect(Frontend& frontend) { frontend.store = bed_->store(frontend.options); }
    static Outcome write(Frontend& frontend, const Writes& writes) {
        return frontend.store->commit({&writes, 1}).value().front();
    }
    /// Whether the frontend serves after it has done its part.
    bool comes_back(Frontend& frontend) {
        reconnect(frontend);
        for (int call = 0; call < 20; ++call) {
            if (frontend.store->failover()->watch()) return true;
            EXPECT_TRUE(frontend.store->busy() && is_barred(*frontend.store));
        }
        return false;
    }
    void stop_replication() {
        standby_ = bed_->session();
        for (const std::string table : kReplicatedTables) {
            run("CREATE TEMPORARY TABLE old_" + table + " AS SELECT * FROM " + table);
        }
    }
    void lose_commits() {
        for (const std::string table : kReplicatedTables) {
            run("DELETE FROM " + table);
            run("INSERT INTO " + table + " SELECT * FROM old_" + table);
        }
    }
    void fail_over() {
        lose_commits();
        run("UPDATE failover_state SET server = server + 1");
    }
    void pass_deadline() { run("UPDATE failover_state SET noticed_at = noticed_at - 10000000"); }
    void run(const std::string& sql) { ASSERT_TRUE(standby_->run_raw(sql)) << sql; }

    std::multimap<RepairNote, std::string> notes_;
    std::unique_ptr<Session> standby_;
    std::uint64_t seed_ = 0;
};

TEST_P(RepairContract, TwoFrontendsRestoreEveryRowExactlyBehindTheBarrier) {
    Frontend one = start("one"), two = start("two");
    const Lease released = write(one, claim(1, address(1))).claimed.at(0);
    const Lease declined = write(one, claim(2, address(2))).claimed.at(0);
    const Lease moved = write(one, claim(3, address(3))).claimed.at(0);
    stop_replication();
    write(one, change(release(released)));
    write(two, claim(4, address(1)));
    write(two, change(decline(declined, 600)));
    write(one, move(moved, address(5)));
    Lease prefix = wish(6, *Ip::from_text("2001:db8:100::"));
    prefix.kind = LeaseKind::Pd;
    prefix.prefix_length = 56;
    prefix.fqdn_forward = true;
    write(two, claim(prefix));
    const std::vector<Lease> leases = bed_->rows(), prefixes = bed_->rows(LeaseKind::Pd);
    fail_over();

    EXPECT_FALSE(comes_back(two));
    const Writes newcomer = claim(7, address(5));
    EXPECT_FALSE(two.store->commit({&newcomer, 1}));
    EXPECT_FALSE(two.store->reclaim({}, 10, 0));
    EXPECT_TRUE(two.repair->status().last->is_repairing);
    EXPECT_TRUE(comes_back(one));
    EXPECT_TRUE(comes_back(two));
    EXPECT_EQ(bed_->rows(), leases);
    EXPECT_EQ(bed_->rows(LeaseKind::Pd), prefixes);
    EXPECT_EQ(two.repair->status().last->restored, 5);
    EXPECT_TRUE(two.repair->status().last->may_be_missing.empty());
    EXPECT_EQ(notes_.count(RepairNote::Repaired), 2U);
    EXPECT_EQ(bed_->sql("SELECT request_id FROM dns_request").rows.size(), 1U);
}

TEST_P(RepairContract, ThousandsOfLeasesSurviveTwoFailoversInARow) {
    Frontend one = start("one");
    stop_replication();
    for (unsigned first = 1; first < 3000; first += kBatchMax) {
        std::vector<Writes> batch;
        batch.reserve(kBatchMax);
        for (unsigned n = first; n < first + kBatchMax; ++n) batch.push_back(claim(n, address(n)));
        ASSERT_TRUE(one.store->commit(batch));
    }
    const std::vector<Lease> leases = bed_->rows();
    for (int failover = 0; failover < 2; ++failover) {
        fail_over();
        EXPECT_TRUE(comes_back(one));
        EXPECT_TRUE(bed_->rows() == leases);
    }
}

TEST_P(RepairContract, ANewSessionNoticesLostCommitsOnTheSameServerAndOtherwiseNothing) {
    Frontend one = start("one");
    stop_replication();
    const Lease lease = write(one, claim(1, address(1))).claimed.at(0);
    reconnect(one);
    EXPECT_TRUE(one.store->failover()->current_epoch());
    EXPECT_TRUE(notes_.empty());
    lose_commits();
    EXPECT_TRUE(comes_back(one));
    EXPECT_EQ(row_at(address(1)), lease);
}

TEST_P(RepairContract, ALateFrontendIsReportedAndTakesNoAddressBack) {
    Frontend one = start("one"), late = start("late");
    stop_replication();
    write(late, claim(1, address(1)));
    const Lease free_since = write(late, claim(2, address(2))).claimed.at(0);
    fail_over();
    EXPECT_FALSE(comes_back(one));
    pass_deadline();
    EXPECT_TRUE(comes_back(one));
    ASSERT_EQ(notes_.count(RepairNote::Incomplete), 1U);
    const Lease newer = write(one, claim(3, address(1))).claimed.at(0);

    EXPECT_TRUE(comes_back(late));
    EXPECT_EQ(bed_->rows(), (std::vector{newer, free_since}));
    ASSERT_EQ(notes_.count(RepairNote::Conflict), 1U);
    for (const unsigned n : {1U, 3U}) {
        const std::string& line = notes_.find(RepairNote::Conflict)->second;
        EXPECT_NE(line.find(to_hex(wish(n, address(1)).hwaddr, ':')), std::string::npos) << line;
    }
}

TEST_P(RepairContract, AFrontendThatHasLeftIsNotAwaitedAndAcknowledgesNothing) {
    Frontend one = start("one"), gone = start("gone");
    gone.store->failover()->leave();
    const Writes writes = claim(1, address(1));
    EXPECT_FALSE(gone.store->commit({&writes, 1}));
    stop_replication();
    fail_over();
    EXPECT_TRUE(comes_back(one));
}

TEST_P(RepairContract, AMemoryThatDoesNotReachBackIsReported) {
    Frontend one = start("one", 1024);
    stop_replication();
    for (unsigned n = 1; n <= 20; ++n) write(one, claim(n, address(n)));
    fail_over();
    EXPECT_TRUE(comes_back(one));
    EXPECT_TRUE(row_at(address(20)));
    EXPECT_TRUE(one.repair->status().last->needs_attention);
}

TEST_P(RepairContract, AfterRestoreCancelsTheRepair) {
    Frontend one = start("one");
    stop_replication();
    write(one, claim(1, address(1)));
    fail_over();
    ASSERT_TRUE(cancel_repair(*standby_));
    EXPECT_TRUE(comes_back(one));
    EXPECT_TRUE(bed_->rows().empty());
    EXPECT_TRUE(notes_.empty());
    EXPECT_EQ(write(one, claim(2, address(1))).kind, kApplied);
}

TEST_P(RepairContract, AFrontendServesWithoutItsTablesAndWarnsOnce) {
    bed_->sql("DELETE FROM failover_state");
    Frontend one = start("one");
    EXPECT_TRUE(comes_back(one));
    EXPECT_EQ(write(one, claim(1, address(1))).kind, kApplied);
    EXPECT_EQ(notes_.count(RepairNote::Unavailable), 1U);
}

TEST_P(RepairContract, ARestoredLeaseMakesItsEventAgain) {
    Frontend one = start("one");
    stop_replication();
    write(one, claim(1, address(1)));
    const Subscription subscription{{Family::V4, "billing"}, bit_of(LeaseEventKind::Assigned)};
    ASSERT_TRUE(store_->events()->subscribe(subscription));
    fail_over();
    EXPECT_TRUE(comes_back(one));
    const auto events = store_->events()->read(subscription.id, 10, 0).value();
    ASSERT_EQ(events.size(), 1U);
    EXPECT_EQ(events.front().event.kind, LeaseEventKind::Assigned);
}

INSTANTIATE_TEST_SUITE_P(, RepairContract, ::testing::Values(BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
