#include "admin/import/kea/kea_advice.h"

#include <gtest/gtest.h>

#include "admin/migrate/migrator.h"
#include "tests/admin/kea_schema.h"
#include "tests/admin/scratch_database.h"

namespace leasehold {
namespace {

class KeaAdvice : public testing::TestWithParam<DatabaseType> {
  protected:
    KeaAdvice() : database_(GetParam()) {}

    std::unique_ptr<Session> create_keas_tables() {
        auto session = database_.session();
        if (GetParam() == DatabaseType::Postgres) {
            EXPECT_TRUE(session->run_raw("SET search_path TO public"));
        }
        for (const std::string& table : kea_tables(GetParam(), KeaRelease::Kea30)) {
            EXPECT_TRUE(session->run_raw(table));
        }
        return session;
    }

    ScratchDatabase database_;
};

// Whoever names Kea's database in lease-database or hosts-databases is told how to go on.
TEST_P(KeaAdvice, NamesTheCommandsThatBringKeasDataOver) {
    create_keas_tables();
    const DatabaseConfig config = database_.config();
    const auto advice = advice_if_keas(config, "/etc/kea/kea-dhcp4.conf");
    ASSERT_TRUE(advice);
    const std::string backend = GetParam() == DatabaseType::Postgres ? "pgsql" : "mysql";
    for (const std::string& words :
         {"the database \"" + config.name + "\" is Kea's own",
          "leasehold-admin db-init " + backend + " --host " + config.host,
          "leasehold-admin import kea-db " + backend, "--from-type " + backend,
          "--from-name " + config.name, std::string("--config /etc/kea/kea-dhcp4.conf")}) {
        EXPECT_NE(advice->find(words), std::string::npos) << words << "\nin: " << *advice;
    }
}

// Reading a large table would outlast the deadline of a starting frontend's checks.
TEST_P(KeaAdvice, IsGivenWithoutReadingKeasLeases) {
    const auto holder = create_keas_tables();
    ASSERT_TRUE(holder->run_raw(GetParam() == DatabaseType::Postgres ? "BEGIN; LOCK TABLE lease4"
                                                                     : "LOCK TABLES lease4 WRITE"));
    EXPECT_TRUE(advice_if_keas(database_.config(), "c"));
}

TEST_P(KeaAdvice, IsNotGivenForOurOwnDatabaseOrAnEmptyOne) {
    EXPECT_EQ(advice_if_keas(database_.config(), "c"), std::nullopt);
    ASSERT_TRUE(initialise_schema(database_.config(), [](const std::string&) {}));
    EXPECT_EQ(advice_if_keas(database_.config(), "c"), std::nullopt);
}

INSTANTIATE_TEST_SUITE_P(Databases, KeaAdvice,
                         testing::Values(DatabaseType::Postgres, DatabaseType::MySql),
                         kind_of_database);

}  // namespace
}  // namespace leasehold
