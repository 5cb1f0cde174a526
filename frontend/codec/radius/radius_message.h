#pragma once
// Writes RADIUS requests, and reads and verifies their answers (RFC 2865 §3, RFC 2866 §3). Pure.
//
//   message   = code(1) identifier(1) length(2) authenticator(16) attribute...
//   attribute = type(1) length(1) value(0..253); both lengths count their headers too

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/ip.h"
#include "base/result.h"

namespace leasehold {

enum class RadiusCode : std::uint8_t {
    AccessRequest = 1,
    AccessAccept = 2,
    AccessReject = 3,
    AccountingRequest = 4,
    AccountingResponse = 5,
    AccessChallenge = 11,
};

/// The attributes that the frontend itself writes or reads.
namespace radius {
inline constexpr std::uint8_t kUserName = 1, kUserPassword = 2, kChapPassword = 3,
                              kNasIpAddress = 4, kNasPort = 5, kFramedIpAddress = 8,
                              kReplyMessage = 18, kClass = 25, kVendorSpecific = 26,
                              kSessionTimeout = 27, kCallingStationId = 31, kAcctStatusType = 40,
                              kAcctDelayTime = 41, kAcctSessionId = 44, kAcctSessionTime = 46,
                              kMessageAuthenticator = 80, kFramedPool = 88, kNasIpv6Address = 95,
                              kDelegatedIpv6Prefix = 123, kFramedIpv6Address = 168;
}  // namespace radius

inline constexpr std::size_t kRadiusMessageSizeMax = 4096, kRadiusValueSizeMax = 253,
                             kRadiusPasswordSizeMax = 128;
/// For the attributes of a request. The rest is for the header, and for what each try adds.
inline constexpr std::size_t kRadiusAttributesSizeMax = 3968;

struct RadiusAttribute {
    std::uint8_t type = 0;
    Bytes value;
    bool operator==(const RadiusAttribute&) const = default;
};
using RadiusAttributes = std::vector<RadiusAttribute>;

struct RadiusMessage {
    RadiusCode code = RadiusCode::AccessRequest;
    RadiusAttributes attributes = {};
    bool operator==(const RadiusMessage&) const = default;
};

/// The value of the first attribute of this type, or nullptr.
const Bytes* find_attribute(const RadiusAttributes& attributes, std::uint8_t type);
Bytes radius_number(std::uint32_t number);
/// RFC 8044 §3.10: reserved(1) length(1) prefix(0..16).
Bytes radius_prefix(const Prefix& prefix);
std::optional<Prefix> read_radius_prefix(ByteView value);

/// No value may be longer than kRadiusValueSizeMax.
Bytes encode_attributes(const RadiusAttributes& attributes);
std::optional<RadiusAttributes> decode_attributes(ByteView wire);

/// False if OpenSSL refuses MD5, as in FIPS mode. The functions below need it.
bool can_sign_radius();

using RadiusNonce = std::array<std::uint8_t, 16>;
/// Hides User-Password, and puts a Message-Authenticator first. `nonce` must be unpredictable; an
/// Accounting-Request does not use it.
Bytes encode_radius_request(const RadiusMessage& request, std::uint8_t identifier,
                            const RadiusNonce& nonce, std::string_view secret);

enum class RadiusFault : std::uint8_t {
    Malformed,
    Forged,    ///< an authenticator is wrong, as it also is in an answer to an earlier request
    Unsigned,  ///< it lacks the required Message-Authenticator
};
/// `request` is what was sent under the answer's identifier. An Accounting-Response needs no
/// Message-Authenticator: servers send none, and it has no content that the frontend uses.
std::expected<RadiusMessage, RadiusFault> read_radius_answer(ByteView answer, ByteView request,
                                                             std::string_view secret,
                                                             bool requires_message_authenticator);

}  // namespace leasehold
