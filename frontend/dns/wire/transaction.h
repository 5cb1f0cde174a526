#pragma once
// One request to a DNS server, and the checks that its answers must pass: id, opcode, QR, question
// and signature. The caller has the sockets and the clock.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "dns/wire/tsig.h"

namespace leasehold {

struct DnsAnswer {
    enum class Kind : std::uint8_t {
        Valid,
        Deferred,    ///< see TsigVerdict
        Rejected,    ///< the server does not accept our signature; no other answer will come
        Unverified,  ///< it fits the request, but its signature is missing or wrong
        Stray,       ///< it is malformed, or answers another request
    };
    Kind kind = Kind::Stray;
    DnsMessage message = {};
    std::string error = {};  ///< unless Valid or Deferred: the cause and the remedy
    bool is_echo = false;    ///< see TsigVerdict::Kind::Echoed; it counts as Valid
};

class DnsTransaction {
  public:
    /// `request` is the result of encode_dns_update() or encode_dns_query(). Signs it, unless
    /// `signer` is nullptr.
    static Result<DnsTransaction> begin(Result<Bytes> request, SharedSigner signer, WallTime now);

    /// The octets to send.
    ByteView request() const { return wire_; }
    /// Call it before sending request() again, since a server may accept a signature only once. An
    /// answer to any of the copies is valid.
    void prepare_copy(WallTime now);
    /// Checks a message from the server. Only a valid or deferred one affects later calls.
    DnsAnswer check(ByteView wire, WallTime now);

  private:
    DnsTransaction() = default;
    bool fits(const DnsMessage& answer) const;
    Result<void> sign(WallTime now);
    TsigVerdict verify(ByteView wire, const DnsMessage& message, WallTime now);

    SharedSigner signer_;
    Bytes unsigned_, wire_;
    DnsMessage request_;
    std::vector<TsigSession> sessions_;  ///< one for each signature that was made
    bool answered_ = false;
};

}  // namespace leasehold
