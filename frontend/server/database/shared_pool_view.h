#pragma once
// Shares a family's PoolView and its other hints between threads. All outlive a reload.

#include <mutex>

#include "codec/family.h"
#include "domain/clients/recent_commits.h"
#include "domain/clients/repeat_timer.h"
#include "domain/limits/rate_limiter.h"
#include "domain/pools/pool_view.h"

namespace leasehold {

/// A family's PoolView behind a mutex. Never hold the lock across a call to the store.
class SharedPoolView {
  public:
    explicit SharedPoolView(Family family = Family::V4) : family_(family) {}

    /// The family whose addresses this view tracks.
    Family family() const { return family_; }
    template <class Use>
    auto with(Use use) {
        const std::lock_guard lock(mutex_);
        return use(view_);
    }
    template <class Use>
    auto with_rates(Use use) {
        const std::lock_guard lock(rates_mutex_);
        return use(rates_);
    }
    template <class Use>
    auto with_repeats(Use use) {
        const std::lock_guard lock(repeats_mutex_);
        return use(repeats_);
    }
    template <class Use>
    auto with_commits(Use use) {
        const std::lock_guard lock(commits_mutex_);
        return use(commits_);
    }

  private:
    const Family family_;
    std::mutex mutex_;
    PoolView view_;
    std::mutex rates_mutex_;
    RateLimiter rates_;
    std::mutex repeats_mutex_;
    RepeatTimer repeats_;
    std::mutex commits_mutex_;
    RecentCommits commits_;
};

}  // namespace leasehold
