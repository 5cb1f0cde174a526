#include "domain/v6/hardware_address6.h"

#include "codec/duid.h"
#include "codec/option_defs.h"
#include "codec/option_defs6.h"
#include "codec/wire6.h"
#include "domain/v6/engine6_rules.h"

namespace leasehold {
namespace {

/// RFC 4291, appendix A: an Ethernet address is in an address of its link, around ff:fe.
std::optional<Bytes> hwaddr_of_link_local(const Ip& address) {
    const ByteView bytes = address.bytes();
    constexpr std::uint8_t kLinkLocal[] = {0xfe, 0x80}, kUniversal = 2, kGroup = 1;
    const bool has_one = !address.is_v4() && equal(bytes.first(2), kLinkLocal) &&
                         (bytes[8] & kGroup) == 0 && bytes[11] == 0xff && bytes[12] == 0xfe;
    if (!has_one) return std::nullopt;
    return Bytes{static_cast<std::uint8_t>(bytes[8] ^ kUniversal),
                 bytes[9],
                 bytes[10],
                 bytes[13],
                 bytes[14],
                 bytes[15]};
}

/// Behind what says whose it is, or of which type.
std::optional<Bytes> hwaddr_behind(std::size_t head, const Bytes* option) {
    if (option == nullptr || option->size() <= head) return std::nullopt;
    return to_bytes(ByteView(*option).subspan(head));
}

/// What cable modems and their head ends tell in option 17 (DOCSIS 3.0).
std::optional<Bytes> hwaddr_of_cable(const OptionMap& options, std::uint16_t sub_option) {
    for (const Bytes* option : options.all(option6::kVendorOptions)) {
        Reader reader(*option);
        if (reader.u32() != option4::kCableLabs) continue;
        const OptionMap told = sub_options6(reader.rest());
        if (auto hwaddr = hwaddr_behind(0, told.find(sub_option))) return hwaddr;
    }
    return std::nullopt;
}

}  // namespace

std::optional<Bytes> hwaddr_from(MacSource source, const Packet6& packet, const Arrival& arrival) {
    constexpr std::uint16_t kDeviceId = 36, kModemAddress = 1026;
    constexpr std::size_t kType = 2, kEnterprise = 4;
    // The relay next to the client has seen its frame.
    static const OptionMap kNothing;
    const OptionMap& by_relay = packet.relays.empty() ? kNothing : packet.relays.back().options;
    switch (source) {
        case MacSource::Relay:
            return hwaddr_behind(kType, by_relay.find(option6::kClientLinkLayerAddress));
        case MacSource::Duid: {
            const Bytes* duid = packet.options.find(option6::kClientId);
            return duid == nullptr ? std::nullopt : hwaddr_of_duid(*duid);
        }
        case MacSource::LinkLocal:
            return hwaddr_of_link_local(address_of_client(packet, arrival));
        case MacSource::RemoteId:
            return hwaddr_behind(kEnterprise, by_relay.find(option6::kRemoteId));
        case MacSource::CableHeadEnd:
            return hwaddr_of_cable(by_relay, kModemAddress);
        case MacSource::CableModem:
            return hwaddr_of_cable(packet.options, kDeviceId);
    }
    return std::nullopt;
}

Bytes hwaddr_of(const Request6& request) {
    constexpr std::size_t kSizeMax = 20;  // of a lease
    for (const MacSource source : request.config->mac_sources) {
        const auto hwaddr = hwaddr_from(source, request.packet, request.arrival);
        if (hwaddr && !hwaddr->empty() && hwaddr->size() <= kSizeMax) return *hwaddr;
    }
    return {};
}

}  // namespace leasehold
