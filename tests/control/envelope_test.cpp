// What reading a request costs. The transcripts show what it answers.
#include "control/envelope.h"

#include <gtest/gtest.h>

#include <ctime>
#include <iostream>

namespace leasehold {
namespace {

TEST(Envelope, ReadsALongListOfMapsInLinearTime) {
    const Json list(200'000, Json::object());
    const std::clock_t start = std::clock();  // processor time, which other programs do not add to
    const auto read = parse_json(list.dump());
    const double took = static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
    std::cout << list.size() << " maps in " << took << " s\n";
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(read->size(), list.size());
    EXPECT_LT(took, 10);
}

}  // namespace
}  // namespace leasehold
