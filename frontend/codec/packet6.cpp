#include "codec/packet6.h"

#include <algorithm>

#include "base/check.h"
#include "codec/option_defs6.h"

namespace leasehold {

// A message on the wire (RFC 9915 §8, §9); numbers in brackets are bytes, integers big-endian:
//
//   message := type[1] transaction[3] option*                   any type but 12 and 13
//            | type[1] hops[1] link[16] peer[16] option*        12 and 13; one option has the code
//            9
//   option  := code[2] length[2] data[length]                   the data of that one is a message

namespace {

constexpr std::size_t kHeadSize6 = 4, kRelayHeadSize6 = 34;

bool is_relay_message(ByteView message) {
    return !message.empty() &&
           (message.front() == static_cast<std::uint8_t>(MessageType6::RelayForward) ||
            message.front() == static_cast<std::uint8_t>(MessageType6::RelayReply));
}

/// The type of a relay message around one of this type.
MessageType6 type_around(MessageType6 type) {
    switch (type) {
        case MessageType6::Advertise:
        case MessageType6::Reply:
        case MessageType6::Reconfigure:
        case MessageType6::RelayReply:
        case MessageType6::LeaseQueryReply:
        case MessageType6::AddrRegReply:
            return MessageType6::RelayReply;
        default:
            return MessageType6::RelayForward;
    }
}

/// Where in the datagram a part of it begins.
std::string place_of(ByteView part, ByteView wire) {
    return " at byte " + std::to_string(part.data() - wire.data());
}

std::unexpected<Error> too_short(std::string_view what, std::size_t least, ByteView message,
                                 ByteView wire) {
    return fail(std::string(what) + " has at least " + std::to_string(least) + " bytes, got " +
                std::to_string(message.size()) + place_of(message, wire));
}

/// Why the first option of this field cannot be taken.
std::unexpected<Error> overrun(ByteView field, ByteView wire) {
    if (field.size() < kOptionHeadSize6) {
        return too_short("an option", kOptionHeadSize6, field, wire);
    }
    Reader reader(field);
    const std::uint16_t code = reader.u16(), length = reader.u16();
    return fail("option " + std::to_string(code) + place_of(field, wire) +
                " runs over the end of its message: it claims " + std::to_string(length) +
                " bytes of data, " + std::to_string(reader.remaining()) + " are left");
}

/// Reads a relay message and returns the message in it.
Result<ByteView> read_relay(ByteView message, ByteView wire, Relay6& relay) {
    Reader reader(message);
    reader.u8();  // the type
    relay.hops = reader.u8();
    relay.link = take_ip6(reader);
    relay.peer = take_ip6(reader);
    if (!reader.ok()) return too_short("a relay message", kRelayHeadSize6, message, wire);
    std::optional<ByteView> inside;
    for (ByteView field = reader.rest(); !field.empty();) {
        const ByteView begin = field;
        const auto option = take_option6(field);
        if (!option) return overrun(field, wire);
        if (option->code != option6::kRelayMessage) {
            relay.options.append(option->code, to_bytes(option->data));
        } else if (!inside) {
            inside = option->data;
        } else {
            return fail("expected one relayed message (option 9), got a second one" +
                        place_of(begin, wire));
        }
    }
    if (inside) return *inside;
    return fail("the relay message" + place_of(message, wire) +
                " carries no message: it has no option 9");
}

/// Reads all relay messages, the outermost first, and returns the message in them.
Result<ByteView> read_relays(ByteView wire, std::vector<Relay6>& relays) {
    ByteView message = wire;
    while (is_relay_message(message)) {
        if (relays.size() == kRelaysMax6) {
            return fail("expected at most " + std::to_string(kRelaysMax6) +
                        " relay messages in each other, got another one" + place_of(message, wire));
        }
        const Result<ByteView> inside = read_relay(message, wire, relays.emplace_back());
        if (!inside) return inside;
        const auto around = static_cast<MessageType6>(message.front());
        message = *inside;
        if (message.empty()) break;
        const auto type = static_cast<MessageType6>(message.front());
        if (type_around(type) == around) continue;
        return fail("a message of type " + std::string(name_of(type)) + place_of(message, wire) +
                    " comes in " + std::string(name_of(type_around(type))) + ", not in " +
                    std::string(name_of(around)));
    }
    return message;
}

Bytes relayed(const Relay6& relay, MessageType6 type, ByteView message) {
    check(!relay.link.is_v4() && !relay.peer.is_v4(), "relay messages have IPv6 addresses");
    Writer out;
    out.u8(static_cast<std::uint8_t>(type));
    out.u8(relay.hops);
    out.bytes(relay.link.bytes());
    out.bytes(relay.peer.bytes());
    write_options6(relay.options, out);
    write_option6(option6::kRelayMessage, message, out);
    return out.take();
}

}  // namespace

std::string_view name_of(MessageType6 type) {
    switch (type) {
        case MessageType6::Solicit:
            return "SOLICIT";
        case MessageType6::Advertise:
            return "ADVERTISE";
        case MessageType6::Request:
            return "REQUEST";
        case MessageType6::Confirm:
            return "CONFIRM";
        case MessageType6::Renew:
            return "RENEW";
        case MessageType6::Rebind:
            return "REBIND";
        case MessageType6::Reply:
            return "REPLY";
        case MessageType6::Release:
            return "RELEASE";
        case MessageType6::Decline:
            return "DECLINE";
        case MessageType6::Reconfigure:
            return "RECONFIGURE";
        case MessageType6::InformationRequest:
            return "INFORMATION_REQUEST";
        case MessageType6::RelayForward:
            return "RELAY_FORWARD";
        case MessageType6::RelayReply:
            return "RELAY_REPLY";
        case MessageType6::LeaseQuery:
            return "LEASEQUERY";
        case MessageType6::LeaseQueryReply:
            return "LEASEQUERY_REPLY";
        case MessageType6::LeaseQueryDone:
            return "LEASEQUERY_DONE";
        case MessageType6::LeaseQueryData:
            return "LEASEQUERY_DATA";
        case MessageType6::AddrRegInform:
            return "ADDR_REG_INFORM";
        case MessageType6::AddrRegReply:
            return "ADDR_REG_REPLY";
    }
    return "UNKNOWN";
}

Result<Packet6> decode6(ByteView wire) {
    if (wire.size() > kMessageSizeMax6) {
        return fail("a DHCPv6 message has at most " + std::to_string(kMessageSizeMax6) +
                    " bytes, got " + std::to_string(wire.size()));
    }
    Packet6 packet;
    const Result<ByteView> message = read_relays(wire, packet.relays);
    if (!message) return std::unexpected(message.error());
    Reader reader(*message);
    packet.type = static_cast<MessageType6>(reader.u8());
    const std::uint32_t first = reader.u8();
    packet.transaction = first << 16 | reader.u16();
    if (!reader.ok()) return too_short("a DHCPv6 message", kHeadSize6, *message, wire);
    for (ByteView field = reader.rest(); !field.empty();) {
        const auto option = take_option6(field);
        if (!option) return overrun(field, wire);
        packet.options.append(option->code, to_bytes(option->data));
    }
    return packet;
}

Bytes encode(const Packet6& packet) {
    std::size_t around = 0;  // what relay messages take
    for (const Relay6& relay : packet.relays) {
        around += kRelayHeadSize6 + kOptionHeadSize6;
        for (const Option& option : relay.options) around += kOptionHeadSize6 + option.data.size();
    }
    check(around + kHeadSize6 <= kMessageSizeMax6, "relay messages leave room for a message");

    Writer message;
    message.u8(static_cast<std::uint8_t>(packet.type));
    message.u8(static_cast<std::uint8_t>(packet.transaction >> 16));
    message.u16(static_cast<std::uint16_t>(packet.transaction));
    for (const Option& option : packet.options) {
        const std::size_t size = message.size() + kOptionHeadSize6 + option.data.size();
        if (around + size <= kMessageSizeMax6) write_option6(option.code, option.data, message);
    }
    Bytes wire = message.take();
    std::for_each(packet.relays.rbegin(), packet.relays.rend(), [&](const Relay6& relay) {
        wire = relayed(relay, type_around(packet.type), wire);
    });
    return wire;
}

}  // namespace leasehold
