// The TTL of a lease's records, with the results of Kea 3.0.

#include "domain/dns/ddns_rules.h"

#include <gtest/gtest.h>

#include "base/time.h"
#include "domain/lease.h"

namespace leasehold {
namespace {

TEST(DdnsTtl, IsAThirdOfTheLifetimeAndAtLeastTenMinutes) {
    const DdnsRules rules;
    EXPECT_EQ(rules.ttl_for(60), 600U);
    EXPECT_EQ(rules.ttl_for(3600), 1200U);
    EXPECT_EQ(rules.ttl_for(604800), 201598U);
    EXPECT_EQ(rules.ttl_for(kInfiniteLifetime), 1431641448U);
}

TEST(DdnsTtl, FollowsTheFractionWithinItsLimits) {
    DdnsRules rules;
    rules.ttl_percent = 0.5;
    rules.ttl_min = 30;
    rules.ttl_max = 1000;
    EXPECT_EQ(rules.ttl_for(10), 30U);
    EXPECT_EQ(rules.ttl_for(101), 51U);
    EXPECT_EQ(rules.ttl_for(7200), 1000U);
    rules.ttl = 0;  // means not set
    EXPECT_EQ(rules.ttl_for(7200), 1000U);
    rules.ttl = 5;
    EXPECT_EQ(rules.ttl_for(7200), 5U);
    rules.ttl = 0xffffffff;
    EXPECT_EQ(rules.ttl_for(7200), 0x7fffffffU);
}

TEST(DdnsTtl, AppliesOnlyOneLimitIfTheMaximumIsBelowTheMinimum) {
    DdnsRules rules;
    rules.ttl_max = 300;
    EXPECT_EQ(rules.ttl_for(900), 600U);
    EXPECT_EQ(rules.ttl_for(3600), 300U);
}

}  // namespace
}  // namespace leasehold
