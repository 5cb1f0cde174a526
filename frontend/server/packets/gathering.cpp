#include "server/packets/gathering.h"

#include <algorithm>

#include "store/lease_store.h"

namespace leasehold {

MonotonicTime Gathering::due(std::size_t waiting, bool urgent) const {
    constexpr double kAverageUnderLoad = 1.5;
    if (waiting >= kEnough) return {};
    if (all_pools_exhausted_ && !urgent) return done_at_ + kPatience;
    if (average_size_ < kAverageUnderLoad) return {};
    if (!idle()) return taken_at_ + kPatience;
    if (waiting >= expected_) return {};
    const Duration took = done_at_ - taken_at_;
    return done_at_ + std::min(took + took, kPatience);
}

/// If one batch took every client, they would all return together. Frontend, database and network
/// would then take turns instead of working at the same time.
std::size_t Gathering::limit(std::size_t waiting, unsigned workers) const {
    const bool another_is_free = under_way_ + 1 < workers;
    return another_is_free && waiting <= kBatchMax ? kEnough : kBatchMax;
}

void Gathering::taken(std::size_t size, MonotonicTime now) {
    ++under_way_;
    taken_at_ = now;
    taken_size_ = size;
    average_size_ += (static_cast<double>(size) - average_size_) / 8;
}

void Gathering::done(bool all_pools_exhausted, std::size_t waiting, MonotonicTime now) {
    --under_way_;
    all_pools_exhausted_ = all_pools_exhausted;
    done_at_ = now;
    expected_ = taken_size_ + waiting;
}

}  // namespace leasehold
