#pragma once
// The IPv4 addresses that are set aside because they answered a ping. Their hosts may have left, so
// a frontend pings them again before it calls a pool full (promise P8). Not thread-safe; all times
// are the database's.

#include <map>
#include <optional>
#include <span>

#include "domain/lease.h"
#include "domain/pool.h"

namespace leasehold {

class PingedAddresses {
  public:
    /// The least time between two pings to one address.
    static constexpr Duration kPause = seconds(1);
    static constexpr std::size_t kMax = 65536;

    /// Takes note of the row that an address has now.
    void learn(const Lease& row);
    void forget(const Ip& address) { pinged_at_.erase(address); }
    bool contains(const Ip& address) const { return pinged_at_.contains(address); }
    /// Picks the address of these pools that was pinged longest ago, and counts it as pinged now.
    std::optional<Ip> take_next(std::span<const Pool> pools, DatabaseTime now);

  private:
    std::map<Ip, DatabaseTime> pinged_at_;
};

}  // namespace leasehold
