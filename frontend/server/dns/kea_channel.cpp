#include "server/dns/kea_channel.h"

#include <sys/socket.h>

#include <array>
#include <utility>

#include "dns/wire/name_change.h"
#include "server/runtime/clock.h"
#include "server/runtime/family_names.h"
#include "server/sockets/socket_address.h"

namespace leasehold {
namespace {

constexpr Duration kIcmpWait = milliseconds(100);
/// A host sends only about one ICMP error a second. For that long after an error, silence proves
/// nothing, so further requests fail without being sent.
constexpr Duration kIcmpPause = seconds(1);

std::string kea_error() {
    return system_error("UDP").error().message +
           ": start kea-dhcp-ddns, or correct server-ip and server-port in dhcp-ddns";
}

}  // namespace

Result<Descriptor> KeaDdnsChannel::open() const {
    const bool is_v4 = to_.server_address.is_v4();
    Descriptor made(socket(domain_of(family_of(to_.server_address)),
                           SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    if (made.number() < 0) return dns_socket_error("UDP");
    // Without this, the kernel reports a closed port, but not an unreachable host.
    set_option(made, is_v4 ? IPPROTO_IP : IPPROTO_IPV6, is_v4 ? IP_RECVERR : IPV6_RECVERR, 1);
    Ip source = to_.sender_address.value_or(Ip());
    if (source.is_unspecified()) source = *Ip::from_text(is_v4 ? "0.0.0.0" : "::");
    const SocketAddress from(source, to_.sender_port), server(to_.server_address, to_.server_port);
    if (bind(made.number(), from.get(), from.size()) != 0) {
        const std::string cause = system_error("").error().message;
        return fail("cannot send from " + DnsServer{source, to_.sender_port}.text() + cause +
                    ": correct or remove sender-ip and sender-port in dhcp-ddns");
    }
    if (connect(made.number(), server.get(), server.size()) != 0) return fail(kea_error());
    return made;
}

void KeaDdnsChannel::send(std::uint64_t id, const NameChange& change, MonotonicTime now) {
    if (now < failing_until_) return failed_.push_back(id);
    sent_.push_back({id, now + kIcmpWait});
    if (!socket_) {
        auto opened = open();
        if (!opened) return fail_all(opened.error().message, now);
        socket_ = std::move(*opened);
    }
    const Bytes request = encode_name_change(change, wall_now());
    if (::send(socket_->number(), request.data(), request.size(), 0) < 0) {
        fail_all(kea_error(), now);
    }
}

/// One error may stand for many datagrams, so it fails every request that is under way.
void KeaDdnsChannel::fail_all(std::string error, MonotonicTime now) {
    for (const Sent& each : std::exchange(sent_, {})) failed_.push_back(each.id);
    error_ = std::move(error);
    failing_until_ = now + kIcmpPause;
    socket_.reset();
}

void KeaDdnsChannel::add_awaited(std::vector<pollfd>& descriptors) const {
    if (socket_) descriptors.push_back({socket_->number(), 0, 0});  // poll() always reports errors
}

MonotonicTime KeaDdnsChannel::due() const {
    if (!failed_.empty()) return {};
    return sent_.empty() ? MonotonicTime::never() : sent_.front().due;
}

void KeaDdnsChannel::collect(MonotonicTime now, std::vector<DnsReply>& replies) {
    std::array<std::uint8_t, 1> ignored{};
    if (socket_ && recv(socket_->number(), ignored.data(), ignored.size(), 0) < 0 &&
        !must_try_later()) {
        fail_all(kea_error(), now);
    }
    for (const std::uint64_t id : std::exchange(failed_, {})) {
        replies.push_back({.id = id, .kind = DnsReply::Kind::Unreachable, .error = error_});
    }
    for (; !sent_.empty() && sent_.front().due <= now; sent_.pop_front()) {
        replies.push_back({sent_.front().id});
    }
    if (sent_.empty()) socket_.reset();
}

}  // namespace leasehold
