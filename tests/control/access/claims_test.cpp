// The parts of single sign-on that need no key. tests/system/access has a real provider.
#include "control/sign_on/claims.h"

#include <gtest/gtest.h>

#include "control/sign_on/sign_on_queue.h"
#include "control/sign_on/signature.h"
#include "control/sign_on/url_coding.h"

namespace leasehold::test {
namespace {

class SignOn : public ::testing::Test {
  public:
    bool accepts(const Json& changes) const {
        Json claims{{"iss", settings.issuer},
                    {"aud", "leasehold"},
                    {"nonce", "n"},
                    {"sub", "1"},
                    {"iat", 1000},
                    {"exp", 1300}};
        claims.merge_patch(changes);
        return check_id_claims(claims, settings, "n", {seconds(1000).us}).has_value();
    }
    SignedOnUser user_in(const Json& groups) const {
        return user_of_claims({{"sub", "1"}, {"groups", groups}}, settings).value();
    }
    Result<ProviderFacts> discover(const Json& changes) const {
        Json metadata{{"issuer", settings.issuer},
                      {"authorization_endpoint", "https://id.example/auth?realm=a"},
                      {"token_endpoint", "https://id.example/token"},
                      {"jwks_uri", "https://id.example/keys"}};
        metadata.merge_patch(changes);
        return discover_provider(settings, [&](const ProviderRequest& request) {
            EXPECT_EQ(request.url.target, "/.well-known/openid-configuration");
            return ProviderReply{200, metadata.dump()};
        });
    }

