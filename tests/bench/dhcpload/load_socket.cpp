#include "tests/bench/dhcpload/load_socket.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <utility>

#include "server/runtime/family_names.h"
#include "server/sockets/socket_address.h"

namespace leasehold::load {
namespace {

/// Room for the answers of a storm, while this process is busy sending.
constexpr int kBufferSize = 256 << 20;

}  // namespace

Result<LoadSocket> LoadSocket::open(const Speech& speech, const Ip& local,
                                    std::vector<Ip> servers) {
    const int socket =
        ::socket(domain_of(family_of(local)), SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (socket < 0) return fail("socket: " + std::generic_category().message(errno));
    LoadSocket opened(socket, speech, std::move(servers));
    for (const int option : {SO_RCVBUFFORCE, SO_SNDBUFFORCE}) {
        if (setsockopt(socket, SOL_SOCKET, option, &kBufferSize, sizeof kBufferSize) != 0) {
            return fail("a receive buffer of 256 MB: " + std::generic_category().message(errno));
        }
    }
    const SocketAddress own(local, speech.port());
    if (bind(socket, own.get(), own.size()) != 0) {
        return fail("port " + std::to_string(speech.port()) +
                    " of the relay's address: " + std::generic_category().message(errno));
    }
    return opened;
}

LoadSocket::LoadSocket(int socket, const Speech& speech, std::vector<Ip> servers)
    : socket_(socket), speech_(&speech), servers_(std::move(servers)), incoming_(kBatch) {
    outgoing_.reserve(kBatch);
    outgoing_to_.reserve(kBatch);
}

LoadSocket::LoadSocket(LoadSocket&& other) noexcept
    : socket_(std::exchange(other.socket_, -1)),
      speech_(other.speech_),
      servers_(std::move(other.servers_)),
      outgoing_(std::move(other.outgoing_)),
      outgoing_to_(std::move(other.outgoing_to_)),
      incoming_(std::move(other.incoming_)),
      send_errors_(other.send_errors_) {}

LoadSocket::~LoadSocket() {
    if (socket_ >= 0) close(socket_);
}

void LoadSocket::send(const Outgoing& outgoing, std::size_t server) {
    speech_->write(outgoing, outgoing_.emplace_back());
    outgoing_to_.push_back(server);
    if (outgoing_.size() == kBatch) flush();
}

void LoadSocket::flush() {
    std::array<SocketAddress, kBatch> to;
    std::array<iovec, kBatch> parts = {};
    std::array<mmsghdr, kBatch> messages = {};
    for (std::size_t i = 0; i < outgoing_.size(); ++i) {
        to[i] = SocketAddress(servers_[outgoing_to_[i]], speech_->port());
        parts[i] = {outgoing_[i].bytes.data(), outgoing_[i].size};
        messages[i].msg_hdr.msg_name = to[i].get();
        messages[i].msg_hdr.msg_namelen = to[i].size();
        messages[i].msg_hdr.msg_iov = &parts[i];
        messages[i].msg_hdr.msg_iovlen = 1;
    }
    std::size_t sent = 0;
    // A full buffer empties by itself, and a refusal of an earlier datagram is told once; what does
    // not go after some tries counts as an error.
    for (int tries = 0; sent < outgoing_.size() && tries < 64; ++tries) {
        const int count =
            sendmmsg(socket_, &messages[sent], static_cast<unsigned>(outgoing_.size() - sent), 0);
        if (count > 0) sent += static_cast<std::size_t>(count);
    }
    send_errors_ += outgoing_.size() - sent;
    outgoing_.clear();
    outgoing_to_.clear();
}

std::size_t LoadSocket::receive(
    const std::function<void(const Incoming&, std::size_t server)>& take) {
    std::array<sockaddr_in6, kBatch> from = {};  // with room for either family
    std::array<iovec, kBatch> parts = {};
    std::array<mmsghdr, kBatch> messages = {};
    for (std::size_t i = 0; i < kBatch; ++i) {
        parts[i] = {incoming_[i].data(), incoming_[i].size()};
        messages[i].msg_hdr.msg_name = &from[i];
        messages[i].msg_hdr.msg_namelen = sizeof from[i];
        messages[i].msg_hdr.msg_iov = &parts[i];
        messages[i].msg_hdr.msg_iovlen = 1;
    }
    const int count = recvmmsg(socket_, messages.data(), kBatch, MSG_DONTWAIT, nullptr);
    for (int i = 0; i < count; ++i) {
        const auto at = static_cast<std::size_t>(i);
        const auto incoming = speech_->read(std::span(incoming_[at]).first(messages[at].msg_len));
        const Ip source = ip_of(reinterpret_cast<const sockaddr*>(&from[at])).value_or(Ip());
        const auto server = std::ranges::find(servers_, source);
        if (incoming) take(*incoming, static_cast<std::size_t>(server - servers_.begin()));
    }
    return count > 0 ? static_cast<std::size_t>(count) : 0;
}

void LoadSocket::wait(std::uint64_t nanoseconds) const {
    pollfd socket = {socket_, POLLIN, 0};
    const timespec time = {static_cast<time_t>(nanoseconds / 1'000'000'000),
                           static_cast<long>(nanoseconds % 1'000'000'000)};
    (void)ppoll(&socket, 1, &time, nullptr);
}

}  // namespace leasehold::load
