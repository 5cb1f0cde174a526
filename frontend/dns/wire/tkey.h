#pragma once
// The messages by which a client and a DNS server agree on a GSS-TSIG key (RFC 3645 §3.1,
// RFC 2930 §2). Pure functions.
//
//   data = algorithm inception(4) expiration(4) mode(2) error(2) size(2) token size(2) other

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/time.h"
#include "dns/wire/encoding.h"

namespace leasehold {

inline constexpr std::string_view kGssAlgorithm = "gss-tsig";

struct TkeyOffer {
    std::string key_name;  ///< in lower case
    Bytes token;           ///< from the GSS-API
    Duration lifetime;
};

struct TkeyAnswer {
    Bytes token;
    /// How long the server will keep the key, if it says so.
    std::optional<Duration> lifetime;
};

/// Error: the token does not fit into a message.
Result<Bytes> encode_tkey_query(const TkeyOffer& offer, WallTime now, std::uint16_t id);
/// Does not check the signature, because the key for that follows from the token. An error has the
/// likely cause and the remedy.
Result<TkeyAnswer> read_tkey_answer(const DnsMessage& answer, const std::string& key_name);

}  // namespace leasehold
