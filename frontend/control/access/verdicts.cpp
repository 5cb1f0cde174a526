#include "control/access/verdicts.h"

#include <algorithm>
#include <set>

#include "base/text.h"
#include "store/access/hashing.h"

namespace leasehold {

AccessVerdict admitted_as(const AccessAttempt& attempt, const Account& user, AuthMethod method) {
    const std::string address = attempt.address.text();
    AccessVerdict verdict{{.name = user.name.empty() ? address : user.name + " at " + address,
                           .role = std::min(user.role, attempt.socket->role),
                           .is_restricted = attempt.socket->restricted,
                           .user = user.name,
                           .address = address,
                           .method = method,
                           .account_id = is_signed_on(user.id) ? 0 : user.id,
                           .only_monitors = attempt.socket->only_monitoring}};
    add_limit(verdict.caller, user.limit);
    return verdict;
}

AccessVerdict denied_for(const AccessAttempt& attempt, Denial why, const std::string& user) {
    AccessVerdict verdict = admitted_as(attempt, {user}, AuthMethod::None);
    verdict.denial = why;
    return verdict;
}

void add_limit(Caller& caller, const std::optional<SubnetLimit>& limit) {
    if (!limit) return;
    caller.limits.push_back(*limit);
    caller.role = std::min(caller.role, Role::Operator);
}

std::string sign_on_binding(const SignOnSettings& settings, const Account& user) {
    std::set<std::string> groups;  // their order does not matter
    for (const SignOnGroup& group : settings.groups) {
        groups.insert(
            to_hex(secret_digest({group.name, name_of(group.role), stored_text_of(group.limit)})));
    }
    return to_hex(
        secret_digest({settings.issuer, settings.client_id, settings.client_secret,
                       settings.user_claim, settings.groups_claim, join(groups, ""), user.name,
                       std::to_string(user.id), name_of(user.role), stored_text_of(user.limit)}));
}

std::optional<Account> holder_of_cookie(const ControlSocketConfig& socket,
                                        const std::string& secret, const AccountRecord& found) {
    if (!found.credential) return std::nullopt;
    const Credential& cookie = *found.credential;
    const auto is_bound_to = [&](const std::string& value) {
        return cookie.binding == secret_digest({secret, value});
    };
    if (is_signed_on(cookie.account_id)) {
        Account user{.name = cookie.user,
                     .id = cookie.account_id,
                     .role = cookie.role,
                     .limit = cookie.limit};
        if (socket.sign_on && is_bound_to(sign_on_binding(*socket.sign_on, user))) return user;
        return std::nullopt;
    }
    if (socket.accounts && found.account && is_bound_to(found.account->password_hash))
        return found.account;
    std::optional<Account> user;
    for (const ControlClient& client : socket.clients) {
        if (client.user == cookie.user && is_bound_to(client.password)) {
            user = Account{client.user, 0, client.role};
        }
    }
    return user;
}

}  // namespace leasehold
