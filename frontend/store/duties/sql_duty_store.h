#pragma once
// The DutyStore for every SQL database. Belongs to one thread.

#include "store/duties/duty_store.h"
#include "store/sql/database.h"

namespace leasehold {

/// False if the duty has passed to another instance.
SessionResult<bool> has_duty(Session& session, const DutyClaim& claim);
/// The same in a transaction, which then cannot commit if the duty passes meanwhile.
SessionResult<bool> fence_duty(Session& session, const DutyClaim& claim);

class SqlDutyStore final : public DutyStore {
  public:
    explicit SqlDutyStore(Database& database) : database_(database) {}

    Result<DutyState> take_duty(const DutyClaim& claim, Duration length) override;
    Result<void> release_duty(const DutyClaim& claim) override;
    Result<DutyHolders> holders() override;

  private:
    Database& database_;
    std::optional<std::uint64_t> last_holder_;  ///< the instance of the last claim, if it succeeded
};

}  // namespace leasehold
