#include "server/database/reconnecting_store.h"

#include <algorithm>
#include <utility>

namespace leasehold {

ReconnectPlan ReconnectPlan::of(const DatabaseConfig& database) {
    ReconnectPlan plan;
    plan.tries_max = database.max_reconnect_tries;
    if (database.reconnect_wait_ms == 0U) {
        plan.tries_max = 0;
    } else if (database.reconnect_wait_ms) {
        plan.wait_min = plan.wait_max = milliseconds(*database.reconnect_wait_ms);
    }
    plan.takes_turns = !database.max_reconnect_tries && !database.reconnect_wait_ms;
    plan.may_exit = database.on_fail != OnFail::ServeRetryContinue;
    plan.stops_service = database.on_fail == OnFail::StopRetryExit;
    return plan;
}

MonotonicTime ReconnectPlan::next_try(ReconnectSlot& slot, MonotonicTime now, Duration wait) const {
    return takes_turns ? slot.next_turn(now, wait) : now + wait;
}

ReconnectingStore::ReconnectingStore(OpenStore open, ReconnectPlan plan, std::string owner,
                                     const Log& log, ReconnectSlot slot)
    : open_(std::move(open)),
      plan_(plan),
      owner_(std::move(owner)),
      log_(log),
      slot_(std::move(slot)),
      backoff_(plan.backoff()) {}

void ReconnectingStore::mend(MonotonicTime now) {
    const bool called = slot_.take_call();
    if (session_ || gave_up()) return;
    if (now >= next_try_) {
        plan_next(now);
    } else if (!called) {
        return;
    }
    Result<std::unique_ptr<LeaseStore>> session = open_();
    if (session) {
        session_ = std::move(*session);
        proven_ = false;
        wrote_ = false;
        slot_.found(Proof::Answers);
        if (std::exchange(lost_, false)) {
            log_.info(LogTopic::Database, "DHCP4_DB_RECONNECT_SUCCEEDED",
                      owner_ + " has a session with the database again");
        }
        return;
    }
    lost_ = true;
    why_none_ = session.error().message;
    log_.warn(LogTopic::Database, "DHCP4_DB_RECONNECT_ATTEMPT_FAILED",
              owner_ + ": try " + std::to_string(tries_) + ": " + why_none_);
    if (used_up()) tell_used_up();
}

void ReconnectingStore::plan_next(MonotonicTime now) {
    next_try_ = plan_.next_try(slot_, now, backoff_.next());
    if (started_) ++tries_;
    started_ = true;
}

/// Whoever ends the program for it says so itself, once for all sessions.
void ReconnectingStore::tell_used_up() {
    if (plan_.may_exit || std::exchange(told_used_up_, true)) return;
    const bool disabled = plan_.tries_max == 0U;
    log_.error(LogTopic::Database,
               disabled ? "DHCP4_DB_RECONNECT_DISABLED" : "DHCP4_DB_RECONNECT_FAILED",
               owner_ + ": max-reconnect-tries is " + std::to_string(*plan_.tries_max) +
                   "; on-fail is serve-retry-continue, so the tries go on");
}

template <class Answer>
Result<Answer> ReconnectingStore::checked(Call call, Result<Answer> answer) {
    if (!answer) {
        if (is_barred(*session_)) return answer;  // the repair writes its own log lines
        if (session_->busy()) {
            hold_up(answer.error());
        } else {
            if (call == Call::Write) owes_write_ = true;
            lose(answer.error());
        }
        return answer;
    }
    if (std::exchange(held_up_, false)) {
        log_.info(LogTopic::Database, "LEASEHOLD_DB_HELD_UP_ENDED", owner_ + " is served again");
    }
    if (!std::exchange(proven_, true)) told_used_up_ = false;
    if (call == Call::Write) {
        owes_write_ = false;
        if (!std::exchange(wrote_, true)) slot_.found(Proof::Writes);
    }
    if (!owes_write_) {
        tries_ = 0;
        backoff_.reset();
        next_try_ = {};
    }
    return answer;
}

/// Another session would meet the same locks, and the wait for it would outlast them.
void ReconnectingStore::hold_up(const Error& error) {
    if (std::exchange(held_up_, true)) return;
    log_.warn(LogTopic::Database, "LEASEHOLD_DB_HELD_UP",
              owner_ + " waits for a lock of another session: " + error.message);
}

void ReconnectingStore::lose(const Error& error) {
    lost_ = true;
    held_up_ = false;
    why_none_ = error.message;
    session_.reset();
    slot_.wait(next_try_, owes_write_ ? Proof::Writes : Proof::Answers);
    log_.warn(LogTopic::Database, "DHCP4_DB_RECONNECT_LOST_CONNECTION",
              owner_ + " lost its session with the database: " + why_none_);
    if (used_up()) tell_used_up();
}

Result<std::vector<Facts>> ReconnectingStore::look_up(std::span<const Question> questions) {
    if (!session_) return fail(why_none_);
    return checked(Call::Read, session_->look_up(questions));
}

Result<std::vector<Outcome>> ReconnectingStore::commit(std::span<const Writes> batch) {
    if (!session_) return fail(why_none_);
    Result<std::vector<Outcome>> outcomes = session_->commit(batch);
    // A locked table yields conflicts too, so those do not show that the lock is gone.
    const auto conflicts = [](const Outcome& one) { return one.kind == Outcome::Kind::Conflict; };
    if (held_up_ && outcomes && std::ranges::all_of(*outcomes, conflicts)) return outcomes;
    return checked(Call::Write, std::move(outcomes));
}

Result<Page<Lease>> ReconnectingStore::list(const LeaseFilter& filter, const Cursor& cursor) {
    if (!session_) return fail(why_none_);
    return checked(Call::Read, session_->list(filter, cursor));
}

Result<Changes> ReconnectingStore::changed_since(const Mark& mark) {
    if (!session_) return fail(why_none_);
    return checked(Call::Read, session_->changed_since(mark));
}

Result<std::size_t> ReconnectingStore::move_leases(std::span<const LeaseMove> moves) {
    if (!session_) return fail(why_none_);
    return checked(Call::Write, session_->move_leases(moves));
}

Result<std::size_t> ReconnectingStore::reclaim(Share share, std::size_t max,
                                               std::uint32_t hold_seconds) {
    if (!session_) return fail(why_none_);
    return checked(Call::Write, session_->reclaim(share, max, hold_seconds));
}

Result<std::size_t> ReconnectingStore::reclaim_all(std::size_t max, std::uint32_t hold_seconds) {
    if (!session_) return fail(why_none_);
    return checked(Call::Write, session_->reclaim_all(max, hold_seconds));
}

Result<std::size_t> ReconnectingStore::forget_slots() {
    if (!session_) return fail(why_none_);
    Result<std::size_t> deleted = session_->forget_slots();
    // If nothing was deleted, the call has only read.
    const Call call = deleted && *deleted == 0 ? Call::Read : Call::Write;
    return checked(call, std::move(deleted));
}

Result<std::size_t> ReconnectingStore::forget_history(std::uint32_t retention_seconds) {
    if (!session_) return fail(why_none_);
    return checked(Call::Write, session_->forget_history(retention_seconds));
}

Result<bool> ReconnectingStore::count_leases(LeaseCounts& counts, const Configs& configs,
                                             Duration patience) {
    if (!session_) return fail(why_none_);
    Result<bool> more = session_->count_leases(counts, configs, patience);
    // Whoever leaves it to the others only reads.
    return checked(more ? Call::Read : Call::Write, std::move(more));
}

Result<void> ReconnectingStore::watch_failover() {
    FailoverGate* const gate = failover();
    if (gate == nullptr) return {};
    Result<void> watched = gate->watch();
    // A success says nothing about the lease table, which may be locked.
    return watched ? watched : checked(Call::Read, watched);
}

DnsStore* ReconnectingStore::dns() {
    dns_.owner = this;  // not in the constructor, because the store may have been moved since
    return &dns_;
}

Result<DnsStore*> ReconnectingStore::Dns::current() const {
    if (!owner->session_) return fail(owner->why_none_);
    DnsStore* store = owner->session_->dns();
    if (store == nullptr) return fail("this lease database has no tables for DNS updates");
    return store;
}

template <class Work>
auto ReconnectingStore::Dns::forward(Call call, Work work) {
    return current().and_then([&](DnsStore* store) { return owner->checked(call, work(*store)); });
}

Result<DutyState> ReconnectingStore::Dns::take_duty(const DutyClaim& claim, Duration length) {
    return current().and_then([&](DnsStore* store) {
        const Result<DutyState> state = store->take_duty(claim, length);
        // Only the holder writes. The others could never prove that writing works again.
        return owner->checked(state && state->held ? Call::Write : Call::Read, state);
    });
}

/// Counts as a read, because it writes nothing unless the claimant holds the duty.
Result<void> ReconnectingStore::Dns::release_duty(const DutyClaim& claim) {
    return forward(Call::Read, [&](DnsStore& store) { return store.release_duty(claim); });
}

Result<std::vector<Lease>> ReconnectingStore::Dns::leases_at(std::span<const Ip> addresses) {
    return forward(Call::Read, [&](DnsStore& store) { return store.leases_at(addresses); });
}

Result<std::vector<DnsRecord>> ReconnectingStore::Dns::records_at(std::span<const Ip> addresses) {
    return forward(Call::Read, [&](DnsStore& store) { return store.records_at(addresses); });
}

Result<std::vector<DnsRecord>> ReconnectingStore::Dns::records_named(
    std::span<const std::string> names) {
    return forward(Call::Read, [&](DnsStore& store) { return store.records_named(names); });
}

Result<std::vector<DnsRecord>> ReconnectingStore::Dns::list(Family family, DnsRows which,
                                                            const std::optional<DnsRecordId>& after,
                                                            std::size_t limit) {
    return forward(Call::Read,
                   [&](DnsStore& store) { return store.list(family, which, after, limit); });
}

Result<DnsBacklog> ReconnectingStore::Dns::backlog(Family family, const std::string& duty) {
    return forward(Call::Read, [&](DnsStore& store) { return store.backlog(family, duty); });
}

Result<bool> ReconnectingStore::Dns::write(const DutyClaim& claim, const DnsChanges& changes) {
    return current().and_then([&](DnsStore* store) {
        const Result<bool> written = store->write(claim, changes);
        const bool only_read = changes.empty() || (written && !*written);
        return owner->checked(only_read ? Call::Read : Call::Write, written);
    });
}

Result<void> ReconnectingStore::Dns::request(std::span<const DnsRecord> records) {
    return forward(records.empty() ? Call::Read : Call::Write,
                   [&](DnsStore& store) { return store.request(records); });
}

Result<std::vector<DnsRequest>> ReconnectingStore::Dns::requests(Family family, std::size_t limit) {
    return forward(Call::Read, [&](DnsStore& store) { return store.requests(family, limit); });
}

Result<EventNeeds> ReconnectingStore::event_needs(Family family) {
    if (!session_) return fail(why_none_);
    Result<EventNeeds> needs = session_->event_needs(family);
    // An answer usually comes from memory, and so proves nothing about the session.
    return needs ? needs : checked(Call::Read, needs);
}

EventStore* ReconnectingStore::events() {
    events_.owner = this;  // not in the constructor, because the store may have been moved since
    return &events_;
}

Result<EventStore*> ReconnectingStore::Events::current() const {
    if (!owner->session_) return fail(owner->why_none_);
    EventStore* store = owner->session_->events();
    if (store == nullptr) return fail("this lease database has no tables for lease events");
    return store;
}

template <class Work>
auto ReconnectingStore::Events::forward(Call call, Work work) {
    return current().and_then(
        [&](EventStore* store) { return owner->checked(call, work(*store)); });
}

Result<void> ReconnectingStore::Events::subscribe(const Subscription& subscription) {
    return forward(Call::Write, [&](EventStore& store) { return store.subscribe(subscription); });
}

Result<void> ReconnectingStore::Events::unsubscribe(const SubscriberId& id) {
    return forward(Call::Write, [&](EventStore& store) { return store.unsubscribe(id); });
}

Result<std::vector<Subscription>> ReconnectingStore::Events::subscriptions() {
    return forward(Call::Read, [&](EventStore& store) { return store.subscriptions(); });
}

Result<std::vector<StoredEvent>> ReconnectingStore::Events::read(const SubscriberId& id,
                                                                 std::size_t limit,
                                                                 std::uint64_t after) {
    return forward(Call::Read, [&](EventStore& store) { return store.read(id, limit, after); });
}

Result<void> ReconnectingStore::Events::erase(const SubscriberId& id,
                                              std::span<const std::uint64_t> event_ids,
                                              bool as_dropped) {
    return forward(event_ids.empty() ? Call::Read : Call::Write,
                   [&](EventStore& store) { return store.erase(id, event_ids, as_dropped); });
}

Result<std::size_t> ReconnectingStore::Events::drop(const SubscriberId& id, DatabaseTime before,
                                                    std::uint64_t keep) {
    return current().and_then([&](EventStore* store) {
        const Result<std::size_t> dropped = store->drop(id, before, keep);
        return owner->checked(dropped && *dropped == 0 ? Call::Read : Call::Write, dropped);
    });
}

Result<EventBacklog> ReconnectingStore::Events::backlog(const SubscriberId& id) {
    return forward(Call::Read, [&](EventStore& store) { return store.backlog(id); });
}

Result<void> ReconnectingStore::Events::add(const SubscriberId& id, const LeaseEvent& event) {
    return forward(Call::Write, [&](EventStore& store) { return store.add(id, event); });
}

}  // namespace leasehold
