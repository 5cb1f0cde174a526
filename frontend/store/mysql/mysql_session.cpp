#include "store/mysql/mysql_session.h"

#include <cppconn/connection.h>
#include <cppconn/exception.h>

#include <memory>
#include <unordered_map>
#include <utility>

#include "store/mysql/mysql_calls.h"
#include "store/mysql/mysql_connect.h"
#include "store/mysql/mysql_text.h"
#include "store/sql/statement.h"

namespace leasehold {
namespace {

using Kind = SessionError::Kind;

constexpr const char* kBegin = "START TRANSACTION";
constexpr const char* kCommit = "COMMIT";
constexpr const char* kRollback = "ROLLBACK";
/// Where the server does not end idle transactions: it ends sessions that say nothing for 10 s, but
/// only while they are in one. Otherwise a frontend that loses its power would keep its rows locked
/// for hours.
constexpr const char* kHurry = "SET SESSION wait_timeout = 10";
constexpr const char* kAtLeisure = "SET SESSION wait_timeout = DEFAULT";
constexpr std::uint16_t kPort = 3306;
/// The driver goes to its unix socket.
constexpr std::string_view kDriversOwn = "localhost";

std::string to_text(const sql::SQLString& text) { return {text.c_str(), text.length()}; }

class MySqlSession final : public Session {
  public:
    MySqlSession(DatabaseConfig database, ConnectTarget target)
        : database_(std::move(database)),
          target_(std::move(target)),
          where_("MySQL database \"" + database_.name + "\" at " +
                 (target_.host.name.empty() ? database_.host : target_.text()) + ": ") {}

    Dialect dialect() const override { return Dialect::MySql; }
    bool sees_all_locks() const override { return !server_.is_galera_node; }
    bool connected() const override { return connection_.driver != nullptr; }
    void set_deadline(Deadline deadline) override { deadline_ = deadline; }

    SessionResult<void> connect() override {
        drop();
        auto made = connect_mysql(database_, target_, where_, deadline_);
        if (!made) return std::unexpected(made.error());
        connection_ = std::move(*made);
        const auto run = [&](const std::string& sql, int* code) { return guarded({sql}, code); };
        const auto ready = set_up_mysql(database_, where_, run);
        server_ = ready.value_or(MySqlServer());
        if (ready) return {};
        drop();
        return std::unexpected(SessionError{Kind::Lost, ready.error().message});
    }

    SessionResult<Answer> run(const Statement& statement,
                              std::span<const Argument> arguments) override {
        Texts& texts = texts_[&statement];
        if (texts.sql.empty()) {
            texts = {statement.text(Dialect::MySql),
                     statement.fill(statement.mysql_read_back, Dialect::MySql)};
        }
        if (statement.mysql_prepared && !in_transaction_) {
            int code = 0;
            auto answer = run_prepared(texts, arguments, statement.writes, &code);
            if (answer || !MySqlPrepared::lacks(code)) return answer;
            prepared_.forget();
        }
        const std::string sql = mysql_statement(texts.sql, arguments);
        if (texts.read_back.empty()) return run_alone({sql, 1, statement.writes});
        return run_with_read_back(sql, mysql_statement(texts.read_back, arguments));
    }

    SessionResult<Answer> run_raw(std::string_view sql) override {
        return run_alone({std::string(sql), 1, true});
    }

    /// The server hears of it with the first statement.
    SessionResult<void> begin() override {
        if (!connected()) return not_connected();
        in_transaction_ = true;
        owes_begin_ = true;
        return {};
    }

    SessionResult<void> commit() override {
        in_transaction_ = false;
        if (std::exchange(owes_begin_, false)) return {};
        return guarded(at_its_end({kCommit, 1, true})).transform([](const Answer&) {});
    }

    void rollback() override {
        in_transaction_ = false;
        if (std::exchange(owes_begin_, false)) return;
        if (connected() && !guarded(at_its_end({kRollback}))) drop();
    }

  private:
    struct Texts {
        std::string sql;
        std::string read_back;
    };

    SessionResult<Answer> run_prepared(const Texts& texts, std::span<const Argument> arguments,
                                       bool writes, int* code) {
        const Expanded statement = expand(texts.sql, arguments);
        auto answer = guarded(
            [&] { return prepared_.run(*connection_.driver, statement, arguments, writes); },
            writes, code);
        // Said before it did anything.
        if (!answer && mysql_takes_no_writes(*code)) answer.error().kind = Kind::Lost;
        return answer;
    }

