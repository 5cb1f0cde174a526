#pragma once
// Restores the connection after it broke during a commit. If the writes may have been committed
// ("in doubt"), only the database's answer to the same writes resolves the doubt. Reading the rows
// proves nothing: a primary shows rows that its synchronous standby never received, and a failover
// loses them. Belongs to the session's thread.

#include "base/backoff.h"
#include "base/result.h"
#include "store/session.h"

namespace leasehold {

class CommitReconnector {
  public:
    /// The session outlives this object, which serves one commit.
    CommitReconnector(Session& session, Session::Deadline deadline)
        : session_(session), deadline_(deadline) {}

    /// Call after Lost or InDoubt; on success, repeat the writes with the same write_ids. Once any
    /// write was in doubt, this keeps trying until the deadline. Before that it tries once, and
    /// does not wait for a server that is down.
    Result<void> reconnect(const SessionError& error);

  private:
    void pause();

    Session& session_;
    Session::Deadline deadline_;
    bool in_doubt_ = false;
    unsigned lost_connections_ = 0;
    Backoff backoff_{milliseconds(10), milliseconds(200)};
};

}  // namespace leasehold
