#include "codec/frames/icmp_echo.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

using Kind = IcmpEcho::Kind;

const Ip kAddress = Ip::from_text("192.0.2.15").value();

std::string refusal(const Bytes& packet) {
    const auto echo = decode_icmp_echo(packet);
    return echo ? "" : echo.error().message;
}

TEST(IcmpEcho, EveryKindComesBackAsItWasWritten) {
    for (const Kind kind : {Kind::Request, Kind::Reply, Kind::Unreachable}) {
        const IcmpEcho echo{kind, kAddress, 0x1234, 0xfffe};
        const auto read = decode_icmp_echo(encode(echo));
        ASSERT_TRUE(read) << read.error().message;
        EXPECT_EQ(*read, echo);
    }
}

// RFC 792, as ping(8) of Debian sends it, but for its data.
TEST(IcmpEcho, WritesARequestAsRfc792Says) {
    const Bytes packet = encode({Kind::Request, kAddress, 1, 2});
    EXPECT_EQ(to_hex(ByteView(packet).subspan(20)), "0800f7fc00010002");
    EXPECT_EQ(to_hex(ByteView(packet).first(10)), "4500001c000000004001");
}

TEST(IcmpEcho, RefusesWhatIsNoneAndSaysWhy) {
    const Bytes good = encode({Kind::Reply, kAddress, 1, 2});
    const auto changed = [&](std::size_t at, std::uint8_t value) {
        Bytes packet = good;
        packet[at] = value;
        return packet;
    };
    EXPECT_EQ(refusal({}), "the IP header is cut short: 0 bytes");
    EXPECT_EQ(refusal(Bytes(good.begin(), good.begin() + 24)),
              "the ICMP message is cut short: 4 bytes");
    EXPECT_EQ(refusal(changed(9, 17)), "no ICMP in IPv4");
    EXPECT_EQ(refusal(changed(0, 0x65)), "no ICMP in IPv4");
    EXPECT_EQ(refusal(changed(0, 0x4f)), "the IP header is cut short: 28 bytes");
    EXPECT_EQ(refusal(changed(27, 3)), "the ICMP checksum is wrong");
}

TEST(IcmpEcho, RefusesAnUnreachableMessageAboutSomethingElse) {
    Bytes packet = encode({Kind::Unreachable, kAddress, 1, 2});
    // The type of what is quoted, and the outer checksum: from 8 to 0, so 0x0800 more.
    packet[20 + 8 + 20] = 0;
    const unsigned sum = (packet[22] << 8 | packet[23]) + 0x0800U;
    const unsigned folded = (sum & 0xffffU) + (sum >> 16);
    packet[22] = static_cast<std::uint8_t>(folded >> 8);
    packet[23] = static_cast<std::uint8_t>(folded);
    EXPECT_EQ(refusal(packet), "what could not be delivered is no echo request");
}

}  // namespace
}  // namespace leasehold
