// Tests the repair of IPv6 leases that overlap: it keeps both, ends one, or reports a conflict.

#include <algorithm>
#include <array>

#include "tests/store/repair/repair_contract.h"

namespace leasehold::test {
namespace {

Lease address_wish(unsigned n, const std::string& text) {
    Lease lease = prefix_wish(n, (text + "/128").c_str());
    lease.kind = LeaseKind::Na;
    return lease;
}

Writes claim_excluding(const Lease& lease, const char* excluded) {
    return {{}, {{.lease = lease, .excluded = *Prefix::from_text(excluded)}}};
}

TEST_P(RepairContract, AClaimCannotOvertakeTheRestoringOfAPrefixThatItOverlaps) {
    EXPECT_FALSE(overtakes(claim(prefix_wish(2, "2001:db8:1:10::/60")),
                           {{}, given_lately(prefix_wish(1, "2001:db8:1::/56"))}));
    EXPECT_FALSE(overtakes(claim(prefix_wish(4, "2001:db8:2::/56")),
                           {{}, given_lately(prefix_wish(3, "2001:db8:2:10::/60"))}));
    EXPECT_EQ(bed_->rows(LeaseKind::Pd).size(), 2U);
}

TEST_P(RepairContract, APrefixIsNotRestoredIfAnOverlappingOneWasGivenSinceTheDecision) {
    const auto is_restored = [&](const Lease& lost, const Lease& rival) {
        const RowSwap swap{{}, given_lately(lost)};
        EXPECT_EQ(commit(claim(rival)).kind, kApplied);
        return swap_alone(*bed_->session(), swap);
    };
    EXPECT_FALSE(
        is_restored(prefix_wish(1, "2001:db8:1::/56"), prefix_wish(2, "2001:db8:1:10::/60")));
    EXPECT_FALSE(
        is_restored(prefix_wish(3, "2001:db8:2:10::/60"), prefix_wish(4, "2001:db8:2::/56")));
    EXPECT_TRUE(
        is_restored(prefix_wish(5, "2001:db8:3:10::/60"), prefix_wish(6, "2001:db8:3::/60")));
    EXPECT_EQ(bed_->rows(LeaseKind::Pd).size(), 4U);
}

TEST_P(RepairContract, ALateFrontendComparesAddressesWithPrefixesExceptInExcludedParts) {
    Frontend one = start("one"), late = start("late");
    const auto give = [](Frontend& frontend, const Writes& writes) {
        EXPECT_EQ(write(frontend, writes).kind, kApplied);
    };
    stop_replication();
    give(late, claim(prefix_wish(1, "2001:db8:1::/56")));
    give(late, claim(address_wish(2, "2001:db8:2::5")));
    give(late, claim_excluding(prefix_wish(3, "2001:db8:3::/56"), "2001:db8:3:1::/64"));
    give(late, claim_excluding(address_wish(4, "2001:db8:4:1::5"), "2001:db8:4::/56"));
    fail_over();
    EXPECT_FALSE(comes_back(one));
    pass_deadline();
    EXPECT_TRUE(comes_back(one));
    give(one, claim(address_wish(5, "2001:db8:1::5")));
    give(one, claim(prefix_wish(6, "2001:db8:2::/56")));
    give(one, claim(address_wish(7, "2001:db8:3:1::5")));
    give(one, claim(prefix_wish(8, "2001:db8:4::/56")));

    EXPECT_TRUE(comes_back(late));
    EXPECT_EQ(assigned(LeaseKind::Na), "2001:db8:1::5 2001:db8:3:1::5 2001:db8:4:1::5 ");
    EXPECT_EQ(assigned(LeaseKind::Pd), "2001:db8:2:: 2001:db8:3:: 2001:db8:4:: ");
    EXPECT_EQ(notes_.count(RepairNote::Conflict), 2U);
}

TEST_P(RepairContract, ALateFrontendHoldsAnAddressThatALaterPrefixMayExclude) {
    Frontend one = start("one"), late = start("late");
    stop_replication();
    write(late, claim(address_wish(1, "2001:db8:1:1::5")));
    fail_over();
    EXPECT_FALSE(comes_back(one));
    pass_deadline();
    EXPECT_TRUE(comes_back(one));
    write(one, claim_excluding(prefix_wish(2, "2001:db8:1::/56"), "2001:db8:1:1::/64"));
    EXPECT_TRUE(comes_back(late));
    EXPECT_EQ(notes_.count(RepairNote::Conflict), 1U);
    EXPECT_EQ(late.repair->status().restored, 0U);
    const auto is_given = [&](unsigned n, const char* address) {
        return write(one, claim_excluding(address_wish(n, address), "2001:db8:1::/56")).kind ==
               kApplied;
    };
    EXPECT_FALSE(is_given(3, "2001:db8:1:1::5"));
    EXPECT_TRUE(is_given(4, "2001:db8:1:1::6"));
}

TEST_P(RepairContract, APrefixInTheExcludedPartOfAnotherIsRestoredInAnyOrder) {
    std::array frontends{start("inner"), start("outer"), start("confirms")};
    auto& [inner, outer, confirms] = frontends;
    stop_replication();
    std::array order{0U, 1U, 2U};
    unsigned n = 0;
    do {
        const std::string site = "2001:db8:" + std::to_string(++n);
        const std::string link = site + ":1::/64", whole = site + "::/56";
        EXPECT_EQ(write(inner, claim(prefix_wish(2 * n, link.c_str()))).kind, kApplied);
        const Outcome granted =
            write(outer, claim_excluding(prefix_wish(2 * n + 1, whole.c_str()), link.c_str()));
        EXPECT_TRUE(confirms.store->remember(granted.claimed.at(0)));
        const std::vector<Lease> acknowledged = bed_->rows(LeaseKind::Pd);
        fail_over();
        for (const unsigned next : order) comes_back(frontends.at(next));
        for (Frontend& each : frontends) EXPECT_TRUE(comes_back(each));
        EXPECT_EQ(bed_->rows(LeaseKind::Pd), acknowledged) << "order " << n;
        stop_replication();
    } while (std::ranges::next_permutation(order).found);
    EXPECT_EQ(notes_.count(RepairNote::Conflict), 0U);
}

TEST_P(RepairContract, ARestoredLeaseEndsAnOverlappingOneWhoseReleaseNobodyRepeats) {
    Frontend one = start("one");
    commit(claim(address_wish(1, "2001:db8:1:1::5")));
    commit(claim(prefix_wish(2, "2001:db8:2::/56")));
    commit(claim(prefix_wish(3, "2001:db8:3:1::/64")));
    stop_replication();
    run("DELETE FROM lease");
    const Outcome granted = write(one, claim(prefix_wish(4, "2001:db8:1::/56")));
    EXPECT_TRUE(one.store->remember(granted.claimed.at(0)));
    EXPECT_EQ(write(one, claim(address_wish(5, "2001:db8:2:1::5"))).kind, kApplied);
    EXPECT_EQ(write(one, claim(address_wish(6, "2001:db8:3:1::5"))).kind, kApplied);
    fail_over();
    EXPECT_TRUE(comes_back(one));
    EXPECT_EQ(assigned(LeaseKind::Na), "2001:db8:2:1::5 2001:db8:3:1::5 ");
    EXPECT_EQ(assigned(LeaseKind::Pd), "2001:db8:1:: ");
}

TEST_P(RepairContract, AConfirmedAddressDoesNotEndThePrefixThatExcludesIt) {
    Frontend one = start("one");
    write(one, claim_excluding(prefix_wish(1, "2001:db8:1::/56"), "2001:db8:1:1::/64"));
    stop_replication();
    const Outcome granted =
        commit(claim_excluding(address_wish(2, "2001:db8:1:1::5"), "2001:db8:1::/56"));
    EXPECT_TRUE(one.store->remember(granted.claimed.at(0)));
    fail_over();
    EXPECT_TRUE(comes_back(one));
    EXPECT_EQ(assigned(LeaseKind::Na), "2001:db8:1:1::5 ");
    EXPECT_EQ(assigned(LeaseKind::Pd), "2001:db8:1:: ");
}

TEST_P(RepairContract, ManyAddressesInTheExcludedPartDoNotHideAConflict) {
    Frontend one = start("one"), late = start("late");
    stop_replication();
    write(late, claim_excluding(prefix_wish(1, "2001:db8:1::/56"), "2001:db8:1:1::/64"));
    fail_over();
    EXPECT_FALSE(comes_back(one));
    pass_deadline();
    EXPECT_TRUE(comes_back(one));
    for (unsigned n = 10; n < 80; ++n) {
        write(one, claim(address_wish(n, "2001:db8:1:1::" + std::to_string(n))));
    }
    write(one, claim(address_wish(2, "2001:db8:1:2::5")));
    EXPECT_TRUE(comes_back(late));
    EXPECT_EQ(notes_.count(RepairNote::Conflict), 1U);
}

TEST_P(RepairContract, ALateFrontendRestoresManyScatteredAddresses) {
    constexpr unsigned kLeases = 256;
    Frontend one = start("one"), late = start("late");
    stop_replication();
    Random random(1);
    std::vector<Writes> batch;
    for (unsigned n = 1; n <= kLeases; ++n) {
        Lease lease = address_wish(n, "2001:db8::");
        lease.address = lease.address.plus_prefixes(random.next(), 128);
        batch.push_back(claim(lease));
    }
    for (std::size_t at = 0; at < kLeases; at += 64) {
        ASSERT_TRUE(late.store->commit(std::span(batch).subspan(at, 64)));
    }
    fail_over();
    EXPECT_FALSE(comes_back(one));
    pass_deadline();
    EXPECT_TRUE(comes_back(one));
    EXPECT_TRUE(comes_back(late));
    EXPECT_EQ(late.repair->status().restored, kLeases);
}

TEST_P(RepairContract, ALateRestoreAndAClaimOfTheOtherKindCannotBothSucceed) {
    const auto late_swap = [&](const Lease& lost) {
        return RowSwap{.before = {}, .after = given_lately(lost), .compares_kinds = true};
    };
    const auto is_restored = [&](const Lease& lost, const Lease& rival) {
        const RowSwap swap = late_swap(lost);
        EXPECT_EQ(commit(claim(rival)).kind, kApplied);
        return swap_alone(*bed_->session(), swap);
    };
    EXPECT_FALSE(is_restored(address_wish(1, "2001:db8:1::5"), prefix_wish(2, "2001:db8:1::/56")));
    EXPECT_FALSE(is_restored(prefix_wish(3, "2001:db8:2::/56"), address_wish(4, "2001:db8:2::5")));
    EXPECT_FALSE(overtakes(claim(prefix_wish(6, "2001:db8:3::/56")),
                           late_swap(address_wish(5, "2001:db8:3::5"))));
    EXPECT_FALSE(overtakes(claim(address_wish(8, "2001:db8:4::5")),
                           late_swap(prefix_wish(7, "2001:db8:4::/56"))));
}

}  // namespace
}  // namespace leasehold::test
