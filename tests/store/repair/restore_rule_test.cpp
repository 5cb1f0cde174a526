#include "store/repair/restore_rule.h"

#include <algorithm>
#include <map>

#include "domain/events/lease_event.h"
#include "domain/overlap.h"
#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

DatabaseTime at_second(int second) { return DatabaseTime{} + seconds(1'000'000 + second); }

const RestoreTerms kInTime{at_second(101), at_second(100), false};
const RestoreTerms kTooLate{at_second(120), at_second(100), true};

Lease given_at(int second, unsigned n, const Ip& at) {
    Lease row = wish(n, at);
    row.changed_at = at_second(second);
    row.expires_at = row.changed_at + seconds(kLifetime);
    row.write_id = 2 * static_cast<std::uint64_t>(second);
    return row;
}

Lease released_at(int second, Lease row) {
    row.state = LeaseState::Released;
    row.expires_at = row.changed_at = at_second(second);
    return row;
}

Lease without_end(Lease row) {
    row.valid_lifetime = kInfiniteLifetime;
    row.expires_at = DatabaseTime::never();
    return row;
}

Lease prefix_given_at(int second, unsigned n, const char* text) {
    const Prefix prefix = *Prefix::from_text(text);
    Lease row = given_at(second, n, prefix.address);
    row.kind = LeaseKind::Pd;
    row.prefix_length = prefix.length;
    return row;
}

Exclusions excluding(const Lease& write, std::optional<Prefix> excluded) {
    return {{{write.address, write.write_id}, excluded}};
}

/// The live leases after each row was repeated by a frontend of its own. A claim excludes
/// nothing unless `known` says so.
std::vector<Lease> live_after(const std::vector<Lease>& stored, const std::vector<Lease>& repeated,
                              const RestoreTerms& terms, Exclusions known = {}) {
    for (const Lease& row : repeated) known.merge(excluding(row, std::nullopt));
    std::map<Ip, Lease> table;
    for (const Lease& row : stored) table[row.address] = row;
    std::vector<Lease> rows = stored;
    for (const Lease& one : repeated) {
        for (const RowSwap& swap : decide_restore({&one, 1}, rows, terms, known).swaps) {
            if (swap.changes_row) table[swap.after.address] = swap.after;
        }
        rows.clear();
        for (const auto& entry : table) rows.push_back(entry.second);
    }
    std::erase_if(rows, [](const Lease& row) { return row.state != LeaseState::Assigned; });
    return rows;
}

TEST(RestoreRule, TheResultDoesNotDependOnTheOrderOfFrontends) {
    const Lease old = given_at(1, 1, address(1));
    std::vector<Lease> lost = {
        released_at(2, old), given_at(3, 2, address(1)), given_at(4, 1, address(2)),
        released_at(5, given_at(4, 1, address(2))), given_at(6, 1, address(3))};
    const std::vector<Lease> expected = {lost[1], lost[4]};
    do {
        ASSERT_EQ(live_after({old}, lost, kInTime), expected);
    } while (std::ranges::next_permutation(lost, {}, &Lease::changed_at).found);
}

TEST(RestoreRule, AWriteThatWasNotLostChangesNothingAndIsNoConflict) {
    const std::vector<Lease> remembered = {given_at(1, 1, address(1)), given_at(2, 2, address(2))};
    const std::vector<Lease> stored = {remembered[0], given_at(9, 3, address(2))};
    for (const RestoreTerms& terms : {kInTime, kTooLate}) {
        const RestoreDecision decision = decide_restore(remembered, stored, terms);
        EXPECT_TRUE(decision.swaps.empty());
        EXPECT_TRUE(decision.conflicts.empty());
    }
}

TEST(RestoreRule, ALateFrontendDisplacesNoLiveLease) {
    const Lease lost = given_at(50, 1, address(1));
    for (const int second : {40, 110}) {
        const Lease holder = given_at(second, 2, address(1));
        const RestoreDecision decision = decide_restore({&lost, 1}, {&holder, 1}, kTooLate);
        EXPECT_TRUE(decision.swaps.empty());
        ASSERT_EQ(decision.conflicts.size(), 1U);
        EXPECT_EQ(decision.conflicts.front().holder, holder);
    }
}

TEST(RestoreRule, AReleaseAtTheOldPrimaryDoesNotEndALeaseOfTheNewOne) {
    const Lease holder = given_at(105, 2, address(1));
    Lease ended = released_at(115, given_at(110, 1, address(1)));
    ended.owner.clear();
    EXPECT_EQ(live_after({holder}, {ended}, kTooLate), std::vector{holder});
}

