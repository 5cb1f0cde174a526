// The spellings that people paste into the search.
#include "control/reports/search_text.h"

#include "tests/control/edits/editing.h"

namespace leasehold::test {
namespace {

TEST(SearchText, EverySpellingFindsTheLease) {
    SmallFrontend frontend;
    frontend.file =
        json_for("{`Dhcp4`: {`subnet4`: [{`id`: 1, `subnet`: `10.77.0.0/16`}]}}").dump();
    ASSERT_TRUE(frontend.reload());
    const Json lease{{"ip-address", "10.77.16.5"},
                     {"hw-address", "00:1a:2b:0c:4d:5e"},
                     {"client-id", "01:00:1a:2b:0c:4d:5e"}};
    ASSERT_TRUE(answers(send_json(frontend, "lease4-add", lease), 0));
    for (const char* text :
         {"0100.1a2b.0c4d.5e", "001a2b:0c4d5e", "\u200e00-1A-2B-0C-4D-5E", "0-1a-2b-c-4d-5e",
          "00\u20111A\u20112B\u20110C\u20114D\u20115E", "001a 2b0c 4d5e\u00a0", "010.077.016.005",
          "010.077.016", "10.77.16.5/16", "10.77.0.0/16"}) {
        EXPECT_TRUE(answers(send_json(frontend, "device-search", {{"text", text}}), 0)) << text;
    }
    for (const char* text : {"10.77.16.6/16", "10.77.16.5/33", "\u200e", "001a2b:0c4d5f"}) {
        EXPECT_TRUE(answers(send_json(frontend, "device-search", {{"text", text}}), 3)) << text;
    }
}

TEST(SearchText, OctetsWithoutLettersAreNoRange) {
    EXPECT_FALSE(searched_range("0001.0002.0003"));
    EXPECT_FALSE(searched_range("00.11.22"));
}

TEST(SearchText, ANameOfHexadecimalDigitsStaysAName) {
    EXPECT_TRUE(searched_octets("CAFE-20240001").empty());
}

TEST(SearchText, AnIpv6AddressMayHaveItsLength) {
    EXPECT_EQ(searched_address("2001:db8::5/64"), Ip::from_text("2001:db8::5").value());
    EXPECT_FALSE(searched_address("2001:db8::/64"));
}

}  // namespace
}  // namespace leasehold::test
