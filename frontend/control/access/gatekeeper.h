#pragma once
// Decides who has sent an HTTP request: a user of the file, an account or a user of single sign-on,
// by password, token or session. It never blocks. Its parts queue the slow work, which
// server/access does on other threads. Not thread-safe; the caller supplies the time.

#include "control/access/access_attempt.h"
#include "control/access/credential_book.h"
#include "control/access/password_checks.h"
#include "control/sign_on/sign_on_queue.h"

namespace leasehold {

class Gatekeeper {
  public:
    /// Returns nothing if the attempt must wait; then call it again soon. It decides within 8 s,
    /// or 14 s for single sign-on, after a wait for its turn of up to kPasswordQueuedMax.
    std::optional<AccessVerdict> check(AccessAttempt& attempt, MonotonicTime now);

    AccountCache& cache() { return cache_; }
    CredentialBook& book() { return book_; }
    PasswordChecks& passwords() { return passwords_; }
    SignOnQueue& sign_ons() { return sign_ons_; }

  private:
    using Pending = std::optional<AccessVerdict>;

    Pending identify(AccessAttempt& attempt, MonotonicTime now);
    Pending by_token(const AccessAttempt& attempt, const std::string& secret, MonotonicTime now);
    Pending by_session(const AccessAttempt& attempt, MonotonicTime now);
    Pending by_password(AccessAttempt& attempt, const std::string& user,
                        const std::string& password, MonotonicTime now);
    /// Keeps the attempt waiting if its turn comes soon enough, and otherwise refuses it.
    Pending await_turn(AccessAttempt& attempt, const Guesser& guesser, MonotonicTime now);
    AccessVerdict slowed(const AccessAttempt& attempt, const Guesser& guesser, MonotonicTime now);
    Pending by_user_of_file(AccessAttempt& attempt, const Guesser& guesser,
                            const std::string& password, MonotonicTime now);
    Pending by_account(AccessAttempt& attempt, const Guesser& guesser, const std::string& password,
                       MonotonicTime now);
    /// Admits a user whose password was right, and issues the cookies of a log-in. For a user of
    /// the file, `user` has the id 0, and the password in place of its hash.
    AccessVerdict welcome(AccessAttempt& attempt, const Account& user, MonotonicTime now);
    /// Ends the browser's old session, and returns the row of a new one, whose secret it puts into
    /// `verdict`. The session counts only while `bound_to` stays the same.
    Credential new_session(const AccessAttempt& attempt, const Account& user,
                           const std::string& bound_to, AccessVerdict& verdict, MonotonicTime now);
    Pending sign_on(AccessAttempt& attempt, MonotonicTime now);
    Pending end_sign_on(AccessAttempt& attempt, const ProviderFacts& provider,
                        const std::string& redirect_url);
    AccessVerdict welcome_signed_on(AccessAttempt& attempt, const SignedOnUser& user,
                                    MonotonicTime now);
    Pending log_out(const AccessAttempt& attempt, MonotonicTime now);
    /// Returns the attempt's verdict once its write or its delay has ended.
    Pending release(const AccessAttempt& attempt, MonotonicTime now) const;

    AccountCache cache_;
    CredentialBook book_{cache_};
    PasswordChecks passwords_;
    SignOnQueue sign_ons_;
};

}  // namespace leasehold
