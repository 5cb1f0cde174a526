#pragma once
// DUIDs, by which DHCPv6 knows clients and servers (RFC 9915 §11). They are compared as bytes: only
// who makes one for a server, or wants a hardware address to go by, looks into them.

#include <array>
#include <cstdint>
#include <optional>
#include <string>

#include "base/bytes.h"

namespace leasehold {

/// RFC 9915 §11.1: a type and 1 to 128 octets.
inline constexpr std::size_t kDuidSizeMin = 3, kDuidSizeMax = 130;
inline bool is_duid(ByteView duid) {
    return duid.size() >= kDuidSizeMin && duid.size() <= kDuidSizeMax;
}

/// Made of a hardware address and a time in seconds since 2000 (UTC), modulo 2^32.
Bytes make_duid_llt(std::uint16_t hardware_type, std::uint32_t time, ByteView hwaddr);
Bytes make_duid_ll(std::uint16_t hardware_type, ByteView hwaddr);
/// What a vendor of this enterprise number gave the device.
Bytes make_duid_en(std::uint32_t enterprise, ByteView identifier);
/// RFC 6355.
Bytes make_duid_uuid(const std::array<std::uint8_t, 16>& uuid);

/// "00:03:00:01:…", as Kea has it.
std::string duid_text(ByteView duid);
/// The hardware address that the DUID was made of: the client may have another one by now. Nothing
/// if it was made of something else.
std::optional<Bytes> hwaddr_of_duid(ByteView duid);

}  // namespace leasehold
