#include "store/events/sql_event_store.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "store/cells.h"
#include "store/events/audience.h"
#include "store/events/event_body.h"
#include "store/events/event_statements.h"

namespace leasehold {
namespace {

/// MariaDB would turn a list of 1000 values into a subquery.
constexpr std::size_t kErasedAtOnce = 512;
/// Pages of nothing but undecodable events that one read() deletes.
constexpr unsigned kUndecodablePagesMax = 16;

Argument unsigned_argument(std::uint64_t value) {
    constexpr std::uint64_t kMax = std::numeric_limits<std::int64_t>::max();
    return Argument::scalar(static_cast<std::int64_t>(std::min(value, kMax)));
}

std::uint64_t event_number_of(const Cell& cell) {
    return static_cast<std::uint64_t>(number_of(cell));
}

/// The parameters of @eventpage.
std::vector<Argument> event_page(std::int64_t key, std::uint64_t after, std::size_t limit) {
    constexpr std::size_t kLimitMax = std::numeric_limits<std::int32_t>::max();
    return {Argument::scalar(key), unsigned_argument(after),
            unsigned_argument(std::min(limit, kLimitMax))};
}

/// A row of kSubscribers.
Subscription read_subscription(const Row& row) {
    return {.id = {number_of(row.at(1)) == 4 ? Family::V4 : Family::V6, string_of(row.at(2))},
            .kinds = static_cast<LeaseEventKinds>(number_of(row.at(3))),
            .wants_reply = number_of(row.at(4)) != 0,
            .kept_for = {number_of(row.at(5))},
            .named_at = {number_of(row.at(6))},
            .dropped = event_number_of(row.at(7))};
}

bool has_no_event(const Answer& oldest) {
    return std::holds_alternative<std::monostate>(oldest.rows.at(0).at(1));
}

/// Runs the steps of erase() in the open transaction, and adds the deleted events to `dropped`.
SessionResult<bool> erase_as_dropped(Session& session, std::int64_t key,
                                     std::span<const BoundStatement> steps) {
    std::size_t deleted = 0;
    for (const BoundStatement& step : steps) {
        const auto answer = session.run(*step.statement, step.arguments);
        if (!answer) return std::unexpected(answer.error());
        if (step.statement == &statements::kEventsErase) deleted += answer->affected;
    }
    const std::vector<Argument> arguments = {Argument::scalar(key), unsigned_argument(deleted)};
    return session.run(statements::kSubscriberDropped, arguments).transform([](const Answer&) {
        return true;
    });
}

}  // namespace

Result<void> SqlEventStore::subscribe(const Subscription& subscription) {
    const SubscriberId& id = subscription.id;
    if (auto valid = check_subscriber_id(id); !valid) return valid;
    const std::vector<Argument> arguments = {Argument::scalar(subscriber_key(id)),
                                             Argument::scalar(family_column(id.family)),
                                             Argument::scalar(std::string_view(id.name)),
                                             unsigned_argument(subscription.kinds),
                                             unsigned_argument(subscription.wants_reply ? 1 : 0),
                                             Argument::scalar(subscription.kept_for.us)};
    return database_.run(statements::kSubscribe, arguments).transform([&](const Answer&) {
        if (known_ != nullptr) known_->add(subscription);
    });
}

Result<void> SqlEventStore::unsubscribe(const SubscriberId& id) {
    const std::vector<Argument> arguments = {Argument::scalar(subscriber_key(id))};
    return database_.run(statements::kUnsubscribe, arguments).transform([&](const Answer&) {
        if (known_ != nullptr) known_->remove(id);
    });
}

Result<std::vector<Subscription>> SqlEventStore::subscriptions() {
    return database_.run(statements::kSubscribers, {}).transform([](const Answer& answer) {
        std::vector<Subscription> all;
        all.reserve(answer.rows.size());
        for (const Row& row : answer.rows) all.push_back(read_subscription(row));
        std::ranges::sort(all, {}, &Subscription::id);
        return all;
    });
}

std::vector<Subscription> named_subscriptions(const Answer& answer) {
    std::vector<Subscription> named;
    for (const Row& row : answer.rows) {
        Subscription subscription = read_subscription(row);
        if (!is_still_named(subscription, {number_of(row.at(0))})) continue;
        named.push_back(std::move(subscription));
    }
    return named;
}

Result<SubscriberList> SqlEventStore::named_subscribers() {
    if (known_ == nullptr) return SubscriberList();
    using List = std::optional<std::vector<Subscription>>;
    return known_->current([this](bool is_known) -> Result<List> {
        const auto answer = database_.run(statements::kSubscribers, {});
        if (!answer) {
            // A lock passes, so the first list is worth waiting for. A missing right does not.
            const Error::Kind kind = answer.error().kind;
            if (kind != Error::Kind::Other && (kind != Error::Kind::Busy || !is_known)) {
                return std::unexpected(answer.error());
            }
            known_->faults().report(OutboxFault::ListUnreadable, 0, answer.error().message);
            return List();
        }
        return List(named_subscriptions(*answer));
    });
}

Result<std::vector<StoredEvent>> SqlEventStore::read(const SubscriberId& id, std::size_t limit,
                                                     std::uint64_t after) {
    std::vector<StoredEvent> events;
    for (unsigned pages = 0; pages < kUndecodablePagesMax && events.size() < limit; ++pages) {
        // Read from the start again: going on from the last id could skip a late commit.
        events.clear();
        const auto page =
            database_.run(statements::kEventsRead, event_page(subscriber_key(id), after, limit));
        if (!page) return std::unexpected(page.error());
        std::vector<std::uint64_t> undecodable;
        std::string why;
        for (const Row& row : page->rows) {
            auto event = decode_event_body(bytes_of(row.at(2)));
            if (!event) {
                undecodable.push_back(event_number_of(row.at(0)));
                why = event.error().message;
                continue;
            }
            event->at = {number_of(row.at(1))};
            events.push_back({event_number_of(row.at(0)), std::move(*event)});
        }
        if (undecodable.empty()) break;
        if (auto erased = erase(id, undecodable, true); !erased) {
            return std::unexpected(erased.error());
        }
        if (known_ == nullptr) continue;
        known_->faults().report(OutboxFault::EventUnreadable, undecodable.size(),
                                "for the subscriber '" + id.name + "': " + why);
    }
    return events;
}

Result<void> SqlEventStore::erase(const SubscriberId& id, std::span<const std::uint64_t> event_ids,
                                  bool as_dropped) {
    if (event_ids.empty()) return {};
    Session& session = database_.session();
    const std::int64_t key = subscriber_key(id);
    std::vector<BoundStatement> steps;
    if (session.dialect() == Dialect::Postgres) {
        steps.push_back({&statements::kEventsFloor, event_page(key, 0, 1)});
    }
    for (std::size_t at = 0; at < event_ids.size(); at += kErasedAtOnce) {
        Argument ids = Argument::list({});
        for (const std::uint64_t each :
             event_ids.subspan(at, std::min(kErasedAtOnce, event_ids.size() - at))) {
            ids.values.emplace_back(static_cast<std::int64_t>(each));
        }
        steps.push_back({&statements::kEventsErase, {Argument::scalar(key), std::move(ids)}});
    }
    if (const auto counter = counters_.find(key); counter != counters_.end()) {
        counter->second.note_deleted(event_ids);
    }
    const auto attempt = [&]() -> SessionResult<bool> {
        if (!as_dropped)
            return session.run_together(steps).transform([](const Answer&) { return true; });
        return in_transaction(session, [&] { return erase_as_dropped(session, key, steps); });
    };
    return database_.call(attempt).transform([](bool) {});
}

Result<std::size_t> SqlEventStore::drop(const SubscriberId& id, DatabaseTime before,
                                        std::uint64_t keep) {
    const std::int64_t key = subscriber_key(id);
    const auto first = oldest(key, 1);
    if (!first) return std::unexpected(first.error());
    if (has_no_event(*first)) return 0;
    const auto waiting = keep == 0 ? Result<std::uint64_t>(kDropMax) : count(key, *first);
    if (!waiting) return std::unexpected(waiting.error());
    const std::uint64_t surplus = *waiting - std::min(*waiting, keep);
    const auto is_too_old = [&](const Row& row) { return number_of(row.at(2)) < before.us; };
    if (surplus == 0 && !is_too_old(first->rows.front())) return 0;

    const auto page = oldest(key, kDropMax);
    if (!page) return std::unexpected(page.error());
    if (has_no_event(*page)) return 0;
    std::vector<std::uint64_t> ids;
    ids.reserve(page->rows.size());
    for (const Row& row : page->rows) {
        if (ids.size() >= surplus && !is_too_old(row)) break;
        ids.push_back(event_number_of(row.at(1)));
    }
    return erase(id, ids, true).transform([&] { return ids.size(); });
}

Result<EventBacklog> SqlEventStore::backlog(const SubscriberId& id) {
    const std::int64_t key = subscriber_key(id);
    return oldest(key, 1).and_then([&](const Answer& first) {
        return count(key, first).transform([&](std::uint64_t events) {
            const Row& row = first.rows.front();
            EventBacklog backlog{{number_of(row.at(0))}, events};
            if (events > 0) backlog.oldest = DatabaseTime{number_of(row.at(2))};
            return backlog;
        });
    });
}

Result<void> SqlEventStore::add(const SubscriberId& id, const LeaseEvent& event) {
    const Bytes body = encode_event_body(event, true).bytes;
    const auto arguments = scalars_of({subscriber_key(id), ByteView(body)});
    return database_.run(statements::kEventAdd, arguments).transform([](const Answer&) {});
}

Result<Answer> SqlEventStore::oldest(std::int64_t key, std::size_t limit) {
    return database_.run(statements::kEventsOldest, event_page(key, 0, limit));
}

Result<std::uint64_t> SqlEventStore::count(std::int64_t key, const Answer& first) {
    if (has_no_event(first)) {
        counters_.erase(key);
        return 0;
    }
    const auto query = [&](std::uint64_t after, std::uint64_t until) {
        std::vector<Argument> arguments = event_page(key, after, BacklogCounter::kRangeEvents);
        arguments.push_back(unsigned_argument(until));
        return database_.run(statements::kEventsCount, arguments)
            .transform([](const Answer& answer) {
                const Row& row = answer.rows.at(0);
                return BacklogCounter::Counted{event_number_of(row.at(0)),
                                               event_number_of(row.at(1))};
            });
    };
    return counters_[key].count(event_number_of(first.rows.front().at(1)), query);
}

}  // namespace leasehold
