#pragma once
// Several prepared statements in one round trip (libpq's pipeline mode, which libpqxx 6 lacks). The
// server takes them for one transaction, which the end of the pipeline commits, and skips what
// follows an error.

#include <libpq-fe.h>

#include <memory>
#include <span>
#include <string>
#include <vector>

namespace leasehold {

struct PreparedCall {
    const char* name = nullptr;
    std::vector<std::string> parameters;  ///< in binary
};

using PostgresResult = std::unique_ptr<PGresult, void (*)(PGresult*)>;

/// The result of the last. `stays_open`: BEGIN comes first, so that the end of the pipeline commits
/// nothing. Throws as libpqxx does.
PostgresResult run_pipeline(PGconn& connection, std::span<const PreparedCall> calls,
                            bool stays_open);

}  // namespace leasehold
