#pragma once
// Runs a lease query against the database, a page of leases at a time. Only one thread at a time
// may use it.

#include "domain/queries/lease_query.h"
#include "store/lease_store.h"

namespace leasehold {

class QueryRun {
  public:
    /// `query.search` must be set.
    explicit QueryRun(LeaseQuery query);

    const LeaseQuery& query() const { return query_; }
    /// The answers to the next `limit` leases at most. Error: the database has failed.
    Result<std::vector<QueryAnswer>> next(LeaseStore& store, std::size_t limit);
    /// True once the last page has been returned.
    bool over() const { return over_; }
    /// Builds the final message of a bulk query that cannot continue.
    QueryAnswer broken_off(std::string_view why) const {
        return leasehold::broken_off(query_, first_, why);
    }

  private:
    void plan();
    Result<FoundLeases> find(LeaseStore& store, std::size_t limit);

    LeaseQuery query_;
    std::vector<LeaseFilter> steps_;  ///< the first one is under way
    std::optional<Ip> after_;         ///< where its next page begins
    /// Set once the search's explicit addresses have been returned, which only its first page does.
    bool addresses_found_ = false;
    bool first_ = true, over_ = false;
};

}  // namespace leasehold
