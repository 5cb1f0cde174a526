#pragma once
// Makes `dns_record` follow `lease` and the reserved names. It reads the leases that have changed,
// and the requests of other frontends. It also walks through all three slowly, which finds late
// commits, deleted rows and records that are due for a retry. So a change may be delayed, but is
// never lost.

#include <optional>
#include <set>
#include <unordered_set>
#include <vector>

#include "dns/keeper_context.h"

namespace leasehold {

class LeaseFollower {
  public:
    /// The records that have become pending. They are committed.
    struct Planned {
        std::vector<DnsRecord> urgent;  ///< a client or an operator is waiting for them
        std::vector<DnsRecord> other;
    };

    /// For a frontend that has just got the duty. It starts with a fast walk.
    explicit LeaseFollower(DatabaseTime now);

    /// Walks the tables at full speed, and retries every record that has failed.
    void review(DatabaseTime now);
    /// The reserved names of these addresses have changed.
    void plan_soon(const std::vector<Ip>& addresses);
    /// Does a bounded amount of the work that is due. After an error, the next call repeats it.
    Result<void> tick(const KeeperContext& context, Planned& planned);
    /// True once a whole walk has followed the start, or the last review().
    bool has_caught_up() const { return !walks_fast_; }
    /// False if no record's lease has a name from dhcpd, which saves the publisher a query.
    bool may_have_dhcpd_names() const { return has_seen_dhcpd_name_ || !has_caught_up(); }
    MonotonicTime due() const {
        return unplanned_.empty() ? std::min(changes_due_, walk_due_) : MonotonicTime{};
    }

  private:
    /// Why an address is planned.
    enum class Cause : std::uint8_t { Change, Request, Walk };
    /// The position of the walk: through `lease`, the reserved names, and `dns_record`. It reads
    /// leases in the order of their changes, because a page of one family's addresses can cost a
    /// scan of all leases of the other.
    struct Walk {
        bool in_records = false;
        Mark leases = {};
        std::optional<Ip> reserved_from = {};  ///< set while it is in the reserved names
        std::optional<DnsRecordId> after = {};
    };

    Result<void> follow_changes(const KeeperContext& context, Mark& mark, Duration overlap,
                                std::vector<DnsRecord>& pending);
    Result<void> follow_requests(const KeeperContext& context, Planned& planned);
    Result<void> follow_reserved(const KeeperContext& context, std::vector<DnsRecord>& pending);
    Result<void> walk_reserved(const KeeperContext& context, std::vector<DnsRecord>& pending);
    Result<void> walk(const KeeperContext& context, std::vector<DnsRecord>& pending);
    /// Plans these addresses, and commits the result together with `changes`. The records in
    /// changes.put count as if they were stored.
    Result<void> reconcile(const KeeperContext& context, std::vector<Ip> addresses, Cause cause,
                           DnsChanges changes, std::vector<DnsRecord>& pending);

    /// Changes are read twice: at once, and again when even the slowest commit has become visible.
    Mark recent_, settled_;
    /// Hashes of the lease writes that are planned already, in two generations.
    std::unordered_set<std::uint64_t> seen_, seen_before_;
    Walk walk_;
    std::set<Ip> unplanned_;
    bool walks_fast_ = true;
    bool has_seen_dhcpd_name_ = false;
    DatabaseTime retry_before_;
    MonotonicTime changes_due_, settled_due_, walk_due_;
};

}  // namespace leasehold
