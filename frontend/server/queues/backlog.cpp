#include "server/queues/backlog.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/check.h"

namespace leasehold {
namespace {

/// The nodes of the list and the table, a bucket, and the allocator's share of `packed`.
constexpr std::size_t kBacklogEntryBytes = 80 + 32 + 8 + 16;

/// Most of a DHCPv4 message is zeros: sname and file, which end here (RFC 2131 §2), and the padding
/// after the options.
constexpr std::size_t kBlankEnd = 236;

std::uint64_t backlog_key_of(const Queued& queued) {
    const Peek& peek = queued.peek;
    return 3 * peek.client_id.value_or(0) + peek.hwaddr.value_or(0) + queued.origin() +
           (std::uint64_t{peek.subject} << 32);
}

ByteView without_trailing_zeros(ByteView bytes) {
    const auto last = std::find_if(bytes.rbegin(), bytes.rend(), [](auto one) { return one != 0; });
    return bytes.first(static_cast<std::size_t>(bytes.rend() - last));
}

/// packed = wire size, source port, and six parts: the source, the destination, the interface's
///          address and name, and the wire before and from kBlankEnd, each without trailing zeros
/// part   = its size in 16 bits, its bytes
Bytes pack_datagram(const Datagram& datagram) {
    const Arrival& arrival = datagram.arrival;
    const ByteView wire = datagram.wire;
    const std::size_t cut = std::min(wire.size(), kBlankEnd);
    const ByteView parts[] = {arrival.source.bytes(),
                              arrival.destination.bytes(),
                              arrival.interface_address.bytes(),
                              as_bytes(arrival.interface),
                              without_trailing_zeros(wire.first(cut)),
                              without_trailing_zeros(wire.subspan(cut))};
    std::size_t size = 2 + 2;
    for (const ByteView part : parts) size += 2 + part.size();
    Writer packed;
    packed.reserve(size);
    packed.u16(static_cast<std::uint16_t>(wire.size()));
    packed.u16(arrival.source_port);
    for (const ByteView part : parts) {
        packed.u16(static_cast<std::uint16_t>(part.size()));
        packed.bytes(part);
    }
    return packed.take();
}

Datagram unpack_datagram(ByteView packed) {
    Reader reader(packed);
    const auto part = [&] { return reader.bytes(reader.u16()); };
    Datagram datagram;
    Arrival& arrival = datagram.arrival;
    Bytes& wire = datagram.wire;
    wire.resize(reader.u16());
    arrival.source_port = reader.u16();
    for (Ip* ip : {&arrival.source, &arrival.destination, &arrival.interface_address}) {
        *ip = Ip::from_bytes(part()).value();
    }
    arrival.interface = to_string(part());
    std::ranges::copy(part(), wire.begin());
    const std::size_t cut = std::min(wire.size(), kBlankEnd);
    std::ranges::copy(part(), std::span(wire).subspan(cut).begin());
    return datagram;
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
    entries_.push_back({key, queued.datagram.received, queued.queued_at, queued.queued_at + wait,
                        pack_datagram(queued.datagram)});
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
    Queued queued{unpack_datagram(entry->packed), {}, false, entry->queued_at};
    queued.datagram.received = entry->received;
    queued.peek = peek(queued.datagram.family(), queued.datagram.wire);
    bytes_ -= kBacklogEntryBytes + entry->packed.size();
    by_key_.erase(entry->key);
    entries_.erase(entry);
    if (empty()) by_key_ = decltype(by_key_)();  // frees the buckets
    return queued;
}

}  // namespace leasehold
