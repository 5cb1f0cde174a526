#include "admin/migrate/server_duid.h"

#include "store/registry/registry_statements.h"
#include "store/registry/server_duid.h"

namespace leasehold {

Result<void> ensure_server_duid(Session& session, const Progress& progress) {
    const auto duids = session.run(statements::kServerDuids, {});
    if (!duids) return fail(duids.error().message);
    if (!duids->rows.empty()) return {};
    progress("Making the DUID by which DHCPv6 clients know the frontends...");
    const auto duid = new_server_duid();
    if (!duid) return std::unexpected(duid.error());
    const std::vector<Argument> arguments = {Argument::scalar(ByteView(*duid))};
    const auto made = session.run(statements::kAddServerDuid, arguments);
    if (!made) return fail(made.error().message);
    return {};
}

}  // namespace leasehold
