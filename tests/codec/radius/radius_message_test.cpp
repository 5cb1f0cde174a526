#include <gtest/gtest.h>

#include "codec/radius/radius_dictionary.h"
#include "tests/codec/radius_answers.h"

namespace leasehold {
namespace {

constexpr std::string_view kRadiusSecret = "xyzzy5461";

Bytes radius_text(std::string_view text) { return to_bytes(as_bytes(text)); }

/// The request of RFC 2865 §7.1.
Bytes request_of_nemo() {
    RadiusNonce nonce{};
    std::ranges::copy(from_hex("0f403f9473978057bd83d5cb98f4227a").value(), nonce.begin());
    return encode_radius_request(
        {RadiusCode::AccessRequest, {{1, radius_text("nemo")}, {2, radius_text("arctangent")}}}, 0,
        nonce, kRadiusSecret);
}

std::optional<RadiusFault> fault_of_answer(ByteView answer, bool is_strict = true) {
    const auto read = read_radius_answer(answer, request_of_nemo(), kRadiusSecret, is_strict);
    return read ? std::nullopt : std::optional(read.error());
}

TEST(RadiusMessage, HidesAPasswordAndVerifiesAnAnswerAsTheRfcShows) {
    const auto sent = decode_attributes(ByteView(request_of_nemo()).subspan(20)).value();
    EXPECT_EQ(sent.front().type, radius::kMessageAuthenticator);
    EXPECT_EQ(to_hex(sent.back().value), "0dbe708d93d413ce3196e43f782a0aee");
    const Bytes accept =
        from_hex("0200002686fe220e7624ba2a1005f6bf9b55e0b20606000000010f06000000000e06c0a80103")
            .value();
    EXPECT_EQ(fault_of_answer(accept, /*is_strict=*/false), std::nullopt);
    EXPECT_EQ(fault_of_answer(accept), RadiusFault::Unsigned);
}

TEST(RadiusMessage, HasNoMessageAuthenticatorInAccounting) {
    const Bytes wire = encode_radius_request({RadiusCode::AccountingRequest}, 0, {}, kRadiusSecret);
    EXPECT_EQ(wire.size(), 20U);
}

TEST(RadiusMessage, RefusesEveryChangedBitAndEveryShortening) {
    const Bytes answer = radius_answer_to(
        request_of_nemo(), {RadiusCode::AccessReject, {{18, {'x'}}}}, kRadiusSecret, kRadiusSecret);
    ASSERT_EQ(fault_of_answer(answer), std::nullopt);
    for (std::size_t bit = 0; bit < 8 * answer.size(); ++bit) {
        Bytes changed = answer;
        changed[bit / 8] ^= static_cast<std::uint8_t>(1U << bit % 8);
        EXPECT_NE(fault_of_answer(changed, /*is_strict=*/false), std::nullopt) << bit;
        EXPECT_EQ(fault_of_answer(ByteView(answer).first(bit / 8)), RadiusFault::Malformed) << bit;
    }
    Bytes padded = answer;
    padded.resize(100, 7);
    EXPECT_EQ(fault_of_answer(padded), std::nullopt);
}

TEST(RadiusMessage, RefusesAWrongMessageAuthenticatorEvenIfNoneIsRequired) {
    const Bytes answer =
        radius_answer_to(request_of_nemo(), {RadiusCode::AccessAccept}, kRadiusSecret, "another");
    EXPECT_EQ(fault_of_answer(answer, /*is_strict=*/false), RadiusFault::Forged);
}

TEST(RadiusMessage, RefusesAnAnswerOfTheOtherService) {
    const Bytes answer =
        radius_answer_to(request_of_nemo(), {RadiusCode::AccountingResponse}, kRadiusSecret, "");
    EXPECT_EQ(fault_of_answer(answer), RadiusFault::Malformed);
}

TEST(RadiusMessage, ReadsAPrefixWithOnlyTheBytesThatItNeeds) {
    const Prefix prefix = Prefix::from_text("2001:db8:ff00::/40").value();
    EXPECT_EQ(read_radius_prefix(radius_prefix(prefix)), prefix);
    EXPECT_EQ(read_radius_prefix(from_hex("002820010db8ff").value()), prefix);
    for (const char* wrong : {"00", "002820010db8", "002020010db8ff", "0081"}) {
        EXPECT_EQ(read_radius_prefix(from_hex(wrong).value()), std::nullopt) << wrong;
    }
}

TEST(RadiusDictionary, TakesAFilesDefinitionsButNotThoseOfVendors) {
    RadiusDictionary dictionary;
    EXPECT_EQ(
        dictionary.read("\xef\xbb\xbf# ours\r\nATTRIBUTE\tTariff 200 integer # remark\r\n"
                        "VALUE Tariff Gold 7\nBEGIN-VENDOR Acme\nATTRIBUTE Acme-Line 1 string\n"
                        "END-VENDOR Acme\n$INCLUDE more\n"),
        (std::vector<std::size_t>{4, 5, 6, 7}));
    EXPECT_EQ(dictionary.value_of(dictionary.find("tariff").value(), "Gold"), radius_number(7));
    EXPECT_EQ(dictionary.find("Acme-Line"), std::nullopt);
}

TEST(RadiusDictionary, ShowsNoPasswordAndNoControlCharacter) {
    EXPECT_EQ(RadiusDictionary().text_of({{1, radius_text("a\nb")},
                                          {2, radius_text("arctangent")},
                                          {4, {192, 0, 2, 1}},
                                          {5, {1}},
                                          {250, radius_text("x")}}),
              "User-Name=a\\x0ab, User-Password=(hidden), NAS-IP-Address=192.0.2.1, NAS-Port=0x01, "
              "Attribute-250=x");
}

}  // namespace
}  // namespace leasehold
