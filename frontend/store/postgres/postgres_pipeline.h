#pragma once
// Runs statements through libpq itself, because libpqxx offers no binary results. libpqxx 6 also
// has no pipelines, and leaks the result of a statement whose connection is lost, with the server's
// reason in it. Throws as libpqxx does.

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
    bool binary_result = false;
};

using PostgresResult = std::unique_ptr<PGresult, void (*)(PGresult*)>;

/// The part of a transaction that a pipeline is.
enum class PipelinePart : std::uint8_t {
    Whole,
    Start,  ///< BEGIN comes first, so the end of the pipeline commits nothing
    End,    ///< of an open transaction; COMMIT comes last
};

/// `sql` may be several statements, but no COPY. Returns the last one's result.
PostgresResult run_text(PGconn& connection, const std::string& sql);

/// Prepares `sql`, and returns the rows of `query`, in one round trip. Sets `is_prepared` even if
/// the query then fails, because the server keeps the statement.
PostgresResult prepare_and_query(PGconn& connection, const std::string& name,
                                 const std::string& sql, const std::string& query,
                                 bool& is_prepared);

PostgresResult run_prepared(PGconn& connection, const PreparedCall& call);

/// Runs `calls`, which is not empty, in one round trip, and returns their results. The
/// server treats them as one transaction, which the end of the pipeline commits, and skips what
/// follows an error.
std::vector<PostgresResult> run_pipeline(PGconn& connection, std::span<const PreparedCall> calls,
                                         PipelinePart part);

}  // namespace leasehold
