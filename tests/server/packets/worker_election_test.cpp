// The election reads a message without classifying it, unless a class could change its subnet.

#include <gtest/gtest.h>

#include "domain/v4/engine4.h"
#include "domain/v6/engine6.h"
#include "tests/server/lab.h"
#include "tests/server/lab6.h"

namespace leasehold {
namespace {

template <class Packet>
void expect_classes_only_behind_a_guard(const Packet& packet, Config config) {
    config.classifies = true;
    const auto read = [&] {
        return read_for_election(packet, datagram(packet).arrival, config, {}).value();
    };
    EXPECT_EQ(read().subnet, &config.subnets.front());
    EXPECT_TRUE(read().classes.empty());
    config.subnets.front().classes = {"ALL"};
    EXPECT_EQ(read().subnet, &config.subnets.front());
    EXPECT_FALSE(read().classes.empty());
}

TEST(PlainLink, NeedsNoClassesInEitherFamily) {
    expect_classes_only_behind_a_guard(discover(), small_config());
    expect_classes_only_behind_a_guard(solicit(), small_config6());
}

}  // namespace
}  // namespace leasehold
