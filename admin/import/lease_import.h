#pragma once
// Leases that come from elsewhere, one after the other, into the database: in batches, counted,
// with a line for each that could not be taken as it came, and a summary that says whether all is
// well. For every command that loads leases.

#include <array>
#include <map>
#include <memory>
#include <ostream>
#include <string>
#include <string_view>
#include <vector>

#include "admin/migrate/migrator.h"
#include "base/result.h"
#include "domain/settings/database_settings.h"
#include "store/leases/lease_loader.h"

namespace leasehold {

/// PostgreSQL plans by what it knows of a table: of one that has just grown nothing, for a minute
/// or so, in which to list it costs its square. Without the right to do so it stays as it is.
void refresh_statistics(Session& session);

class LeaseImport {
  public:
    /// Connects, and checks that the schema is this program's. `error` outlives the object.
    static Result<LeaseImport> open(const DatabaseConfig& database, LoadMode mode,
                                    std::ostream& error);
    /// Loads nothing: what it is given is only counted (--dry-run).
    static LeaseImport dry_run(std::ostream& error);

    /// `where` is said when something is wrong with the lease: "leases.csv:12". Written when a
    /// batch is full. Error: the database failed; the whole import may be run again.
    Result<void> add(Lease lease, std::string where);
    /// Counts a lease that Kea has deleted. A row from an earlier import stays, because the lease
    /// may be alive at Kea's partner: a busy Kea can apply its partner's updates out of order, and
    /// then deletes the address's next lease instead of the released one.
    void count_deleted() { ++deleted_; }
    /// Something that is no lease: said, counted, and the rest goes on.
    void add_wrong(const std::string& where, const std::string& why);
    /// Warns of a lease that is loaded all the same.
    void warn(const std::string& where, const std::string& what) { say(where + ": " + what); }
    /// Writes what is left. To be called before the summary.
    Result<void> finish();

    std::size_t count(Loaded kind) const { return counts_[static_cast<std::size_t>(kind)]; }
    std::size_t wrong() const { return wrong_; }
    /// Leases added so far.
    std::size_t total() const { return total_; }
    /// Says in a few lines what became of all; answers the exit code: 0, or 1 if something was
    /// wrong or refused, or a lease that has not ended was not taken.
    int summary(std::ostream& out) const;

  private:
    LeaseImport(std::unique_ptr<Session> session, Random random, LoadMode mode,
                std::ostream& error);

    /// Each `kind`, which is a literal, has its own limit, so a flood of one cannot hide another.
    void say(const std::string& line, std::string_view kind = "");

    std::unique_ptr<Session> session_;  ///< none: a dry run
    std::unique_ptr<LeaseLoader> loader_;
    LoadMode mode_;
    std::ostream* error_;
    std::vector<Lease> batch_;
    std::vector<std::string> places_;
    std::array<std::size_t, 7> counts_{};
    std::size_t wrong_ = 0, lost_ = 0, total_ = 0;
    std::map<std::string_view, std::size_t> said_;
    std::size_t deleted_ = 0, replaced_ = 0, outdated_ = 0;
};

}  // namespace leasehold
