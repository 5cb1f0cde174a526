#pragma once
// Finds out how much of its limits (domain/client_limits.h) a client has used, and records the
// remainder in its request. Ordinary leases and renewals cost no statement. One object
// serves one round of a batch, on its worker's thread.

#include <span>
#include <utility>

#include "domain/v6/request6.h"
#include "server/database/shared_pool_view.h"
#include "server/packets/exchange.h"
#include "store/lease_store.h"

namespace leasehold {

class ClientUsage {
  public:
    ClientUsage(LeaseStore& store, SharedPoolView& view) : store_(store), view_(view) {}

    /// Call after the look-up. Moves the exchanges that still need count_leases() to `uncounted`.
    template <class Rules>
    void read(Exchanges<Rules>& open, Exchanges<Rules>& uncounted) {
        for (auto each = open.begin(); each != open.end();) {
            if (read(each->request, each->grants)) {
                ++each;
            } else {
                uncounted.push_back(std::move(*each));
                each = open.erase(each);
            }
        }
    }
    /// Searches the database by DUID. Fails if the store does.
    template <class Rules>
    Result<void> count_leases(Exchanges<Rules>& uncounted) {
        for (Exchange<Rules>& exchange : uncounted) {
            auto counted = count_leases(exchange.request, exchange.grants.front().facts.now);
            if (!counted) return counted;
        }
        return {};
    }

  private:
    /// Returns false if the request still needs count_leases().
    bool read(Request4& request, std::span<const Grant> grants);
    bool read(Request6& request, std::span<const Grant> grants);
    /// A DHCPv4 client has one lease in a network, so there is nothing to count.
    static Result<void> count_leases(Request4&, DatabaseTime) { return {}; }
    Result<void> count_leases(Request6& request, DatabaseTime now);
    void count_declines(Request& request, DatabaseTime now);

    LeaseStore& store_;
    SharedPoolView& view_;
    bool has_read_changes_ = false;
};

}  // namespace leasehold
