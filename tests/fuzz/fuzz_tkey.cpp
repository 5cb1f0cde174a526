// The input is a DNS server's answer while a GSS-TSIG key is negotiated. Nothing passes for signed,
// every refusal is explained, and a token that was read can be sent back.

#include "base/check.h"
#include "dns/wire/tkey.h"
#include "dns/wire/transaction.h"

namespace leasehold {

extern "C" int LLVMFuzzerTestOneInput(  // NOLINT(readability-identifier-naming)
    const std::uint8_t* data, std::size_t size) {
    constexpr WallTime kNow{seconds(1'800'000'000).us};
    const ByteView input(data, size);
    const TkeyOffer offer{"key", {1}, seconds(3600)};
    const DnsAnswer answer =
        DnsTransaction::begin(encode_tkey_query(offer, kNow, 7), nullptr, kNow)->check(input, kNow);
    if (answer.kind != DnsAnswer::Kind::Valid) return 0;
    TsigSession session(hmac_signer(TsigKey{offer.key_name, TsigAlgorithm::Sha256, 0, {1, 2, 3}}));
    check(!session.verify(input, answer.message, kNow).error.empty(), "no signature is guessed");
    const auto read = read_tkey_answer(answer.message, offer.key_name);
    if (!read) {
        check(!read.error().message.empty(), "every refusal is explained");
        return 0;
    }
    const Duration lifetime = read->lifetime.value_or(offer.lifetime);
    check(lifetime > Duration{}, "a lifetime is positive");
    const auto query = encode_tkey_query({offer.key_name, read->token, lifetime}, kNow, 8);
    check(!query || decode_dns_message(*query), "the next query is well-formed");
    return 0;
}

}  // namespace leasehold
