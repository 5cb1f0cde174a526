#pragma once
// What the imports have in common as commands: the configuration they are given, the database they
// fill, the progress bar, the report and the exit code.

#include <ostream>

#include "admin/command/options.h"
#include "admin/import/lease_source.h"
#include "admin/import/subnet_plan.h"
#include "base/random.h"

namespace leasehold {

/// Dice that no other run of the program throws.
Result<Random> system_dice();

Result<std::string> read_whole_file(const std::string& path);

/// The file of --config; without one an empty plan, and a line that says what that means.
Result<SubnetPlan> import_plan(const AdminOptions& options, std::ostream& out);

/// Brings every lease and compares it. 1 if a database failed or anything is missing.
int run_import(LeaseSource& source, const AdminOptions& options, std::ostream& out,
               std::ostream& error);

/// The last words of an import, after its leases and its reservations. Says nothing unless `code`,
/// which it returns, is 0. `with_exceptions`: a line has named something that was left out.
int conclude_import(int code, bool with_exceptions, std::ostream& out);

/// What DHCPv6 clients need besides their leases. `duid`: the option that gives duid-add the DUID
/// of the server that they came from.
void say_who_renews(const std::string& duid, std::ostream& out);

}  // namespace leasehold
