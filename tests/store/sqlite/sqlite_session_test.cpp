// SQLite differs from the servers: its file can be taken away, and it uses the frontend's memory.

#include "store/sqlite/sqlite_session.h"

#include <sqlite3.h>

#include <filesystem>

#include "store/sql/statement.h"
#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

namespace fs = std::filesystem;

class SqliteFile : public ::testing::Test {
  protected:
    void SetUp() override {
        bed_ = make_bed(BedKind::Sqlite);
        const Answer files = bed_->sql("PRAGMA database_list");
        file_ = std::get<std::string>(files.rows.at(0).at(2));
        store_ = bed_->store();
        EXPECT_TRUE(takes(1));
    }
    bool takes(unsigned n) {
        const auto outcomes = store_->commit(std::vector{claim(n, address(n))});
        if (!outcomes) said_ = outcomes.error().message;
        return outcomes && outcomes->front().kind == kApplied;
    }

    std::unique_ptr<Bed> bed_;
    BedStore store_;
    std::string file_, said_;
};

TEST_F(SqliteFile, ThatIsRemovedWhileItIsOpenTakesNoMoreLeases) {
    for (const char* end : {"", "-wal", "-shm"}) fs::remove(file_ + end);
    EXPECT_FALSE(takes(2)) << "the row would end with this process";
    EXPECT_NE(said_.find(file_), said_.npos) << said_;
    EXPECT_FALSE(store_->look_up(std::vector{question(1)}));
}

TEST_F(SqliteFile, BatchesOfManySizesTakeBoundedMemory) {
    static constexpr Statement kCount = {{"count", false},
                                         "SELECT count(*) FROM (VALUES {($1,$1,$1,$1)})"};
    SqliteSession session({.file = file_});
    session.set_deadline(std::chrono::steady_clock::now() + std::chrono::minutes(10));
    ASSERT_TRUE(session.connect());
    const sqlite3_int64 before = sqlite3_memory_used();
    for (std::size_t rows = 1000; rows < 1200; ++rows) {
        const std::vector arguments{Argument::list(std::vector<Scalar>(rows, std::int64_t{1}))};
        const auto answer = session.run(kCount, arguments);
        ASSERT_TRUE(answer) << answer.error().message;
        ASSERT_EQ(std::get<std::int64_t>(answer->rows.at(0).at(0)), rows);
    }
    const sqlite3_int64 growth = sqlite3_memory_used() - before;
    EXPECT_GT(growth, 0) << "this SQLite does not count its memory";
    EXPECT_LT(growth, 10'000'000);
}

TEST_F(SqliteFile, ThatIsReplacedByABackupIsOpenedAnew) {
    bed_->sql("VACUUM INTO '" + file_ + ".backup'");
    EXPECT_TRUE(takes(2));
    for (const char* end : {"-wal", "-shm"}) fs::remove(file_ + end);
    fs::rename(file_ + ".backup", file_);
    EXPECT_TRUE(takes(3));
    const std::vector<Lease> rows = bed_->rows();
    ASSERT_EQ(rows.size(), 2U);
    EXPECT_EQ(rows[0].address, address(1));
    EXPECT_EQ(rows[1].address, address(3));
}

}  // namespace
}  // namespace leasehold::test
