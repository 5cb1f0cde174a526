#include "server/sockets/pinger.h"

// Include these first, so that Linux's own headers skip the definitions that they have.
#include <net/if.h>
#include <netinet/in.h>

#include <linux/icmp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include "base/text.h"
#include "codec/frames/icmp_echo.h"
#include "control/controlled_frontend.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

/// SOCK_DGRAM needs a group in net.ipv4.ping_group_range, and SOCK_RAW needs CAP_NET_RAW.
Result<Descriptor> open_ping_socket(int type) {
    Descriptor socket(::socket(AF_INET, type | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_ICMP));
    const icmp_filter only_replies{~(1U << ICMP_ECHOREPLY)};
    if (socket.number() < 0 ||
        (type == SOCK_RAW && setsockopt(socket.number(), SOL_RAW, ICMP_FILTER, &only_replies,
                                        sizeof only_replies) != 0)) {
        return system_error("cannot open a socket for pings");
    }
    return socket;
}

}  // namespace

Pinger::Pinger(std::function<void(std::vector<Datagram>)> go_on, const Log& log, Counters& counters)
    : go_on_(std::move(go_on)),
      log_(log),
      counters_(counters),
      table_(kWaitingMax, std::bind_front(&Pinger::send, this)) {}

Result<Switch> Pinger::prepare(const Configs& wanted, const Configs&) {
    if (wanted.v4 == nullptr) return Switch{};
    const auto pings = [](const Subnet& subnet) { return subnet.ping_check.enabled; };
    if (std::ranges::any_of(wanted.v4->subnets, pings)) open();
    return Switch{[this, config = wanted.v4] {
        const std::lock_guard lock(mutex_);
        table_.forget_subnets_unless([&](std::uint32_t id) {
            const Subnet* subnet = config->subnet(id);
            return subnet != nullptr && subnet->ping_check.enabled;
        });
    }};
}

void Pinger::open() {
    const std::lock_guard lock(mutex_);
    if (std::exchange(has_tried_to_open_, true)) return;
    auto socket = open_ping_socket(SOCK_DGRAM);
    is_raw_ = !socket;
    if (is_raw_) socket = open_ping_socket(SOCK_RAW);
    if (!socket) {
        return log_.warn(LogTopic::Leases, "LEASEHOLD_CANNOT_PING",
                         socket.error().message +
                             ". Addresses are offered without a ping. Add the frontend's group to "
                             "the sysctl net.ipv4.ping_group_range, or give it CAP_NET_RAW");
    }
    socket_ = std::move(*socket);
    identifier_ = static_cast<std::uint16_t>(getpid());
    thread_.start("pinger", [this] { run(); });
}

void Pinger::report(FrontendStatus& status) {
    constexpr std::size_t kSubnetsNamed = 5;
    const std::lock_guard lock(mutex_);
    const std::set<std::uint32_t>& ids = table_.answering_subnets();
    if (ids.empty()) return;
    const auto named = ids | std::views::take(kSubnetsNamed) | std::ranges::to<std::vector>();
    status.impair(TroublePart::Pools,
                  "every address answers pings in subnet " +
                      join(named, ", ", [](std::uint32_t id) { return std::to_string(id); }) +
                      (ids.size() > kSubnetsNamed ? " and others" : "") +
                      ", as behind a firewall or with proxy ARP. Clients are served, but hand-set "
                      "addresses go unnoticed. Stop those answers, or set enable-ping-check to "
                      "false there");
}

bool Pinger::stop(Duration) {
    thread_.join();
    return true;
}

bool Pinger::wait(const Datagram& discover, const PingOrder& order) {
    const std::lock_guard lock(mutex_);
    const MonotonicTime due = table_.next_due();
    if (!thread_.is_started() || !table_.add(discover, order, monotonic_now())) return false;
    if (table_.next_due() < due) thread_.wake();
    return true;
}

void Pinger::run() {
    pollfd replies{socket_->number(), POLLIN, 0};
    while (!thread_.is_stopping()) {
        std::unique_lock lock(mutex_);
        receive();
        table_.tick(monotonic_now());
        std::vector<Datagram> done = table_.take_done();
        const MonotonicTime next = table_.next_due();
        lock.unlock();
        if (!done.empty()) go_on_(std::move(done));
        thread_.wait(next - monotonic_now(), {&replies, 1});
    }
}

/// A ping to a free address on a local link stays in the send buffer while ARP tries to resolve it.
/// So a full buffer stops the pings before they fill the kernel's table of neighbours, which would
/// keep replies from being sent.
bool Pinger::send(const Ip& address) {
    const Bytes message = encode(IcmpEcho{IcmpEcho::Kind::Request, identifier_, ++sequence_});
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_addr.s_addr = htonl(address.number());
    const bool is_sent = sendto(socket_->number(), message.data(), message.size(), 0,
                                reinterpret_cast<const sockaddr*>(&to), sizeof to) >= 0;
    if (is_sent) counters_.add(Counter::PingsSent);
    return is_sent;
}

void Pinger::receive() {
    static constexpr unsigned kAtOnce = 256;
    std::array<std::uint8_t, 576> buffer{};
    for (unsigned i = 0; i < kAtOnce; ++i) {
        sockaddr_in from{};
        socklen_t from_size = sizeof from;
        const auto size = recvfrom(socket_->number(), buffer.data(), buffer.size(), 0,
                                   reinterpret_cast<sockaddr*>(&from), &from_size);
        if (size <= 0) return;
        ByteView message(buffer.data(), static_cast<std::size_t>(size));
        // A raw socket gets the IP header too, and the replies to all programs of the host.
        if (is_raw_) {
            message = message.subspan(std::min(message.size(), (buffer[0] & 0x0fU) * 4UZ));
        }
        const auto echo = decode_icmp_echo(message);
        if (!echo || (is_raw_ && echo->identifier != identifier_)) continue;
        table_.replied(Ip::v4(ntohl(from.sin_addr.s_addr)));
    }
}

}  // namespace leasehold
