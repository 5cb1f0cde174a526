#include "server/folders.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <fstream>

#include "domain/settings/process_settings.h"
#include "tests/support/scratch_folder.h"

namespace leasehold {
namespace {

ProcessSettings with_lease_file(const std::string& file) {
    ProcessSettings config;
    config.lease_database.name = file;
    return config;
}

mode_t mode_of(const std::string& folder) {
    struct stat found{};
    return stat(folder.c_str(), &found) == 0 ? found.st_mode & 0777U : 0;
}

TEST(Folders, AreMadeForLeasesLogsAndSocketsAndNobodyElseReadsThem) {
    const test::ScratchFolder folder;
    ProcessSettings config = with_lease_file(folder.path() + "/data/of/ours/leases.sqlite");
    config.loggers.emplace_back().outputs = {{"stdout"}, {folder.path() + "/log/kea-dhcp4.log"}};
    config.control_sockets.emplace_back().path = folder.path() + "/run/socket";
    EXPECT_TRUE(impossible_folders(config).empty());
    EXPECT_EQ(mode_of(folder.path() + "/data"), 0U);
    EXPECT_TRUE(make_folders(config));
    for (const char* made : {"/data", "/data/of/ours", "/log", "/run"}) {
        EXPECT_EQ(mode_of(folder.path() + made) & 0757U, 0750U) << made;
    }
    EXPECT_TRUE(make_folders(config));
}

TEST(Folders, ThatNobodyCanMakeAreNamedWithWhatToDo) {
    const test::ScratchFolder folder;
    std::ofstream(folder.path() + "/file") << "text";
    const ProcessSettings config = with_lease_file(folder.path() + "/file/data/leases.sqlite");
    const auto made = make_folders(config);
    ASSERT_FALSE(made);
    EXPECT_TRUE(made.error().message.starts_with("lease-database: the folder " + folder.path() +
                                                 "/file/data of " + folder.path() +
                                                 "/file/data/leases.sqlite cannot be made (Not a "
                                                 "directory): make it, writable for the user "))
        << made.error().message;
    EXPECT_EQ(impossible_folders(config), std::vector{made.error().message});
    EXPECT_EQ(impossible_folders(with_lease_file("/proc/leasehold/leases.sqlite")).size(), 1U);
}

TEST(Folders, TellWhereALogIsOrCouldBe) {
    const test::ScratchFolder folder;
    const std::string log = folder.path() + "/log";
    EXPECT_EQ(output_place_at(log).kind, OutputPlace::Kind::Missing);
    EXPECT_TRUE(output_place_at(log + "/in/new/folders").writable);
    std::ofstream(log) << "a line\n";
    EXPECT_EQ(output_place_at(log).kind, OutputPlace::Kind::File);
    EXPECT_FALSE(output_place_at(log + "/below/a/file").writable);
    EXPECT_FALSE(output_place_at("/proc/leasehold/log").writable);
    EXPECT_FALSE(is_listened_at(log));
}

TEST(Folders, LetACommandKeepOnlyItsOwnFilesInTheStartFolder) {
    ProcessSettings config = with_lease_file("/srv/leases");
    config.loggers.emplace_back().outputs = {{"/srv/log"}};
    const HostFacts host =
        facts_for_command({}, {nullptr, nullptr, std::make_shared<ProcessSettings>(config)});
    EXPECT_TRUE(host.allows_in_start_folder("/srv/log"));
    EXPECT_FALSE(host.allows_in_start_folder("/srv/leases"));
    EXPECT_FALSE(host.allows_in_start_folder("/srv/.profile"));
}

TEST(Folders, DoNotMatterToADatabaseThatIsNoFile) {
    ProcessSettings config = with_lease_file("/proc/leasehold");
    config.lease_database.type = DatabaseType::Postgres;
    EXPECT_TRUE(make_folders(config));
    EXPECT_TRUE(impossible_folders(config).empty());
}

}  // namespace
}  // namespace leasehold
