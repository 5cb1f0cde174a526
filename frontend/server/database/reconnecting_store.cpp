#include "server/database/reconnecting_store.h"

#include <algorithm>
#include <utility>

namespace leasehold {

Result<DatabaseTime> ask_the_time(LeaseStore& store) {
    Question nobody;
    nobody.client = {ClientId::Kind::HardwareAddress, {0}};
    return store.look_up({&nobody, 1}).transform([](const auto& facts) {
        return facts.front().now;
    });
}

OpenStore store_opener(MakeStores make, SessionPurpose purpose) {
    return [make = std::move(make), purpose = std::move(purpose)]() -> Result<Stores> {
        Stores stores = make(purpose);
        const auto answer = ask_the_time(*stores.leases);
        if (answer || answer.error().kind == Error::Kind::Barred) return stores;
        return std::unexpected(answer.error());
    };
}

ReconnectPlan ReconnectPlan::of(const DatabaseConfig& database) {
    ReconnectPlan plan;
    plan.tries_max = database.reconnect_tries_max();
    if (database.reconnect_wait_ms && *database.reconnect_wait_ms > 0) {
        plan.wait_min = plan.wait_max = milliseconds(*database.reconnect_wait_ms);
    }
    plan.takes_turns = !database.max_reconnect_tries && !database.reconnect_wait_ms;
    plan.may_exit = database.exits_after_last_try();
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
    if (connected() || gave_up()) return;
    if (now >= next_try_) {
        plan_next(now);
    } else if (!called) {
        return;
    }
    Result<Stores> session = open_();
    if (session) {
        stores_ = std::move(*session);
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

bool ReconnectingStore::check_session() {
    (void)ask_the_time(*this);
    return connected();
}

void ReconnectingStore::plan_next(MonotonicTime now) {
    next_try_ = plan_.next_try(slot_, now, backoff_.next());
    if (started_) ++tries_;
    started_ = true;
}

/// If this ends the program, the frontend logs it instead, once for all sessions.
void ReconnectingStore::tell_used_up() {
    if (plan_.may_exit || std::exchange(told_used_up_, true)) return;
    const bool disabled = plan_.tries_max == 0U;
    log_.error(LogTopic::Database,
               disabled ? LogId("DHCP4_DB_RECONNECT_DISABLED") : LogId("DHCP4_DB_RECONNECT_FAILED"),
               owner_ + ": max-reconnect-tries is " + std::to_string(*plan_.tries_max) +
                   "; on-fail is serve-retry-continue, so the tries go on");
}

template <class Answer>
Result<Answer> ReconnectingStore::checked(Call call, Result<Answer> answer) {
    if (!answer) {
        if (answer.error().kind == Error::Kind::Barred) return answer;  // the repair logs that
        if (answer.error().kind == Error::Kind::Busy) {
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
    stores_ = {};
    slot_.wait(next_try_, owes_write_ ? Proof::Writes : Proof::Answers);
    log_.warn(LogTopic::Database, "DHCP4_DB_RECONNECT_LOST_CONNECTION",
              owner_ + " lost its session with the database: " + why_none_);
    if (used_up()) tell_used_up();
}

Result<std::vector<Facts>> ReconnectingStore::look_up(std::span<const Question> questions) {
    if (!connected()) return fail(why_none_);
    return checked(Call::Read, stores_.leases->look_up(questions));
}

Result<std::vector<Outcome>> ReconnectingStore::commit(std::span<const Writes> batch) {
    if (!connected()) return fail(why_none_);
    Result<std::vector<Outcome>> outcomes = stores_.leases->commit(batch);
    // A locked table yields conflicts too, so those do not show that the lock is gone.
    const auto conflicts = [](const Outcome& one) { return one.kind == Outcome::Kind::Conflict; };
    if (held_up_ && outcomes && std::ranges::all_of(*outcomes, conflicts)) return outcomes;
    return checked(Call::Write, std::move(outcomes));
}

Result<Page<Lease>> ReconnectingStore::list(const LeaseFilter& filter, const Cursor& cursor) {
    if (!connected()) return fail(why_none_);
    return checked(Call::Read, stores_.leases->list(filter, cursor));
}

Result<Changes> ReconnectingStore::changed_since(const Mark& mark) {
    if (!connected()) return fail(why_none_);
    return checked(Call::Read, stores_.leases->changed_since(mark));
}

Result<std::size_t> ReconnectingStore::move_leases(std::span<const LeaseMove> moves) {
    if (!connected()) return fail(why_none_);
    return checked(Call::Write, stores_.leases->move_leases(moves));
}

Result<std::size_t> ReconnectingStore::reclaim(Share share, std::size_t max,
                                               std::uint32_t hold_seconds) {
    if (!connected()) return fail(why_none_);
    return checked(Call::Write, stores_.leases->reclaim(share, max, hold_seconds));
}

Result<std::size_t> ReconnectingStore::reclaim_all(std::size_t max, std::uint32_t hold_seconds) {
    if (!connected()) return fail(why_none_);
    return checked(Call::Write, stores_.leases->reclaim_all(max, hold_seconds));
}

Result<std::size_t> ReconnectingStore::forget_slots() {
    if (!connected()) return fail(why_none_);
    Result<std::size_t> deleted = stores_.leases->forget_slots();
    // If nothing was deleted, the call has only read.
    const Call call = deleted && *deleted == 0 ? Call::Read : Call::Write;
    return checked(call, std::move(deleted));
}

Result<std::size_t> ReconnectingStore::forget_history(std::uint32_t retention_seconds) {
    if (!connected()) return fail(why_none_);
    return checked(Call::Write, stores_.leases->forget_history(retention_seconds));
}

Result<bool> ReconnectingStore::count_leases(LeaseCounts& counts, const Configs& configs,
                                             Duration patience) {
    if (!connected()) return fail(why_none_);
    Result<bool> more = stores_.leases->count_leases(counts, configs, patience);
    // A frontend that does not count has only read.
    return checked(more ? Call::Read : Call::Write, std::move(more));
}

Result<void> ReconnectingStore::watch_failover() {
    FailoverGate* const gate = stores_.failover;
    if (gate == nullptr) return {};
    Result<void> watched = gate->watch();
    // A success says nothing about the lease table, which may be locked.
    return watched ? watched : checked(Call::Read, watched);
}

Result<EventNeeds> ReconnectingStore::event_needs(Family family) {
    if (!connected()) return fail(why_none_);
    Result<EventNeeds> needs = stores_.leases->event_needs(family);
    // An answer usually comes from memory, and so proves nothing about the session.
    return needs ? needs : checked(Call::Read, needs);
}

}  // namespace leasehold
