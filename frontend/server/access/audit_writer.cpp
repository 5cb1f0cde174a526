#include "server/access/audit_writer.h"

#include <utility>

#include "control/caller.h"
#include "server/runtime/clock.h"
#include "store/access/audit_store.h"
#include "store/access/hashing.h"

namespace leasehold {
namespace {

/// The results of a quick series of commands share a commit.
constexpr Duration kAuditWritePause = milliseconds(100);
constexpr Duration kAuditRetry = seconds(1);
/// A missing grant lasts, and each try replaces the session that commands share.
constexpr Duration kAuditRejectedPause = seconds(10);
constexpr Duration kAuditFirstExpiry = seconds(5), kAuditExpiryPeriod = seconds(600);
constexpr Duration kLostEventsReported = seconds(60);
/// The command shutdown finishes while the frontend is already stopping.
constexpr Duration kLastCommandWait = milliseconds(200);

std::string audit_line(const AuditEntry& entry) {
    const std::string at = entry.user.empty() || entry.address.empty() ? "" : " at ";
    return entry.action + " by " + entry.user + at + entry.address + ": " + entry.outcome +
           (entry.text.empty() ? "" : ": " + entry.text);
}

/// As AuditStore::add().
Result<std::string> write_audit_batch(const Stores& stores, const std::vector<QueuedEntry>& batch) {
    if (stores.audit == nullptr) return "";
    const auto database_now = stores.reports->now();
    if (!database_now) return std::unexpected(database_now.error());
    const MonotonicTime now = monotonic_now();
    std::vector<AuditEntry> entries;
    for (const QueuedEntry& queued : batch) {
        AuditEntry& entry = entries.emplace_back(queued.entry);
        entry.at = *database_now - (now - queued.at);
        entry.last_at = *database_now - (now - queued.last_at);
    }
    return stores.audit->add(entries);
}

}  // namespace

AuditWriter::AuditWriter(std::string frontend, std::function<bool(StoreThread::Job)> post,
                         const Log& log)
    : frontend_(std::move(frontend)),
      post_(std::move(post)),
      log_(log),
      expire_at_(monotonic_now() + kAuditFirstExpiry) {}

void AuditWriter::begin(AuditEntry& entry) {
    entry.id = random_row_id();
    entry.frontend = frontend_;
    const Lock lock(mutex_);
    ++running_;
}

void AuditWriter::finish(AuditEntry entry) {
    // Commands have a line of their own.
    if (entry.action == "log-in" || entry.action == "log-out") {
        log_.info(LogTopic::Server, "LEASEHOLD_ACCESS", audit_line(entry));
    }
    const Lock lock(mutex_);
    --running_;
    finished_.notify_all();
    queue_.add(storable_entry(std::move(entry)), monotonic_now());
    schedule(lock);
}

void AuditWriter::deny(Denial why, AuditEntry entry) {
    entry.id = random_row_id();
    entry.frontend = frontend_;
    entry.outcome = audit_outcome::kRefused;
    entry = storable_entry(std::move(entry));
    const bool is_stranger = entry.authenticated_by == name_of(AuthMethod::None);
    Lock lock(mutex_);
    ++denials_.at(static_cast<std::size_t>(why));
    if (!queue_.add_refusal(entry, is_stranger, monotonic_now())) return;
    schedule(lock);
    lock.unlock();
    log_.info(LogTopic::Server, "LEASEHOLD_ACCESS", audit_line(entry));
}

void AuditWriter::tick() { schedule(Lock(mutex_)); }

void AuditWriter::schedule(const Lock& /*held*/) {
    const MonotonicTime now = monotonic_now();
    if (has_job_ || now < write_at_ || (now < expire_at_ && !queue_.has_due(now))) return;
    has_job_ = post_([this](const Stores& stores) { run_job(stores); });
}

void AuditWriter::run_job(const Stores& stores) {
    const MonotonicTime began = monotonic_now();
    bool has_more = false;
    (void)has_memory_for([&] {
        has_more = write(stores);
        expire(stores);
    });
    const Lock lock(mutex_);
    const MonotonicTime now = monotonic_now();
    has_job_ = false;
    write_at_ = has_more ? now : now + kAuditWritePause;
    // A write that waits for a lock must leave the thread to commands most of the time.
    if (write_error_) {
        const bool is_rejected = write_error_->kind == Error::Kind::Other;
        write_at_ = now + (is_rejected ? kAuditRejectedPause
                                       : kAuditRetry + std::min(now - began, seconds(5)));
    }
    (void)has_memory_for([&] { schedule(lock); });
}

bool AuditWriter::write(const Stores& stores) {
    Lock lock(mutex_);
    const auto batch = queue_.due(is_stopping_ ? MonotonicTime::never() : monotonic_now());
    if (batch.empty()) return false;
    lock.unlock();
    const auto written = write_audit_batch(stores, batch);
    lock.lock();
    if (!written) {
        if (written.error().kind != Error::Kind::Barred) write_error_ = written.error();
        return false;
    }
    write_error_.reset();
    if (!written->empty()) {
        events_error_ = *written;
        events_error_until_ = monotonic_now() + kLostEventsReported;
    }
    queue_.mark_written(batch, monotonic_now());
    return queue_.has_due(monotonic_now());
}

void AuditWriter::expire(const Stores& stores) {
    Lock lock(mutex_);
    if (monotonic_now() < expire_at_ || write_error_) return;
    lock.unlock();
    const Result<bool> has_more = stores.audit == nullptr ? false : stores.audit->expire();
    lock.lock();
    // Other troubles report a database that is away, and another frontend may hold the rows.
    const bool is_rejected = !has_more && has_more.error().kind == Error::Kind::Other;
    expire_error_ = is_rejected ? has_more.error().message : "";
    if (has_more.value_or(false)) return;
    expire_at_ = monotonic_now() + (is_rejected ? kAuditRejectedPause : kAuditExpiryPeriod);
}

void AuditWriter::note_failovers(std::uint64_t count) {
    const Lock lock(mutex_);
    if (std::exchange(failovers_, count) != count) queue_.repeat_written(monotonic_now());
}

void AuditWriter::report(FrontendStatus& status) {
    const Lock lock(mutex_);
    status.denials = denials_;
    if (write_error_) {
        status.impair(TroublePart::Audit,
                      "it cannot write the audit trail, so its latest entries are only in its log",
                      write_error_->message);
    } else if (monotonic_now() < events_error_until_) {
        status.impair(TroublePart::Audit,
                      "it has written entries of the audit trail without their events",
                      events_error_);
    } else if (!expire_error_.empty()) {
        status.impair(TroublePart::Audit, "it cannot delete expired entries of the audit trail",
                      expire_error_);
    }
}

void AuditWriter::stop() {
    Lock lock(mutex_);
    finished_.wait_for(lock, to_chrono(kLastCommandWait), [this] { return running_ == 0; });
    is_stopping_ = true;
    if (write_error_ && write_error_->kind == Error::Kind::Away) return;
    post_([this](const Stores& stores) {
        (void)has_memory_for([&] {
            while (write(stores)) continue;
        });
    });
}

}  // namespace leasehold
