#pragma once
// The compact form of a datagram's arrival and wire, for a backlog or for another frontend.
//
//   packed = wire-size:u16 source-port:u16 source destination interface-address interface head tail
//
// The last six are parts: a size:u16 and so many octets. Head and tail are the wire before and from
// the end of DHCPv4's field `file`, each without its trailing zeros.

#include "server/runtime/datagram.h"

namespace leasehold {

void pack_datagram(const Datagram& datagram, Writer& out);
std::size_t packed_size_of(const Datagram& datagram);
/// Sets the reader's error if the input is malformed.
Datagram unpack_datagram(Reader& in);

void write_part(ByteView part, Writer& out);
inline ByteView read_part(Reader& in) { return in.bytes(in.u16()); }
/// Sets the reader's error if the part is no address.
Ip read_address_part(Reader& in);

}  // namespace leasehold
