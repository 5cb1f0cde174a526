#pragma once
// The messages by which a host asks whether an address is in use on its link, and says that it has
// one: ARP (RFC 826, RFC 5227) for IPv4, and neighbour discovery (RFC 4861) for IPv6.
//
//   arp           = 1:u16 0x0800:u16 6:u8 4:u8 operation:u16 sender target
//   sender, target = hardware(6) address(4)
//   solicitation  = 135:u8 0:u8 checksum:u16 0:u32 address(16) 1:u8 1:u8 hardware(6)
//   advertisement = 136:u8 0:u8 checksum:u16 flags:u32 address(16) *option
//
// The kernel computes and checks the checksums of ICMPv6.

#include <optional>

#include "base/bytes.h"
#include "base/ip.h"

namespace leasehold {

/// Asks for `address` without claiming it. `hardware` is the sender's, and has six octets.
Bytes encode_address_probe(const Ip& address, ByteView hardware);
/// Makes the neighbours that know `address` replace its hardware address.
Bytes encode_address_announcement(const Ip& address, ByteView hardware);

/// If the message says that its sender has `address`, returns the sender's hardware address. That
/// is empty if an advertisement omits it.
std::optional<ByteView> owner_of_address(const Ip& address, ByteView message);

}  // namespace leasehold
