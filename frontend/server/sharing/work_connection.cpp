#include "server/sharing/work_connection.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <cerrno>
#include <utility>

#include "server/sockets/socket_address.h"
#include "store/registry/secret.h"

namespace leasehold {
namespace {

Descriptor tcp_socket_for(const Ip& address) {
    return Descriptor(
        ::socket(domain_of(family_of(address)), SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
}

}  // namespace

WorkConnection::WorkConnection(Descriptor socket, SealedStream stream)
    : socket_(std::move(socket)), stream_(std::move(stream)) {}

Result<WorkConnection> WorkConnection::make(Descriptor socket, bool is_caller,
                                            const std::vector<Bytes>& keys) {
    set_option(socket, IPPROTO_TCP, TCP_NODELAY, 1);
    // Closing discards what is unsent. Work that was taken back must not arrive long afterwards.
    const linger at_once{1, 0};
    setsockopt(socket.number(), SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
    return new_secret(SealedStream::kNonceSize).transform([&](Bytes nonce) {
        return WorkConnection(std::move(socket), SealedStream(is_caller, keys, std::move(nonce)));
    });
}

Result<Descriptor> WorkConnection::listen(const Endpoint& endpoint) {
    Descriptor socket = tcp_socket_for(endpoint.address);
    const SocketAddress address(endpoint.address, endpoint.port);
    if (socket.number() >= 0 && set_option(socket, SOL_SOCKET, SO_REUSEADDR, 1) &&
        bind(socket.number(), address.get(), address.size()) == 0 &&
        ::listen(socket.number(), SOMAXCONN) == 0) {
        return socket;
    }
    return system_error("cannot listen for work on TCP " + endpoint.text());
}

std::optional<WorkConnection> WorkConnection::accept(const Descriptor& listener,
                                                     const std::vector<Bytes>& keys) {
    Descriptor socket(accept4(listener.number(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC));
    if (socket.number() < 0) return std::nullopt;
    auto made = make(std::move(socket), /*is_caller=*/false, keys);
    return made ? std::optional(std::move(*made)) : std::nullopt;
}

Result<WorkConnection> WorkConnection::connect(const Endpoint& to, const std::vector<Bytes>& keys) {
    Descriptor socket = tcp_socket_for(to.address);
    const SocketAddress address(to.address, to.port);
    if (socket.number() < 0 ||
        (::connect(socket.number(), address.get(), address.size()) != 0 && errno != EINPROGRESS)) {
        return system_error("cannot connect");
    }
    return make(std::move(socket), /*is_caller=*/true, keys);
}

pollfd WorkConnection::awaited() const {
    return {socket_.number(),
            static_cast<short>(stream_.unsent().empty() ? POLLIN : POLLIN | POLLOUT), 0};
}

Result<void> WorkConnection::flush() {
    const ByteView unsent = stream_.unsent();
    if (unsent.empty()) return {};
    const auto sent = ::send(socket_.number(), unsent.data(), unsent.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno != EAGAIN) return system_error("the connection has failed");
    if (sent > 0) stream_.note_written(static_cast<std::size_t>(sent));
    return {};
}

Result<std::vector<WorkRecords>> WorkConnection::receive(MonotonicTime now) {
    thread_local Bytes buffer(SealedStream::kPayloadMax);
    std::vector<WorkRecords> all;
    const auto size = recv(socket_.number(), buffer.data(), buffer.size(), 0);
    if (size < 0 && errno == EAGAIN) return all;
    if (size < 0) return system_error("the connection has failed");
    if (size == 0) return fail("it has closed the connection");
    const auto payloads = stream_.receive({buffer.data(), static_cast<std::size_t>(size)});
    if (!payloads) return std::unexpected(payloads.error());
    for (const Bytes& payload : *payloads) {
        auto records = read_work_records(payload, now);
        if (!records) return std::unexpected(records.error());
        all.push_back(std::move(*records));
    }
    return all;
}

}  // namespace leasehold
