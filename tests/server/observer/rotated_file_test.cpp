// Log files that are rotated as Kea's are: maxsize, maxver.
#include "server/observer/rotated_file.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <algorithm>

#include "tests/support/files.h"
#include "tests/support/scratch_folder.h"

namespace leasehold {
namespace {

constexpr std::uint32_t kSizeLeast = 204800;

struct Folder : test::ScratchFolder {
    std::string file = path() + "/log";

    std::unique_ptr<LogTarget> open(std::uint32_t size_max, std::uint32_t versions_max) const {
        return std::move(LogTarget::open({file, "", size_max, versions_max}).value());
    }
    std::string text(const std::string& version = "") const {
        return test::text_of(file + version);
    }
};

/// `count` lines of 1,000 octets, which begin with a letter each.
void write(LogTarget& target, char letter, std::size_t count) {
    LogLines lines;
    for (std::size_t i = 0; i < count; ++i) lines.add(std::string(999, letter) + "\n", 0);
    EXPECT_EQ(target.write(lines, 0, count), 0U);
}

TEST(RotatedFile, BecomesTheNextVersionBeforeItIsLongerThanMaxsize) {
    const Folder folder;
    const auto file = folder.open(300'000, 2);
    for (const char letter : {'a', 'b', 'c', 'd'}) write(*file, letter, 300);
    EXPECT_EQ(folder.text().size(), 300'000U);
    EXPECT_EQ(folder.text()[0], 'd');
    EXPECT_EQ(folder.text(".1")[0], 'c');
    EXPECT_EQ(folder.text(".2")[0], 'b');
    EXPECT_EQ(folder.text(".3"), "");
    // In the midst of what is written at once.
    write(*file, 'e', 700);
    EXPECT_EQ(folder.text().size(), 100'000U);
    EXPECT_EQ(folder.text(".2").size(), 300'000U);
}

TEST(RotatedFile, TakesSmallSizesAndNumbersForKeasLeast) {
    const Folder folder;
    const auto file = folder.open(1, 0);
    write(*file, 'a', 204);
    EXPECT_EQ(folder.text(".1"), "");
    write(*file, 'b', 1);
    EXPECT_EQ(folder.text(".1").size(), 204'000U);
    EXPECT_LE(folder.text(".1").size(), kSizeLeast);
}

TEST(RotatedFile, GrowsForEverWithoutMaxsize) {
    const Folder folder;
    const auto file = folder.open(0, 1);
    write(*file, 'a', 11'000);
    EXPECT_EQ(folder.text().size(), 11'000'000U);
}

TEST(RotatedFile, ContinuesWhatIsThere) {
    const Folder folder;
    write(*folder.open(kSizeLeast, 1), 'a', 200);
    const auto file = folder.open(kSizeLeast, 1);
    write(*file, 'b', 1);
    EXPECT_EQ(folder.text().size(), 201'000U);
    write(*file, 'c', 4);
    EXPECT_EQ(folder.text(".1").size(), 204'000U);
}

// A file of two processes is rotated once, by the first that finds it full.
TEST(RotatedFile, FollowsWhoeverElseRotatesIt) {
    const Folder folder;
    const auto one = folder.open(kSizeLeast, 9), other = folder.open(kSizeLeast, 9);
    for (int i = 0; i < 408; ++i) write(i % 2 == 0 ? *one : *other, i % 2 == 0 ? 'a' : 'b', 1);
    EXPECT_EQ(folder.text().size() + folder.text(".1").size() + folder.text(".2").size(), 408'000U);
    EXPECT_EQ(folder.text(".3"), "");
}

TEST(RotatedFile, IsForItsOwnerAndGroupWhateverTheUmaskIs) {
    const Folder folder;
    const auto mode = [&](const std::string& version) {
        struct stat found{};
        stat((folder.file + version).c_str(), &found);
        return found.st_mode & 0777U;
    };
    const mode_t before = umask(0);
    const auto file = folder.open(kSizeLeast, 1);
    EXPECT_EQ(mode(""), 0640U);
    // Made by somebody else, for everybody.
    chmod(folder.file.c_str(), 0664);
    const auto again = folder.open(kSizeLeast, 1);
    EXPECT_EQ(mode(""), 0660U);
    write(*again, 'a', 205);
    umask(before);
    EXPECT_EQ(mode(""), 0660U);
    EXPECT_EQ(mode(".1"), 0660U);
}

}  // namespace
}  // namespace leasehold
