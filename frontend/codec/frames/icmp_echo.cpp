#include "codec/frames/icmp_echo.h"

#include "codec/frames/ip_udp.h"

// echo = ( %d8 / %d0 ) %d0 checksum(2) identifier(2) sequence(2) *data

namespace leasehold {

Result<IcmpEcho> decode_icmp_echo(ByteView message) {
    Reader reader(message);
    const std::uint8_t type = reader.u8();
    reader.bytes(3);
    IcmpEcho echo{static_cast<IcmpEcho::Kind>(type)};
    echo.identifier = reader.u16();
    echo.sequence = reader.u16();
    if (!reader.ok()) {
        return fail("the ICMP message is cut short: " + std::to_string(message.size()) + " bytes");
    }
    if (internet_checksum(message) != 0) return fail("the ICMP checksum is wrong");
    if (echo.kind != IcmpEcho::Kind::Request && echo.kind != IcmpEcho::Kind::Reply) {
        return fail("an ICMP message of type " + std::to_string(type));
    }
    return echo;
}

Bytes encode(const IcmpEcho& echo) {
    const auto with_checksum = [&](std::uint16_t checksum) {
        Writer out;
        out.u8(static_cast<std::uint8_t>(echo.kind));
        out.u8(0);
        out.u16(checksum);
        out.u16(echo.identifier);
        out.u16(echo.sequence);
        return out.take();
    };
    return with_checksum(internet_checksum(with_checksum(0)));
}

}  // namespace leasehold
