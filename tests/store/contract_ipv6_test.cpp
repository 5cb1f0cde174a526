// DHCPv6: a message asks for several addresses and prefixes, and gets all that it is told, or
// nothing.

#include <algorithm>

#include "store/open/sql_stores.h"
#include "tests/store/contract.h"
#include "tests/store/troubled_session.h"

namespace leasehold::test {
namespace {

Ip ip(std::string_view text) { return Ip::from_text(text).value(); }

const Ip kAddress = ip("2001:db8::1");
const Ip kPrefix = ip("2001:db8:100::");
const Ip kOtherPrefix = ip("2001:db8:100:100::");

/// What an identity association of client n wants.
Claim wish6(unsigned n, LeaseKind kind, std::uint32_t iaid, const Ip& at) {
    Lease lease = wish(n, at);
    lease.kind = kind;
    lease.iaid = iaid;
    lease.prefix_length = kind == LeaseKind::Na ? 128 : 56;
    lease.owner = owner_key(kind, kSubnet, iaid, client(n));
    lease.preferred_lifetime = kLifetime / 2;
    return {lease};
}

/// A home: an address for the router, and prefixes for two networks behind it.
Writes home(unsigned n) {
    return {{},
            {wish6(n, LeaseKind::Na, 0, kAddress.plus(n)),
             wish6(n, LeaseKind::Pd, 0, kPrefix.plus_prefixes(2ULL * n, 56)),
             wish6(n, LeaseKind::Pd, 1, kPrefix.plus_prefixes(2ULL * n + 1, 56))}};
}

Question question6(unsigned n, LeaseKind kind, std::uint32_t iaid) {
    return {kind, client(n), iaid, {kSubnet}, {}};
}

std::vector<Lease> sorted(std::vector<Lease> leases) {
    std::ranges::sort(leases, {}, &Lease::address);
    return leases;
}

TEST_P(Contract, AMessageGetsAllItsAddressesAndPrefixesAndRenewsThem) {
    const Outcome first = commit(home(0));
    ASSERT_EQ(first.kind, kApplied);
    ASSERT_EQ(first.claimed.size(), 3U);
    const auto facts = look_up({question6(0, LeaseKind::Na, 0), question6(0, LeaseKind::Pd, 0),
                                question6(0, LeaseKind::Pd, 1), question6(0, LeaseKind::Na, 1)});
    for (std::size_t i = 0; i < 3; ++i) {
        EXPECT_EQ(first.claimed[i].address, home(0).claims[i].lease.address) << "in their order";
        EXPECT_EQ(facts[i].mine, std::vector{first.claimed[i]}) << "IAID 0 is one like any other";
    }
    EXPECT_TRUE(facts[3].mine.empty());
    const Outcome second = commit(home(0));
    ASSERT_EQ(second.kind, kApplied);
    for (std::size_t i = 0; i < 3; ++i) {
        EXPECT_EQ(second.claimed[i].changed_at, first.claimed[i].changed_at);
        EXPECT_GE(second.claimed[i].expires_at, first.claimed[i].expires_at);
        EXPECT_EQ(second.claimed[i].write_id, second.claimed[0].write_id);
    }
}

TEST_P(Contract, AConflictInOneOfThreeClaimsLeavesNoneAndHurtsNoNeighbour) {
    const Lease theirs = taken(wish6(9, LeaseKind::Pd, 0, kPrefix.plus_prefixes(3, 56)).lease);
    const auto outcomes = commit({home(0), home(1), home(2)});
    EXPECT_EQ(outcomes[0].kind, kApplied);
    EXPECT_EQ(outcomes[1].kind, kConflict);
    EXPECT_TRUE(outcomes[1].claimed.empty());
    EXPECT_EQ(outcomes[1].lost, theirs.address) << "the others can be had";
    EXPECT_EQ(outcomes[2].kind, kApplied);
    EXPECT_EQ(row_at(kAddress.plus(1)), std::nullopt);
    EXPECT_EQ(row_at(kPrefix.plus_prefixes(2, 56)), std::nullopt);
    EXPECT_EQ(row_at(kPrefix.plus_prefixes(3, 56)), theirs);
}

TEST_P(Contract, AConflictLeavesAMessageWhatItHad) {
    const Outcome had = commit(home(0));
    taken(wish6(9, LeaseKind::Na, 0, kAddress.plus(50)).lease);
    Writes moves = home(0);
    moves.changes = {let_go(had.claimed[0])};
    moves.claims[0] = wish6(0, LeaseKind::Na, 0, kAddress.plus(50));
    EXPECT_EQ(kind_of(moves), kConflict);
    for (const Lease& lease : had.claimed) EXPECT_EQ(row_at(lease.address), lease);
}

TEST_P(Contract, AMessageReleasesOrDeclinesAllThatItNamesOrNothing) {
    const Outcome had = commit(home(0));
    Writes stale = {{release(had.claimed[0]), release(had.claimed[1]), release(had.claimed[2])},
                    {}};
    stale.changes[2].write_id_seen ^= 1;
    EXPECT_EQ(kind_of(stale), kConflict);
    EXPECT_EQ(row_at(kAddress), had.claimed[0]);
    const Writes ends = {
        {decline(had.claimed[0], 600), release(had.claimed[1]), let_go(had.claimed[2])}, {}};
    EXPECT_EQ(kind_of(ends), kApplied);
    EXPECT_EQ(row_at(kAddress)->state, LeaseState::Declined);
    EXPECT_EQ(row_at(had.claimed[1].address)->owner, had.claimed[1].owner) << "remembered";
    EXPECT_TRUE(row_at(had.claimed[2].address)->owner.empty());
    EXPECT_EQ(kind_of({{}, {wish6(1, LeaseKind::Na, 0, kAddress)}}), kConflict);
    EXPECT_EQ(kind_of({{}, {wish6(1, LeaseKind::Pd, 0, kPrefix)}}), kApplied);
}

TEST_P(Contract, Ipv6LeasesAreReclaimedToo) {
    commit(home(0));
    bed_->pass(seconds(2LL * kLifetime));
    EXPECT_EQ(reclaim(0), 3U);
    EXPECT_EQ(row_at(kPrefix)->state, LeaseState::ExpiredReclaimed);
    bed_->pass(kMarkKept + seconds(1));
    EXPECT_EQ(reclaim(0), 3U);
    EXPECT_EQ(row_at(kPrefix), std::nullopt);
}

TEST_P(Contract, AFamilysLeasesAreListedKindByKindAndItsChangesTellTheirs) {
    taken(1, address(1));
    const std::vector<Lease> leases = commit(home(0)).claimed;
    std::vector<Lease> listed;
    for (const LeaseKind kind : kinds_of(Family::V6)) {
        for (Lease& row : bed_->rows(kind)) listed.push_back(std::move(row));
    }
    EXPECT_EQ(listed, leases);
    EXPECT_EQ(bed_->rows(kinds_of(Family::V4).front()).size(), 1U);
    auto changes = store_->changed_since({});
    ASSERT_TRUE(changes) << changes.error().message;
    const std::vector<Lease> changed = sorted(changes->rows);
    ASSERT_EQ(changed.size(), 4U);
    EXPECT_EQ(changed[0].kind, LeaseKind::V4);
    for (std::size_t i = 0; i < 3; ++i) {
        EXPECT_EQ(changed[i + 1].kind, leases[i].kind);
        EXPECT_EQ(changed[i + 1].prefix_length, leases[i].prefix_length);
    }
}

TEST_P(Contract, AFullBatchOfFullMessagesIsWrittenAndFoundAgain) {
    constexpr unsigned kEach = kQuestionsMax / kBatchMax;
    std::vector<Writes> batch(kBatchMax);
    std::vector<Question> questions;
    for (unsigned n = 0; n < kBatchMax; ++n) {
        for (unsigned iaid = 0; iaid < kEach; ++iaid) {
            const LeaseKind kind = iaid % 2 == 0 ? LeaseKind::Na : LeaseKind::Pd;
            const Ip at = kind == LeaseKind::Na ? kAddress.plus(n * kEach + iaid)
                                                : kPrefix.plus_prefixes(n * kEach + iaid, 56);
            batch[n].claims.push_back(wish6(n, kind, iaid, at));
            questions.push_back(question6(n, kind, iaid));
            questions.back().candidates = {at};
        }
    }
    const auto outcomes = commit(batch);
    const auto answers = look_up(questions);
    for (std::size_t i = 0; i < kQuestionsMax; ++i) {
        const Outcome& outcome = outcomes[i / kEach];
        ASSERT_EQ(outcome.kind, kApplied) << i << outcome.message;
        EXPECT_EQ(answers[i].mine, std::vector{outcome.claimed[i % kEach]});
        EXPECT_EQ(answers[i].at_candidates, answers[i].mine);
        EXPECT_EQ(answers[i].now, answers[0].now);
    }
    for (const Outcome& renewed : commit(batch)) EXPECT_EQ(renewed.kind, kApplied);
}

/// What the database is asked.
class Counted6 : public SqlContract {
  protected:
    void SetUp() override {
        SqlContract::SetUp();
        store_ = sql_stores(std::make_unique<TroubledSession>(bed_->session(), log_), Random(7));
    }
    SessionLog log_;
};

TEST_P(Counted6, ALookUpIsOneStatementForAFullBatchOfRouters) {
    look_up(std::vector<Question>(2 * kBatchMax, question6(1, LeaseKind::Pd, 0)));
    EXPECT_EQ(log_.statements, std::vector<std::string>{"look_up"});
}

INSTANTIATE_TEST_SUITE_P(, Counted6,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
