// The requests to an OpenID provider, for habits that the real one in tests/system/access lacks.
#include "control/sign_on/provider.h"

#include <gtest/gtest.h>

#include <map>

#include "codec/base64.h"
#include "control/sign_on/url_coding.h"
#include "tests/control/access/token_signer.h"

namespace leasehold::test {
namespace {

class ProviderRequests : public ::testing::Test {
  public:
    Result<SignedOnUser> sign_on() {
        const Json tokens{{"id_token", signer.token_of(claims)}, {"access_token", "secret"}};
        const std::map<std::string, ProviderReply> replies{
            {metadata_target, {200, metadata.dump()}},
            {"/token", {200, tokens.dump()}},
            {"/keys", {200, signer.keys().dump()}},
            {"/user", user_info}};
        const ProviderHttp http = [&](const ProviderRequest& request) {
            if (request.form) token_request = request;
            const auto found = replies.find(request.url.target);
            return found == replies.end() ? ProviderReply{404, ""} : found->second;
        };
        return discover_provider(settings, http).and_then([&](const ProviderFacts& provider) {
            return redeem_code(settings, provider, grant, http, {seconds(1000).us});
        });
    }

    /// Where the token request has the client's secret: "basic", "post", both, or neither.
    std::string place_of_secret() {
        EXPECT_TRUE(sign_on());
        const std::string basic = "Basic " + to_base64(as_bytes("leasehold:a%3Ab"));
        std::string place;
        for (const auto& [name, value] : token_request.headers) {
            if (name == "Authorization" && value == basic) place = "basic";
        }
        if (form_value(token_request.form.value(), "client_secret") == "a:b") place += "post";
        return place;
    }

    const TokenSigner signer;
    const CodeGrant grant{"code", "https://dhcp.example/", FlowSecrets("cookie")};
    SignOnSettings settings{.issuer = "https://id.example",
                            .client_id = "leasehold",
                            .client_secret = "a:b",
                            .groups = {{"noc", Role::Admin}}};
    std::string metadata_target = "/.well-known/openid-configuration";
    Json metadata{{"issuer", settings.issuer},
                  {"authorization_endpoint", "https://id.example/auth"},
                  {"token_endpoint", "https://id.example/token"},
                  {"userinfo_endpoint", "https://id.example/user"},
                  {"jwks_uri", "https://id.example/keys"}};
    Json claims{{"iss", settings.issuer},
                {"aud", "leasehold"},
                {"nonce", grant.secrets.nonce},
                {"sub", "17"},
                {"iat", 1000},
                {"exp", 1300},
                {"groups", {"noc"}}};
    ProviderReply user_info{200, R"({"sub": "17", "email": "kim@example.org", "groups": []})"};
    ProviderRequest token_request;
};

TEST_F(ProviderRequests, TakeFromUserInfoOnlyWhatTheIdTokenLacks) {
    const SignedOnUser user = sign_on().value();
    EXPECT_EQ(user.name, "kim@example.org");
    EXPECT_EQ(user.role, Role::Admin);
}

TEST_F(ProviderRequests, CompleteNestedAndNullClaimsButNotTheGroupsOfTheIdToken) {
    settings.groups_claim = "site.groups";
    user_info.body = R"({"sub": "17", "site": {"groups": {"noc": {}}}})";
    for (const char* lacking : {"null", R"({"tenant": "a"})", R"({"groups": null})"}) {
        claims["site"] = Json::parse(lacking);
        EXPECT_EQ(sign_on().value().role, Role::Admin) << lacking;
    }
    claims["site"] = Json::parse(R"({"groups": {"guests": {}}})");
    EXPECT_EQ(sign_on().value().role, std::nullopt);
    user_info.body = R"({"sub": "17", "site.groups": ["noc"]})";
    EXPECT_EQ(sign_on().value().role, std::nullopt);
}

TEST_F(ProviderRequests, NameAUserByItsSubjectOnlyIfUserInfoIsRefused) {
    const auto error = [&] {
        const auto user = sign_on();
        return user ? "none" : user.error().message;
    };
    for (const ProviderReply& useless :
         {ProviderReply{503, ""}, ProviderReply{200, R"({"sub": "18", "email": "lee@example"})"}}) {
        user_info = useless;
        EXPECT_TRUE(error().starts_with("the ID token has no name, and")) << error();
    }
    user_info = {401, ""};
    EXPECT_EQ(sign_on().value().name, "17");
    settings.user_claim = "email";
    EXPECT_TRUE(error().starts_with("the ID token has no claim 'email', and")) << error();
    settings.user_claim.clear();
    claims.erase("groups");
    EXPECT_TRUE(error().starts_with("the ID token has no claim 'groups', and")) << error();
}

TEST_F(ProviderRequests, FindTheMetadataAtTheConfiguredUrl) {
    metadata_target = "/metadata?appid=leasehold";
    EXPECT_FALSE(sign_on());
    settings.metadata_url = settings.issuer + metadata_target;
    EXPECT_TRUE(sign_on());
    metadata["issuer"] = "https://other.example";
    EXPECT_FALSE(sign_on());
}

TEST_F(ProviderRequests, SendTheSecretAsConfiguredOrElseAsTheProviderLists) {
    EXPECT_EQ(place_of_secret(), "basic");
    metadata["token_endpoint_auth_methods_supported"] = {"client_secret_post"};
    EXPECT_EQ(place_of_secret(), "post");
    settings.sends_secret_in_form = false;
    EXPECT_EQ(place_of_secret(), "basic");
    metadata.erase("token_endpoint_auth_methods_supported");
    settings.sends_secret_in_form = true;
    EXPECT_EQ(place_of_secret(), "post");
    settings.client_secret.clear();
    EXPECT_EQ(place_of_secret(), "");
    EXPECT_EQ(form_value(token_request.form.value(), "client_id"), "leasehold");
}

}  // namespace
}  // namespace leasehold::test
