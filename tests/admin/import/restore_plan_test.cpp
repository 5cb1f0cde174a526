#include "admin/import/restore_plan.h"

#include <gtest/gtest.h>

#include "codec/context/relay_context.h"
#include "domain/overlap.h"

namespace leasehold {
namespace {

constexpr DatabaseTime kRestoredAt{1'000'000'000'000};
using Texts = std::vector<std::string>;

RestoredPool pool_of(const char* text, std::uint8_t length) {
    const Prefix all = Prefix::from_text(text).value();
    const LeaseKind kind6 = length == 128 ? LeaseKind::Na : LeaseKind::Pd;
    return {
        all.address.is_v4() ? LeaseKind::V4 : kind6, 7, {all.first(), all.last()}, length, 3600};
}

/// A client's lease that ends so many seconds after the restore.
Lease row_of(const char* text, std::int64_t left) {
    const Prefix space = Prefix::from_text(text).value();
    Lease row;
    row.kind = pool_of(text, space.length).kind;
    row.address = space.address;
    row.prefix_length = space.length;
    row.owner = {4, 7};
    row.expires_at = kRestoredAt + seconds(left);
    row.write_id = 5;
    return row;
}

std::vector<RestoreStep> steps_for(const RestoredPool& pool, const std::vector<Lease>& rows) {
    std::vector<RestoreStep> steps;
    RestorePlanner planner(pool, kRestoredAt,
                           [&](const RestoreStep& step) { steps.push_back(step); });
    for (const Lease& row : rows) planner.add(row);
    planner.finish();
    return steps;
}

Texts plan_for(const RestoredPool& pool, const std::vector<Lease>& rows) {
    const Texts names = {"hold ", "extend ", "keep ", "drop "};
    Texts texts;
    for (const RestoreStep& step : steps_for(pool, rows)) {
        texts.push_back(names[static_cast<std::size_t>(step.kind)] + space_of(step.lease).text());
    }
    return texts;
}

TEST(RestorePlan, HoldsWhatHasNoRowForNobody) {
    for (const RestoredPool& pool :
         {pool_of("255.255.255.254/31", 32), pool_of("2001:db8::/127", 128),
          pool_of("2001:db8::/55", 56)}) {
        const auto steps = steps_for(pool, {});
        ASSERT_EQ(steps.size(), 2U);
        const Lease& held = steps.back().lease;
        EXPECT_EQ(held.kind, pool.kind);
        EXPECT_EQ(held.prefix_length, pool.length);
        EXPECT_EQ(space_of(held).last(), pool.range.last);
        EXPECT_EQ(held.subnet_id, 7U);
        EXPECT_TRUE(held.owner.empty());
        EXPECT_EQ(held.state, LeaseState::Declined);
        EXPECT_EQ(held.expires_at, kRestoredAt + seconds(3600));
        EXPECT_NE(held.user_context.find("after-restore"), std::string::npos);
    }
}

TEST(RestorePlan, KeepsALiveOrExpiredRowForItsOwner) {
    for (const LeaseState state : {LeaseState::Assigned, LeaseState::ExpiredReclaimed}) {
        for (const std::int64_t left : {-90'000, -1, 0, 1, 3599}) {
            Lease row = row_of("192.0.2.7/32", left);
            row.state = state;
            row.user_context = "{}";
            const RestoreStep step = steps_for(pool_of("192.0.2.7/32", 32), {row}).at(0);
            EXPECT_EQ(step.kind, RestoreStep::Kind::Extend) << left;
            row.state = LeaseState::Assigned;
            row.valid_lifetime = 3600;
            row.expires_at = kRestoredAt + seconds(3600);
            EXPECT_EQ(step.lease, row);
        }
    }
}

TEST(RestorePlan, PutsNoNameOfAnEndedLeaseBackIntoDns) {
    for (const LeaseState state :
         {LeaseState::Assigned, LeaseState::Released, LeaseState::ExpiredReclaimed}) {
        Lease row = row_of("192.0.2.7/32", -1);
        row.state = state;
        row.fqdn_forward = row.fqdn_reverse = true;
        const Lease kept = steps_for(pool_of("192.0.2.7/32", 32), {row}).at(0).lease;
        EXPECT_EQ(kept.fqdn_forward, state == LeaseState::Assigned);
        EXPECT_EQ(kept.fqdn_reverse, state == LeaseState::Assigned);
    }
}

TEST(RestorePlan, RevivesNoAccountingSessionThatHasHadItsStop) {
    for (const LeaseState state : {LeaseState::Assigned, LeaseState::ExpiredReclaimed}) {
        Lease row = row_of("192.0.2.7/32", -1);
        row.state = state;
        row.user_context = with_session(R"({"room":7})", AccountingSession{"earlier"});
        EXPECT_EQ(steps_for(pool_of("192.0.2.7/32", 32), {row}).at(0).lease.user_context,
                  state == LeaseState::Assigned ? row.user_context : R"({"room":7})");
    }
}

TEST(RestorePlan, LeavesWhatLastsLongEnough) {
    const RestoredPool pool = pool_of("192.0.2.7/32", 32);
    Lease row = row_of("192.0.2.7/32", 3600);
    EXPECT_EQ(plan_for(pool, {row}), Texts{"keep 192.0.2.7/32"});
    row.owner.clear();
    row.expires_at = kRestoredAt;
    EXPECT_EQ(steps_for(pool, {row}).at(0).lease.state, LeaseState::Declined);
}

TEST(RestorePlan, HoldsAroundPrefixesOfOtherLengths) {
    EXPECT_EQ(plan_for(pool_of("2001:db8::/58", 60),
                       {row_of("2001:db8::/59", 9), row_of("2001:db8:0:24::/62", -9)}),
              (Texts{"extend 2001:db8::/59", "hold 2001:db8:0:20::/62", "extend 2001:db8:0:24::/62",
                     "hold 2001:db8:0:28::/61", "hold 2001:db8:0:30::/60"}));
}

TEST(RestorePlan, ExtendsOnlyTheLaterOfTwoPrefixesThatOverlap) {
    const RestoredPool pool = pool_of("2001:db8::/59", 60);
    const Lease inner = row_of("2001:db8:0:10::/60", -5);
    EXPECT_EQ(plan_for(pool, {row_of("2001:db8::/59", -1), inner}),
              (Texts{"drop 2001:db8:0:10::/60", "extend 2001:db8::/59"}));
    const std::vector<Lease> rows = {row_of("2001:db8::/59", -9), inner};
    EXPECT_EQ(plan_for(pool, rows),
              (Texts{"drop 2001:db8::/59", "hold 2001:db8::/60", "extend 2001:db8:0:10::/60"}));
    EXPECT_EQ(steps_for(pool, rows).at(1).lease.write_id, 5U) << "it replaces the dropped row";
}

TEST(RestorePlan, ExtendsAPrefixAroundThePoolOnlyIfItHasNotEnded) {
    const RestoredPool pool = pool_of("2001:db8:0:10::/60", 60);
    EXPECT_EQ(plan_for(pool, {row_of("2001:db8::/48", 1)}), Texts{"extend 2001:db8::/48"});
    EXPECT_EQ(plan_for(pool, {row_of("2001:db8::/48", -1)}),
              (Texts{"drop 2001:db8::/48", "hold 2001:db8:0:10::/60"}));
}

TEST(RestorePlan, HoldsAPrefixWithAnAddressInIt) {
    EXPECT_EQ(plan_for(pool_of("2001:db8::/59", 60),
                       {row_of("2001:db8::/60", -1), row_of("2001:db8::1/128", 9),
                        row_of("2001:db8:0:10::1/128", 9)}),
              (Texts{"extend 2001:db8::/60", "hold 2001:db8:0:10::/60"}));
}

TEST(RestorePlan, NeedsFewRowsForALargePoolOfPrefixes) {
    EXPECT_EQ(
        plan_for(pool_of("2001:db8::/32", 56), {row_of("2001:db8:4000::/34", 9)}),
        (Texts{"hold 2001:db8::/34", "extend 2001:db8:4000::/34", "hold 2001:db8:8000::/33"}));
}

TEST(RestorePlan, HoldsTheRestOfALargePoolBehindAnAddressAtItsStart) {
    const Texts plan = plan_for(pool_of("2001:db8::/32", 56), {row_of("2001:db8::/128", 9)});
    ASSERT_EQ(plan.size(), 25U);
    EXPECT_EQ(plan[0], "extend 2001:db8::/128");
    EXPECT_EQ(plan[1], "hold 2001:db8:0:100::/56");
    EXPECT_EQ(plan.back(), "hold 2001:db8:8000::/33");
}

TEST(RestorePlan, ReplacesARegistrationWithAHold) {
    for (const std::int64_t left : {-9, 9, 9000}) {
        Lease row = row_of("2001:db8::/128", left);
        row.state = LeaseState::Registered;
        for (const RestoredPool& pool :
             {pool_of("2001:db8::/128", 128), pool_of("2001:db8::/56", 56)}) {
            const auto steps = steps_for(pool, {row});
            ASSERT_EQ(steps.size(), 1U);
            EXPECT_EQ(steps[0].kind, RestoreStep::Kind::Hold);
            EXPECT_EQ(steps[0].lease.write_id, row.write_id);
        }
    }
}

TEST(RestorePlan, OnlyExtendsTheRowsOfAHugePool) {
    EXPECT_EQ(plan_for(pool_of("2001:db8::/32", 57), {row_of("2001:db8:4000::/57", 9)}),
              Texts{"extend 2001:db8:4000::/57"});
    EXPECT_EQ(plan_for(pool_of("2001:db8::/32", 128), {}), Texts{});
}

}  // namespace
}  // namespace leasehold
