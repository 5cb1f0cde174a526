#include "domain/pools/leases_seen.h"

#include <algorithm>
#include <span>

#include "base/hash.h"

namespace leasehold {
namespace {

std::uint64_t hash_of_duid(ByteView duid, std::uint32_t subnet_id, LeaseState state) {
    // The odd factor spreads the networks of one client over the buckets.
    constexpr std::uint64_t kSpread = 0x9e3779b97f4a7c15ULL;
    return hash64(duid, HashSeed::Known) + subnet_id * kSpread + static_cast<std::uint64_t>(state);
}

}  // namespace

void LeasesSeen::learn(const Lease& row) {
    const bool is_registered = row.state == LeaseState::Registered;
    if (row.kind == LeaseKind::V4 || (row.state != LeaseState::Assigned && !is_registered)) return;
    // An owner key ends with the DUID. That of a registration has the address before it.
    const std::size_t duid_at = kOwnerKeyHeader + (is_registered ? row.address.bytes().size() : 0);
    if (row.owner.size() <= duid_at) return;
    const std::uint64_t hash = hash_of_duid(ByteView(row.owner).subspan(duid_at),
                                            subnet_in_owner_key(row.owner), row.state);

    if (buckets_.empty()) buckets_.resize(kBuckets);
    Bucket& bucket = buckets_[hash % kBuckets];
    auto place = std::ranges::find(bucket, hash, &Client::hash);
    if (place == bucket.end()) {
        // Replace the client with the fewest leases, and of several the one seen longest ago.
        place = std::ranges::min_element(bucket.rbegin(), bucket.rend(), {}, &Client::count).base();
        *--place = Client{.hash = hash};
    }
    std::rotate(bucket.begin(), place, place + 1);

    Client& client = bucket.front();
    const std::uint64_t lease = hash64(row.owner, HashSeed::Known);
    const auto known = std::span(client.leases).first(client.count);
    if (client.count < kCountMax && std::ranges::find(known, lease) == known.end()) {
        client.leases[client.count++] = lease;
    }
}

std::size_t LeasesSeen::count(ByteView duid, std::uint32_t subnet_id, LeaseState state) const {
    if (buckets_.empty()) return 0;
    const std::uint64_t hash = hash_of_duid(duid, subnet_id, state);
    const Bucket& bucket = buckets_[hash % kBuckets];
    const auto client = std::ranges::find(bucket, hash, &Client::hash);
    return client == bucket.end() ? 0 : client->count;
}

void LeasesSeen::forget(ByteView duid, std::uint32_t subnet_id, LeaseState state) {
    if (buckets_.empty()) return;
    const std::uint64_t hash = hash_of_duid(duid, subnet_id, state);
    Bucket& bucket = buckets_[hash % kBuckets];
    const auto client = std::ranges::find(bucket, hash, &Client::hash);
    if (client != bucket.end()) *client = {};
}

}  // namespace leasehold
