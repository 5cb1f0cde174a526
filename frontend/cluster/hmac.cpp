#include "cluster/hmac.h"

#include <openssl/core_names.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/params.h>

#include "base/check.h"

namespace leasehold {

Hmac::Hmac(ByteView key)
    : context_(nullptr, [](void* own) { EVP_MAC_CTX_free(static_cast<EVP_MAC_CTX*>(own)); }) {
    const std::unique_ptr<EVP_MAC, decltype(&EVP_MAC_free)> hmac(
        EVP_MAC_fetch(nullptr, "HMAC", nullptr), EVP_MAC_free);
    check(hmac != nullptr, "OpenSSL has HMAC");
    EVP_MAC_CTX* const context = EVP_MAC_CTX_new(hmac.get());
    context_.reset(context);
    std::array<char, 7> digest{"SHA256"};
    const std::array<OSSL_PARAM, 2> parameters{
        OSSL_PARAM_construct_utf8_string(OSSL_MAC_PARAM_DIGEST, digest.data(), 0),
        OSSL_PARAM_construct_end()};
    check(
        context != nullptr && EVP_MAC_init(context, key.data(), key.size(), parameters.data()) == 1,
        "OpenSSL takes the key");
}

Hmac::Digest Hmac::of(std::initializer_list<ByteView> parts) {
    auto* const context = static_cast<EVP_MAC_CTX*>(context_.get());
    // Without a key, OpenSSL uses the one that it has.
    bool works = EVP_MAC_init(context, nullptr, 0, nullptr) == 1;
    for (const ByteView part : parts)
        works = works && EVP_MAC_update(context, part.data(), part.size()) == 1;
    Digest out{};
    std::size_t size = 0;
    check(works && EVP_MAC_final(context, out.data(), &size, out.size()) == 1 && size == kSize,
          "OpenSSL computes HMAC-SHA256");
    return out;
}

bool Hmac::verifies(std::initializer_list<ByteView> parts, ByteView digest) {
    return digest.size() == kSize && CRYPTO_memcmp(of(parts).data(), digest.data(), kSize) == 0;
}

}  // namespace leasehold
