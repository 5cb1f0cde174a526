#include "server/runtime/config_file.h"

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "control/configuration/config_hash.h"
#include "tests/support/scratch_folder.h"

namespace leasehold {
namespace {

mode_t mode_of(const std::string& path) {
    struct stat found{};
    EXPECT_EQ(stat(path.c_str(), &found), 0);
    return found.st_mode & 07777;
}

TEST(ReplaceFile, KeepsTheModeAndTheOldText) {
    const test::ScratchFolder folder;
    const std::string path = folder.path() + "/leasehold.yaml";
    std::ofstream(path) << "old";
    chmod(path.c_str(), 0604);
    ASSERT_TRUE(replace_file(path, "new"));
    EXPECT_EQ(read_file(path), "new");
    EXPECT_EQ(read_file(path + "~"), "old");
    EXPECT_EQ(mode_of(path), 0604U);
    ASSERT_TRUE(replace_file(path, "newer"));
    EXPECT_EQ(read_file(path + "~"), "new");
}

TEST(ReplaceFile, KeepsWhatSomebodyWroteWhateverCommandsWriteLater) {
    const test::ScratchFolder folder;
    const std::string path = folder.path() + "/leasehold.yaml";
    std::ofstream(path) << "Dhcp4: {}  # mine\n";
    for (const int lifetime : {600, 700, 800}) {
        ASSERT_TRUE(replace_file(path, file_text({{"Dhcp4", {{"valid-lifetime", lifetime}}}})));
    }
    EXPECT_EQ(read_file(path + "~"), "Dhcp4: {}  # mine\n");
}

TEST(ReplaceFile, WritesWhatALinkPointsTo) {
    const test::ScratchFolder folder;
    const std::string path = folder.path() + "/leasehold.yaml", link = folder.path() + "/link";
    std::ofstream(path) << "old";
    std::filesystem::create_symlink(path, link);
    ASSERT_TRUE(replace_file(link, "new"));
    EXPECT_TRUE(std::filesystem::is_symlink(link));
    EXPECT_EQ(read_file(path), "new");
}

TEST(ReplaceFile, LeavesNothingBehindWhenItFails) {
    const test::ScratchFolder folder;
    // No file can take the place of a folder.
    const std::string path = folder.path() + "/folder";
    std::filesystem::create_directory(path);
    EXPECT_FALSE(replace_file(path, "new"));
    const std::filesystem::directory_iterator left(folder.path());
    EXPECT_EQ(std::distance(begin(left), end(left)), 1);
    EXPECT_FALSE(replace_file(folder.path() + "/missing/file", "new"));
}

TEST(ReplaceFile, SaysWhatToDoWhereItMayNotWrite) {
    // Nobody may make files there.
    const auto done = replace_file("/sys/leasehold.yaml", "new");
    ASSERT_FALSE(done);
    EXPECT_TRUE(done.error().message.starts_with("cannot write /sys/leasehold.yaml: "));
    EXPECT_NE(done.error().message.find("writable for the user "), std::string::npos)
        << done.error().message;
}

TEST(ReplaceFile, HidesANewFileFromOthers) {
    const test::ScratchFolder folder;
    const std::string path = folder.path() + "/new.json";
    ASSERT_TRUE(replace_file(path, "text"));
    EXPECT_EQ(mode_of(path), 0640U);
}

}  // namespace
}  // namespace leasehold
