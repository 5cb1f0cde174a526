#include "store/leases/sql_commit.h"

#include <algorithm>
#include <thread>
#include <utility>
#include <vector>

namespace leasehold {
namespace {

/// After this many collisions in one commit, the exchanges are written one by one. Isolating one
/// contested row by halving takes eight collisions, and each of them waits for a lock.
constexpr unsigned kSplitsMax = 16;

/// A lock that lasts this long is hardly another frontend's commit. While a lock is known to last,
/// most locked rows are its own, and the second pause keeps their batches quick.
constexpr std::chrono::milliseconds kCommitLasts(50), kQuickCommitLasts(5);
/// For MySQL without waits: the pause between two tries, and how long one commit goes on with them.
constexpr std::chrono::milliseconds kLockPause(15), kLockPatience(200);

std::set<Ip> addresses_of(std::span<const Pending> batch) {
    std::set<Ip> addresses;
    for (const Pending& pending : batch) {
        for (const Change& change : pending.writes->changes) addresses.insert(change.address);
        for (const Claim& claim : pending.writes->claims) addresses.insert(claim.lease.address);
    }
    return addresses;
}

/// Removes the exchanges that write one of these addresses from `batch`, and returns them.
std::vector<Pending> take_blocked(std::vector<Pending>& batch, const std::set<Ip>& locked) {
    std::vector<Pending> blocked;
    std::erase_if(batch, [&](const Pending& pending) {
        const bool is_blocked =
            std::ranges::any_of(addresses_of({&pending, 1}),
                                [&](const Ip& address) { return locked.contains(address); });
        if (is_blocked) blocked.push_back(pending);
        return is_blocked;
    });
    return blocked;
}

/// Gives up on exchanges whose writes were rolled back.
void set_conflict(std::span<const Pending> batch, const std::string& why) {
    for (const Pending& pending : batch) *pending.outcome = {Outcome::Kind::Conflict, {}, why};
}

}  // namespace

SqlCommit::SqlCommit(Session& session, const StoreOptions& options, SqlOutbox& outbox,
                     SqlFailoverGate* gate, Session::Deadline deadline)
    : session_(session),
      obstacles_(options.obstacles.get()),
      writer_(session, options, outbox, gate),
      reconnector_(session, deadline),
      retry_deadline_(deadline - std::chrono::microseconds(options.deadline.us / 2)),
      patience_ends_(Session::Deadline::clock::now() + kLockPatience) {}

Result<void> SqlCommit::commit(std::span<const Pending> batch) {
    if (batch.empty() || obstacles_ == nullptr || !obstacles_->expects_locks()) {
        return commit(batch, kTriesMax);
    }
    if (!no_waits_) no_waits_.emplace(session_);
    std::vector<Pending> free(batch.begin(), batch.end());
    set_locked_aside(free);
    return commit(free, kTriesMax);
}

Result<void> SqlCommit::commit(std::span<const Pending> batch, unsigned tries_max) {
    if (batch.empty()) return {};
    std::vector<Pending> rest(batch.begin(), batch.end());
    for (unsigned tries = 1;; ++tries) {
        const auto done = writer_.write(rest);
        if (done) {
            if (obstacles_ != nullptr) obstacles_->wrote();
            return {};
        }
        const SessionError& error = done.error();
        note(error);
        switch (error.kind) {
            case SessionError::Kind::Lost:
            case SessionError::Kind::InDoubt:
                if (auto connected = reconnector_.reconnect(error); !connected) return connected;
                break;
            case SessionError::Kind::Retry:
                if (rest.size() > 1 && may_retry()) {
                    return ++collisions_ <= kSplitsMax ? commit_unlocked_first(rest, error)
                                                       : commit_one_by_one(rest, error);
                }
                if (tries < tries_max && may_retry() && waits_for_retry(error)) break;
                give_up(rest, error);
                return {};
            case SessionError::Kind::Refused:
                return commit_halves(rest, error);
            case SessionError::Kind::Unusable:
            case SessionError::Kind::Barred:
                return fail(error.message);
        }
    }
}

/// MySQL has already waited a second for a lock, so the rest of the commit waits for none.
void SqlCommit::note(const SessionError& error) {
    if (obstacles_ == nullptr) return;
    if (error.cause == SessionError::Cause::FullDisk) obstacles_->met_full_disk(error.message);
    if (error.cause == SessionError::Cause::Lock && session_.dialect() == Dialect::MySql &&
        !no_waits_) {
        no_waits_.emplace(session_);
    }
}

/// False if a single exchange should not be tried again. Without waits in the database, a pause
/// must give another frontend the time to commit.
bool SqlCommit::waits_for_retry(const SessionError& error) {
    if (!no_waits_ || error.cause != SessionError::Cause::Lock) return true;
    if (Session::Deadline::clock::now() >= patience_ends_) return false;
    if (session_.dialect() == Dialect::MySql) std::this_thread::sleep_for(kLockPause);
    return true;
}

void SqlCommit::give_up(std::span<const Pending> batch, const SessionError& error) {
    if (error.cause != SessionError::Cause::Lock) return set_conflict(batch, error.message);
    set_conflict(batch, "another session holds a lock: " + error.message);
    if (obstacles_ == nullptr) return;
    const std::set<Ip> locked = locked_addresses(batch);
    obstacles_->met_lock(std::vector(locked.begin(), locked.end()), error.message);
}

/// Removes the exchanges whose rows stay locked for longer than a commit takes.
void SqlCommit::set_locked_aside(std::vector<Pending>& batch) {
    if (locked_addresses(batch).empty()) return;
    std::this_thread::sleep_for(obstacles_->has_lock() ? kQuickCommitLasts : kCommitLasts);
    const std::set<Ip> locked = locked_addresses(batch);
    if (locked.empty()) return;
    set_conflict(take_blocked(batch, locked), "another session has locked its row");
    obstacles_->met_lock(std::vector(locked.begin(), locked.end()), "");
}

/// After a collision: asks which rows are locked, and commits the other exchanges first. The locked
/// rows get one more attempt per commit. A batch thus waits for locks at most twice, however many
/// rows are locked; halving would wait at every step.
Result<void> SqlCommit::commit_unlocked_first(std::span<const Pending> batch,
                                              const SessionError& error) {
    std::vector<Pending> free(batch.begin(), batch.end());
    const std::vector<Pending> blocked = take_blocked(free, locked_addresses(batch));
    // A collision over an owner, or with an uncommitted new row, shows no locked address.
    if (blocked.empty()) return commit_halves(batch, error);
    const bool retried_before = std::exchange(retried_locked_rows_, true);
    if (auto done = commit(free, kTriesMax); !done) return done;
    if (!retried_before && may_retry() && waits_for_retry(error)) return commit(blocked, 1);
    give_up(blocked, error);
    return {};
}

/// After bad data, or a collision that no locked row explains: commits each half separately. An
/// exchange that the database rejects on its own is Refused.
Result<void> SqlCommit::commit_halves(std::span<const Pending> batch, const SessionError& error) {
    if (batch.size() == 1) {
        *batch.front().outcome = {Outcome::Kind::Refused, {}, error.message};
        return {};
    }
    const std::size_t half = batch.size() / 2;
    return commit(batch.first(half), kTriesMax).and_then([&] {
        return commit(batch.subspan(half), kTriesMax);
    });
}

/// After many collisions: commits each exchange separately, which by then is faster than halving.
Result<void> SqlCommit::commit_one_by_one(std::span<const Pending> batch,
                                          const SessionError& error) {
    for (std::size_t i = 0; i < batch.size(); ++i) {
        if (!may_retry()) {
            give_up(batch.subspan(i), error);
            break;
        }
        if (auto done = commit(batch.subspan(i, 1), kTriesMax); !done) return done;
    }
    return {};
}

/// The batch's addresses whose rows other transactions have locked. Empty if the query fails.
std::set<Ip> SqlCommit::locked_addresses(std::span<const Pending> batch) {
    return locked_leases(session_, addresses_of(batch)).value_or(std::set<Ip>());
}

}  // namespace leasehold