    SignOnSettings settings{.issuer = "https://id.example/",
                            .client_id = "leasehold",
                            .groups = {{"staff", Role::ReadOnly},
                                       {"north", Role::Operator, SubnetLimit{{}, {"north"}}},
                                       {"south", Role::Operator, SubnetLimit{{}, {"south"}}},
                                       {"noc", Role::Operator}}};
};

TEST_F(SignOn, ChecksEachClaimOfTheIdToken) {
    for (const char* good : {"{}", R"({"aud": ["leasehold"]})", R"({"exp": 950.5})",
                             R"({"aud": ["other", "leasehold"], "azp": "leasehold"})"}) {
        EXPECT_TRUE(accepts(Json::parse(good))) << good;
    }
    for (const char* bad :
         {R"({"iss": "https://id.example"})", R"({"aud": null})", R"({"aud": {"a": "leasehold"}})",
          R"({"aud": ["other", "leasehold"]})", R"({"azp": "other"})", R"({"nonce": null})",
          R"({"sub": 1})", R"({"exp": null})", R"({"exp": "never"})", R"({"exp": 940})",
          R"({"iat": 1061})", R"({"nbf": 1061})"}) {
        EXPECT_FALSE(accepts(Json::parse(bad))) << bad;
    }
}

TEST_F(SignOn, GivesTheHighestRoleInTheSubnetsOfItsGroups) {
    EXPECT_EQ(user_in({"Staff", 7}).role, std::nullopt);
    EXPECT_EQ(user_in("staff").role, Role::ReadOnly);
    const SignedOnUser regional = user_in({"staff", "north", "south"});
    EXPECT_EQ(regional.role, Role::Operator);
    EXPECT_EQ(regional.limit, (SubnetLimit{{}, {"north", "south"}}));
    EXPECT_EQ(user_in({"noc", "north"}).limit, std::nullopt);
}

TEST_F(SignOn, RefusesAUserWhoseLimitsTogetherFitNoSession) {
    for (int i = 0; i < 150; ++i) {
        for (const std::size_t group : {1U, 2U}) {
            settings.groups.at(group).limit->networks.push_back(
                std::string(250, 'n') + std::to_string(group) + std::to_string(i));
        }
    }
    EXPECT_EQ(user_in("north").role, Role::Operator);
    EXPECT_FALSE(user_of_claims({{"sub", "1"}, {"groups", {"north", "south"}}}, settings));
}

TEST_F(SignOn, FindsNestedClaimsAndThoseWithDotsInTheirNames) {
    const Json claims = Json::parse(R"({"sub": "1", "email": "kim\n@example.org",
        "realm_access": {"roles": ["noc"]}, "https://example.org/groups": ["staff"]})");
    settings.groups_claim = "realm_access.roles";
    EXPECT_EQ(user_of_claims(claims, settings).value().role, Role::Operator);
    settings.groups_claim = "https://example.org/groups";
    EXPECT_EQ(user_of_claims(claims, settings).value().role, Role::ReadOnly);
    EXPECT_EQ(user_of_claims(claims, settings).value().name, "kim\\x0a@example.org");
    EXPECT_FALSE(
        user_of_claims({{"sub", "1"}, {"_claim_names", {{settings.groups_claim, "a"}}}}, settings));
    settings.user_claim = "upn";
    EXPECT_FALSE(user_of_claims(claims, settings));
}

TEST_F(SignOn, GrantsNothingForAnAddressThatIsNotVerified) {
    settings.groups_claim = "email";
    const Json bare{{"sub", "1"}, {"email", "noc"}};
    const auto with_flag = [&](const Json& flag) {
        Json claims = bare;
        claims["email_verified"] = flag;
        return claims;
    };
    for (const Json& flag : {Json(true), Json("true")})
        EXPECT_EQ(user_of_claims(with_flag(flag), settings).value().role, Role::Operator);
    for (const Json& flag : {Json(false), Json("false"), Json()})
        EXPECT_FALSE(user_of_claims(with_flag(flag), settings)) << flag;

    const auto is_admitted = [&](Json token, const Json& user_info) {
        EXPECT_TRUE(needs_user_info(token, settings));
        add_missing_claims(user_info, settings, token);
        return user_of_claims(token, settings).has_value();
    };
    EXPECT_TRUE(is_admitted(bare, with_flag(true)));
    EXPECT_FALSE(is_admitted(bare, {{"email", "another"}, {"email_verified", true}}));
    EXPECT_FALSE(is_admitted({{"sub", "1"}, {"email_verified", true}}, with_flag(false)));

    settings.groups_claim = "groups";
    EXPECT_EQ(user_of_claims(with_flag(false), settings).value().name, "1");
}

TEST_F(SignOn, RefusesMetadataThatLeadsElsewhere) {
    EXPECT_TRUE(discover(Json::object()));
    EXPECT_FALSE(discover({{"issuer", "https://other.example/"}}));
    EXPECT_FALSE(discover({{"authorization_endpoint", "javascript:alert(1)"}}));
    EXPECT_FALSE(discover({{"token_endpoint", "http://127.0.0.1/token"}}));
    EXPECT_FALSE(discover({{"jwks_uri", 7}}));
}

TEST_F(SignOn, TiesTheProvidersAnswerToTheBrowser) {
    const ProviderFacts provider =
        discover({{"authorization_response_iss_parameter_supported", true}}).value();
    const FlowSecrets secrets("cookie");
    const std::string url = authorization_url(settings, provider, "https://dhcp.example/", secrets);
    EXPECT_TRUE(url.starts_with("https://id.example/auth?realm=a&response_type=code&")) << url;
    EXPECT_EQ(url.find(secrets.verifier), std::string::npos);
    const std::string answer = "code=a%2Bb&state=" + form_value(url, "state");
    const std::string issuer = "&iss=" + percent_encoded(settings.issuer);
    EXPECT_EQ(code_of_redirect(settings, provider, answer + issuer, secrets), "a+b");
    EXPECT_FALSE(code_of_redirect(settings, provider, answer + issuer, FlowSecrets("other")));
    EXPECT_FALSE(code_of_redirect(settings, provider, answer, secrets));
    EXPECT_FALSE(code_of_redirect(settings, provider, answer + issuer + "x", secrets));
}

TEST_F(SignOn, RefusesMalformedTokensAndKeys) {
    const std::string header = to_base64url(as_bytes(R"({"alg": "RS256"})"));
    for (const std::string& token :
         {std::string(), std::string("..."), header + ".e30.", header + ".\xff.AA"}) {
        for (const char* keys :
             {"{}", R"({"keys": 1})", R"({"keys": [1, {"kty": "RSA", "n": []}]})",
              R"({"keys": [{"kty": "RSA", "keys": []}]})"}) {
            EXPECT_FALSE(verified_claims(token, Json::parse(keys))) << token << keys;
        }
    }
}

TEST_F(SignOn, ReportsAProviderAfterTwoFailuresAndUntilItIsRemoved) {
    SignOnQueue queue;
    queue.use({settings});
    MonotonicTime now{seconds(1).us};
    queue.end_check(settings, ProviderFacts{}, now);
    queue.end_check(settings, fail("away"), now);
    EXPECT_TRUE(queue.facts_of(settings).value());
    EXPECT_FALSE(queue.has_work(now));
    EXPECT_EQ(queue.trouble(), "");
    now = now + kProviderRetry;
    EXPECT_EQ(queue.due_check(now), settings);
    queue.end_check(settings, fail("away"), now);
    EXPECT_EQ(queue.trouble(), "away");
    queue.use({});
    EXPECT_EQ(queue.trouble(), "");
}

TEST_F(SignOn, QueuesOneCodeOfAnAddressWhileItsCallerWaits) {
    SignOnQueue queue;
    SignOnJob job{settings, {}, {"", "", FlowSecrets("")}, Ip::from_text("2001:db8::1").value()};
    auto first = queue.enqueue(job);
    job.address = Ip::from_text("2001:db8::2").value();
    EXPECT_EQ(queue.enqueue(job), nullptr);
    EXPECT_EQ(queue.next_job(), first);
    first.reset();
    EXPECT_EQ(queue.next_job(), nullptr);
}

}  // namespace
}  // namespace leasehold::test
