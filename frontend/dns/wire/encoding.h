#pragma once
// Converts between DNS messages and their octets (RFC 1035 §4.1, RFC 2136 §2). Pure functions.
//
//   message  = id(2) flags(2) count(2)*4 question* record* record* record*
//   question = name type(2) class(2)
//   record   = name type(2) class(2) ttl(4) length(2) data

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "dns/message.h"

namespace leasehold {

inline constexpr DnsType kDnsSoa{6}, kDnsTkey{249}, kDnsTsig{250}, kDnsAxfr{252};
inline constexpr std::size_t kDnsHeaderSize = 12;

enum class DnsOpcode : std::uint8_t { Query = 0, Update = 5 };

/// The parts of a message that a client needs. Names are in lower case, also in a PTR's data.
struct DnsMessage {
    std::uint16_t id = 0;
    DnsOpcode opcode = DnsOpcode::Query;
    bool is_answer = false, authoritative = false, truncated = false;
    DnsCode code = DnsCode::NoError;
    std::vector<DnsRr> questions = {};  ///< in an update: the zone
    std::vector<DnsRr> answers = {};    ///< in an update: the prerequisites
    std::optional<DnsRr> tsig = {};
    std::size_t tsig_offset = 0;  ///< where that record starts
};

/// Error: a name is not a domain name.
Result<Bytes> encode_dns_update(const DnsUpdate& update, std::uint16_t id);
/// A query without recursion. Error: the name is not a domain name.
Result<Bytes> encode_dns_query(const std::string& name, DnsType type, std::uint16_t id);
/// A query for the record's name, type and class, which has the record as an additional one.
Result<Bytes> encode_dns_query_with(const DnsRr& record, std::uint16_t id);
/// Returns nothing for a malformed message. A truncated one may end anywhere after its questions.
std::optional<DnsMessage> decode_dns_message(ByteView wire);

/// "REFUSED"
std::string dns_code_name(DnsCode code);

}  // namespace leasehold
