#include "store/servers/choosing_session.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/ip.h"
#include "store/cells.h"
#include "store/repair/sql_ledger.h"
#include "store/servers/shared_database.h"
#include "store/sql/server_statements.h"

namespace leasehold {
namespace {

using SearchClock = Session::Deadline::clock;

/// Once a session has found a usable server, all further ones get this time to answer.
constexpr auto kFurtherServersMax = std::chrono::milliseconds(1500);
constexpr auto kInspectionMax = std::chrono::seconds(2);

/// Opens sessions with single servers of one database.
struct ServerOpener {
    const DatabaseConfig& database;
    const ServerDriver& driver;
    SharedDatabase& shared;

    SessionResult<std::unique_ptr<Session>> open(const ConnectTarget& target,
                                                 Session::Deadline until) const {
        SessionError error;
        for (const std::string& password : shared.passwords(database)) {
            DatabaseConfig login = database;
            login.password = password;
            std::unique_ptr<Session> session = driver.make(std::move(login), target);
            session->set_deadline(until);
            const auto connected = session->connect();
            if (connected) {
                shared.note_login(database, password);
                return session;
            }
            error = connected.error();
            if (SearchClock::now() >= until) break;
        }
        return std::unexpected(std::move(error));
    }
};

/// nullopt if the server has no ledger that this user may read.
SessionResult<std::optional<EpochMark>> read_mark(Session& session) {
    const auto ledger = SqlLedger(session).read();
    if (!ledger && session.connected()) return std::nullopt;
    if (!ledger) {
        return std::unexpected(SessionError{SessionError::Kind::Lost, ledger.error().message});
    }
    EpochMark mark = mark_of(*ledger);
    if (!mark.is_promoted || session.dialect() != Dialect::MySql) return mark;
    const auto threads = session.run_raw(statements::kReplicaThreads);
    if (!threads) return std::unexpected(threads.error());
    mark.may_replicate = threads->rows.empty() || string_of(threads->rows.front().back()) != "0";
    return mark;
}

class ChoosingSession final : public Session {
  public:
    ChoosingSession(DatabaseConfig database, ServerDriver driver)
        : database_(std::move(database)),
          driver_(driver),
          shared_(find_shared_database(database_)),
          inner_(driver_.make(database_, {})) {}

    Dialect dialect() const override {
        return database_.type == DatabaseType::Postgres ? Dialect::Postgres : Dialect::MySql;
    }
    bool sees_all_locks() const override { return inner_->sees_all_locks(); }
    bool connected() const override {
        return inner_->connected() && (in_transaction_ || !is_left_behind());
    }
    void set_deadline(Deadline deadline) override {
        deadline_ = deadline;
        inner_->set_deadline(deadline);
    }
    SessionResult<void> connect() override;

    SessionResult<Answer> run(const Statement& statement,
                              std::span<const Argument> arguments) override {
        return inner_->run(statement, arguments);
    }
    SessionResult<Answer> run_together(std::span<const BoundStatement> steps) override {
        return inner_->run_together(steps);
    }
    SessionResult<Answer> run_raw(std::string_view sql) override { return inner_->run_raw(sql); }
    SessionResult<Answer> begin_with(std::span<const BoundStatement> steps) override {
        in_transaction_ = true;
        return inner_->begin_with(steps);
    }
    SessionResult<void> begin() override {
        return inner_->begin().transform([&] { in_transaction_ = true; });
    }
    SessionResult<void> commit() override {
        in_transaction_ = false;
        return inner_->commit();
    }
    SessionResult<void> commit_with(std::span<const BoundStatement> steps) override {
        in_transaction_ = false;
        return inner_->commit_with(steps);
    }
    void rollback() override {
        in_transaction_ = false;
        inner_->rollback();
    }

  private:
    /// An error makes connect_in_order() go on to the next server.
    SessionResult<void> try_server(const ConnectTarget& target, Deadline until,
                                   ServerSearch& search);
    bool is_left_behind() const;

