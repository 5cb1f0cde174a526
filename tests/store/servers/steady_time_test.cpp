#include "store/servers/steady_time.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

constexpr Duration kHour = seconds(3600), kYear = seconds(std::int64_t{365} * 86'400);

/// A frontend's view of a database whose true time is `real`.
struct ClockBed {
    DatabaseTime real{seconds(1'700'000'000).us};
    MonotonicTime uptime{kHour.us};
    SteadyTime time{"this boot", [this] { return uptime; }};

    void pass(Duration length) {
        real = real + length;
        uptime = uptime + length;
    }
    Duration read(Duration error, std::optional<ClockRecord> record = std::nullopt,
                  bool is_confirmed = false) {
        time.learn({real + error, uptime, uptime, std::move(record), is_confirmed});
        return time.correction().value_or(kYear + kYear);
    }
    ClockRecord record_from(Duration ago, Duration correction = {}) const {
        return {real - ago, correction, "another boot", {}};
    }
};

TEST(SteadyTime, CorrectsAJumpUntilTheClockIsRightAgain) {
    ClockBed bed;
    EXPECT_EQ(bed.read({}), Duration{});
    EXPECT_FALSE(bed.time.expects(bed.real + kYear, bed.uptime));
    EXPECT_EQ(bed.read(kYear), kYear);
    EXPECT_FALSE(bed.time.allows_deleting());
    bed.pass(kHour);
    EXPECT_TRUE(bed.time.expects(bed.real, bed.uptime));
    EXPECT_EQ(bed.read({}), Duration{});
    EXPECT_TRUE(bed.time.allows_deleting());
}

TEST(SteadyTime, TakesNeitherASuspensionNorASmallStepForAJump) {
    ClockBed bed;
    bed.read({});
    bed.pass(kYear);
    EXPECT_EQ(bed.read(seconds(300)), Duration{});
    EXPECT_EQ(bed.read(seconds(305)), Duration{});
}

TEST(SteadyTime, BelievesTheOthersAfterItsOwnHostWasPaused) {
    ClockBed bed;
    bed.read({});
    bed.real = bed.real + kHour;
    EXPECT_EQ(bed.read({}, bed.record_from(seconds(20))), Duration{});
}

TEST(SteadyTime, AStartTakesOverACorrectionOnlyWhileTheClockIsWrong) {
    for (const Duration jump : {kHour, kYear, Duration{} - kHour}) {
        ClockBed still_wrong, right_again;
        EXPECT_EQ(still_wrong.read(jump, still_wrong.record_from(seconds(60), jump)), jump);
        EXPECT_EQ(right_again.read({}, right_again.record_from(seconds(60), jump)), Duration{});
    }
}

TEST(SteadyTime, AStartMeasuresTheGapIfItsHostWroteTheRecord) {
    ClockBed same_host, rebooted, off_for_long;
    const ClockRecord own{same_host.real, {}, "this boot", same_host.uptime};
    same_host.pass(seconds(60));
    EXPECT_EQ(same_host.read(kHour, own), kHour);
    EXPECT_EQ(rebooted.read({}, rebooted.record_from(kHour)), Duration{});
    EXPECT_GT(off_for_long.read({}, off_for_long.record_from(kYear)), kYear - kHour);
}

TEST(SteadyTime, AConfirmedJumpAheadWaitsForItsLeases) {
    ClockBed back, ahead;
    back.read({});
    EXPECT_EQ(back.read(Duration{} - kYear, std::nullopt, /*is_confirmed=*/true), Duration{});
    ahead.read({});
    EXPECT_EQ(ahead.read(kYear, std::nullopt, /*is_confirmed=*/true), kYear);
    ahead.time.accept(kYear);
    EXPECT_EQ(ahead.read(kYear), Duration{});
    EXPECT_FALSE(ahead.time.allows_deleting());
}

TEST(SteadyTime, AStartCountsFromTheLastHeartbeatOfAnEarlierRelease) {
    for (const Duration ago : {seconds(2), kHour}) {
        ClockBed bed;
        ClockReading reading{bed.real, bed.uptime, bed.uptime, bed.record_from(kYear)};
        reading.add_raw_beat(bed.real - ago);
        bed.time.learn(reading);
        EXPECT_EQ(bed.time.correction(), Duration{});
    }
}

TEST(SteadyTime, OnlyAnEarlierReleaseThatStillRunsConfirmsAJump) {
    const ClockBed bed;
    ClockReading reading{bed.real + kYear, bed.uptime, bed.uptime, bed.record_from(seconds(20))};
    reading.add_raw_beat(bed.real);
    EXPECT_FALSE(reading.is_confirmed);
    EXPECT_EQ(reading.record.value().boot_id, "another boot");
    reading.add_raw_beat(bed.real + kYear - seconds(3));
    EXPECT_TRUE(reading.is_confirmed);
}

}  // namespace
}  // namespace leasehold
