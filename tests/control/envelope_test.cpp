// What reading a request costs. The transcripts show what it answers.
#include "control/envelope.h"

#include <gtest/gtest.h>

#include <chrono>
#include <iostream>

namespace leasehold {
namespace {

TEST(Envelope, ReadsALongListOfMapsInLinearTime) {
    const Json list(200'000, Json::object());
    const auto start = std::chrono::steady_clock::now();
    const auto read = parse_json(list.dump());
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - start;
    std::cout << list.size() << " maps in " << took.count() << " s\n";
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(read->size(), list.size());
    EXPECT_LT(took.count(), 10);
}

}  // namespace
}  // namespace leasehold
