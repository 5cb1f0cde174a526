#include "domain/pools/leases_seen.h"

#include <gtest/gtest.h>

#include "tests/domain/world.h"

namespace leasehold {
namespace {

Bytes numbered_duid(std::uint32_t number) { return to_bytes(Ip::v4(number).bytes()); }

Lease prefix_of_router(std::uint32_t router, std::uint32_t iaid) {
    Lease row;
    row.kind = LeaseKind::Pd;
    row.owner = owner_key(row.kind, 1, iaid, {ClientId::Kind::Duid, numbered_duid(router)});
    return row;
}

TEST(LeasesSeen, CountsEachAssociationOnce) {
    LeasesSeen seen;
    for (const std::uint32_t iaid : {1U, 2U, 1U}) seen.learn(prefix_of_router(7, iaid));
    EXPECT_EQ(seen.count(numbered_duid(7), 1, LeaseState::Assigned), 2U);
    EXPECT_EQ(seen.count(numbered_duid(7), 1, LeaseState::Registered), 0U);
    EXPECT_EQ(seen.count(numbered_duid(8), 1, LeaseState::Assigned), 0U);
}

TEST(LeasesSeen, CountsAndForgetsEachNetworkApart) {
    LeasesSeen seen;
    Lease row = prefix_of_router(7, 1);
    seen.learn(row);
    row.owner = owner_key_in_subnet(row.owner, 2);
    seen.learn(row);
    seen.forget(numbered_duid(7), 1, LeaseState::Assigned);
    EXPECT_EQ(seen.count(numbered_duid(7), 1, LeaseState::Assigned), 0U);
    EXPECT_EQ(seen.count(numbered_duid(7), 2, LeaseState::Assigned), 1U);
}

TEST(LeasesSeen, RemembersAGreedyClientAmongManyOthers) {
    LeasesSeen seen;
    for (std::uint32_t iaid = 0; iaid < 9; ++iaid) seen.learn(prefix_of_router(0, iaid));
    for (std::uint32_t router = 1; router < 100'000; ++router)
        seen.learn(prefix_of_router(router, 1));
    EXPECT_EQ(seen.count(numbered_duid(0), 1, LeaseState::Assigned), LeasesSeen::kCountMax);
    EXPECT_EQ(seen.count(numbered_duid(99'999), 1, LeaseState::Assigned), 1U);
}

}  // namespace
}  // namespace leasehold
