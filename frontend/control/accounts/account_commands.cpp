// The commands about accounts, their passwords, their tokens and their sessions.
#include <algorithm>

#include "base/text.h"
#include "control/arguments.h"
#include "control/command.h"
#include "control/reports/report_parts.h"
#include "store/access/account_store.h"
#include "store/access/hashing.h"

namespace leasehold {
namespace {

constexpr auto kNoAccounts =
    "leases that live in memory have no accounts: use an SQL lease-database";

/// The arguments and the store of one command. After the first fault it reads nothing more.
class AccountCall : public Arguments {
  public:
    explicit AccountCall(const CommandContext& context)
        : Arguments(context.arguments), context_(context) {
        if (context.store().stores.accounts == nullptr)
            complain(kNoAccounts, CommandResult::Unsupported);
        // An ignored argument might have been meant to restrict an account or a token.
        const auto known = split(context.row->arguments.known, ' ');
        for (const auto& [key, value] : context.arguments.items()) {
            if (std::ranges::count(known, key) > 0) continue;
            complain("unsupported argument '" + key + "': expected " + join(known, ", "));
        }
        // The command may have waited in the queue while its sender was removed or demoted.
        if (context.caller.account_id != 0 && context.row->writes() &&
            own_account("").role < context.caller.role) {
            complain("your role has changed: send the command again");
        }
    }

    /// Only while nothing is wrong().
    AccountStore& store() const { return *context_.store().stores.accounts; }

    template <class Value>
    Value take(Result<Value> result) {
        if (!result) complain(result.error().message);
        return result ? std::move(*result) : Value{};
    }

    std::string name(const std::string& key = "name") {
        std::string given = text(key);
        const auto valid = check_account_name(given);
        if (!valid) complain("'" + key + "': " + valid.error().message);
        return given;
    }
    Role role() { return take(role_named(text("role"))); }
    std::string password_hash(const std::string& account) {
        const std::string password = text("password");
        return wrong() ? "" : take(hash_new_password(account, password));
    }

    Account account(const std::string& named) {
        const auto found = wrong() ? std::nullopt : take(store().find(named));
        if (!found) complain("There is no account '" + named + "'.", CommandResult::Empty);
        return found.value_or(Account{});
    }
    Account own_account(const std::string& advice) {
        const Caller& caller = context_.caller;
        if (caller.account_id == 0) complain("you are not logged in with an account: " + advice);
        Account own = account(caller.user);
        if (own.id != caller.account_id) complain("your account has been deleted");
        return own;
    }
    /// The account that `account` names, or else the caller's. refusal() has checked the right.
    Account owner() {
        if (has("account") && context_.caller.role == Role::Admin) return account(name("account"));
        return own_account("an admin can name one in 'account'");
    }
    std::vector<Credential> credentials(const Account& of, CredentialKind kind) {
        return wrong() ? std::vector<Credential>() : take(store().credentials_of(of, kind));
    }

    /// The answer to a change, which this frontend obeys at once.
    CommandAnswer changed(const Result<void>& done, std::string success) const {
        context_.store().topic.forget_accounts();
        if (!done) return failed(done.error().message);
        return {CommandResult::Done, std::move(success), nullptr};
    }

  private:
    const CommandContext& context_;
};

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
    }
    return found_some(list.size(), "account", {{"accounts", list}});
}

CommandAnswer account_add(const CommandContext& context) {
    AccountCall call(context);
    const std::string name = call.name();
    const Role role = call.role();
    const std::string hash = call.has("password") ? call.password_hash(name) : "";
    if (!call.wrong() && !call.take(call.store().add_account(name, role, hash))) {
        call.complain("The account '" + name + "' exists already.", CommandResult::Conflict);
    }
    if (call.wrong()) return *call.wrong();
    return call.changed({}, hash.empty()
                                ? "Account added. It has no password, and can only use tokens."
                                : "Account added.");
}

