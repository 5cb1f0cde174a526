#pragma once
// Echo requests and what comes of them, as whole IPv4 packets (RFC 792, RFC 791), for raw sockets.
// The law that the fuzz target holds: what decodes, encodes, and decodes to the same value.

#include <cstdint>

#include "base/bytes.h"
#include "base/ip.h"
#include "base/result.h"

namespace leasehold {

struct IcmpEcho {
    enum class Kind : std::uint8_t {
        Reply = 0,
        Unreachable = 3,  ///< somebody says that the request could not be delivered
        Request = 8,
    };
    Kind kind = Kind::Request;
    Ip address;  ///< that is asked, replies, or cannot be reached
    std::uint16_t identifier = 0, sequence = 0;
    bool operator==(const IcmpEcho&) const = default;
};

/// Errors, each with what and where: no ICMP in IPv4, cut short, a wrong checksum, or about
/// something else.
Result<IcmpEcho> decode_icmp_echo(ByteView packet);

/// Sources are 0.0.0.0 where `address` is the destination: the kernel fills them in.
Bytes encode(const IcmpEcho& echo);

}  // namespace leasehold
