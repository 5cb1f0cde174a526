#include "store/registry/server_duid.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

// RFC 6355 §4: type 4 and a UUID; RFC 9562 §5.4: a random one.
TEST(ServerDuid, IsARandomUuid) {
    const Bytes duid = new_server_duid().value();
    ASSERT_EQ(duid.size(), 18U);
    EXPECT_EQ(duid[0], 0);
    EXPECT_EQ(duid[1], 4);
    EXPECT_EQ(duid[8] >> 4, 4);
    EXPECT_EQ(duid[10] >> 6, 2);
    EXPECT_NE(duid, new_server_duid().value());
}

}  // namespace
}  // namespace leasehold
