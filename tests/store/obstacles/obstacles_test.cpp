#include "store/obstacles/obstacles.h"

#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

class ObstacleTest : public ::testing::Test {
  protected:
    void look_after(Duration time, const Locks& found = {}) {
        now_ = now_ + time;
        obstacles_.watch([&](const Locks&) { return found; });
    }

    MonotonicTime now_{1};
    std::vector<ObstacleNote> notes_;
    Obstacles obstacles_{[this](ObstacleNote note, const std::string&) { notes_.push_back(note); },
                         [this] { return now_; }};
};

TEST_F(ObstacleTest, ARowCountsFromTheSecondLookThatFindsItLockedUntilOneDoesNot) {
    const Locks first{{address(1)}, false, "first"}, second{{address(2)}, false, "second"};
    obstacles_.met_lock(std::vector{address(1), address(2)}, "timeout");
    look_after(seconds(1), first);
    look_after(seconds(1), second);
    EXPECT_EQ(obstacles_.trouble().full_text(), "") << "other frontends' commits";
    for (int look = 0; look < 100; ++look) look_after(seconds(1), second);
    EXPECT_EQ(obstacles_.trouble().full_text(), "second");
    EXPECT_TRUE(obstacles_.expects_locks());
    look_after(seconds(1));
    EXPECT_EQ(obstacles_.trouble().full_text(), "");
    EXPECT_FALSE(obstacles_.expects_locks());
    EXPECT_EQ(notes_, (std::vector{ObstacleNote::Locked, ObstacleNote::Unlocked}));
}

TEST_F(ObstacleTest, ALockThatNoLookFindsCountsWhileWritesKeepFailing) {
    obstacles_.met_lock({}, "timeout");
    look_after(Obstacles::kUnseenLockMin);
    EXPECT_EQ(obstacles_.trouble().full_text(), "");
    obstacles_.met_lock({}, "timeout");
    look_after(seconds(1));
    EXPECT_TRUE(obstacles_.trouble().full_text().ends_with("timeout"));
    look_after(Obstacles::kUnseenLockLasts);
    EXPECT_EQ(notes_, (std::vector{ObstacleNote::Locked, ObstacleNote::Unlocked}));
    EXPECT_FALSE(obstacles_.expects_locks());
}

TEST_F(ObstacleTest, AFullDiskEndsSoonerOnceAWriteHasSucceeded) {
    obstacles_.wrote();
    obstacles_.met_full_disk("no space");
    look_after(Obstacles::kFullDiskMin);
    EXPECT_TRUE(obstacles_.trouble().full_text().ends_with("no space"));
    obstacles_.wrote();
    look_after(seconds(1));
    EXPECT_EQ(notes_, (std::vector{ObstacleNote::DiskFull, ObstacleNote::DiskFree}));
    obstacles_.met_full_disk("no space");
    look_after(Obstacles::kFullDiskLasts);
    EXPECT_EQ(obstacles_.trouble().full_text(), "");
}

}  // namespace
}  // namespace leasehold::test
