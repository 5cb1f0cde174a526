#pragma once
// Signs ID tokens with a new ES256 key, as an OpenID provider does.

#include <jansson.h>
extern "C" {
#include <jose/jose.h>
}

#include <memory>
#include <string>

#include "base/check.h"
#include "control/envelope.h"
#include "control/sign_on/url_coding.h"

namespace leasehold::test {

class TokenSigner {
  public:
    TokenSigner() { check(jose_jwk_gen(nullptr, key_.get()), "José makes a key"); }

    /// The public key, as a JWK Set.
    Json keys() const {
        const Owned key(json_deep_copy(key_.get()), json_delete);
        check(jose_jwk_pub(nullptr, key.get()), "the key has a public part");
        return {{"keys", Json::array({parsed(key)})}};
    }

    std::string token_of(const Json& claims) const {
        const std::string payload = to_base64url(as_bytes(to_text(claims)));
        const Owned token = owned({{"payload", payload}});
        check(jose_jws_sig(nullptr, token.get(), nullptr, key_.get()), "José signs the token");
        const Json parts = parsed(token);
        return parts.value("protected", "") + "." + payload + "." + parts.value("signature", "");
    }

  private:
    using Owned = std::unique_ptr<json_t, void (*)(json_t*)>;

    static Owned owned(const Json& json) {
        return {json_loads(json.dump().c_str(), 0, nullptr), json_delete};
    }
    static Json parsed(const Owned& json) {
        std::string text(json_dumpb(json.get(), nullptr, 0, 0), ' ');
        json_dumpb(json.get(), text.data(), text.size(), 0);
        return Json::parse(text);
    }

    const Owned key_ = owned({{"alg", "ES256"}});
};

}  // namespace leasehold::test
