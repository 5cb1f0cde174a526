#include "control/sign_on/claims.h"

#include <algorithm>

#include "base/escape.h"
#include "base/text.h"
#include "control/sign_on/signature.h"
#include "domain/events/audit_entry.h"

namespace leasehold {
namespace {

constexpr std::size_t kShownClaimMax = 200;
/// The size of MySQL's column for a session's limit.
constexpr std::size_t kSessionLimitSizeMax = 65'535;

/// Some providers have URLs as the names of claims, so the whole path is tried as a name first.
const Json* find_claim(const Json& claims, const std::string& path) {
    if (const auto whole = claims.find(path); whole != claims.end() && !whole->is_null())
        return &*whole;
    const Json* inner = &claims;
    for (const std::string_view key : split(path, '.')) {
        const auto found = inner->find(std::string(key));
        if (found == inner->end() || found->is_null()) return nullptr;
        inner = &*found;
    }
    return inner;
}

/// The provider's word on whether it has verified a claim, if it gives one (OpenID Connect Core 1.0
/// §5.1). Cognito sends it as a text.
std::optional<bool> is_verified(const Json& claims, const std::string& path) {
    const Json* flag = find_claim(claims, path + "_verified");
    if (flag == nullptr) return std::nullopt;
    return *flag == true || *flag == "true";
}

/// Many providers let users enter any address or number, so those count only once verified.
bool lacks_verification(const Json& claims, const std::string& path) {
    const bool is_entered = path.ends_with("email") || path.ends_with("phone_number");
    return !is_verified(claims, path).value_or(!is_entered);
}

/// An address that the provider calls unverified may be a colleague's, and so names nobody.
std::string claimed_name(const Json& claims, const SignOnSettings& settings) {
    const auto text_of_claim = [&](const std::string& path) -> std::string {
        const Json* name = find_claim(claims, path);
        if (name == nullptr || !name->is_string()) return "";
        return is_verified(claims, path) == false ? claim_text(claims, "sub")
                                                  : name->get<std::string>();
    };
    if (!settings.user_claim.empty()) return text_of_claim(settings.user_claim);
    for (const char* key : {"preferred_username", "upn", "email"}) {
        if (std::string name = text_of_claim(key); !name.empty()) return name;
    }
    return "";
}

/// A single group may come as a text, and Zitadel's roles are the keys of a map.
std::vector<std::string> claimed_groups(const Json& claims, const SignOnSettings& settings) {
    std::vector<std::string> groups;
    const Json* claim = find_claim(claims, settings.groups_claim);
    if (claim == nullptr) return groups;
    for (const auto& [key, value] : claim->items()) {
        if (claim->is_object()) {
            if (value.is_object()) groups.push_back(key);
        } else if (value.is_string()) {
            groups.push_back(value.get<std::string>());
        }
    }
    return groups;
}

/// Further audiences are accepted only if the provider says that it has issued the token to us.
bool is_for_client(const Json& claims, const std::string& client_id) {
    const Json audiences = claims.value("aud", Json());
    const bool is_named =
        !audiences.is_object() &&
        std::ranges::any_of(audiences, [&](const Json& one) { return one == client_id; });
    return is_named &&
           (claims.contains("azp") ? claims["azp"] == client_id : audiences.size() == 1);
}

Result<void> check_id_times(const Json& claims, WallTime now) {
    const Json issued = claims.value("iat", Json()), expires = claims.value("exp", Json());
    const Json begins = claims.value("nbf", issued);
    if (!issued.is_number() || !expires.is_number() || !begins.is_number()) {
        return fail("the ID token lacks its times 'iat' and 'exp'");
    }
    const auto seconds_at = [](WallTime time) { return time.us / seconds(1).us; };
    const std::string advice = ": compare the clocks of the provider and of this frontend";
    if (expires <= seconds_at(now - kProviderClockSkewMax))
        return fail("the ID token has expired" + advice);
    if (std::max(issued, begins) > seconds_at(now + kProviderClockSkewMax))
        return fail("the ID token is not valid yet" + advice);
    return {};
}

void add_group_rights(const SignOnGroup& group, SignedOnUser& user) {
    if (!user.role || group.role > *user.role) {
        user.role = group.role;
        user.limit = group.limit;
    } else if (group.role == *user.role && user.limit) {
        if (group.limit) user.limit->add(*group.limit);
        if (!group.limit) user.limit.reset();
    }
}

}  // namespace

Result<void> check_id_claims(const Json& claims, const SignOnSettings& settings,
                             const std::string& nonce, WallTime now) {
    if (const std::string issuer = claim_text(claims, "iss"); issuer != settings.issuer) {
        return fail("the ID token has the issuer '" + escaped_line(issuer, kShownClaimMax) +
                    "', expected '" + settings.issuer + "'");
    }
    if (!is_for_client(claims, settings.client_id)) {
        return fail("the ID token's audience is not the client-id '" + settings.client_id + "'");
    }
    if (claim_text(claims, "nonce") != nonce) {
        return fail("the ID token has the nonce of another log-in: try again");
    }
    if (claim_text(claims, "sub").empty()) return fail("the ID token names no subject");
    return check_id_times(claims, now);
}

bool has_groups_claim(const Json& claims, const SignOnSettings& settings) {
    return find_claim(claims, settings.groups_claim) != nullptr;
}

bool needs_user_info(const Json& claims, const SignOnSettings& settings) {
    return claimed_name(claims, settings).empty() || !has_groups_claim(claims, settings) ||
           lacks_verification(claims, settings.groups_claim);
}

void add_missing_claims(const Json& user_info, const SignOnSettings& settings, Json& claims) {
    // Groups may be the keys of a map, which must not grow.
    const Json* groups = find_claim(claims, settings.groups_claim);
    // A verification holds only for the value that came with it.
    const Json* other = find_claim(user_info, settings.groups_claim);
    const bool is_same = groups != nullptr && other != nullptr && *groups == *other;
    const Json& source = groups != nullptr ? claims : user_info;
    const bool is_unverified = !is_same && lacks_verification(source, settings.groups_claim);
    std::vector<std::pair<const Json*, Json*>> maps{{&user_info, &claims}};
    while (!maps.empty()) {
        const auto [from, to] = maps.back();
        maps.pop_back();
        for (const auto& [key, value] : from->items()) {
            // A name with dots would hide the nested claim of that path.
            if (!to->contains(key) && find_claim(*to, key) != nullptr) continue;
            Json& own = (*to)[key];
            if (own.is_null()) {
                own = value;
            } else if (own.is_object() && value.is_object() && &own != groups) {
                maps.emplace_back(&value, &own);
            }
        }
    }
    if (is_unverified) claims[settings.groups_claim + "_verified"] = false;
}

Result<SignedOnUser> user_of_claims(const Json& claims, const SignOnSettings& settings) {
    SignedOnUser user{claimed_name(claims, settings), claim_text(claims, "sub")};
    if (user.name.empty() && !settings.user_claim.empty()) {
        return fail("the provider has sent no claim '" + settings.user_claim +
                    "': check user-claim and scopes");
    }
    // OpenID Connect Core 1.0 §5.6.2.
    if (!has_groups_claim(claims, settings) &&
        claims.value("_claim_names", Json()).contains(settings.groups_claim)) {
        return fail(
            "the user has too many groups for a token: let the provider send only those that are "
            "assigned to this client");
    }
    if (has_groups_claim(claims, settings) && lacks_verification(claims, settings.groups_claim)) {
        return fail("the provider has not verified the claim '" + settings.groups_claim +
                    "', so it grants nothing: verify it there, or use another groups-claim");
    }
    user.name = storable_entry({.user = user.name.empty() ? user.subject : user.name}).user;
    user.groups = claimed_groups(claims, settings);
    for (const SignOnGroup& group : settings.groups) {
        if (std::ranges::count(user.groups, group.name) > 0) add_group_rights(group, user);
    }
    if (stored_text_of(user.limit).size() > kSessionLimitSizeMax) {
        return fail("the groups of '" + user.name +
                    "' have too many subnets and shared networks for one session: use fewer, "
                    "larger prefixes");
    }
    return user;
}

}  // namespace leasehold
