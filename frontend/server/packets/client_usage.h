#pragma once
// Finds out how much of its limits (domain/client_limits.h) a client has used, and puts the rest
// into its request for the engine. Ordinary leases and renewals cost no statement. One object
// serves one round of a batch, on its worker's thread.

#include <span>

#include "domain/v6/request6.h"
#include "server/database/shared_pool_view.h"
#include "store/lease_store.h"

namespace leasehold {

class ClientUsage {
  public:
    ClientUsage(LeaseStore& store, SharedPoolView& view) : store_(store), view_(view) {}

    /// `grants` have their facts. Returns false if the request still needs count_leases().
    bool read(Request4& request, std::span<const Grant> grants);
    bool read(Request6& request, std::span<const Grant> grants);
    /// Searches the database by DUID. Error: the store's.
    Result<void> count_leases(Request6& request, DatabaseTime now);

  private:
    void count_declines(Request& request, DatabaseTime now);

    LeaseStore& store_;
    SharedPoolView& view_;
    bool has_read_changes_ = false;
};

}  // namespace leasehold
