// `option[N].text`. The expected texts are those that Kea 3.0.4 gave for the same data.

#include <gtest/gtest.h>

#include "domain/expression.h"
#include "tests/domain/world.h"

namespace leasehold {
namespace {

std::optional<std::string> value_with_option(Family family, const std::string& source,
                                             std::uint16_t code, const Bytes& data,
                                             bool early = false) {
    const OptionSchema schema({{"dhcp4", 224, "colour", OptionType::String, false, "", {}}},
                              nullptr, family);
    Packet4 packet4;
    Packet6 packet6;
    (family == Family::V4 ? packet4.options : packet6.options).set(code, data);
    const AnyPacket packet = family == Family::V4 ? AnyPacket(packet4) : AnyPacket(packet6);
    return evaluate_text(Expression::parse(source, ExpressionType::Text, family, {}).value(),
                         {packet, Arrival{}, ClassSet{}, &schema, early});
}

struct TextCase {
    Family family;
    std::uint16_t code;
    std::string_view data, text;
};

// clang-format off
constexpr TextCase kTextCases[] = {
    {Family::V6, 1, "61626364", "type=00001, len=00004: 61:62:63:64 'abcd'"},
    {Family::V6, 3,
     "0102030405060708090a0b0c0005001e20010db80000000000000000000000010001020304050607"
     "000d000200000002000178",
     "type=00003(IA_NA), len=00051: iaid=16909060, t1=84281096, t2=151653132,\noptions:"
     "\n  type=00002, len=00001: 78 'x'\n  type=00005(IAADDR), len=00030: address=2001:d"
     "b8::1, preferred-lft=66051, valid-lft=67438087,\noptions:\n    type=00013, len=000"
     "02: Success(0) (no status message)"},
    {Family::V6, 7, "01", "type=00007, len=00001: 1 (uint8)"},
    {Family::V6, 13, "00026e6f206c75636b", "type=00013, len=00009: NoAddrsAvail(2) \"no luck\""},
    {Family::V6, 14, "", "type=00014, len=00000: ''"},
    {Family::V6, 15, "000361626300026465", "type=00015, len=00009: 00:03:61:62:63:00:02:64:65"},
    {Family::V6, 16, "0000013700084d53465420352e30000178",
     "type=16, len=17,  enterprise id=0x137, data-len0=8, vendor-class-data0='MSFT 5.0"
     "', data-len1=1, vendor-class-data1='x'"},
    {Family::V6, 17,
     "0000118b0002000345434d000100040020002100630002686900260004fffffffe",
     "type=00017, len=00033: 4491 (uint32),\noptions:\n  type=00001, len=00004: 32(uint1"
     "6) 33(uint16)\n  type=00002, len=00003: \"ECM\" (string)\n  type=00038, len=00004: -"
     "2 (int32)\n  type=00099, len=00002: 68:69 'hi'"},
    {Family::V6, 23,
     "20010db800000000000000000000000120010db8000000000000000000000001",
     "type=00023, len=00032: 2001:db8::1 2001:db8::1"},
    {Family::V6, 24, "0454696c6c0453686f70000454696c6c0453686f7000",
     "type=00024, len=00022: \"Till.Shop.\" (fqdn) \"Till.Shop.\" (fqdn)"},
    {Family::V6, 26,
     "00000000000000003820010db8000000000000000000000001004300024001",
     "type=00026(IAPREFIX), len=00031: prefix=2001:db8::/56, preferred-lft=0, valid-lf"
     "t=0,\noptions:\n  type=00067, len=00002: excluded-prefix-len=64, subnet-id=0x01"},
    {Family::V6, 37, "0000013700084d53465420352e30000178",
     "type=00037, len=00017: 311 (uint32) 00084D53465420352E30000178 (binary)"},
    {Family::V6, 39, "010454696c6c0453686f7000",
     "type=39(CLIENT_FQDN), flags: (N=0, O=0, S=1), domain-name='till.shop.' (full)"},
    {Family::V6, 39, "04084a6f277320502843",
     "type=39(CLIENT_FQDN), flags: (N=1, O=0, S=0), domain-name='jo's\\032p\\(c' (partia"
     "l)"},
    {Family::V6, 41, "61626364", "abcd"},
    {Family::V6, 56,
     "0003000b0454696c6c0453686f70000001001020010db8000000000000000000000001",
     "type=00056, len=00035:,\noptions:\n  type=00001, len=00016: 2001:db8::1 (ipv6-addr"
     "ess)\n  type=00003, len=00011: \"Till.Shop.\" (fqdn)"},
    {Family::V6, 60, "000361626300026465",
     "type=60, len=9, data-len0=3, data0='abc', data-len1=2, data1='de'"},
    {Family::V6, 61, "0007", "type=00061, len=00002: 7(uint16)"},
    {Family::V6, 94,
     "005a001020010db800000000000000000000000100590014010203c00002002020010db8005d0004"
     "04043000",
     "type=00094, len=00044:,\noptions:\n  type=00089, len=00020: 1 (uint8) 2 (uint8) 3 "
     "(uint8) 192.0.2.0 (ipv4-address)  (ipv6-prefix),\noptions:\n    type=00093, len=00"
     "004: 4 (uint8) len=4,psid=3 (psid)\n  type=00090, len=00016: 2001:db8::1 (ipv6-ad"
     "dress)"},
    {Family::V6, 112, "61626364", "type=00112, len=00004: 61:62:63:64 'abcd'"},
    {Family::V6, 144,
     "0001000b0454696c6c0453686f7000001020010db80000000000000000000000010001000703646f"
     "74026832000300020355000700072f7b3f646e737d",
     "type=144(V6_DNR), len=61, service_priority=1, adn_length=11, adn='till.shop.', a"
     "ddr_length=16, address(es): 2001:db8::1, svc_params='alpn=dot,h2 port=853 dohpat"
     "h=/{?dns}'"},
    {Family::V4, 43, "010261620000ff",
     "type=043, len=004:,\noptions:\n  type=001, len=002: 61:62 'ab'"},
    {Family::V4, 77, "61626364", "type=077, len=004: 61:62:63:64 'abcd'"},
    {Family::V4, 81, "01000054696c6c2e53686f70",
     "type=81 (CLIENT_FQDN), flags: (N=0, E=0, O=0, S=1), domain-name='till.shop' (par"
     "tial)"},
    {Family::V4, 82, "06047375620005040a0700020404000000010a0101020261629800",
     "type=082, len=026:,\noptions:\n  type=002, len=002: 61:62 'ab'\n  type=004, len=004"
     ": 1 (uint32)\n  type=005, len=004: 10.7.0.2 (ipv4-address)\n  type=006, len=003: \""
     "sub\" (string)\n  type=010, len=001: 1 (uint8)\n  type=152, len=000: ''"},
    {Family::V4, 121, "080ac000020100c0000202",
     "type=121(CLASSLESS_STATIC_ROUTE), len=11, Route 1 (subnet 10.0.0.0/8, router IP "
     "192.0.2.1), Route 2 (subnet 0.0.0.0/0, router IP 192.0.2.2)"},
    {Family::V4, 143, "000361626300026465",
     "type=143, len=9, data-len0=3, data0='abc', data-len1=2, data1='de'"},
    {Family::V4, 159, "04043000", "type=159, len=004: 4 (uint8) len=4,psid=3 (psid)"},
    {Family::V4, 162,
     "002f00010b0454696c6c0453686f700004c00002010001000703646f740268320003000203550007"
     "00072f7b3f646e737d000e00010b0454696c6c0453686f7000",
     "type=162(V4_DNR), len=65, DNR Instance 1(Instance len=47, service_priority=1, ad"
     "n_length=11, adn='till.shop.', addr_length=4, address(es): 192.0.2.1, svc_params"
     "='alpn=dot,h2 port=853 dohpath=/{?dns}'), DNR Instance 2(Instance len=14, servic"
     "e_priority=1, adn_length=11, adn='till.shop.')"},
};
// clang-format on

TEST(OptionText, IsThatOfKea3) {
    for (const TextCase& row : kTextCases) {
        const std::string source = "option[" + std::to_string(row.code) + "].text";
        EXPECT_EQ(value_with_option(row.family, source, row.code, hex(row.data)), row.text);
    }
}

TEST(OptionText, OfAPrivateOptionHasItsTypeAfterTheFirstRoundOfTests) {
    EXPECT_EQ(value_with_option(Family::V4, "option[224].text", 224, text("red")), "red");
    EXPECT_EQ(value_with_option(Family::V4, "option[224].text", 224, text("red"), /*early=*/true),
              "type=224, len=003: 72:65:64 'red'");
}

TEST(OptionText, OfASubOptionHasItsType) {
    EXPECT_EQ(value_with_option(Family::V4, "relay4[6].text", 82, hex("060473756200")), "sub");
    EXPECT_EQ(value_with_option(Family::V6, "vendor[4491].option[2].text", 17,
                                hex("0000118b0002000345434d")),
              "ECM");
    EXPECT_EQ(value_with_option(Family::V6, "option[3].option[13].text", 3,
                                hex("000000010000000200000003000d00020000")),
              "type=00013, len=00002: Success(0) (no status message)");
}

TEST(OptionText, GrowsNoFasterThanADeeplyNestedOption) {
    Writer out;  // 4,000 associations, each inside the one before it
    for (unsigned inside = 4000; inside-- > 0;) {
        out.fill(12);
        if (inside == 0) break;
        out.u16(3);
        out.u16(static_cast<std::uint16_t>(16 * inside - 4));
    }
    EXPECT_LT(value_with_option(Family::V6, "option[3].text", 3, out.take())->size(), 4 * 64000U);
}

TEST(OptionText, BeyondTheLimitOfValuesIsAnEvaluationError) {
    std::string source = "option[1000].hex";
    for (int level = 0; level < 18; ++level) source = "hexstring(" + source + ", '')";
    EXPECT_EQ(value_with_option(Family::V6, source, 1000, {1})->size(), Expression::kValueMax);
    EXPECT_EQ(value_with_option(Family::V6, source + " + 'a'", 1000, {1}), std::nullopt);
    for (int level = 0; level < 40; ++level) source = "hexstring(" + source + ", '')";
    EXPECT_EQ(value_with_option(Family::V6, source, 1000, {1}), std::nullopt);
}

}  // namespace
}  // namespace leasehold
