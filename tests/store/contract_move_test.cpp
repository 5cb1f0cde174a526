#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

LeaseMove into_subnet(std::uint32_t id, const Lease& seen) {
    const Bytes owner = seen.owner.empty() ? Bytes() : owner_key_in_subnet(seen.owner, id);
    return {seen.address, seen.write_id, id, owner};
}

TEST_P(Contract, AMovedLeaseIsFoundInItsNewSubnetAndEndsAsBefore) {
    Lease expected = taken(1, address(10));
    commit(change(decline(taken(2, address(11)), 600)));
    const Lease declined = *row_at(address(11));

    const std::vector moves{into_subnet(7, expected), into_subnet(7, declined)};
    EXPECT_EQ(store_->move_leases(moves).value(), 2U);

    Question there = question(1);
    there.subnet_ids = {7};
    const std::vector<Lease> mine = facts(there).mine;
    ASSERT_EQ(mine.size(), 1U);
    expected.subnet_id = 7;
    expected.owner = owner_key(LeaseKind::V4, 7, 0, client(1));
    expected.changed_at = mine.front().changed_at;
    EXPECT_EQ(mine.front(), expected);
    EXPECT_EQ(row_at(address(11))->subnet_id, 7U);
    EXPECT_EQ(row_at(address(11))->expires_at, declined.expires_at);
}

TEST_P(Contract, AMoveSkipsARowThatChangedOrWhoseClientHasAnotherThere) {
    const Lease outdated = taken(1, address(10));
    const Lease renewed = taken(1, address(10));
    const Lease doubled = taken(2, address(11));
    Lease elsewhere = wish(2, address(20));
    elsewhere.owner = owner_key_in_subnet(elsewhere.owner, 7);
    taken(elsewhere);

    const std::vector moves{into_subnet(7, outdated), into_subnet(7, doubled),
                            into_subnet(7, taken(3, address(12)))};
    EXPECT_EQ(store_->move_leases(moves).value(), 1U);

    EXPECT_EQ(row_at(address(10)), renewed);
    EXPECT_EQ(row_at(address(11)), doubled);
    EXPECT_EQ(row_at(address(12))->subnet_id, 7U);
}

}  // namespace
}  // namespace leasehold::test
