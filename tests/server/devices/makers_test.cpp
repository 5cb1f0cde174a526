#include "server/devices/makers.h"

#include <gtest/gtest.h>

namespace leasehold::test {

TEST(Makers, FindsTheLongestPrefixOfAPublicAddress) {
    Makers makers;
    makers.add(
        "Registry,Assignment,Organization Name,Organization Address\r\n"
        "MA-L,70B3D5,\"Large, \"\"Inc\"\"\",\"Street\nTown\"\r\nMA-L,020701,Ancient,\r\n");
    makers.add("MA-S,70B3D5F2F,Small ,\r\nMA-M,70B3D5F,R&amp;D,\r\nMA-L,000001,Private,\r\n");
    const auto maker = [&](const char* hwaddr) { return makers.of(from_hex(hwaddr).value()); };
    EXPECT_EQ(maker("70b3d5f2f001"), "Small");
    EXPECT_EQ(maker("70b3d5f2e001"), "R&D");
    EXPECT_EQ(maker("70b3d5000001"), "Large, \"Inc\"");
    for (const char* unknown : {"020701000001", "000001000001", "70b3d5", "70b3d6000001"})
        EXPECT_EQ(maker(unknown), "");
}

}  // namespace leasehold::test
