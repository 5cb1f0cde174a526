#pragma once
// Keeps a frontend's threads from each trying a keytab that the KDC has just refused. Every such
// try counts towards locking the account. Thread-safe.

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "base/result.h"
#include "domain/dns/gss_settings.h"

namespace leasehold {

/// A text that changes when the keytab's file is replaced, edited, or given other rights.
std::string keytab_version_of(const GssPeers& peers);

class LoginGate {
  public:
    /// Calls `log_in`, for one thread of each account at a time. But if that has been refused
    /// within retry-interval, and the keytab is the same, it returns that refusal instead.
    Result<void> pass(const GssServer& server, const std::function<Result<void>()>& log_in);
    /// After a reload, every account gets another try.
    void forget();

  private:
    struct Account {
        std::mutex mutex;
        Error refusal;
        std::string keytab_version;
        MonotonicTime refused_until;
    };

    std::mutex mutex_;
    std::map<std::string, std::shared_ptr<Account>> accounts_;
};

}  // namespace leasehold
