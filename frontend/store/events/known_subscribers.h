#pragma once
// The subscribers for which the stores of one process write events: a cached copy of the table
// `subscriber`. The store that finds it too old reads it again over its own session, and no store
// waits for another. Thread-safe.

#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "store/events/event_store.h"
#include "store/events/outbox_faults.h"

namespace leasehold {

/// nullptr is an empty list.
using SubscriberList = std::shared_ptr<const std::vector<Subscription>>;

class KnownSubscribers {
  public:
    /// While one store refreshes the list, the others use the old one for this much longer. After
    /// that each reads for itself.
    static constexpr Duration kGrace = milliseconds(100);
    /// Reads the table. Its argument says whether the list has been read before. It returns nullopt
    /// to keep the list as it is until the next refresh.
    using Read = std::function<Result<std::optional<std::vector<Subscription>>>(bool is_known)>;

    KnownSubscribers();
    explicit KnownSubscribers(const std::function<MonotonicTime()>& clock)
        : clock_(clock), faults_(clock) {}

    /// Calls `read` first if the list was never read, or is older than kSubscribersRefresh.
    Result<SubscriberList> current(const Read& read);
    // These two apply this process's own changes at once, after their commit.
    void add(const Subscription& subscription);
    void remove(const SubscriberId& id);

    OutboxFaults& faults() { return faults_; }

  private:
    void replace(const SubscriberId& id, const Subscription* subscription);

    const std::function<MonotonicTime()> clock_;
    OutboxFaults faults_;
    std::mutex mutex_;
    SubscriberList list_;
    std::optional<MonotonicTime> read_at_;  ///< when the read of list_ began
    unsigned readers_ = 0;
    std::uint64_t own_changes_ = 0;
};

}  // namespace leasehold
