#pragma once
// A database to test stores on: memory, SQLite, PostgreSQL, MariaDB or a MariaDB Galera cluster,
// whose nodes have turns; empty at first. Time passes when it is told to.

#include <gtest/gtest.h>

#include <memory>
#include <ostream>
#include <string>
#include <vector>

#include "domain/config.h"
#include "store/lease_store.h"
#include "store/open/session_factory.h"
#include "store/session.h"
#include "store/store_options.h"

namespace leasehold::test {

enum class BedKind : std::uint8_t { Memory, Sqlite, Postgres, MariaDb, MariaDbGalera };

/// For calls that are expected to succeed: a busy machine may miss the usual deadline.
inline StoreOptions patient_options() { return {.deadline = seconds(60)}; }

/// A pointer to the leases, which most tests are about, with the other stores beside it.
struct BedStore : std::shared_ptr<LeaseStore> {
    BedStore() = default;
    // NOLINTNEXTLINE(google-explicit-constructor)
    BedStore(Stores made) : shared_ptr(made.leases), all(std::move(made)) {}
    void reset() { *this = {}; }

    Stores all;
};

class Bed {
  public:
    virtual ~Bed() = default;

    /// Another store over this database, for a thread of its own.
    virtual BedStore store(StoreOptions options = patient_options()) = 0;
    /// Every row becomes so much older.
    virtual void pass(Duration time) = 0;
    /// SQL databases only: a connected session. nullptr: there is no SQL here.
    virtual std::unique_ptr<Session> session() { return nullptr; }

    /// Every row, ascending by address, by way of list().
    std::vector<Lease> rows(LeaseKind kind = LeaseKind::V4);
    DatabaseTime now();
    /// Runs a statement that must succeed.
    Answer sql(const std::string& statement);
};

/// Beds on a server share one database, so a new bed empties the previous one (reused_schema.h).
/// Stops the program if the server does not start or the schema cannot be made.
std::unique_ptr<Bed> make_bed(BedKind kind);
/// For benches: the server's database comes straight from db-init, and PostgreSQL vacuums it.
std::unique_ptr<Bed> make_bench_bed(BedKind kind);

}  // namespace leasehold::test
