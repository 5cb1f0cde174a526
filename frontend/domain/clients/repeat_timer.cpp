#include "domain/clients/repeat_timer.h"

#include <algorithm>
#include <utility>

#include "base/hash.h"

namespace leasehold {
namespace {

struct RepeatKeys {
    std::uint64_t search = 0;   ///< of the client's DISCOVERs or SOLICITs
    std::uint64_t message = 0;  ///< of this message and its repeats
    bool is_request = false;
};

RepeatKeys repeat_keys_of(const Request& request) {
    const std::uint64_t search = hash64(request.client.value, HashSeed::Known);
    const auto keys = [&]<class Type>(Type type, Type searching, std::uint64_t transaction) {
        // The odd factor spreads the transactions of one client over the buckets.
        constexpr std::uint64_t kSpread = 0x9e3779b97f4a7c15ULL;
        const std::uint64_t own = (transaction << 8U | std::to_underlying(type)) * kSpread;
        return RepeatKeys{search, type == searching ? search : search + own, type == Type::Request};
    };
    if (const Packet6* v6 = request.message().v6()) {
        return keys(v6->type, MessageType6::Solicit, v6->transaction);
    }
    const auto& v4 = static_cast<const Request4&>(request);
    return keys(v4.type, MessageType4::Discover, v4.packet.xid);
}

}  // namespace

RepeatTimer::Entry* RepeatTimer::find(std::uint64_t key) {
    if (buckets_.empty()) return nullptr;
    Bucket& bucket = buckets_[(key >> 32U) % kBuckets];
    const auto found = std::ranges::find_if(
        bucket, [&](const Entry& entry) { return entry.messages > 0 && entry.key == key; });
    return found == bucket.end() ? nullptr : &*found;
}

RepeatTimer::Entry& RepeatTimer::add(std::uint64_t key, MonotonicTime now) {
    if (buckets_.empty()) buckets_.resize(kBuckets);
    // Most messages are never repeated, so their entries make room first, the oldest before others.
    const auto worth = [&](const Entry& entry) {
        return std::pair(entry.is_live(now) ? std::min(entry.messages, 2U) : 0U, entry.last);
    };
    Entry& entry = *std::ranges::min_element(buckets_[(key >> 32U) % kBuckets], {}, worth);
    entry = {key, now, now, 1};
    return entry;
}

Duration RepeatTimer::note(const Request& request, MonotonicTime received) {
    const RepeatKeys keys = repeat_keys_of(request);
    Entry* entry = find(keys.message);
    if (entry != nullptr && !entry->is_live(received)) std::exchange(entry, nullptr)->messages = 0;
    if (entry == nullptr) {
        Entry* open = keys.is_request ? find(keys.search) : nullptr;
        const Entry search = open != nullptr ? std::exchange(*open, {}) : Entry();
        entry = &add(keys.message, received);
        // The frontend that has stepped in with an offer must also answer its REQUEST.
        if (search.is_live(received)) {
            entry->first = received - (search.last - search.first);
            entry->messages = search.messages;
        }
    } else if (received - entry->last >= kGapMin) {
        entry->last = received;
        ++entry->messages;
    }
    return entry->messages < kMessagesMin ? Duration{} : entry->last - entry->first;
}

void RepeatTimer::forget(const Request& request) {
    if (buckets_.empty()) return;
    const RepeatKeys keys = repeat_keys_of(request);
    for (const std::uint64_t key : {keys.search, keys.message}) {
        if (Entry* entry = find(key)) *entry = {};
    }
}

}  // namespace leasehold
