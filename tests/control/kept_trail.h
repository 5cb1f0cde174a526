#pragma once
// An audit trail in memory. Thread-safe.

#include <mutex>
#include <utility>
#include <vector>

#include "control/audit_sink.h"

namespace leasehold::test {

class KeptTrail final : public AuditSink {
  public:
    void begin(AuditEntry& entry) override {
        const std::lock_guard lock(mutex_);
        entry.id = ++last_id_;
    }
    void finish(AuditEntry entry) override {
        const std::lock_guard lock(mutex_);
        entries_.push_back(std::move(entry));
    }
    void deny(Denial /*why*/, AuditEntry entry) override {
        entry.outcome = audit_outcome::kRefused;
        finish(std::move(entry));
    }

    /// The entries since the last call.
    std::vector<AuditEntry> take() {
        const std::lock_guard lock(mutex_);
        return std::exchange(entries_, {});
    }

  private:
    std::mutex mutex_;
    std::int64_t last_id_ = 0;
    std::vector<AuditEntry> entries_;
};

}  // namespace leasehold::test
