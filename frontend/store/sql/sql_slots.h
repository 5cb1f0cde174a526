#pragma once
// Reads, writes and cleans up the table `lease_slot` (domain/limits/slot_choice.h). Belongs to the
// session's thread.

#include <span>
#include <vector>

#include "store/slots/slot_look_up.h"
#include "store/sql/commit_strategy.h"
#include "store/sql/sql_calls.h"

namespace leasehold {

/// Writes the slots of the exchanges whose leases the open transaction has claimed. An exchange
/// that has lost a slot gets a Conflict, and is removed from `batch`. Returns false if there was
/// one, so that the transaction must be rolled back.
SessionResult<bool> write_slots(Session& session, std::vector<Pending>& batch);

class SqlSlots final : private SlotReader {
  public:
    /// `calls` outlives this object.
    SqlSlots(SqlCalls& calls, Duration skew_margin) : calls_(calls), skew_margin_(skew_margin) {}

    /// Returns `answers` with their slots.
    Result<std::vector<Facts>> add_to(std::span<const Question> questions,
                                      std::vector<Facts> answers);
    /// LeaseStore::forget_slots(). Each call examines the next page of the table.
    Result<std::size_t> forget();

  private:
    Result<std::vector<SlotRow>> slots_at(std::span<const Ip> addresses) override;
    Result<std::vector<SlotRow>> slots_in(std::span<const SlotRange> ranges) override;
    /// Appends the statement's rows. `arguments` lacks the first, the margin.
    Result<void> read(const Statement& statement, std::vector<Argument> arguments,
                      std::vector<SlotRow>& rows);

    SqlCalls& calls_;
    Duration skew_margin_;
    SlotLookUp look_up_;
    std::optional<LeaseSlot::Key> forget_cursor_;  ///< forget() continues after this slot
};

}  // namespace leasehold
