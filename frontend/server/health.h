#pragma once
// leasehold --health: checks whether the configured frontend serves. It reads the frontend's row
// from the database, as other frontends do, so a frontend that is of no use to clients fails the
// check. Changes nothing.

#include <string>

#include "server/startup.h"
#include "store/registry/frontend_registry.h"

namespace leasehold {

/// A frontend writes a heartbeat every 3 s. After this long without one, it is stuck or gone.
inline constexpr Duration kHealthSeen = seconds(15);
/// The timeout for the whole check.
inline constexpr Duration kHealthPatience = seconds(4);

/// Error: why the frontend of this name cannot be called healthy. `shares_address`: the frontends
/// answer at a shared address, which a host gives up if this check fails. A frontend that serves
/// partly then passes unless another one does better.
Result<void> judge_health(const Registered& table, const std::string& name,
                          bool shares_address = false);

/// Returns what is wrong with the database's schema, or an empty text.
using SchemaProblem = std::string (*)(const DatabaseConfig&);

/// Prints "NAME serves" on stdout, or on stderr why it does not.
ExitCode check_health(const ConfigSource& source, const std::string& given_name,
                      SchemaProblem schema_problem);

}  // namespace leasehold
