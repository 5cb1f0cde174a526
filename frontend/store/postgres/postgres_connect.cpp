#include "store/postgres/postgres_connect.h"

#include <libpq-fe.h>
#include <poll.h>

#include <algorithm>
#include <cerrno>
#include <memory>
#include <new>

#include "config/database_tls.h"
#include "store/servers/server_proof.h"
#include "store/sql/server_statements.h"

namespace leasehold {
namespace {

// What a client leaves behind that is gone without a word is not to hold rows, nor a connection,
// for the hours that the system takes to notice. A commit that waits for a standby goes on. What
// only some servers know is in server_statements.h.
//
// Scans and hash joins are off the table because a table that has just grown has no statistics yet:
// every statement has its index.
constexpr const char* kSetUp =
    "SET idle_in_transaction_session_timeout TO '10s'; SET tcp_keepalives_idle TO 20;"
    "SET tcp_keepalives_interval TO 5; SET tcp_keepalives_count TO 3;"
    "SET search_path TO leasehold; SET client_encoding TO UTF8; SET bytea_output TO hex;"
    "SET standard_conforming_strings TO on; SET lock_timeout TO 50;"
    "SET default_transaction_isolation TO 'read committed'; SET client_min_messages TO warning;"
    "SET enable_seqscan TO off; SET enable_hashjoin TO off; SET enable_mergejoin TO off";

std::string in_quotes(std::string_view value) {
    std::string out = "'";
    for (const char c : value) {
        if (c == '\'' || c == '\\') out += '\\';
        out += c;
    }
    return out + "'";
}

/// Commits that a standby has owed for longer than a call waits: whoever asked for them is gone,
/// and the server keeps their sessions until the standby is back. Another session would only become
/// one more of them, until the server has no connection left for anybody.
SessionResult<void> leave_standby_time(const PostgresRun& run) {
    return run(statements::kOwedByStandby)
        .and_then([](const Answer& answer) -> SessionResult<void> {
            const Cell& owed = answer.rows.at(0).at(0);
            if (owed == Cell(std::int64_t{0})) return {};
            return std::unexpected(SessionError{
                SessionError::Kind::Lost,
                "commits wait for a synchronous standby that does not answer (pg_stat_replication, "
                "synchronous_standby_names): " +
                    std::to_string(std::get<std::int64_t>(owed)) + " sessions"});
        });
}

/// What a commit waits for is the server's to say when the session begins, unless that is nothing:
/// then a crash of the server loses leases that were acknowledged (promise P2). The session sets
/// the value that it found, so that a later reload of the server's settings does not change it.
SessionResult<void> make_durable(const PostgresRun& run) {
    return leave_standby_time(run)
        .and_then([&] { return run(statements::kDurableCommits); })
        .transform([](const Answer&) {});
}

/// Tries all settings in one round trip first, since few servers refuse any.
SessionResult<void> set_where_known(const PostgresRun& run) {
    std::string all;
    for (const std::string_view statement : statements::kWhereKnown) all.append(statement) += ';';
    const auto together = run(all);
    if (together) return {};
    if (together.error().kind != SessionError::Kind::Refused)
        return std::unexpected(together.error());
    for (const std::string_view statement : statements::kWhereKnown) {
        const auto done = run(statement);
        if (!done && done.error().kind != SessionError::Kind::Refused)
            return std::unexpected(done.error());
    }
    return {};
}

/// Asks the server itself. libpq's target_session_attrs believes the greeting, which PgBouncer
/// repeats from before a promotion.
SessionResult<void> check_writable(const std::string& where, const PostgresRun& run) {
    return run(statements::kIsReadOnly).and_then([&](const Answer& answer) -> SessionResult<void> {
        if (answer.rows.at(0).at(0) == Cell(std::int64_t{0})) return {};
        return std::unexpected(SessionError{SessionError::Kind::Lost,
                                            where + "the session is read-only, perhaps a standby"});
    });
}

}  // namespace

std::string postgres_conninfo(const DatabaseConfig& database, const ConnectTarget& target) {
    std::string text;
    const auto add = [&](std::string_view key, const std::string& value) {
        if (!value.empty()) text += " " + std::string(key) + "=" + in_quotes(value);
    };
    text = "keepalives_idle=5 keepalives_interval=2 keepalives_count=3";
    // The server would cut a longer name, with a notice that libpq prints outside the log.
    std::string name = database.session_name.substr(0, 63);
    std::ranges::replace_if(name, [](char c) { return c < ' ' || c > '~'; }, '?');
    add("application_name", name);
    add("target_session_attrs", "any");  // check_writable() decides
    add("tcp_user_timeout", std::to_string(database.tcp_user_timeout_s.value_or(5) * 1000));
    add("host", target.host.name);
    add("hostaddr", target.address);
    if (target.host.port != 0) add("port", std::to_string(target.host.port));
    add("dbname", database.name);
    add("user", database.user);
    add("password", database.password);
    const bool needs_proof = needs_server_proof(database, target);
    // libpq then answers no other request than SCRAM, bound to the certificate that it has seen
    // (RFC 5802 §6), and refuses a server that lets it in without.
    if (needs_proof) add("channel_binding", "require");
    if (const auto mode = needs_proof ? SslMode::Require : database.tls.effective_mode()) {
        add("gssencmode", "disable");
        add("sslmode", std::string(name_of(*mode)));
    }
    add("sslrootcert", database.tls.trust_anchor);
    // libpq would look in the home folder, and fail if this user may not enter it. A file that
    // cannot exist means no certificate.
    const bool shows_none = needs_proof && database.tls.cert_file.empty();
    add("sslcert", shows_none ? "/dev/null/none" : database.tls.cert_file);
    add("sslkey", database.tls.key_file);
    return text;
}

std::string postgres_proof_advice(const DatabaseConfig& database, const ConnectTarget& target,
                                  std::string_view error) {
    if (!needs_server_proof(database, target)) return "";
    if (error.contains("does not support SSL"))
        return server_proof_advice(database, MissingProof::Encryption);
    if (!error.contains("channel binding")) return "";
    return "; it needs scram-sha-256 in pg_hba.conf, or a certificate that can be verified" +
           server_proof_advice(database, MissingProof::Identity);
}

OwnedPGconn connect_postgres(const std::string& conninfo, Session::Deadline deadline) {
    OwnedPGconn owned(PQconnectStart(conninfo.c_str()), PQfinish);
    PGconn* const made = owned.get();
    if (made == nullptr) throw std::bad_alloc();
    for (auto state = PGRES_POLLING_WRITING; state != PGRES_POLLING_OK;) {
        if (state == PGRES_POLLING_FAILED || PQstatus(made) == CONNECTION_BAD) {
            throw pqxx::broken_connection(PQerrorMessage(made));
        }
        const auto left = std::chrono::ceil<std::chrono::milliseconds>(
            deadline - Session::Deadline::clock::now());
        const short wanted = state == PGRES_POLLING_READING ? POLLIN : POLLOUT;
        pollfd waiting{PQsocket(made), wanted, 0};
        const auto patience = std::clamp<std::int64_t>(left.count(), 0, 3'600'000);
        const int ready = poll(&waiting, 1, static_cast<int>(patience));
        if (ready < 0 && errno == EINTR) continue;
        if (ready <= 0) throw pqxx::broken_connection("timeout expired");
        state = PQconnectPoll(made);
    }
    return owned;
}

SessionResult<void> set_up_postgres(const DatabaseConfig& database, const std::string& where,
                                    const PostgresRun& run) {
    if (!database.readonly) {
        if (auto writable = check_writable(where, run); !writable) return writable;
    }
    return run(kSetUp).and_then([&](const Answer&) { return set_where_known(run); }).and_then([&] {
        return make_durable(run);
    });
}

}  // namespace leasehold
