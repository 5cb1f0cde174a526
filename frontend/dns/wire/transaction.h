#pragma once
// One request to a DNS server, and the checks that its answers must pass: id, opcode, QR, question
// and signature. The caller has the sockets and the clock.

#include <cstdint>
#include <optional>
#include <string>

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
};

class DnsTransaction {
  public:
    /// `request` is the result of encode_dns_update() or encode_dns_query(). Signs it with `key`.
    static Result<DnsTransaction> begin(Result<Bytes> request, const std::optional<TsigKey>& key,
                                        WallTime now);

    /// The octets to send. Every copy is the same, so an answer to any of them is valid.
    ByteView request() const { return wire_; }
    /// Checks a message from the server. Only a valid or deferred one affects later calls.
    DnsAnswer check(ByteView wire, WallTime now);

  private:
    DnsTransaction() = default;
    bool fits(const DnsMessage& answer) const;

    Bytes wire_;
    DnsMessage request_;
    std::optional<TsigSession> tsig_;
    bool answered_ = false;
};

}  // namespace leasehold
