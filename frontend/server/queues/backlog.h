#pragma once
// Keeps the datagrams that a full lane has no room for, oldest first, so that a storm of clients is
// answered late instead of not at all. Of datagrams that are alike, by their client, origin and
// Peek::subject, it has only the latest, and only until the client would ask again. Not
// thread-safe.

#include <list>
#include <optional>
#include <unordered_map>
#include <vector>

#include "server/queues/queued.h"

namespace leasehold {

class Backlog {
  public:
    /// A client asks again after about 4 s, and then doubles its pauses (RFC 2131 §4.1; RFC 9915
    /// §15 begins with 1 s). So a datagram waits this much longer than its client already has.
    static constexpr Duration kWaitMin = seconds(5);

    /// No datagram waits for longer than `wait_max`.
    explicit Backlog(Duration wait_max) : wait_max_(wait_max) {}
    /// No copies: by_key_ points into entries_.
    Backlog(Backlog&&) = default;
    Backlog& operator=(Backlog&&) = default;

    /// False if its client is unknown, or if it carries the result of a ping or a hook, or must
    /// keep its order among its client's messages.
    static bool can_keep(const Queued& queued);

    bool empty() const { return entries_.empty(); }
    std::size_t size() const { return entries_.size(); }
    /// An estimate of the memory in use.
    std::size_t bytes() const { return bytes_; }
    /// Queued::queued_at of the first; never() if it is empty.
    MonotonicTime oldest() const;
    /// True if the first has waited for too long.
    bool is_first_stale(MonotonicTime now) const;

    /// The backlog must have no datagram like it.
    void add(const Queued& queued);
    /// The backlog must not be empty.
    Queued remove_first();
    /// Removes the datagram that is like this one, if there is one.
    std::optional<Queued> remove_like(const Queued& queued);

  private:
    struct Entry {
        std::uint64_t key = 0;
        MonotonicTime received, queued_at, stale_at;
        Bytes packed;  ///< the arrival and the wire
        std::shared_ptr<const Handover> handover;
    };
    using Entries = std::list<Entry>;

    Queued remove(Entries::iterator entry);

    Duration wait_max_;
    Entries entries_;
    std::unordered_map<std::uint64_t, Entries::iterator> by_key_;
    std::size_t bytes_ = 0;
};

}  // namespace leasehold
