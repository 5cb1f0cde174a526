#include "codec/frames/icmp_echo.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

using Kind = IcmpEcho::Kind;

std::string refusal(const Bytes& message) {
    const auto echo = decode_icmp_echo(message);
    return echo ? "" : echo.error().message;
}

TEST(IcmpEcho, EveryKindComesBackAsItWasWritten) {
    for (const Kind kind : {Kind::Request, Kind::Reply}) {
        const IcmpEcho echo{kind, 0x1234, 0xfffe};
        const auto read = decode_icmp_echo(encode(echo));
        ASSERT_TRUE(read) << read.error().message;
        EXPECT_EQ(*read, echo);
    }
}

// RFC 792, as ping(8) of Debian sends it, but for its data.
TEST(IcmpEcho, WritesARequestAsRfc792Says) {
    EXPECT_EQ(to_hex(encode(IcmpEcho{Kind::Request, 1, 2})), "0800f7fc00010002");
}

TEST(IcmpEcho, SaysWhyItRefusesAMessage) {
    EXPECT_EQ(refusal({0, 0, 0xff}), "the ICMP message is cut short: 3 bytes");
    EXPECT_EQ(refusal({0, 0, 0xff, 0xfc, 0, 1, 0, 3}), "the ICMP checksum is wrong");
    EXPECT_EQ(refusal({3, 0, 0xfc, 0xfc, 0, 1, 0, 2}), "an ICMP message of type 3");
}

}  // namespace
}  // namespace leasehold
