// The Gatekeeper's two steps of single sign-on: it sends the browser to the provider, and turns the
// code that the browser brings back into a session.
#include <algorithm>

#include "base/text.h"
#include "config/subscribers/webhook.h"
#include "control/access/gatekeeper.h"
#include "control/access/verdicts.h"

namespace leasehold {
namespace {

AccessVerdict sign_on_denial(const AccessAttempt& attempt, const Error& error,
                             const std::string& user = "") {
    const bool is_away = error.kind == Error::Kind::Away;
    AccessVerdict verdict =
        denied_for(attempt, is_away ? Denial::Unavailable : Denial::SignOn, user);
    verdict.detail = error.message;
    return verdict;
}

/// Users may be able to change their names, but not their subjects (OpenID Connect Core 1.0 §5.7).
std::int64_t id_of_subject(const std::string& subject) {
    return -1 - static_cast<std::int64_t>(Reader(secret_digest({subject})).u64() >> 2U);
}

/// The browser must return to the origin that has its cookie.
Result<std::string> redirect_url_for(const SignOnSettings& settings, const std::string& origin) {
    const auto page = parse_http_url(origin);
    for (const std::string& text : settings.redirect_urls) {
        const auto url = parse_http_url(text);
        if (page && url && url->https == page->https && url->host == page->host &&
            url->port == page->port) {
            return text;
        }
    }
    return fail("single sign-on works only at an address in redirect-urls: open " +
                settings.redirect_urls.front());
}

/// Begins the cookie of a second try, so that there is no third.
constexpr std::string_view kSecondTry = "again.";

AccessVerdict send_to_provider(const AccessAttempt& attempt, const ProviderFacts& provider,
                               const std::string& redirect_url, std::string cookie) {
    AccessVerdict verdict = admitted_as(attempt, {}, AuthMethod::None);
    verdict.provider_url = authorization_url(attempt.socket->sign_on.value(), provider,
                                             redirect_url, FlowSecrets(cookie));
    verdict.sign_on = std::move(cookie);
    return verdict;
}

}  // namespace

Gatekeeper::Pending Gatekeeper::sign_on(AccessAttempt& attempt, MonotonicTime now) {
    const auto& settings = attempt.socket->sign_on;
    if (!settings) return sign_on_denial(attempt, {"this control socket has no openid-connect"});
    if (!attempt.is_from_page)
        return sign_on_denial(attempt, {"single sign-on is for the web page"});
    if (const auto& job = attempt.sign_on_job) {
        if (!job->result) return std::nullopt;
        const Result<SignedOnUser>& user = *job->result;
        return user ? welcome_signed_on(attempt, *user, now)
                    : sign_on_denial(attempt, user.error());
    }
    const auto redirect_url = redirect_url_for(*settings, attempt.origin);
    if (!redirect_url) return sign_on_denial(attempt, redirect_url.error());
    const auto provider = sign_ons_.facts_of(*settings);
    if (!provider) return std::nullopt;
    if (!*provider) return sign_on_denial(attempt, provider->error());
    if (attempt.purpose == AccessPurpose::EndSignOn)
        return end_sign_on(attempt, **provider, *redirect_url);
    return send_to_provider(attempt, **provider, *redirect_url, random_secret());
}

Gatekeeper::Pending Gatekeeper::end_sign_on(AccessAttempt& attempt, const ProviderFacts& provider,
                                            const std::string& redirect_url) {
    if (attempt.sign_on.empty()) {
        return sign_on_denial(
            attempt, {"this browser has not begun that log-in, or has taken too long: try again"});
    }
    const SignOnSettings& settings = attempt.socket->sign_on.value();
    const FlowSecrets secrets(attempt.sign_on);
    if (!attempt.sign_on.starts_with(kSecondTry) &&
        refuses_groups_scope(settings, provider, attempt.query, secrets)) {
        ProviderFacts narrower = provider;
        std::erase(narrower.scopes, "groups");
        return send_to_provider(attempt, narrower, redirect_url,
                                std::string(kSecondTry) + random_secret());
    }
    const auto code = code_of_redirect(settings, provider, attempt.query, secrets);
    if (!code) return sign_on_denial(attempt, code.error());
    attempt.sign_on_job =
        sign_ons_.enqueue({settings, provider, {*code, redirect_url, secrets}, attempt.address});
    return std::nullopt;
}

AccessVerdict Gatekeeper::welcome_signed_on(AccessAttempt& attempt, const SignedOnUser& user,
                                            MonotonicTime now) {
    const SignOnSettings& settings = attempt.socket->sign_on.value();
    AccessVerdict verdict;
    if (user.role) {
        const Account holder{.name = user.name,
                             .id = id_of_subject(user.subject),
                             .role = std::min(*user.role, attempt.socket->role),
                             .limit = user.limit};
        verdict = admitted_as(attempt, holder, AuthMethod::SignOn);
        Credential session =
            new_session(attempt, holder, sign_on_binding(settings, holder), verdict, now);
        session.user = holder.name;
        session.role = holder.role;
        session.limit = holder.limit;
        attempt.issued = book_.issue({std::move(session)}, now);
    } else {
        const std::string why =
            user.groups.empty()
                ? "the provider names no group of '" + user.name + "' in the claim '" +
                      settings.groups_claim + "': check groups-claim and scopes"
                : "'" + user.name + "' is in none of the groups that may use Leasehold";
        verdict = sign_on_denial(attempt, {why}, user.name);
    }
    // The groups come last, because the trail cuts long arguments.
    verdict.audit_arguments =
        R"({"subject":)" + to_text(user.subject) +
        (user.role ? R"(,"role":)" + to_text(name_of(verdict.caller.role)) : "") + R"(,"groups":)" +
        to_text(user.groups) + "}";
    return verdict;
}

}  // namespace leasehold
