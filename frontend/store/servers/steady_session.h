#pragma once
// Keeps a jump of the database's clock away from a session's statements. The session checks every
// time that a statement returns, and gives the server the correction that the fragment `now`
// subtracts. While there is one, it skips the statements that reclaim or delete by age.

#include <memory>

#include "store/servers/steady_time.h"
#include "store/session.h"

namespace leasehold {

std::unique_ptr<Session> steady_session(std::unique_ptr<Session> inner,
                                        std::shared_ptr<SteadyTime> time);

/// Reads the database's clock and its record, and passes them to `time`. Not in a transaction.
SessionResult<ClockReading> read_database_clock(Session& session, SteadyTime& time);

}  // namespace leasehold
