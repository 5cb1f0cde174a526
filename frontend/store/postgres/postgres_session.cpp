#include "store/postgres/postgres_session.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <stdexcept>
#include <unordered_map>

#include "store/postgres/postgres_causes.h"
#include "store/postgres/postgres_connect.h"
#include "store/postgres/postgres_pipeline.h"
#include "store/postgres/postgres_values.h"
#include "store/sql/statement.h"
#include "threads/watchdog.h"

namespace leasehold {
namespace {

using Kind = SessionError::Kind;

/// Listens to the server's warnings. One that comes with a commit may be "canceling wait for
/// synchronous replication", in the server's language: then the commit is not proven. Others
/// (transaction numbers running out, an operator's trigger) say nothing against it.
void keep_commit_warning(void* kept, const PGresult* notice) noexcept {
    std::string& warning = *static_cast<std::string*>(kept);
    const char* const message = PQresultErrorMessage(notice);
    try {
        if (doubts_commit(message)) warning = message;
    } catch (const std::bad_alloc&) {
        warning.assign("?");  // fits without an allocation
    }
}

struct Prepared {
    std::vector<PostgresType> parameter_types;
    bool binary_result = false;  ///< known once the statement has run
};

struct Connection {
    Connection(const std::string& conninfo, Session::Deadline deadline)
        : server(connect_postgres(conninfo, deadline)) {
        PQsetNoticeReceiver(&server.raw(), keep_commit_warning, &commit_warning);
    }

    std::string commit_warning;  ///< declared first, because `server` writes to it until its end
    PostgresConnection server;
    std::unordered_map<const Statement*, Prepared> prepared;
    /// statement_timeout would not end a commit that waits for a standby. The alarm cancels nothing
    /// at the server, where a commit may be under way.
    std::unique_ptr<Alarm> alarm;
};

/// This server has become a standby, or was told to take no writes: nothing was written.
constexpr std::string_view kReadOnly = "25006";

/// What the caller can do about an error; the codes are those of the manual's appendix A.
Kind kind_of(std::string_view sqlstate) {
    // 53200: also when there is no room for more locks; a smaller batch takes fewer.
    constexpr std::string_view kRetries[] = {"23505", "40P01", "40001", "55P03", "57014", "53200"};
    if (std::ranges::find(kRetries, sqlstate) != std::end(kRetries)) return Kind::Retry;
    // 08: the connection has failed. 40003: the outcome is unknown. 57P: the server is going down.
    constexpr std::string_view kLosses[] = {kReadOnly, "08", "40003", "57P"};
    for (const std::string_view prefix : kLosses) {
        if (sqlstate.starts_with(prefix)) return Kind::Lost;
    }
    constexpr std::string_view kData[] = {"22", "23", "54", "P0"};
    if (std::ranges::find(kData, sqlstate.substr(0, 2)) != std::end(kData)) return Kind::Refused;
    return Kind::Unusable;
}

/// Without the place in the server's source, which a verbose message ends with.
std::string one_line(std::string text) {
    text.resize(std::min(text.size(), text.rfind("\nLOCATION:")));
    while (!text.empty() && text.back() == '\n') text.pop_back();
    std::ranges::replace(text, '\n', ' ');
    std::erase(text, '\t');  // libpq indents its advice
    return text;
}

/// The server's words, and what they ask of an operator who may not know them.
std::string with_advice(const std::string& error) {
    std::string text = one_line(error);
    constexpr std::string_view kFull[] = {"too many clients", "too many connections",
                                          "remaining connection slots", "no more connections"};
    for (const std::string_view words : kFull) {
        if (text.find(words) != std::string::npos) {
            return text +
                   "; raise the server's max_connections or the user's limit "
                   "(docs/operate/database.md: "
                   "how many sessions frontends need)";
        }
    }
    return text;
}

std::vector<PostgresType> column_types(const PostgresResult& result) {
    std::vector<PostgresType> types;
    types.reserve(static_cast<std::size_t>(PQnfields(result.get())));
    for (int i = 0; i < PQnfields(result.get()); ++i) types.push_back(PQftype(result.get(), i));
    return types;
}

Answer answer_of(const PostgresResult& result) {
    Answer answer;
    if (result == nullptr) return answer;
    const std::vector<PostgresType> types = column_types(result);
    const auto read = PQbinaryTuples(result.get()) != 0 ? read_binary : read_text;
    const int rows = PQntuples(result.get());
    answer.rows.reserve(static_cast<std::size_t>(rows));
    for (int i = 0; i < rows; ++i) {
        Row& row = answer.rows.emplace_back();
        row.reserve(types.size());
        for (const PostgresType type : types) {
            const auto column = static_cast<int>(row.size());
            const auto size = static_cast<std::size_t>(PQgetlength(result.get(), i, column));
            if (size == 0 && PQgetisnull(result.get(), i, column) != 0) {
                row.emplace_back();
            } else {
                row.push_back(read({PQgetvalue(result.get(), i, column), size}, type));
            }
        }
    }
    const std::string_view affected = PQcmdTuples(result.get());
    std::from_chars(affected.data(), affected.data() + affected.size(), answer.affected);
    return answer;
}

class PostgresSession final : public Session {
  public:
    PostgresSession(DatabaseConfig database, ConnectTarget target)
        : database_(std::move(database)),
          target_(std::move(target)),
          where_("PostgreSQL database \"" + database_.name + "\" at " +
                 (target_.host.name.empty() ? database_.host : target_.text()) + ": ") {}

