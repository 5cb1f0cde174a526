#include "domain/pools/held_offers.h"

#include <gtest/gtest.h>

#include "base/hash.h"
#include "tests/domain/world.h"

namespace leasehold {
namespace {

const Ip kOne = ip("192.0.2.10"), kTwo = ip("192.0.2.11");
const Bytes kClient = text("a"), kOther = text("b");

TEST(HeldOffers, AreOneClientsForAWhile) {
    HeldOffers offers;
    offers.hold(kOne, kClient, kNow + seconds(10));
    EXPECT_TRUE(offers.offered_to(kOne, kClient, kNow));
    EXPECT_FALSE(offers.offered_to(kOne, kOther, kNow));
    EXPECT_FALSE(offers.held_for_other(kOne, kClient, kNow));
    EXPECT_TRUE(offers.held_for_other(kOne, kOther, kNow));
    EXPECT_FALSE(offers.offered_to(kOne, kClient, kNow + seconds(10)));
    EXPECT_FALSE(offers.held_for_other(kOne, kOther, kNow + seconds(10)));
}

TEST(HeldOffers, TellNewcomers) {
    HeldOffers offers;
    offers.hold(kOne, kClient, kNow + seconds(10), true);
    offers.hold(kTwo, kClient, kNow + seconds(10));
    EXPECT_TRUE(offers.offered_to_newcomer(kOne, kClient, kNow));
    EXPECT_FALSE(offers.offered_to_newcomer(kOne, kOther, kNow));
    EXPECT_FALSE(offers.offered_to_newcomer(kTwo, kClient, kNow));
}

TEST(HeldOffers, AreHeldFromAnewWhenRepeated) {
    HeldOffers offers;
    offers.hold(kOne, kClient, kNow + seconds(10));
    offers.hold(kOne, kClient, kNow + seconds(19));
    offers.expire(kNow + seconds(12));
    EXPECT_TRUE(offers.held_for_other(kOne, kOther, kNow + seconds(12)));
}

TEST(HeldOffers, EndBeforeOlderOnesIfTheyAreShorter) {
    HeldOffers offers;
    offers.hold(kOne, kClient, kNow + seconds(100));
    offers.hold(kTwo, kClient, kNow + seconds(10));
    offers.expire(kNow + seconds(20));
    EXPECT_TRUE(offers.held_for_other(kOne, kOther, kNow + seconds(20)));
    EXPECT_FALSE(offers.held_for_other(kTwo, kOther, kNow + seconds(20)));
}

TEST(HeldOffers, DisplaceTheOldestBeyondTheirBound) {
    HeldOffers offers;
    const Ip first = ip("10.0.0.0");
    for (std::size_t i = 0; i < HeldOffers::kMax; ++i) {
        offers.hold(first.plus(i), kClient, kNow + seconds(10));
    }
    offers.hold(kOne, kClient, kNow + seconds(10));
    EXPECT_TRUE(offers.held_for_other(kOne, kOther, kNow));
    EXPECT_FALSE(offers.held_for_other(first, kOther, kNow));
    EXPECT_TRUE(offers.held_for_other(first.plus(1), kOther, kNow));
}

TEST(HeldOffers, EndWhenTheirClientLetsGo) {
    HeldOffers offers;
    offers.hold(kOne, kClient, kNow + seconds(10));
    offers.let_go(kOne, kOther, kNow);
    EXPECT_TRUE(offers.held_for_other(kOne, kOther, kNow)) << "it was not his";
    offers.let_go(kOne, kClient, kNow);
    offers.let_go(kOne, kClient, kNow);
    EXPECT_FALSE(offers.held_for_other(kOne, kOther, kNow));
}

TEST(HeldOffers, AreFoundByTheirOwner) {
    HeldOffers offers;
    const auto held_for = [&](const Bytes& owner) {
        const HeldOffers::Hold* hold = offers.hold_for(hash64(owner, HashSeed::Probe), kNow);
        return hold != nullptr ? hold->address : Ip();
    };
    offers.hold(kOne, kClient, kNow + seconds(10));
    offers.hold(kTwo, kClient, kNow + seconds(10));
    offers.let_go(kOne, kClient, kNow);
    EXPECT_EQ(held_for(kClient), kTwo);
    offers.hold(kTwo, kOther, kNow + seconds(10));
    EXPECT_EQ(held_for(kClient), Ip());
    EXPECT_EQ(held_for(kOther), kTwo);
    offers.expire(kNow + seconds(10));
    EXPECT_EQ(held_for(kOther), Ip());
}

}  // namespace
}  // namespace leasehold
