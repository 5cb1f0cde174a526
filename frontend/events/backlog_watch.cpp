#include "events/backlog_watch.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "base/text.h"

namespace leasehold {
namespace {

constexpr Duration kSubscribePeriod = seconds(10), kWatchRetry = seconds(1);
/// Counting costs as much as the backlog is long, so long ones are counted less often. So are those
/// of other frontends.
constexpr Duration kMeasurePeriod = seconds(2), kRareMeasurePeriod = seconds(10);
constexpr std::uint64_t kLongBacklog = 100'000;
/// Dropping pauses after this time, so that the other subscribers and the duties get their turn.
constexpr Duration kTrimsFor = milliseconds(500);
constexpr Duration kDroppedLately = seconds(600), kWatchErrorsLast = seconds(10);
/// After an outage of the database, the frontends get this long to renew their subscriptions.
constexpr Duration kLapseGrace = seconds(60);

std::string whole_seconds_text(Duration length) {
    return std::to_string(length.us / seconds(1).us) + " s";
}

}  // namespace

BacklogWatch::BacklogWatch(std::string frontend, std::function<MonotonicTime()> clock,
                           DeliveryNotes notes)
    : frontend_(std::move(frontend)), clock_(std::move(clock)), notes_(std::move(notes)) {}

void BacklogWatch::configure(std::vector<DurableSubscriber> subscribers) {
    own_ = std::move(subscribers);
    due_ = subscribe_due_ = {};
    for (auto& [id, watched] : watched_) watched.due = {};
}

const DurableSubscriber* BacklogWatch::own(const SubscriberId& id) const {
    const auto found = std::ranges::find(own_, id, &DurableSubscriber::id);
    return found == own_.end() ? nullptr : &*found;
}

MonotonicTime BacklogWatch::tick(const Stores& stores) {
    if (clock_() < due_) return due_;
    if (const auto done = work(stores); !done) {
        store_error_ = {store_error_ ? store_error_->since : clock_(), done.error().message};
        notes_(DeliveryNote::StoreFailed, "", done.error().message);
        for (auto& [id, watched] : watched_) watched.lapsed_since.reset();
        due_ = clock_() + kWatchRetry;
        return due_;
    }
    store_error_.reset();
    due_ = clock_() + (own_.empty() ? kRareMeasurePeriod : kMeasurePeriod);
    for (const auto& [id, watched] : watched_) due_ = std::min(due_, watched.due);
    return due_;
}

Result<void> BacklogWatch::work(const Stores& stores) {
    EventStore& events = *stores.events;
    auto rows = events.subscriptions();
    if (!rows) return std::unexpected(rows.error());
    const auto has_no_row = [&](const SubscriberId& id) {
        return std::ranges::count(*rows, id, &Subscription::id) == 0;
    };
    const bool is_due = !own_.empty() && clock_() >= subscribe_due_;
    if (is_due || std::ranges::any_of(own_, has_no_row, &DurableSubscriber::id)) {
        rows = subscribe(events, *rows);
        if (!rows) return std::unexpected(rows.error());
    }
    std::erase_if(watched_, [&](const auto& entry) { return has_no_row(entry.first); });
    Round round{clock_()};
    for (const Subscription& row : *rows) {
        Watched& watched = watched_[row.id];
        if (round.begun < watched.due) continue;
        if (!round.holders && frontend_of(row.id).empty()) {
            auto holders = stores.duties->holders();
            if (!holders) return std::unexpected(holders.error());
            round.holders = *std::move(holders);
        }
        if (auto measured = measure(stores, round, row, watched); !measured) return measured;
    }
    return {};
}

/// Returns the rows as they are afterwards.
Result<std::vector<Subscription>> BacklogWatch::subscribe(EventStore& store,
                                                          const std::vector<Subscription>& rows) {
    for (const DurableSubscriber& subscriber : own_) {
        const auto done = store.subscribe(subscriber.subscription());
        if (!done) return std::unexpected(done.error());
    }
    subscribe_due_ = clock_() + kSubscribePeriod;
    auto renewed = store.subscriptions();
    if (!renewed) return renewed;
    for (const Subscription& row : *renewed) {
        if (own(row.id) == nullptr) continue;
        const auto before = std::ranges::find(rows, row.id, &Subscription::id);
        const bool had_lapsed = before == rows.end()
                                    ? watched_.contains(row.id)
                                    : row.named_at - before->named_at > before->kept_for;
        if (!had_lapsed) continue;
        notes_(DeliveryNote::Lost, text_of(row.id),
               std::string(": its subscription had lapsed. Leases that changed meanwhile have no "
                           "events, so let the receiver read all leases again") +
                   (has_audit_kind(row.kinds) ? ", and the audit trail with audit-log" : ""));
    }
    return renewed;
}

Result<void> BacklogWatch::measure(const Stores& stores, Round& round, const Subscription& row,
                                   Watched& watched) {
    const auto backlog = round.holders && stores.is_quiet(clock_())
                             ? EventBacklog{round.holders->now}
                             : stores.events->backlog(row.id);
    if (!backlog) return std::unexpected(backlog.error());
    SubscriberStatus& status = watched.status;
    status = {row.id.family, std::string(configured_name_of(row.id)),
              std::string(frontend_of(row.id)), own(row.id) != nullptr};
    status.unnamed_for = std::max(backlog->now - row.named_at, Duration{});
    status.backlog = backlog->events;
    status.dropped = row.dropped;
    status.age = std::max(backlog->now - backlog->oldest.value_or(backlog->now), Duration{});
    if (status.frontend.empty() && round.holders) {
        status.holder = round.holders->frontends[duty_of(row.id)];
    } else if (status.unnamed_for < kUnnamedAfter) {
        status.holder = status.frontend;
    }
    if (row.dropped > watched.dropped_before.value_or(row.dropped)) watched.dropped_at = clock_();
    watched.dropped_before = row.dropped;
    const bool is_cheap = status.is_own && status.backlog < kLongBacklog;
    watched.due = round.begun + (is_cheap ? kMeasurePeriod : kRareMeasurePeriod);

    if (status.is_own || status.unnamed_for <= row.kept_for) {
        watched.lapsed_since.reset();
    } else if (!watched.lapsed_since) {
        watched.lapsed_since = clock_();
    }
    // The frontend that delivers also trims. If there is none, any frontend does.
    const bool trims = status.is_own ? !status.frontend.empty() || status.holder.empty() ||
                                           status.holder == frontend_
                                     : status.unnamed_for >= kUnnamedAfter;
    return trims ? trim(*stores.events, row, *backlog, watched) : Result<void>();
}

Result<void> BacklogWatch::trim(EventStore& store, const Subscription& row,
                                const EventBacklog& backlog, Watched& watched) {
    // The backlog of another frontend has the limits that this one has for the same name.
    const auto like = std::ranges::find_if(own_, [&](const DurableSubscriber& one) {
        return one.id.family == row.id.family && one.settings->name == watched.status.name;
    });
    const bool is_known = like != own_.end();
    const bool removes = watched.lapsed_since && clock_() >= *watched.lapsed_since + kLapseGrace;
    const Duration age_max = is_known ? seconds(like->settings->backlog_age_max_s) : row.kept_for;
    // Without its settings only the age is limited: a legal log may keep far more than the default.
    const std::uint64_t count_max =
        is_known ? like->settings->backlog_max : std::numeric_limits<std::uint32_t>::max();
    if (!removes && backlog.events <= count_max && watched.status.age <= age_max) return {};

    const MonotonicTime deadline = clock_() + kTrimsFor;
    std::uint64_t total = 0;
    Result<std::size_t> count = 0;
    do {
        count = store.drop(row.id, backlog.now - age_max, removes ? 0 : count_max);
        total += count.value_or(0);
    } while (count.value_or(0) > 0 && clock_() < deadline);
    if (total > 0 && !removes) {
        notes_(DeliveryNote::Lost, text_of(row.id),
               ": dropped its oldest " + counted(total, "event") +
                   " (events-status counts all), because its backlog may have " +
                   counted(count_max, "event") + " of at most " + whole_seconds_text(age_max));
    }
    if (!count) return std::unexpected(count.error());
    if (*count > 0) watched.due = clock_();
    if (!removes || *count > 0) return {};
    return store.unsubscribe(row.id).transform([&] {
        notes_(DeliveryNote::Removed, text_of(row.id),
               " and its backlog were removed, because no frontend has named it for " +
                   whole_seconds_text(watched.status.unnamed_for));
    });
}

EventsStatus BacklogWatch::status() const {
    EventsStatus all;
    all.subscribers.reserve(watched_.size());
    for (const auto& [id, watched] : watched_) {
        if (watched.status.name.empty()) continue;  // its first measurement failed
        all.subscribers.emplace_back(watched.status).dropped_lately =
            watched.dropped_at && clock_() < *watched.dropped_at + kDroppedLately;
    }
    if (store_error_ && !own_.empty() && clock_() - store_error_->since >= kWatchErrorsLast) {
        all.store_error = store_error_->message;
    }
    return all;
}

}  // namespace leasehold
