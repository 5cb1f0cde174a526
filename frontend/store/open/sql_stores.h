#pragma once
// Puts the stores of an SQL database together.

#include "base/random.h"
#include "store/sql/database.h"
#include "store/store_options.h"
#include "store/stores.h"

namespace leasehold {

/// Stores::is_quiet for all stores of a frontend. Thread-safe.
class QuietCheck {
  public:
    bool is_quiet(Database& database, const FailoverRepair* repair, MonotonicTime now);

  private:
    std::timed_mutex mutex_;
    MonotonicTime due_;
    bool is_quiet_ = false;
};

/// `random` generates the write_ids, and the ids of DNS requests.
Stores sql_stores(SessionHandle session, Random random, StoreOptions options = {},
                  std::shared_ptr<QuietCheck> quiet = std::make_shared<QuietCheck>());

/// Stores whose calls all fail for this reason.
Stores absent_stores(std::string why);

}  // namespace leasehold