CommandAnswer account_update(const CommandContext& context) {
    AccountCall call(context);
    const Account account = call.account(call.name());
    const auto role = call.has("role") ? std::optional(call.role()) : std::nullopt;
    const std::string hash = call.has("password") ? call.password_hash(account.name) : "";
    if (!role && hash.empty()) call.complain("expected 'role' or 'password'");
    if (call.wrong()) return *call.wrong();
    return call.changed(call.store().update(account, role, hash),
                        hash.empty()
                            ? "Account updated."
                            : "Account updated. Its sessions have ended, and its tokens remain.");
}

CommandAnswer account_del(const CommandContext& context) {
    AccountCall call(context);
    const Account account = call.account(call.name());
    if (call.wrong()) return *call.wrong();
    return call.changed(call.store().remove(account),
                        "Account deleted, with its tokens and sessions.");
}

CommandAnswer password_set(const CommandContext& context) {
    AccountCall call(context);
    const Account account = call.own_account("a user of the file has its password there");
    const std::string hash = call.password_hash(account.name);
    if (call.wrong()) return *call.wrong();
    return call.changed(call.store().update(account, std::nullopt, hash),
                        "Password changed. Your sessions have ended, and your tokens remain.");
}

CommandAnswer token_add(const CommandContext& context) {
    AccountCall call(context);
    const Account owner = call.owner();
    const Role highest = std::min(owner.role, context.caller.role);
    const std::string secret = std::string(kTokenPrefix) + random_secret();
    const Credential token{.digest = secret_digest({secret}),
                           .kind = CredentialKind::Token,
                           .user = owner.name,
                           .account_id = owner.id,
                           .token_name = call.name(),
                           .role = call.has("role") ? call.role() : highest,
                           .address = context.caller.address,
                           .lifetime = seconds(call.number("lifetime", 0))};
    if (token.role > highest) {
        call.complain("'role' may be " + std::string(name_of(highest)) + " at most");
    }
    if (call.has("lifetime") && token.lifetime.us == 0) {
        call.complain("'lifetime' must be at least 1: leave it out for a token that never expires");
    }
    if (!call.wrong() && !call.take(call.store().add_token(token))) {
        call.complain("The token '" + token.token_name + "' exists already.",
                      CommandResult::Conflict);
    }
    if (call.wrong()) return *call.wrong();
    return {CommandResult::Done,
            call.has("lifetime") ? "Token added. It is shown only now."
                                 : "Token added. It never expires, and is shown only now.",
            {{"token", secret}}};
}

CommandAnswer token_del(const CommandContext& context) {
    AccountCall call(context);
    const std::string name = call.name();
    for (const Credential& token : call.credentials(call.owner(), CredentialKind::Token)) {
        if (token.token_name != name) continue;
        return call.changed(call.store().revoke({&token.digest, 1}), "Token revoked.");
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
    if (call.wrong()) return *call.wrong();
    return call.changed(call.store().end_sessions(owner),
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
    account_row("account-add", "adds an account", account_add, Role::Admin, "name role password"),
    account_row("account-update", "changes an account's role or password", account_update,
                Role::Admin, "name role password"),
    account_row("account-del", "deletes an account with its tokens and sessions", account_del,
                Role::Admin, "name"),
    account_row("password-set",
                "changes your password; send the current one by basic authentication", password_set,
                Role::ReadOnly, "password", kNeedsPassword),
    account_row("token-add", "creates a token, and shows it once", token_add, Role::ReadOnly,
                "name role lifetime account"),
    account_row("token-del", "revokes a token", token_del, Role::ReadOnly, "name account"),
    account_row("token-list", "lists an account's tokens", credential_list<CredentialKind::Token>,
                Role::ReadOnly, "account", kOnlyReads),
    account_row("session-list", "lists an account's sessions of the web page",
                credential_list<CredentialKind::Session>, Role::ReadOnly, "account", kOnlyReads),
    account_row("session-wipe", "ends all sessions of an account", session_wipe, Role::ReadOnly,
                "account"),
};

}  // namespace

std::span<const CommandRow> account_command_rows() { return kAccountCommands; }

}  // namespace leasehold
