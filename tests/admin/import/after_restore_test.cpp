#include "admin/import/after_restore.h"

#include <gtest/gtest.h>

#include <fstream>

#include "admin/migrate/migrator.h"
#include "tests/admin/program.h"
#include "tests/admin/scratch_database.h"

namespace leasehold {

namespace {

constexpr std::int64_t kForEver = 9'223'372'036'854'775'807;

class AfterRestoreProgram : public testing::TestWithParam<DatabaseType> {
  protected:
    AfterRestoreProgram() : database_(GetParam()) {
        EXPECT_TRUE(initialise_schema(database_.config(), [](const std::string&) {}));
        std::ofstream(config()) << R"({ "Dhcp4": { "valid-lifetime": 1200, "subnet4": [ {
            "id": 7, "subnet": "192.0.2.0/24",
            "pools": [ { "pool": "192.0.2.10 - 192.0.2.19" } ] } ] } })";
    }
    std::string config() const { return folder_.path() + "/kea.conf"; }

    /// With a length, the row is a prefix.
    void row(const std::string& address, const std::string& owner, std::int64_t expires_at,
             unsigned length = 0) const {
        const std::string kind = length == 0 ? ", 4, 32" : ", 7, " + std::to_string(length);
        const bool postgres = GetParam() == DatabaseType::Postgres;
        const auto octets = [&](const std::string& hex) {
            return hex.empty() ? "NULL" : postgres ? "'\\x" + hex + "'" : "x'" + hex + "'";
        };
        const std::string empty = postgres ? "'\\x'" : "x''";
        database_.run(
            "INSERT INTO lease (address, kind, prefix_length, subnet_id, pool_id, iaid, owner, "
            "hwaddr, client_id, state, valid_lifetime, preferred_lifetime, expires_at, changed_at, "
            "hostname, fqdn_forward, fqdn_reverse, relay_id, remote_id, user_context, write_id) "
            "VALUES (" +
            octets(address) + kind + ", 7, 0, 0, " + octets(owner) + ", " + empty + ", " + empty +
            ", 0, 600, 0, " + std::to_string(expires_at) + ", 1, '', 0, 0, " + empty + ", " +
            empty + ", '', 5)");
    }
    ProgramResult run(const std::vector<std::string>& more = {}) const {
        const DatabaseConfig& to = database_.config();
        const char* backend = to.type == DatabaseType::Postgres ? "pgsql"
                              : to.type == DatabaseType::MySql  ? "mysql"
                                                                : "sqlite";
        std::vector<std::string> command = {"leasehold-admin", "after-restore", backend, "-n",
                                            to.name};
        if (to.type != DatabaseType::Sqlite)
            command.insert(command.end(),
                           {"-h", to.host, "-P", std::to_string(to.port), "-u", to.user});
        command.insert(command.end(), more.begin(), more.end());
        return run_program(command, {{"LEASEHOLD_DB_PASSWORD", to.password}});
    }

    ScratchDatabase database_;
    test::ScratchFolder folder_;
};

TEST_P(AfterRestoreProgram, HoldsThePoolsOfTheConfiguration) {
    row("c000020a", "0407", 1);         // ended long ago
    row("c000020b", "0408", kForEver);  // for ever
    row("c000021e", "0409", 1);         // 192.0.2.30: of no pool
    const ProgramResult dry = run({"--config", config(), "--dry-run"});
    EXPECT_EQ(dry.exit_code, 0) << dry;
    const std::string pool = "subnet 7, pool 192.0.2.10 - 192.0.2.19, for 1200 s: ";
    EXPECT_NE(dry.output.find(pool + "8 without a row: to be held for nobody, 1 rows: to be "
                                     "extended for their owners, 1 rows that last long enough"),
              std::string::npos)
        << dry;
    EXPECT_EQ(database_.value("SELECT count(*) FROM lease"), "3");

    const ProgramResult done = run({"--config", config()});
    EXPECT_EQ(done.exit_code, 0) << done;
    EXPECT_NE(done.output.find(pool + "8 without a row: held for nobody, 1 rows: extended for "
                                      "their owners, 1 rows that last long enough"),
              std::string::npos)
        << done;
    EXPECT_NE(done.output.find("1 lease outside the pools of this configuration (192.0.2.30)"),
              std::string::npos)
        << done;
    EXPECT_EQ(database_.value("SELECT count(*) FROM lease WHERE owner IS NULL AND state = 1"), "8");
    EXPECT_EQ(database_.value("SELECT count(*) FROM lease WHERE expires_at = 1"), "1");
    // Again: no row more.
    EXPECT_EQ(run({"--config", config()}).exit_code, 0);
    EXPECT_EQ(database_.value("SELECT count(*) FROM lease"), "11");
}

TEST_P(AfterRestoreProgram, HoldsPrefixesAndNamesWhatItLeavesOut) {
    std::ofstream(config()) << R"({ "Dhcp6": { "valid-lifetime": 1200, "subnet6": [ {
        "id": 7, "subnet": "2001:db8:1::/64", "pools": [ { "pool": "2001:db8:1::/64" } ],
        "reservations": [ { "duid": "01:02:03", "prefixes": [ "2001:db8:900::/48" ] } ],
        "pd-pools": [ { "prefix": "2001:db8:100::", "prefix-len": 46, "delegated-len": 56 },
                      { "prefix": "2001:db8:201::", "prefix-len": 48, "delegated-len": 56 },
                      { "prefix": "3fff::", "prefix-len": 32, "delegated-len": 56 } ] } ] } })";
    const auto prefix = [](const char* text) { return to_hex(Ip::from_text(text)->bytes()); };
    row(prefix("2001:db8:100::"), "0701", 1, 52);
    row(prefix("2001:db8:100:100::"), "0702", 2, 56);     // given later, inside the first
    row(prefix("2001:db8:200::"), "0703", kForEver, 40);  // contains the second pool
    const ProgramResult done = run({"--config", config()});
    EXPECT_EQ(done.exit_code, 0) << done;
    for (const char* part :
         {"1023 without a row: held for nobody, 1 rows: extended",
          "0 without a row: held for nobody, 0 rows: extended for their owners, 1",
          "Left out: the rest of this pool", "(2001:db8:100::/52)",
          "1 reservation outside the pools (2001:db8:900::/48)"}) {
        EXPECT_NE(done.output.find(part), std::string::npos) << part << done;
    }
    EXPECT_EQ(done.output.find("lease outside"), std::string::npos) << done;
    const std::string count = "SELECT count(*) FROM lease WHERE kind = 7 AND expires_at > 2 AND ";
    EXPECT_EQ(database_.value(count + "owner IS NULL AND prefix_length = 56"), "1023");
    EXPECT_EQ(database_.value(count + "owner IS NULL AND prefix_length = 32"), "1");
    EXPECT_EQ(database_.value(count + "owner IS NOT NULL"), "2");
    EXPECT_EQ(run({"--config", config()}).exit_code, 0);
    EXPECT_EQ(database_.value("SELECT count(*) FROM lease"), "1026");
}

TEST_P(AfterRestoreProgram, WantsAConfiguration) {
    const ProgramResult result = run();
    EXPECT_EQ(result.exit_code, 1) << result;
    EXPECT_NE(result.errors.find("after-restore needs the configuration (--config FILE)"),
              std::string::npos)
        << result;
}

INSTANTIATE_TEST_SUITE_P(Databases, AfterRestoreProgram,
                         testing::Values(DatabaseType::Sqlite, DatabaseType::Postgres,
                                         DatabaseType::MySql),
                         kind_of_database);

}  // namespace

}  // namespace leasehold
