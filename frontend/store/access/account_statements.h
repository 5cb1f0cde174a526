#pragma once
// The statements of the AccountStore. Times are microseconds since 1970 by the database's clock.

#include "store/access/account.h"
#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kAccountFragments[] = {
    number("token", CredentialKind::Token), number("session", CredentialKind::Session),
    number("admin", Role::Admin), number("operator", Role::Operator),
    {"account", "name, account_id, role_id, password_hash, subnet_limit, created_at"},
    {"credential", R"(digest, kind, user_name, account_id, token_name, role_id, binding, address,
        idle_time, expires_at, created_at, used_at, subnet_limit)"},
    {"valid", R"((expires_at > @now
        AND (idle_time = 0 OR used_at + idle_time > @now OR created_at + idle_time > @now)))"},
    {"unless_present", "ON CONFLICT DO NOTHING", kAsAbove,
     "ON DUPLICATE KEY UPDATE role_id = role_id"}};

inline constexpr Statement kAccounts = {
    {"accounts", kReads, "", kAccountFragments},
    R"(SELECT @account FROM account ORDER BY name)"};

inline constexpr Statement kAccountsNamed = {
    {"accounts_named", kReads, "names:text[]", kAccountFragments},
    R"(SELECT @account FROM account WHERE name IN ($names*))"};

inline constexpr Statement kAccountLock = {
    {"account_lock", kWrites, "name:text id:bigint", kAccountFragments},
    R"(SELECT @account FROM account WHERE name = $name AND account_id = $id FOR UPDATE)",
    R"(SELECT @account FROM account WHERE name = $name AND account_id = $id)",
    R"(SELECT @account FROM account WHERE name = $name AND account_id = $id FOR UPDATE)"};

inline constexpr Statement kAccountAdd = {
    {"account_add", kWrites, "name:text id:bigint role:smallint hash:text subnets:text",
     kAccountFragments},
    R"(INSERT INTO account (@account)
       VALUES ($name..hash, NULLIF($subnets, ''), @now) @unless_present)"};

/// Each of these three sets one value, unless that was set at `bound` or later.
inline constexpr Statement kAccountRoleSet = {
    {"account_role_set", kWrites, "name:text id:bigint at:bigint bound:bigint role:smallint"},
    R"(UPDATE account SET role_id = $role, role_set_at = $at
       WHERE name = $name AND account_id = $id AND COALESCE(role_set_at, 0) < $bound)"};

/// A limit implies a demotion from admin, which a failover may have lost.
inline constexpr Statement kAccountLimitSet = {
    {"account_limit_set", kWrites, "name:text id:bigint at:bigint bound:bigint subnets:text",
     kAccountFragments},
    R"(UPDATE account SET subnet_limit = NULLIF($subnets, ''), limit_set_at = $at,
           role_id = CASE WHEN role_id = @admin AND $subnets <> '' THEN @operator ELSE role_id END
       WHERE name = $name AND account_id = $id AND COALESCE(limit_set_at, 0) < $bound)"};

inline constexpr Statement kAccountPasswordSet = {
    {"account_password_set", kWrites, "name:text id:bigint at:bigint bound:bigint hash:text"},
    R"(UPDATE account SET password_hash = $hash, password_set_at = $at
       WHERE name = $name AND account_id = $id AND COALESCE(password_set_at, 0) < $bound)"};

inline constexpr Statement kAccountDelete = {
    {"account_delete", kWrites, "name:text id:bigint"},
    R"(DELETE FROM account WHERE name = $name AND account_id = $id)"};

inline constexpr Statement kCredentialsValid = {
    {"credentials_valid", kReads, "digests:bytea[]", kAccountFragments},
    R"(SELECT @credential, @now FROM credential WHERE digest IN ($digests*) AND @valid)"};

inline constexpr Statement kCredentialsOf = {
    {"credentials_of", kReads, "user:text id:bigint kind:smallint", kAccountFragments},
    R"(SELECT @credential, @now FROM credential
       WHERE account_id = $id AND user_name = $user AND kind = $kind AND (kind = @token OR @valid)
       ORDER BY created_at, digest)"};

/// It compares the lengths too, because MySQL's `=` ignores trailing spaces.
inline constexpr Statement kSignedOnSessions = {
    {"signed_on_sessions", kReads, "user:text", kAccountFragments},
    R"(SELECT @credential, @now FROM credential
       WHERE account_id IN (SELECT named.account_id FROM credential named
                            WHERE named.account_id < 0 AND named.user_name = $user
                              AND LENGTH(named.user_name) = LENGTH($user)) AND @valid
       ORDER BY created_at, digest)"};

inline constexpr Statement kCredentialAdd = {
    {"credential_add", kWrites, "digest:bytea kind:smallint user:text id:bigint name:text "
     "role:smallint binding:bytea address:text idle:bigint lifetime:bigint subnets:text",
     kAccountFragments},
    R"(INSERT INTO credential (@credential)
       VALUES ($digest..id, CASE WHEN $kind = @token THEN $name END, $role..idle,
               CASE WHEN $lifetime = 0 THEN @never ELSE @now + $lifetime END, @now, 0,
               NULLIF($subnets, ''))
       @unless_present)"};

inline constexpr Statement kCredentialsUsed = {
    {"credentials_used", kWrites, "digests:bytea[]", kAccountFragments},
    R"(UPDATE credential SET used_at = @now WHERE digest IN ($digests*) AND @valid)"};

inline constexpr Statement kCredentialsDelete = {
    {"credentials_delete", kWrites, "digests:bytea[]"},
    R"(DELETE FROM credential WHERE digest IN ($digests*))"};

/// A kind of 0 stands for all kinds.
inline constexpr Statement kCredentialsWipe = {
    {"credentials_wipe", kWrites, "id:bigint kind:smallint"},
    R"(DELETE FROM credential WHERE account_id = $id AND $kind IN (0, kind))"};

/// An expired token stays, so that its owner can see why a script has stopped working.
inline constexpr Statement kCredentialsExpire = {
    {"credentials_expire", kWrites, "", kAccountFragments},
    R"(DELETE FROM credential WHERE kind <> @token AND NOT @valid)"};

inline constexpr Statement kAllSessionsDelete = {
    {"all_sessions_delete", kWrites, "", kAccountFragments},
    R"(DELETE FROM credential WHERE credential.kind = @session)"};

// clang-format on
}  // namespace leasehold::statements
