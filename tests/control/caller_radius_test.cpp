#include <gtest/gtest.h>

#include "control/caller.h"

namespace leasehold {
namespace {

TEST(HiddenSecrets, IncludeThePasswordsAmongTheAttributesOfRadius) {
    const Json access = Json::parse(R"({"servers": [{"name": "a", "secret": "sesame"}],
        "attributes": [{"name": "User-Password", "data": "sesame"}, {"type": 2, "raw": "sesame"},
                       {"name": "Password", "expr": "'sesame'"}, {"type": 32, "data": "dhcp"}, 7]})");
    const std::string shown = without_secrets(access).dump();
    EXPECT_EQ(shown.find("sesame"), std::string::npos) << shown;
    EXPECT_NE(shown.find(R"("data":"dhcp")"), std::string::npos) << shown;
}

}  // namespace
}  // namespace leasehold
