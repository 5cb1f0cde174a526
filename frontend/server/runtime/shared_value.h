#pragma once
// A value that one thread publishes and others read as immutable snapshots. Thread-safe.

#include <memory>
#include <mutex>
#include <utility>

#include "cluster/election.h"
#include "codec/family.h"
#include "domain/config.h"

namespace leasehold {

template <class T>
class SharedValue {
  public:
    SharedValue() = default;
    explicit SharedValue(T value) { publish(std::make_shared<const T>(std::move(value))); }

    /// The value published last; nullptr before the first.
    std::shared_ptr<const T> current() const {
        const std::lock_guard lock(mutex_);
        return value_;
    }
    void publish(std::shared_ptr<const T> value) {
        const std::lock_guard lock(mutex_);
        // Swap, so that the old value is released after the lock.
        value_.swap(value);
    }

  private:
    mutable std::mutex mutex_;
    std::shared_ptr<const T> value_;
};

using ConfigHolder = SharedValue<Config>;
using ClusterHolder = SharedValue<ClusterView>;

/// A view for each family, because different frontends may answer its clients.
struct ClusterHolders {
    ClusterHolder v4, v6;

    ClusterHolder& of(Family family) { return family == Family::V4 ? v4 : v6; }
    const ClusterHolder& of(Family family) const { return family == Family::V4 ? v4 : v6; }
};

}  // namespace leasehold
