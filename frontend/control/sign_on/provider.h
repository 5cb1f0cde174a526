#pragma once
// The requests to an OpenID provider: its discovery, and the code flow with PKCE. The caller
// supplies HTTP, which may block. An error of the kind Away means that the provider gave no usable
// answer; any other is a refusal.

#include <functional>

#include "control/sign_on/claims.h"

namespace leasehold {

struct ProviderRequest {
    HttpUrl url;
    HttpHeaders headers = {};
    std::optional<std::string> form = std::nullopt;  ///< makes it a POST
};
struct ProviderReply {
    unsigned status = 0;
    std::string body;
};
using ProviderHttp = std::function<Result<ProviderReply>(const ProviderRequest&)>;

/// The parts of the provider's metadata that we use (OpenID Connect Discovery 1.0 §3).
struct ProviderFacts {
    std::string authorization_url;
    HttpUrl token_url = {}, keys_url = {};
    std::optional<HttpUrl> user_info_url = std::nullopt;
    std::vector<std::string> scopes = {};  ///< to ask for
    bool takes_secret_in_form = false;
    bool names_itself = false;  ///< its redirects have `iss` (RFC 9207)
};

/// The values that tie a log-in to one browser. They all follow from the secret in its cookie, so
/// one frontend can finish what another has begun, and strangers cause no state.
struct FlowSecrets {
    explicit FlowSecrets(const std::string& cookie);
    std::string state, nonce, verifier;
};

struct CodeGrant {
    std::string code, redirect_url;
    FlowSecrets secrets;
};

Result<ProviderFacts> discover_provider(const SignOnSettings& settings, const ProviderHttp& http);

/// Where the browser goes to log in.
std::string authorization_url(const SignOnSettings& settings, const ProviderFacts& provider,
                              const std::string& redirect_url, const FlowSecrets& secrets);
/// True if the provider has sent the browser back because it refuses the scope "groups", which the
/// settings do not ask for. Keycloak lists the scopes of all its clients in its metadata.
bool refuses_groups_scope(const SignOnSettings& settings, const ProviderFacts& provider,
                          std::string_view query, const FlowSecrets& secrets);
/// Checks the query with which the provider has sent the browser back, and returns its code.
Result<std::string> code_of_redirect(const SignOnSettings& settings, const ProviderFacts& provider,
                                     std::string_view query, const FlowSecrets& secrets);
/// Exchanges the code for an ID token, and verifies that. It fetches the provider's keys each time,
/// so a new key works at once, and a withdrawn one does not.
Result<SignedOnUser> redeem_code(const SignOnSettings& settings, const ProviderFacts& provider,
                                 const CodeGrant& grant, const ProviderHttp& http, WallTime now);

}  // namespace leasehold