TEST(RestoreRule, ALateRenewalReplacesTheMarkOfAReclaimButNotARelease) {
    const Lease renewed = given_at(50, 1, address(1));
    Lease reclaimed = given_at(-3500, 1, address(1));
    reclaimed.state = LeaseState::ExpiredReclaimed;
    reclaimed.changed_at = at_second(115);
    EXPECT_EQ(live_after({reclaimed}, {renewed}, kTooLate), std::vector{renewed});
    EXPECT_TRUE(live_after({released_at(115, renewed)}, {renewed}, kTooLate).empty());
}

TEST(RestoreRule, ALateReleaseEndsNoInfiniteLeaseThatItsClientMayHaveTakenAgain) {
    const Lease stored = without_end(given_at(1, 1, address(1)));
    Lease ended = released_at(50, stored);
    EXPECT_TRUE(live_after({stored}, {ended}, kInTime).empty());
    EXPECT_EQ(live_after({stored}, {ended}, kTooLate), std::vector{stored});
    ended.owner.clear();
    EXPECT_EQ(live_after({stored}, {ended}, kTooLate), std::vector{stored});
}

TEST(RestoreRule, ALateExpiryEndsNoInfiniteLeaseThatItsClientMayHaveRenewed) {
    const Lease stored = without_end(given_at(1, 1, address(1)));
    Lease shortened = given_at(50, 1, address(1));
    shortened.valid_lifetime = 10;
    shortened.expires_at = at_second(60);
    EXPECT_EQ(live_after({stored}, {shortened}, kTooLate), std::vector{stored});
    shortened.state = LeaseState::ExpiredReclaimed;
    shortened.changed_at = at_second(70);
    EXPECT_TRUE(live_after({stored}, {shortened}, kInTime).empty());
    EXPECT_EQ(live_after({stored}, {shortened}, kTooLate), std::vector{stored});
    shortened.owner.clear();
    EXPECT_EQ(live_after({stored}, {shortened}, kTooLate), std::vector{stored});
}

TEST(RestoreRule, ALateRenewalShortensNoInfiniteLeaseThatItsClientMayHaveRenewed) {
    const Lease stored = without_end(given_at(1, 1, address(1)));
    const Lease shortened = given_at(50, 1, address(1));
    EXPECT_EQ(live_after({stored}, {shortened}, kInTime), std::vector{shortened});
    const std::vector lost{shortened, released_at(55, shortened), given_at(60, 2, address(1))};
    EXPECT_EQ(decide_restore(lost, {&stored, 1}, kTooLate).conflicts.size(), 1U);
    EXPECT_EQ(live_after({stored}, {shortened}, kTooLate), std::vector{stored});
}

TEST(RestoreRule, ALateGrantConflictsWithTheInfiniteLeaseThatWasReleasedForIt) {
    const std::vector stored{without_end(given_at(1, 1, address(1)))};
    const std::vector lost{released_at(50, stored[0]), given_at(60, 2, address(1))};
    EXPECT_EQ(live_after(stored, lost, kInTime), std::vector{lost[1]});
    EXPECT_EQ(live_after(stored, lost, kTooLate), stored);
    const auto conflicts = decide_restore(lost, stored, kTooLate).conflicts;
    ASSERT_EQ(conflicts.size(), 1U);
    EXPECT_EQ(conflicts[0].lost, lost[1]);
    EXPECT_EQ(conflicts[0].holder, stored[0]);
}

