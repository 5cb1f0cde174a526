#include "codec/frames/neighbours.h"

namespace leasehold {
namespace {

constexpr std::uint64_t kArpRequest = 0x0001'0800'06'04'0001;
constexpr std::uint8_t kSolicitation = 135, kAdvertisement = 136;
constexpr std::uint8_t kSourceHardware = 1, kTargetHardware = 2;
constexpr std::uint32_t kOverride = 1U << 29U;

Bytes arp_request(ByteView hardware, const Ip& sender, const Ip& target) {
    Writer out;
    out.u64(kArpRequest);
    out.bytes(hardware);
    out.bytes(sender.bytes());
    out.fill(6);
    out.bytes(target.bytes());
    return out.take();
}

Bytes discovery_message(std::uint8_t type, const Ip& target, ByteView hardware) {
    const bool asks = type == kSolicitation;
    Writer out;
    out.u8(type);
    out.fill(3);
    out.u32(asks ? 0 : kOverride);
    out.bytes(target.bytes());
    out.u8(asks ? kSourceHardware : kTargetHardware);
    out.u8(1);
    out.bytes(hardware);
    return out.take();
}

}  // namespace

Bytes encode_address_probe(const Ip& address, ByteView hardware) {
    return address.is_v4() ? arp_request(hardware, Ip(), address)
                           : discovery_message(kSolicitation, address, hardware);
}

Bytes encode_address_announcement(const Ip& address, ByteView hardware) {
    return address.is_v4() ? arp_request(hardware, address, address)
                           : discovery_message(kAdvertisement, address, hardware);
}

std::optional<ByteView> owner_of_address(const Ip& address, ByteView message) {
    Reader in(message);
    const std::uint64_t head = in.u64();
    if (address.is_v4()) {
        const ByteView hardware = in.bytes(6);
        // Requests and replies both name their sender.
        const bool is_arp = head >> 16U == kArpRequest >> 16U;
        if (is_arp && equal(in.bytes(4), address.bytes())) return hardware;
        return std::nullopt;
    }
    if (head >> 56U != kAdvertisement || !equal(in.bytes(16), address.bytes())) return std::nullopt;
    while (in.remaining() > 0) {
        const std::uint8_t type = in.u8(), eighths = in.u8();
        if (eighths == 0) break;
        const ByteView value = in.bytes(eighths * 8UZ - 2);
        if (type == kTargetHardware) return value;
    }
    return ByteView();
}

}  // namespace leasehold
