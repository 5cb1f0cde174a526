// Single sign-on takes any answer from a provider, and admits only the subject of a valid ID token.
//
//   input = lines: the redirect's query, the metadata, the token endpoint's answer, the keys,
//           UserInfo, and the claims of an ID token
//
// A missing or empty line stands for a valid answer, so that the fuzzer gets past the signature.

#include <algorithm>

#include "base/check.h"
#include "base/text.h"
#include "control/sign_on/provider.h"
#include "control/sign_on/signature.h"
#include "tests/control/access/token_signer.h"

namespace leasehold {
namespace {

enum class AnswerLine : std::uint8_t { Query, Metadata, Tokens, Keys, UserInfo, Claims };

constexpr auto kIssuer = "https://id.example";
constexpr auto kMetadata = R"({"issuer": "https://id.example",
    "authorization_endpoint": "https://id.example/auth", "jwks_uri": "https://id.example/keys",
    "token_endpoint": "https://id.example/token", "userinfo_endpoint": "https://id.example/user"})";

void sign_on_with(const std::vector<std::string_view>& lines) {
    static const test::TokenSigner kSigner;
    const auto line = [&](AnswerLine which, const std::string& usual) {
        const auto place = static_cast<std::size_t>(which);
        return place < lines.size() && !lines[place].empty() ? std::string(lines[place]) : usual;
    };
    const SignOnSettings settings{
        .issuer = kIssuer, .client_id = "leasehold", .groups = {{"noc", Role::Operator}}};
    const FlowSecrets secrets("cookie");
    Json claims{{"iss", kIssuer}, {"aud", "leasehold"}, {"nonce", secrets.nonce},
                {"sub", "17"},    {"iat", 1000},        {"exp", 1300}};
    claims.merge_patch(stored_json(line(AnswerLine::Claims, "{}")));

    const auto provider = discover_provider(settings, [&](const ProviderRequest&) {
        return ProviderReply{200, line(AnswerLine::Metadata, kMetadata)};
    });
    if (!provider) return;
    check(provider->token_url.https && provider->keys_url.https, "secrets travel encrypted");
    const std::string query = line(AnswerLine::Query, "code=a") + "&state=" + secrets.state;
    const auto code = code_of_redirect(settings, *provider, query, secrets);
    if (!code) return;

    const Json tokens{{"id_token", kSigner.token_of(claims)}, {"access_token", "secret"}};
    const std::vector<std::string> bodies{line(AnswerLine::Tokens, tokens.dump()),
                                          line(AnswerLine::Keys, kSigner.keys().dump()),
                                          line(AnswerLine::UserInfo, R"({"sub": "17"})")};
    std::size_t asked = 0;
    const auto user =
        redeem_code(settings, *provider, {*code, "https://dhcp.example/", secrets},
                    [&](const ProviderRequest&) { return ProviderReply{200, bodies.at(asked++)}; },
                    {seconds(1000).us});
    if (!user) return;
    check(user->subject == claim_text(claims, "sub") && claim_text(claims, "iss") == kIssuer,
          "the user is the subject of the issuer's token");
    check(user->role.has_value() == (std::ranges::count(user->groups, "noc") > 0),
          "only the configured group gives a role");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(  // NOLINT(readability-identifier-naming)
    const std::uint8_t* data, std::size_t size) {
    const std::string text = to_string({data, size});
    sign_on_with(split(text, '\n'));
    return 0;
}

}  // namespace leasehold
