#include <algorithm>
#include <bit>

#include "tests/store/contract.h"
#include "tests/store/race.h"

namespace leasehold::test {
namespace {

class EightWriters : public ::testing::TestWithParam<BedKind> {
  protected:
    void SetUp() override {
        bed_ = make_bed(GetParam());
        ASSERT_NE(bed_, nullptr);
    }
    std::unique_ptr<Bed> bed_;
};

/// What was reported applied is what was done, no more and no less.
void expect_same(const std::set<Version>& reported, const std::set<Version>& logged,
                 const std::string& what) {
    std::vector<Version> invented, hidden;
    std::ranges::set_difference(reported, logged, std::back_inserter(invented));
    std::ranges::set_difference(logged, reported, std::back_inserter(hidden));
    EXPECT_EQ(invented.size(), 0U) << what << " that were reported and not done";
    EXPECT_EQ(hidden.size(), 0U) << what << " that were done and not reported";
}

/// The writers got in each other's way, and expired leases changed hands.
bool was_contested(const Race& race) {
    return race.claims.size() > 50 && race.takeovers.size() > 10 && race.conflicts > 10;
}

TEST_P(EightWriters, TakeNoLeaseBeforeItExpiresAndHearTheTruth) {
    const Race race = run_race(*bed_, GetParam(), RaceKind::Real, was_contested);
    EXPECT_TRUE(race.unexpired().empty()) << race.unexpired().size() << " takeovers";
    expect_same(race.claims, race.logged_claims, "claims");
    expect_same(race.changes, race.logged_changes, "changes");
    EXPECT_TRUE(was_contested(race)) << race.claims.size() << " claims, " << race.takeovers.size()
                                     << " takeovers, " << race.conflicts << " conflicts";
    RecordProperty("claims", static_cast<int>(race.claims.size()));
    RecordProperty("takeovers", static_cast<int>(race.takeovers.size()));

    std::vector<Bytes> owners;
    for (const Lease& row : bed_->rows()) {
        if (!row.owner.empty()) owners.push_back(row.owner);
    }
    std::ranges::sort(owners);
    EXPECT_EQ(std::ranges::adjacent_find(owners), owners.end()) << "an owner has two rows";
}

/// An expected failure that stays: were this ever green, the race above would prove nothing.
TEST_P(EightWriters, BreakThePromiseOnceTheClaimAsksNothing) {
    const Race race = run_race(*bed_, GetParam(), RaceKind::Unsafe,
                               [](const Race& so_far) { return !so_far.unexpired().empty(); });
    EXPECT_GT(race.unexpired().size(), 0U);
}

class EightRecordedWriters : public EightWriters {};

TEST_P(EightRecordedWriters, LeaveAHistoryOfExactlyWhatTheyWereTold) {
    const auto records = [&](const std::string& events) {
        return bed_->sql("SELECT write_id FROM lease_change WHERE event IN (" + events + ")")
            .rows.size();
    };
    const Race race = run_race(*bed_, GetParam(), RaceKind::Recorded, [&](const Race& so_far) {
        return was_contested(so_far) && records("2") > 0 && records("5") > 0;
    });
    EXPECT_TRUE(race.unexpired().empty()) << race.unexpired().size() << " takeovers";
    expect_same(race.claims, race.logged_claims, "claims");
    expect_same(race.changes, race.logged_changes, "changes");
    EXPECT_EQ(records("1, 2"), race.claims.size());
    EXPECT_EQ(records("3, 4, 5"), race.changes.size());
    EXPECT_GT(records("2"), 0U);
    EXPECT_GT(records("5"), 0U);
    EXPECT_EQ(bed_->sql("SELECT 1 FROM lease_change WHERE hwaddr IS NULL").rows.size(), 0U)
        << "each names its client";
    std::set<std::uint64_t> claims_recorded;
    for (const Row& row :
         bed_->sql("SELECT write_id FROM lease_change WHERE event IN (1, 2)").rows) {
        claims_recorded.insert(std::bit_cast<std::uint64_t>(std::get<std::int64_t>(row[0])));
    }
    for (const auto& [at, write_id] : race.claims) EXPECT_TRUE(claims_recorded.contains(write_id));
}

INSTANTIATE_TEST_SUITE_P(, EightRecordedWriters,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);
INSTANTIATE_TEST_SUITE_P(, EightWriters,
                         ::testing::Values(BedKind::Memory, BedKind::Sqlite, BedKind::Postgres,
                                           BedKind::MariaDb, BedKind::MariaDbGalera),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
