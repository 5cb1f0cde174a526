#pragma once
// A committed change of a lease, as scripts and subscribers get it. Entries of the audit trail
// travel to subscribers in the same form.

#include <cstdint>
#include <memory>
#include <string>

#include "domain/events/audit_entry.h"
#include "domain/exchange.h"

namespace leasehold {

/// The database stores these numbers, so only append new ones.
enum class LeaseEventKind : std::uint8_t {
    Assigned = 1,  ///< the client did not have this lease before; a written offer is no event
    Renewed = 2,   ///< also a change of a live lease by a command, or its move to another subnet
    Released = 3,  ///< by its client, because the client took another address, or by a command
    Declined = 4,
    Expired = 5,    ///< when it is reclaimed, or when a claim takes the expired row first
    Recovered = 6,  ///< a declined address has become free again
    Test = 7,       ///< sent by a command; its lease is made up
    Audit = 8,      ///< an entry of the audit trail; its lease has only a made-up address
};

/// A set of kinds, with the bit `1 << kind` for each.
using LeaseEventKinds = std::uint32_t;
constexpr LeaseEventKinds bit_of(LeaseEventKind kind) { return 1U << static_cast<unsigned>(kind); }
/// The kinds that begin, continue or end a session of RADIUS accounting.
inline constexpr LeaseEventKinds kAccountedKinds =
    bit_of(LeaseEventKind::Assigned) | bit_of(LeaseEventKind::Renewed) |
    bit_of(LeaseEventKind::Released) | bit_of(LeaseEventKind::Declined) |
    bit_of(LeaseEventKind::Expired);
/// Scripts and legal logs subscribe to all changes of leases by setting every bit, including bit 0,
/// which belongs to no kind.
constexpr bool has_audit_kind(LeaseEventKinds kinds) {
    return (kinds & bit_of(LeaseEventKind::Audit)) != 0 && (kinds & 1U) == 0;
}

/// The exchange or command that changed a lease. It has the messages as bytes, so that the frontend
/// that writes an event need not know which parts a subscriber reads.
struct EventCause {
    Bytes query = {};  ///< as received, with all relay layers; empty for a command
    Bytes reply = {};  ///< empty if there is none, or no subscriber wants it
    Arrival arrival = {};
    ClassNames classes = {};
    std::string command = {};  ///< such as "lease4-del"
    std::string caller = {};   ///< the command's sender
    bool operator==(const EventCause&) const = default;
};

/// The address, `write_id` and kind identify an event. All events of one exchange have the same
/// `write_id`.
struct LeaseEvent {
    LeaseEventKind kind = LeaseEventKind::Assigned;
    DatabaseTime at;
    std::uint64_t write_id = 0;
    std::string frontend;  ///< that made the change
    /// The lease after the change. If it has ended, it still has its last client's identifiers,
    /// name and lifetimes.
    Lease lease;
    /// nullptr for changes by housekeeping, and for Expired and Recovered unless a lease command
    /// caused them. The first events of a new subscriber may lack it too.
    std::shared_ptr<const EventCause> cause = nullptr;
    std::shared_ptr<const AuditEntry> entry = nullptr;  ///< set only for the kind Audit
};

}  // namespace leasehold
