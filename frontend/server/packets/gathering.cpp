// Gathering makes larger batches, which saves a quarter of a lease's processor time with one busy
// frontend, and a third with four.
#include "server/packets/gathering.h"

namespace leasehold {

MonotonicTime Gathering::due(std::size_t waiting, bool urgent) const {
    // Gather only under load, when batches average three datagrams or more.
    constexpr std::size_t kBusyEighths{24};
    const bool busy = average_eighths_ >= kBusyEighths;
    if (waiting >= kEnough) return {};
    if (all_pools_exhausted_ && !urgent) return done_at_ + kPatience;
    return idle() || !busy ? MonotonicTime{} : taken_at_ + kPatience;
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
