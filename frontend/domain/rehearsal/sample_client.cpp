#include "domain/rehearsal/sample_client.h"

#include <algorithm>

#include "codec/duid.h"
#include "codec/ia.h"
#include "codec/option_defs6.h"
#include "codec/option_layout.h"
#include "codec/option_value.h"

namespace leasehold {
namespace {

constexpr std::uint16_t kSampleHardwareType = 1;  // Ethernet
constexpr std::uint32_t kSampleIaid = 1;

struct SampleOptions {
    OptionMap of_client, of_relay;
};

Result<Bytes> sample_value(const std::optional<OptionDef>& def, std::string_view text) {
    if (text.starts_with("0x") || text.starts_with('\'')) return option_from_hex(text);
    if (def && def->type != OptionType::Binary) return option_from_text(*def, text);
    const auto octets = from_hex(text);
    return octets && text.find(':') != text.npos ? *octets : to_bytes(as_bytes(text));
}

Result<void> add_sample_option(std::string_view text, const OptionSchema& schema,
                               SampleOptions& options) {
    const std::size_t equals = text.find('=');
    if (equals == text.npos) return fail("expected NAME=VALUE, such as host-name=printer");
    const std::string_view name = text.substr(0, equals);
    const auto code = message_option_code(schema, name);
    const auto def =
        code ? message_option(schema, *code) : schema.find("dhcp-agent-options-space", name);
    if (!code && !def) return fail("expected a number, or a name from docs/reference/options.md");
    auto data = sample_value(def, text.substr(equals + 1));
    if (!data) return std::unexpected(data.error());
    if (data->size() > kOptionDataMax) return fail("expected a value of at most 255 octets");
    using namespace option6;
    const bool is_of_relay6 = schema.family() == Family::V6 &&
                              (code == kInterfaceId || code == kRemoteId || code == kSubscriberId);
    (!code || is_of_relay6 ? options.of_relay : options.of_client)
        .set(code ? *code : def->code, std::move(*data));
    return {};
}

Packet4 sample_discover(const SampleClient& client, const SampleOptions& given) {
    using namespace option4;
    Packet4 packet;
    packet.hlen = static_cast<std::uint8_t>(client.hw_address.size());
    std::ranges::copy(client.hw_address, packet.chaddr.begin());
    packet.giaddr = client.relay.value_or(Ip());
    packet.options.set_u8(kMessageType, static_cast<std::uint8_t>(MessageType4::Discover));
    packet.options.set_u16(kMaxMessageSize, 1500);
    Writer wishes, identifier, information;
    for (std::uint8_t code = 1; code < kEnd; ++code) {
        if (code != kV6OnlyPreferred) wishes.u8(code);  // that one would waive the address
    }
    packet.options.set(kParameterRequestList, wishes.take());
    if (!client.duid.empty()) {  // RFC 4361 §6.1
        identifier.u8(255);
        identifier.u32(kSampleIaid);
        identifier.bytes(client.duid);
        packet.options.set(kClientIdentifier, identifier.take());
    }
    for (const Option& one : given.of_relay) write_sub_option(one.code, one.data, information);
    if (information.size() > 0) packet.options.set(kRelayAgentInformation, information.take());
    for (const Option& one : given.of_client) packet.options.set(one.code, one.data);
    return packet;
}

Packet6 sample_solicit(const SampleClient& client, const SampleOptions& given,
                       const OptionSchema& schema) {
    using namespace option6;
    Packet6 packet;
    packet.options.set(kClientId, client.duid.empty()
                                      ? make_duid_ll(kSampleHardwareType, client.hw_address)
                                      : client.duid);
    for (const Ia::Kind kind : {Ia::Kind::Na, Ia::Kind::Pd}) {
        write_ia({kind, kSampleIaid, 0, 0, {}, {}}, packet.options);
    }
    Writer wishes, link_layer;
    for (std::uint16_t code = 1; code <= 255; ++code) wishes.u16(code);
    for (const CustomOption& custom : schema.ours()) wishes.u16(custom.code);
    packet.options.set(kOptionRequest, wishes.take());
    for (const Option& one : given.of_client) packet.options.set(one.code, one.data);
    if (!client.relay && given.of_relay.empty()) return packet;
    Relay6& relay = packet.relays.emplace_back();
    relay.link = client.relay.value_or(kUnspecified6);
    relay.options = given.of_relay;
    if (!client.hw_address.empty()) {  // RFC 6939 §4
        link_layer.u16(kSampleHardwareType);
        link_layer.bytes(client.hw_address);
        relay.options.set(kClientLinkLayerAddress, link_layer.take());
    }
    return packet;
}

}  // namespace

Family SampleClient::family(Family otherwise) const {
    if (const auto& address = relay ? relay : local) {
        return address->is_v4() ? Family::V4 : Family::V6;
    }
    return duid.empty() ? otherwise : Family::V6;
}

Result<EitherPacket> sample_message(const SampleClient& client, const OptionSchema& schema) {
    if (client.hw_address.size() > Packet4().chaddr.size()) {
        return fail("a hardware address has at most 16 octets, not " +
                    std::to_string(client.hw_address.size()));
    }
    if (!client.duid.empty() && !is_duid(client.duid)) {
        return fail("a DUID has 3 to 130 octets, not " + std::to_string(client.duid.size()));
    }
    if (client.relay && client.local && client.relay->is_v4() != client.local->is_v4()) {
        return fail("the addresses of the relay and the server must be of one family");
    }
    SampleOptions options;
    for (const std::string& text : client.options) {
        const auto added = add_sample_option(text, schema, options);
        if (!added) return fail("the option '" + text + "': " + added.error().message);
    }
    if (schema.family() == Family::V4) return EitherPacket(sample_discover(client, options));
    return EitherPacket(sample_solicit(client, options, schema));
}

Arrival sample_arrival(const SampleClient& client, Family family) {
    const bool is_v4 = family == Family::V4;
    const Ip none = is_v4 ? Ip() : kUnspecified6;
    return {client.relay.value_or(none), 0, is_v4 ? Ip::v4(0xffffffff) : kAllRelaysAndServers6,
            client.interface, client.local.value_or(none)};
}

}  // namespace leasehold
