#include "store/lease_table/commit_strategy.h"

#include <gtest/gtest.h>

#include <array>
#include <vector>

namespace leasehold::test {
namespace {

/// An exchange with these writes. The addresses play no part in the choice.
Writes writes_of_kinds(LeaseKind lease_kind, std::initializer_list<WriteKind> kinds) {
    Writes writes;
    for (const WriteKind kind : kinds) {
        if (kind == WriteKind::Change) {
            writes.changes.emplace_back();
            continue;
        }
        Claim& added = writes.claims.emplace_back();
        added.lease.kind = lease_kind;
        added.offers = kind == WriteKind::Offer;
        if (kind == WriteKind::Extension) added.extends_from_age = 0;
    }
    return writes;
}

struct StrategyCase {
    const char* name;
    std::vector<Writes> batch;
    std::array<CommitStrategy, 3> first_choice;  ///< PostgreSQL, MySQL, SQLite
    std::array<CommitStrategy, 3> without_fast_path;
    CommitStrategy with_other_rows;
    std::size_t renewals = 0;  ///< how many exchanges, from the first, have the hint
};

std::vector<StrategyCase> strategy_cases() {
    using enum CommitStrategy;
    const auto v4 = [](auto... kinds) { return writes_of_kinds(LeaseKind::V4, {kinds...}); };
    const auto v6 = [](auto... kinds) { return writes_of_kinds(LeaseKind::Na, {kinds...}); };
    const auto change = WriteKind::Change, take = WriteKind::Claim, offer = WriteKind::Offer;
    const auto single = SingleStatement, all = ClaimAllOrNothing, locks = OffersWithOwnerLocks,
               plain = Transaction, checked = TransactionWithOverlapCheck;
    const std::array singles = {single, single, single}, plains = {plain, plain, plain},
                     checks = {checked, checked, checked}, piped = {Pipeline, plain, plain};
    const auto extend = WriteKind::Extension;
    return {
        {"IPv4 claims", {v4(take), v4(take)}, {single, all, single}, singles, plain},
        {"IPv4 offers", {v4(offer)}, {locks, all, single}, {locks, single, single}, plain},
        {"two IPv4 claims in an exchange", {v4(take, take)}, {plain, all, plain}, plains, plain},
        {"two IPv4 offers in an exchange", {v4(offer, offer)}, {plain, all, plain}, plains, plain},
        {"a claim and an offer", {v4(take), v4(offer)}, plains, plains, plain},
        {"releases", {v4(change), v6(change)}, singles, singles, plain},
        {"two releases in an exchange", {v6(change, change)}, plains, plains, plain},
        {"a release, then a claim", {v4(change), v4(take)}, piped, plains, plain},
        {"a claim, then a release", {v4(take), v4(change)}, piped, plains, plain},
        {"an extension and a claim", {v4(extend), v4(take)}, piped, plains, plain},
        {"an IPv6 extension and a release", {v6(extend), v6(change)}, piped, plains, plain},
        {"an IPv6 extension and a claim", {v6(extend), v6(take)}, checks, checks, checked},
        {"an IPv4 move", {v4(change, take)}, plains, plains, plain},
        {"IPv6 claims", {v6(take), v6(take, take)}, {ClaimIpv6, checked, checked}, checks, checked},
        {"IPv6 offers", {v6(offer)}, {ClaimIpv6, checked, checked}, checks, checked},
        {"IPv6 renewals", {v6(take), v6(take)}, {RenewIpv6, checked, checked}, checks, checked, 2},
        {"one renews", {v6(take), v6(take)}, {ClaimIpv6, checked, checked}, checks, checked, 1},
        {"an IPv6 claim and offer", {v6(take, offer)}, checks, checks, checked},
        {"an IPv6 move", {v6(change, take)}, checks, checks, checked},
        {"both families", {v4(take), v6(take)}, {ClaimIpv6, checked, checked}, checks, checked},
    };
}

TEST(ChooseStrategy, FollowsDialectFamilyAndShapeOfTheBatch) {
    const std::array dialects = {Dialect::Postgres, Dialect::MySql, Dialect::Sqlite};
    for (const StrategyCase& row : strategy_cases()) {
        std::vector<Pending> batch;
        for (const Writes& writes : row.batch) {
            batch.push_back({.writes = &writes, .renews = batch.size() < row.renewals});
        }
        const BatchShape leases_only = shape_of(batch, false, false);
        const BatchShape other_rows = shape_of(batch, true, false);
        for (std::size_t i = 0; i < dialects.size(); ++i) {
            SCOPED_TRACE(testing::Message() << row.name << ", dialect " << i);
            EXPECT_EQ(choose_strategy(dialects[i], leases_only, true), row.first_choice[i]);
            EXPECT_EQ(choose_strategy(dialects[i], leases_only, false), row.without_fast_path[i]);
            EXPECT_EQ(choose_strategy(dialects[i], other_rows, true), row.with_other_rows);
            EXPECT_EQ(choose_strategy(dialects[i], other_rows, false), row.with_other_rows);
        }
    }
}

TEST(ChooseStrategy, RecordsInAPipelineOnlyWhatNeedsNoLockAndNoRollback) {
    using enum CommitStrategy;
    const auto strategy = [](Dialect dialect, LeaseKind kind,
                             std::initializer_list<WriteKind> kinds) {
        const Writes writes = writes_of_kinds(kind, kinds);
        const Pending pending{.writes = &writes};
        return choose_strategy(dialect, shape_of({&pending, 1}, false, true), true);
    };
    const Dialect postgres = Dialect::Postgres;
    EXPECT_EQ(strategy(postgres, LeaseKind::V4, {WriteKind::Claim}), Pipeline);
    EXPECT_EQ(strategy(postgres, LeaseKind::Na, {WriteKind::Extension}), Pipeline);
    EXPECT_EQ(strategy(postgres, LeaseKind::V4, {WriteKind::Offer}), Transaction);
    EXPECT_EQ(strategy(postgres, LeaseKind::V4, {WriteKind::Change, WriteKind::Claim}),
              Transaction);
    EXPECT_EQ(strategy(postgres, LeaseKind::Na, {WriteKind::Claim}), TransactionWithOverlapCheck);
    EXPECT_EQ(strategy(Dialect::MySql, LeaseKind::V4, {WriteKind::Claim}), Transaction);
}

}  // namespace
}  // namespace leasehold::test
