#pragma once
// Reads, writes and cleans up the table `lease_slot` (domain/limits/slot_choice.h). Belongs to the
// session's thread.

#include <functional>
#include <span>
#include <utility>
#include <vector>

#include "base/random.h"
#include "store/lease_table/commit_strategy.h"
#include "store/slots/slot_look_up.h"
#include "store/sql/database.h"

namespace leasehold {

/// Writes the slots of the exchanges whose leases the open transaction has claimed. An exchange
/// that has lost a slot gets a Conflict, and is removed from `batch`. Returns false if there was
/// one, so that the transaction must be rolled back.
SessionResult<bool> write_slots(Session& session, std::vector<Pending>& batch);

/// Writes what slots_to_restore() chooses, in the open transaction. Returns false if another writer
/// has changed one of the slots, so that the transaction must be rolled back.
SessionResult<bool> write_lost_slots(Session& session, std::span<const Claim> remembered,
                                     Duration skew_margin, Random& random);

class SqlSlotReader final : public SlotReader {
  public:
    using Run = std::function<Result<Answer>(const Statement&, std::span<const Argument>)>;

    SqlSlotReader(Run run, Duration skew_margin)
        : run_(std::move(run)), skew_margin_(skew_margin) {}

    Result<std::vector<SlotRow>> slots_at(std::span<const Ip> addresses) override;
    Result<std::vector<SlotRow>> slots_in(std::span<const SlotRange> ranges) override;
    /// Appends the statement's rows. `arguments` lacks the first, the margin.
    Result<void> read(const Statement& statement, std::vector<Argument> arguments,
                      std::vector<SlotRow>& rows);

  private:
    Run run_;
    Duration skew_margin_;
};

class SqlSlots {
  public:
    /// `database` outlives this object.
    SqlSlots(Database& database, Duration skew_margin);

    /// Returns `answers` with their slots.
    Result<std::vector<Facts>> add_to(std::span<const Question> questions,
                                      std::vector<Facts> answers);
    /// LeaseStore::forget_slots(). Each call examines the next page of the table.
    Result<std::size_t> forget();

  private:
    Database& database_;
    SqlSlotReader reader_;
    SlotLookUp look_up_;
    std::optional<LeaseSlot::Key> forget_cursor_;  ///< forget() continues after this slot
};

}  // namespace leasehold
