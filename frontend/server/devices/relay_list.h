#pragma once
// Counts the messages of each relay in bounded memory, and writes them to the cluster's list.
// write() belongs to the reports thread; the rest is thread-safe.

#include <array>
#include <atomic>
#include <map>
#include <mutex>
#include <set>

#include "server/queues/queued.h"
#include "store/devices/relay_store.h"

namespace leasehold {

/// A frontend counts no further relay until one of these has been silent for an hour.
inline constexpr std::size_t kRelaysListedMax = 10'000;
/// A relay's row is written soon after its first message, and then this often while it sends.
inline constexpr Duration kRelayWriteEvery = seconds(30);

class RelayList {
  public:
    explicit RelayList(std::string frontend) : frontend_(std::move(frontend)) {}

    /// For the messages that this frontend has received itself, whoever answers them.
    void count(std::span<const Queued> received);
    /// For each exchange that has ended.
    void note_subnet(const Request& request);
    /// The messages of each relay since the start.
    std::map<Ip, std::uint64_t> totals() const;

    /// Writes some of the rows that are due. After a failure, a row waits for further messages.
    Result<void> write(RelayStore& store, MonotonicTime now);

  private:
    struct Heard {
        std::uint64_t total = 0, written = 0;
        MonotonicTime last_at = {};
        MonotonicTime since = {};  ///< of the messages that are not written yet
        MonotonicTime write_due = {};
    };

    std::vector<RelayNews> take_news(MonotonicTime now);

    const std::string frontend_;
    mutable std::mutex mutex_;
    std::map<Ip, Heard> heard_;
    std::set<RelaySubnet> subnets_;  ///< not written yet
    /// Hashes of those that were noted lately, so that most exchanges take no lock.
    std::array<std::atomic<std::uint32_t>, 16'384> noted_{};
    MonotonicTime forget_due_;
};

}  // namespace leasehold