    Dialect dialect() const override { return Dialect::Postgres; }
    bool connected() const override { return connection_.has_value(); }
    void set_deadline(Deadline deadline) override { deadline_ = deadline; }

    SessionResult<void> connect() override {
        connection_.reset();
        try {
            connection_.emplace(postgres_conninfo(database_, target_), deadline_);
        } catch (const std::exception& error) {
            connection_.reset();
            return std::unexpected(SessionError{
                Kind::Lost, where_ + with_advice(error.what()) +
                                postgres_proof_advice(database_, target_, error.what())});
        }
        auto alarm = Alarm::for_socket(PQsocket(&connection_->server.raw()));
        if (!alarm) {
            connection_.reset();
            return std::unexpected(SessionError{Kind::Lost, where_ + alarm.error().message});
        }
        connection_->alarm = std::move(*alarm);
        const auto ready =
            set_up_postgres(database_, where_, [&](std::string_view sql) { return run_raw(sql); });
        if (!ready) connection_.reset();
        return ready;
    }

    SessionResult<Answer> run(const Statement& statement,
                              std::span<const Argument> arguments) override {
        const bool commits = statement.writes && !in_transaction_;
        return proven(commits, [&](Connection& to) {
            auto result = run_prepared(to.server.raw(), call_of(to, statement, arguments));
            note_columns(to, statement, result);
            return result;
        });
    }

    SessionResult<Answer> run_together(std::span<const BoundStatement> steps) override {
        return proven(true,
                      [&](Connection& to) { return run_steps(to, steps, PipelinePart::Whole); });
    }

    SessionResult<Answer> begin_with(std::span<const BoundStatement> steps) override {
        in_transaction_ = connected();
        return proven(false,
                      [&](Connection& to) { return run_steps(to, steps, PipelinePart::Start); });
    }

    SessionResult<Answer> run_raw(std::string_view sql) override {
        const bool commits = !in_transaction_;
        return guarded(commits, [&](Connection& to) { return to.server.run(std::string(sql)); });
    }

    SessionResult<void> begin() override {
        auto begun = guarded(false, [](Connection& to) { return to.server.run("BEGIN"); });
        in_transaction_ = begun.has_value();
        return begun.transform([](const Answer&) {});
    }

    SessionResult<void> commit() override {
        in_transaction_ = false;
        return proven(true, [](Connection& to) { return to.server.run("COMMIT"); })
            .transform([](const Answer&) {});
    }

    SessionResult<void> commit_with(std::span<const BoundStatement> steps) override {
        if (steps.empty()) return commit();
        in_transaction_ = false;
        const auto done =
            proven(true, [&](Connection& to) { return run_steps(to, steps, PipelinePart::End); });
        if (!done) rollback();
        return done.transform([](const Answer&) {});
    }

    void rollback() override {
        in_transaction_ = false;
        if (!connected()) return;
        const auto done = guarded(false, [](Connection& to) { return to.server.run("ROLLBACK"); });
        if (!done) connection_.reset();
    }

  private:
    static void note_columns(Connection& to, const Statement& statement,
                             const PostgresResult& result) {
        bool& binary = to.prepared.at(&statement).binary_result;
        binary = binary || std::ranges::all_of(column_types(result), can_read_binary);
    }

    /// Returns the last step's result, or none if that step takes its answer itself.
    static PostgresResult run_steps(Connection& to, std::span<const BoundStatement> steps,
                                    PipelinePart part) {
        std::vector<PreparedCall> calls;
        for (const BoundStatement& step : steps) {
            calls.push_back(call_of(to, *step.statement, step.arguments));
        }
        std::vector<PostgresResult> results = run_pipeline(to.server.raw(), calls, part);
        for (std::size_t i = 0; i < steps.size(); ++i) {
            note_columns(to, *steps[i].statement, results.at(i));
            if (steps[i].answer == nullptr) continue;
            *steps[i].answer = answer_of(results[i]);
            results[i].reset();
        }
        return std::move(results.back());
    }

