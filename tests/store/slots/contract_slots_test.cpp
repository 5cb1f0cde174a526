// What every store does with the slots of limited classes.

#include "store/open/sql_stores.h"
#include "store/slots/slot_look_up.h"
#include "tests/store/slots/slot_words.h"
#include "tests/store/troubled_session.h"

namespace leasehold::test {
namespace {

const LimitedClass kLineOfOne{101, 1}, kOtherLineOfOne{102, 1}, kLineOfTwo{103, 2};

class Slots : public Contract {
  protected:
    std::optional<Writes> plan(unsigned n, std::vector<LimitedClass> classes) {
        return claim_with_slots(n, facts(slot_question(n, std::move(classes))));
    }
    /// The first lease of client 1, on an empty line of two.
    Writes plan_with_slot(std::uint16_t number) {
        Writes writes = plan(1, {kLineOfTwo}).value();
        writes.claims.front().slots.front().number = number;
        return writes;
    }
    /// False: a limit is reached.
    bool gets_lease(unsigned n, std::vector<LimitedClass> classes) {
        const auto writes = plan(n, std::move(classes));
        if (writes) {
            EXPECT_EQ(kind_of(*writes), kApplied);
        }
        return writes.has_value();
    }
    /// One look-up and one commit for the clients from `first` on. Returns how many got a lease.
    unsigned serve_batch(unsigned first, unsigned count, const LimitedClass& limited) {
        std::vector<Question> questions;
        questions.reserve(count);
        for (unsigned i = 0; i < count; ++i)
            questions.push_back(slot_question(first + i, {limited}));
        const std::vector<Facts> answers = look_up(questions);
        std::vector<Writes> batch;
        for (unsigned i = 0; i < count; ++i) {
            if (auto writes = claim_with_slots(first + i, answers[i])) batch.push_back(*writes);
        }
        return static_cast<unsigned>(std::ranges::count(commit(batch), kApplied, &Outcome::kind));
    }
    void releases(unsigned n) {
        ASSERT_EQ(kind_of(change(release(row_at(address(n)).value()))), kApplied);
    }
};

TEST_P(Slots, TheLoserOfARaceWritesNothing) {
    const Writes first = plan(1, {kLineOfOne}).value();
    const Writes second = plan(2, {kOtherLineOfOne, kLineOfOne}).value();
    EXPECT_EQ(kind_of(first), kApplied);
    const std::vector<Outcome> outcomes = commit({second, plan(3, {kLineOfTwo}).value()});
    EXPECT_EQ(outcomes[0].kind, kConflict);
    EXPECT_EQ(outcomes[0].lost, std::nullopt) << "its address is still free";
    EXPECT_EQ(outcomes[1].kind, kApplied);
    EXPECT_EQ(row_at(address(2)), std::nullopt);
    EXPECT_TRUE(gets_lease(4, {kOtherLineOfOne}));
}

// Three frontends answer copies of one request. The third reads the slot that the first has
// written, and writes it again after the second has replaced it.
TEST_P(Slots, CopiesOfARequestLeaveTheirLeaseOneSlot) {
    const Writes second = plan_with_slot(1);
    ASSERT_EQ(kind_of(plan_with_slot(0)), kApplied);
    const Writes third = plan(1, {kLineOfTwo}).value();
    ASSERT_EQ(kind_of(second), kApplied);
    ASSERT_EQ(kind_of(third), kApplied);
    EXPECT_TRUE(gets_lease(2, {kLineOfTwo}));
    EXPECT_FALSE(gets_lease(3, {kLineOfTwo}));
}

TEST_P(Slots, ARenewalPastTheRelayFreesASecondSlotInTheSameClass) {
    Writes both = plan_with_slot(0);
    both.claims.front().slots.push_back({kLineOfTwo.class_hash, 1});
    ASSERT_EQ(kind_of(both), kApplied);
    ASSERT_FALSE(gets_lease(2, {kLineOfTwo}));
    ASSERT_TRUE(gets_lease(1, {}));
    EXPECT_TRUE(gets_lease(2, {kLineOfTwo}));
    EXPECT_FALSE(gets_lease(3, {kLineOfTwo}));
}

TEST_P(Slots, AClaimThatLosesItsAddressTakesNoSlot) {
    const Writes late = plan(1, {kLineOfOne}).value();
    taken(9, address(1));
    EXPECT_EQ(kind_of(late), kConflict);
    EXPECT_TRUE(gets_lease(2, {kLineOfOne}));
}

TEST_P(Slots, TheExchangesOfABatchGetDifferentSlots) {
    EXPECT_EQ(serve_batch(1, 5, kLineOfTwo), 2U);
    EXPECT_EQ(bed_->rows().size(), 2U);
}

TEST_P(Slots, ALateRenewalLosesToTheClientThatTookItsSlot) {
    ASSERT_TRUE(gets_lease(1, {kLineOfOne}));
    const Writes renewal = plan(1, {}).value();
    bed_->pass(seconds(kLifetime + 60));
    ASSERT_TRUE(gets_lease(2, {kLineOfOne}));
    EXPECT_EQ(kind_of(renewal), kConflict);
}

TEST_P(Slots, ALateRenewalThatComesFirstKeepsItsSlot) {
    ASSERT_TRUE(gets_lease(1, {kLineOfOne}));
    const Writes renewal = plan(1, {}).value();
    bed_->pass(seconds(kLifetime + 60));
    const Writes rival = plan(2, {kLineOfOne}).value();
    EXPECT_EQ(kind_of(renewal), kApplied);
    EXPECT_EQ(kind_of(rival), kConflict);
}

TEST_P(Slots, ASlotIsFreeOnlyAfterTheSkewMargin) {
    use_wide_margin();
    ASSERT_TRUE(gets_lease(1, {kLineOfOne}));
    bed_->pass(seconds(kLifetime + 60));
    EXPECT_FALSE(gets_lease(2, {kLineOfOne}));
    bed_->pass(kWideMargin);
    EXPECT_TRUE(gets_lease(2, {kLineOfOne}));
}

TEST_P(Slots, ASlotIsFreeOnceAnotherClientHasItsAddress) {
    ASSERT_TRUE(gets_lease(1, {kLineOfOne}));
    releases(1);
    taken(9, address(1));
    EXPECT_TRUE(gets_lease(2, {kLineOfOne}));
}

TEST_P(Slots, ALeaseKeepsItsSlotInAnotherSubnet) {
    ASSERT_TRUE(gets_lease(1, {kLineOfOne}));
    const Lease row = row_at(address(1)).value();
    const LeaseMove moved{row.address, row.write_id, 7, owner_key_in_subnet(row.owner, 7)};
    ASSERT_EQ(store_->move_leases({&moved, 1}), 1U);
    EXPECT_FALSE(gets_lease(2, {kLineOfOne}));
}

TEST_P(Slots, ForgetsOnlyTheSlotsOfEndedLeases) {
    ASSERT_TRUE(gets_lease(1, {kLineOfOne, kLineOfTwo}));
    ASSERT_TRUE(gets_lease(2, {kOtherLineOfOne}));
    releases(1);
    const Writes planned_before = plan(3, {kLineOfOne}).value();
    EXPECT_EQ(store_->forget_slots(), 2U);
    EXPECT_EQ(store_->forget_slots(), 0U);
    EXPECT_EQ(kind_of(planned_before), kApplied);
    EXPECT_FALSE(gets_lease(4, {kOtherLineOfOne}));
}

TEST_P(Slots, ALargeClassIsFilledExactly) {
    const LimitedClass large{104, 2 * kSlotWindow + 10};
    unsigned leases = 0;
    for (unsigned batch = 0; batch < 5; ++batch) leases += serve_batch(batch * 60, 60, large);
    EXPECT_EQ(leases, large.limit);
    releases(7);
    store_ = bed_->store();  // one that has not found the class full
    EXPECT_EQ(serve_batch(1000, 3, large), 1U);

    const LimitedClass lowered{large.class_hash, large.limit - 1};
    releases(8);
    store_ = bed_->store();
    EXPECT_FALSE(gets_lease(2000, {lowered}));
    releases(9);
    store_ = bed_->store();
    EXPECT_EQ(serve_batch(2000, 3, lowered), 1U);
}

class SlotsInSql : public Slots {
  protected:
    void SetUp() override {
        Slots::SetUp();
        store_ = sql_stores(std::make_unique<TroubledSession>(bed_->session(), log_), Random(99),
                            patient_options());
    }
    SessionLog log_;
};

TEST_P(SlotsInSql, ACommitInDoubtIsAppliedOnce) {
    for (const Trouble trouble : {Trouble::BeforeCommit, Trouble::AfterCommit}) {
        log_ = {.statements = {}, .trouble = trouble, .times = 1};
        EXPECT_TRUE(gets_lease(static_cast<unsigned>(trouble), {kLineOfTwo}));
        EXPECT_EQ(log_.count("slots_take"), 2U);
    }
    EXPECT_FALSE(gets_lease(9, {kLineOfTwo}));
}

TEST_P(SlotsInSql, AClientInNoLimitedClassKeepsItsStatements) {
    const auto statements_of = [&](const Question& asked, unsigned n) {
        log_.statements.clear();
        for (int twice = 0; twice < 2; ++twice) commit(claim_with_slots(n, facts(asked)).value());
        return log_.statements;
    };
    EXPECT_EQ(statements_of(slot_question(1, {}), 1), statements_of(question(2, {address(2)}), 2));

    const std::vector<Writes> mixed = {plan(3, {kLineOfOne}).value(), claim(4, address(4))};
    log_.statements.clear();
    commit(mixed);
    EXPECT_EQ(log_.statements.front(), "claim") << "it is not part of the transaction";
    EXPECT_EQ(log_.count("claim"), 2U);
}

TEST_P(SlotsInSql, ALargeClassWithRoomIsReadInOneWindow) {
    ASSERT_EQ(serve_batch(0, 60, {104, 10'000}), 60U);
    EXPECT_EQ(log_.count("slots_in"), 1U);
}

INSTANTIATE_TEST_SUITE_P(, Slots,
                         ::testing::Values(BedKind::Memory, BedKind::Sqlite, BedKind::Postgres,
                                           BedKind::MariaDb),
                         bed_name);
INSTANTIATE_TEST_SUITE_P(, SlotsInSql,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