TEST(RestoreRule, TheRenewalOfAnOldInfiniteLeaseIsNoOldEvent) {
    const Lease stored = without_end(given_at(-900'000, 1, address(1)));
    Lease renewed = stored;
    ++renewed.write_id;
    EXPECT_EQ(events_of_swap({stored, renewed}, kInTime.now).at(0).at, kInTime.now);
}

TEST(RestoreRule, OfTwoOverlappingPrefixesTheLaterOneStays) {
    const Lease large = prefix_given_at(1, 1, "2001:db8:100::/56");
    const Lease small = prefix_given_at(2, 2, "2001:db8:100:10::/60");
    EXPECT_EQ(live_after({large}, {small}, kInTime), std::vector{small});
    EXPECT_EQ(live_after({small}, {large}, kInTime), std::vector{small});
    const Lease since = prefix_given_at(110, 3, "2001:db8:100::/56");
    EXPECT_EQ(decide_restore({&small, 1}, {&since, 1}, kTooLate).conflicts.size(), 1U);
}

Lease address_given_at(int second, unsigned n, const char* text) {
    Lease row = prefix_given_at(second, n, text);
    row.kind = LeaseKind::Na;
    return row;
}

TEST(RestoreRule, AnAddressInAPrefixIsAConflictOnlyIfNoPrimaryHasSeenBoth) {
    const Lease lost = prefix_given_at(50, 1, "2001:db8:100::/56");
    const auto conflicts = [&](int second, std::vector<Lease> stored, const Exclusions& known) {
        stored.push_back(address_given_at(second, 2, "2001:db8:100::5/128"));
        const RestoreDecision decision = decide_restore({&lost, 1}, stored, kTooLate, known);
        EXPECT_EQ(decision.swaps.size() + decision.conflicts.size(), 1U);
        return !decision.conflicts.empty();
    };
    EXPECT_TRUE(conflicts(110, {}, {}));
    EXPECT_FALSE(conflicts(60, {}, {}));
    const Prefix link = *Prefix::from_text("2001:db8:100::/64");
    EXPECT_FALSE(conflicts(110, {}, excluding(lost, link)));
    EXPECT_TRUE(conflicts(110, {}, {{{lost.address, lost.write_id - 1}, link}}));
    EXPECT_FALSE(conflicts(110, {prefix_given_at(1, 1, "2001:db8:100::/56")}, {}));
}

TEST(RestoreRule, ALateSwapNeedsRoomAmongLeasesOfBothKinds) {
    const Lease lost = address_given_at(50, 1, "2001:db8:100::5/128");
    const auto is_blocked = [&](int second, const RestoreTerms& terms) {
        const Lease rival = prefix_given_at(second, 2, "2001:db8:100::/56");
        const auto swaps = decide_restore({&lost, 1}, {}, terms).swaps;
        return overlaps_later_lease(swaps, {&rival, 1}, terms.now);
    };
    EXPECT_TRUE(is_blocked(110, kTooLate));
    EXPECT_FALSE(is_blocked(60, kTooLate));
    EXPECT_FALSE(is_blocked(60, kInTime));
}

TEST(RestoreRule, AnExpiredGrantDoesNotHideTheConflictOfItsRenewal) {
    const char* const text = "2001:db8:100::5/128";
    const std::vector lost{address_given_at(-3500, 1, text), address_given_at(50, 1, text)};
    const std::vector stored{prefix_given_at(110, 2, "2001:db8:100::/56")};
    EXPECT_EQ(decide_restore(lost, stored, kTooLate).conflicts.size(), 1U);
}

Lease renewed_at(int second, Lease row) {
    row.expires_at = at_second(second) + seconds(kLifetime);
    row.write_id = 2 * static_cast<std::uint64_t>(second);
    return row;
}

/// Expects the same live leases in whatever order the writes are repeated.
void expect_in_any_order(std::vector<Lease> writes, const Exclusions& known,
                         const std::vector<Lease>& live) {
    std::ranges::sort(writes, {}, &Lease::write_id);
    do {
        ASSERT_EQ(live_after({}, writes, kInTime, known), live);
    } while (std::ranges::next_permutation(writes, {}, &Lease::write_id).found);
}

TEST(RestoreRule, APrefixInTheExcludedPartOfAnotherStaysBesideIt) {
    const Lease inner = prefix_given_at(1, 1, "2001:db8:100:1::/64");
    const Lease outer = prefix_given_at(2, 2, "2001:db8:100::/56");
    const Exclusions known = excluding(outer, space_of(inner));
    expect_in_any_order({inner, outer}, known, {outer, inner});
    const Lease renewed = renewed_at(3, inner);
    expect_in_any_order({inner, outer, renewed}, known, {outer, renewed});
    // A reload has removed the exclusion, which ends neither lease.
    const Lease outer_renewed = renewed_at(4, outer);
    expect_in_any_order({inner, outer, renewed, outer_renewed}, known, {outer_renewed, renewed});
}

TEST(RestoreRule, AnAddressAndAPrefixStayIfOnlyTheLaterClaimKnewOfTheExclusion) {
    const Prefix link = Prefix::from_text("2001:db8:100:1::/64").value();
    const Lease address = address_given_at(2, 1, "2001:db8:100:1::5/128");
    const Lease earlier = prefix_given_at(1, 2, "2001:db8:100::/56");
    const Lease later = prefix_given_at(3, 2, "2001:db8:100::/56");
    expect_in_any_order({earlier, address}, excluding(address, space_of(earlier)),
                        {earlier, address});
    expect_in_any_order({address, later}, excluding(later, link), {later, address});

    Lease in_same_commit = prefix_given_at(2, 1, "2001:db8:100::/56");
    in_same_commit.owner.push_back(1);
    ++in_same_commit.write_id;
    expect_in_any_order({address, in_same_commit}, excluding(address, space_of(earlier)),
                        {in_same_commit, address});
}

TEST(RestoreRule, TheRenewalOfAnInfinitePrefixEndsNoAddressThatItOnceExcluded) {
    const Lease address = address_given_at(1, 1, "2001:db8:100:1::5/128");
    const Lease renewed = without_end(prefix_given_at(2, 2, "2001:db8:100::/56"));
    EXPECT_EQ(live_after({address}, {renewed}, kInTime), (std::vector{renewed, address}));
}

TEST(RestoreRule, ALateRenewalAroundAnInfiniteLeaseIsAConflict) {
    const Lease endless = without_end(prefix_given_at(1, 1, "2001:db8:100:1::/64"));
    const Lease granted = prefix_given_at(3, 2, "2001:db8:100::/56");
    const std::vector lost{released_at(2, endless), granted, renewed_at(4, granted)};
    const RestoreDecision decision = decide_restore(lost, {&endless, 1}, kTooLate);
    EXPECT_EQ(decision.conflicts.size(), 1U);
    EXPECT_TRUE(std::ranges::none_of(decision.swaps, &RowSwap::changes_row));
}

TEST(RestoreRule, ALateFrontendsLaterLeaseReplacesItsOwnEarlierOne) {
    const Lease earlier = prefix_given_at(1, 1, "2001:db8:100::/56");
    const Lease later = prefix_given_at(3, 2, "2001:db8:100:80::/57");
    const auto decide = [&](const Lease& stored) {
        return decide_restore(std::vector{earlier, later}, {&stored, 1}, kTooLate,
                              excluding(later, std::nullopt));
    };
    const auto decision = decide(released_at(110, prefix_given_at(2, 3, "2001:db8:100::/57")));
    EXPECT_TRUE(decision.conflicts.empty());
    ASSERT_EQ(decision.swaps.size(), 2U);
    EXPECT_EQ(decision.swaps[0].after.state, LeaseState::Released);
    EXPECT_EQ(decision.swaps[1].after, later);
    const Lease may_be_reused = prefix_given_at(0, 1, "2001:db8:100::/56");
    EXPECT_EQ(decide(may_be_reused).conflicts.size(), 1U);
}

TEST(RestoreRule, ALateFrontendEndsNoRestoredPrefixThatMayStillBeValid) {
    const auto expect_conflict = [](const Lease& prefix, const Lease& later) {
        const RestoreDecision decision = decide_restore(std::vector{prefix, later}, {}, kTooLate);
        EXPECT_EQ(decision.conflicts.size(), 1U);
        EXPECT_EQ(decision.swaps.at(0).after, prefix);
    };
    expect_conflict(prefix_given_at(102, 1, "2001:db8:100::/56"),
                    address_given_at(103, 2, "2001:db8:100:1::5/128"));
    expect_conflict(without_end(prefix_given_at(1, 1, "2001:db8:100::/56")),
                    without_end(prefix_given_at(3, 2, "2001:db8:100:80::/57")));
}

TEST(RestoreRule, AHoldReplacesNoRegistration) {
    const Lease lost = address_given_at(50, 1, "2001:db8:100:1::5/128");
    std::vector stored{prefix_given_at(110, 2, "2001:db8:100::/56"),
                       address_given_at(111, 3, "2001:db8:100:1::5/128")};
    stored.back().state = LeaseState::Registered;
    const RestoreDecision decision = decide_restore({&lost, 1}, stored, kTooLate);
    EXPECT_EQ(decision.conflicts.size(), 1U);
    EXPECT_TRUE(decision.swaps.empty());
}

TEST(RestoreRule, AReleasedPrefixMakesRoomForOneAroundItInAnyOrder) {
    const Lease inner = prefix_given_at(1, 1, "2001:db8:100:1::/64");
    Lease released = released_at(2, inner);
    ++released.write_id;
    const Lease outer = prefix_given_at(3, 2, "2001:db8:100::/56");
    expect_in_any_order({inner, released, outer}, {}, {outer});
    EXPECT_EQ(live_after({inner}, {outer}, kInTime), std::vector{outer}) << "without the release";
}

}  // namespace
}  // namespace leasehold::test
