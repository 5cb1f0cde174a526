#include "server/queues/packed_datagram.h"

#include <algorithm>
#include <array>

namespace leasehold {
namespace {

/// Most of a DHCPv4 message is zeros: sname and file, which end here (RFC 2131 §2), and the padding
/// after the options.
constexpr std::size_t kBlankEnd = 236;

ByteView without_trailing_zeros(ByteView bytes) {
    const auto last = std::find_if(bytes.rbegin(), bytes.rend(), [](auto one) { return one != 0; });
    return bytes.first(static_cast<std::size_t>(bytes.rend() - last));
}

std::array<ByteView, 6> parts_of_datagram(const Datagram& datagram) {
    const Arrival& arrival = datagram.arrival;
    const ByteView wire = datagram.wire;
    const std::size_t cut = std::min(wire.size(), kBlankEnd);
    return {arrival.source.bytes(),
            arrival.destination.bytes(),
            arrival.interface_address.bytes(),
            as_bytes(arrival.interface),
            without_trailing_zeros(wire.first(cut)),
            without_trailing_zeros(wire.subspan(cut))};
}

}  // namespace

void write_part(ByteView part, Writer& out) {
    out.u16(static_cast<std::uint16_t>(part.size()));
    out.bytes(part);
}

Ip read_address_part(Reader& in) {
    const auto address = Ip::from_bytes(read_part(in));
    if (!address) in.fail();
    return address.value_or(Ip());
}

std::size_t packed_size_of(const Datagram& datagram) {
    std::size_t size = 2 + 2;
    for (const ByteView part : parts_of_datagram(datagram)) size += 2 + part.size();
    return size;
}

void pack_datagram(const Datagram& datagram, Writer& out) {
    out.u16(static_cast<std::uint16_t>(datagram.wire.size()));
    out.u16(datagram.arrival.source_port);
    for (const ByteView part : parts_of_datagram(datagram)) write_part(part, out);
}

Datagram unpack_datagram(Reader& in) {
    Datagram datagram;
    Arrival& arrival = datagram.arrival;
    Bytes& wire = datagram.wire;
    wire.resize(in.u16());
    arrival.source_port = in.u16();
    for (Ip* ip : {&arrival.source, &arrival.destination, &arrival.interface_address}) {
        *ip = read_address_part(in);
        if (ip->is_v4() != arrival.source.is_v4()) in.fail();
    }
    arrival.interface = to_string(read_part(in));
    const std::size_t cut = std::min(wire.size(), kBlankEnd);
    for (const std::span place : {std::span(wire).first(cut), std::span(wire).subspan(cut)}) {
        const ByteView part = read_part(in);
        if (part.size() > place.size()) in.fail();
        if (in.ok()) std::ranges::copy(part, place.begin());
    }
    return datagram;
}

}  // namespace leasehold
