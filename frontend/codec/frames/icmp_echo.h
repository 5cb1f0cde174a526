#pragma once
// ICMP echo messages (RFC 792), without their IP header. The law that the fuzz target holds: what
// decodes, encodes, and decodes to the same value.

#include <cstdint>

#include "base/bytes.h"
#include "base/result.h"

namespace leasehold {

struct IcmpEcho {
    enum class Kind : std::uint8_t { Reply = 0, Request = 8 };
    Kind kind = Kind::Request;
    std::uint16_t identifier = 0, sequence = 0;
    bool operator==(const IcmpEcho&) const = default;
};

/// Errors: the message is cut short, has a wrong checksum, or is of another type.
Result<IcmpEcho> decode_icmp_echo(ByteView message);

Bytes encode(const IcmpEcho& echo);

}  // namespace leasehold
