#include "server/sockets/pinger.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/text.h"
#include "control/controlled_frontend.h"
#include "server/runtime/clock.h"

namespace leasehold {

Pinger::Pinger(std::function<void(std::vector<Datagram>)> go_on, const Log& log, Counters& counters)
    : go_on_(std::move(go_on)),
      log_(log),
      counters_(counters),
      table_(kWaitingMax, std::bind_front(&Pinger::send, this)) {}

Result<Switch> Pinger::prepare(const Configs& wanted, const Configs&) {
    if (wanted.v4 == nullptr) return Switch{};
    const auto pings = [](const Subnet& subnet) { return subnet.ping_check.enabled; };
    if (std::ranges::any_of(wanted.v4->subnets, pings)) {
        const std::lock_guard lock(mutex_);
        open(Family::V4);
    }
    return Switch{[this, config = wanted.v4] {
        const std::lock_guard lock(mutex_);
        table_.forget_subnets_unless([&](std::uint32_t id) {
            const Subnet* subnet = config->subnet(id);
            return subnet != nullptr && subnet->ping_check.enabled;
        });
    }};
}

void Pinger::open(Family family) {
    if (is_stopped_ || sockets_.contains(family)) return;
    auto socket = PingSocket::open(family);
    if (!socket) {
        sockets_[family] = std::nullopt;
        return log_.warn(LogTopic::Leases, "LEASEHOLD_CANNOT_PING",
                         socket.error().message +
                             ". Addresses are offered without a ping. Add the frontend's group to "
                             "the sysctl net.ipv4.ping_group_range, or give it CAP_NET_RAW");
    }
    sockets_[family] = std::move(*socket);
    if (thread_.is_started()) return thread_.wake();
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
    {
        const std::lock_guard lock(mutex_);
        is_stopped_ = true;
    }
    thread_.join();
    return true;
}

bool Pinger::wait(const Datagram& discover, const PingOrder& order) {
    const std::lock_guard lock(mutex_);
    open(family_of(order.address));
    const MonotonicTime due = table_.next_due();
    if (is_stopped_ || !table_.add(discover, order, monotonic_now())) return false;
    if (table_.next_due() < due) thread_.wake();
    return true;
}

void Pinger::run() {
    while (!thread_.is_stopping()) {
        std::unique_lock lock(mutex_);
        std::vector<pollfd> replies;
        for (const auto& [family, socket] : sockets_) {
            if (!socket) continue;
            replies.push_back({socket->number(), POLLIN, 0});
            for (const Ip& address : socket->receive()) table_.replied(address);
        }
        table_.tick(monotonic_now());
        std::vector<Datagram> done = table_.take_done();
        const MonotonicTime next = table_.next_due();
        lock.unlock();
        if (!done.empty()) go_on_(std::move(done));
        thread_.wait(next - monotonic_now(), replies);
    }
}

bool Pinger::send(const Ip& address) {
    std::optional<PingSocket>& socket = sockets_.at(family_of(address));
    const bool is_sent = socket && socket->send(address);
    if (is_sent) counters_.add(Counter::PingsSent);
    return is_sent;
}

}  // namespace leasehold
