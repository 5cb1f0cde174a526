// Two writers that wait for each other: the database, or the store's own impatience, ends one of
// them, and the store tries again until it knows.

#include <thread>

#include "tests/store/blocked_session.h"
#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

class Deadlock : public SqlContract {
  protected:
    std::string touch(const std::string& hex, const std::string& hostname) const {
        const std::string at =
            GetParam() == BedKind::Postgres ? "'\\x" + hex + "'::bytea" : "x'" + hex + "'";
        return "UPDATE lease SET hostname = " + hostname + " WHERE address = " + at;
    }
    /// Renews two leases on a new store, while another session locks them in the opposite order.
    std::vector<Outcome> commit_in_deadlock() {
        store_ = bed_->store();
        const auto other = bed_->session(), observer = bed_->session();
        EXPECT_TRUE(other->begin());
        EXPECT_TRUE(other->run_raw(touch("0a000002", "'touched'")));
        std::vector<Outcome> outcomes;
        // Sorted by address: it has the first row, and waits for the second.
        std::jthread writer(
            [&] { outcomes = commit({claim(1, address(1)), claim(2, address(2))}); });
        wait_for_blocked_session(*observer, GetParam());
        // The store may have written this row by itself already, so leave its values.
        if (other->run_raw(touch("0a000001", "hostname"))) {
            EXPECT_TRUE(other->commit());
        } else {
            other->rollback();
        }
        writer.join();
        return outcomes;
    }
};

TEST_P(Deadlock, IsEndedAndTheBatchIsWrittenAfterAll) {
    taken(1, address(1));
    taken(2, address(2));
    std::vector<Outcome> outcomes = commit_in_deadlock();
    // If the machine stalls, the lock lasts, and the store rightly gives up on that row.
    for (unsigned tries = 1; tries < 5 && outcomes.at(1).kind == kConflict; ++tries) {
        EXPECT_NE(outcomes[1].message.find("lock"), std::string::npos) << outcomes[1].message;
        outcomes = commit_in_deadlock();
    }
    ASSERT_EQ(outcomes.size(), 2U);
    ASSERT_EQ(outcomes[0].kind, kApplied) << outcomes[0].message;
    ASSERT_EQ(outcomes[1].kind, kApplied) << outcomes[1].message;
    EXPECT_EQ(row_at(address(1)), outcomes[0].claimed.front());
    EXPECT_EQ(row_at(address(2)), outcomes[1].claimed.front());
}

/// Sessions that a deadlock or a serialization failure ends are told so by these codes; a database
/// whose default is SERIALIZABLE makes them all the time.
TEST_P(Deadlock, AndSerializationFailuresOfADatabaseThatWantsThemLoseNothing) {
    if (GetParam() == BedKind::Postgres) {
        bed_->sql("ALTER DATABASE postgres SET default_transaction_isolation = 'serializable'");
    } else {
        bed_->sql("SET GLOBAL TRANSACTION ISOLATION LEVEL SERIALIZABLE");
    }
    std::vector<std::size_t> applied(4);
    {
        std::vector<std::jthread> writers;
        for (unsigned writer = 0; writer < applied.size(); ++writer) {
            writers.emplace_back([&, writer, store = bed_->store()] {
                for (unsigned round = 0; round < 25; ++round) {
                    const auto outcomes =
                        store->commit(std::vector{claim(1, address(1)), claim(2, address(2)),
                                                  claim(10 + writer, address(10 + writer))});
                    ASSERT_TRUE(outcomes) << outcomes.error().message;
                    applied[writer] += (*outcomes)[2].kind == kApplied ? 1 : 0;
                }
            });
        }
    }
    if (GetParam() == BedKind::Postgres) {
        bed_->sql("ALTER DATABASE postgres RESET default_transaction_isolation");
    } else {
        bed_->sql("SET GLOBAL TRANSACTION ISOLATION LEVEL REPEATABLE READ");
    }
    for (const std::size_t count : applied) EXPECT_GT(count, 20U);
    EXPECT_EQ(bed_->rows().size(), 6U);
}

INSTANTIATE_TEST_SUITE_P(, Deadlock, ::testing::Values(BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
