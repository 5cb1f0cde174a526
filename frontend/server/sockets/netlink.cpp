#include "server/sockets/netlink.h"

#include <linux/netlink.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>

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

void add_netlink_attribute(Bytes& body, std::uint16_t type, ByteView value) {
    const nlattr header{static_cast<std::uint16_t>(sizeof(nlattr) + value.size()), type};
    body.append_range(bytes_of_struct(header));
    body.append_range(value);
    body.resize((body.size() + 3) / 4 * 4);
}

Descriptor open_netlink() {
    return Descriptor(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE));
}

Result<bool> ask_kernel(const Descriptor& socket, const NetlinkMessage& request,
                        const std::string& what, const std::function<void(ByteView)>& take) {
    nlmsghdr header{};
    header.nlmsg_len = static_cast<std::uint32_t>(sizeof header + request.body.size());
    header.nlmsg_type = request.type;
    header.nlmsg_flags = request.flags | NLM_F_REQUEST;
    Bytes buffer = to_bytes(bytes_of_struct(header));
    buffer.append_range(request.body);
    if (send(socket.number(), buffer.data(), buffer.size(), 0) < 0) return system_error(what);
    buffer.resize(kNetlinkDatagramMax);
    bool consistent = true;
    while (true) {
        const auto size = recv(socket.number(), buffer.data(), buffer.size(), 0);
        if (size < 0 && errno == EINTR) continue;
        if (size < 0) return system_error(what);
        for (const NetlinkMessage& message :
             netlink_messages({buffer.data(), static_cast<std::size_t>(size)})) {
            consistent = consistent && (message.flags & NLM_F_DUMP_INTR) == 0;
            if (message.type != NLMSG_DONE && message.type != NLMSG_ERROR) {
                if (take) take(message.body);
                continue;
            }
            errno = -netlink_header<int>(message.body).value_or(0);
            if (errno == 0 || errno == ENODEV) return consistent;
            return system_error(what);
        }
    }
}

}  // namespace leasehold
