#include <gtest/gtest.h>

#include "dns/wire/name_change.h"
#include "dns/wire/transfer.h"
#include "tests/dns/wire_answers.h"

namespace leasehold::wire_test {
namespace {

DnsTransaction plain(Result<Bytes> request) {
    return DnsTransaction::begin(std::move(request), nullptr, kSignedAt).value();
}

TEST(DnsWire, EncodesTheSectionsOfAnUpdate) {
    const DnsUpdate update{"org", {{"a.org", DnsType::Any, DnsClass::None}}, {address_record("b")}};
    EXPECT_EQ(to_hex(encode_dns_update(update, 0x1234).value()),
              "123428000001000100010000"
              "036f72670000060001"
              "0161c00c00ff00fe000000000000"
              "01620000010001000002580004c0000201");
}

TEST(DnsWire, RefusesToEncodeABadName) {
    EXPECT_FALSE(encode_dns_update({"example.org", {}, {address_record("a..b")}}, 1));
    EXPECT_FALSE(encode_dns_query(std::string(64, 'a'), DnsType::A, 1));
}

TEST(DnsWire, ExpandsAndLowersTheNameInAPointerRecord) {
    const Bytes query = encode_dns_query("Org", DnsType::Ptr, 1).value();
    const Bytes wire =
        answer_to(query, 0, {{"A.Org", DnsType::Ptr, DnsClass::In, 5, {1, 'X', 0xc0, 12}}});
    const DnsRr expected{"a.org", DnsType::Ptr, DnsClass::In, 5, {1, 'x', 3, 'o', 'r', 'g', 0}};
    EXPECT_EQ(decode_dns_message(wire).value().answers, std::vector{expected});
    for (std::size_t size = 0; size < wire.size(); ++size) {
        EXPECT_FALSE(decode_dns_message(ByteView(wire).first(size))) << size;
    }
}

TEST(DnsWire, TakesOnlyTheAnswerToItsOwnRequest) {
    DnsTransaction update = plain(encode_dns_update(some_update(), 7));
    const Bytes right = answer_to(update.request(), 5);
    // The id, QR, the opcode, the zone's name and its type.
    for (const auto& [at, bits] : {std::pair(1, 1), {2, 0x80}, {2, 8}, {13, 1}, {26, 1}}) {
        Bytes wrong = right;
        wrong.at(static_cast<std::size_t>(at)) ^= static_cast<std::uint8_t>(bits);
        EXPECT_EQ(update.check(wrong, kSignedAt).kind, DnsAnswer::Kind::Stray) << at;
    }
    EXPECT_EQ(update.check(right, kSignedAt).kind, DnsAnswer::Kind::Valid);
    EXPECT_EQ(update.check(right, kSignedAt).message.code, DnsCode::Refused);
}

TEST(DnsWire, OnlyTheAnswerToAnUpdateMayOmitTheQuestion) {
    Bytes header{0, 7, 0xa8, 0, 0, 0, 0, 0, 0, 0, 0, 0};
    EXPECT_EQ(plain(encode_dns_update(some_update(), 7)).check(header, kSignedAt).kind,
              DnsAnswer::Kind::Valid);
    header[2] = 0x80;
    EXPECT_EQ(plain(encode_dns_query("org", DnsType::A, 7)).check(header, kSignedAt).kind,
              DnsAnswer::Kind::Stray);
}

TEST(DnsWire, ATransferStartsAndEndsWithTheSoa) {
    const DnsTransaction query = plain(encode_dns_query("example.org", kDnsAxfr, 7));
    const auto read = [&](const std::vector<DnsRr>& records, bool takes = true) {
        return ZoneTransfer(query, [&](const DnsRr&) { return takes; })
            .read(answer_to(query.request(), 0, records), kSignedAt);
    };
    EXPECT_TRUE(read({soa_record(), address_record(), soa_record()}).value());
    EXPECT_FALSE(read({soa_record(), address_record()}).value());
    EXPECT_FALSE(read({address_record(), soa_record()}).has_value());
    EXPECT_FALSE(read({soa_record(), soa_record(), address_record()}).has_value());
    EXPECT_FALSE(read({soa_record(), address_record(), soa_record()}, false).has_value());
}

TEST(DnsWire, ANameChangeHasBothSpellingsOfTheConflictMode) {
    const Bytes wire = encode_name_change(
        {false, true, false, "a\"b.org", Ip::v4(1), {0, 1}, 60, ConflictMode::NoCheckWithDhcid},
        kSignedAt);
    Reader in(wire);
    EXPECT_EQ(in.u16(), wire.size() - 2);
    EXPECT_EQ(to_string(in.rest()),
              R"({"change-type":1,"forward-change":true,"reverse-change":false,)"
              R"("fqdn":"a\"b.org.","ip-address":"0.0.0.1","dhcid":"0001",)"
              R"("lease-expires-on":"20270115080100","lease-length":60,)"
              R"("conflict-resolution-mode":"no-check-with-dhcid",)"
              R"("use-conflict-resolution":false})");
}

}  // namespace
}  // namespace leasehold::wire_test
