// DHCPv6 as clients speak it (RFC 9915 §18.2), through a relay on their link: a message has an
// identity association for each kind of lease that its client wants.

#include <algorithm>

#include "codec/duid.h"
#include "codec/ia.h"
#include "codec/option_defs6.h"
#include "codec/packet6.h"
#include "language.h"

namespace leasehold::sim {
namespace {

const Ip kRelay = *Ip::from_text("2001:db8:1::1"), kClient = *Ip::from_text("fe80::1");

MessageType6 type_of(ClientState about) {
    switch (about) {
        case ClientState::Selecting:
            return MessageType6::Solicit;
        case ClientState::Renewing:
            return MessageType6::Renew;
        // RFC 9915 §18.2.12: who has a prefix asks so, when it comes back.
        case ClientState::Rebinding:
        case ClientState::Rebooting:
            return MessageType6::Rebind;
        case ClientState::Releasing:
            return MessageType6::Release;
        case ClientState::Declining:
            return MessageType6::Decline;
        default:
            return MessageType6::Request;
    }
}

Ia association_of(const Leased& lease) {
    Ia ia{lease.kind == LeaseKind::Pd ? Ia::Kind::Pd : Ia::Kind::Na, lease.iaid, 0, 0, {}, {}};
    if (lease.is_any()) ia.addresses = {{lease.space.address, lease.space.length, 0, 0, {}}};
    return ia;
}

}  // namespace

Message say6(const Saying& saying) {
    const MessageType6 type = type_of(saying.about);
    Packet6 packet;
    packet.type = type;
    packet.transaction = saying.transaction;
    packet.options.append(option6::kClientId, make_duid_ll(1, saying.hwaddr));
    if (type != MessageType6::Solicit && type != MessageType6::Rebind) {
        packet.options.append(option6::kServerId, saying.server);
    }
    const std::int64_t hundredths = saying.waited.value_or(Duration{}).us / 10'000;
    packet.options.set_u16(option6::kElapsedTime,
                           static_cast<std::uint16_t>(std::min<std::int64_t>(hundredths, 0xffff)));
    if (saying.in_a_hurry) packet.options.append(option6::kRapidCommit, {});
    for (const Leased& lease : saying.leases) {
        // Nobody else on the link can use a prefix.
        const bool declinable = lease.kind == LeaseKind::Na;
        if (type != MessageType6::Decline || declinable) {
            write_ia(association_of(lease), packet.options);
        }
    }
    if (!saying.hostname.empty()) {
        // RFC 4704 §4.1: the flag S.
        packet.options.append(option6::kClientFqdn, fqdn_option({1}, saying));
    }
    packet.relays = {{0, kRelay, kClient, {}}};
    const Arrival arrival{kRelay, kServerPort6, {}, "eth0", {}};
    return {std::string(name_of(type)), {encode(packet), arrival}, true};
}

Result<Answer> hear6(ByteView wire) {
    return decode6(wire).transform([](const Packet6& packet) {
        Answer answer;
        answer.name = name_of(packet.type);
        answer.transaction = packet.transaction;
        if (const Bytes* duid = packet.options.find(option6::kClientId)) {
            const Bytes hwaddr = hwaddr_of_duid(*duid).value_or(Bytes());
            if (hwaddr.size() == answer.hwaddr.size()) {
                std::ranges::copy(hwaddr, answer.hwaddr.begin());
            }
        }
        if (const Bytes* server = packet.options.find(option6::kServerId)) answer.server = *server;
        answer.at_once = packet.options.contains(option6::kRapidCommit);
        for (const Ia& ia : read_ias(packet.options)) {
            const LeaseKind kind = ia.kind == Ia::Kind::Pd ? LeaseKind::Pd : LeaseKind::Na;
            for (const IaAddress& one : ia.addresses) {
                // RFC 9915 §18.2.10.1: without a lifetime it is over.
                if (one.valid == 0) continue;
                answer.leases.push_back({kind, {one.address, one.length}, one.valid});
                answer.renew_after = ia.t1 != 0 ? ia.t1 : one.preferred / 2;
                answer.rebind_after = ia.t2 != 0 ? ia.t2 : one.preferred * 4 / 5;
            }
        }
        if (packet.type == MessageType6::Advertise) {
            answer.kind = Answer::Kind::Offer;
        } else if (!answer.leases.empty()) {
            answer.kind = Answer::Kind::Lease;
        }
        return answer;
    });
}

}  // namespace leasehold::sim
