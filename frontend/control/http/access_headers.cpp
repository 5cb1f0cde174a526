#include "control/http/access_headers.h"

#include <algorithm>

#include "base/text.h"

namespace leasehold {
namespace {

struct DenialRow {
    unsigned status;
    std::string_view text;
};

/// In the order of Denial.
constexpr DenialRow kDenialRows[] = {
    {401, "no credentials"},
    {401, "wrong user or password"},
    {401, "the token is unknown, expired or revoked"},
    {401, "the session has ended: log in again"},
    {429, "too many wrong passwords: wait up to a minute, and try again"},
    {503,
     "this frontend cannot check accounts and sessions now: its database is away or lacks a grant, "
     "or it is busy. A user of its configuration file can log in, and cluster-status has the "
     "cause"},
    {403,
     "a web page at another address may not send commands: for one of your own, name its origin "
     "as Access-Control-Allow-Origin in the http-headers of this control socket"},
    {403, "this socket takes only the commands of high availability"},
    {403, "single sign-on has failed"},
};
static_assert(std::size(kDenialRows) == std::size(kDenialNames));

constexpr DenialRow kLogOutNotStored = {
    503,
    "this browser has logged out, but the database could not be told yet, so other frontends may "
    "still accept the session"};

/// The text may point into `verdict`.
DenialRow denial_row(const AccessAttempt& attempt, const AccessVerdict& verdict) {
    const Denial why = verdict.denial.value();
    if (!verdict.detail.empty()) {
        return {kDenialRows[static_cast<std::size_t>(why)].status, verdict.detail};
    }
    if (why == Denial::Unavailable && attempt.purpose == AccessPurpose::LogOut) {
        return kLogOutNotStored;
    }
    if (why == Denial::Anonymous && attempt.purpose == AccessPurpose::LogOut) {
        return {400, "a log-out needs the header X-Requested-With: leasehold"};
    }
    return kDenialRows[static_cast<std::size_t>(why)];
}

/// A socket on :: sees its IPv4 callers as ::ffff:192.0.2.1.
Ip without_mapping(const Ip& address) {
    static const Prefix kMapped = Prefix::from_text("::ffff:0:0/96").value();
    if (address.is_v4() || !kMapped.contains(address)) return address;
    return Ip::from_bytes(address.bytes().last(4)).value();
}

/// Each proxy appends its caller to X-Forwarded-For, so only the end of that list can be trusted.
Ip address_behind_proxies(const RequestHead& head, const ControlSocketConfig& socket,
                          const Ip& peer) {
    Ip address = without_mapping(peer);
    const auto has_address = [&](const Prefix& proxies) { return proxies.contains(address); };
    std::vector<std::string_view> hops = split(head.forwarded_for, ',');
    for (; !hops.empty() && std::ranges::any_of(socket.trusted_proxies, has_address);
         hops.pop_back()) {
        const std::string_view hop = trimmed(hops.back());
        auto named = Ip::from_text(hop);
        if (!named) named = Ip::from_text(host_name_in(hop));  // some proxies add the port
        if (!named) break;
        address = without_mapping(*named);
    }
    return address;
}

/// The cookies of one origin. Behind a proxy, only the header Origin tells what the browser sees.
class OriginCookies {
  public:
    OriginCookies(const RequestHead& head, const ControlSocketConfig& socket)
        : header_(head.cookies),
          is_secure_(head.browser.origin.empty() ? socket.type == ControlSocketConfig::Type::Https
                                                 : head.browser.origin.starts_with("https:")) {
        const std::string_view origin = head.browser.origin;
        const std::size_t colon = origin.find_last_not_of("0123456789");
        if (colon != std::string_view::npos && origin[colon] == ':') {
            port_.append("-").append(origin.substr(colon + 1, 5));
        }
    }

    /// RFC 6265 §4.2.1: cookie-string = name "=" value *( "; " name "=" value )
    std::string get(std::string_view kind) const {
        const std::string start = name_and_sign(kind);
        for (const std::string_view part : split(header_, ';')) {
            const std::string_view pair = trimmed(part);
            if (pair.starts_with(start)) return std::string(pair.substr(start.size()));
        }
        return "";
    }

    /// Without a lifetime, the browser forgets the cookie when it closes.
    std::pair<std::string, std::string> set(std::string_view kind, const std::string& value,
                                            std::optional<Duration> lifetime = {}) const {
        std::string text = name_and_sign(kind) + value + "; Path=/; HttpOnly; SameSite=Strict";
        if (is_secure_) text += "; Secure";
        if (lifetime) text += "; Max-Age=" + std::to_string(lifetime->us / seconds(1).us);
        return {"Set-Cookie", text};
    }

  private:
    /// The ports of a host share their cookies (RFC 6265 §8.5), and tunnels to two clusters must
    /// not overwrite each other's. "__Host-" keeps other hosts of the domain from setting ours.
    std::string name_and_sign(std::string_view kind) const {
        return (is_secure_ ? "__Host-leasehold-" : "leasehold-") + std::string(kind) + port_ + "=";
    }

