#pragma once
// Plays the server's part of RADIUS, with OpenSSL and none of the codec's signing.

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <string_view>

#include "codec/radius/radius_message.h"

namespace leasehold {

/// With `signer`, the answer has a Message-Authenticator that is made with that secret.
inline Bytes radius_answer_to(ByteView request, RadiusMessage answer, std::string_view secret,
                              std::string_view signer) {
    constexpr std::size_t kDigestSize = 16, kHeaderSize = 20;
    if (!signer.empty()) answer.attributes.push_back({80, Bytes(kDigestSize)});
    const Bytes body = encode_attributes(answer.attributes);
    Writer out;
    out.u8(static_cast<std::uint8_t>(answer.code));
    out.u8(request[1]);
    out.u16(static_cast<std::uint16_t>(kHeaderSize + body.size()));
    out.bytes(request.subspan(4, kDigestSize));
    out.bytes(body);
    Bytes wire = out.take();
    Bytes digest(kDigestSize);
    if (!signer.empty()) {
        HMAC(EVP_md5(), signer.data(), static_cast<int>(signer.size()), wire.data(), wire.size(),
             digest.data(), nullptr);
        std::ranges::copy(digest, wire.end() - kDigestSize);
    }
    Bytes with_secret = wire;
    with_secret.insert(with_secret.end(), secret.begin(), secret.end());
    EVP_Digest(with_secret.data(), with_secret.size(), digest.data(), nullptr, EVP_md5(), nullptr);
    std::ranges::copy(digest, wire.begin() + 4);
    return wire;
}

}  // namespace leasehold
