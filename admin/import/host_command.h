#pragma once
// The step of an import command that brings reservations: it reviews them as any other change is
// reviewed, asks for a confirmation if they endanger leases, and reports the result.

#include <ostream>

#include "admin/command/options.h"
#include "admin/import/host_source.h"

namespace leasehold {

/// Returns the exit code: 1 if a database failed, a confirmation is lacking, or a reservation is
/// missing. It reads the source twice.
int run_host_import(HostSource& source, const AdminOptions& options, std::ostream& out,
                    std::ostream& error);

}  // namespace leasehold
