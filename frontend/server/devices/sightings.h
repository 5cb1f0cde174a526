#pragma once
// Collects the facts in messages that no lease records: vendor classes, and the servers that
// clients choose. They wait here, in bounded memory, for the reports thread. Thread-safe.

#include <atomic>
#include <map>
#include <mutex>

#include "domain/exchange.h"
#include "store/devices/device_store.h"
#include "store/devices/other_server_store.h"

namespace leasehold {

/// Beyond these numbers, a sighting is dropped. A later message brings it again.
inline constexpr std::size_t kVendorClassesWaitingMax = 20'000, kOtherServersWaitingMax = 50;

class Sightings {
  public:
    /// For each exchange that has ended.
    void note(const Request& request, std::span<const Grant> grants);

    /// The number of exchanges since the last call.
    std::uint64_t take_exchanges() { return exchanges_.exchange(0); }
    bool has_vendor_classes() const;
    /// Ascending by key, so that two frontends cannot deadlock.
    std::vector<DeviceSighting> take_vendor_classes(std::size_t limit);
    std::vector<OtherServer> take_servers();
    /// Lets renewals report their vendor classes again, in case the database has lost them.
    void forget_vendor_classes();
    /// True if this frontend has lately made an offer with this identifier, such as a relay's
    /// override.
    bool has_answered_as(const Ip& identifier) const;

  private:
    void note_offer(const Request4& request);
    void note_other_server(const Request& request);
    void note_vendor_class(const Request& request, const Event& event, ByteView vendor_class);

    std::atomic<std::uint64_t> exchanges_ = 0;
    mutable std::mutex mutex_;
    std::map<Ip, DeviceSighting> vendor_classes_;
    /// Hashes of the vendor classes that were noted, so that most renewals add nothing.
    std::vector<std::uint32_t> noted_ = std::vector<std::uint32_t>(65'536);
    std::map<std::pair<Bytes, std::uint32_t>, OtherServer> servers_;
    std::map<Ip, MonotonicTime> own_identifiers_;  ///< each with its last offer
};

}  // namespace leasehold
