#pragma once
// A subscriber that rebuilds the lease table from its events, for the store's tests and the
// simulator. It notices an event that is missing, doubled or out of order for its address.

#include <map>
#include <optional>
#include <span>
#include <string>

#include "domain/events/lease_event.h"
#include "domain/lease_marks.h"
#include "store/lease_table/write_id.h"

namespace leasehold::test {

class LeaseReplica {
  public:
    /// Returns what is wrong if the event cannot follow the earlier ones.
    std::optional<std::string> apply(const LeaseEvent& event) {
        using enum LeaseEventKind;
        const auto found = leases_.find(event.lease.address);
        const bool is_known = found != leases_.end();
        const bool is_declined = is_known && found->second.state == LeaseState::Declined;
        bool fits = is_known && !is_declined && found->second.hwaddr == event.lease.hwaddr;
        if (event.kind == Assigned) fits = !is_known;
        if (event.kind == Declined) fits = true;
        if (event.kind == Recovered) fits = is_declined;
        if (event.kind == Assigned || event.kind == Renewed || event.kind == Declined) {
            leases_.insert_or_assign(event.lease.address, event.lease);
        } else {
            leases_.erase(event.lease.address);
        }
        if (fits) return std::nullopt;
        return "an event of kind " + std::to_string(static_cast<int>(event.kind)) + " for " +
               event.lease.address.text() + " does not follow from the events before it";
    }

    /// Describes a difference from the table's leases and declined addresses, if there is one.
    std::optional<std::string> difference(std::span<const Lease> rows, DatabaseTime now) const {
        std::size_t expected = 0;
        for (const Lease& row : rows) {
            const auto found = leases_.find(row.address);
            const bool has_ended =
                row.state == LeaseState::Released || row.state == LeaseState::ExpiredReclaimed;
            if (has_ended || is_open_offer(row) || is_fixed_offer(row)) {
                if (found == leases_.end()) continue;
                return "no event has ended the lease of " + row.address.text();
            }
            ++expected;
            if (found == leases_.end()) return "no event has told of " + row.address.text();
            if (!agree(found->second, row, now)) {
                return "the last event of " + row.address.text() + " differs from its row";
            }
        }
        if (expected == leases_.size()) return std::nullopt;
        return "the events leave a lease that has no row";
    }

    /// As Bed::pass() does to the rows of an SQL database.
    void age(Duration time) {
        for (auto& [address, lease] : leases_) {
            if (lease.expires_at != DatabaseTime::never()) lease.expires_at.us -= time.us;
        }
    }

  private:
    /// An expired lease moves to another subnet without an event.
    static bool agree(const Lease& told, const Lease& row, DatabaseTime now) {
        if (told.state != row.state || told.expires_at != row.expires_at ||
            told.prefix_length != row.prefix_length || told.write_id != row.write_id) {
            return false;
        }
        if (row.expires_at <= now) return true;
        return told.subnet_id == row.subnet_id &&
               (row.state == LeaseState::Declined ||
                (told.owner == row.owner && told.hostname == row.hostname));
    }

    std::map<Ip, Lease> leases_;
};

}  // namespace leasehold::test
