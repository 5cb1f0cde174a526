#include "admin/clock_confirm.h"

#include "admin/command/command.h"
#include "admin/migrate/migrator.h"
#include "store/open/session_factory.h"
#include "store/servers/clock_statements.h"

namespace leasehold {

int clock_confirm(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    auto session = read_schema_version(options.database).and_then(check_schema).and_then([&] {
        return open_session(options.database);
    });
    if (!session) return refuse(error, session.error());
    const auto done = Database(std::move(*session)).write({{&statements::kClockConfirm, {}}});
    if (!done) return refuse(error, done.error());
    out << "Frontends that run now, or start within ten minutes, go by the database's clock "
           "again.\n"
           "If it has jumped ahead, they first give each live lease a whole lifetime.\n";
    return 0;
}

}  // namespace leasehold
