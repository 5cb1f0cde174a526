#pragma once
// Decides when a worker may take the next batch. The fixed cost of a batch equals that of fifteen
// datagrams, so under load datagrams accumulate while another batch is in progress. A lone datagram
// is served at once. After a batch that found all its pools exhausted, requests for offers also
// wait briefly, and a long queue waits while the reader is behind. It reads no clock and takes no
// lock.

#include <cstddef>

#include "base/time.h"

namespace leasehold {

class Gathering {
  public:
    /// With this many datagrams waiting, a batch is due at once.
    static constexpr std::size_t kEnough = 32;
    /// The longest delay. The batch in progress may take longer, for example behind a database
    /// lock.
    static constexpr Duration kPatience = milliseconds(10);

    /// The reader is behind while datagrams wait this long in their socket.
    static constexpr Duration kReaderBehind = milliseconds(10);
    /// The longest time between full batches meanwhile.
    static constexpr Duration kYieldMax = milliseconds(100);

    /// True if no batch is in progress.
    bool idle() const { return under_way_ == 0; }
    /// When the next batch is due if no more datagrams arrive; a time in the past means now.
    /// `urgent` is true if one of them asks for more than an offer.
    MonotonicTime due(std::size_t waiting, bool urgent) const;
    /// The most datagrams for the next batch, if `workers` have a database session.
    std::size_t limit(std::size_t waiting, unsigned workers) const;

    /// A datagram has just been read, after it waited this long in its socket.
    void read(Duration waited, MonotonicTime now);
    void taken(std::size_t size, MonotonicTime now);
    /// `all_pools_exhausted`: no client of the batch could get an address.
    void done(bool all_pools_exhausted, MonotonicTime now);

  private:
    unsigned under_way_ = 0;
    bool all_pools_exhausted_ = false;  ///< in the last batch
    MonotonicTime taken_at_{}, done_at_{};
    MonotonicTime yields_until_{};     ///< the reader counts as behind until then
    std::size_t average_eighths_ = 0;  ///< moving average of the batch size, times eight
};

}  // namespace leasehold
