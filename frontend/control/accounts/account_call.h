#pragma once
// The arguments and the store of one command about accounts. After the first fault it reads nothing
// more. Used on the store thread.

#include "control/arguments.h"
#include "control/command.h"
#include "store/access/account_store.h"

namespace leasehold {

class AccountCall : public Arguments {
  public:
    explicit AccountCall(const CommandContext& context);

    /// Only while nothing is wrong().
    AccountStore& store() const { return *context_.store().stores.accounts; }

    template <class Value>
    Value take(Result<Value> result) {
        if (!result) complain(result.error().message);
        return result ? std::move(*result) : Value{};
    }

    std::string name(const std::string& key = "name");
    Role role() { return take(role_named(text("role"))); }
    std::string password_hash(const std::string& account);
    /// Reads `subnets` and `shared-networks`, for a user with this role.
    std::optional<SubnetLimit> limit(Role of_user);
    /// Adds to a success why the account or token, or its limit, would have no effect here. Each
    /// warning is a sentence of the text, and an item of `warnings`.
    CommandAnswer with_warnings(CommandAnswer answer,
                                const std::optional<SubnetLimit>& limit) const;

    Account account(const std::string& named);
    Account own_account(const std::string& advice);
    /// The user that `account` or `signed-on-user` names, or else the caller's account. refusal()
    /// has checked the right.
    Account owner();
    std::vector<Credential> credentials(const Account& of, CredentialKind kind);

    /// Changes the account, and answers as changed() does.
    CommandAnswer update(const Account& account, const AccountChange& change, std::string success);
    /// The answer to a change, which this frontend obeys at once, and repeats after a failover.
    CommandAnswer changed(const Result<void>& done, const Revocations& made,
                          std::string success) const;

  private:
    std::vector<std::string> texts(const std::string& key);

    const CommandContext& context_;
};

inline constexpr auto kNoAccounts =
    "leases that live in memory have no accounts: use an SQL lease-database";

}  // namespace leasehold
