#include "control/sign_on/provider.h"

#include <algorithm>

#include "base/escape.h"
#include "base/text.h"
#include "codec/base64.h"
#include "config/process/sign_on.h"
#include "control/sign_on/signature.h"
#include "control/sign_on/url_coding.h"
#include "store/access/hashing.h"

namespace leasehold {
namespace {

constexpr std::size_t kProviderTextMax = 300;

/// RFC 6749 §4.1.2.1 and §5.2.
std::string provider_refusal(const std::string& error, const std::string& description) {
    return "the provider has refused the log-in (" +
           escaped_line(description.empty() ? error : error + ": " + description,
                        kProviderTextMax) +
           (error == "invalid_scope" ? "): set 'scopes'" : ")");
}

/// The JSON map that the provider answers with. `what` names the request for errors.
Result<Json> ask_provider(const ProviderHttp& http, ProviderRequest request, const char* what) {
    const auto away = [&](const std::string& why) {
        return fail(
            std::string("asking ") + request.url.origin() + " for " + what + " failed: " + why,
            Error::Kind::Away);
    };
    request.headers.emplace_back("Accept", "application/json");
    const auto reply = http(request);
    if (!reply) return away(reply.error().message);
    Json json = stored_json(reply->body);
    if (const std::string error = claim_text(json, "error");
        request.form && !error.empty() && reply->status < 500) {
        return fail(provider_refusal(error, claim_text(json, "error_description")) +
                    (reply->status == 401 || error.ends_with("_client")
                         ? ": check client-id, client-secret and client-authentication"
                         : ""));
    }
    if (reply->status != 200)
        return away("it answered with status " + std::to_string(reply->status));
    if (!json.is_object()) return away("its answer is not a JSON map of at most 64 KiB");
    return json;
}

bool provider_lists(const Json& metadata, const char* key, std::string_view value) {
    const Json listed = metadata.value(key, Json());
    return std::ranges::any_of(listed, [&](const Json& one) {
        return one.is_string() && one.get_ref<const std::string&>() == value;
    });
}

std::vector<std::string> usual_scopes(const Json& metadata) {
    std::vector<std::string> scopes{"openid"};
    const bool lists_scopes = metadata.contains("scopes_supported");
    for (const std::string_view scope : {"profile", "email", "groups"}) {
        // Unlike the others, "groups" is not a standard scope.
        if (lists_scopes ? provider_lists(metadata, "scopes_supported", scope) : scope != "groups")
            scopes.emplace_back(scope);
    }
    return scopes;
}

Result<HttpUrl> provider_endpoint(const Json& metadata, const std::string& key,
                                  const SignOnSettings& settings) {
    auto url = parse_provider_url(claim_text(metadata, key));
    if (url && !url->https && settings.issuer.starts_with("https:")) url = fail("expected https");
    if (url) return url;
    return fail("the provider's " + key + " is unusable: " + url.error().message,
                Error::Kind::Away);
}

ProviderRequest token_request(const SignOnSettings& settings, const ProviderFacts& provider,
                              const CodeGrant& grant) {
    ProviderRequest request{provider.token_url,
                            {{"Content-Type", "application/x-www-form-urlencoded"}}};
    FormFields form{{"grant_type", "authorization_code"},
                    {"code", grant.code},
                    {"redirect_uri", grant.redirect_url},
                    {"code_verifier", grant.secrets.verifier}};
    if (settings.client_secret.empty() || provider.takes_secret_in_form) {
        form.emplace_back("client_id", settings.client_id);
        if (!settings.client_secret.empty())
            form.emplace_back("client_secret", settings.client_secret);
    } else {
        // RFC 6749 §2.3.1: unlike in other basic authentication, both parts are encoded first.
        const std::string both =
            percent_encoded(settings.client_id) + ":" + percent_encoded(settings.client_secret);
        request.headers.emplace_back("Authorization", "Basic " + to_base64(as_bytes(both)));
    }
    request.form = form_text(form);
    return request;
}

/// Adds the claims that only UserInfo has (OpenID Connect Core 1.0 §5.3).
Result<void> add_user_info(const SignOnSettings& settings, const HttpUrl& url,
                           const std::string& access_token, const ProviderHttp& http,
                           Json& claims) {
    // It goes into a header.
    if (access_token.empty() ||
        !std::ranges::all_of(access_token, [](char c) { return c > ' ' && c < 0x7f; })) {
        return fail("the provider has sent no usable access token");
    }
    const auto info =
        ask_provider(http, {url, {{"Authorization", "Bearer " + access_token}}}, "UserInfo");
    if (!info) return std::unexpected(info.error());
    if (claim_text(*info, "sub") != claim_text(claims, "sub")) {
        return fail("the provider's UserInfo is about another user than its ID token");
    }
    add_missing_claims(*info, settings, claims);
    return {};
}

/// As add_user_info(), but the subject stands in for a missing name if the provider refuses
/// UserInfo, as AD FS does. Any other failure may be temporary, and must not rename the user.
Result<void> complete_claims(const SignOnSettings& settings, const HttpUrl& url,
                             const std::string& access_token, const ProviderHttp& http,
                             Json& claims) {
    bool is_refused = false;
    const ProviderHttp watched = [&](const ProviderRequest& request) {
        auto reply = http(request);
        is_refused = reply && (reply->status == 401 || reply->status == 403);
        return reply;
    };
    const auto added = add_user_info(settings, url, access_token, watched, claims);
    const bool has_groups = has_groups_claim(claims, settings);
    if (added || (is_refused && has_groups && settings.user_claim.empty())) return {};
    const std::string& missing = has_groups ? settings.user_claim : settings.groups_claim;
    return fail("the ID token has no " + (missing.empty() ? "name" : "claim '" + missing + "'") +
                    ", and " + added.error().message,
                added.error().kind);
}

}  // namespace

FlowSecrets::FlowSecrets(const std::string& cookie)
    : state(to_hex(secret_digest({cookie, "state"}))),
      nonce(to_hex(secret_digest({cookie, "nonce"}))),
      verifier(to_hex(secret_digest({cookie, "verifier"}))) {}

Result<ProviderFacts> discover_provider(const SignOnSettings& settings, const ProviderHttp& http) {
    std::string base = settings.issuer;
    if (base.ends_with('/')) base.pop_back();
    const std::string usual = base + "/.well-known/openid-configuration";
    const auto metadata =
        parse_provider_url(settings.metadata_url.empty() ? usual : settings.metadata_url)
            .and_then([&](const HttpUrl& url) {
                return ask_provider(http, {url}, "the metadata of 'issuer'");
            });
    if (!metadata) return std::unexpected(metadata.error());
    if (const std::string named = claim_text(*metadata, "issuer"); named != settings.issuer) {
        return fail("the provider calls itself '" + escaped_line(named, kProviderTextMax) +
                        "', but 'issuer' is '" + settings.issuer + "': they must be equal",
                    Error::Kind::Away);
    }
    ProviderFacts facts{claim_text(*metadata, "authorization_endpoint")};
    HttpUrl for_browser;
    std::vector<std::pair<std::string, HttpUrl*>> endpoints{
        {"authorization_endpoint", &for_browser},
        {"token_endpoint", &facts.token_url},
        {"jwks_uri", &facts.keys_url}};
    if (!claim_text(*metadata, "userinfo_endpoint").empty())
        endpoints.emplace_back("userinfo_endpoint", &facts.user_info_url.emplace());
    for (const auto& [key, place] : endpoints) {
        const auto url = provider_endpoint(*metadata, key, settings);
        if (!url) return std::unexpected(url.error());
        *place = *url;
    }
    facts.scopes = settings.scopes.empty() ? usual_scopes(*metadata) : settings.scopes;
    constexpr auto kMethods = "token_endpoint_auth_methods_supported";
    facts.takes_secret_in_form = settings.sends_secret_in_form.value_or(
        provider_lists(*metadata, kMethods, "client_secret_post") &&
        !provider_lists(*metadata, kMethods, "client_secret_basic"));
    facts.names_itself =
        metadata->value("authorization_response_iss_parameter_supported", Json()) == true;
    return facts;
}

std::string authorization_url(const SignOnSettings& settings, const ProviderFacts& provider,
                              const std::string& redirect_url, const FlowSecrets& secrets) {
    const bool has_query = provider.authorization_url.find('?') != std::string::npos;
    return provider.authorization_url + (has_query ? "&" : "?") +
           form_text({{"response_type", "code"},
                      {"client_id", settings.client_id},
                      {"redirect_uri", redirect_url},
                      {"scope", join(provider.scopes, " ")},
                      {"state", secrets.state},
                      {"nonce", secrets.nonce},
                      // RFC 7636 §4.2
                      {"code_challenge", to_base64url(sha256_of(secrets.verifier))},
                      {"code_challenge_method", "S256"}});
}

bool refuses_groups_scope(const SignOnSettings& settings, const ProviderFacts& provider,
                          std::string_view query, const FlowSecrets& secrets) {
    return settings.scopes.empty() && std::ranges::contains(provider.scopes, "groups") &&
           form_value(query, "state") == secrets.state &&
           form_value(query, "error") == "invalid_scope";
}

Result<std::string> code_of_redirect(const SignOnSettings& settings, const ProviderFacts& provider,
                                     std::string_view query, const FlowSecrets& secrets) {
    if (form_value(query, "state") != secrets.state) {
        return fail("this answer of the provider belongs to another log-in: try again");
    }
    const std::string issuer = form_value(query, "iss"), error = form_value(query, "error");
    if (issuer.empty() ? provider.names_itself && error.empty() : issuer != settings.issuer) {
        return fail("the browser has come back from another issuer than '" + settings.issuer + "'");
    }
    if (!error.empty())
        return fail(provider_refusal(error, form_value(query, "error_description")));
    std::string code = form_value(query, "code");
    if (code.empty()) return fail("the provider has sent no code");
    return code;
}

Result<SignedOnUser> redeem_code(const SignOnSettings& settings, const ProviderFacts& provider,
                                 const CodeGrant& grant, const ProviderHttp& http, WallTime now) {
    const auto tokens = ask_provider(http, token_request(settings, provider, grant), "an ID token");
    if (!tokens) return std::unexpected(tokens.error());
    const std::string id_token = claim_text(*tokens, "id_token");
    if (id_token.empty()) return fail("the provider has sent no ID token: allow the scope openid");
    auto claims =
        ask_provider(http, {provider.keys_url}, "its keys").and_then([&](const Json& keys) {
            return verified_claims(id_token, keys);
        });
    if (!claims) return std::unexpected(claims.error());
    if (const auto checked = check_id_claims(*claims, settings, grant.secrets.nonce, now); !checked)
        return std::unexpected(checked.error());
    if (provider.user_info_url && needs_user_info(*claims, settings)) {
        const auto completed = complete_claims(settings, *provider.user_info_url,
                                               claim_text(*tokens, "access_token"), http, *claims);
        if (!completed) return std::unexpected(completed.error());
    }
    return user_of_claims(*claims, settings);
}

}  // namespace leasehold
