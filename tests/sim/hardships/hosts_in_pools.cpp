#include "hardships/hosts_in_pools.h"

#include <utility>

#include "domain/lease_marks.h"

namespace leasehold::sim {
namespace {

// Positions in the subnet.
constexpr std::uint32_t kRelayAt = 1, kServerAt = 2, kFirstHandSetAt = 3;
constexpr unsigned kHandSet = 4;
constexpr std::uint64_t kLeaveWithinSeconds = 150;
constexpr std::size_t kWaitingMax = 64;
constexpr Duration kRoundTrip = milliseconds(2);

}  // namespace

void put_hosts_in_pool(Subnet& subnet) {
    const Ip first = subnet.prefix.first();
    IpRange& range = subnet.pools.front().range;
    range = {first, first.plus(range.size() - 1)};
    subnet.reserved.add(first);
    subnet.reserved.add(first.plus(kServerAt));
    subnet.used.emplace(first.plus(kServerAt), AddressUser::Server);
    subnet.ping_check.enabled = first.is_v4();
}

HostsInPools::HostsInPools(const Configs& configs, Timeline& timeline, Random random,
                           Counts& counts)
    : counts_(counts) {
    for (const Family family : configs.families()) {
        const Ip first = configs.of(family)->subnets.front().prefix.first();
        silent_.insert({first, first.plus(kRelayAt), first.plus(kServerAt)});
    }
    for (unsigned i = 0; i < kHandSet; ++i) {
        const Ip address = configs.v4->subnets.front().prefix.first().plus(kFirstHandSetAt + i);
        hand_set_.insert(address);
        if (i % 2 == 0) continue;
        const auto stays = static_cast<std::int64_t>(random.below(kLeaveWithinSeconds));
        timeline.after(seconds(stays),
                       [this, address] { left_.insert(hand_set_.extract(address)); });
    }
}

bool HostsInPools::answers_ping(const Ip& address) const {
    if (hand_set_.contains(address)) counts_.add("pings answered");
    return hand_set_.contains(address);
}

std::optional<std::string> HostsInPools::check(const Answer& answer) const {
    for (const Leased& lease : answer.leases) {
        const Ip& address = lease.space.address;
        if (left_.contains(address)) counts_.add("addresses of hosts that have left");
        if (silent_.contains(address) || hand_set_.contains(address)) {
            return "P12: " + answer.name + " has " + address.text() + ", which no client may get";
        }
    }
    return std::nullopt;
}

std::vector<Lease> HostsInPools::in_truth(std::vector<Lease> rows) const {
    std::erase_if(rows, is_found_by_ping);
    for (const std::set<Ip>* hosts : {&silent_, &hand_set_}) {
        for (const Ip& address : *hosts) {
            Lease& row = rows.emplace_back();
            row.kind = address.is_v4() ? LeaseKind::V4 : LeaseKind::Na;
            row.address = address;
            row.prefix_length = address.is_v4() ? 32 : 128;
            row.expires_at = DatabaseTime::never() - kSkewMargin;
        }
    }
    return rows;
}

PingPart::PingPart(const HostsInPools& hosts, Process& process, std::function<void(Datagram)> go_on)
    : hosts_(hosts),
      process_(process),
      go_on_(std::move(go_on)),
      table_(kWaitingMax, std::bind_front(&PingPart::send, this)) {}

bool PingPart::wait(const Datagram& discover, const PingOrder& order) {
    process_.after(milliseconds(order.check.reply_timeout_ms), [this] {
        table_.tick(process_.clock());
        hand_back();
    });
    return table_.add(discover, order, process_.clock());
}

bool PingPart::send(const Ip& address) {
    if (!hosts_.answers_ping(address)) return true;
    process_.after(kRoundTrip, [this, address] {
        table_.replied(address);
        hand_back();
    });
    return true;
}

void PingPart::hand_back() {
    for (Datagram& discover : table_.take_done()) go_on_(std::move(discover));
}

}  // namespace leasehold::sim
