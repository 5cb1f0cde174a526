#include "admin/rehearse/captured_message.h"

#include "base/hash.h"
#include "codec/ia.h"
#include "codec/option_defs6.h"
#include "domain/exchange.h"

namespace leasehold {
namespace {

using MessagePurpose = CapturedMessage::Purpose;

Bytes option_or_empty(const OptionMap& options, std::uint16_t code) {
    const Bytes* data = options.find(code);
    return data == nullptr ? Bytes() : *data;
}

MessagePurpose purpose_of(const Packet4& packet, MessageType4 type) {
    using enum MessageType4;
    if (packet.op != kBootRequest) {
        const bool answers = is_bootp(packet) || type == Offer || type == Ack || type == Nak;
        return answers ? MessagePurpose::Reply : MessagePurpose::Other;
    }
    if (is_bootp(packet) || type == Discover) return MessagePurpose::Discover;
    if (type == Inform) return MessagePurpose::Inform;
    if (type == Release || type == Decline) return MessagePurpose::End;
    if (type != Request) return MessagePurpose::Other;
    const bool selects =
        packet.options.contains(option4::kServerIdentifier) && packet.ciaddr.is_unspecified();
    return selects ? MessagePurpose::Select : MessagePurpose::Extend;
}

MessagePurpose purpose_of(MessageType6 type) {
    using enum MessageType6;
    if (type == Advertise || type == Reply) return MessagePurpose::Reply;
    if (type == Solicit) return MessagePurpose::Discover;
    if (type == Request) return MessagePurpose::Select;
    if (type == Renew || type == Rebind) return MessagePurpose::Extend;
    if (type == InformationRequest || type == Confirm) return MessagePurpose::Inform;
    return type == Release || type == Decline ? MessagePurpose::End : MessagePurpose::Other;
}

CapturedMessage captured4(Packet4 packet) {
    using enum MessageType4;
    const auto type =
        static_cast<MessageType4>(packet.options.u8(option4::kMessageType).value_or(0));
    CapturedMessage message;
    message.purpose = purpose_of(packet, type);
    message.is_relayed = !packet.giaddr.is_unspecified();
    message.hwaddr = to_bytes(packet.hwaddr());
    message.client_id = option_or_empty(packet.options, option4::kClientIdentifier);
    // A REQUEST has the xid of its DISCOVER, and a second server's OFFER may come after it.
    const bool is_first_step = type == Discover || type == Offer ||
                               (type == Ack && packet.options.contains(option4::kRapidCommit));
    // RFC 2131 §4.3.5: the reply to an INFORM bypasses the relay.
    const bool informs = type == Inform || (type == Ack && packet.yiaddr.is_unspecified());
    Writer key;
    key.u8(is_first_step ? 1 : 0);
    key.u32(packet.xid);
    key.u32(informs ? 0 : packet.giaddr.number());
    key.bytes(message.hwaddr);
    message.transaction = hash64(key.view(), HashSeed::Known);
    message.packet = std::move(packet);
    return message;
}

CapturedMessage captured6(Packet6 packet) {
    CapturedMessage message;
    message.purpose = purpose_of(packet.type);
    message.is_relayed = !packet.relays.empty();
    message.client_id = option_or_empty(packet.options, option6::kClientId);
    Writer key;
    key.u32(packet.transaction);
    for (const Relay6& relay : packet.relays) key.bytes(relay.link.bytes());
    key.bytes(message.client_id);
    message.transaction = hash64(key.view(), HashSeed::Name);
    message.packet = std::move(packet);
    return message;
}

}  // namespace

const OptionMap& CapturedMessage::options() const {
    return is_v4() ? std::get<Packet4>(packet).options : std::get<Packet6>(packet).options;
}

bool CapturedMessage::asks_for(std::uint16_t code) const {
    const Bytes list = option_or_empty(
        options(), is_v4() ? option4::kParameterRequestList : option6::kOptionRequest);
    for (Reader reader(list); reader.remaining() > 0;) {
        if ((is_v4() ? reader.u8() : reader.u16()) == code) return true;
    }
    return false;
}

std::string CapturedMessage::vendor_class() const {
    if (is_v4()) return to_string(option_or_empty(options(), option4::kVendorClass));
    const Bytes data = option_or_empty(options(), option6::kVendorClass);
    Reader reader(data);
    reader.skip(sizeof(std::uint32_t));  // the enterprise (RFC 9915 §21.16)
    return to_string(reader.bytes(reader.u16()));
}

std::vector<Ip> CapturedMessage::addresses() const {
    if (is_v4()) {
        const Ip& own = std::get<Packet4>(packet).ciaddr;
        if (!own.is_unspecified()) return {own};
        return {options().ip4(option4::kRequestedAddress).value_or(own)};
    }
    std::vector<Ip> named;
    for (const Ia& ia : read_ias(options())) {
        for (const IaAddress& one : ia.addresses) named.push_back(one.address);
    }
    return named;
}

Result<CapturedMessage> decode_captured(const CapturedDatagram& datagram) {
    const Bytes& wire = datagram.udp.payload;
    return datagram.family() == Family::V4 ? decode4(wire).transform(captured4)
                                           : decode6(wire).transform(captured6);
}

}  // namespace leasehold
