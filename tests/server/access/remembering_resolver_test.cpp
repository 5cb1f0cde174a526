#include "server/access/remembering_resolver.h"

#include <gtest/gtest.h>

#include <vector>

namespace leasehold::test {
namespace {

TEST(RememberingResolver, LooksUpANameOnlyUntilThatSucceeds) {
    std::vector<std::string> asked;
    const auto resolve =
        remembering_resolver([&](const std::string& name) -> Result<HostAddresses> {
            asked.push_back(name);
            if (asked.size() == 1) return fail("no answer");
            return HostAddresses{"192.0.2." + std::to_string(asked.size())};
        });
    EXPECT_FALSE(resolve("id.example"));
    EXPECT_EQ(resolve("id.example").value(), HostAddresses{"192.0.2.2"});
    EXPECT_EQ(resolve("keys.example").value(), HostAddresses{"192.0.2.3"});
    EXPECT_EQ(HttpClient::Resolve(resolve)("id.example").value(), HostAddresses{"192.0.2.2"});
    EXPECT_EQ(asked.size(), 3U);
}

}  // namespace
}  // namespace leasehold::test
