#include "dns/keeper.h"

#include <algorithm>
#include <utility>

namespace leasehold {
namespace {

/// The holder stops sending well before its duty ends, so that its last updates have arrived by the
/// time another frontend starts.
constexpr Duration kSendsFor = seconds(7);
/// Each try may cost a new session, so the pause grows as the errors go on.
constexpr Duration kPauseAfterError = milliseconds(500), kPauseAfterErrorMax = seconds(4);
/// Errors of the database that go on for this long are not a passing outage.
constexpr Duration kErrorsLast = seconds(10);
/// The keeper takes no replies while it waits for the database, and a server gets only a few
/// updates at once. So the jobs then get as much time as the database took, up to this limit.
constexpr Duration kTimeForJobsMax = milliseconds(250);

}  // namespace

DnsKeeper::DnsKeeper(DutyClaim claim, DnsSender& sender, std::function<MonotonicTime()> clock,
                     DnsEvents events)
    : duty_(std::move(claim), kSendsFor),
      clock_(std::move(clock)),
      events_(std::move(events)),
      publisher_(sender, events_),
      failover_(duty_.claim(), events_) {}

void DnsKeeper::configure(std::shared_ptr<const Config> config,
                          std::shared_ptr<const DnsSettings> zones) {
    config_ = std::move(config);
    zones_ = std::move(zones);
    needs_review_ = reserved_is_stale_ = true;
    duty_.reset_patience();
}

void DnsKeeper::follow_reservations(std::shared_ptr<const StoredReservations> stored,
                                    MonotonicTime read_from) {
    if (read_from < duty_since_) stored = nullptr;
    reserved_is_stale_ = reserved_is_stale_ || stored != stored_;
    stored_ = std::move(stored);
}

void DnsKeeper::update_reserved_names() {
    if (!std::exchange(reserved_is_stale_, false)) return;
    const ReservedNames before =
        std::exchange(reserved_, reserved_names_of(*config_, stored_.get()));
    follower_->plan_soon(changed_addresses(before, reserved_));
    // The follower has passed over the records that might have been reserved.
    needs_review_ = needs_review_ || (reserved_.is_complete && !before.is_complete);
}

MonotonicTime DnsKeeper::due() const {
    const MonotonicTime next =
        working_ ? std::min({duty_.due(), follower_->due(), publisher_.due()}) : duty_.due();
    return std::max(next, next_work());
}

MonotonicTime DnsKeeper::next_work() const {
    return publisher_.has_running_jobs() ? std::max(paused_until_, jobs_first_until_)
                                         : paused_until_;
}

MonotonicTime DnsKeeper::tick(const Stores& stores) {
    check_duty();
    const MonotonicTime begun = clock_();
    if (begun < next_work()) return due();
    if (const auto done = work(stores); !done) {
        note_store_error(done.error());
    } else if (working_ || clock_() >= error_kept_until_) {
        store_error_.reset();
    }
    jobs_first_until_ = clock_() + std::min(clock_() - begun, kTimeForJobsMax);
    if (check_duty()) publisher_.send(clock_());
    return due();
}

void DnsKeeper::note_store_error(const Error& error) {
    const MonotonicTime now = clock_();
    const MonotonicTime since = store_error_ ? store_error_->since : now;
    store_error_ = StoreError{since, error.message};
    events_(DnsEvent::StoreFailed, error.message);
    paused_until_ =
        now + std::clamp(Duration{(now - since).us / 4}, kPauseAfterError, kPauseAfterErrorMax);
    duty_.make_due();
    if (!holds_duty() || now - since < kErrorsLast) return;
    // It can renew the duty but not do the work, as when it lacks the rights on one table.
    events_(DnsEvent::SteppedDown,
            "the database keeps refusing this frontend, so it lets another frontend try");
    stop_working();
    duty_.abandon();
    paused_until_ = now + kDutyLength + kPauseAfterSteppingDown;
    // The next holder may be refused too. Health shows this error until it can show that one.
    error_kept_until_ = paused_until_ + kErrorsLast + kPauseAfterErrorMax;
}

std::string DnsKeeper::lasting_store_error() const {
    const bool lasts = store_error_ && clock_() - store_error_->since >= kErrorsLast;
    return lasts ? store_error_->message : "";
}

void DnsKeeper::take(const DnsReply& reply) {
    if (!check_duty()) return;
    publisher_.take(reply, clock_());
    publisher_.send(clock_());
}

Result<void> DnsKeeper::work(const Stores& stores) {
    DnsStore& records = *stores.dns;
    if (clock_() >= duty_.due() || !stores.is_quiet(clock_())) follow_epoch(stores);
    if (auto reported = report_unnoted(records); !reported) return reported;
    if (auto kept = keep_duty(*stores.duties); !kept) return kept;
    const bool may_check =
        working_ && !needs_review_ && reserved_.is_complete && follower_->has_caught_up();
    if (auto watched = failover_.tick(stores, may_check, clock_()); !watched || !working_) {
        return watched;
    }
    if (const std::string reason = reason_to_step_down(); !reason.empty()) {
        events_(DnsEvent::SteppedDown, reason + ", so it lets another frontend try");
        resign(stores);
        paused_until_ = clock_() + kPauseAfterSteppingDown;
        return {};
    }
    update_reserved_names();
    const MonotonicTime now = clock_();
    const KeeperContext context{stores,
                                records,
                                duty_.claim(),
                                *config_,
                                zones_.get(),
                                now,
                                renewed_at_ + (now - renewed_locally_),
                                reserved_};
    if (std::exchange(needs_review_, false)) {
        follower_->review(context.database_now);
        publisher_.review();
    }
    LeaseFollower::Planned planned;
    const auto followed = follower_->tick(context, planned);
    for (const DnsRecord& record : planned.urgent) publisher_.enqueue(record, /*urgent=*/true);
    for (const DnsRecord& record : planned.other) publisher_.enqueue(record, /*urgent=*/false);
    return followed.and_then(
        [&] { return publisher_.tick(context, follower_->may_have_dhcpd_names()); });
}

void DnsKeeper::follow_epoch(const Stores& stores) {
    FailoverGate* const gate = stores.failover;
    // After an error, the next call of the store fails too.
    const Epoch epoch = gate == nullptr ? 0 : gate->current_epoch().value_or(0);
    if (epoch == 0) {
        // Nothing is forgotten during an outage, which may end in a failover. A database that has
        // never had an epoch needs no memory.
        if (failover_.epoch() == 0) publisher_.forget_updates_before(MonotonicTime::never());
    } else if (failover_.enter(epoch)) {
        publisher_.distrust_outcomes(clock_());
        needs_review_ = true;
    } else {
        publisher_.forget_updates_before(clock_() - kSentUpdatesKept);
    }
}

Result<void> DnsKeeper::keep_duty(DutyStore& store) {
    if (clock_() < duty_.due()) return {};
    const auto renewal = duty_.keep(store, clock_());
    if (!renewal) return std::unexpected(renewal.error());
    if (!renewal->is_unbroken) {
        if (working_) lose_duty();
        follower_.reset();
    }
    if (!duty_.is_held()) return {};
    renewed_at_ = renewal->now;
    renewed_locally_ = clock_();
    // If no other frontend has had the duty in between, the follower's position is still right.
    if (!follower_) {
        follower_.emplace(renewal->now);
        duty_since_ = clock_();
        follow_reservations(nullptr, {});
    }
    if (!std::exchange(working_, true)) {
        events_(DnsEvent::DutyTaken, "this frontend now sends the DNS updates of the cluster");
    }
    return {};
}

bool DnsKeeper::check_duty() {
    if (working_ && !holds_duty()) lose_duty();
    return working_;
}

void DnsKeeper::lose_duty() {
    events_(
        DnsEvent::DutyLost,
        "this frontend could not renew its duty in the database, and stops sending DNS updates");
    stop_working();
}

void DnsKeeper::stop_working() {
    working_ = false;
    publisher_.abandon(clock_());
}

Result<void> DnsKeeper::report_unnoted(DnsStore& store) {
    std::vector<DnsRecord>& records = publisher_.unnoted();
    while (!records.empty()) {
        const auto batch = std::span(records).last(std::min(records.size(), kDnsKeysMax));
        if (auto requested = store.request(batch); !requested) return requested;
        records.resize(records.size() - batch.size());
    }
    return {};
}

std::string DnsKeeper::reason_to_step_down() {
    if (lack_.empty()) offers_.reset();
    if (!lack_.empty() && clock_() >= next_offer_) {
        next_offer_ = clock_() + offers_.next();
        return "this frontend lacks " + std::string(lack_);
    }
    // Successes in other zones do not count, or one dead zone would move the duty twice a minute.
    if (publisher_.take_recovery()) duty_.reset_patience();
    const auto since = publisher_.failing_since();
    const bool gives_up = since && duty_.loses_patience(clock_() - *since);
    return gives_up ? "no DNS server takes this frontend's updates" : "";
}

void DnsKeeper::resign(const Stores& stores) {
    if (!working_) return;
    stop_working();
    // If this fails, the pending rows are sent again anyway.
    (void)report_unnoted(*stores.dns);
    duty_.resign(*stores.duties);
}

}  // namespace leasehold
