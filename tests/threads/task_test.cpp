#include "threads/task.h"

#include <gtest/gtest.h>

#include "tests/server/patience.h"

namespace leasehold {
namespace {

TEST(Task, CanBeAskedAgainOrAbandonedWhileItsCallBlocks) {
    std::promise<void> release;
    const auto call = [gate = release.get_future().share()] {
        gate.wait();
        return 7;
    };
    EXPECT_FALSE(Task<int>("abandoned", call).wait({}));
    Task<int> task("awaited", call);
    EXPECT_FALSE(task.wait({}));
    EXPECT_FALSE(task.wait(milliseconds(1)));
    release.set_value();
    EXPECT_EQ(task.wait(kPatience).value().value(), 7);
}

}  // namespace
}  // namespace leasehold
