#pragma once
// A lease query on its way through the database, a page of leases at a time. It remembers where it
// is, and belongs to one thread at a time.

#include "domain/queries/lease_query.h"
#include "store/lease_store.h"

namespace leasehold {

class QueryRun {
  public:
    /// A query that is to be searched for.
    explicit QueryRun(LeaseQuery query);

    const LeaseQuery& query() const { return query_; }
    /// The answers to the next `limit` leases at most. Error: the database has failed.
    Result<std::vector<QueryAnswer>> next(LeaseStore& store, std::size_t limit);
    /// All has been answered.
    bool over() const { return over_; }
    /// The last message of a query in bulk that cannot go on.
    QueryAnswer broken_off(std::string_view why) const {
        return leasehold::broken_off(query_, first_, why);
    }

  private:
    void plan();
    Result<FoundLeases> find(LeaseStore& store, std::size_t limit);

    LeaseQuery query_;
    std::vector<LeaseFilter> steps_;  ///< the first one is under way
    std::optional<Ip> after_;         ///< where its next page begins
    /// Only the first page of a search has the leases at its addresses.
    bool addresses_found_ = false;
    bool first_ = true, over_ = false;
};

}  // namespace leasehold
