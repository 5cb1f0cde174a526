#pragma once
// The stores of the lease database, for one thread. They use the same session.

#include <functional>
#include <memory>
#include <string>

#include "store/failover_gate.h"
#include "store/lease_store.h"

namespace leasehold {

class AccountStore;
class AuditStore;
class ChangeJournal;
class DeviceStore;
class DnsStore;
class DutyStore;
class EventStore;
class OtherServerStore;
class RelayStore;
class ReportStore;

struct Stores {
    std::shared_ptr<LeaseStore> leases;  ///< it keeps the others alive too
    DutyStore* duties = nullptr;
    DnsStore* dns = nullptr;
    EventStore* events = nullptr;
    ReportStore* reports = nullptr;    ///< a database in memory has none
    FailoverGate* failover = nullptr;  ///< only with StoreOptions::repair
    /// True if no event and no DNS request waits, and no lease has changed within kQuietAfter. One
    /// query answers this for all threads, until next_quiet_check().
    std::function<bool(MonotonicTime)> is_quiet = [](MonotonicTime) { return false; };
    AccountStore* accounts = nullptr;           ///< a database in memory has none
    AuditStore* audit = nullptr;                ///< likewise
    DeviceStore* devices = nullptr;             ///< likewise
    OtherServerStore* other_servers = nullptr;  ///< likewise
    ChangeJournal* changes = nullptr;           ///< likewise
    RelayStore* relays = nullptr;               ///< likewise
};

inline constexpr Duration kQuietAfter = seconds(2);

constexpr MonotonicTime next_quiet_check(MonotonicTime now) {
    constexpr Duration kPeriod = milliseconds(500);
    return {now.us - now.us % kPeriod.us + kPeriod.us};
}

/// A frontend has one session for each purpose and database login.
struct SessionPurpose {
    std::string name;  ///< the database server shows it
    /// False: one thread has the session, and decides when to reconnect.
    bool is_shared = true;

    static SessionPurpose worker(unsigned number) {
        return {"worker " + std::to_string(number), false};
    }
    static SessionPurpose housekeeping() { return {"housekeeping", false}; }
    static SessionPurpose registration() { return {"registration", false}; }
    static SessionPurpose commands() { return {"commands"}; }
    /// Reads that must not wait for a command: lease queries, revisions, reserved addresses,
    /// accounts.
    static SessionPurpose queries() { return {"queries"}; }
    /// Commands that may read a whole table.
    static SessionPurpose search() { return {"search"}; }
    static SessionPurpose dns() { return {"dns"}; }
    /// Four subscribers share a session, and there are four sessions at most.
    static SessionPurpose events(std::size_t subscriber = 0) {
        return {"events " + std::to_string(subscriber / 4 % 4 + 1)};
    }
};

/// The stores connect when they are first used. Thread-safe.
using MakeStores = std::function<Stores(const SessionPurpose&)>;

}  // namespace leasehold
