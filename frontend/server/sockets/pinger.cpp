#include "server/sockets/pinger.h"

// Include these first, so that Linux's own headers skip the definitions that they have.
#include <net/if.h>
#include <netinet/in.h>

#include <linux/icmp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

#include "codec/frames/icmp_echo.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

Result<Descriptor> open_socket() {
    Descriptor socket(::socket(AF_INET, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_ICMP));
    if (socket.number() < 0 && errno == EPERM) {
        return fail(
            "cannot ping addresses (libdhcp_ping_check): run as root, or give the program "
            "CAP_NET_RAW");
    }
    // Block all ICMP types except echo reply and destination unreachable.
    const icmp_filter filter{~(1U << ICMP_ECHOREPLY | 1U << ICMP_DEST_UNREACH)};
    if (socket.number() < 0 || !set_option(socket, IPPROTO_IP, IP_HDRINCL, 1) ||
        setsockopt(socket.number(), SOL_RAW, ICMP_FILTER, &filter, sizeof filter) != 0) {
        return system_error("cannot make a socket for pings");
    }
    return socket;
}

}  // namespace

Pinger::Pinger(std::function<void(std::vector<Datagram>)> go_on, Counters& counters)
    : go_on_(std::move(go_on)), counters_(counters) {}

Result<Switch> Pinger::prepare(const Configs& wanted, const Configs&) {
    const auto pings = [](const Subnet& subnet) { return subnet.ping_check.enabled; };
    if (wanted.v4 == nullptr || std::ranges::none_of(wanted.v4->subnets, pings)) return Switch{};
    return open().transform([] { return Switch{}; });
}

Result<void> Pinger::open() {
    const std::lock_guard lock(mutex_);
    if (thread_.is_started()) return {};
    auto socket = open_socket();
    if (!socket) return std::unexpected(socket.error());
    socket_ = std::move(*socket);
    identifier_ = static_cast<std::uint16_t>(getpid());
    thread_.start("pinger", [this] { run(); });
    return {};
}

bool Pinger::stop(Duration) {
    thread_.join();
    return true;
}

bool Pinger::wait(const Datagram& discover, const Ip& address, const PingCheck& check) {
    const std::lock_guard lock(mutex_);
    if (!thread_.is_started() || !table_.add(discover, address, check, monotonic_now()))
        return false;
    thread_.wake();
    return true;
}

void Pinger::run() {
    pollfd replies{socket_->number(), POLLIN, 0};
    while (!thread_.is_stopping()) {
        std::unique_lock lock(mutex_);
        receive();
        send_due();
        std::vector<Datagram> done = table_.take_done();
        const MonotonicTime next = table_.next_due();
        lock.unlock();
        if (!done.empty()) go_on_(std::move(done));
        thread_.wait(next - monotonic_now(), {&replies, 1});
    }
}

void Pinger::send_due() {
    for (const PingTable::Echo& echo : table_.due(monotonic_now())) {
        const Bytes packet =
            encode({IcmpEcho::Kind::Request, echo.address, identifier_, echo.sequence});
        sockaddr_in to{};
        to.sin_family = AF_INET;
        to.sin_addr.s_addr = htonl(echo.address.number());
        counters_.add(Counter::PingsSent);
        const auto send_by = [&](const Descriptor& socket) {
            return sendto(socket.number(), packet.data(), packet.size(), 0,
                          reinterpret_cast<const sockaddr*>(&to), sizeof to) >= 0;
        };
        if (send_by(*socket_)) continue;
        // Pings to free addresses fill the send buffer while ARP tries to resolve them, so retry on
        // a temporary socket. The reply still reaches socket_.
        const bool is_full = errno == EAGAIN || errno == ENOBUFS;
        if (!is_full || !open_socket().transform(send_by).value_or(false)) {
            table_.unreachable(echo.address);
        }
    }
}

/// A raw socket receives all ICMP packets of the host, so ignore those without our identifier.
void Pinger::receive() {
    static constexpr unsigned kAtOnce = 256;
    std::array<std::uint8_t, 576> buffer{};
    for (unsigned i = 0; i < kAtOnce; ++i) {
        const auto size = recv(socket_->number(), buffer.data(), buffer.size(), 0);
        if (size < 0) return;
        const auto echo = decode_icmp_echo({buffer.data(), static_cast<std::size_t>(size)});
        if (!echo || echo->identifier != identifier_) continue;
        if (echo->kind == IcmpEcho::Kind::Reply) table_.replied(echo->address);
        if (echo->kind == IcmpEcho::Kind::Unreachable) table_.unreachable(echo->address);
    }
}

}  // namespace leasehold