    std::string_view header_;
    bool is_secure_;
    std::string port_;
};

/// RFC 9110 §15.5.2 requires a challenge, but "Basic" would open the browser's password box.
std::string challenge_for(const AccessAttempt& attempt, Denial why) {
    const bool sent_bearer = lower_case(attempt.authorization).starts_with("bearer ");
    const bool is_bad_bearer = why == Denial::Token && sent_bearer && attempt.socket->accounts;
    std::string text = attempt.is_from_page || is_bad_bearer ? "Bearer realm=\"" : "Basic realm=\"";
    for (const char c : attempt.socket->realm) {
        if (c == '"' || c == '\\') text += '\\';  // RFC 9110 §5.6.4
        text += c;
    }
    return text + (is_bad_bearer ? R"(", error="invalid_token")" : "\"");  // RFC 6750 §3.1
}

HttpAnswer denial_answer(const AccessAttempt& attempt, const AccessVerdict& verdict) {
    const Denial why = *verdict.denial;
    const DenialRow row = denial_row(attempt, verdict);
    const bool is_as_in_kea = !attempt.is_from_page && row.status == 401 &&
                              (why == Denial::Anonymous || why == Denial::Password);
    HttpAnswer answer = http_refusal(row.status, is_as_in_kea ? "" : row.text);
    if (row.status == 401) {
        answer.added_headers.emplace_back("WWW-Authenticate", challenge_for(attempt, why));
    }
    if (why == Denial::Slowed) {
        const std::int64_t wait_s = (verdict.retry_after.us - 1) / seconds(1).us + 1;
        answer.added_headers.emplace_back("Retry-After", std::to_string(wait_s));
    }
    return answer;
}

Json success_of(const AccessAttempt& attempt, const AccessVerdict& verdict) {
    if (!verdict.provider_url.empty()) {
        return {{"result", 0}, {"text", "Go to the provider."}, {"url", verdict.provider_url}};
    }
    const bool logs_out = attempt.purpose == AccessPurpose::LogOut;
    Json done{{"result", 0}, {"text", logs_out ? "Logged out." : "Logged in."}};
    if (verdict.is_only_here) done["only-this-frontend"] = true;
    return done;
}

}  // namespace

AccessAttempt attempt_of(const RequestHead& head, const ControlSocketConfig& socket,
                         const Ip& peer) {
    const Route* route = find_route(head.method, head.target);
    const bool has_route = !route_refusal(head, socket);
    const bool has_own_password = head.requested_with == "leasehold-password";
    AccessAttempt attempt{.socket = &socket,
                          .purpose = has_route ? route->purpose : AccessPurpose::Request,
                          .address = address_behind_proxies(head, socket, peer),
                          .authorization = std::string(head.authorization),
                          .is_from_page = head.requested_with == "leasehold" || has_own_password};
    // Another site cannot add that header, because the answer to a preflight does not allow it.
    if (attempt.is_from_page) {
        const OriginCookies cookies(head, socket);
        attempt.session = cookies.get("session");
        attempt.browser = cookies.get("browser");
        attempt.sign_on = cookies.get("sign-on");
    }
    if (is_sign_on(attempt.purpose)) {
        attempt.origin = head.browser.origin;
        if (const std::size_t mark = head.target.find('?'); mark != std::string_view::npos)
            attempt.query = head.target.substr(mark + 1);
    }
    // The browser adds a password that was once typed into its own box, for example for /metrics.
    if (attempt.purpose == AccessPurpose::Request && !attempt.session.empty() && !has_own_password)
        attempt.authorization.clear();
    return attempt;
}

HttpAnswer access_answer(const RequestHead& head, const AccessAttempt& attempt,
                         const AccessVerdict& verdict) {
    const bool logs_out = attempt.purpose == AccessPurpose::LogOut;
    HttpAnswer answer = verdict.denial ? denial_answer(attempt, verdict)
                                       : HttpAnswer{200, to_text(success_of(attempt, verdict))};
    if (attempt.is_from_page && attempt.socket->sign_on) {
        // The page then offers single sign-on in its form.
        Json body = stored_json(answer.body);
        body["sign-on"] = attempt.socket->sign_on->name;
        answer.body = to_text(body);
    }
    const OriginCookies cookies(head, *attempt.socket);
    auto& headers = answer.added_headers;
    if (!verdict.session.empty()) headers.push_back(cookies.set("session", verdict.session));
    if (!verdict.browser.empty()) {
        headers.push_back(cookies.set("browser", verdict.browser, kBrowserKnownFor));
    }
    if (!verdict.sign_on.empty()) {
        headers.push_back(cookies.set("sign-on", verdict.sign_on, kSignOnLasts));
    }
    // A link from another site cannot spoil a log-in that is under way, because it lacks the state.
    if (attempt.sign_on_job != nullptr) headers.push_back(cookies.set("sign-on", "", Duration{}));
    if (logs_out && !attempt.session.empty()) {
        headers.push_back(cookies.set("session", "", Duration{}));
    }
    return answer;
}

std::optional<AuditEntry> audit_entry_for(const AccessAttempt& attempt,
                                          const AccessVerdict& verdict) {
    constexpr std::string_view kActions[] = {"request", "log-in", "log-out", "log-in", "log-in"};
    AuditEntry entry =
        audit_entry_of(verdict.caller, kActions[static_cast<std::size_t>(attempt.purpose)]);
    entry.arguments = verdict.audit_arguments;
    if (verdict.denial) {
        // That is how the page learns that it must show its form.
        if (verdict.denial == Denial::Anonymous && attempt.is_from_page) return std::nullopt;
        entry.text = denial_row(attempt, verdict).text;
        return entry;
    }
    const AuthMethod method = verdict.caller.method;
    const bool ends_session = attempt.purpose == AccessPurpose::LogOut &&
                              (method == AuthMethod::Session || method == AuthMethod::SignOn);
    if (verdict.session.empty() && !ends_session) return std::nullopt;
    entry.outcome = audit_outcome::kDone;
    return entry;
}

}  // namespace leasehold
