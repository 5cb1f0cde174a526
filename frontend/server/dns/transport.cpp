#include "server/dns/transport.h"

#include <sys/random.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>

#include "base/check.h"
#include "server/runtime/clock.h"
#include "server/runtime/family_names.h"
#include "server/sockets/socket_address.h"

namespace leasehold {

std::uint64_t unpredictable_number() {
    std::uint64_t number = 0;
    check(getentropy(&number, sizeof number) == 0, "the kernel has random numbers");
    return number;
}

std::unexpected<Error> dns_socket_error(const std::string& protocol) {
    const bool is_local = errno == EMFILE || errno == ENFILE;
    return fail(system_error(protocol).error().message +
                (is_local ? ": raise this frontend's limit of open files"
                          : ": make sure that the server runs, and that this frontend can reach "
                            "its address and port"));
}

bool must_try_later() { return errno == EAGAIN || errno == EINTR || errno == ENOBUFS; }

Result<Descriptor> connect_to_dns(const DnsServer& server, int type) {
    const SocketAddress to(server.address, server.port);
    Descriptor made(
        socket(domain_of(family_of(server.address)), type | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    if (made.number() < 0 ||
        (connect(made.number(), to.get(), to.size()) != 0 && errno != EINPROGRESS)) {
        return dns_socket_error(type == SOCK_STREAM ? "TCP" : "UDP");
    }
    return made;
}

void poll_until(std::span<pollfd> descriptors, MonotonicTime deadline) {
    const Duration left = std::clamp(deadline - monotonic_now(), Duration{}, seconds(60));
    poll(descriptors.data(), descriptors.size(), static_cast<int>((left.us + 999) / 1000));
}

DnsStream::DnsStream(Descriptor socket, Bytes unsent)
    : socket_(std::move(socket)), unsent_(std::move(unsent)) {}

Result<DnsStream> DnsStream::open(const DnsServer& server, ByteView request) {
    auto connected = connect_to_dns(server, SOCK_STREAM);
    if (!connected) return std::unexpected(connected.error());
    Writer framed;
    framed.u16(static_cast<std::uint16_t>(request.size()));
    framed.bytes(request);
    return DnsStream(std::move(*connected), framed.take());
}

pollfd DnsStream::awaited() const {
    return {socket_.number(), static_cast<short>(unsent_.empty() ? POLLIN : POLLOUT), 0};
}

Result<std::optional<Bytes>> DnsStream::advance() {
    constexpr std::size_t kPrefix = 2;
    while (!unsent_.empty()) {
        const ssize_t sent = send(socket_.number(), unsent_.data(), unsent_.size(), MSG_NOSIGNAL);
        if (sent < 0 && must_try_later()) return std::nullopt;
        if (sent < 0) return dns_socket_error("TCP");
        unsent_.erase(unsent_.begin(), unsent_.begin() + sent);
    }
    while (true) {
        const std::size_t have = received_.size();
        const std::size_t wanted = kPrefix + (have < kPrefix ? 0 : Reader(received_).u16());
        if (have == wanted) break;
        received_.resize(wanted);
        const ssize_t got = recv(socket_.number(), &received_[have], wanted - have, 0);
        received_.resize(have + static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
        if (got < 0 && must_try_later()) return std::nullopt;
        if (got < 0) return dns_socket_error("TCP");
        if (got == 0) return fail("the server closed the TCP connection early: see its log");
    }
    Bytes message(received_.begin() + kPrefix, received_.end());
    received_.clear();
    return message;
}

}  // namespace leasehold
