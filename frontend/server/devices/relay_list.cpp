#include "server/devices/relay_list.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace leasehold {
namespace {

constexpr std::size_t kRelayRowsAtOnce = 500;
constexpr Duration kRelayForgetEvery = seconds(3600);

}  // namespace

void RelayList::count(std::span<const Queued> received) {
    const std::scoped_lock lock(mutex_);
    auto entry = heard_.end();
    for (const Queued& one : received) {
        const Datagram& datagram = one.datagram;
        if (one.peek.relay == 0 || !datagram.first_seen) continue;
        // As came_by() names it.
        const Ip relay =
            datagram.family() == Family::V4 ? Ip::v4(one.peek.relay) : datagram.arrival.source;
        if (entry == heard_.end() || entry->first != relay) entry = heard_.find(relay);
        if (entry == heard_.end()) {
            if (heard_.size() >= kRelaysListedMax) continue;
            entry = heard_.emplace(relay, Heard{.since = datagram.received}).first;
        }
        ++entry->second.total;
        entry->second.last_at = datagram.received;
    }
}

void RelayList::note_subnet(const Request& request) {
    if (request.subnet == nullptr) return;
    const Ip relay = relay_of(request);
    if (relay.is_unspecified()) return;
    const std::uint64_t hash =
        hash64(relay.bytes(), HashSeed::Worker) + request.subnet->id * 0x9e3779b97f4a7c15;
    std::atomic<std::uint32_t>& slot = noted_[hash % noted_.size()];
    const auto mark = static_cast<std::uint32_t>(hash >> 32U) | 1U;
    if (slot.load(std::memory_order_relaxed) == mark) return;
    const std::scoped_lock lock(mutex_);
    if (subnets_.size() >= kRelaysListedMax) return;
    subnets_.insert({relay, request.subnet->id});
    slot.store(mark, std::memory_order_relaxed);
}

std::map<Ip, std::uint64_t> RelayList::totals() const {
    const std::scoped_lock lock(mutex_);
    std::map<Ip, std::uint64_t> all;
    for (const auto& [relay, heard] : heard_) all.emplace_hint(all.end(), relay, heard.total);
    return all;
}

std::vector<RelayNews> RelayList::take_news(MonotonicTime now) {
    const std::scoped_lock lock(mutex_);
    std::vector<std::pair<const Ip, Heard>*> due;
    for (auto& entry : heard_) {
        const Heard& heard = entry.second;
        if (heard.total > heard.written && now >= heard.write_due) due.push_back(&entry);
    }
    std::ranges::sort(due, {}, [](const auto* entry) { return entry->second.write_due; });

    std::vector<RelayNews> news;
    news.reserve(due.size());
    for (auto* entry : due | std::views::take(kRelayRowsAtOnce)) {
        auto& [relay, heard] = *entry;
        // The first few messages must not look like a flood.
        const Duration span = std::max(now - std::exchange(heard.since, now), kRelayWriteEvery);
        const std::uint64_t count = heard.total - std::exchange(heard.written, heard.total);
        const auto span_ms = static_cast<std::uint64_t>(span.us / 1000);
        news.push_back({relay, now - heard.last_at, (count * 60'000 + span_ms - 1) / span_ms});
        heard.write_due = now + kRelayWriteEvery;
    }
    return news;
}

Result<void> RelayList::write(RelayStore& store, MonotonicTime now) {
    const bool forgets = now >= forget_due_;
    std::vector<RelaySubnet> subnets;
    bool has_relays = false;
    {
        const std::scoped_lock lock(mutex_);
        while (!subnets_.empty() && subnets.size() < kRelayRowsAtOnce)
            subnets.push_back(subnets_.extract(subnets_.begin()).value());
        has_relays = !heard_.empty();
        if (forgets && heard_.size() >= kRelaysListedMax) {
            std::erase_if(heard_, [&](const auto& entry) {
                return now - entry.second.last_at > kRelayForgetEvery;
            });
        }
    }
    auto done = store.add(subnets).and_then([&] { return store.add(frontend_, take_news(now)); });
    if (!done || (forgets && has_relays)) {
        for (auto& slot : noted_) slot.store(0, std::memory_order_relaxed);
    }
    if (!done || !forgets || !has_relays) return done;
    forget_due_ = now + kRelayForgetEvery;
    return store.forget_old();
}

}  // namespace leasehold
