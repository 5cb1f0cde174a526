// duid-add, by the real program: the clients of a former pair of Kea servers find both here.

#include "admin/duid_add.h"

#include <fstream>

#include "store/registry/frontend_registry.h"
#include "tests/admin/admin_words.h"
#include "tests/support/scratch_folder.h"

namespace leasehold {
namespace {

class DuidAddTest : public testing::TestWithParam<DatabaseType> {
  protected:
    void SetUp() override { ASSERT_EQ(run("db-init", database_.config()).exit_code, 0); }

    ProgramResult add(const std::string& option, const std::string& value) {
        return run("duid-add", database_.config(), {option, value});
    }
    std::vector<Bytes> duids() {
        return make_registry(database_.config()).value()->server_duids().value();
    }

    ScratchDatabase database_{GetParam()};
};

TEST_P(DuidAddTest, TakesThemFromKeasFileAndAsTextAndTellsNewClientsTheClustersOwn) {
    const Bytes own = duids().at(0);
    const test::ScratchFolder folder;
    const std::string file = folder.path() + "/kea-dhcp6-serverid";
    std::ofstream(file) << "00:01:00:01:2c:5e:9a:01:02:00:00:00:00:0a";
    const ProgramResult first = add("-i", file);
    EXPECT_EQ(first.exit_code, 0) << first;
    expect_says(first.output, {"00:01:00:01:2c:5e:9a:01:02:00:00:00:00:0a", "can renew here"});
    EXPECT_EQ(add("--duid", "0x0003000102000000000B").exit_code, 0);
    const std::vector<Bytes> all = {
        own, {0, 1, 0, 1, 0x2c, 0x5e, 0x9a, 1, 2, 0, 0, 0, 0, 10}, {0, 3, 0, 1, 2, 0, 0, 0, 0, 11}};
    EXPECT_EQ(duids(), all);
    expect_says(add("-i", file).output, {"already"});
    EXPECT_EQ(duids(), all);
}

TEST_P(DuidAddTest, FindsThatOfDhcpdInItsLeaseFile) {
    const test::ScratchFolder folder;
    const std::string file = folder.path() + "/dhcpd6.leases";
    std::ofstream(file) << "server-duid 00:03:00:01:02:00:00:00:00:0b;\n"
                        << R"x(server-duid "\000\001\000\001\036\031\350\241\000\014)\345\0202";)x"
                        << "\n"
                        << "ia-na \"\\001\\000\\000\\000\\000\\003\\001\" { }\n";
    expect_says(add("-i", file).output, {"00:01:00:01:1e:19:e8:a1:00:0c:29:e5:10:32", "can renew"});
    EXPECT_EQ(duids().size(), 2U);
}

TEST_P(DuidAddTest, TakesHyphensAsWindowsWritesThem) {
    expect_says(add("--duid", "00-03-00-01-02-00-00-00-00-0B").output,
                {"00:03:00:01:02:00:00:00:00:0b", "can renew"});
    expect_refused(add("--duid", "00-03-0x"), {"'00-03-0x'"});
    EXPECT_EQ(duids().size(), 2U);
}

TEST_P(DuidAddTest, SaysWhatIsWrong) {
    expect_refused(run("duid-add", database_.config()), {"--duid DUID", "kea-dhcp6-serverid"});
    expect_refused(add("--duid", "00:01"), {"3 to 130 octets, not 2"});
    expect_refused(add("--duid", std::string(2 * 131, '0')), {"3 to 130 octets, not 131"});
    expect_refused(add("--duid", "server"), {"hexadecimal", "server"});
    expect_refused(add("-i", "/nowhere"), {"/nowhere"});
    const test::ScratchFolder folder;
    std::ofstream(folder.path() + "/leases.csv") << std::string(5000, '0');
    expect_refused(add("-i", folder.path() + "/leases.csv"), {"5000 octets"});
    EXPECT_EQ(duids().size(), 1U);
    database_.run("UPDATE schema_version SET version = 5");
    expect_refused(add("--duid", "00:01:02"), {"too old", "db-upgrade"});
}

INSTANTIATE_TEST_SUITE_P(On, DuidAddTest,
                         testing::Values(DatabaseType::Sqlite, DatabaseType::Postgres,
                                         DatabaseType::MySql),
                         kind_of_database);

}  // namespace
}  // namespace leasehold
