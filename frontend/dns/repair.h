#pragma once
// Compares the zones with the leases and with `dns_record`. It mends by writing requests for the
// keeper, and never sends an update itself. It works in short steps, so that its thread can do
// other work in between. Each table and each zone is read once.

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "dns/repair_zones.h"
#include "domain/config.h"
#include "store/dns/dns_store.h"
#include "store/stores.h"

namespace leasehold {

/// The most findings that a report lists. Its counts include the others.
inline constexpr std::size_t kRepairFindingsMax = 1000;

struct RepairOptions {
    std::string zone = {};  ///< empty: all zones
    bool apply = false;
    bool delete_orphans = false;  ///< takes effect only with `apply`
    /// The most transferred records in memory. A zone that does not fit is queried instead.
    std::size_t records_max = 1'000'000;
};

struct RepairFinding {
    enum class Kind : std::uint8_t { Missing, Wrong, Orphaned };
    Kind kind = Kind::Missing;
    DnsType type = DnsType::A;
    std::string name;  ///< the client's, even for a PTR record
    Ip address;
    std::string detail = {};
    bool deletable = false;  ///< an orphan that has a DHCID and an address in our pools
};

/// The counts are of A, AAAA and PTR records.
struct RepairReport {
    std::size_t correct = 0, missing = 0, wrong = 0, orphaned = 0;
    std::size_t pending = 0;    ///< the keeper has yet to finish with them
    std::size_t blocked = 0;    ///< in conflict or refused
    std::size_t unchecked = 0;  ///< no server answered
    std::size_t requests = 0;   ///< written for the keeper
    std::vector<RepairFinding> findings = {};
    std::vector<ZoneReport> zones = {};
};

class DnsRepair {
  public:
    /// `families` are the configurations that have DNS updates. The references must outlive this
    /// object.
    DnsRepair(std::vector<std::shared_ptr<const Config>> families, const DnsSettings& settings,
              DnsLookup& lookup, RepairOptions options);

    /// Transfers one zone, or compares one page of rows with a few dozen queries at most.
    /// True: the repair is complete. An error of the database ends it.
    Result<bool> step(const Stores& stores);
    RepairReport report() const;

  private:
    enum class Phase : std::uint8_t { Begin, Transfer, Leases, Records, Orphans, Done };
    /// A record that DNS lacked, or had in another form.
    struct Suspect {
        DnsRecord record;
        RepairFinding finding;
    };

    Result<void> begin(DnsStore& store);
    /// Counts the leases that the keeper has not seen yet.
    Result<void> count_unseen_leases(const Stores& stores);
    Result<void> compare_records(DnsStore& store);
    void compare(const DnsRecord& record, bool forward, std::vector<Suspect>& suspects);
    /// Reads the suspects' rows again, and reports those that have not changed.
    Result<void> confirm(DnsStore& store, std::vector<Suspect> suspects);
    Result<void> find_orphans(DnsStore& store);
    /// Fills `unknown_` with the records of a page of the copies that no row explains.
    Result<void> take_unknown_records(DnsStore& store);
    void check_orphan(FoundRecord found);
    std::optional<DnsNode> query(const DnsPlace& place, DnsType type);
    void note(RepairFinding finding);
    /// Moves on to the next family, or after the last one to the next phase.
    void end_family(Phase next);
    /// True if a record in DNS has the DHCID of a reservation, and an address in our subnets.
    bool was_reserved_here(const DnsRecord& found) const;
    bool is_in_pool(const Ip& address) const;

    const std::vector<std::shared_ptr<const Config>> families_;
    const RepairOptions options_;
    RepairZones zones_;
    std::vector<IpRange> pools_;  ///< ascending, not overlapping

    Phase phase_ = Phase::Begin;
    std::size_t family_ = 0;
    std::optional<DnsRecordId> after_;
    DatabaseTime begun_;
    std::deque<DnsRecord> page_;
    std::deque<FoundRecord> unknown_;
    std::vector<DnsRecord> requests_;  ///< of this step
    RepairReport report_;
};

}  // namespace leasehold
