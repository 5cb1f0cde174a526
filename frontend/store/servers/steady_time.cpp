#include "store/servers/steady_time.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace leasehold {
namespace {

/// A time service slews a clock by less than one part in this many.
constexpr std::int64_t kDriftParts = 1000;
/// After the time has stepped forward, ClockKeeper gets this long to extend the live leases.
constexpr Duration kDeletingPause = seconds(60);

bool is_within(Duration difference, Duration slack) { return std::abs(difference.us) <= slack.us; }

/// The correction for a frontend that cannot tell how old the record is. The clock may still be as
/// wrong as it was then, or right again. The shorter plausible gap wins, since it frees fewer
/// leases.
Duration correction_after(const ClockRecord& record, DatabaseTime raw) {
    const Duration gap = raw - record.time;
    const auto is_plausible = [&](Duration correction) {
        return gap - correction >= Duration{} - SteadyTime::kTolerance &&
               gap - correction <= SteadyTime::kPlausibleMax;
    };
    const auto [smaller, larger] = std::ranges::minmax({Duration{}, record.correction});
    if (is_plausible(larger)) return larger;
    if (is_plausible(smaller)) return smaller;
    return gap - SteadyTime::kRecordPeriod;
}

}  // namespace

void ClockReading::add_raw_beat(DatabaseTime beat) {
    const bool runs = is_within(raw - beat, SteadyTime::kTolerance);
    is_confirmed = is_confirmed || runs;
    if (!record) return;
    const DatabaseTime next_due = record->time + record->correction + SteadyTime::kRecordPeriod;
    if (beat > next_due + SteadyTime::kTolerance) record = {beat, {}, "", {}};
}

SteadyTime::SteadyTime(std::string boot_id, std::function<MonotonicTime()> now)
    : boot_id_(std::move(boot_id)), now_(std::move(now)) {}

void SteadyTime::learn(const ClockReading& reading) {
    const std::lock_guard lock(mutex_);
    // Another thread's later reading may have overtaken this one.
    if (offset_ && reading.answered < learnt_at_) return;
    const std::optional<ClockRecord>& record = reading.record;
    const bool is_first = !offset_;
    if (is_first && record && !boot_id_.empty() && record->boot_id == boot_id_ &&
        record->uptime <= reading.answered) {
        offset_ = ClockOffset::between(record->time, record->uptime);
        learnt_at_ = record->uptime;
    }
    const Duration took = reading.answered - reading.asked;
    const MonotonicTime middle = reading.asked + Duration{took.us / 2};
    const Duration slack = kTolerance + took + Duration{(middle - learnt_at_).us / kDriftParts};
    if (!offset_) {
        correction_ = record ? correction_after(*record, reading.raw) : Duration{};
    } else if (record && record->time > offset_->at(middle) + slack) {
        // Another frontend has accepted a jump, or this host's clock stood still in a paused VM.
        correction_ = correction_after(*record, reading.raw);
        deletes_from_ = middle + kDeletingPause;
    } else if (const Duration ahead = reading.raw - offset_->at(middle); is_within(ahead, slack)) {
        correction_ = {};
    } else if (record && is_within(ahead - record->correction, slack)) {
        correction_ = record->correction;
    } else if (!is_within(ahead - correction_, slack)) {
        correction_ = ahead;
    }
    // A step back only makes leases last longer, so it needs no preparation.
    if (reading.is_confirmed) correction_ = std::max(correction_, Duration{});
    offset_ = ClockOffset::between(reading.raw - correction_, middle);
    learnt_at_ = middle;
}

bool SteadyTime::expects(DatabaseTime said, MonotonicTime asked) const {
    const MonotonicTime answered = now_();
    const std::lock_guard lock(mutex_);
    return offset_ && said >= offset_->at(asked) - kTolerance &&
           said <= offset_->at(answered) + kTolerance;
}

void SteadyTime::accept(Duration correction) {
    const MonotonicTime now = now_();
    const std::lock_guard lock(mutex_);
    if (!offset_ || correction_ != correction) return;
    offset_->ahead = offset_->ahead + std::exchange(correction_, {});
    deletes_from_ = now + kDeletingPause;
}

std::optional<Duration> SteadyTime::correction() const {
    const std::lock_guard lock(mutex_);
    return offset_ ? std::optional(correction_) : std::nullopt;
}

bool SteadyTime::allows_deleting() const {
    const MonotonicTime now = now_();
    const std::lock_guard lock(mutex_);
    return correction_ == Duration{} && now >= deletes_from_;
}

ClockRecord SteadyTime::record() const {
    const MonotonicTime now = now_();
    const std::lock_guard lock(mutex_);
    return {offset_.value_or(ClockOffset{}).at(now), correction_, boot_id_, now};
}

}  // namespace leasehold
