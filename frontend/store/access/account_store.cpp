#include "store/access/account_store.h"

#include <algorithm>
#include <deque>

#include "store/access/account_statements.h"
#include "store/access/hashing.h"
#include "store/cells.h"
#include "store/reports/report_statements.h"
#include "store/sql/database.h"

namespace leasehold {
namespace {

/// A role of a later release gives the fewest rights.
Role role_in(const Cell& cell) {
    const std::int64_t number = number_of(cell);
    return number >= 0 && number < std::ssize(kRoleNames) ? static_cast<Role>(number)
                                                          : Role::ReadOnly;
}

Account account_in(const Row& row) {
    return {.name = string_of(row.at(0)),
            .id = number_of(row.at(1)),
            .role = role_in(row.at(2)),
            .password_hash = string_of(row.at(3)),
            .limit = stored_subnet_limit(string_of(row.at(4))),
            .created_at = {number_of(row.at(5))}};
}

Credential credential_in(const Row& row) {
    const DatabaseTime expires{number_of(row.at(9))}, created{number_of(row.at(10))};
    return {.digest = bytes_of(row.at(0)),
            .kind = static_cast<CredentialKind>(number_of(row.at(1))),
            .user = string_of(row.at(2)),
            .account_id = number_of(row.at(3)),
            .token_name = string_of(row.at(4)),
            .role = role_in(row.at(5)),
            .binding = bytes_of(row.at(6)),
            .address = string_of(row.at(7)),
            .lifetime = expires == DatabaseTime::never() ? Duration{} : expires - created,
            .idle_time = {number_of(row.at(8))},
            .limit = stored_subnet_limit(string_of(row.at(12))),
            .created_at = created,
            .used_at = {number_of(row.at(11))},
            .read_at = {number_of(row.at(13))}};
}

/// The statement points into both arguments.
BoundStatement adding_credential(const Credential& added, const std::string& limit) {
    return {
        &statements::kCredentialAdd,
        scalars_of({added.digest, static_cast<std::int64_t>(added.kind), added.user,
                    added.account_id, added.token_name, static_cast<std::int64_t>(added.role),
                    added.binding, added.address, added.idle_time.us, added.lifetime.us, limit})};
}

BoundStatement ending_sessions(const Account& account) {
    return {&statements::kCredentialsWipe,
            scalars_of({account.id, static_cast<std::int64_t>(CredentialKind::Session)})};
}

/// Leaves out each value that was set at `bound` or later. The steps point into `made` and `texts`.
void add_change(const DatedAccountChange& made, DatabaseTime bound, std::deque<std::string>& texts,
                std::vector<BoundStatement>& steps) {
    const auto add = [&](const Statement& statement, Scalar value) {
        steps.push_back(
            {&statement, scalars_of({made.name, made.id, made.at.us, bound.us, value})});
    };
    const AccountChange& change = made.change;
    const bool is_admin = change.role == Role::Admin;
    if (change.role) add(statements::kAccountRoleSet, static_cast<std::int64_t>(*change.role));
    if (change.sets_limit || is_admin) {
        add(statements::kAccountLimitSet,
            texts.emplace_back(is_admin ? "" : stored_text_of(change.limit)));
    }
    if (!change.password_hash.empty()) add(statements::kAccountPasswordSet, change.password_hash);
}

/// Reduces a change to the rights that `stored` has. A repeated gain of rights could combine with
/// the loss of another frontend's restriction, and give rights that never existed.
AccountChange within_rights_of(const Account& stored, AccountChange change) {
    if (change.role == Role::Admin) change.sets_limit = true;
    if (change.role) change.role = std::min(*change.role, stored.role);
    if (!stored.limit) return change;
    // The role admin would remove the limit.
    if (change.role == Role::Admin) change.role = Role::Operator;
    change.limit = change.limit ? change.limit->intersection(*stored.limit) : stored.limit;
    return change;
}

/// Repeats those of the changes that were made to this account, in one transaction. It locks the
/// row first, because other frontends repeat their changes at the same time.
SessionResult<void> repeat_changes(Session& session, const Account& account,
                                   std::span<const DatedAccountChange> changes) {
    const BoundStatement lock{&statements::kAccountLock, scalars_of({account.name, account.id})};
    const auto locked = session.begin_with({&lock, 1});
    if (!locked || locked->rows.empty()) {
        session.rollback();
        return locked.transform([](const Answer&) {});
    }
    const Account stored = account_in(locked->rows.front());
    std::deque<DatedAccountChange> reduced;
    std::deque<std::string> texts;
    std::vector<BoundStatement> steps;
    for (const DatedAccountChange& made : changes) {
        if (made.id != stored.id) continue;
        reduced.push_back({made.name, made.id, within_rights_of(stored, made.change), made.at});
        add_change(reduced.back(), made.at, texts, steps);
    }
    return session.commit_with(steps);
}

template <class Value>
std::vector<Argument> one_list(std::span<const Value> values) {
    return {Argument::list(std::vector<Scalar>(values.begin(), values.end()))};
}

}  // namespace

Result<std::vector<Account>> AccountStore::accounts() {
    return database_.run(statements::kAccounts, {}).transform(each_row(account_in));
}

Result<std::vector<Account>> AccountStore::accounts_named(std::span<const std::string> names) {
    return database_.run(statements::kAccountsNamed, one_list(names))
        .transform(each_row(account_in));
}

Result<std::optional<Account>> AccountStore::find(const std::string& name) {
    const auto found = accounts_named({&name, 1});
    if (!found) return std::unexpected(found.error());
    return found->empty() ? std::nullopt : std::optional(found->front());
}

Result<bool> AccountStore::add_account(const std::string& name, Role role,
                                       const std::string& password_hash,
                                       const std::optional<SubnetLimit>& limit) {
    const auto all = accounts();
    if (!all) return std::unexpected(all.error());
    if (all->size() >= kAccountsMax) {
        return fail("there are " + std::to_string(kAccountsMax) + " accounts already: delete one");
    }
    const std::int64_t id = random_row_id();
    const std::string subnets = stored_text_of(limit);
    const auto values =
        scalars_of({name, id, static_cast<std::int64_t>(role), password_hash, subnets});
    // After a lost connection the insert is repeated, so only the id tells whose row it is.
    return database_.write({{&statements::kAccountAdd, values}})
        .and_then([&] { return find(name); })
        .transform(
            [&](const std::optional<Account>& stored) { return stored && stored->id == id; });
}

Result<DatedAccountChange> AccountStore::update(const Account& account,
                                                const AccountChange& change) {
    const auto now = database_.run(statements::kNow, {});
    if (!now) return std::unexpected(now.error());
    const DatedAccountChange made{
        account.name, account.id, change, {number_of(now->rows.at(0).at(0))}};
    std::deque<std::string> texts;
    std::vector<BoundStatement> steps;
    add_change(made, DatabaseTime::never(), texts, steps);
    if (!change.password_hash.empty()) steps.push_back(ending_sessions(account));
    return database_.write(steps).transform([&] { return made; });
}

Result<void> AccountStore::remove(const Account& account) {
    return database_.write(
        {{&statements::kAccountDelete, scalars_of({account.name, account.id})},
         {&statements::kCredentialsWipe, scalars_of({account.id, std::int64_t{0}})}});
}

Result<void> AccountStore::repeat(const Revocations& revocations) {
    const auto stored = accounts();
    if (!stored) return std::unexpected(stored.error());
    // Each account has its own transaction, so that a locked row blocks no other revocation.
    Result<void> all = revoke(revocations.ended);
    for (const Account& account : *stored) {
        if (!all && all.error().kind != Error::Kind::Busy) break;
        Result<void> done;
        if (std::ranges::count(revocations.removed, account.id, &Account::id) > 0) {
            done = remove(account);
        } else if (std::ranges::count(revocations.changed, account.id, &DatedAccountChange::id) >
                   0) {
            done = database_.call(
                [&] { return repeat_changes(database_.session(), account, revocations.changed); });
        }
        if (!done) all = std::move(done);
    }
    return all;
}

Result<std::vector<Credential>> AccountStore::valid_credentials(std::span<const Bytes> digests) {
    return database_.run(statements::kCredentialsValid, one_list(digests))
        .transform(each_row(credential_in));
}

Result<std::vector<Credential>> AccountStore::credentials_of(const Account& account,
                                                             CredentialKind kind) {
    const auto values = scalars_of({account.name, account.id, static_cast<std::int64_t>(kind)});
    return database_.run(statements::kCredentialsOf, values).transform(each_row(credential_in));
}

Result<std::vector<Credential>> AccountStore::signed_on_sessions(const std::string& user) {
    return database_.run(statements::kSignedOnSessions, scalars_of({user}))
        .transform(each_row(credential_in));
}

Result<bool> AccountStore::add_token(const Credential& token) {
    const Account owner{token.user, token.account_id};
    const auto before = credentials_of(owner, token.kind);
    if (!before) return std::unexpected(before.error());
    if (before->size() >= kCredentialsMax) {
        return fail("the account has " + std::to_string(kCredentialsMax) +
                    " tokens already: delete one");
    }
    const std::string limit = stored_text_of(token.limit);
    return database_.write({adding_credential(token, limit)})
        .and_then([&] { return credentials_of(owner, token.kind); })
        .transform([&](const std::vector<Credential>& after) {
            return std::ranges::count(after, token.digest, &Credential::digest) > 0;
        });
}

Result<void> AccountStore::add_cookie(const Credential& cookie) {
    const auto before = credentials_of({cookie.user, cookie.account_id}, cookie.kind);
    if (!before) return std::unexpected(before.error());
    std::vector<Bytes> oldest;
    while (before->size() - oldest.size() >= kCredentialsMax) {
        oldest.push_back(before->at(oldest.size()).digest);
    }
    const std::string limit = stored_text_of(cookie.limit);
    return database_.write({{&statements::kCredentialsExpire, {}},
                            {&statements::kCredentialsDelete, one_list<Bytes>(oldest)},
                            adding_credential(cookie, limit)});
}

Result<void> AccountStore::mark_used(std::span<const Bytes> digests) {
    return database_.write({{&statements::kCredentialsUsed, one_list(digests)}});
}

Result<void> AccountStore::revoke(std::span<const Bytes> digests) {
    return database_.write({{&statements::kCredentialsDelete, one_list(digests)}});
}

Result<void> AccountStore::end_all_sessions() {
    return database_.write({{&statements::kAllSessionsDelete, {}}});
}

}  // namespace leasehold
