#pragma once
// The server's side of a DNS exchange, for tests. It signs by RFC 8945 without using TsigSession.

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <optional>
#include <vector>

#include "codec/domain_name.h"
#include "dns/wire/transaction.h"

namespace leasehold::wire_test {

inline constexpr WallTime kSignedAt{seconds(1'800'000'000).us};
inline constexpr unsigned kAuthoritative = 0x400, kTruncated = 0x200;

inline TsigKey some_key(TsigAlgorithm algorithm = TsigAlgorithm::Sha256, unsigned bits = 0) {
    return {"dhcp.key", algorithm, bits, to_bytes(as_bytes("0123456789abcdef"))};
}
inline DnsRr address_record(const std::string& name = "pc.example.org") {
    return {name, DnsType::A, DnsClass::In, 600, {192, 0, 2, 1}};
}
inline DnsRr soa_record() { return {"example.org", kDnsSoa, DnsClass::In, 600, Bytes(22)}; }
inline DnsUpdate some_update() { return {"example.org", {}, {address_record()}}; }

inline void write_rr(const DnsRr& record, Writer& out, bool is_question = false) {
    write_domain_name(record.name, out);
    out.u16(static_cast<std::uint16_t>(record.type));
    out.u16(static_cast<std::uint16_t>(record.rr_class));
    if (is_question) return;
    out.u32(record.ttl);
    out.u16(static_cast<std::uint16_t>(record.data.size()));
    out.bytes(record.data);
}

/// An unsigned answer. `flags` may include a response code.
inline Bytes answer_to(ByteView request, unsigned flags = 0,
                       const std::vector<DnsRr>& records = {}) {
    const DnsMessage asked = decode_dns_message(request).value();
    Writer out;
    out.u16(asked.id);
    out.u16(
        static_cast<std::uint16_t>(0x8000U | static_cast<unsigned>(asked.opcode) << 11U | flags));
    out.u16(1);
    out.u16(static_cast<std::uint16_t>(records.size()));
    out.u32(0);
    write_rr(asked.questions.at(0), out, /*is_question=*/true);
    for (const DnsRr& record : records) write_rr(record, out);
    return out.take();
}

/// Signs the answers to one request, in order.
class AnswerSigner {
  public:
    WallTime time = kSignedAt;
    std::uint16_t error = 0;
    Bytes other;
    std::optional<std::size_t> mac_size;  ///< by default that of the request

    AnswerSigner(TsigKey key, ByteView request) : key_(std::move(key)) {
        const Bytes data = decode_dns_message(request).value().tsig.value().data;
        std::size_t offset = 0;
        algorithm_ = read_domain_name(data, offset).value();
        Reader in(ByteView(data).subspan(offset + 8));
        mac_ = to_bytes(in.bytes(in.u16()));
    }

    /// Leaves a message unsigned; the next signature covers it.
    Bytes skip(Bytes message) {
        covered_.bytes(message);
        return message;
    }

    Bytes sign(Bytes message) {
        Writer input, data, timers, tail, out;
        timers.u64(static_cast<std::uint64_t>(time.us / 1'000'000) << 16U | 300U);
        tail.u16(error);
        tail.u16(static_cast<std::uint16_t>(other.size()));
        tail.bytes(other);
        input.u16(static_cast<std::uint16_t>(mac_.size()));
        input.bytes(mac_);
        input.bytes(std::exchange(covered_, {}).view());
        input.bytes(message);
        if (is_first_) {
            write_domain_name(key_.name, input);
            input.bytes(Bytes{0, 255, 0, 0, 0, 0});
            write_domain_name(algorithm_, input);
        }
        input.bytes(timers.view());
        if (std::exchange(is_first_, false)) input.bytes(tail.view());
        const std::size_t size = mac_size.value_or(mac_.size());
        mac_.assign(EVP_MAX_MD_SIZE, 0);
        const std::string digest = algorithm_.substr(5, algorithm_.find('.') - 5);
        HMAC(EVP_get_digestbyname(digest.c_str()), key_.secret.data(),
             static_cast<int>(key_.secret.size()), input.view().data(), input.size(), mac_.data(),
             nullptr);
        mac_.resize(size);
        write_domain_name(algorithm_, data);
        data.bytes(timers.view());
        data.u16(static_cast<std::uint16_t>(size));
        data.bytes(mac_);
        data.bytes(ByteView(message).first(2));
        data.bytes(tail.view());
        ++message.at(11);
        out.bytes(message);
        write_rr({key_.name, kDnsTsig, DnsClass::Any, 0, data.take()}, out);
        return out.take();
    }

  private:
    TsigKey key_;
    std::string algorithm_;
    Bytes mac_;
    Writer covered_;
    bool is_first_ = true;
};

}  // namespace leasehold::wire_test
