#pragma once
// The table `duty`. After an error, a write may or may not have happened.

#include <map>
#include <string>

#include "base/result.h"
#include "base/time.h"

namespace leasehold {

/// A task that one frontend at a time does for the cluster, and a process that wants it.
struct DutyClaim {
    std::string duty;
    std::string frontend;
    std::uint64_t instance = 0;  ///< below 2^63; tells apart two runs of the same frontend
};

struct DutyState {
    DatabaseTime now;
    bool held = false;  ///< by the caller
    /// Grows whenever the duty passes to another instance.
    std::uint64_t term = 0;
};

struct DutyHolders {
    DatabaseTime now;
    std::map<std::string, std::string> frontends = {};  ///< by duty, of those that are held
};

class DutyStore {
  public:
    virtual ~DutyStore() = default;

    /// Takes or extends the duty for `length`, by the database's clock. It succeeds if the duty is
    /// new, has ended, or is the claimant's already.
    virtual Result<DutyState> take_duty(const DutyClaim& claim, Duration length) = 0;
    /// Ends the duty now, if the claimant has it.
    virtual Result<void> release_duty(const DutyClaim& claim) = 0;
    virtual Result<DutyHolders> holders() = 0;
};

}  // namespace leasehold
