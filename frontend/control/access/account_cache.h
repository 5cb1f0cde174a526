#pragma once
// The accounts and credentials that requests have named lately. The cache collects the keys that it
// lacks, and another thread reads them in one batch, so an idle frontend reads nothing. Not
// thread-safe; the caller supplies the time.

#include <map>
#include <optional>
#include <set>
#include <variant>

#include "control/access/recent_map.h"
#include "store/access/account_store.h"

namespace leasehold {

/// A change on another frontend goes unnoticed for this long at most.
inline constexpr Duration kAccountAgeMax = seconds(2);
/// How long a request waits for one call to the database.
inline constexpr Duration kAccountWaitMax = seconds(2);

/// The name of an account, or the digest of a credential.
using AccountKey = std::variant<std::string, Bytes>;

/// The database's rows for one key. A credential comes with its account.
struct AccountRecord {
    std::optional<Account> account = {};
    std::optional<Credential> credential = {};
};
using AccountRecords = std::map<AccountKey, AccountRecord>;

/// Returns a record for each key. `store` is nullptr if the leases live in memory.
Result<AccountRecords> read_account_records(AccountStore* store, const std::set<AccountKey>& keys);

struct AccountLookup : AccountRecord {
    enum class State : std::uint8_t { Known, Waiting, Failed };
    State state = State::Known;
};

class AccountCache {
  public:
    /// For a request that arrived at `began`. With `fresh`, and for a key that did not exist, only
    /// a later read counts.
    AccountLookup find(const AccountKey& key, bool fresh, MonotonicTime began, MonotonicTime now);
    /// Discards all reads that began until now.
    void forget(MonotonicTime now) { forgotten_at_ = now; }

    /// After an error the reader goes on without keys, to notice when the database is back. A read
    /// is left open if memory runs out.
    bool has_work() const {
        return !wanted_.empty() || error_ || reading_since_ != MonotonicTime::never();
    }
    std::set<AccountKey> begin_read(MonotonicTime now);
    void end_read(Result<AccountRecords> records);
    const std::optional<Error>& error() const { return error_; }

  private:
    struct Entry {
        AccountRecord record;
        MonotonicTime read_at;
    };

    RecentMap<AccountKey, Entry> entries_{2048};
    std::set<AccountKey> wanted_;
    MonotonicTime reading_since_ = MonotonicTime::never(), forgotten_at_;
    std::optional<Error> error_;  ///< of the last read
};

}  // namespace leasehold