    const DatabaseConfig database_;
    const ServerDriver driver_;
    const std::shared_ptr<SharedDatabase> shared_;
    std::unique_ptr<Session> inner_;  ///< never nullptr
    Deadline deadline_ = Deadline::max(), search_end_;
    /// The server of `inner_`; empty if the session need not follow the frontend's choice.
    std::string server_;
    mutable std::uint64_t version_ = 0;  ///< of the choice, when it last named that server
    bool in_transaction_ = false;
};

SessionResult<void> ChoosingSession::connect() {
    if (inner_->connected()) inner_ = driver_.make(database_, {});
    in_transaction_ = false;
    server_.clear();
    version_ = shared_->choice().version();
    ServerSearch search(shared_->choice());
    search_end_ = deadline_;
    auto done = connect_in_order(
        database_, driver_.default_port, driver_.own_host, search_end_,
        [&](const ConnectTarget& target, Deadline until) {
            return try_server(target, until, search);
        },
        search.known().server);
    if (!inner_->connected()) return done;
    if (!server_.empty()) search.finish();
    inner_->set_deadline(deadline_);
    return {};
}

SessionResult<void> ChoosingSession::try_server(const ConnectTarget& target, Deadline until,
                                                ServerSearch& search) {
    const std::string server = target.key();
    auto session = ServerOpener{database_, driver_, *shared_}.open(target, until);
    if (!session) {
        shared_->choice().set_refused(server, false);
        return std::unexpected(session.error());
    }
    const auto take = [&](std::string followed) {
        inner_ = std::move(*session);
        server_ = std::move(followed);
        return SessionResult<void>();
    };
    const std::optional<EpochMark>& known = search.known().mark;
    // All nodes of Galera have the same data.
    if (!(*session)->sees_all_locks()) return take("");
    const bool has_choice = !has_one_server(database_);
    if (!known && (!has_choice || database_.takes_first_server)) return take("");
    const auto mark = read_mark(**session);
    if (!mark) return std::unexpected(mark.error());
    const auto go_on = [&](const std::string& why) {
        return std::unexpected(
            SessionError{SessionError::Kind::Lost,
                         "database \"" + database_.name + "\" at " + target.text() + ": " + why});
    };
    if (database_.readonly) {
        // A standby may answer here, and the sessions that write must not follow.
        if (*mark && known && is_replaced(**mark, *known)) return go_on(kReplacedAdvice);
        return take("");
    }
    const ServerSearch::Verdict verdict = search.judge(server, *mark);
    if (verdict == ServerSearch::Verdict::Refuse) return go_on(kReplacedAdvice);
    if (verdict == ServerSearch::Verdict::Pass) return go_on("another server has newer data");
    (void)take(server);
    if (verdict == ServerSearch::Verdict::Take || !has_choice) return {};
    // The caller still needs time for its statement.
    const auto now = SearchClock::now();
    const auto spare = std::min<SearchClock::duration>((deadline_ - now) / 2, kFurtherServersMax);
    search_end_ = std::min(search_end_, now + spare);
    return go_on("another server may have newer data");
}

bool ChoosingSession::is_left_behind() const {
    const std::uint64_t version = shared_->choice().version();
    if (version == version_ || server_.empty()) return false;
    if (shared_->choice().known().server != server_) return true;
    version_ = version;
    return false;
}

}  // namespace

std::unique_ptr<Session> make_choosing_session(DatabaseConfig database, ServerDriver driver) {
    return std::make_unique<ChoosingSession>(std::move(database), driver);
}

bool has_one_server(const DatabaseConfig& database) {
    const auto hosts = database_hosts(database.host, 0);
    if (!hosts || hosts->size() != 1) return false;
    const std::string& name = hosts->front().name;
    return name == "localhost" || name.starts_with('/') || Ip::from_text(name).has_value();
}

void inspect_other_servers(const DatabaseConfig& database, const ServerDriver& driver) {
    const std::shared_ptr<SharedDatabase> shared = find_shared_database(database);
    const ServerChoice::Known known = shared->choice().known();
    if (known.server.empty()) return;
    const DatabaseConfig named = shared->named(database, "server watch");
    std::set<std::string> listed;
    const auto inspect = [&](const ConnectTarget& target, Session::Deadline until) {
        listed.insert(target.key());
        if (target.key() != known.server) {
            const auto mark = ServerOpener{named, driver, *shared}
                                  .open(target, until)
                                  .and_then([](const std::unique_ptr<Session>& session) {
                                      return read_mark(*session);
                                  });
            shared->choice().inspect(target.key(), mark.value_or(std::nullopt), known);
        }
        return SessionResult<void>(std::unexpect, SessionError{});  // on to the next
    };
    (void)connect_in_order(database, driver.default_port, driver.own_host,
                           SearchClock::now() + kInspectionMax, inspect, known.server);
    // A name may have lost the address of a refused server.
    shared->choice().refuse_only(listed);
}

}  // namespace leasehold
