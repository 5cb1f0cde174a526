#include "store/duties/duty.h"

namespace leasehold {

Result<Duty::Renewal> Duty::keep(DutyStore& store, MonotonicTime now) {
    constexpr Duration kRenewPeriod = seconds(2), kTakePeriod = seconds(1);
    const auto state = store.take_duty(claim_, kDutyLength);
    if (!state) return std::unexpected(state.error());
    is_held_ = state->held;
    due_ = now + (is_held_ ? kRenewPeriod : kTakePeriod);
    works_until_ = now + works_for_;
    return Renewal{state->now, is_held_ && std::exchange(term_, state->term) == state->term};
}

bool Duty::loses_patience(Duration failing_for) {
    if (failing_for < patience_.peek()) return false;
    patience_.next();
    return true;
}

void Duty::resign(DutyStore& store) {
    abandon();
    make_due();
    (void)store.release_duty(claim_);
}

}  // namespace leasehold
