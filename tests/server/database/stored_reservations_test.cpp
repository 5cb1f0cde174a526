#include "server/database/stored_reservations.h"

#include <gtest/gtest.h>

#include "tests/domain/world.h"

namespace leasehold {
namespace {

/// A reader of three families, of which the second asks a hosts database that does not exist.
class StoredReservationReaderTest : public testing::Test {
  protected:
    static Config asking() {
        Config config = small_config();
        config.asks_hosts_databases = true;
        return config;
    }
    static DatabaseConfig missing() {
        DatabaseConfig database;
        database.name = "/nonexistent/hosts.db";
        return database;
    }
    bool has_error() const { return shared.error.current() != nullptr; }

    const ConfigHolder plain{small_config()};
    ConfigHolder failing{asking()};
    SharedPoolView view;
    const ClusterHolder cluster;
    SharedReservations shared;
    StoredReservationReader reader{
        {missing()},
        {{plain, view, cluster}, {failing, view, cluster}, {plain, view, cluster}},
        shared};
    const MonotonicTime begun{seconds(1000).us};
};

TEST_F(StoredReservationReaderTest, RepeatsAReadThatFailedSlowlyAfterTheShortestPause) {
    EXPECT_EQ(reader.tick(begun), Duration{});
    EXPECT_FALSE(has_error());
    EXPECT_EQ(reader.tick(begun + seconds(60)), seconds(10));
    EXPECT_TRUE(has_error());
}

TEST_F(StoredReservationReaderTest, ForgetsAnErrorOnceItHasReadThePageThatFailed) {
    reader.tick(begun);
    reader.tick(begun);
    failing.publish(plain.current());
    reader.tick(begun);
    EXPECT_TRUE(has_error());
    reader.tick(begun);
    EXPECT_FALSE(has_error());
    EXPECT_EQ(shared.rows.current(), nullptr) << "the read is not complete yet";
}

}  // namespace
}  // namespace leasehold
