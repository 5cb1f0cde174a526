#include "server/observer/repeated_lines.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

constexpr LineKind kOffer{LogTopic::Leases, LogSeverity::Info, LogId::unchecked("OFFER")};
constexpr LineKind kAlloc{LogTopic::Leases, LogSeverity::Info, LogId::unchecked("ALLOC")};
constexpr MonotonicTime kStart{seconds(1000).us};

/// How many of so many lines are written.
std::uint32_t admitted(RepeatedLines& lines, const LineKind& kind, const std::string& client,
                       int count, MonotonicTime now) {
    std::uint32_t written = 0;
    for (int i = 0; i < count; ++i) written += lines.admit(kind, client, now) ? 1 : 0;
    return written;
}

TEST(RepeatedLines, AreSummedUpAfterTheFirstOfASecond) {
    RepeatedLines lines;
    EXPECT_EQ(admitted(lines, kOffer, "", 500, kStart), kLinesMax);
    // Another kind is another matter.
    EXPECT_EQ(admitted(lines, kAlloc, "", 3, kStart), 3U);
    EXPECT_TRUE(lines.take(kStart + milliseconds(900)).empty());
    const auto left_out = lines.take(kStart + milliseconds(1900));
    ASSERT_EQ(left_out.size(), 1U);
    EXPECT_EQ(left_out[0].kind.id.text(), "OFFER");
    EXPECT_EQ(left_out[0].count, 500 - kLinesMax);
    EXPECT_TRUE(lines.take(kStart + seconds(10)).empty());
    EXPECT_EQ(admitted(lines, kOffer, "", 500, kStart + seconds(10)), kLinesMax);
}

TEST(RepeatedLines, CountEachClientForItself) {
    RepeatedLines lines;
    for (int i = 0; i < 3000; ++i) {
        EXPECT_TRUE(lines.admit(kAlloc, "client " + std::to_string(i), kStart));
    }
    EXPECT_EQ(admitted(lines, kAlloc, "in a loop", 100, kStart), kLinesMaxForClient);
    const auto left_out = lines.take(MonotonicTime::never());
    ASSERT_EQ(left_out.size(), 1U);
    EXPECT_EQ(left_out[0].client, "in a loop");
    EXPECT_EQ(left_out[0].count, 100 - kLinesMaxForClient);
}

TEST(RepeatedLines, ForgetNoCountWhenAnotherTakesItsPlace) {
    RepeatedLines lines;
    admitted(lines, kAlloc, "in a loop", 100, kStart);
    for (int i = 0; i < 20'000; ++i) lines.admit(kAlloc, std::to_string(i), kStart);
    const auto left_out = lines.take(kStart + seconds(1));
    ASSERT_EQ(left_out.size(), 1U);
    EXPECT_EQ(left_out[0].count, 100 - kLinesMaxForClient);
}

}  // namespace
}  // namespace leasehold
