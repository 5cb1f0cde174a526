#pragma once
// Commits the writes of one command, and names the command and its sender in their events.
// In a dry run it writes nothing, and predicts the outcome.

#include <memory>
#include <string_view>
#include <vector>

#include "control/command.h"
#include "store/lease_store.h"

namespace leasehold {

class CommandWriter {
  public:
    /// `verb` is the command's name without "lease4-" or "lease6-".
    CommandWriter(const CommandContext& context, std::string_view verb);

    LeaseStore& leases() const { return leases_; }
    Result<std::vector<Outcome>> commit(std::vector<Writes> batch) const;
    /// Commits an exchange that claims one lease. If `facts` has a row at that address, the
    /// exchange's first change must release it.
    Result<Outcome> put(Writes writes, const Facts& facts) const;

  private:
    Result<Outcome> commit_one(Writes writes) const;
    Result<Outcome> predict(const Writes& writes, DatabaseTime now) const;
    Result<Outcome> shrink(Writes writes, const Lease& larger, DatabaseTime now) const;

    LeaseStore& leases_;
    std::shared_ptr<const EventCause> cause_;
    bool is_dry_run_;
};

}  // namespace leasehold
