#pragma once
// Several prepared statements in one round trip (libpq's pipeline mode, which libpqxx 6 lacks). The
// server takes them for one transaction, which the end of the pipeline commits, and skips what
// follows an error.

#include <libpq-fe.h>

#include <cstdint>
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

/// The part of a transaction that a pipeline is.
enum class PipelinePart : std::uint8_t {
    Whole,
    Start,  ///< BEGIN comes first, so the end of the pipeline commits nothing
    End,    ///< of an open transaction; COMMIT comes last
};

/// Returns the last statement's result. `calls` is not empty. Throws as libpqxx does.
PostgresResult run_pipeline(PGconn& connection, std::span<const PreparedCall> calls,
                            PipelinePart part);

}  // namespace leasehold
