#pragma once
// One connection to a database, as the store and the migrator need it: statements and transactions.
// One thread at a time uses it; every call blocks until the deadline at most. Drivers' exceptions
// and types stop behind this interface.

#include <chrono>
#include <cstdint>
#include <expected>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/bytes.h"

namespace leasehold {

enum class Dialect : std::uint8_t { Postgres, Sqlite, MySql };

/// Why a call failed, by what the caller can do about it.
struct SessionError {
    enum class Kind : std::uint8_t {
        Lost,      ///< no connection, and nothing was written: connect() and repeat
        InDoubt,   ///< no connection, and perhaps it was written: connect() and repeat, with the
                   ///< same write_ids, until the database answers
        Retry,     ///< rolled back because of another writer (deadlock, lock, unique key): repeat
        Refused,   ///< rolled back because of the data: the same again fails again
        Unusable,  ///< the database answers, but cannot be worked with: no table, no right, no disk
        Barred,    ///< not sent, because frontends are repairing a failover: try again later
    };
    /// Causes that need a treatment of their own.
    enum class Cause : std::uint8_t {
        Other,
        Lock,           ///< a Retry: another session did not release its lock in time
        Deadlock,       ///< a Retry too
        FullDisk,       ///< the database has no space left
        ExistsAlready,  ///< an index or a column, on MySQL, which has no IF NOT EXISTS for them
        Pooler,         ///< a pooler has moved the session to another connection to the server
    };
    Kind kind = Kind::Unusable;
    std::string message;
    Cause cause = Cause::Other;
};

template <class T>
using SessionResult = std::expected<T, SessionError>;

/// A value that goes to the database: NULL, number, bytes or text. Views: what they look at must
/// outlive the call.
using Scalar = std::variant<std::monostate, std::int64_t, ByteView, std::string_view>;

/// A parameter of a statement: one value, or a list of them (one column of a batch).
struct Argument {
    std::vector<Scalar> values;
    bool is_list = false;

    static Argument scalar(Scalar value) { return {{value}, false}; }
    static Argument list(std::vector<Scalar> values) { return {std::move(values), true}; }
};

inline std::vector<Argument> scalars_of(std::initializer_list<Scalar> values) {
    std::vector<Argument> arguments;
    arguments.reserve(values.size());
    for (const Scalar& value : values) arguments.push_back(Argument::scalar(value));
    return arguments;
}

/// A value that came from the database.
using Cell = std::variant<std::monostate, std::int64_t, Bytes, std::string>;
using Row = std::vector<Cell>;

struct Answer {
    std::vector<Row> rows;
    std::size_t affected = 0;  ///< rows that a write touched
};

struct Statement;  // sql/statement.h

/// A row of the table with what is bound to it.
struct BoundStatement {
    const Statement* statement = nullptr;
    std::vector<Argument> arguments;
    /// If set, run_together() and begin_with() move this step's answer here.
    Answer* answer = nullptr;
};

class Session {
  public:
    using Deadline = std::chrono::steady_clock::time_point;

    virtual ~Session() = default;

    /// Thread-safe.
    virtual Dialect dialect() const = 0;
    /// False of a node of a Galera cluster: others write as well, and their locks are not seen
    /// here.
    virtual bool sees_all_locks() const { return true; }

    /// Drops what connection there is and makes a new one. Error: says to what it failed to
    /// connect.
    virtual SessionResult<void> connect() = 0;
    virtual bool connected() const = 0;
    /// Calls from now on end at this point in time: the connection is dropped, nothing is cancelled
    /// (threads/watchdog.h). A session starts without a deadline.
    virtual void set_deadline(Deadline deadline) = 0;

    /// Runs a row of the table, which outlives the session, with $1, $2 … bound: a transaction of
    /// its own, or part of the one that begin() opened. After Lost and InDoubt the session is not
    /// connected; after another error in a transaction it must be rolled back.
    virtual SessionResult<Answer> run(const Statement& statement,
                                      std::span<const Argument> arguments) = 0;
    /// Runs all of them as one transaction, where it can in one round trip. Durable on return;
    /// after an error nothing of it was written. Answers the last.
    virtual SessionResult<Answer> run_together(std::span<const BoundStatement> steps);
    /// begin() and then all of them, where it can in one round trip. Answers the last. After an
    /// error the transaction must be rolled back.
    virtual SessionResult<Answer> begin_with(std::span<const BoundStatement> steps);
    /// Runs any statement without parameters: for migrations and tools.
    virtual SessionResult<Answer> run_raw(std::string_view sql) = 0;

    /// A transaction that is going to write.
    virtual SessionResult<void> begin() = 0;
    /// Returns after it is durable.
    virtual SessionResult<void> commit() = 0;
    /// Runs the steps in the open transaction and commits it, where it can in one round trip. After
    /// an error no transaction is open.
    virtual SessionResult<void> commit_with(std::span<const BoundStatement> steps);
    /// Never fails: a connection that cannot roll back is dropped, and the database does it.
    virtual void rollback() = 0;
};

/// Commits if `work` returns true, and otherwise rolls back. On SQLite, begin() waits for its turn
/// behind the workers.
template <class Work>
SessionResult<bool> in_transaction(Session& session, Work work) {
    if (auto begun = session.begin(); !begun) return std::unexpected(begun.error());
    SessionResult<bool> done = work();
    if (done && *done) done = session.commit().transform([] { return true; });
    if (!done || !*done) session.rollback();
    return done;
}

}  // namespace leasehold
