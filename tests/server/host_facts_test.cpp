#include "server/host_facts.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sqlite3.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <memory>

#include "admin/migrate/migrator.h"
#include "store/open/session_factory.h"
#include "store/registry/frontend_registry.h"
#include "tests/support/scratch_folder.h"

namespace leasehold {
namespace {

TEST(HostFacts, TellFilesByWhatTheyBeginWith) {
    const test::ScratchFolder folder;
    const auto kind = [&](const std::string& name, const std::string& text) {
        std::ofstream(folder.path() + "/" + name) << text;
        return kind_of_file(folder.path() + "/" + name);
    };
    EXPECT_EQ(kind_of_file(folder.path() + "/nothing"), FileKind::Missing);
    EXPECT_EQ(kind("empty", ""), FileKind::Sqlite);
    EXPECT_EQ(kind("leases", "SQLite format 3 and more"), FileKind::Sqlite);
    EXPECT_EQ(kind("csv", "address,hwaddr,client_id,valid_lifetime\n"), FileKind::KeaLeases);
    EXPECT_EQ(kind("short", "a\n"), FileKind::Other);
    EXPECT_EQ(kind_of_file(folder.path()), FileKind::Other);
}

TEST(HostFacts, KnowAFileByTwoNames) {
    const test::ScratchFolder folder;
    const std::string file = folder.path() + "/leases", link = folder.path() + "/link";
    std::ofstream(file) << "x";
    std::filesystem::create_symlink(file, link);
    const HostFacts facts = host_facts();
    EXPECT_TRUE(facts.is_same_file(folder.path() + "/./leases", link));
    EXPECT_FALSE(facts.is_same_file(file, folder.path()));
    EXPECT_FALSE(facts.is_same_file(file, folder.path() + "/missing"));
}

/// Asks another process: what this one closes would end the very locks.
bool is_locked(const std::string& file) {
    const pid_t asks = fork();
    if (asks == 0) {
        struct flock lock{};
        lock.l_type = F_WRLCK;
        const int descriptor = open(file.c_str(), O_RDWR | O_CLOEXEC);
        const bool known = descriptor >= 0 && fcntl(descriptor, F_GETLK, &lock) == 0;
        _exit(known && lock.l_type != F_UNLCK ? 1 : 0);
    }
    int status = 0;
    waitpid(asks, &status, 0);
    return WIFEXITED(status) && WEXITSTATUS(status) == 1;
}

/// A reload looks at the lease file while the frontend uses it. Without its locks another program
/// could take the log away under it.
TEST(HostFacts, LeaveTheLocksOfADatabaseInUse) {
    const test::ScratchFolder folder;
    const std::string file = folder.path() + "/leases.sqlite";
    sqlite3* opened = nullptr;
    ASSERT_EQ(sqlite3_open(file.c_str(), &opened), SQLITE_OK);
    const std::unique_ptr<sqlite3, int (*)(sqlite3*)> database(opened, sqlite3_close);
    const char* use = "PRAGMA journal_mode = WAL; CREATE TABLE t (x); INSERT INTO t VALUES (1)";
    ASSERT_EQ(sqlite3_exec(opened, use, nullptr, nullptr, nullptr), SQLITE_OK);
    ASSERT_TRUE(is_locked(file));
    EXPECT_EQ(kind_of_file(file), FileKind::Sqlite);
    EXPECT_TRUE(is_locked(file));
}

TEST(HostFacts, KnowTheAddressesOfThisHost) {
    EXPECT_TRUE(is_own_address(Ip::v4(0x7f000001)));
    EXPECT_TRUE(is_own_address(Ip::v4(0x7f000203)));
    EXPECT_TRUE(is_own_address(Ip::from_text("::1").value()));
    EXPECT_FALSE(is_own_address(Ip::v4(0xc0000263)));
    EXPECT_FALSE(is_own_address(Ip::from_text("2001:db8::63").value()));
}

TEST(HostFacts, TellTheLeasesOfEachFamily) {
    for (const LeaseKind kind : {LeaseKind::V4, LeaseKind::Na, LeaseKind::Pd}) {
        const test::ScratchFolder folder;
        DatabaseConfig database;
        database.name = folder.path() + "/leases.sqlite";
        ASSERT_TRUE(ensure_schema(database, [](const std::string&) {}));
        const bool is_ipv4 = kind == LeaseKind::V4;
        Lease lease;
        lease.kind = kind;
        lease.address = *Ip::from_text(is_ipv4 ? "192.0.2.9" : "2001:db8:1::");
        if (!is_ipv4) lease.prefix_length = kind == LeaseKind::Pd ? 56 : 128;
        lease.valid_lifetime = 3600;
        lease.owner = {1};
        const Writes writes{{}, {{lease}}};
        ASSERT_TRUE(open_leases(database, Random(1))->commit({&writes, 1}));
        EXPECT_EQ(host_facts().has_leases(database.name, Family::V4), is_ipv4);
        EXPECT_EQ(host_facts().has_leases(database.name, Family::V6), !is_ipv4);
    }
}

TEST(HostFacts, FindAPeerThatHasUsedTheLeaseFile) {
    const test::ScratchFolder folder;
    DatabaseConfig database;
    database.name = folder.path() + "/leases.sqlite";
    const HostFacts facts = host_facts();
    const auto is_in_file = [&](const std::string& name, std::uint32_t address) {
        return facts.is_in_file(database.name, name, Ip::v4(address));
    };
    EXPECT_FALSE(is_in_file("fw2", 0xc0000202));
    ASSERT_TRUE(ensure_schema(database, [](const std::string&) {}));
    FrontendRow row;
    row.name = "fw2";
    row.instance = 1;
    row.gossip_address = Ip::v4(0xc0000202);
    row.gossip_port = 7946;
    ASSERT_TRUE(make_registry(database).value()->beat(row));
    EXPECT_TRUE(is_in_file("fw2", 0xc0000203));
    EXPECT_TRUE(is_in_file("other", 0xc0000202));
    EXPECT_FALSE(is_in_file("other", 0xc0000203));
}

}  // namespace
}  // namespace leasehold
