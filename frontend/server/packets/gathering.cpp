// Gathering makes larger batches, which saves a quarter of a lease's processor time with one busy
// frontend, and a third with four.
#include "server/packets/gathering.h"

namespace leasehold {

MonotonicTime Gathering::due(std::size_t waiting, bool urgent) const {
    // From three in a batch on there is a crowd.
    constexpr std::size_t kCrowdEighths{24};
    const bool crowd = usual_eighths_ >= kCrowdEighths;
    if (waiting >= kEnough) return {};
    if (all_pools_exhausted_ && !urgent) return done_at_ + kPatience;
    return idle() || !crowd ? MonotonicTime{} : taken_at_ + kPatience;
}

void Gathering::taken(std::size_t size, MonotonicTime now) {
    ++under_way_;
    taken_at_ = now;
    usual_eighths_ = usual_eighths_ - usual_eighths_ / 8 + size;
}

void Gathering::done(bool all_pools_exhausted, MonotonicTime now) {
    --under_way_;
    all_pools_exhausted_ = all_pools_exhausted;
    done_at_ = now;
}

}  // namespace leasehold
