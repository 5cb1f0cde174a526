#pragma once
// Applies reclaim_rule.h to a set of rows in an SQL database, with the history and the events.
// Every call is safe to repeat: it skips the rows that an earlier call handled.

#include <span>
#include <vector>

#include "store/events/sql_outbox.h"
#include "store/lease_table/records.h"
#include "store/session.h"
#include "store/sql/statement.h"
#include "store/store_options.h"

namespace leasehold {

class SqlReclaim {
  public:
    /// The references outlive this object. `addresses` must be sorted.
    SqlReclaim(Session& session, const StoreOptions& options, SqlOutbox& outbox,
               std::span<const Ip> addresses);

    /// Deletes the rows that have been kept long enough after their end. Returns how many.
    SessionResult<std::size_t> remove(std::uint32_t hold_seconds, std::uint64_t write_id);
    /// Marks the expired rows as reclaimed. Returns how many.
    SessionResult<std::size_t> mark(std::uint64_t write_id);

  private:
    SessionResult<std::size_t> run(const Statement& statement, std::span<const Argument> arguments);
    SessionResult<void> record(HistoryEvent event, std::uint64_t write_id);

    Session& session_;
    const StoreOptions& options_;
    SqlOutbox& outbox_;
    std::vector<Ip> addresses_;
    Argument address_list_;  ///< points into addresses_
};

}  // namespace leasehold
