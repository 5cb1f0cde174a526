#include "control/accounts/account_call.h"

#include <algorithm>

#include "base/text.h"
#include "control/subnet_rights.h"
#include "domain/settings/process_settings.h"

namespace leasehold {
namespace {

bool covers_any_subnet(const SubnetLimit& limit, const Configs& served) {
    const Caller holder{.name = "", .limits = {limit}};
    return std::ranges::any_of(served.families(), [&](Family family) {
        const Config& config = *served.of(family);
        return std::ranges::any_of(
            config.subnets, [&](const Subnet& subnet) { return may_use(holder, config, subnet); });
    });
}

/// The entries of the limit that match no subnet.
std::vector<std::string> idle_entries(const SubnetLimit& limit, const Configs& served) {
    std::vector<std::string> idle;
    for (const Prefix& prefix : limit.prefixes) {
        if (!covers_any_subnet({{prefix}}, served)) idle.push_back(prefix.text());
    }
    for (const std::string& network : limit.networks) {
        if (!covers_any_subnet({{}, {network}}, served)) idle.push_back("'" + network + "'");
    }
    return idle;
}

}  // namespace

AccountCall::AccountCall(const CommandContext& context)
    : Arguments(context.arguments), context_(context) {
    if (context.store().stores.accounts == nullptr)
        complain(kNoAccounts, CommandResult::Unsupported);
    // The command may have waited in the queue while its sender was removed or demoted.
    if (context.caller.account_id != 0 && context.row->writes() &&
        own_account("").role < context.caller.role) {
        complain("your role has changed: send the command again");
    }
}

std::string AccountCall::name(const std::string& key) {
    std::string given = text(key);
    const auto valid = check_account_name(given);
    if (!valid) complain("'" + key + "': " + valid.error().message);
    return given;
}

std::string AccountCall::password_hash(const std::string& account) {
    const std::string password = text("password");
    return wrong() ? "" : take(hash_new_password(account, password));
}

std::vector<std::string> AccountCall::texts(const std::string& key) {
    const Json& items = list(key);
    if (std::ranges::all_of(items, [](const Json& item) { return item.is_string(); })) {
        return {items.begin(), items.end()};
    }
    complain("'" + key + "' must be a list of " +
             (key == "subnets" ? "prefixes such as 192.0.2.0/24, not of ids" : "names"));
    return {};
}

std::optional<SubnetLimit> AccountCall::limit(Role of_user) {
    if (!has("subnets") && !has("shared-networks")) return std::nullopt;
    if (of_user == Role::Admin) complain("an admin cannot be limited to subnets: use operator");
    return take(subnet_limit_of(texts("subnets"), texts("shared-networks")));
}

CommandAnswer AccountCall::with_warnings(CommandAnswer answer,
                                         const std::optional<SubnetLimit>& limit) const {
    if (answer.result != CommandResult::Done) return answer;
    const auto warn = [&](const std::string& text) {
        answer.text += " " + text;
        answer.arguments["warnings"].push_back(text);
    };
    const auto idle = idle_entries(limit.value_or(SubnetLimit()), context_.served);
    if (!idle.empty()) warn("This frontend has no subnet in " + join(idle, ", ") + ".");
    const auto& sockets = context_.served.process->control_sockets;
    if (std::ranges::none_of(sockets, &ControlSocketConfig::accounts)) {
        warn(
            "This frontend admits no accounts or tokens: set 'accounts' in the authentication of a "
            "control socket.");
    }
    return answer;
}

Account AccountCall::account(const std::string& named) {
    const auto found = wrong() ? std::nullopt : take(store().find(named));
    if (!found) complain("There is no account '" + named + "'.", CommandResult::Empty);
    return found.value_or(Account{});
}

Account AccountCall::own_account(const std::string& advice) {
    const Caller& caller = context_.caller;
    if (caller.account_id == 0) complain("you are not logged in with an account: " + advice);
    Account own = account(caller.user);
    if (own.id != caller.account_id) complain("your account has been deleted");
    return own;
}

Account AccountCall::owner() {
    const bool is_admin = context_.caller.role == Role::Admin;
    if (has("signed-on-user") && is_admin) {
        if (has("account")) complain("give 'account' or 'signed-on-user', not both");
        return {storable_entry({.user = text("signed-on-user")}).user, -1};
    }
    if (has("account") && is_admin) return account(name("account"));
    return own_account("an admin can name one in 'account'");
}

std::vector<Credential> AccountCall::credentials(const Account& of, CredentialKind kind) {
    if (wrong()) return {};
    return take(is_signed_on(of.id) ? store().signed_on_sessions(of.name)
                                    : store().credentials_of(of, kind));
}

CommandAnswer AccountCall::update(const Account& account, const AccountChange& change,
                                  std::string success) {
    if (wrong()) return *wrong();
    if (context_.is_dry_run()) return dry_run_answer("change the account '" + account.name + "'");
    const auto made = store().update(account, change);
    if (!made) return changed(std::unexpected(made.error()), {}, "");
    return changed({}, {.changed = {*made}}, std::move(success));
}

CommandAnswer AccountCall::changed(const Result<void>& done, const Revocations& made,
                                   std::string success) const {
    context_.store().topic.note_account_change(done ? made : Revocations());
    if (!done) return failed(done.error().message);
    return {CommandResult::Done, std::move(success), nullptr};
}

}  // namespace leasehold
