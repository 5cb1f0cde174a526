#include "store/open/startup_session.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

TEST(StartupSession, OnlyAFrontendThatMayExitWaitsLong) {
    DatabaseConfig database;
    EXPECT_EQ(startup_check_limit(database).count(), 10);
    database.max_reconnect_tries = 3;
    EXPECT_EQ(startup_check_limit(database).count(), 70);
    database.on_fail = OnFail::ServeRetryContinue;
    EXPECT_EQ(startup_check_limit(database).count(), 10);
    database.retry_on_startup = false;
    EXPECT_EQ(startup_check_limit(database).count(), 70);
}

}  // namespace
}  // namespace leasehold
