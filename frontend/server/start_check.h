#pragma once
// leasehold --check-start: tries a configuration and all its databases as a start would. It changes
// nothing and opens no port, so it can run beside the frontend that it is to replace.

#include "server/startup.h"

namespace leasehold {

/// Error: the database cannot be reached, or a frontend could not start on its schema.
using SchemaCheck = Result<void> (*)(const DatabaseConfig&);

/// Prints on stderr each reason why a frontend would not serve.
ExitCode check_start(const ConfigSource& source, SchemaCheck check_schema_of);

}  // namespace leasehold
