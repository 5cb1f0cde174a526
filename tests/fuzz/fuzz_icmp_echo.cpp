// A packet from the wire decodes or is refused with words; what decodes, encodes, and decodes to
// the same value.

#include "base/check.h"
#include "codec/frames/icmp_echo.h"
#include "codec/frames/ip_udp.h"

namespace leasehold {

extern "C" int LLVMFuzzerTestOneInput(  // NOLINT(readability-identifier-naming)
    const std::uint8_t* data, std::size_t size) {
    // With the checksum made right the fuzzer gets further.
    Bytes packet(data, data + size);
    if (size >= 4) {
        packet[2] = packet[3] = 0;
        const std::uint16_t sum = internet_checksum(packet);
        packet[2] = static_cast<std::uint8_t>(sum >> 8);
        packet[3] = static_cast<std::uint8_t>(sum);
    }
    std::ignore = decode_icmp_echo({data, size});
    const Result<IcmpEcho> echo = decode_icmp_echo(packet);
    if (!echo) {
        check(!echo.error().message.empty(), "errors say something");
        return 0;
    }
    const Result<IcmpEcho> again = decode_icmp_echo(encode(*echo));
    check(again.has_value(), "what was encoded decodes");
    check(*again == *echo, "a round trip changes nothing");
    return 0;
}

}  // namespace leasehold
