#include "dns/failover_watch.h"

#include <algorithm>
#include <utility>

namespace leasehold {
namespace {

/// Lets the updates that the keeper has just planned reach DNS.
constexpr Duration kCheckPause = seconds(2);
/// About ten hours in all.
constexpr unsigned kChecksMax = 20;

}  // namespace

DutyClaim FailoverWatch::row(const char* suffix) const {
    return {claim_.duty + suffix, claim_.frontend, static_cast<std::uint64_t>(epoch_)};
}

bool FailoverWatch::enter(Epoch epoch) {
    if (epoch == epoch_) return false;
    saw_failover_ = std::exchange(epoch_, epoch) != 0;
    stage_ = Stage::Entered;
    failed_checks_ = 0;
    backoff_.reset();
    return saw_failover_;
}

Result<void> FailoverWatch::tick(const Stores& stores, bool may_check, MonotonicTime now) {
    if (stage_ == Stage::Entered) {
        const auto state = stores.duties->take_duty(row("-epoch"), {});
        if (!state) return std::unexpected(state.error());
        // The row's term counts the epochs that keepers have seen.
        const bool is_first = state->held && state->term == 1 && !saw_failover_;
        stage_ = is_first ? Stage::Idle : Stage::Waiting;
        check_due_ = now + kCheckPause;
    }
    if (stage_ == Stage::Checked) {
        return stores.duties->take_duty(row("-checked"), {}).transform([&](const DutyState&) {
            stage_ = Stage::Idle;
        });
    }
    if (!may_check) check_due_ = std::max(check_due_, now + kCheckPause);
    if (stage_ != Stage::Waiting || now < check_due_) return {};
    // A write without changes only asks whether the row has this instance.
    return stores.dns->write(row("-checked"), {}).transform([&](bool is_checked) {
        stage_ = is_checked ? Stage::Idle : Stage::Due;
    });
}

bool FailoverWatch::begin_check() {
    if (stage_ != Stage::Due || checking_ != 0) return false;
    checking_ = epoch_;
    return true;
}

void FailoverWatch::end_check(const CheckOutcome& outcome, MonotonicTime now) {
    if (std::exchange(checking_, 0) != epoch_) return;
    stage_ = Stage::Checked;
    if (outcome.is_complete) return events_(DnsEvent::Checked, outcome.text);
    const std::string failure = "cannot check the zones after a failover: " + outcome.text;
    if (++failed_checks_ == kChecksMax) {
        return events_(DnsEvent::CheckFailed, failure + ". The keeper gives up: run dns-repair");
    }
    const Duration pause = backoff_.next();
    stage_ = Stage::Waiting;
    check_due_ = now + pause;
    events_(DnsEvent::CheckFailed, failure + ". The keeper tries again in " +
                                       std::to_string(pause.us / seconds(1).us) + " s");
}

}  // namespace leasehold
