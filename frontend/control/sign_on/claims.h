#pragma once
// Checks the claims of an ID token, and finds the user and the rights that they give. Pure
// functions.

#include "base/time.h"
#include "control/envelope.h"
#include "domain/settings/sign_on_settings.h"

namespace leasehold {

/// The clocks of the provider and of this host may differ by so much.
inline constexpr Duration kProviderClockSkewMax = seconds(60);

struct SignedOnUser {
    std::string name;
    std::string subject;  ///< the provider's unchanging id of the user
    /// Empty if the user is in none of the configured groups.
    std::optional<Role> role = std::nullopt;
    std::optional<SubnetLimit> limit = std::nullopt;
    std::vector<std::string> groups = {};  ///< as the provider names them
};

/// OpenID Connect Core 1.0 §3.1.3.7.
Result<void> check_id_claims(const Json& claims, const SignOnSettings& settings,
                             const std::string& nonce, WallTime now);

bool has_groups_claim(const Json& claims, const SignOnSettings& settings);
/// True if the ID token's claims lack the name or the groups, which UserInfo may have.
bool needs_user_info(const Json& claims, const SignOnSettings& settings);
/// Copies what `claims` lacks or has as null, also within nested maps. Both must be maps.
void add_missing_claims(const Json& user_info, const SignOnSettings& settings, Json& claims);
/// A user gets the highest role of its groups, in all subnets of the groups with that role.
Result<SignedOnUser> user_of_claims(const Json& claims, const SignOnSettings& settings);

}  // namespace leasehold
