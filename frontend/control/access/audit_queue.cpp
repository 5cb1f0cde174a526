#include "control/access/audit_queue.h"

#include <algorithm>
#include <utility>

namespace leasehold {
namespace {

/// More than the commands that can run between two batches.
constexpr std::size_t kAuditBatchMax = 128;
constexpr std::size_t kAuditRepeatedMax = 1000;
constexpr Duration kAuditRepeatedAge = seconds(600);
constexpr Duration kRefusalPeriod = seconds(3600), kCountDelayMax = seconds(300);

/// An entry that names no caller.
AuditEntry summary_entry(const AuditEntry& first, std::string action, std::string_view outcome,
                         std::string text) {
    return {.id = first.id ^ 1,  // ids are odd, and `first` may be in the database already
            .authenticated_by = "none",
            .frontend = first.frontend,
            .action = std::move(action),
            .outcome = std::string(outcome),
            .text = std::move(text)};
}

}  // namespace

void AuditQueue::add(AuditEntry entry, MonotonicTime now) {
    if (waiting_.size() < kAuditWaitingMax) return waiting_.push_back({std::move(entry), now, now});
    count_in(of_losses_,
             summary_entry(entry, "audit", audit_outcome::kFailed,
                           "too many entries waited for the database: see the frontend's log"),
             now);
}

bool AuditQueue::add_refusal(AuditEntry entry, bool is_stranger, MonotonicTime now) {
    Counts& of_outsiders = entry.user.empty() ? of_strangers_ : of_guessers_;
    return count_in(is_stranger ? of_outsiders : of_users_, std::move(entry), now);
}

bool AuditQueue::count_in(Counts& counts, AuditEntry entry, MonotonicTime now) {
    std::erase_if(counts, [&](const auto& item) {
        const Counted& old = item.second;
        // An entry that was never written stays, so that an outage does not multiply them.
        if (now < old.at + kRefusalPeriod || old.written == 0) return false;
        if (old.written < old.entry.count) waiting_.push_back({old.entry, old.at, old.last_at});
        return true;
    });
    std::string key = entry.user + '\n' + entry.token + '\n' + entry.address + '\n' + entry.action +
                      '\n' + entry.text;
    if (!counts.contains(key) && counts.size() >= kRefusalEntriesMax) {
        key.clear();
        entry = summary_entry(entry, "request", audit_outcome::kRefused,
                              "further refusals, of too many different callers to list them");
    }
    const auto [found, is_new] = counts.try_emplace(key, Counted{{std::move(entry), now, now}});
    if (!is_new) ++found->second.entry.count;
    found->second.last_at = now;
    return is_new && !key.empty();
}

bool AuditQueue::has_due(MonotonicTime now) const { return !waiting_.empty() || !due(now).empty(); }

std::vector<QueuedEntry> AuditQueue::due(MonotonicTime now) const {
    std::vector<QueuedEntry> batch;
    std::copy_n(waiting_.begin(), std::min(waiting_.size(), kAuditBatchMax),
                std::back_inserter(batch));
    for (const Counts* counts : {&of_losses_, &of_users_, &of_guessers_, &of_strangers_}) {
        for (const auto& [key, counted] : *counts) {
            if (!counted.is_due(now)) continue;
            batch.push_back({counted.entry, counted.at, counted.last_at});
        }
    }
    return batch;
}

void AuditQueue::mark_written(const std::vector<QueuedEntry>& written, MonotonicTime now) {
    std::map<std::int64_t, std::int64_t> counts_by_id;
    for (const QueuedEntry& one : written) counts_by_id[one.entry.id] = one.entry.count;
    while (!waiting_.empty() &&
           counts_by_id[waiting_.front().entry.id] == waiting_.front().entry.count) {
        written_.push_back(std::move(waiting_.front()));
        waiting_.pop_front();
        if (written_.size() > kAuditRepeatedMax) written_.pop_front();
    }
    for (Counts* counts : {&of_losses_, &of_users_, &of_guessers_, &of_strangers_}) {
        for (auto& [key, counted] : *counts) {
            const auto count = counts_by_id.find(counted.entry.id);
            if (count == counts_by_id.end()) continue;
            counted.written = count->second;
            // Each new count is a record, so the pauses grow with the entry's age.
            const Duration age = now - counted.at;
            counted.due_at = now + std::clamp(age, seconds(1), kCountDelayMax);
        }
    }
}

void AuditQueue::repeat_written(MonotonicTime now) {
    for (QueuedEntry& one : std::exchange(written_, {})) {
        if (now < one.at + kAuditRepeatedAge) waiting_.push_back(std::move(one));
    }
    for (Counts* counts : {&of_losses_, &of_users_, &of_guessers_, &of_strangers_}) {
        for (auto& [key, counted] : *counts) {
            if (now > counted.due_at + kAuditRepeatedAge) continue;
            counted.written = 0;
            counted.due_at = now;
        }
    }
}

}  // namespace leasehold
