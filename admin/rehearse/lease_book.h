#pragma once
// The leases that a rehearsal decides by: those of the database, overlaid with what the capture
// has granted and released so far. The database may be older or newer than the capture.

#include <unordered_map>

#include "admin/rehearse/captured_message.h"
#include "base/hash.h"
#include "domain/exchange.h"

namespace leasehold {

/// A request, and the old server's reply. The reply is empty if there was none.
struct OldExchange {
    DatabaseTime time;
    CapturedMessage request;
    ReplyValues reply;
};

class LeaseBook {
  public:
    /// A live lease of the capture that is not in the database.
    struct Missing {
        Ip address;
        std::uint32_t client = 0;
        bool is_new = false;  ///< it began after the database's last write
    };

    void add_stored(Lease lease);

    /// The facts as the old server must have had them. Unless a lease of that time is in the way,
    /// the client appears to have the address that it got, so the engine chooses it if it may.
    Facts look_up(const Question& question, const OldExchange& old, const Config& config) const;

    /// `client` is set if the database should have the lease too.
    void grant(Lease lease, const OldExchange& old, std::optional<std::uint32_t> client);
    /// Ends the lease if it is the sender's.
    void release(const Ip& address, const OldExchange& old);
    /// The end of the latest lease of this address that the capture has granted.
    std::optional<DatabaseTime> granted_until(const Ip& address) const;
    /// The number of addresses that the capture has granted.
    std::size_t granted() const { return granted_; }
    /// `now` is the database's time.
    std::vector<Missing> missing(DatabaseTime now) const;
    /// The subnet id under which the database has this address for the same device at that time.
    std::optional<std::uint32_t> stored_subnet_id(const Lease& lease, DatabaseTime time) const;

  private:
    /// The parts of the database's row that are kept when the capture replaces it.
    struct Stored {
        std::uint64_t holder = 0;
        DatabaseTime begun, written, end;
        std::uint32_t subnet_id = 0;

        /// Whether it is at least as recent as a lease for this period.
        bool supersedes(DatabaseTime from, DatabaseTime until) const;
    };
    struct Entry {
        Lease lease;
        std::optional<Stored> stored;
        /// Set once the capture has granted it. Zero: the client had it before the capture.
        std::optional<DatabaseTime> granted_at;
        std::optional<std::uint32_t> client;
    };
    struct AddressHash {
        std::size_t operator()(const Ip& ip) const { return hash64(ip.bytes(), HashSeed::Known); }
    };

    Facts rows_for(const Question& question, DatabaseTime now) const;
    bool existed(const Lease& row, const OldExchange& old, const GivenLease& given) const;

    std::unordered_map<Ip, Entry, AddressHash> entries_;
    /// By the hash of the owner: its address in the database, and its latest in the capture.
    std::unordered_map<std::uint64_t, const Entry*> stored_by_owner_, granted_by_owner_;
    DatabaseTime last_write_;
    std::size_t granted_ = 0;
};

}  // namespace leasehold
