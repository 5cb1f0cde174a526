#pragma once
// Connects Stores to the repair after a failover (promise P11). Each of their calls passes the gate
// by itself. Belongs to their thread.

#include <cstdint>
#include <vector>

#include "base/result.h"
#include "base/share.h"
#include "store/lease_store.h"

namespace leasehold {

/// Names the database's history between two failovers. It is random, because two standbys of one
/// primary may both be promoted. 0: none.
using Epoch = std::int64_t;

constexpr Epoch epoch_from(std::uint64_t random) { return static_cast<Epoch>(random >> 1U | 1U); }

struct Admission {
    enum class Kind : std::uint8_t {
        Open,
        Barred,
        Unguarded,  ///< the frontend cannot use the tables, and serves without the repair
    };
    Kind kind = Kind::Barred;
    Epoch epoch = 0;
};

class FailoverGate {
  public:
    virtual ~FailoverGate() = default;

    /// Fails like any call of the store while the barrier is up.
    virtual Result<Epoch> current_epoch() = 0;
    /// Makes all calls fail that would run in another epoch. 0 ends that.
    virtual void pin(Epoch epoch) = 0;
    /// Looks for a failover now, does some of the repair, and renews this frontend's row if that is
    /// due. One thread of the frontend should call it twice a second.
    virtual Result<void> watch() = 0;
    /// The shares of the pools in which a failover has probably lost leases.
    virtual std::vector<Share> risky_shares() const = 0;
    /// Tells the cluster not to wait for this frontend any more. Commits fail from then on.
    virtual void leave() = 0;
};

}  // namespace leasehold
