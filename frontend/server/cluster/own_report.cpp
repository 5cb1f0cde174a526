#include "server/cluster/own_report.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>
#include <utility>

namespace leasehold {

namespace {

/// The interval for measuring the load, and the change of clock offset that is reported again.
constexpr Duration kLoadTime = seconds(10), kOffsetStep = seconds(1);

}  // namespace

void OwnReport::update(MemberReport& report, Duration offset, std::uint64_t sent,
                       MonotonicTime now) {
    const Duration told = milliseconds(report.clock_offset_ms);
    if (offset < told - kOffsetStep || told + kOffsetStep < offset) {
        constexpr std::int64_t kMax = std::numeric_limits<std::int32_t>::max();
        report.clock_offset_ms =
            static_cast<std::int32_t>(std::clamp(offset.us / 1000, -kMax, kMax));
    }
    const Duration passed = now - std::exchange(counted_at_, now);
    recent_answers_ *= std::exp2(-static_cast<double>(passed.us) / 60e6);
    recent_answers_ += static_cast<double>(sent - std::min(sent, std::exchange(counted_, sent)));
    if (now - load_since_ < kLoadTime) return;
    const auto rate = static_cast<std::uint64_t>(static_cast<double>(sent - load_from_) * 1e6 /
                                                 static_cast<double>((now - load_since_).us));
    report.load = static_cast<std::uint32_t>(std::bit_floor(rate));
    load_since_ = now;
    load_from_ = sent;
}

}  // namespace leasehold
