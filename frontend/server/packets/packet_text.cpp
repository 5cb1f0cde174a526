#include "server/packets/packet_text.h"

#include <cstdio>

#include "cluster/member.h"
#include "codec/ia.h"
#include "codec/option_defs.h"
#include "codec/option_defs6.h"
#include "codec/option_value.h"

namespace leasehold {

namespace {

std::string text_of(const Option& option, const OptionSchema& schema) {
    const auto def = schema.find(schema.family() == Family::V4 ? "dhcp4" : "dhcp6", option.code);
    if (!def) return "; " + std::to_string(option.code) + "=0x" + to_hex(option.data);
    return "; " + std::string(def->name) + "=" + option_to_text(*def, option.data);
}

std::string text_of(const Ia& ia) {
    std::string text = ia.kind == Ia::Kind::Pd ? "; ia-pd " : "; ia-na ";
    text += std::to_string(ia.iaid) + "=[";
    for (const IaAddress& one : ia.addresses) {
        if (!text.ends_with('[')) text += ", ";
        text += one.address.text() + "/" + std::to_string(one.length) + " for " +
                std::to_string(one.valid) + " seconds";
    }
    if (const auto status = read_status(ia.options)) text += name_of(status->code);
    return text + "]";
}

}  // namespace

std::string label_of(const Request& request) {
    const AnyPacket message = request.message();
    return message.v4() != nullptr ? label_of(*message.v4()) : label_of(*message.v6());
}

std::string label_of(const Packet4& packet) {
    char tid[16];
    std::snprintf(tid, sizeof tid, "0x%x", static_cast<unsigned>(packet.xid));
    const Bytes* client_id = packet.options.find(option4::kClientIdentifier);
    return "[hwtype=" + std::to_string(packet.htype) + " " + to_hex(packet.hwaddr(), ':') +
           "], cid=[" + (client_id == nullptr ? "no info" : to_hex(*client_id, ':')) +
           "], tid=" + tid;
}

std::string label_of(const Packet6& packet) {
    char tid[16];
    std::snprintf(tid, sizeof tid, "0x%x", static_cast<unsigned>(packet.transaction));
    const Bytes* duid = packet.options.find(option6::kClientId);
    return "duid=[" + (duid == nullptr ? "no info" : to_hex(*duid, ':')) + "], tid=" + tid;
}

std::string route_of(const Arrival& arrival) {
    return "from " + Endpoint{arrival.source, arrival.source_port}.text() + " to " +
           arrival.destination.text() + " over interface " + arrival.interface;
}

std::string content_of(const Packet4& packet, const OptionSchema& schema) {
    std::string text;
    const auto add = [&](std::string_view name, const Ip& address) {
        if (!address.is_unspecified()) text += "; " + std::string(name) + " " + address.text();
    };
    add("ciaddr", packet.ciaddr);
    add("yiaddr", packet.yiaddr);
    add("siaddr", packet.siaddr);
    add("giaddr", packet.giaddr);
    if (!packet.file.empty()) text += "; file=" + packet.file;
    for (const Option& option : packet.options) {
        const bool shown_elsewhere =
            option.code == option4::kMessageType || option.code == option4::kClientIdentifier;
        if (!shown_elsewhere) text += text_of(option, schema);
    }
    return text;
}

std::string content_of(const Packet6& packet, const OptionSchema& schema) {
    std::string text;
    for (const Relay6& relay : packet.relays) text += "; by relay " + relay.link.text();
    for (const Ia& ia : read_ias(packet.options)) text += text_of(ia);
    for (const Option& option : packet.options) {
        const bool shown_elsewhere = option.code == option6::kClientId ||
                                     option.code == option6::kIaNa || option.code == option6::kIaPd;
        if (!shown_elsewhere) text += text_of(option, schema);
    }
    return text;
}

}  // namespace leasehold
