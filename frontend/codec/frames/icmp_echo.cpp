#include "codec/frames/icmp_echo.h"

#include "codec/frames/ip_udp.h"

// packet      = ip-header ( echo / unreachable )
// ip-header   = %x45-4F tos total-length(2) identification(2) flags-and-offset(2) ttl %d1
//               header-checksum(2) source(4) destination(4) *ip-option
// echo        = ( %d8 / %d0 ) %d0 checksum(2) identifier(2) sequence(2) *data
// unreachable = %d3 code checksum(2) unused(4) ip-header %d8 %d0 checksum(2) identifier(2)
//               sequence(2) *data      ; the beginning of the request

namespace leasehold {
namespace {

constexpr std::uint8_t kIcmp = 1;
constexpr std::size_t kChecksumAt = 2;

struct IpPacket {
    Ip source, destination;
    ByteView payload;
};

/// The length is not looked at: a packet that is quoted has lost its end.
Result<IpPacket> read_ip(ByteView packet) {
    Reader reader(packet);
    const std::uint8_t first = reader.u8();
    const std::size_t header = (first & 0x0fU) * std::size_t{4};
    reader.bytes(8);
    const std::uint8_t protocol = reader.u8();
    reader.bytes(2);
    const Ip source = Ip::v4(reader.u32());
    const Ip destination = Ip::v4(reader.u32());
    if (!reader.ok() || header < kIpHeader || header > packet.size()) {
        return fail("the IP header is cut short: " + std::to_string(packet.size()) + " bytes");
    }
    if (first >> 4 != 4 || protocol != kIcmp) return fail("no ICMP in IPv4");
    return IpPacket{source, destination, packet.subspan(header)};
}

struct Message {
    std::uint8_t type = 0;
    std::uint16_t identifier = 0, sequence = 0;
};

Result<Message> read_message(ByteView bytes) {
    Reader reader(bytes);
    Message message;
    message.type = reader.u8();
    reader.bytes(3);
    message.identifier = reader.u16();
    message.sequence = reader.u16();
    if (!reader.ok()) {
        return fail("the ICMP message is cut short: " + std::to_string(bytes.size()) + " bytes");
    }
    return message;
}

Bytes message_of(std::uint8_t type, ByteView rest) {
    Writer out;
    out.u8(type);
    out.u8(0);
    out.u16(0);
    out.bytes(rest);
    Bytes message = out.take();
    const std::uint16_t checksum = internet_checksum(message);
    message[kChecksumAt] = static_cast<std::uint8_t>(checksum >> 8);
    message[kChecksumAt + 1] = static_cast<std::uint8_t>(checksum);
    return message;
}

Bytes ip_packet(const Ip& source, const Ip& destination, ByteView payload) {
    static constexpr std::uint8_t kVersionAndLength = 0x45, kTimeToLive = 64;
    static constexpr std::size_t kHeaderChecksumAt = 10;
    Writer out;
    out.u8(kVersionAndLength);
    out.u8(0);
    out.u16(static_cast<std::uint16_t>(kIpHeader + payload.size()));
    out.u32(0);
    out.u8(kTimeToLive);
    out.u8(kIcmp);
    out.u16(0);
    out.u32(source.number());
    out.u32(destination.number());
    Bytes packet = out.take();
    const std::uint16_t checksum = internet_checksum(packet);
    packet[kHeaderChecksumAt] = static_cast<std::uint8_t>(checksum >> 8);
    packet[kHeaderChecksumAt + 1] = static_cast<std::uint8_t>(checksum);
    packet.insert(packet.end(), payload.begin(), payload.end());
    return packet;
}

}  // namespace

Result<IcmpEcho> decode_icmp_echo(ByteView packet) {
    static constexpr std::size_t kUnreachableHeader = 8;
    const auto outer = read_ip(packet);
    if (!outer) return std::unexpected(outer.error());
    auto message = read_message(outer->payload);
    if (!message) return std::unexpected(message.error());
    if (internet_checksum(outer->payload) != 0) return fail("the ICMP checksum is wrong");
    IcmpEcho echo;
    echo.kind = static_cast<IcmpEcho::Kind>(message->type);
    switch (echo.kind) {
        case IcmpEcho::Kind::Request:
            echo.address = outer->destination;
            break;
        case IcmpEcho::Kind::Reply:
            echo.address = outer->source;
            break;
        case IcmpEcho::Kind::Unreachable: {
            const auto quoted = read_ip(outer->payload.subspan(kUnreachableHeader));
            if (!quoted) return std::unexpected(quoted.error());
            message = read_message(quoted->payload);
            if (!message) return std::unexpected(message.error());
            if (message->type != static_cast<std::uint8_t>(IcmpEcho::Kind::Request)) {
                return fail("what could not be delivered is no echo request");
            }
            echo.address = quoted->destination;
            break;
        }
        default:
            return fail("an ICMP message of type " + std::to_string(message->type));
    }
    echo.identifier = message->identifier;
    echo.sequence = message->sequence;
    return echo;
}

Bytes encode(const IcmpEcho& echo) {
    const auto message = [&](IcmpEcho::Kind kind) {
        Writer rest;
        rest.u16(echo.identifier);
        rest.u16(echo.sequence);
        return message_of(static_cast<std::uint8_t>(kind), rest.view());
    };
    const Ip nobody = Ip::v4(0);
    switch (echo.kind) {
        case IcmpEcho::Kind::Request:
            break;
        case IcmpEcho::Kind::Reply:
            return ip_packet(echo.address, nobody, message(echo.kind));
        case IcmpEcho::Kind::Unreachable: {
            Writer rest;
            rest.u32(0);
            rest.bytes(ip_packet(nobody, echo.address, message(IcmpEcho::Kind::Request)));
            return ip_packet(
                nobody, nobody,
                message_of(static_cast<std::uint8_t>(IcmpEcho::Kind::Unreachable), rest.view()));
        }
    }
    return ip_packet(nobody, echo.address, message(IcmpEcho::Kind::Request));
}

}  // namespace leasehold
