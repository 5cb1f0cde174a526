#pragma once
// Measures how long a client has been repeating a message that this frontend leaves to another.
// Some clients always claim to have waited 0 seconds, and without this no heir would ever answer
// them (promise P8). A mistake costs a second answer. The table has a fixed size. Not thread-safe.

#include <array>
#include <cstdint>
#include <vector>

#include "domain/exchange.h"

namespace leasehold {

class RepeatTimer {
  public:
    /// Notes the message, and returns how long its client has waited. A second call for the same
    /// message changes nothing.
    ///
    /// DISCOVERs and SOLICITs are repeats until the client sends a REQUEST, which takes over their
    /// wait. Other messages are repeats only within one transaction, because no further message
    /// shows that they were answered.
    Duration note(const Request& request, MonotonicTime received);
    /// Call it for a message that this frontend answers anyway: its client no longer waits.
    void forget(const Request& request);

    /// The wait counts from this message on. One repeat alone may be a client that has restarted.
    static constexpr unsigned kMessagesMin = 3;
    /// A message that follows sooner is a copy, as from a second relay.
    static constexpr Duration kGapMin = milliseconds(500);
    /// A message that follows later begins anew. DHCPv6 repeats a RENEW after up to 660 s.
    static constexpr Duration kGapMax = seconds(700);

  private:
    struct Entry {
        std::uint64_t key = 0;
        MonotonicTime first, last;
        unsigned messages = 0;  ///< 0: the entry is unused

        bool is_live(MonotonicTime now) const { return messages > 0 && now - last <= kGapMax; }
    };
    using Bucket = std::array<Entry, 4>;
    static constexpr std::size_t kBuckets = 32768;

    /// nullptr: there is none.
    Entry* find(std::uint64_t key);
    Entry& add(std::uint64_t key, MonotonicTime now);

    std::vector<Bucket> buckets_;  ///< 4 MB, from the first note() on
};

}  // namespace leasehold
