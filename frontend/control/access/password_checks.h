#pragma once
// Checks passwords, and counts the wrong ones. Once an account's password has been right, a keyed
// digest of it in memory decides further checks, so only the first pays for Argon2id. Another
// thread computes that hash. Not thread-safe; the caller supplies the time.

#include <deque>
#include <memory>
#include <optional>
#include <span>

#include "control/access/guess_limiter.h"
#include "domain/settings/control_settings.h"
#include "store/access/account.h"
#include "store/access/hashing.h"

namespace leasehold {

struct HashJob {
    Guesser guesser;
    std::string hash, password;
    std::optional<bool> is_right = std::nullopt;  ///< set by PasswordChecks::finish()
};

class PasswordChecks {
  public:
    GuessLimiter& limiter() { return limiter_; }

    /// The user of the file that has this name and password, or nullptr.
    const ControlClient* check_client(std::span<const ControlClient> clients,
                                      const Guesser& guesser, const std::string& password,
                                      MonotonicTime now);
    /// `account` is nullptr if there is none of this name. Returns nothing while the hash is being
    /// computed: call it again with the same `job`, which starts as nullptr.
    std::optional<bool> check_account(const Account* account, const Guesser& guesser,
                                      const std::string& password, std::shared_ptr<HashJob>& job,
                                      MonotonicTime now);

    /// The hash to compute next, or nullptr. It stays queued until finish().
    std::shared_ptr<HashJob> next_job() const { return jobs_.empty() ? nullptr : jobs_.front(); }
    void finish(const std::shared_ptr<HashJob>& job, bool is_right, MonotonicTime now);

  private:
    /// The key is secret, so the time that a comparison of digests takes reveals nothing.
    Bytes keyed(std::string_view password, std::string_view hash = "") const {
        return secret_digest({key_, password, hash});
    }
    void count_failure(const Guesser& guesser, const Bytes& guess, bool is_real_user,
                       MonotonicTime now);
    std::shared_ptr<HashJob> enqueue(HashJob job);

    const std::string key_ = random_secret();
    GuessLimiter limiter_;
    RecentMap<std::string, Bytes> right_{kAccountsMax};              ///< by password hash
    RecentMap<std::string, MonotonicTime> hashed_at_{kAccountsMax};  ///< by user
    std::deque<std::shared_ptr<HashJob>> jobs_;
};

}  // namespace leasehold
