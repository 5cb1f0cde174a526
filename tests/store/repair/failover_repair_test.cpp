#include "store/repair/failover_repair.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

/// A ledger in memory, whose writes can be refused. It finds no leases.
class LedgerInMemory final : public RepairTables {
  public:
    Ledger ledger;
    bool is_full = false, has_locked_leases = false, has_changing_leases = false;

    SessionResult<Ledger> read_ledger() override { return ledger; }
    SessionResult<bool> write_ledger(const Ledger&, const Ledger& wanted) override {
        return written().map([&](bool done) {
            ledger = wanted;
            return done;
        });
    }
    SessionResult<bool> write_beat(const Ledger&, const RepairMember&) override {
        return written();
    }
    SessionResult<std::vector<Lease>> read_rows(const WantedRows&) override { return {}; }
    SessionResult<bool> swap_rows(std::span<const RowSwap>) override {
        if (has_changing_leases) return false;
        if (!has_locked_leases) return written();
        SessionError error{SessionError::Kind::Retry, "lock timeout"};
        error.cause = SessionError::Cause::Lock;
        return tl::unexpected(error);
    }

  private:
    SessionResult<bool> written() const {
        if (!is_full) return true;
        return tl::unexpected(SessionError{SessionError::Kind::Unusable, "the disk is full"});
    }
};

TEST(FailoverRepair, AMemberThatCannotRaiseTheBarrierDoesNotServe) {
    LedgerInMemory tables;
    tables.ledger.now = DatabaseTime{} + seconds(1'000'000);
    FailoverRepair repair("one", Random(1), [](RepairNote, const std::string&) {});
    ASSERT_EQ(repair.admit(tables, {}).value().kind, Admission::Kind::Open);

    tables.ledger.server = 2;
    tables.is_full = true;
    const auto refused = repair.admit(tables, {});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().message, "the disk is full");

    tables.is_full = false;
    EXPECT_EQ(repair.admit(tables, {}).value().kind, Admission::Kind::Open);
    EXPECT_EQ(repair.status().failovers, 1U);
}

/// A frontend whose only lease was lost, and is locked when it tries to repeat it.
class LockedRepair : public ::testing::Test {
  protected:
    void SetUp() override {
        tables_.ledger.now = DatabaseTime{} + seconds(1'000'000);
        const Epoch epoch = repair_.admit(tables_, {}).value().epoch;
        Lease lease;
        lease.address = Ip::from_text("192.0.2.1").value();
        lease.hwaddr = {2, 0, 0, 0, 0, 1};
        lease.expires_at = DatabaseTime::never();
        lease.changed_at = tables_.ledger.now;
        ASSERT_TRUE(repair_.remember(epoch, lease));
        tables_.ledger.server = 2;
        tables_.has_locked_leases = true;
    }
    bool serves_within(int seconds_max) {
        for (int second = 0; second < seconds_max; ++second) {
            if (repair_.admit(tables_, {}).value().kind == Admission::Kind::Open) return true;
            tables_.ledger.now = tables_.ledger.now + seconds(1);
        }
        return false;
    }

    LedgerInMemory tables_;
    std::string log_;
    FailoverRepair repair_{"one", Random(1),
                           [this](RepairNote, const std::string& line) { log_ += line + "\n"; }};
};

TEST_F(LockedRepair, OutwaitsTheTransactionOfAFrozenFrontend) {
    EXPECT_FALSE(serves_within(12));
    tables_.has_locked_leases = false;
    EXPECT_TRUE(serves_within(2));
    EXPECT_EQ(repair_.status().restored, 1U);
}

TEST_F(LockedRepair, GivesUpALeaseThatStaysLockedAndNamesIt) {
    EXPECT_TRUE(serves_within(20));
    EXPECT_EQ(repair_.status().restored, 0U);
    EXPECT_NE(log_.find("192.0.2.1: lock timeout"), std::string::npos) << log_;
    EXPECT_NE(log_.find("restart client 02:00:00:00:00:01"), std::string::npos) << log_;
    EXPECT_NE(log_.find("the database refused 1 lease"), std::string::npos) << log_;
}

TEST_F(LockedRepair, GivesUpALeaseThatKeepsChangingWithoutWaitingForLocks) {
    tables_.has_changing_leases = true;
    EXPECT_TRUE(serves_within(5));
    EXPECT_NE(log_.find("192.0.2.1: other sessions keep changing it"), std::string::npos) << log_;
}

TEST(FailoverRepair, RefusesTheOldPrimaryAlsoAfterARestartThatKeptItsWrites) {
    const auto no_notes = [](RepairNote, const std::string&) {};
    LedgerInMemory tables;
    tables.ledger.now = DatabaseTime{} + seconds(1'000'000);
    FailoverRepair repair("one", Random(1), no_notes);
    ASSERT_TRUE(repair.admit(tables, {}));
    LedgerInMemory old_primary = tables;
    tables.ledger.server = 2;
    ASSERT_TRUE(repair.admit(tables, {}));
    EXPECT_FALSE(repair.admit(old_primary, {}));

    Bytes saved = repair.suspend();
    FailoverRepair restarted("one", Random(2), no_notes);
    ASSERT_TRUE(restarted.resume(saved));
    EXPECT_FALSE(restarted.admit(old_primary, {}));
    EXPECT_EQ(restarted.admit(tables, {}).value().kind, Admission::Kind::Open);
    EXPECT_EQ(tables.ledger.members.size(), 1U) << "it is the same member";

    saved.at(20) ^= 1U;
    EXPECT_FALSE(FailoverRepair("one", Random(3), no_notes).resume(saved));
}

}  // namespace
}  // namespace leasehold
