#pragma once
// The addresses that each client has declined in the last hour, at any frontend. They are learnt
// from the declined rows, whose write_id names the client (lease.h). Not thread-safe; all times are
// the database's.

#include <cstdint>
#include <deque>
#include <map>
#include <utility>

#include "domain/exchange.h"

namespace leasehold {

class RecentDeclines {
  public:
    /// A row of the store. It may be told more than once.
    void learn(const Lease& row, DatabaseTime now);
    /// Writes that this frontend has committed.
    void learn(const Writes& writes, DatabaseTime now);
    /// `decliner`: decliner_of() the client.
    void add(std::uint32_t decliner, const Ip& address, DatabaseTime declined_at, DatabaseTime now);
    std::uint32_t count(std::uint32_t decliner, DatabaseTime now) const;
    bool contains(std::uint32_t decliner, const Ip& address, DatabaseTime now) const;
    bool empty() const { return order_.empty(); }

    static constexpr Duration kPeriod = seconds(3600);
    /// Beyond this many declines, the oldest are forgotten early.
    static constexpr std::size_t kMax = 65536;

  private:
    using Key = std::pair<std::uint32_t, Ip>;

    std::map<Key, DatabaseTime> declined_at_;
    std::deque<Key> order_;  ///< as they were learnt
};

}  // namespace leasehold