    static PreparedCall call_of(Connection& to, const Statement& statement,
                                std::span<const Argument> arguments) {
        const Prepared& prepared = prepare(to, statement, arguments.size());
        PreparedCall call{statement.name, {}, prepared.binary_result};
        call.parameters.reserve(arguments.size());
        for (std::size_t i = 0; i < arguments.size(); ++i) {
            call.parameters.push_back(
                postgres_parameter(arguments[i], prepared.parameter_types[i]));
        }
        return call;
    }

    /// Prepares the statement once for each connection, and asks for the types of its parameters.
    static const Prepared& prepare(Connection& to, const Statement& statement,
                                   std::size_t parameters) {
        const auto known = to.prepared.find(&statement);
        if (known != to.prepared.end()) return known->second;
        const Answer listed = answer_of(
            prepare_in_own_schema(to.server, statement.name, statement.text(Dialect::Postgres)));
        std::vector<PostgresType> types;
        types.reserve(listed.rows.size());
        for (const Row& row : listed.rows) {
            types.push_back(static_cast<PostgresType>(std::get<std::int64_t>(row.at(0))));
        }
        if (types.size() != parameters) {
            throw_lost_by_pooler("the server does not know a statement that was just prepared");
        }
        return to.prepared.emplace(&statement, Prepared{std::move(types)}).first->second;
    }

    void drop() {
        in_transaction_ = false;
        connection_.reset();
    }

    /// Runs a statement up to the deadline. `commits`: once it is sent it may be durable, whatever
    /// becomes of the connection.
    template <class Call>
    SessionResult<Answer> guarded(bool commits, Call call) {
        if (!connected()) {
            return std::unexpected(SessionError{Kind::Lost, where_ + "not connected"});
        }
        connection_->alarm->set(deadline_);
        SessionResult<Answer> answer;
        try {
            answer = caught(commits, call);
        } catch (const std::bad_alloc&) {
            drop();
            return std::unexpected(out_of_memory(where_, commits));
        }
        connection_->alarm->clear();
        if (answer) return answer;
        // The next pipeline would commit the first statements of an unfinished one.
        const bool is_half_sent = PQpipelineStatus(&connection_->server.raw()) != PQ_PIPELINE_OFF;
        const Kind kind = answer.error().kind;
        if (kind == Kind::Lost || kind == Kind::InDoubt || is_half_sent) drop();
        return answer;
    }

    /// The same; a commit that the server warns about is in doubt.
    template <class Call>
    SessionResult<Answer> proven(bool commits, Call call) {
        if (connected()) {
            connection_->commit_warning.clear();
            PQsetErrorVerbosity(&connection_->server.raw(),
                                commits ? PQERRORS_VERBOSE : PQERRORS_DEFAULT);
        }
        auto answer = guarded(commits, call);
        if (!answer || !commits || connection_->commit_warning.empty()) return answer;
        const SessionError error{Kind::InDoubt, where_ + "the server warned about the commit: " +
                                                    one_line(connection_->commit_warning)};
        connection_.reset();
        return std::unexpected(error);
    }

    template <class Call>
    SessionResult<Answer> caught(bool commits, Call call) {
        const Kind loss = commits ? Kind::InDoubt : Kind::Lost;
        const auto failed = [&](Kind kind, const std::exception& error, bool unwritten = false) {
            const bool lost = kind == Kind::Lost || !connection_->server.is_open();
            if (lost && !unwritten) kind = loss;
            const bool late = Deadline::clock::now() >= deadline_;
            return std::unexpected(with_cause(
                {kind, where_ + (late ? "no answer in time: " : "") + one_line(error.what())},
                error));
        };
        try {
            return answer_of(call(*connection_));
        } catch (const pqxx::sql_error& error) {
            return failed(kind_of(error.sqlstate()), error, error.sqlstate() == kReadOnly);
        } catch (const pqxx::failure& error) {
            return failed(Kind::Lost, error);
        } catch (const std::bad_alloc&) {
            throw;
        } catch (const std::exception& error) {
            return failed(Kind::Unusable, error);
        }
    }

    const DatabaseConfig database_;
    const ConnectTarget target_;
    const std::string where_;  ///< messages begin with it
    Deadline deadline_ = Deadline::max();
    std::optional<Connection> connection_;
    bool in_transaction_ = false;
};

}  // namespace

ServerDriver postgres_driver() {
    return {0, "", [](DatabaseConfig database, ConnectTarget target) -> std::unique_ptr<Session> {
                return std::make_unique<PostgresSession>(std::move(database), std::move(target));
            }};
}

std::unique_ptr<Session> make_postgres_session(DatabaseConfig database) {
    return make_choosing_session(std::move(database), postgres_driver());
}

}  // namespace leasehold
