#include "dns/wire/tsig.h"

#include <algorithm>
#include <cstdlib>

#include "base/text.h"
#include "codec/domain_name.h"

namespace leasehold {
namespace {

/// RFC 2136 §2.2.
constexpr std::size_t kChangeCountOffset = 8;
constexpr std::uint16_t kFudgeSeconds = 300;
constexpr std::uint16_t kBadSig = 16, kBadKey = 17, kBadTime = 18, kBadTrunc = 22;
/// RFC 8945 §5.3.1.
constexpr unsigned kDeferredMax = 99;

struct TsigFields {
    std::int64_t time = 0;
    std::uint16_t fudge = kFudgeSeconds;
    ByteView mac = {};
    std::uint16_t original_id = 0, error = 0;
    ByteView other = {};
};

void write_sized(ByteView data, Writer& out) {
    out.u16(static_cast<std::uint16_t>(data.size()));
    out.bytes(data);
}

void write_timers(const TsigFields& fields, Writer& out) {
    out.u64(static_cast<std::uint64_t>(fields.time) << 16U | fields.fudge);
}

/// RFC 8945 §4.3.3.
void write_variables(const TsigSigner& key, const TsigFields& fields, Writer& out) {
    write_domain_name(lower_case(key.key_name()), out);
    out.u16(static_cast<std::uint16_t>(DnsClass::Any));
    out.u32(0);
    write_domain_name(key.algorithm(), out);
    write_timers(fields, out);
    out.u16(fields.error);
    write_sized(fields.other, out);
}

/// Copies a message, with another id and with `change` added to its count of additional records.
void write_adjusted(ByteView message, std::uint16_t id, int change, Writer& out) {
    Reader in(message);
    in.skip(2);
    out.u16(id);
    out.bytes(in.bytes(kDnsHeaderSize - 4));
    out.u16(static_cast<std::uint16_t>(in.u16() + change));
    out.bytes(in.rest());
}

/// Returns nothing if the record is malformed, or is for another key or algorithm.
std::optional<TsigFields> read_tsig(const DnsRr& record, const TsigSigner& key) {
    std::size_t offset = 0;
    const auto algorithm = read_domain_name(record.data, offset);
    if (!algorithm || lower_case(*algorithm) != key.algorithm() ||
        record.name != lower_case(key.key_name()) || record.rr_class != DnsClass::Any ||
        record.ttl != 0) {
        return std::nullopt;
    }
    Reader in(ByteView(record.data).subspan(offset));
    const std::uint64_t timers = in.u64();
    TsigFields fields{static_cast<std::int64_t>(timers >> 16U), static_cast<std::uint16_t>(timers)};
    fields.mac = in.bytes(in.u16());
    fields.original_id = in.u16();
    fields.error = in.u16();
    fields.other = in.bytes(in.u16());
    return in.ok() && in.remaining() == 0 ? std::optional(fields) : std::nullopt;
}

std::string clock_advice(std::int64_t difference) {
    return "the server's clock is " + std::to_string(std::abs(difference)) + " s " +
           (difference > 0 ? "ahead of" : "behind") + " this frontend's: synchronize both with NTP";
}

std::string rejection_text(const TsigFields& fields, const TsigSigner& key, std::int64_t now) {
    switch (fields.error) {
        case kBadKey:
            return "the server answers BADKEY: " + key.explain(TsigFault::BadKey);
        case kBadSig:
            return "the server answers BADSIG: " + key.explain(TsigFault::BadSig);
        case kBadTime: {
            Reader in(fields.other);
            const std::int64_t high = in.u16(), theirs = high << 32U | in.u32();
            return "the server answers BADTIME: " +
                   (in.ok() ? clock_advice(theirs - now)
                            : "synchronize its clock and this frontend's with NTP");
        }
        case kBadTrunc:
            return "the server answers BADTRUNC: " + key.explain(TsigFault::BadTrunc);
        default:
            return "the server rejects the key '" + key.key_name() + "' with the TSIG error " +
                   std::to_string(fields.error) + ": see its log";
    }
}

}  // namespace

Result<Bytes> TsigSession::sign(ByteView request, WallTime now) {
    const TsigFields fields{.time = now.us / seconds(1).us, .original_id = Reader(request).u16()};
    Writer input, data, out;
    input.bytes(request);
    write_variables(*signer_, fields, input);
    write_adjusted(request, fields.original_id, +1, out);
    auto mac = signer_->mac_of(input.view());
    if (!write_domain_name(signer_->key_name(), out)) mac = fail("it needs a domain name");
    if (!mac) {
        return fail("cannot sign with the key '" + signer_->key_name() +
                    "': " + mac.error().message);
    }
    last_mac_ = *std::move(mac);
    is_empty_update_ = Reader(request.subspan(kChangeCountOffset)).u16() == 0;
    write_domain_name(signer_->algorithm(), data);
    write_timers(fields, data);
    write_sized(last_mac_, data);
    data.u16(fields.original_id);
    data.u32(0);  // no error, and no other data
    out.u16(static_cast<std::uint16_t>(kDnsTsig));
    out.u16(static_cast<std::uint16_t>(DnsClass::Any));
    out.u32(0);
    write_sized(data.view(), out);
    return out.take();
}

TsigVerdict TsigSession::take_unsigned(ByteView wire, const DnsMessage& message) {
    if (!answered_ || deferred_count_ == kDeferredMax) {
        return {TsigVerdict::Kind::Invalid,
                "the answer (" + dns_code_name(message.code) +
                    ") is not signed: " + signer_->explain(TsigFault::Unsigned)};
    }
    ++deferred_count_;
    deferred_.insert(deferred_.end(), wire.begin(), wire.end());
    return {TsigVerdict::Kind::Deferred};
}

/// Windows and newer releases of Samba refuse an update by returning it with our signature. Only
/// somebody who has seen the request can do that, but it does not prove that a record was changed.
TsigVerdict TsigSession::take_echo(const DnsMessage& message) const {
    if (message.code != DnsCode::NoError || is_empty_update_) return {TsigVerdict::Kind::Echoed};
    return {TsigVerdict::Kind::Invalid,
            "the server confirms the update without signing its answer, as Windows does if a zone "
            "also takes nonsecure updates: set the zone to 'Secure only', or remove it from the "
            "'domain-names' of GSS-TSIG"};
}

TsigVerdict TsigSession::verify(ByteView wire, const DnsMessage& message, WallTime now) {
    using Kind = TsigVerdict::Kind;
    if (!message.tsig) return take_unsigned(wire, message);
    const auto wrong = [&] {
        return TsigVerdict{Kind::Invalid, "the answer's signature does not match the key '" +
                                              signer_->key_name() +
                                              "': " + signer_->explain(TsigFault::Mismatch)};
    };
    const auto fields = read_tsig(*message.tsig, *signer_);
    if (!fields) return wrong();
    if (signer_->is_gss() && message.opcode == DnsOpcode::Update && fields->error == 0 &&
        !last_mac_.empty() && std::ranges::equal(fields->mac, last_mac_)) {
        return take_echo(message);
    }
    const std::int64_t time = now.us / seconds(1).us;
    Writer input;
    if (!last_mac_.empty()) write_sized(last_mac_, input);
    input.bytes(deferred_);
    write_adjusted(wire.first(message.tsig_offset), fields->original_id, -1, input);
    if (answered_) {
        write_timers(*fields, input);
    } else {
        write_variables(*signer_, *fields, input);
    }
    // Samba 4.17 leaves out the size of the request's MAC, which RFC 8945 §4.3.1 requires.
    const bool may_lack_size = signer_->is_gss() && !last_mac_.empty();
    const bool matches = signer_->matches(input.view(), fields->mac) ||
                         (may_lack_size && signer_->matches(input.view().subspan(2), fields->mac));
    if (fields->error != 0) {
        // A server cannot sign these two errors (RFC 8945 §5.3.2).
        const bool is_unsigned_error = (fields->error == kBadKey || fields->error == kBadSig) &&
                                       fields->mac.empty() && message.code == DnsCode::NotAuth;
        return {matches || is_unsigned_error ? Kind::Rejected : Kind::Invalid,
                rejection_text(*fields, *signer_, time)};
    }
    if (!matches) return wrong();
    if (std::abs(fields->time - time) > fields->fudge) {
        return {Kind::Invalid,
                "the answer's signature is out of date: " + clock_advice(fields->time - time)};
    }
    last_mac_ = to_bytes(fields->mac);
    answered_ = true;
    deferred_.clear();
    deferred_count_ = 0;
    return {Kind::Verified};
}

}  // namespace leasehold
