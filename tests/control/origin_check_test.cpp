#include "control/http/origin_check.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

bool asks(BrowserHeaders headers) {
    return is_trusted_origin(headers, "dhcp1.example.org", {"https://noc.example"});
}

TEST(WebPage, ProgramsMayAskByAnyName) {
    for (const char* host :
         {"", "127.0.0.1:8000", "leasehold", "dhcp.example:8000", "[::1]:8000"}) {
        EXPECT_TRUE(asks({host, "", ""})) << host;
    }
}

TEST(WebPage, PagesFromElsewhereMayNot) {
    EXPECT_FALSE(asks({"192.0.2.5:8000", "http://evil.example", ""}));
    EXPECT_FALSE(asks({"192.0.2.5:8000", "http://192.0.2.5", ""}));
    EXPECT_FALSE(asks({"192.0.2.5:8000", "null", ""}));
    for (const char* site : {"cross-site", "same-site", "anything"}) {
        EXPECT_FALSE(asks({"localhost:8000", "", site})) << site;
        EXPECT_FALSE(asks({"localhost:8000", "http://localhost:8000", site})) << site;
    }
}

TEST(WebPage, PagesWhoseNameWasPointedHereMayNot) {
    for (const char* host : {"evil.example:8000", "evil.example", "127.0.0.1.evil.example"}) {
        const std::string origin = std::string("http://") + host;
        EXPECT_FALSE(asks({host, origin, ""})) << host;
        EXPECT_FALSE(asks({host, origin, "same-origin"})) << host;
        EXPECT_FALSE(asks({host, "", "same-origin"})) << host;
    }
}

TEST(WebPage, PagesOfTheSameAddressMay) {
    for (const char* host : {"192.0.2.5:8000", "[2001:db8::5]:8000", "localhost:8000", "DHCP1:8000",
                             "dhcp1.example.org"}) {
        const std::string origin = std::string("http://") + host;
        EXPECT_TRUE(asks({host, origin, "same-origin"})) << host;
        EXPECT_TRUE(asks({host, origin, ""})) << host;
    }
}

TEST(WebPage, PagesThatTheConfigurationAllowsMay) {
    EXPECT_TRUE(asks({"dhcp.example", "https://noc.example", "cross-site"}));
    EXPECT_FALSE(asks({"dhcp.example", "http://noc.example", "cross-site"}));
}

}  // namespace
}  // namespace leasehold
