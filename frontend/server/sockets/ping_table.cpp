#include "server/sockets/ping_table.h"

#include <algorithm>
#include <utility>

namespace leasehold {

bool PingTable::add(Datagram discover, const Ip& address, const PingCheck& check,
                    MonotonicTime now) {
    if (const auto there = waiting_.find(address); there != waiting_.end()) {
        there->second.discover = std::move(discover);
        return true;
    }
    if (waiting_.size() >= size_max_) return false;
    waiting_.emplace(address, Waiting{std::move(discover), check, 0, now});
    return true;
}

std::vector<PingTable::Echo> PingTable::due(MonotonicTime now) {
    std::vector<Echo> echoes;
    std::vector<Ip> silent;
    for (auto& [address, waiting] : waiting_) {
        if (waiting.due > now) continue;
        if (waiting.sent == waiting.check.requests) {
            silent.push_back(address);
            continue;
        }
        ++waiting.sent;
        waiting.due = now + milliseconds(waiting.check.reply_timeout_ms);
        echoes.push_back({address, ++sequence_});
    }
    for (const Ip& address : silent) finish(address, /*in_use=*/false);
    return echoes;
}

MonotonicTime PingTable::next_due() const {
    MonotonicTime next = MonotonicTime::never();
    for (const auto& [address, waiting] : waiting_) next = std::min(next, waiting.due);
    return next;
}

void PingTable::replied(const Ip& address) { finish(address, /*in_use=*/true); }

void PingTable::unreachable(const Ip& address) { finish(address, /*in_use=*/false); }

void PingTable::finish(const Ip& address, bool in_use) {
    const auto found = waiting_.find(address);
    // Ignore a late reply to an earlier ping.
    if (found == waiting_.end() || found->second.sent == 0) return;
    Datagram discover = std::move(found->second.discover);
    waiting_.erase(found);
    discover.pings.push_back({address, in_use});
    done_.push_back(std::move(discover));
}

std::vector<Datagram> PingTable::take_done() { return std::exchange(done_, {}); }

}  // namespace leasehold
