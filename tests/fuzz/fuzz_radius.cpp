// The input is a RADIUS server's answer. Nothing passes for authentic. The input's attributes are
// then signed and read again, as they would be from a server that knows the secret.

#include "base/check.h"
#include "events/radius/radius_access.h"
#include "tests/codec/radius_answers.h"

namespace leasehold {

extern "C" int LLVMFuzzerTestOneInput(  // NOLINT(readability-identifier-naming)
    const std::uint8_t* data, std::size_t size) {
    constexpr std::string_view kSecret = "unknown to the fuzzer";
    constexpr std::size_t kHeaderSize = 20;
    static const RadiusDictionary kDictionary;
    const ByteView input(data, size);
    const Bytes request = encode_radius_request({RadiusCode::AccessRequest}, 7, {}, kSecret);
    const Bytes record = encode_radius_request({RadiusCode::AccountingRequest}, 7, {}, kSecret);
    for (const Bytes& sent : {request, record}) {
        check(!read_radius_answer(input, sent, kSecret, false), "no authenticator is guessed");
    }
    if (size < kHeaderSize || size > kRadiusAttributesSizeMax) return 0;
    const auto attributes = decode_attributes(input.subspan(kHeaderSize));
    if (!attributes) return 0;
    check(equal(encode_attributes(*attributes), input.subspan(kHeaderSize)), "nothing is lost");
    check(kDictionary.text_of(*attributes).find('\n') == std::string::npos, "a trace is one line");
    const Bytes wire = radius_answer_to(request, {static_cast<RadiusCode>(data[0]), *attributes},
                                        kSecret, kSecret);
    const auto answer = read_radius_answer(wire, request, kSecret, true);
    if (!answer) return 0;
    for (const Family family : {Family::V4, Family::V6}) {
        const RadiusAccess access;
        const auto [verdict, cache] = read_access_answer(*answer, family, access);
        check(verdict.drop || answer->code == RadiusCode::AccessAccept, "only an accept admits");
        check(verdict.drop != verdict.reason.empty(), "every refusal is explained");
        check(cache > Duration{} && cache <= access.cache_time, "the cache's time is bounded");
    }
    return 0;
}

}  // namespace leasehold
