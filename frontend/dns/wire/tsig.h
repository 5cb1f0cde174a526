#pragma once
// Transaction signatures (RFC 8945) for a client. ldns cannot do this for us: it lacks SHA-224,
// SHA-384, truncated MACs and GSS-TSIG.
//
//   data = algorithm time(6) fudge(2) size(2) mac original-id(2) error(2) size(2) other

#include <cstdint>
#include <string>

#include "dns/wire/encoding.h"
#include "dns/wire/signer.h"

namespace leasehold {

struct TsigVerdict {
    enum class Kind : std::uint8_t {
        Verified,  ///< this message, and all deferred ones before it
        Echoed,    ///< it has our own signature, and reports that nothing was changed
        Deferred,  ///< an unsigned message inside a transfer, which the next signature covers
        Rejected,  ///< the server reports that our signature is unacceptable
        Invalid,   ///< the signature is missing or wrong, so the message may be forged
    };
    Kind kind = Kind::Verified;
    std::string error = {};  ///< for Rejected and Invalid: the cause and the remedy
};

/// Signs one request, and verifies its answers in order. It can also verify the answer to an
/// unsigned request, such as the last one of a key's negotiation.
class TsigSession {
  public:
    /// `signer` is not nullptr.
    explicit TsigSession(SharedSigner signer) : signer_(std::move(signer)) {}

    /// Returns the encoded request with a TSIG record. Error: the key cannot be used.
    Result<Bytes> sign(ByteView request, WallTime now);
    /// `message` is the decoded `wire`. An invalid message leaves the session unchanged.
    TsigVerdict verify(ByteView wire, const DnsMessage& message, WallTime now);

  private:
    TsigVerdict take_unsigned(ByteView wire, const DnsMessage& message);
    TsigVerdict take_echo(const DnsMessage& message) const;

    SharedSigner signer_;
    Bytes last_mac_;  ///< the request's, then that of the last verified message
    bool answered_ = false, is_empty_update_ = false;
    Bytes deferred_;  ///< the unsigned messages since then
    unsigned deferred_count_ = 0;
};

}  // namespace leasehold
