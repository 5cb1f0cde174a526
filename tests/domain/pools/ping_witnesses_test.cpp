#include "domain/pools/ping_witnesses.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/domain/world.h"

namespace leasehold {
namespace {

Subnet witness_subnet(const char* prefix, const char* first, const char* last) {
    Subnet subnet;
    subnet.prefix = Prefix::from_text(prefix).value();
    subnet.pools = {{{ip(first), ip(last)}, 0, {}}};
    return subnet;
}

std::size_t count_in_pools(const Subnet& subnet, const std::vector<Ip>& addresses) {
    return static_cast<std::size_t>(std::ranges::count_if(
        addresses, [&](const Ip& address) { return subnet.pool_of(address) != nullptr; }));
}

TEST(PingWitnesses, AreSpreadOverALargePoolAndTheRestOfItsSubnet) {
    const Subnet subnet = witness_subnet("10.0.0.0/8", "10.1.0.0", "10.1.255.255");
    const std::vector<Ip> witnesses = ping_witnesses(subnet, PoolView());
    ASSERT_EQ(witnesses.size(), kWitnessesMax);
    ASSERT_EQ(count_in_pools(subnet, witnesses), kWitnessesMax / 2);
    EXPECT_GT(witnesses[kWitnessesMax / 2 - 1], ip("10.1.240.0"));
    EXPECT_GT(witnesses.back(), ip("10.240.0.0"));
}

PoolView view_with_leases(const char* first, unsigned count) {
    PoolView view;
    for (unsigned i = 0; i < count; ++i) {
        Lease row;
        row.address = ip(first).plus(i);
        row.expires_at = DatabaseTime{} + seconds(600);
        view.learn(row);
    }
    return view;
}

TEST(PingWitnesses, IncludeLeasesWhereABusyPoolFillsItsSubnet) {
    const Subnet subnet = witness_subnet("192.0.2.0/24", "192.0.2.2", "192.0.2.254");
    const std::vector<Ip> witnesses = ping_witnesses(subnet, view_with_leases("192.0.2.2", 200));
    ASSERT_EQ(witnesses.size(), kWitnessesMax);
    const auto is_free = [](const Ip& address) { return address > ip("192.0.2.201"); };
    EXPECT_EQ(std::ranges::count_if(witnesses, is_free), 32);
}

TEST(PingWitnesses, TheLastAddressesOfABusyPoolAreNotEnough) {
    const Subnet subnet = witness_subnet("192.0.2.0/24", "192.0.2.10", "192.0.2.109");
    const std::vector<Ip> witnesses = ping_witnesses(subnet, view_with_leases("192.0.2.10", 90));
    EXPECT_EQ(witnesses.size(), kWitnessesMax);
    EXPECT_EQ(count_in_pools(subnet, witnesses), 10U);
}

TEST(PingWitnesses, ATinySubnetHasNone) {
    const Subnet subnet = witness_subnet("192.0.2.0/29", "192.0.2.2", "192.0.2.6");
    EXPECT_EQ(ping_witnesses(subnet, PoolView()), std::vector<Ip>{});
}

}  // namespace
}  // namespace leasehold
