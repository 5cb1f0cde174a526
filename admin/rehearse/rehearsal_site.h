#pragma once
// Everything that decides one family's requests in a rehearsal. It is read once, and the database
// is never written.

#include <map>
#include <ostream>

#include "admin/command/options.h"
#include "admin/rehearse/lease_book.h"
#include "domain/rehearsal/rehearsal.h"

namespace leasehold {

class RehearsalSite {
  public:
    /// The configuration must serve the family.
    RehearsalSite(Configs configs, Family family);

    /// Reads the leases, and the reservations if the configuration has hosts databases.
    Result<void> read(const DatabaseConfig& database, std::ostream& out);

    const Config& config() const { return config_; }
    const FindSettingScope& scopes() const { return scopes_; }
    LeaseBook& leases() { return leases_; }
    /// Nothing if no database was read.
    const std::optional<DatabaseTime>& read_at() const { return read_at_; }
    /// Its look-ups never fail. It points to this and to `old`.
    RehearsalStage stage(const OldExchange& old) const;

  private:
    Result<void> read_hosts(const DatabaseConfig& database);
    std::vector<Reservation> find_hosts(const HostQuestion& question) const;

    Configs configs_;
    const Config& config_;
    FindSettingScope scopes_;
    LeaseBook leases_;
    std::optional<DatabaseTime> read_at_;
    std::multimap<HostIdentifier, Reservation> hosts_;
    std::multimap<Ip, const Reservation*> hosts_by_address_;
};

}  // namespace leasehold
