// Only the owner and the group of a file can read what the programs write: a SQLite file holds
// gossip's key, a dump every client.

#include <sys/stat.h>

#include <filesystem>

#include "store/open/session_factory.h"
#include "tests/admin/admin_words.h"
#include "tests/support/scratch_folder.h"

namespace leasehold {
namespace {

namespace fs = std::filesystem;

/// Files beside this one that others may read, write or run, or "".
std::string open_to_others(const std::string& folder) {
    std::string found;
    for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
        const bool open = (entry.status().permissions() & fs::perms::others_all) != fs::perms::none;
        if (open) found += entry.path().filename().string() + " ";
    }
    return found;
}

class FileModes : public testing::Test {
  protected:
    void SetUp() override {
        before_ = umask(0);
        database_.type = DatabaseType::Sqlite;
        database_.name = folder_.path() + "/leases.db";
        ASSERT_EQ(run("db-init", database_).exit_code, 0);
    }
    void TearDown() override { umask(before_); }

    test::ScratchFolder folder_;
    DatabaseConfig database_;
    mode_t before_ = 0;
};

TEST_F(FileModes, OfANewDatabaseAndOfADumpLeaveOthersOut) {
    const std::string dump = folder_.path() + "/dump.csv";
    const ProgramResult done = run("lease-dump", database_, {"-4", "-o", dump});
    EXPECT_EQ(done.exit_code, 0) << done;
    EXPECT_TRUE(fs::exists(dump));
    EXPECT_EQ(open_to_others(folder_.path()), "");
}

TEST_F(FileModes, OfADatabaseOfAnOlderReleaseAreMended) {
    const auto session = open_session(database_);
    ASSERT_TRUE(session) << session.error().message;
    ASSERT_TRUE((*session)->run_raw("UPDATE schema_version SET version = version"));
    std::size_t files = 0;
    for (const fs::directory_entry& entry : fs::directory_iterator(folder_.path())) {
        fs::permissions(entry.path(), fs::perms(0644));
        ++files;
    }
    EXPECT_EQ(files, 3U) << "-wal and -shm, while it is open";
    const ProgramResult done = run("db-upgrade", database_);
    EXPECT_EQ(done.exit_code, 0) << done;
    EXPECT_EQ(open_to_others(folder_.path()), "");
}

TEST_F(FileModes, OfSomebodyElsesFileStay) {
    const std::string other = folder_.path() + "/other.db";
    DatabaseConfig theirs = database_;
    theirs.name = other;
    const auto session = open_session(theirs, MissingFile::Create);
    ASSERT_TRUE(session) << session.error().message;
    ASSERT_TRUE((*session)->run_raw("CREATE TABLE inventory (n)"));
    fs::permissions(other, fs::perms(0644));
    for (const char* command : {"db-init", "db-upgrade", "db-version"}) {
        EXPECT_EQ(run(command, theirs).exit_code, 1);
    }
    EXPECT_EQ(open_to_others(folder_.path()), "other.db ");
}

}  // namespace
}  // namespace leasehold
