#include "server/sockets/ping_socket.h"

// Include these first, so that Linux's own headers skip the definitions that they have.
#include <net/if.h>
#include <netinet/in.h>

#include <linux/icmp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <utility>

#include "codec/frames/icmp_echo.h"

namespace leasehold {
namespace {

/// RFC 4443 §4. The kernel computes and checks the checksums of ICMPv6.
constexpr std::uint8_t kEchoRequest6 = 128, kEchoReply6 = 129;

Result<Descriptor> open_ping_socket(Family family, int type) {
    const bool is_v4 = family == Family::V4;
    Descriptor socket(::socket(domain_of(family), type | SOCK_NONBLOCK | SOCK_CLOEXEC,
                               is_v4 ? int{IPPROTO_ICMP} : int{IPPROTO_ICMPV6}));
    const icmp_filter only_replies{~(1U << ICMP_ECHOREPLY)};
    if (socket.number() < 0 || (is_v4 && type == SOCK_RAW &&
                                setsockopt(socket.number(), SOL_RAW, ICMP_FILTER, &only_replies,
                                           sizeof only_replies) != 0)) {
        return system_error("cannot open a socket for pings");
    }
    return socket;
}

}  // namespace

PingSocket::PingSocket(Descriptor socket, Family family, bool is_raw)
    : socket_(std::move(socket)),
      family_(family),
      is_raw_(is_raw),
      identifier_(static_cast<std::uint16_t>(getpid())) {}

Result<PingSocket> PingSocket::open(Family family) {
    auto socket = open_ping_socket(family, SOCK_DGRAM);
    const bool is_raw = !socket;
    if (is_raw) socket = open_ping_socket(family, SOCK_RAW);
    if (!socket) return std::unexpected(socket.error());
    return PingSocket(std::move(*socket), family, is_raw);
}

bool PingSocket::send(const Ip& address) {
    Bytes message = encode(IcmpEcho{IcmpEcho::Kind::Request, identifier_, ++sequence_});
    if (family_ == Family::V6) {
        message.front() = kEchoRequest6;
        // A router answers for an anycast address from another one, but returns the data.
        message.append_range(address.bytes());
    }
    const SocketAddress to(address, 0);
    return sendto(number(), message.data(), message.size(), 0, to.get(), to.size()) >= 0;
}

/// A raw socket gets the replies to all programs of the host, and in IPv4 the IP header too.
std::optional<Ip> PingSocket::answered_by(ByteView message, const SocketAddress& sender) const {
    if (family_ == Family::V6) {
        Reader reader(message);
        const bool is_reply = reader.u8() == kEchoReply6;
        reader.bytes(3);
        const bool is_own = reader.u16() == identifier_ || !is_raw_;
        reader.u16();
        const ByteView pinged = reader.bytes(16);
        if (!is_reply || !is_own || !reader.ok()) return std::nullopt;
        return *Ip::from_bytes(pinged);
    }
    if (is_raw_) message = message.subspan(std::min(message.size(), (message[0] & 0x0fU) * 4UZ));
    const auto echo = decode_icmp_echo(message);
    const bool is_own = echo && (!is_raw_ || echo->identifier == identifier_);
    return is_own ? ip_of(sender.get()) : std::nullopt;
}

std::vector<Ip> PingSocket::receive() const {
    static constexpr unsigned kAtOnce = 256;
    std::vector<Ip> answered;
    std::array<std::uint8_t, 576> buffer{};
    for (unsigned i = 0; i < kAtOnce; ++i) {
        SocketAddress from;
        socklen_t from_size = sizeof(sockaddr_in6);
        const auto size =
            recvfrom(number(), buffer.data(), buffer.size(), 0, from.get(), &from_size);
        if (size <= 0) break;
        if (const auto pinged =
                answered_by({buffer.data(), static_cast<std::size_t>(size)}, from)) {
            answered.push_back(*pinged);
        }
    }
    return answered;
}

}  // namespace leasehold
