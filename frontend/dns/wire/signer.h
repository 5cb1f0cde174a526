#pragma once
// The key behind a transaction signature: a shared secret (RFC 8945), or a Kerberos session
// (RFC 3645). Thread-safe.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

enum class TsigFault : std::uint8_t {
    BadKey,    ///< the server does not know the key
    BadSig,    ///< the server finds our signature wrong
    BadTrunc,  ///< the server finds it too short
    Unsigned,  ///< the answer has no signature
    Mismatch,  ///< the answer has a wrong one
};

class TsigSigner {
  public:
    virtual ~TsigSigner() = default;

    virtual const std::string& key_name() const = 0;
    virtual std::string_view algorithm() const = 0;
    virtual Result<Bytes> mac_of(ByteView input) const = 0;
    virtual bool matches(ByteView input, ByteView mac) const = 0;
    /// True for GSS-TSIG. Its servers accept each signature only once, and some return ours instead
    /// of signing their answer.
    virtual bool is_gss() const { return false; }
    /// The likely cause and the remedy.
    virtual std::string explain(TsigFault fault) const = 0;
};

/// nullptr stands for messages without a signature.
using SharedSigner = std::shared_ptr<const TsigSigner>;

SharedSigner hmac_signer(const std::optional<TsigKey>& key);

}  // namespace leasehold
