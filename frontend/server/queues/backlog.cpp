#include "server/queues/backlog.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/check.h"
#include "server/queues/packed_datagram.h"

namespace leasehold {
namespace {

/// The nodes of the list and the table, a bucket, and the allocator's share of `packed`.
constexpr std::size_t kBacklogEntryBytes = 96 + 32 + 8 + 16;

std::uint64_t backlog_key_of(const Queued& queued) {
    const Peek& peek = queued.peek;
    return 3 * peek.client_id.value_or(0) + peek.hwaddr.value_or(0) + queued.origin() +
           (std::uint64_t{peek.subject} << 32);
}

}  // namespace

bool Backlog::can_keep(const Queued& queued) {
    const Peek& peek = queued.peek;
    const bool has_client = peek.client_is_certain && (peek.client_id || peek.hwaddr);
    return has_client && queued.datagram.first_seen && !peek.ends_lease;
}

MonotonicTime Backlog::oldest() const {
    return empty() ? MonotonicTime::never() : entries_.front().queued_at;
}

bool Backlog::is_first_stale(MonotonicTime now) const {
    return !empty() && entries_.front().stale_at <= now;
}

void Backlog::add(const Queued& queued) {
    const std::uint64_t key = backlog_key_of(queued);
    const Duration wait = std::min(kWaitMin + seconds(queued.peek.elapsed_s), wait_max_);
    Writer packed;
    packed.reserve(packed_size_of(queued.datagram));
    pack_datagram(queued.datagram, packed);
    entries_.push_back({key, queued.datagram.received, queued.queued_at, queued.queued_at + wait,
                        packed.take(), queued.datagram.handover});
    // Rehashing a large table would stop the reader until its socket overflows.
    constexpr std::size_t kRehashedMax = 50'000, kBucketsInStorm = 2'000'000;
    if (size() == kRehashedMax && by_key_.bucket_count() < kBucketsInStorm)
        by_key_.rehash(kBucketsInStorm);
    const bool is_new = by_key_.emplace(key, std::prev(entries_.end())).second;
    check(is_new, "a backlog has no two datagrams that are alike");
    bytes_ += kBacklogEntryBytes + entries_.back().packed.size();
}

Queued Backlog::remove_first() { return remove(entries_.begin()); }

std::optional<Queued> Backlog::remove_like(const Queued& queued) {
    if (empty()) return std::nullopt;
    const auto found = by_key_.find(backlog_key_of(queued));
    if (found == by_key_.end()) return std::nullopt;
    return remove(found->second);
}

Queued Backlog::remove(Entries::iterator entry) {
    Reader packed(entry->packed);
    Queued queued{unpack_datagram(packed), {}, false, entry->queued_at};
    queued.datagram.handover = std::move(entry->handover);
    queued.datagram.received = entry->received;
    queued.peek = peek(queued.datagram.family(), queued.datagram.wire);
    bytes_ -= kBacklogEntryBytes + entry->packed.size();
    by_key_.erase(entry->key);
    entries_.erase(entry);
    if (empty()) by_key_ = decltype(by_key_)();  // frees the buckets
    return queued;
}

}  // namespace leasehold
