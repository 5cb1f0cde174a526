#pragma once
// The tables `account` and `credential` of the lease database. Belongs to one thread.

#include <optional>
#include <span>
#include <vector>

#include "store/access/account.h"

namespace leasehold {

class Database;

class AccountStore {
  public:
    /// `database` must outlive this object.
    explicit AccountStore(Database& database) : database_(database) {}

    Result<std::vector<Account>> accounts();
    Result<std::vector<Account>> accounts_named(std::span<const std::string> names);
    Result<std::optional<Account>> find(const std::string& name);
    /// False: the name is taken. Fails beyond kAccountsMax.
    Result<bool> add_account(const std::string& name, Role role, const std::string& password_hash,
                             const std::optional<SubnetLimit>& limit = std::nullopt);
    /// A new password ends the account's sessions.
    Result<DatedAccountChange> update(const Account& account, const AccountChange& change);
    /// Also deletes its credentials.
    Result<void> remove(const Account& account);
    /// Makes these changes again, except to a value that has been changed since. It never
    /// raises a role or widens a limit.
    Result<void> repeat(const Revocations& revocations);

    /// Those that exist and have not expired.
    Result<std::vector<Credential>> valid_credentials(std::span<const Bytes> digests);
    /// Oldest first. It includes expired tokens, but no expired sessions.
    Result<std::vector<Credential>> credentials_of(const Account& account, CredentialKind kind);
    /// Those of the users of single sign-on who have a session under this name, whatever names
    /// their other sessions have. Oldest first.
    Result<std::vector<Credential>> signed_on_sessions(const std::string& user);
    /// False: the account has a token of that name. Fails beyond kCredentialsMax.
    Result<bool> add_token(const Credential& token);
    /// Adds a session or a browser. Beyond kCredentialsMax it replaces the user's oldest one.
    Result<void> add_cookie(const Credential& cookie);
    Result<void> mark_used(std::span<const Bytes> digests);
    Result<void> revoke(std::span<const Bytes> digests);
    Result<void> end_all_sessions();

  private:
    Database& database_;
};

}  // namespace leasehold
