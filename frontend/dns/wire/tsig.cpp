#include "dns/wire/tsig.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <cstdlib>

#include "base/text.h"
#include "codec/domain_name.h"

namespace leasehold {
namespace {

struct HmacAlgorithm {
    std::string_view name;
    const EVP_MD* (*digest)();
};
/// In the order of TsigAlgorithm.
constexpr HmacAlgorithm kHmacAlgorithms[] = {
    {"hmac-md5.sig-alg.reg.int", EVP_md5}, {"hmac-sha1", EVP_sha1},
    {"hmac-sha224", EVP_sha224},           {"hmac-sha256", EVP_sha256},
    {"hmac-sha384", EVP_sha384},           {"hmac-sha512", EVP_sha512}};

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

const HmacAlgorithm& algorithm_of(const TsigKey& key) {
    return kHmacAlgorithms[static_cast<std::size_t>(key.algorithm)];
}

/// Empty if OpenSSL refuses the algorithm, as it does MD5 in FIPS mode.
Bytes hmac_of(const TsigKey& key, ByteView input) {
    Bytes mac(EVP_MAX_MD_SIZE);
    unsigned size = 0;
    const bool done =
        HMAC(algorithm_of(key).digest(), key.secret.data(), static_cast<int>(key.secret.size()),
             input.data(), input.size(), mac.data(), &size) != nullptr;
    mac.resize(done ? size : 0);
    return mac;
}

void write_sized(ByteView data, Writer& out) {
    out.u16(static_cast<std::uint16_t>(data.size()));
    out.bytes(data);
}

void write_timers(const TsigFields& fields, Writer& out) {
    out.u64(static_cast<std::uint64_t>(fields.time) << 16U | fields.fudge);
}

/// RFC 8945 §4.3.3.
void write_variables(const TsigKey& key, const TsigFields& fields, Writer& out) {
    write_domain_name(lower_case(key.name), out);
    out.u16(static_cast<std::uint16_t>(DnsClass::Any));
    out.u32(0);
    write_domain_name(algorithm_of(key).name, out);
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
std::optional<TsigFields> read_tsig(const DnsRr& record, const TsigKey& key) {
    std::size_t offset = 0;
    const auto algorithm = read_domain_name(record.data, offset);
    if (!algorithm || lower_case(*algorithm) != algorithm_of(key).name ||
        record.name != lower_case(key.name) || record.rr_class != DnsClass::Any ||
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

std::string rejection_text(const TsigFields& fields, const TsigKey& key, std::int64_t now) {
    const std::string named = "the key '" + key.name + "'";
    switch (fields.error) {
        case kBadKey:
            return "the server answers BADKEY: it does not accept " + named +
                   " with the algorithm " + std::string(algorithm_of(key).name) +
                   ". Give it a key with this name and algorithm, or correct tsig-keys";
        case kBadSig:
            return "the server answers BADSIG: it has another secret for " + named +
                   ". Copy the server's secret into tsig-keys";
        case kBadTime: {
            Reader in(fields.other);
            const std::int64_t high = in.u16(), theirs = high << 32U | in.u32();
            return "the server answers BADTIME: " +
                   (in.ok() ? clock_advice(theirs - now)
                            : "synchronize its clock and this frontend's with NTP");
        }
        case kBadTrunc:
            return "the server answers BADTRUNC: it wants a longer signature from " + named +
                   ". Raise or remove digest-bits";
        default:
            return "the server rejects " + named + " with the TSIG error " +
                   std::to_string(fields.error) + ": see its log";
    }
}

}  // namespace

Result<Bytes> TsigSession::sign(ByteView request, WallTime now) {
    const TsigFields fields{.time = now.us / seconds(1).us, .original_id = Reader(request).u16()};
    Writer input, data, out;
    input.bytes(request);
    write_variables(key_, fields, input);
    last_mac_ = hmac_of(key_, input.view());
    write_adjusted(request, fields.original_id, +1, out);
    if (last_mac_.empty() || !write_domain_name(key_.name, out)) {
        return fail("cannot sign with the key '" + key_.name +
                    "': it needs a domain name, a secret, and an algorithm that OpenSSL allows");
    }
    if (key_.digest_bits != 0) {
        last_mac_.resize(std::min<std::size_t>(last_mac_.size(), (key_.digest_bits + 7) / 8));
    }
    mac_size_ = last_mac_.size();
    write_domain_name(algorithm_of(key_).name, data);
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
                    ") is not signed: make sure that the server has the zone and the key '" +
                    key_.name + "', and that no proxy removes signatures"};
    }
    ++deferred_count_;
    deferred_.insert(deferred_.end(), wire.begin(), wire.end());
    return {TsigVerdict::Kind::Deferred};
}

TsigVerdict TsigSession::verify(ByteView wire, const DnsMessage& message, WallTime now) {
    using Kind = TsigVerdict::Kind;
    if (!message.tsig) return take_unsigned(wire, message);
    const auto wrong = [&] {
        return TsigVerdict{Kind::Invalid, "the answer's signature does not match the key '" +
                                              key_.name + "': compare its secret, algorithm and " +
                                              "digest-bits with the server's"};
    };
    const auto fields = read_tsig(*message.tsig, key_);
    if (!fields) return wrong();
    const std::int64_t time = now.us / seconds(1).us;
    Writer input;
    write_sized(last_mac_, input);
    input.bytes(deferred_);
    write_adjusted(wire.first(message.tsig_offset), fields->original_id, -1, input);
    if (answered_) {
        write_timers(*fields, input);
    } else {
        write_variables(key_, *fields, input);
    }
    const Bytes mac = hmac_of(key_, input.view());
    const std::size_t size = fields->mac.size();
    const bool matches = size > 0 && size >= mac_size_ && size <= mac.size() &&
                         CRYPTO_memcmp(mac.data(), fields->mac.data(), size) == 0;
    if (fields->error != 0) {
        // A server cannot sign these two errors (RFC 8945 §5.3.2).
        const bool is_unsigned_error = (fields->error == kBadKey || fields->error == kBadSig) &&
                                       size == 0 && message.code == DnsCode::NotAuth;
        return {matches || is_unsigned_error ? Kind::Rejected : Kind::Invalid,
                rejection_text(*fields, key_, time)};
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
