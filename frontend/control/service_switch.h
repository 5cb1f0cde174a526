#pragma once
// Records the origins (a user, an HA partner) that have disabled DHCP, each with its own end time.
// DHCP is served while there is none. The caller supplies the time.

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "base/time.h"

namespace leasehold {

/// Kea's origin numbers, as used by dhcp-disable and status-get.
inline constexpr std::uint32_t kOriginUser = 1;
inline constexpr std::uint32_t kOriginLocal = 1000;     ///< and up: this server's high availability
inline constexpr std::uint32_t kOriginRemote = 2000;    ///< and up: a partner's
inline constexpr std::uint32_t kOriginDatabase = 3000;  ///< and up: a lost database

class ServiceSwitch {
  public:
    /// The entry expires at `until`, in case the origin never calls enable(). never() is allowed.
    void disable(std::uint32_t origin, MonotonicTime until) { objections_[origin] = until; }
    void enable(std::uint32_t origin) { objections_.erase(origin); }

    bool on(MonotonicTime now) const { return origins(now).empty(); }
    /// The origins that disable DHCP at `now`, ascending.
    std::vector<std::uint32_t> origins(MonotonicTime now) const;

  private:
    std::map<std::uint32_t, MonotonicTime> objections_;
};

}  // namespace leasehold
