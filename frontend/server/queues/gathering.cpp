// Gathering makes larger batches, which saves a quarter of a lease's processor time with one busy
// frontend, and a third with four.
#include "server/queues/gathering.h"

#include <algorithm>

#include "store/lease_store.h"

namespace leasehold {

MonotonicTime Gathering::due(std::size_t waiting, bool urgent) const {
    // Gather only under load, when batches average three datagrams or more.
    constexpr std::size_t kBusyEighths{24};
    const bool busy = average_eighths_ >= kBusyEighths;
    if (waiting > kBatchMax && taken_at_ < yields_until_) {
        return std::min(yields_until_, taken_at_ + kYieldMax);
    }
    if (waiting >= kEnough) return {};
    if (all_pools_exhausted_ && !urgent) return done_at_ + kPatience;
    return idle() || !busy ? MonotonicTime{} : taken_at_ + kPatience;
}

/// If one batch took every client, they would all return together. Frontend, database and network
/// would then take turns instead of working at the same time.
std::size_t Gathering::limit(std::size_t waiting, unsigned workers) const {
    const bool another_is_free = under_way_ + 1 < workers;
    return another_is_free ? std::clamp(waiting / 2, kEnough, kBatchMax) : kBatchMax;
}

/// A full socket loses renewals and DISCOVERs alike. So while the reader is behind, the workers
/// leave it more of the processor.
void Gathering::read(Duration waited, MonotonicTime now) {
    if (waited >= kReaderBehind) yields_until_ = now + kPatience;
}

void Gathering::taken(std::size_t size, MonotonicTime now) {
    ++under_way_;
    taken_at_ = now;
    average_eighths_ = average_eighths_ - average_eighths_ / 8 + size;
}

void Gathering::done(bool all_pools_exhausted, MonotonicTime now) {
    --under_way_;
    all_pools_exhausted_ = all_pools_exhausted;
    done_at_ = now;
}

}  // namespace leasehold
