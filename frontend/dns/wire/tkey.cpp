#include "dns/wire/tkey.h"

#include <algorithm>

#include "base/text.h"
#include "codec/domain_name.h"

namespace leasehold {
namespace {

/// RFC 2930 §2.5 and §2.6.
constexpr std::uint16_t kGssMode = 3, kTkeyBadKey = 17;
/// Leaves room for the rest of a message, whose size has 16 bits.
constexpr std::size_t kTokenSizeMax = 64'000;
/// Times are serial numbers (RFC 2930 §2.3), so a larger difference is negative.
constexpr std::uint32_t kSerialDistanceMax = 0x7fffffff;

constexpr auto kSetUpServer =
    "make sure that it takes GSS-TSIG, for which BIND needs tkey-gssapi-keytab";
constexpr auto kTicketAdvice =
    "make sure that server-principal is this server's, that the server's keytab has that "
    "principal's current key, and that the clocks of the server, the KDC and this frontend agree";

}  // namespace

Result<Bytes> encode_tkey_query(const TkeyOffer& offer, WallTime now, std::uint16_t id) {
    if (offer.token.size() > kTokenSizeMax) {
        return fail("the Kerberos ticket is too large for DNS: put the account into fewer groups");
    }
    Writer data;
    write_domain_name(kGssAlgorithm, data);
    data.u32(static_cast<std::uint32_t>(now.us / seconds(1).us));
    const Duration lifetime = std::min(offer.lifetime, seconds(kSerialDistanceMax));
    data.u32(static_cast<std::uint32_t>((now + lifetime).us / seconds(1).us));
    data.u16(kGssMode);
    data.u16(0);
    data.u16(static_cast<std::uint16_t>(offer.token.size()));
    data.bytes(offer.token);
    data.u16(0);
    return encode_dns_query_with({offer.key_name, kDnsTkey, DnsClass::Any, 0, data.take()}, id);
}

Result<TkeyAnswer> read_tkey_answer(const DnsMessage& answer, const std::string& key_name) {
    if (answer.code != DnsCode::NoError) {
        return fail("the DNS server answers " + dns_code_name(answer.code) + ": " + kSetUpServer +
                    ". If it does, " + kTicketAdvice);
    }
    const auto record = std::ranges::find_if(answer.answers, [&](const DnsRr& each) {
        return each.type == kDnsTkey && each.name == key_name;
    });
    if (record == answer.answers.end()) {
        return fail(std::string("the DNS server answers without a key: ") + kSetUpServer);
    }
    std::size_t offset = 0;
    const auto algorithm = read_domain_name(record->data, offset);
    Reader in(algorithm ? ByteView(record->data).subspan(offset) : ByteView());
    const std::uint32_t inception = in.u32();
    const std::uint32_t lifetime = in.u32() - inception;
    const std::uint16_t mode = in.u16();
    const std::uint16_t error = in.u16();
    TkeyAnswer read{to_bytes(in.bytes(in.u16())), std::nullopt};
    in.skip(in.u16());
    if (!algorithm || !in.ok() || in.remaining() != 0) {
        return fail("the DNS server's TKEY record is malformed: see its log");
    }
    if (error == kTkeyBadKey) {
        return fail(std::string("the DNS server rejects the ticket (BADKEY): ") + kTicketAdvice);
    }
    if (error != 0 || mode != kGssMode || lower_case(*algorithm) != kGssAlgorithm) {
        return fail("the DNS server answers with the TKEY error " + std::to_string(error) +
                    ", the mode " + std::to_string(mode) + " and the algorithm " + *algorithm +
                    ": " + kSetUpServer);
    }
    if (lifetime > 0 && lifetime <= kSerialDistanceMax) read.lifetime = seconds(lifetime);
    return read;
}

}  // namespace leasehold
