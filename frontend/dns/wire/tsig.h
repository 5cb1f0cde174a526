#pragma once
// Transaction signatures (RFC 8945) for a client. ldns cannot do this for us: it lacks SHA-224,
// SHA-384 and truncated MACs.
//
//   data = algorithm time(6) fudge(2) size(2) mac original-id(2) error(2) size(2) other

#include <cstdint>
#include <string>

#include "dns/wire/encoding.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

struct TsigVerdict {
    enum class Kind : std::uint8_t {
        Verified,  ///< this message, and all deferred ones before it
        Deferred,  ///< an unsigned message inside a transfer, which the next signature covers
        Rejected,  ///< the server reports that our signature is unacceptable
        Invalid,   ///< the signature is missing or wrong, so the message may be forged
    };
    Kind kind = Kind::Verified;
    std::string error = {};  ///< for Rejected and Invalid: the cause and the remedy
};

/// Signs one request, and verifies its answers in order.
class TsigSession {
  public:
    explicit TsigSession(TsigKey key) : key_(std::move(key)) {}

    /// Returns the encoded request with a TSIG record. Error: the key cannot be used.
    Result<Bytes> sign(ByteView request, WallTime now);
    /// `message` is the decoded `wire`. An invalid message leaves the session unchanged.
    TsigVerdict verify(ByteView wire, const DnsMessage& message, WallTime now);

  private:
    TsigVerdict take_unsigned(ByteView wire, const DnsMessage& message);

    TsigKey key_;
    std::size_t mac_size_ = 0;  ///< ours; the server's MAC must not be shorter
    Bytes last_mac_;            ///< the request's, then that of the last verified message
    bool answered_ = false;
    Bytes deferred_;  ///< the unsigned messages since then
    unsigned deferred_count_ = 0;
};

}  // namespace leasehold
