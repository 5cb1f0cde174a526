#include "store/postgres/postgres_pipeline.h"

#include "store/postgres/libpqxx.h"

namespace leasehold {
namespace {

void send(PGconn& connection, const PreparedCall& call) {
    std::vector<const char*> values;
    std::vector<int> lengths;
    for (const std::string& parameter : call.parameters) {
        values.push_back(parameter.data());
        lengths.push_back(static_cast<int>(parameter.size()));
    }
    const std::vector<int> binary(values.size(), 1);
    if (PQsendQueryPrepared(&connection, call.name, static_cast<int>(values.size()), values.data(),
                            lengths.data(), binary.data(), call.binary_result ? 1 : 0) == 0) {
        throw pqxx::broken_connection(PQerrorMessage(&connection));
    }
}

void send_text(PGconn& connection, const char* sql) {
    if (PQsendQueryParams(&connection, sql, 0, nullptr, nullptr, nullptr, nullptr, 0) == 0) {
        throw pqxx::broken_connection(PQerrorMessage(&connection));
    }
}

bool has_failed(const PGresult* result) {
    const ExecStatusType status = PQresultStatus(result);
    return status == PGRES_FATAL_ERROR || status == PGRES_BAD_RESPONSE;
}

[[noreturn]] void throw_failure(const PGresult* failed, const char* statement) {
    const char* code = PQresultErrorField(failed, PG_DIAG_SQLSTATE);
    const char* text = PQresultErrorMessage(failed);
    if (code == nullptr) throw pqxx::broken_connection(text);
    throw pqxx::sql_error(text, statement, code);
}

PostgresResult last_result(PGconn& connection, const char* statement) {
    // The commit follows the rows, so its error comes as a second result. An error wins.
    PostgresResult last(nullptr, PQclear);
    while (PGresult* next = PQgetResult(&connection)) {
        PostgresResult result(next, PQclear);
        if (last == nullptr || !has_failed(last.get())) last = std::move(result);
        if (PQstatus(&connection) != CONNECTION_OK) break;
    }
    if (last != nullptr && has_failed(last.get())) throw_failure(last.get(), statement);
    if (last == nullptr || PQstatus(&connection) != CONNECTION_OK) {
        throw pqxx::broken_connection(PQerrorMessage(&connection));
    }
    return last;
}

void start_pipeline(PGconn& connection) {
    if (PQenterPipelineMode(&connection) == 0) {
        throw pqxx::broken_connection(PQerrorMessage(&connection));
    }
}

/// Returns the results, or throws the first error. Before that, it calls `on_command` for each
/// command without rows that has succeeded.
std::vector<PostgresResult> end_pipeline(PGconn& connection, const char* statement,
                                         const auto& on_command) {
    if (PQpipelineSync(&connection) == 0) {
        throw pqxx::broken_connection(PQerrorMessage(&connection));
    }
    std::vector<PostgresResult> results;
    PostgresResult failed(nullptr, PQclear);
    // One null ends each statement's results. A second means that libpq has stopped reading, as it
    // does after a failed write, although it may still call the connection good.
    int nulls = 0;
    for (ExecStatusType status = PGRES_EMPTY_QUERY; status != PGRES_PIPELINE_SYNC;) {
        if (nulls > 1 || PQstatus(&connection) != CONNECTION_OK) {
            throw pqxx::broken_connection(failed != nullptr ? PQresultErrorMessage(failed.get())
                                                            : PQerrorMessage(&connection));
        }
        PostgresResult result(PQgetResult(&connection), PQclear);
        nulls = result == nullptr ? nulls + 1 : 0;
        if (result == nullptr) continue;
        status = PQresultStatus(result.get());
        if (status == PGRES_COMMAND_OK) on_command();
        if (failed == nullptr && has_failed(result.get()))
            failed = std::move(result);
        else if (status != PGRES_PIPELINE_SYNC)
            results.push_back(std::move(result));
    }
    PQexitPipelineMode(&connection);
    if (failed != nullptr) throw_failure(failed.get(), statement);
    return results;
}

}  // namespace

PostgresResult run_text(PGconn& connection, const std::string& sql) {
    if (PQsendQuery(&connection, sql.c_str()) == 0) {
        throw pqxx::broken_connection(PQerrorMessage(&connection));
    }
    return last_result(connection, sql.c_str());
}

PostgresResult prepare_and_query(PGconn& connection, const std::string& name,
                                 const std::string& sql, const std::string& query,
                                 bool& is_prepared) {
    start_pipeline(connection);
    if (PQsendPrepare(&connection, name.c_str(), sql.c_str(), 0, nullptr) == 0) {
        throw pqxx::broken_connection(PQerrorMessage(&connection));
    }
    send_text(connection, query.c_str());
    return std::move(end_pipeline(connection, name.c_str(), [&] { is_prepared = true; }).at(1));
}

PostgresResult run_prepared(PGconn& connection, const PreparedCall& call) {
    send(connection, call);
    return last_result(connection, call.name);
}

std::vector<PostgresResult> run_pipeline(PGconn& connection, std::span<const PreparedCall> calls,
                                         PipelinePart part) {
    start_pipeline(connection);
    if (part == PipelinePart::Start) send_text(connection, "BEGIN");
    for (const PreparedCall& call : calls) send(connection, call);
    if (part == PipelinePart::End) send_text(connection, "COMMIT");
    auto results = end_pipeline(connection, calls.front().name, [] {});
    if (part == PipelinePart::Start) results.erase(results.begin());
    if (part == PipelinePart::End) results.pop_back();
    return results;
}

}  // namespace leasehold
