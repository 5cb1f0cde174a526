#pragma once
// Makes DNS follow `dns_record`. In each turn it notes the outcomes of finished jobs, picks the
// next pending records, commits both, and only then sends. The backlog stays in the database:
// memory holds only a few thousand records.

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "dns/jobs.h"
#include "dns/keeper_context.h"
#include "dns/sent_updates.h"
#include "dns/server_shares.h"
#include "dns/working_set.h"

namespace leasehold {

class DnsPublisher {
  public:
    /// The references must outlive this object.
    DnsPublisher(DnsSender& sender, const DnsEvents& events)
        : events_(events), health_(events), jobs_(sender, health_) {}

    /// Queues a pending record, or moves it ahead if it has become urgent. If the queue is full, a
    /// scan of the table finds it later.
    void enqueue(const DnsRecord& record, bool urgent);
    /// Scans the table again at once, and gives every failing server another try.
    void review();
    /// From now on tick() calls `notice` for each job that has ended.
    void on_outcome(std::function<void(const DnsJob&)> notice) { on_outcome_ = std::move(notice); }
    /// Commits outcomes and prepares jobs, if that is due. It sends nothing.
    Result<void> tick(const KeeperContext& context, bool may_have_dhcpd_names);
    MonotonicTime due() const;

    void send(MonotonicTime now) { jobs_.send_waiting(now); }
    void take(const DnsReply& reply, MonotonicTime now) { jobs_.take(reply, now); }
    bool has_running_jobs() const { return jobs_.running() > 0; }
    std::string refusing_zone() const { return jobs_.refusing_zone(); }
    /// Forgets all work.
    void abandon(MonotonicTime now);
    /// After a failover, no outcome that was stored lately can be trusted. This forgets all work,
    /// and adds the records of all remembered updates to unnoted().
    void distrust_outcomes(MonotonicTime now);
    void forget_updates_before(MonotonicTime time) { sent_.forget_before(time); }
    /// The records whose updates may have been sent, but whose outcomes could not be stored. If the
    /// duty has passed, those updates may have undone the new holder's. The caller turns them into
    /// requests, and clears the list.
    std::vector<DnsRecord>& unnoted() { return unnoted_; }
    std::optional<MonotonicTime> failing_since() const { return health_.failing_since(); }
    /// True once after a failing server has taken an update again.
    bool take_recovery() { return std::exchange(recovered_, false); }

  private:
    Result<void> scan(const KeeperContext& context);
    Result<void> turn(const std::vector<DnsJob>& finished, const KeeperContext& context,
                      bool may_have_dhcpd_names);
    void queue_trials();
    /// Takes from the queues the records for which a job could start now.
    std::vector<DnsRecord> take_candidates(const KeeperContext& context,
                                           const std::vector<DnsJob>& finished);
    void note_outcome(const DnsJob& job, WorkingSet& set, const KeeperContext& context);
    void note_conflict(DnsRecord& record, WorkingSet& set, const KeeperContext& context);
    void note_alias(const DnsJob& job, DnsRecord& record, WorkingSet& set,
                    const KeeperContext& context);
    void start(const DnsRecord& record, WorkingSet& set, const KeeperContext& context);
    /// False: this direction needs no job now.
    bool prepare_update(DnsJob& job, WorkingSet& set, const KeeperContext& context);
    bool prepare_request(DnsJob& job, const KeeperContext& context);
    /// True if the record leaves its name to another host's live lease, and is now in conflict.
    bool yields_name(const DnsRecord& record, WorkingSet& set, const KeeperContext& context);
    /// False: the job has to wait, or has become needless.
    bool may_add(const DnsRecord& record, bool forward, WorkingSet& set);
    bool may_send(const DnsJob& job, WorkingSet& set, const KeeperContext& context);

    const DnsEvents& events_;
    std::function<void(const DnsJob&)> on_outcome_;
    TargetHealth health_;
    DnsJobs jobs_;
    SentUpdates sent_;
    std::deque<DnsRecord> urgent_, backlog_;
    std::map<DnsRecordId, bool> queued_;  ///< true: in urgent_
    BacklogShare backlog_share_;
    /// For each failing zone, the record with which its servers are tried next. Records and zones
    /// take turns, so that one that always fails cannot keep the others out.
    std::map<std::string, DnsRecord> trials_;
    std::vector<DnsRecord> unnoted_;
    std::optional<DnsRecordId> scanned_;  ///< the scan's position; nullopt between scans
    std::size_t scanned_rows_ = 0;
    bool missed_ = false;  ///< the queues may lack a record that could be sent
    bool recovered_ = false;
    MonotonicTime scan_due_, turn_due_, trials_due_;
};

}  // namespace leasehold