    SessionResult<Answer> run_with_read_back(const std::string& sql, const std::string& read_back) {
        if (in_transaction_) return guarded(written(sql, read_back));
        if (auto begun = begin(); !begun) return std::unexpected(begun.error());
        auto answer = guarded(written(sql, read_back));
        if (!answer) {
            rollback();
            return answer;
        }
        if (auto done = commit(); !done) {
            rollback();
            return std::unexpected(done.error());
        }
        return answer;
    }

    /// In a call of its own, whose answer tells how many rows it touched.
    SessionResult<Answer> run_alone(MySqlScript script) {
        script.commits = script.commits && !in_transaction_;
        if (owes_begin_) {
            if (auto done = guarded(begun({})); !done) return done;
        }
        return guarded(script);
    }

    /// The script, after the transaction's begin if that is still owed.
    MySqlScript begun(const MySqlScript& script) {
        if (!std::exchange(owes_begin_, false)) return script;
        MySqlScript whole{kBegin};
        if (!server_.ends_idle_transactions) whole.append(kHurry);
        if (!script.sql.empty()) whole.append(script.sql);
        return whole;
    }

    MySqlScript at_its_end(MySqlScript script) const {
        if (!server_.ends_idle_transactions) script.append(kAtLeisure);
        return script;
    }

    /// COMMIT does not go with them: a Galera node that aborts the transaction in the middle of
    /// such a call answers a COMMIT at its end with success (seen in 4 of 118 races of eight
    /// writers, and in none when it came by itself).
    MySqlScript written(const std::string& sql, const std::string& read_back) {
        MySqlScript script = begun({sql});
        script.append(read_back);
        return script;
    }

    std::unexpected<SessionError> not_connected() const {
        return std::unexpected(SessionError{Kind::Lost, where_ + "not connected"});
    }

    void drop() {
        in_transaction_ = false;
        owes_begin_ = false;
        prepared_.forget();
        connection_ = {};
    }

    SessionResult<Answer> guarded(const MySqlScript& script, int* code = nullptr) {
        return guarded([&] { return run_script(*connection_.driver, script); }, script.commits,
                       code);
    }

    /// Runs a call up to the deadline. `commits`: as a script does.
    template <class Call>
    SessionResult<Answer> guarded(const Call& call, bool commits, int* code) {
        if (!connected()) return not_connected();
        connection_.alarm->set(deadline_);
        SessionResult<Answer> answer;
        try {
            answer = caught(call, commits, code);
        } catch (const std::bad_alloc&) {
            drop();
            return std::unexpected(out_of_memory(where_, commits));
        }
        connection_.alarm->clear();
        if (answer) return answer;
        const Kind kind = answer.error().kind;
        if (kind == Kind::Lost || kind == Kind::InDoubt) drop();
        return answer;
    }

    template <class Call>
    SessionResult<Answer> caught(const Call& call, bool commits, int* code) {
        try {
            return call();
        } catch (const sql::SQLException& error) {
            if (code != nullptr) *code = error.getErrorCode();
            Kind kind = mysql_error_kind(error.getErrorCode(), to_text(error.getSQLState()));
            if (kind == Kind::Lost && commits) kind = Kind::InDoubt;
            const bool late = Deadline::clock::now() >= deadline_;
            return std::unexpected(
                SessionError{kind, where_ + (late ? "no answer in time: " : "") + error.what(),
                             mysql_error_cause(error.getErrorCode(), error.what())});
        } catch (const std::bad_alloc&) {
            throw;
        } catch (const std::exception& error) {
            return std::unexpected(SessionError{Kind::Unusable, where_ + error.what()});
        }
    }

    const DatabaseConfig database_;
    const ConnectTarget target_;
    const std::string where_;  ///< messages begin with it
    Deadline deadline_ = Deadline::max();
    MySqlConnection connection_;
    MySqlPrepared prepared_;  ///< in it
    std::unordered_map<const Statement*, Texts> texts_;
    MySqlServer server_;
    bool in_transaction_ = false;
    bool owes_begin_ = false;  ///< a transaction that the server has not heard of
};

}  // namespace

ServerDriver mysql_driver() {
    return {kPort, kDriversOwn,
            [](DatabaseConfig database, ConnectTarget target) -> std::unique_ptr<Session> {
                return std::make_unique<MySqlSession>(std::move(database), std::move(target));
            }};
}

std::unique_ptr<Session> make_mysql_session(DatabaseConfig database) {
    return make_choosing_session(std::move(database), mysql_driver());
}

}  // namespace leasehold
