#include "domain/expression/options6.h"

#include "codec/option_defs6.h"

namespace leasehold {
namespace {

/// The enterprise's data in the first option of this code that is its; 0: anybody's.
std::optional<VendorOptions> enterprise_part(const Packet6& packet, std::uint16_t code,
                                             std::int64_t enterprise) {
    for (const Bytes* data : packet.options.all(code)) {
        Reader reader(*data);
        const std::uint32_t found = reader.u32();
        if (reader.ok() && (enterprise == 0 || found == enterprise)) {
            return VendorOptions{found, reader.rest()};
        }
    }
    return std::nullopt;
}

}  // namespace

const Relay6* relay_at(const Packet6& packet, std::int64_t level) {
    const auto count = static_cast<std::int64_t>(packet.relays.size());
    if (level < 0) level += count;
    return level < 0 || level >= count ? nullptr : &packet.relays[static_cast<std::size_t>(level)];
}

std::optional<VendorOptions> vendor_options(const Packet6& packet, std::int64_t enterprise) {
    return enterprise_part(packet, option6::kVendorOptions, enterprise);
}

std::optional<VendorClassChunks> vendor_class(const Packet6& packet, std::int64_t enterprise) {
    const auto part = enterprise_part(packet, option6::kVendorClass, enterprise);
    if (!part) return std::nullopt;
    VendorClassChunks chunks{part->enterprise, {}};
    Reader reader(part->data);
    while (reader.remaining() > 0) {
        const ByteView text = reader.bytes(reader.u16());
        if (!reader.ok()) break;
        chunks.data.push_back(text);
    }
    return chunks;
}

std::uint32_t length_of(const Packet6& packet) {
    return static_cast<std::uint32_t>(encode(packet).size());
}

}  // namespace leasehold
