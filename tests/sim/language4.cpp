// DHCPv4 as clients speak it (RFC 2131 §4.4, table 5).

#include <algorithm>

#include "codec/option_defs.h"
#include "codec/packet4.h"
#include "language.h"

namespace leasehold::sim {
namespace {

const Ip kRelay = Ip::v4(0xc0000201);  // 192.0.2.1

MessageType4 type_of(ClientState about) {
    switch (about) {
        case ClientState::Selecting:
            return MessageType4::Discover;
        case ClientState::Releasing:
            return MessageType4::Release;
        case ClientState::Declining:
            return MessageType4::Decline;
        default:
            return MessageType4::Request;
    }
}

/// What a client leases, it sends from.
bool uses_address(ClientState about) {
    return about == ClientState::Renewing || about == ClientState::Rebinding ||
           about == ClientState::Releasing;
}

bool names_server(ClientState about) {
    return about == ClientState::Requesting || about == ClientState::Releasing ||
           about == ClientState::Declining;
}

}  // namespace

Message say4(const Saying& saying) {
    const ClientState about = saying.about;
    const Leased& lease = saying.leases.front();
    const bool to_all = about != ClientState::Renewing && about != ClientState::Releasing;
    const MessageType4 type = type_of(about);
    Packet4 packet;
    packet.xid = saying.transaction;
    std::ranges::copy(saying.hwaddr, packet.chaddr.begin());
    packet.secs = static_cast<std::uint16_t>(saying.waited.value_or(Duration{}).us / seconds(1).us);
    if (to_all) packet.giaddr = kRelay;
    packet.options.set_u8(option4::kMessageType, static_cast<std::uint8_t>(type));
    if (uses_address(about)) {
        packet.ciaddr = lease.space.address;
    } else if (lease.is_any()) {
        packet.options.set_ip4(option4::kRequestedAddress, lease.space.address);
    }
    if (names_server(about)) packet.options.set(option4::kServerIdentifier, saying.server);
    if (saying.in_a_hurry) packet.options.set(option4::kRapidCommit, {});
    if (!saying.hostname.empty()) {
        // RFC 4702 §2: the flags E and S, and two unused codes.
        packet.options.set(option4::kClientFqdn, fqdn_option({5, 0, 0}, saying));
    }
    const Arrival arrival{
        to_all ? kRelay : packet.ciaddr, to_all ? kServerPort4 : kClientPort4, {}, "eth0", {}};
    return {std::string(name_of(type)), {encode(packet, 1472), arrival}, to_all};
}

Result<Answer> hear4(ByteView wire) {
    return decode4(wire).transform([](const Packet4& packet) {
        const OptionMap& options = packet.options;
        const auto type = static_cast<MessageType4>(options.u8(option4::kMessageType).value_or(0));
        Answer answer;
        answer.name = name_of(type);
        if (type == MessageType4::Offer) answer.kind = Answer::Kind::Offer;
        if (type == MessageType4::Ack) answer.kind = Answer::Kind::Lease;
        answer.transaction = packet.xid;
        std::copy_n(packet.chaddr.begin(), answer.hwaddr.size(), answer.hwaddr.begin());
        if (const Bytes* server = options.find(option4::kServerIdentifier)) answer.server = *server;
        const std::uint32_t lifetime = options.u32(option4::kLeaseTime).value_or(0);
        if (!packet.yiaddr.is_unspecified()) {
            answer.leases = {{LeaseKind::V4, {packet.yiaddr, 32}, lifetime}};
        }
        answer.renew_after = options.u32(option4::kRenewalTime).value_or(lifetime / 2);
        answer.rebind_after = options.u32(option4::kRebindingTime).value_or(lifetime * 7 / 8);
        answer.at_once = options.contains(option4::kRapidCommit);
        return answer;
    });
}

}  // namespace leasehold::sim
