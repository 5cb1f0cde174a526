#include "dns/key_schedule.h"

#include <algorithm>
#include <utility>

namespace leasehold {

void KeySchedule::succeeded(MonotonicTime now, Duration lifetime) {
    const Duration used_for = std::min(timing_.rekey_interval, Duration{lifetime.us / 4 * 3});
    due_ = now + std::max(used_for, kFirstPause);
    negotiated_at_ = now;
    is_recovering_ = false;
    after_failure_.reset();
}

void KeySchedule::failed(MonotonicTime now, bool is_refused) {
    const Duration longest = std::max(timing_.retry_interval, kFirstPause);
    due_ = now + (is_refused ? longest : std::min(after_failure_.next(), longest));
    is_recovering_ = true;
}

void KeySchedule::key_rejected(MonotonicTime now) {
    if (std::exchange(is_recovering_, true)) return;
    if (now - negotiated_at_ > kRejectionPauseMax) after_rejection_.reset();
    due_ = std::min(due_, negotiated_at_ + after_rejection_.next());
}

}  // namespace leasehold
