// Promise P1 for IPv6: whatever was delegated before, and whatever a reload changes, two leases
// never have an address in common.

#include <algorithm>
#include <barrier>
#include <thread>

#include "domain/overlap.h"
#include "store/open/sql_stores.h"
#include "tests/store/contract.h"
#include "tests/store/troubled_session.h"
#include "tests/support/soak.h"
#include "tests/support/waiting.h"

namespace leasehold::test {
namespace {

Prefix prefix(std::string_view text) { return Prefix::from_text(text).value(); }

/// Client n wants these addresses.
Claim wanted(unsigned n, const Prefix& what) {
    Lease lease = wish(n, what.address);
    lease.kind = what.length == 128 ? LeaseKind::Na : LeaseKind::Pd;
    lease.prefix_length = what.length;
    lease.owner = owner_key(lease.kind, kSubnet, 0, client(n));
    return {lease};
}
Writes claim6(unsigned n, std::string_view what) { return {{}, {wanted(n, prefix(what))}}; }

constexpr const char* kHome = "2001:db8:0:100::/56";

TEST_P(Contract, ANewLeaseOverlapsWithNoneOfAnotherLength) {
    ASSERT_EQ(kind_of(claim6(1, kHome)), kApplied);
    // Around it, inside it, and at both of its ends.
    for (const char* in_way : {"2001:db8::/48", "2001:db8::/32", "2001:db8:0:100::/57",
                               "2001:db8:0:180::/60", "2001:db8:0:1ff::/64",
                               "2001:db8:0:100::1/128", "2001:db8:0:1ff:ffff:ffff:ffff:ffff/128"}) {
        EXPECT_EQ(kind_of(claim6(2, in_way)), kConflict) << in_way;
    }
    unsigned n = 2;
    for (const char* beside : {"2001:db8::/56", "2001:db8:0:200::/55", "2001:db8:1::/48",
                               "2001:db8:0:ff00::/64", "2001:db8:0:ff01::1/128"}) {
        EXPECT_EQ(kind_of(claim6(n++, beside)), kApplied) << beside;
    }
    EXPECT_EQ(kind_of(claim6(1, kHome)), kApplied) << "what it has it keeps";
}

TEST_P(Contract, ALargePrefixIsFoundTakenByItsLastAddress) {
    taken(wanted(1, prefix("2001:db8:0:1ff:ffff:ffff:ffff:ffff/128")).lease);
    EXPECT_EQ(kind_of(claim6(2, kHome)), kConflict);
    EXPECT_EQ(kind_of(claim6(2, "2001:db8::/48")), kConflict);
    EXPECT_EQ(kind_of(claim6(2, "2001:db8:0:100::/57")), kApplied);
}

TEST_P(Contract, WhatHasExpiredOrWasReleasedIsNotInTheWay) {
    use_wide_margin();
    const Lease old = taken(wanted(1, prefix(kHome)).lease);
    bed_->pass(seconds(kLifetime) + kWideMargin - seconds(60));
    EXPECT_EQ(kind_of(claim6(2, "2001:db8::/48")), kConflict);
    bed_->pass(seconds(61));
    ASSERT_EQ(kind_of(claim6(2, "2001:db8::/48")), kApplied);
    commit(change(release(*row_at(prefix("2001:db8::/48").address))));
    EXPECT_EQ(kind_of(claim6(3, "2001:db8:0:180::/60")), kApplied);
    commit(change(decline(*row_at(prefix("2001:db8:0:180::/60").address), 600)));
    EXPECT_EQ(kind_of(claim6(4, "2001:db8::/55")), kConflict) << "declined is not free";
    // Its client is still remembered, and others have a part of what it had.
    EXPECT_EQ(row_at(old.address)->owner, old.owner);
    EXPECT_EQ(kind_of(claim6(1, kHome)), kConflict);
}

TEST_P(Contract, AClientThatComesBackLateGetsItsPrefixIfNobodyHasAPart) {
    const Lease first = taken(wanted(1, prefix(kHome)).lease);
    bed_->pass(seconds(2LL * kLifetime));
    const Lease again = taken(wanted(1, prefix(kHome)).lease);
    EXPECT_GT(again.changed_at, first.changed_at);
    EXPECT_EQ(taken(wanted(1, prefix(kHome)).lease).changed_at, again.changed_at) << "a renewal";
}

// A reload has changed delegated-len. A renewal that was held up does not undo what the client was
// given since.
TEST_P(Contract, APrefixChangesItsLengthOnlyWhereItsClientLetsItGo) {
    const Lease small = taken(wanted(1, prefix("2001:db8::/56")).lease);
    EXPECT_EQ(kind_of(claim6(1, "2001:db8::/48")), kConflict);
    EXPECT_EQ(kind_of(claim6(1, "2001:db8::/60")), kConflict);
    EXPECT_EQ(row_at(small.address), small);
    Writes shrinks = change(let_go(small));
    shrinks.claims = {wanted(1, prefix("2001:db8::/60"))};
    EXPECT_EQ(kind_of(shrinks), kApplied);
    EXPECT_EQ(kind_of(claim6(3, "2001:db8:0:10::/60")), kApplied);
}

TEST_P(Contract, WhatAClientLetsGoIsNotInItsOwnWay) {
    const Lease small = taken(wanted(1, prefix(kHome)).lease);
    Writes grows = change(let_go(small));
    grows.claims = {wanted(1, prefix("2001:db8::/48"))};
    EXPECT_EQ(kind_of(grows), kApplied);
    EXPECT_EQ(kind_of(claim6(2, kHome)), kConflict);
}

TEST_P(Contract, AnOverlapLeavesNothingOfItsExchangeAndHurtsNoNeighbour) {
    taken(wanted(1, prefix(kHome)).lease);
    Writes both = claim6(2, "2001:db8:1::1/128");
    both.claims.push_back(wanted(2, prefix("2001:db8:0:180::/60")));
    const auto outcomes =
        commit({claim6(3, "2001:db8:2::/56"), both, claim6(4, "2001:db8:3::/56")});
    EXPECT_EQ(outcomes[0].kind, kApplied);
    EXPECT_EQ(outcomes[1].kind, kConflict);
    EXPECT_TRUE(outcomes[1].claimed.empty());
    EXPECT_EQ(outcomes[1].lost, both.claims[1].lease.address);
    EXPECT_EQ(outcomes[2].kind, kApplied);
    EXPECT_EQ(row_at(both.claims[0].lease.address), std::nullopt);
    EXPECT_EQ(bed_->rows(LeaseKind::Pd).size(), 3U);
}

TEST_P(Contract, OfTwoClaimsOfABatchThatOverlapTheLaterConflicts) {
    const auto outcomes =
        commit({claim6(1, "2001:db8:0:180::/60"), claim6(2, kHome),
                claim6(3, "2001:db8:0:18f::1/128"), claim6(4, "2001:db8:1::/56")});
    EXPECT_EQ(outcomes[0].kind, kApplied);
    EXPECT_EQ(outcomes[1].kind, kConflict);
    EXPECT_EQ(outcomes[2].kind, kConflict);
    EXPECT_EQ(outcomes[3].kind, kApplied);
    Writes itself = claim6(5, "2001:db8:2::/48");
    itself.claims.push_back(wanted(5, prefix("2001:db8:2::1/128")));
    EXPECT_EQ(kind_of(itself), kConflict) << "it may ask for others";
}

// RFC 6603: a provider's router has an address of the link in the prefix that it delegates.
TEST_P(Contract, TheExcludedPartOfAPrefixIsLeasedToOthers) {
    const Prefix home = prefix(kHome), left_out = prefix("2001:db8:0:1ff::/64");
    Claim delegated = wanted(1, home);
    delegated.excluded = left_out;
    Claim uplink = wanted(1, prefix("2001:db8:0:1ff::1/128"));
    uplink.excluded = home;
    ASSERT_EQ(kind_of({{}, {uplink, delegated}}), kApplied);
    Claim later = wanted(2, prefix("2001:db8:0:1ff::2/128"));
    EXPECT_EQ(kind_of({{}, {later}}), kConflict) << "nobody says that it was left out";
    later.excluded = home;
    EXPECT_EQ(kind_of({{}, {later}}), kApplied);
    // Given anew, with others in the part, and behind it.
    commit(change(release(*row_at(home.address))));
    delegated = wanted(3, home);
    delegated.excluded = left_out;
    EXPECT_EQ(kind_of({{}, {delegated}}), kApplied);
    commit(change(release(*row_at(home.address))));
    taken(wanted(4, prefix("2001:db8:0:1fe::/64")).lease);
    EXPECT_EQ(kind_of({{}, {delegated}}), kConflict);
}

// 32.1.13.185 sorts between 2001:db8:: and 2001:dba::.
TEST_P(Contract, AnIpv4LeaseIsInNoPrefix) {
    taken(1, Ip::v4(0x20010db9));
    EXPECT_EQ(kind_of(claim6(2, "2001:db8::/31")), kApplied);
}

/// Four frontends of four configurations.
class TwoAtOnce : public ::testing::TestWithParam<BedKind> {};

TEST_P(TwoAtOnce, NeverGetLeasesThatOverlap) {
    const unsigned rounds = is_soak() ? 100 : 25;
    const auto bed = make_bed(GetParam());
    const std::vector<Prefix> nested = {prefix("2001:db8::/48"), prefix("2001:db8:0:1000::/52"),
                                        prefix("2001:db8:0:1100::/56"),
                                        prefix("2001:db8:0:1111::1/128")};
    std::barrier together(static_cast<std::ptrdiff_t>(nested.size()));
    std::vector<std::vector<Prefix>> given(nested.size());
    {
        std::vector<std::jthread> frontends;
        for (unsigned i = 0; i < nested.size(); ++i) {
            frontends.emplace_back([&, i, store = std::shared_ptr(bed->store())] {
                for (unsigned round = 0; round < rounds; ++round) {
                    Prefix one = nested[i];
                    one.address = one.address.plus_prefixes(round, 48);
                    together.arrive_and_wait();
                    const auto outcomes =
                        store->commit(std::vector<Writes>{{{}, {wanted(round * 10 + i, one)}}});
                    EXPECT_TRUE(outcomes) << outcomes.error().message;
                    if (outcomes && outcomes->front().kind == kApplied) given[i].push_back(one);
                }
            });
        }
    }
    std::vector<Prefix> all;
    for (const std::vector<Prefix>& some : given) all.insert(all.end(), some.begin(), some.end());
    EXPECT_GT(all.size(), rounds / 2);
    std::ranges::sort(all, {}, &Prefix::address);
    const auto overlap = std::ranges::adjacent_find(
        all, [](const Prefix& one, const Prefix& next) { return one.contains(next.address); });
    EXPECT_EQ(overlap, all.end()) << overlap->text();
    std::size_t live = 0;
    for (const LeaseKind kind : kinds_of(Family::V6)) live += bed->rows(kind).size();
    EXPECT_EQ(live, all.size()) << "what was told is what the database has";
}

INSTANTIATE_TEST_SUITE_P(, TwoAtOnce,
                         ::testing::Values(BedKind::Memory, BedKind::Sqlite, BedKind::Postgres,
                                           BedKind::MariaDb, BedKind::MariaDbGalera),
                         bed_name);

/// What the look costs.
class CountedLook : public SqlContract {
  protected:
    void SetUp() override {
        SqlContract::SetUp();
        store_ = sql_stores(std::make_unique<TroubledSession>(bed_->session(), log_), Random(7));
    }
    /// SQLite counts milliseconds, and a renewal at the time of its claim looks like a new lease.
    void wait_for_the_next_tick() {
        const DatabaseTime start = bed_->now();
        EXPECT_TRUE(eventually([&] { return bed_->now() > start; }));
    }
    SessionLog log_;
};

TEST_P(CountedLook, IsForNewLeasesOfIpv6Alone) {
    using Names = std::vector<std::string>;
    const std::vector<Writes> batch = {claim6(1, kHome), claim6(2, "2001:db8::1/128")};
    // PostgreSQL is sent all of them at once (run_together), which costs no time to wait for.
    const bool at_once = GetParam() == BedKind::Postgres;
    const Names together = {"begin", "hold", "claim_apart", "commit"};
    commit(batch);
    EXPECT_EQ(log_.statements, at_once ? together : (Names{"begin", "claim", "around", "commit"}));
    wait_for_the_next_tick();
    log_.statements.clear();
    commit(batch);
    EXPECT_EQ(log_.statements, at_once ? together : (Names{"begin", "claim", "commit"}));
}

// What clients do all the time costs PostgreSQL one round trip, as in DHCPv4.
TEST_P(CountedLook, AndARenewalOfWhatWasJustSeenIsOneStatement) {
    using Names = std::vector<std::string>;
    Writes both = claim6(1, kHome);
    both.claims.push_back(wanted(1, prefix("2001:db8::1/128")));
    const std::vector<Writes> batch = {both, claim6(2, "2001:db8::2/128")};
    const auto first = commit(batch);
    facts(question(9, {both.claims[0].lease.address, both.claims[1].lease.address,
                       batch[1].claims[0].lease.address}));
    wait_for_the_next_tick();
    log_.statements.clear();
    const auto second = commit(batch);
    const bool at_once = GetParam() == BedKind::Postgres;
    EXPECT_EQ(log_.statements, (Names{"begin", at_once ? "renew" : "claim", "commit"}));
    for (std::size_t i = 0; i < batch.size(); ++i) {
        ASSERT_EQ(second[i].kind, kApplied);
        for (std::size_t n = 0; n < batch[i].claims.size(); ++n) {
            const Lease& renewed = second[i].claimed[n];
            EXPECT_EQ(row_at(renewed.address), renewed);
            EXPECT_EQ(renewed.changed_at, first[i].claimed[n].changed_at);
            EXPECT_GE(renewed.expires_at, first[i].claimed[n].expires_at);
        }
    }
    // An exchange with one claim cannot be left half done.
    log_.statements.clear();
    EXPECT_EQ(kind_of(batch[1]), kApplied);
    EXPECT_EQ(log_.statements, (at_once ? Names{"renew"} : Names{"begin", "claim", "commit"}));
}

// Frontends of older releases notice a slow renewal only by its locks.
TEST_P(CountedLook, AndALeaseThatEndsSoonIsRenewedUnderLocks) {
    Writes brief = claim6(1, kHome);
    brief.claims.front().lease.valid_lifetime = 20;
    commit(brief);
    facts(question(9, {prefix(kHome).address}));
    log_.statements.clear();
    EXPECT_EQ(kind_of(brief), kApplied);
    EXPECT_EQ(log_.count("hold"), GetParam() == BedKind::Postgres ? 1U : 0U);
}

TEST_P(CountedLook, AndWhatWasSeenIsNotRenewedOnceOthersHaveAPartOfIt) {
    const std::vector<Writes> batch = {claim6(1, kHome), claim6(2, "2001:db8::2/128")};
    const Lease home = commit(batch)[0].claimed[0];
    facts(question(9, {home.address, batch[1].claims[0].lease.address}));
    const auto other = bed_->store();
    ASSERT_TRUE(other->commit(std::vector{change(release(home))}));
    ASSERT_TRUE(other->commit(std::vector{claim6(7, "2001:db8:0:180::/60")}));
    const auto outcomes = commit(batch);
    EXPECT_EQ(outcomes[0].kind, kConflict);
    EXPECT_EQ(outcomes[1].kind, kApplied);
}

INSTANTIATE_TEST_SUITE_P(, CountedLook,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
