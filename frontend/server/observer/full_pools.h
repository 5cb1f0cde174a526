#pragma once
// The subnets in which clients were lately refused because their pools are full, for the frontend's
// health. Thread-safe.

#include <atomic>
#include <map>
#include <mutex>
#include <string>
#include <utility>

#include "base/time.h"
#include "domain/exchange.h"

namespace leasehold {

class FullPools {
  public:
    /// A subnet counts as full for this long after a refusal, unless a new lease is given there.
    /// DHCPv4 clients repeat their messages at least every 64 s (RFC 2131 §4.1).
    static constexpr Duration kRemembered = seconds(70);

    /// Ignores a client to which no pool of this kind is open, since the configuration wants that.
    void note_refusal(const Request& request, LeaseKind kind, MonotonicTime now);
    /// Takes no lock while no subnet is full.
    void note_new_lease(const Request& request, LeaseKind kind);
    /// Names the full subnets and the remedy. Empty if there are none. `is_clock_ahead`: leases go
    /// by an earlier time than the database's.
    std::string trouble(MonotonicTime now, bool is_clock_ahead = false);

  private:
    struct Refusal {
        Prefix subnet;
        MonotonicTime at;
    };

    std::atomic<bool> has_any_ = false;
    std::mutex mutex_;
    std::map<std::pair<LeaseKind, std::uint32_t>, Refusal> latest_;  ///< by subnet id
};

}  // namespace leasehold
