#include "admin/stats_recount.h"

#include "admin/command/command.h"
#include "admin/migrate/migrator.h"
#include "base/text.h"
#include "store/lease_table/sql_lease_index.h"
#include "store/open/session_factory.h"

namespace leasehold {

int stats_recount(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    const auto fits = read_schema_version(options.database).and_then(check_schema);
    if (!fits) return refuse(error, fits.error());
    const auto session = open_session(options.database);
    if (!session) return refuse(error, session.error());
    const auto done = SqlLeaseIndex(**session).recount();
    if (!done) return refuse(error, {done.error().message});
    out << "Recounted " << counted(done->leases, "lease") << ". ";
    if (done->leases_corrected == 0 && done->pools_corrected == 0) {
        out << "The statistics were right.\n";
    } else {
        out << "Brought " << counted(done->leases_corrected, "lease") << " and the totals of "
            << counted(done->pools_corrected, "pool") << " up to date.\n";
    }
    return 0;
}

}  // namespace leasehold
