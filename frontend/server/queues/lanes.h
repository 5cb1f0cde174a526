#pragma once
// The datagrams that wait for a worker, in a bounded lane for each ClientStage. What a full lane
// gives up moves to a backlog, which is served only when the lanes before it are empty. So under a
// lasting overload the answers still come while their clients listen. Also tracks which clients
// have a datagram in progress. Not thread-safe: WorkerQueue locks around it.

#include <deque>
#include <optional>
#include <set>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "domain/late_messages.h"
#include "server/queues/backlog.h"

namespace leasehold {

/// A set of clients, by the hashes of their hardware addresses and client identifiers.
class Clients {
  public:
    bool has(const Peek& peek) const;
    void add(const Peek& peek);
    void add(const Clients& others);
    void remove(const Clients& others);

  private:
    std::unordered_set<std::uint64_t> hashes_;
};

/// The datagrams that a worker answers together.
struct Batch {
    std::vector<Datagram> datagrams;
    Clients clients;
    std::vector<std::uint64_t> message_hashes;         ///< one for each datagram
    MonotonicTime queued_at = MonotonicTime::never();  ///< of its oldest datagram
    std::vector<Queued> dropped;  ///< from the backlogs, for the worker to report

    bool empty() const { return datagrams.empty(); }
};

/// Collects a batch (lanes.cpp).
class Picker;

/// One lane. A relay or interface that fills more than an eighth of it is a crowd. A full lane
/// drops from the largest crowd first, so that a flood from one origin does not starve the others.
class Lane {
  public:
    explicit Lane(std::size_t size_max) : size_max_(size_max) {}

    bool full() const { return waiting_.size() >= size_max_; }
    bool empty() const { return waiting_.empty(); }
    std::size_t size() const { return waiting_.size(); }
    MonotonicTime oldest() const {
        return empty() ? MonotonicTime::never() : waiting_.front().queued_at;
    }
    void add(Queued queued);
    /// Removes the oldest datagram of the largest crowd, or of the lane if there is no crowd. The
    /// lane must not be empty.
    Queued remove_oldest();
    /// Replaces the newest datagram of the largest crowd with `newcomer`, and returns it. Returns
    /// `newcomer` itself if there is no crowd, or if it belongs to that crowd. But a RELEASE or
    /// DECLINE, which no client repeats, then replaces another message of its own origin.
    Queued replace_newest(Queued newcomer);
    /// Offers the datagrams to the picker, oldest first, until its batch is full.
    void pick(Picker& picker);

  private:
    using Origin = std::uint64_t;
    using Waiting = std::deque<Queued>;

    bool is_crowd(std::size_t count) const { return count * 8 > size_max_; }
    std::optional<Origin> largest_crowd() const;
    void forget(Origin origin);
    Queued remove(const Waiting::iterator& one);

    std::size_t size_max_;
    Waiting waiting_;
    std::unordered_map<Origin, std::size_t> counts_;
    std::vector<Origin> crowds_;  ///< seven at most
};

class Lanes {
  public:
    /// The longest pause of a DHCPv4 client (RFC 2131 §4.1).
    static constexpr Duration kSelectingWaitMax = seconds(64);

    /// `size_max` is the capacity of each lane, and `backlog_bytes_max` that of both backlogs
    /// together.
    explicit Lanes(std::size_t size_max, std::size_t backlog_bytes_max = 0)
        : bound_(size_max),
          requesting_(size_max),
          selecting_(size_max),
          backlog_bytes_max_(backlog_bytes_max) {}

    /// Queues the datagram. A duplicate of an unanswered datagram is dropped; relays and networks
    /// produce them. A full lane gives up its newest, because clients that have waited longer are
    /// closer to a lease. But that of selecting clients gives up its oldest, whose client loses
    /// patience first. Each chooses from its largest crowd if it has one.
    void push(Queued queued);

    /// Takes up to `batch_max` datagrams: at most one of each client, and none of a client that has
    /// one in progress. The rest keep their order. The batch is empty only if nothing can be taken
    /// before the next done(). `now` is by the clock of Queued::queued_at.
    Batch take(std::size_t batch_max, MonotonicTime now = {});
    /// The batch has been answered.
    void done(const Batch& batch);
    /// Returns what push() and take() have dropped since the last call.
    std::vector<Queued> take_dropped() { return std::exchange(dropped_, {}); }
    /// Forgets the backlogs, whose clients will ask again.
    void clear_backlogs();

    /// True if a client waits for more than an offer.
    bool urgent() const { return bound_.size() + requesting_.size() + late_requests_.size() > 0; }
    std::size_t bound_clients() const { return bound_.size(); }
    bool empty() const { return size() == 0; }
    std::size_t size() const;
    /// When the oldest datagram that is waiting or in progress was queued; never() if there is
    /// none.
    MonotonicTime oldest() const;

  private:
    /// Returns the datagram that a full lane gives up.
    std::optional<Queued> add_to_lane(Queued queued);
    void add_to_backlog(Queued queued);
    void drop_replaced(Backlog& backlog, const Queued& later);
    void drop_stale(Backlog& backlog, MonotonicTime now);
    void pick_from(Backlog& backlog, Picker& picker, MonotonicTime now);
    void forget_message(std::uint64_t message_hash);

    Lane bound_, requesting_, selecting_;
    /// A lane that waits for a batch of its own goes first once, or earlier lanes could starve it.
    Lane Lanes::* leads_next_ = nullptr;
    Backlog late_requests_{kUnderWayMax}, late_selecting_{kSelectingWaitMax};
    std::size_t backlog_bytes_max_;
    std::vector<Queued> dropped_;
    Clients under_way_;
    std::multiset<MonotonicTime> batch_times_;  ///< Batch::queued_at of those in progress
    /// The hashes of the datagrams that are in a lane or in progress.
    std::unordered_multiset<std::uint64_t> in_flight_;
};

}  // namespace leasehold
