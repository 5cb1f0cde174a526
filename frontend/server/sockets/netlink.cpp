#include "server/sockets/netlink.h"

#include <linux/netlink.h>

#include <algorithm>

namespace leasehold {

namespace {

/// The rest of `bytes` after a part of this length and its padding.
ByteView after_padded(ByteView bytes, std::size_t length) {
    return bytes.subspan(std::min(bytes.size(), (length + 3) / 4 * 4));
}

}  // namespace

std::vector<NetlinkMessage> netlink_messages(ByteView datagram) {
    std::vector<NetlinkMessage> messages;
    while (const auto header = netlink_header<nlmsghdr>(datagram)) {
        const std::size_t length = header->nlmsg_len;
        if (length < sizeof *header || length > datagram.size()) break;
        messages.push_back({header->nlmsg_type, header->nlmsg_flags,
                            datagram.first(length).subspan(sizeof *header)});
        datagram = after_padded(datagram, length);
    }
    return messages;
}

ByteView netlink_attribute(ByteView attributes, std::uint16_t type) {
    while (const auto header = netlink_header<nlattr>(attributes)) {
        const std::size_t length = header->nla_len;
        if (length < sizeof *header || length > attributes.size()) break;
        if (header->nla_type == type) return attributes.first(length).subspan(sizeof *header);
        attributes = after_padded(attributes, length);
    }
    return {};
}

}  // namespace leasehold
