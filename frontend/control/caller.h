#pragma once
// The sender of a command, and what that sender may do and see.

#include <string>
#include <string_view>
#include <vector>

#include "control/envelope.h"
#include "domain/events/audit_entry.h"
#include "domain/settings/role.h"
#include "domain/settings/subnet_limit.h"

namespace leasehold {

/// How a caller has shown who it is.
enum class AuthMethod : std::uint8_t {
    None,
    UnixSocket,
    Certificate,
    Password,
    Session,
    Token,
    SignOn,  ///< at the provider, or by the session that began there
};
std::string_view name_of(AuthMethod method);

struct Caller {
    std::string name;  ///< for the log: "ops at 192.0.2.7"
    Role role = Role::Admin;
    bool is_restricted = false;  ///< the socket takes only the commands for HA partners
    std::string user = {}, address = {};
    AuthMethod method = AuthMethod::None;
    std::int64_t account_id = 0;  ///< 0 unless the user is an account in the database
    std::string token = {};       ///< its name
    /// Those of the account, token or session. A subnet must be within all of them.
    std::vector<SubnetLimit> limits = {};
    bool only_monitors = false;  ///< see ControlSocketConfig::only_monitoring

    bool is_limited() const { return !limits.empty(); }
};

/// An entry of the audit trail that names the caller.
AuditEntry audit_entry_of(const Caller& caller, std::string_view action);

/// Replaces every password, secret and key with "*****", even one that is a list or a map. Also
/// hides the passwords in the URLs of a user-context, and the arguments of programs.
Json without_secrets(Json json);
/// The same, but the arguments of programs stay: frontends compare this hash, also with those of
/// earlier releases.
Json without_secrets_for_hash(Json json);
/// For the log. In a configuration it also hides the value of every unknown keyword, which may be a
/// misspelt "password".
Json without_likely_secrets(Json json);
/// Whether the arguments have "*****" in place of a secret, which would then be stored as such.
bool has_hidden_secrets(const Json& json);

}  // namespace leasehold
