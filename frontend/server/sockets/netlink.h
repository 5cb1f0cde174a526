#pragma once
// Talks to the kernel over a netlink socket (netlink(7)). Integers are in the host's
// order, and every part is padded to four octets.
//
//   datagram  = *( length:u32 type:u16 flags:u16 sequence:u32 port:u32 body )
//   body      = header *attribute
//   attribute = length:u16 type:u16 value

#include <cstdint>
#include <cstring>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "threads/descriptor.h"

namespace leasehold {

/// Twice what the kernel puts into one datagram of a dump.
inline constexpr std::size_t kNetlinkDatagramMax = 65536;

struct NetlinkMessage {
    std::uint16_t type = 0;
    std::uint16_t flags = 0;
    ByteView body;  ///< a view into the datagram
};

/// The complete messages in a datagram.
std::vector<NetlinkMessage> netlink_messages(ByteView datagram);

/// The value of the first attribute of this type; empty if there is none.
ByteView netlink_attribute(ByteView attributes, std::uint16_t type);

/// Copies the struct at the start of `bytes`. Returns nullopt if `bytes` is too short.
template <class Header>
std::optional<Header> netlink_header(ByteView bytes) {
    if (bytes.size() < sizeof(Header)) return std::nullopt;
    Header header{};
    std::memcpy(&header, bytes.data(), sizeof header);
    return header;
}

template <class Struct>
ByteView bytes_of_struct(const Struct& value) {
    return {reinterpret_cast<const std::uint8_t*>(&value), sizeof value};
}

/// Appends an attribute to the body of a request.
void add_netlink_attribute(Bytes& body, std::uint16_t type, ByteView value);

/// A socket for ask_kernel(). After an error its number is negative, and errno is set.
Descriptor open_netlink();
/// Sends a request with NLM_F_DUMP or NLM_F_ACK, and passes each message of the answer to `take`.
/// False: a change interrupted the dump. An interface that does not exist gives an empty answer.
/// Errors begin with `what`.
Result<bool> ask_kernel(const Descriptor& socket, const NetlinkMessage& request,
                        const std::string& what, const std::function<void(ByteView)>& take = {});

}  // namespace leasehold
