#pragma once
// Tells the other nodes of a Galera cluster which IPv6 leases a transaction is about to write
// (sql_overlap.h). Only this class and its statements know how that is stored.

#include <set>

#include "domain/lease.h"
#include "store/session.h"

namespace leasehold {

class Announcement {
  public:
    /// `write_id` must be unique. The session outlives this object.
    Announcement(Session& session, std::uint64_t write_id);
    /// Withdraws it, unless its leases were committed.
    ~Announcement();
    Announcement(const Announcement&) = delete;
    Announcement& operator=(const Announcement&) = delete;

    /// Queues the lease, unless it is announced already. Returns false while any is queued.
    bool add(const Lease& lease);
    /// Commits the queued leases.
    SessionResult<void> publish();
    /// The other transactions' announcements, as rows of kAnnounced.
    SessionResult<Answer> others(Duration age_max);
    SessionResult<std::size_t> withdraw(ByteView key);
    /// Withdraws it, runs `last`, and commits the open transaction.
    SessionResult<void> commit(std::span<const BoundStatement> last);

  private:
    Session& session_;
    Bytes key_;
    std::vector<Lease> queued_;
    std::set<Ip> announced_;
};

}  // namespace leasehold
