// expected-servers during a rolling upgrade.

#include "tests/control/edits/editing.h"

namespace leasehold::test {

namespace {

using ExpectedServersInUpgrade = Editing;

TEST_P(ExpectedServersInUpgrade, AreRefusedUntilEveryFrontendKnowsThem) {
    SmallFrontend& site = following();
    site.join_pair();
    const auto set = [&](const std::string& parameter) {
        return send(site, "remote-global-parameter#-set",
                    "`server-tags`: [`all`], `parameters`: {" + parameter + "}");
    };
    site.members[1].report.version = "0.1.0";
    EXPECT_TRUE(answers(set("`expected-servers`: []"), 1, ": b. Upgrade them first"));
    EXPECT_EQ(head(), 0U);
    EXPECT_TRUE(answers(set("`valid-lifetime`: 9000"), 0));
    site.members[1].report.version = "0.4.0+20";
    EXPECT_TRUE(answers(set("`expected-servers`: []"), 0));
}

INSTANTIATE_TEST_SUITE_P(, ExpectedServersInUpgrade, ::testing::Values(Family::V4, Family::V6));

}  // namespace

}  // namespace leasehold::test
