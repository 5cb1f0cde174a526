#include "control/access/gatekeeper.h"

#include <algorithm>

#include "base/text.h"
#include "codec/base64.h"
#include "control/access/verdicts.h"

namespace leasehold {
namespace {

using LookupState = AccountLookup::State;

constexpr Duration kIdentifyMax = seconds(5);
/// It may need a slow name lookup, and three requests. The page waits for 15 s.
constexpr Duration kSignOnMax = seconds(11);
/// The session's insert may have to wait for a slow command.
constexpr Duration kLogInMax = seconds(7);
/// Longer than a hash takes, so that the time of a refusal does not tell whether the user exists.
constexpr Duration kWrongPasswordDelay = milliseconds(200);
/// The limiter keeps only this much of an invented name.
constexpr std::size_t kInventedNameMax = 65;

/// RFC 9110 §11.4: credentials = auth-scheme 1*SP token68. `scheme` ends with a space.
std::optional<std::string> after_scheme(std::string_view header, std::string_view scheme) {
    if (lower_case(header.substr(0, scheme.size())) != scheme) return std::nullopt;
    return std::string(trimmed(header.substr(scheme.size())));
}

/// RFC 7617 §2: the user and the password. Both are empty if the header is malformed.
std::pair<std::string, std::string> basic_credentials(std::string_view header) {
    const std::string encoded = after_scheme(header, "basic ").value_or("");
    const Bytes decoded = from_base64(encoded).value_or(Bytes());
    const std::string text = to_string(decoded);
    const std::size_t colon = text.find(':');
    if (colon == std::string::npos || to_base64(decoded) != encoded) return {};
    return {text.substr(0, colon), text.substr(colon + 1)};
}

bool is_user_of_file(const AccessAttempt& attempt, const std::string& name) {
    return std::ranges::count(attempt.socket->clients, name, &ControlClient::user) > 0;
}

/// The verdict for a lookup that has no result.
std::optional<AccessVerdict> undecided(const AccessAttempt& attempt, const AccountLookup& found) {
    if (found.state == LookupState::Waiting) return std::nullopt;
    return denied_for(attempt, Denial::Unavailable);
}

}  // namespace

std::optional<AccessVerdict> Gatekeeper::check(AccessAttempt& attempt, MonotonicTime now) {
    if (!attempt.verdict) attempt.verdict = identify(attempt, now);
    if (attempt.verdict) return release(attempt, now);
    if (now < attempt.began + (is_sign_on(attempt.purpose) ? kSignOnMax : kIdentifyMax))
        return std::nullopt;
    AccessVerdict verdict = denied_for(attempt, Denial::Unavailable);
    if (is_sign_on(attempt.purpose)) {
        verdict.detail = "the provider of single sign-on has not answered in time: try again";
    }
    return verdict;
}

Gatekeeper::Pending Gatekeeper::identify(AccessAttempt& attempt, MonotonicTime now) {
    if (is_sign_on(attempt.purpose)) return sign_on(attempt, now);
    if (!attempt.socket->has_users()) {
        const AuthMethod method =
            attempt.certificate.empty() ? AuthMethod::None : AuthMethod::Certificate;
        AccessVerdict verdict = admitted_as(attempt, {"", 0, Role::Admin}, method);
        verdict.caller.user = attempt.certificate;
        return verdict;
    }
    if (attempt.purpose == AccessPurpose::LogOut) return log_out(attempt, now);
    // Only a password starts a session, which could otherwise outlive a token or another session.
    const bool logs_in = attempt.purpose == AccessPurpose::LogIn;
    if (attempt.authorization.empty()) {
        return logs_in ? denied_for(attempt, Denial::Anonymous) : by_session(attempt, now);
    }
    const auto [user, password] = basic_credentials(attempt.authorization);
    if (!logs_in && !is_user_of_file(attempt, user)) {
        if (const auto token = after_scheme(attempt.authorization, "bearer ")) {
            return by_token(attempt, *token, now);
        }
        // Kea's tools can send only basic authentication.
        if (attempt.socket->accounts && password.starts_with(kTokenPrefix))
            return by_token(attempt, password, now);
    }
    return by_password(attempt, user, password, now);
}

Gatekeeper::Pending Gatekeeper::by_token(const AccessAttempt& attempt, const std::string& secret,
                                         MonotonicTime now) {
    if (!attempt.socket->accounts) {
        AccessVerdict verdict = denied_for(attempt, Denial::Token);
        verdict.detail = "this socket takes no tokens: set 'accounts' in its authentication";
        return verdict;
    }
    const AccountLookup found = book_.find(secret, CredentialKind::Token, attempt.began, now);
    if (found.state != LookupState::Known) return undecided(attempt, found);
    if (!found.account) return denied_for(attempt, Denial::Token);
    book_.mark_used(*found.credential, now);
    AccessVerdict verdict = admitted_as(attempt, *found.account, AuthMethod::Token);
    verdict.caller.role = std::min(verdict.caller.role, found.credential->role);
    verdict.caller.token = found.credential->token_name;
    add_limit(verdict.caller, found.credential->limit);
    return verdict;
}

Gatekeeper::Pending Gatekeeper::by_session(const AccessAttempt& attempt, MonotonicTime now) {
    if (attempt.session.empty()) return denied_for(attempt, Denial::Anonymous);
    const auto found = book_.find(attempt.session, CredentialKind::Session, attempt.began, now);
    if (found.state != LookupState::Known) return undecided(attempt, found);
    if (!found.credential) return denied_for(attempt, Denial::Session);
    const Credential& session = *found.credential;
    std::optional<Account> user = holder_of_cookie(*attempt.socket, attempt.session, found);
    if (!user) {
        AccessVerdict verdict = denied_for(attempt, Denial::Session, session.user);
        if (is_signed_on(session.account_id))
            verdict.detail =
                "the session began with another openid-connect than this socket has: log in again";
        return verdict;
    }
    book_.mark_used(session, now);
    // A session from a socket with a lower role, and perhaps without TLS, gains nothing here.
    user->role = std::min(user->role, session.role);
    return admitted_as(attempt, *user,
                       is_signed_on(user->id) ? AuthMethod::SignOn : AuthMethod::Session);
}

Gatekeeper::Pending Gatekeeper::by_password(AccessAttempt& attempt, const std::string& user,
                                            const std::string& password, MonotonicTime now) {
    const bool is_of_file = is_user_of_file(attempt, user);
    Guesser guesser = passwords_.limiter().guesser_at(
        is_of_file ? user : lower_case(user.substr(0, kInventedNameMax)), attempt.address);
    const auto browser = book_.find(attempt.browser, CredentialKind::Browser, attempt.began, now);
    if (browser.state == LookupState::Waiting) return std::nullopt;
    const auto holder = holder_of_cookie(*attempt.socket, attempt.browser, browser);
    if (holder && holder->name == guesser.user && (holder->id == 0) == is_of_file) {
        guesser = {guesser.user, to_hex(browser.credential->digest), /*is_familiar=*/true};
    } else {
        attempt.browser.clear();
    }
    if (attempt.hash_job == nullptr) {
        attempt.is_out_of_turn = passwords_.limiter().wait_of(guesser, now).us > 0;
    }
    if (attempt.is_out_of_turn && !looks_generated(password))
        return await_turn(attempt, guesser, now);
    Pending verdict = is_of_file ? by_user_of_file(attempt, guesser, password, now)
                                 : by_account(attempt, guesser, password, now);
    if (attempt.is_out_of_turn && verdict && verdict->denial == Denial::Password)
        return slowed(attempt, guesser, now);
    return verdict;
}

Gatekeeper::Pending Gatekeeper::await_turn(AccessAttempt& attempt, const Guesser& guesser,
                                           MonotonicTime now) {
    attempt.queued_for = attempt.queued_for + (now - attempt.began);
    if (attempt.queued_for + passwords_.limiter().wait_of(guesser, now) > kPasswordQueuedMax) {
        attempt.is_out_of_turn = false;
        return slowed(attempt, guesser, now);
    }
    attempt.began = now;
    return std::nullopt;
}

AccessVerdict Gatekeeper::slowed(const AccessAttempt& attempt, const Guesser& guesser,
                                 MonotonicTime now) {
    GuessLimiter& limiter = passwords_.limiter();
    AccessVerdict verdict =
        denied_for(attempt, Denial::Slowed, limiter.has_real_user(guesser) ? guesser.user : "");
    verdict.retry_after = limiter.wait_of(guesser, now);
    return verdict;
}

Gatekeeper::Pending Gatekeeper::by_user_of_file(AccessAttempt& attempt, const Guesser& guesser,
                                                const std::string& password, MonotonicTime now) {
    const auto* client = passwords_.check_client(attempt.socket->clients, guesser, password, now);
    if (client == nullptr) return denied_for(attempt, Denial::Password, guesser.user);
    return welcome(attempt, {guesser.user, 0, client->role, password}, now);
}

Gatekeeper::Pending Gatekeeper::by_account(AccessAttempt& attempt, const Guesser& guesser,
                                           const std::string& password, MonotonicTime now) {
    AccountLookup found;
    if (attempt.socket->accounts && check_account_name(guesser.user)) {
        // The page logs in right after it has changed the password, perhaps on another frontend.
        found = cache_.find(guesser.user, /*fresh=*/attempt.is_from_page, attempt.began, now);
    }
    if (found.state != LookupState::Known) return undecided(attempt, found);
    const Account* account = found.account ? &*found.account : nullptr;
    const auto is_right =
        passwords_.check_account(account, guesser, password, attempt.hash_job, now);
    if (!is_right) return std::nullopt;
    if (account == nullptr) return denied_for(attempt, Denial::Password);
    if (!*is_right) return denied_for(attempt, Denial::Password, account->name);
    return welcome(attempt, *account, now);
}

AccessVerdict Gatekeeper::welcome(AccessAttempt& attempt, const Account& user, MonotonicTime now) {
    passwords_.limiter().count_success(user.name, attempt.address);
    AccessVerdict verdict = admitted_as(attempt, user, AuthMethod::Password);
    if (attempt.purpose != AccessPurpose::LogIn) return verdict;
    std::vector cookies{new_session(attempt, user, user.password_hash, verdict, now)};
    if (attempt.browser.empty()) {
        verdict.browser = random_secret();
        Credential browser = cookies.front();
        browser.digest = secret_digest({verdict.browser});
        browser.kind = CredentialKind::Browser;
        browser.binding = secret_digest({verdict.browser, user.password_hash});
        browser.lifetime = kBrowserKnownFor;
        browser.idle_time = {};
        cookies.push_back(std::move(browser));
    }
    attempt.issued = book_.issue(std::move(cookies), now);
    return verdict;
}

Credential Gatekeeper::new_session(const AccessAttempt& attempt, const Account& user,
                                   const std::string& bound_to, AccessVerdict& verdict,
                                   MonotonicTime now) {
    // Each log-in gets a new secret, so nobody can plant a session that they know.
    if (!attempt.session.empty()) book_.end_session(attempt.session, /*is_verified=*/false, now);
    verdict.session = random_secret();
    return {.digest = secret_digest({verdict.session}),
            .kind = CredentialKind::Session,
            .user = storable_entry({.user = user.name}).user,
            .account_id = user.id,
            .role = attempt.socket->role,
            .binding = secret_digest({verdict.session, bound_to}),
            .address = verdict.caller.address,
            .lifetime = attempt.socket->session_lifetime,
            .idle_time = attempt.socket->session_idle_time};
}

Gatekeeper::Pending Gatekeeper::log_out(const AccessAttempt& attempt, MonotonicTime now) {
    // Without the page's header the cookie was ignored, so its session would go on.
    if (!attempt.is_from_page) return denied_for(attempt, Denial::Anonymous);
    Pending verdict = by_session(attempt, now);
    if (!verdict) return verdict;
    const bool is_verified = !verdict->caller.user.empty();
    const bool may_exist = is_verified || verdict->denial == Denial::Unavailable;
    verdict->denial.reset();
    if (may_exist && !book_.end_session(attempt.session, is_verified, now))
        verdict->denial = Denial::Unavailable;
    return verdict;
}

Gatekeeper::Pending Gatekeeper::release(const AccessAttempt& attempt, MonotonicTime now) const {
    AccessVerdict verdict = *attempt.verdict;
    const bool is_delayed = (verdict.denial == Denial::Password && attempt.socket->accounts) ||
                            (verdict.denial == Denial::Slowed && attempt.is_out_of_turn);
    if (is_delayed && now < attempt.began + kWrongPasswordDelay) return std::nullopt;
    if (attempt.purpose == AccessPurpose::LogOut && book_.is_ending(attempt.session)) {
        if (now < attempt.began + kAccountWaitMax) return std::nullopt;
        return denied_for(attempt, Denial::Unavailable, verdict.caller.user);
    }
    const IssuedCookies* issued = attempt.issued.get();
    if (issued == nullptr || issued->is_stored.value_or(false)) return verdict;
    // This frontend remembers the session of a user of the file, who so need not wait long.
    verdict.is_only_here = issued->cookies.front().account_id == 0;
    const MonotonicTime deadline =
        verdict.is_only_here ? issued->at + kAccountWaitMax
                             : std::max(attempt.began + kLogInMax, issued->at + kAccountWaitMax);
    if (!issued->is_stored && now < deadline) return std::nullopt;
    if (verdict.is_only_here) return verdict;
    return denied_for(attempt, Denial::Unavailable, verdict.caller.user);
}

}  // namespace leasehold
