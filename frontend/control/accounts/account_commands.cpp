// The commands about accounts, their passwords, their tokens and their sessions.
#include <algorithm>

#include "base/text.h"
#include "config/process/file_users.h"
#include "config/written.h"
#include "control/accounts/account_call.h"
#include "control/reports/report_parts.h"
#include "control/subnet_rights.h"
#include "domain/settings/process_settings.h"
#include "store/access/hashing.h"

namespace leasehold {
namespace {

Json seconds_or_null(DatabaseTime time) {
    return time.us == 0 ? Json() : Json(time.us / seconds(1).us);
}

Json credential_json(const Credential& one) {
    Json json{{"account", one.user},
              {"address", one.address},
              {"created", seconds_or_null(one.created_at)},
              {"expires", nullptr},
              {"last-used", seconds_or_null(one.used_at)}};
    if (one.lifetime.us != 0) json["expires"] = seconds_or_null(one.created_at + one.lifetime);
    if (one.limit) json.update(limit_json(*one.limit));
    if (is_signed_on(one.account_id)) json["role"] = name_of(one.role);
    if (one.kind == CredentialKind::Token) {
        json["name"] = one.token_name;
        json["role"] = name_of(one.role);
    }
    return json;
}

CommandAnswer account_list(const CommandContext& context) {
    AccountStore* store = context.store().stores.accounts;
    if (store == nullptr) return {CommandResult::Unsupported, kNoAccounts, nullptr};
    const auto accounts = store->accounts();
    if (!accounts) return failed(accounts.error().message);
    Json list = Json::array();
    for (const Account& account : *accounts) {
        list.push_back({{"name", account.name},
                        {"role", name_of(account.role)},
                        {"has-password", !account.password_hash.empty()},
                        {"created", seconds_or_null(account.created_at)}});
        if (account.limit) list.back().update(limit_json(*account.limit));
    }
    return found_some(list.size(), "account", {{"accounts", list}});
}

void refuse_user_of_file(const std::string& name, const Configs& served, AccountCall& call) {
    for (const ControlSocketConfig& socket : served.process->control_sockets) {
        if (std::ranges::contains(socket.clients, name, &ControlClient::user))
            return call.complain(user_of_file_refusal(served.written->tree(), name));
    }
}

CommandAnswer account_add(const CommandContext& context) {
    AccountCall call(context);
    const std::string name = call.name();
    refuse_user_of_file(name, context.served, call);
    const Role role = call.role();
    const auto limit = call.limit(role);
    const std::string hash = call.has("password") ? call.password_hash(name) : "";
    const bool is_new =
        !call.wrong() &&
        (context.is_dry_run() ? !call.take(call.store().find(name))
                              : call.take(call.store().add_account(name, role, hash, limit)));
    if (!is_new)
        call.complain("The account '" + name + "' exists already.", CommandResult::Conflict);
    if (call.wrong()) return *call.wrong();
    if (context.is_dry_run())
        return call.with_warnings(dry_run_answer("add the account '" + name + "'"), limit);
    const std::string text = hash.empty()
                                 ? "Account added. It has no password, and can only use tokens."
                                 : "Account added.";
    return call.with_warnings(call.changed({}, {}, text), limit);
}

CommandAnswer account_update(const CommandContext& context) {
    AccountCall call(context);
    if (call.has("password")) refuse_user_of_file(call.name(), context.served, call);
    const Account account = call.account(call.name());
    AccountChange change;
    if (call.has("role")) change.role = call.role();
    change.limit = call.limit(change.role.value_or(account.role));
    const bool ends_limit = call.flag("all-subnets", false);
    if (ends_limit && change.limit) call.complain("give 'all-subnets' or some subnets, not both");
    change.sets_limit = ends_limit || change.limit;
    if (call.has("password")) change.password_hash = call.password_hash(account.name);
    if (!change.role && !change.sets_limit && change.password_hash.empty()) {
        call.complain("expected 'role', 'password', 'subnets', 'shared-networks' or 'all-subnets'");
    }
    std::string text = "Account updated.";
    if (!change.password_hash.empty()) text += " Its sessions have ended, and its tokens remain.";
    if (change.role == Role::Admin && account.limit) text += " An admin may use all subnets.";
    return call.with_warnings(call.update(account, change, text), change.limit);
}

CommandAnswer account_del(const CommandContext& context) {
    AccountCall call(context);
    const Account account = call.account(call.name());
    if (call.wrong()) return *call.wrong();
    if (context.is_dry_run()) return dry_run_answer("delete the account '" + account.name + "'");
    return call.changed(call.store().remove(account), {.removed = {account}},
                        "Account deleted, with its tokens and sessions.");
}

CommandAnswer password_set(const CommandContext& context) {
    AccountCall call(context);
    const Account account = call.own_account("your password is in the file, or at your provider");
    return call.update(account, {.password_hash = call.password_hash(account.name)},
                       "Password changed. Your sessions have ended, and your tokens remain.");
}

CommandAnswer token_add(const CommandContext& context) {
    AccountCall call(context);
    const Account owner = call.owner();
    const bool is_limited = call.has("subnets") || call.has("shared-networks");
    const Role highest = std::min(owner.role, context.caller.role);
    const Role usual = is_limited ? std::min(highest, Role::Operator) : highest;
    const Role role = call.has("role") ? call.role() : usual;
    const std::string secret = std::string(kTokenPrefix) + random_secret();
    const Credential token{.digest = secret_digest({secret}),
                           .kind = CredentialKind::Token,
                           .user = owner.name,
                           .account_id = owner.id,
                           .token_name = call.name(),
                           .role = role,
                           .address = context.caller.address,
                           .lifetime = seconds(call.number("lifetime", 0)),
                           .limit = call.limit(role)};
    if (token.role > highest) {
        call.complain("'role' may be " + std::string(name_of(highest)) + " at most");
    }
    if (call.has("lifetime") && token.lifetime.us == 0) {
        call.complain("'lifetime' must be at least 1: leave it out for a token that never expires");
    }
    const auto is_unused = [&] {
        return !std::ranges::contains(call.credentials(owner, CredentialKind::Token),
                                      token.token_name, &Credential::token_name);
    };
    if (!call.wrong() &&
        !(context.is_dry_run() ? is_unused() : call.take(call.store().add_token(token)))) {
        call.complain("The token '" + token.token_name + "' exists already.",
                      CommandResult::Conflict);
    }
    if (call.wrong()) return *call.wrong();
    if (context.is_dry_run())
        return call.with_warnings(dry_run_answer("add the token '" + token.token_name + "'"),
                                  token.limit);
    const std::string text = call.has("lifetime")
                                 ? "Token added. It is shown only now."
                                 : "Token added. It never expires, and is shown only now.";
    return call.with_warnings({CommandResult::Done, text, {{"token", secret}}}, token.limit);
}

CommandAnswer token_del(const CommandContext& context) {
    AccountCall call(context);
    const std::string name = call.name();
    for (const Credential& token : call.credentials(call.owner(), CredentialKind::Token)) {
        if (token.token_name != name) continue;
        if (context.is_dry_run()) return dry_run_answer("revoke the token '" + name + "'");
        return call.changed(call.store().revoke({&token.digest, 1}), {.ended = {token.digest}},
                            "Token revoked.");
    }
    call.complain("The account has no token '" + name + "'.", CommandResult::Empty);
    return *call.wrong();
}

template <CredentialKind kKind>
CommandAnswer credential_list(const CommandContext& context) {
    AccountCall call(context);
    const std::string noun = kKind == CredentialKind::Token ? "token" : "session";
    Json list = Json::array();
    for (const Credential& one : call.credentials(call.owner(), kKind)) {
        list.push_back(credential_json(one));
    }
    return call.wrong().value_or(found_some(list.size(), noun, {{noun + "s", list}}));
}

CommandAnswer session_wipe(const CommandContext& context) {
    AccountCall call(context);
    const Account owner = call.owner();
    Revocations made;
    for (const Credential& session : call.credentials(owner, CredentialKind::Session))
        made.ended.push_back(session.digest);
    if (made.ended.empty() && is_signed_on(owner.id)) {
        call.complain("'" + owner.name +
                          "' has no session by single sign-on: check the name in the audit trail.",
                      CommandResult::Empty);
    }
    if (call.wrong()) return *call.wrong();
    if (context.is_dry_run()) return dry_run_answer("end " + counted(made.ended.size(), "session"));
    return call.changed(call.store().revoke(made.ended), made,
                        "The sessions of '" + owner.name + "' have ended.");
}

constexpr CommandRow account_row(std::string_view name, std::string_view says,
                                 decltype(CommandRow::run) run, Role role,
                                 std::string_view arguments, unsigned flags = 0) {
    return {name,
            says,
            run,
            CommandFamily::Any,
            role,
            RunsOn::StoreThread,
            takes(arguments),
            flags | kAboutAccounts};
}

constexpr CommandRow kAccountCommands[] = {
    account_row("account-list", "lists the accounts", account_list, Role::Admin, "", kOnlyReads),
    account_row("account-add", "adds an account", account_add, Role::Admin,
                "name role password subnets shared-networks dry-run"),
    account_row("account-update", "changes an account's role, subnets or password", account_update,
                Role::Admin, "name role password subnets shared-networks all-subnets dry-run"),
    account_row("account-del", "deletes an account with its tokens and sessions", account_del,
                Role::Admin, "name dry-run"),
    account_row("password-set",
                "changes your password; send the current one by basic authentication", password_set,
                Role::ReadOnly, "password dry-run", kNeedsPassword),
    account_row("token-add", "creates a token, and shows it once", token_add, Role::ReadOnly,
                "name role lifetime account subnets shared-networks dry-run"),
    account_row("token-del", "revokes a token", token_del, Role::ReadOnly, "name account dry-run"),
    account_row("token-list", "lists an account's tokens", credential_list<CredentialKind::Token>,
                Role::ReadOnly, "account", kOnlyReads),
    account_row("session-list", "lists an account's sessions of the web page",
                credential_list<CredentialKind::Session>, Role::ReadOnly, "account signed-on-user",
                kOnlyReads),
    account_row("session-wipe", "ends all sessions of an account", session_wipe, Role::ReadOnly,
                "account signed-on-user dry-run"),
};

}  // namespace

std::span<const CommandRow> account_command_rows() { return kAccountCommands; }

}  // namespace leasehold
