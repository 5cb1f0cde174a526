#include "dns/wire/signer.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <utility>

namespace leasehold {
namespace {

struct HmacAlgorithm {
    std::string_view name;
    const EVP_MD* (*digest)();
};
/// In the order of TsigAlgorithm.
constexpr HmacAlgorithm kHmacAlgorithms[] = {
    {"hmac-md5.sig-alg.reg.int", EVP_md5}, {"hmac-sha1", EVP_sha1},
    {"hmac-sha224", EVP_sha224},           {"hmac-sha256", EVP_sha256},
    {"hmac-sha384", EVP_sha384},           {"hmac-sha512", EVP_sha512}};

class HmacSigner final : public TsigSigner {
  public:
    explicit HmacSigner(TsigKey key) : key_(std::move(key)) {}

    const std::string& key_name() const override { return key_.name; }
    std::string_view algorithm() const override { return row().name; }

    Result<Bytes> mac_of(ByteView input) const override {
        Bytes mac = whole_mac_of(input);
        if (mac.empty()) return fail("it needs a secret, and an algorithm that OpenSSL allows");
        mac.resize(truncated(mac.size()));
        return mac;
    }

    /// The server's MAC must not be shorter than ours.
    bool matches(ByteView input, ByteView mac) const override {
        const Bytes right = whole_mac_of(input);
        return !mac.empty() && mac.size() >= truncated(right.size()) &&
               mac.size() <= right.size() &&
               CRYPTO_memcmp(right.data(), mac.data(), mac.size()) == 0;
    }

    std::string explain(TsigFault fault) const override {
        const std::string named = "the key '" + key_.name + "'";
        switch (fault) {
            case TsigFault::BadKey:
                return "it does not accept " + named + " with the algorithm " +
                       std::string(algorithm()) +
                       ". Give it a key with this name and algorithm, or correct tsig-keys";
            case TsigFault::BadSig:
                return "it has another secret for " + named +
                       ". Copy the server's secret into tsig-keys";
            case TsigFault::BadTrunc:
                return "it wants a longer signature from " + named +
                       ". Raise or remove digest-bits";
            case TsigFault::Unsigned:
                return "make sure that the server has the zone and " + named +
                       ", and that no proxy removes signatures";
            case TsigFault::Mismatch:
                break;
        }
        return "compare its secret, algorithm and digest-bits with the server's";
    }

  private:
    const HmacAlgorithm& row() const {
        return kHmacAlgorithms[static_cast<std::size_t>(key_.algorithm)];
    }

    std::size_t truncated(std::size_t size) const {
        if (key_.digest_bits == 0) return size;
        return std::min<std::size_t>(size, (key_.digest_bits + 7) / 8);
    }

    /// Empty if OpenSSL refuses the algorithm, as it does MD5 in FIPS mode.
    Bytes whole_mac_of(ByteView input) const {
        Bytes mac(EVP_MAX_MD_SIZE);
        unsigned size = 0;
        const bool done =
            HMAC(row().digest(), key_.secret.data(), static_cast<int>(key_.secret.size()),
                 input.data(), input.size(), mac.data(), &size) != nullptr;
        mac.resize(done ? size : 0);
        return mac;
    }

    const TsigKey key_;
};

}  // namespace

SharedSigner hmac_signer(const std::optional<TsigKey>& key) {
    return key ? std::make_shared<const HmacSigner>(*key) : nullptr;
}

}  // namespace leasehold
