#include "tests/store/bed.h"

#include <atomic>
#include <filesystem>

#include "admin/migrate/migrator.h"
#include "base/check.h"
#include "store/memory/memory_lease_store.h"
#include "store/open/session_factory.h"
#include "store/open/sql_stores.h"
#include "tests/store/reused_schema.h"
#include "tests/support/private_galera.h"
#include "tests/support/private_mariadb.h"
#include "tests/support/private_postgres.h"
#include "tests/support/scratch_folder.h"

namespace leasehold::test {
namespace {

class MemoryBed final : public Bed {
  public:
    BedStore store(StoreOptions options) override {
        // The database has the options of the first store over it.
        if (!database_) {
            database_ = std::make_shared<MemoryDatabase>([this] { return tick(); }, options);
        }
        return memory_stores(database_, Random(++seed_));
    }
    void pass(Duration time) override { now_us_ += time.us; }

  private:
    /// Time never stands still, as in a database.
    DatabaseTime tick() { return {++now_us_}; }

    std::atomic<std::int64_t> now_us_ = 1'800'000'000'000'000;
    std::uint64_t seed_ = 0;
    std::shared_ptr<MemoryDatabase> database_;
};

class SqlBed : public Bed {
  public:
    explicit SqlBed(DatabaseConfig config) : config_(std::move(config)) {}
    BedStore store(StoreOptions options) override {
        return sql_stores(*make_session(config_), Random(++seed_), options);
    }
    std::unique_ptr<Session> session() override {
        auto opened = open_session(config_);
        EXPECT_TRUE(opened) << opened.error().message;
        return opened ? std::move(*opened) : nullptr;
    }
    void pass(Duration time) override {
        const std::string us = std::to_string(time.us);
        sql("UPDATE lease SET changed_at = changed_at - " + us +
            ", expires_at = CASE WHEN expires_at = 9223372036854775807 THEN expires_at ELSE "
            "expires_at - " +
            us + " END");
        sql("UPDATE lease_index_state SET changed_at = changed_at - " + us +
            ", turned_at = turned_at - " + us + " WHERE changed_at > 0");
    }

  private:
    DatabaseConfig config_;
    std::uint64_t seed_ = 0;
};

DatabaseConfig sqlite_file(const ScratchFolder& folder) {
    DatabaseConfig config;
    config.type = DatabaseType::Sqlite;
    config.name = folder.path() + "/leases.db";
    return config;
}

/// The migrations run once; each bed gets a copy of their result.
DatabaseConfig initialised_sqlite_file(const ScratchFolder& folder) {
    static const ScratchFolder kOriginal;
    static const auto kMade = initialise_schema(sqlite_file(kOriginal), [](const std::string&) {});
    check(kMade.has_value(), kMade ? "" : kMade.error().message);
    std::filesystem::copy(kOriginal.path(), folder.path());
    return sqlite_file(folder);
}

class SqliteBed final : public SqlBed {
  public:
    explicit SqliteBed(std::unique_ptr<ScratchFolder> folder = std::make_unique<ScratchFolder>())
        : SqlBed(initialised_sqlite_file(*folder)), folder_(std::move(folder)) {}

  private:
    std::unique_ptr<ScratchFolder> folder_;
};

DatabaseConfig postgres_database() { return PrivatePostgres::server().superuser("postgres"); }
DatabaseConfig mariadb_database() { return PrivateMariaDb::server().superuser("bed"); }
DatabaseConfig galera_database(std::size_t node) {
    return PrivateGalera::cluster().superuser(node, "bed");
}

/// Stores are at each node in turn, starting with the first; so are sessions.
class GaleraBed final : public SqlBed {
  public:
    GaleraBed() : SqlBed(galera_database(0)) {}
    BedStore store(StoreOptions options) override {
        return sql_stores(*make_session(next(stores_)), Random(1'000 + stores_), options);
    }
    std::unique_ptr<Session> session() override {
        auto opened = open_session(next(sessions_));
        EXPECT_TRUE(opened) << opened.error().message;
        return opened ? std::move(*opened) : nullptr;
    }

  private:
    static DatabaseConfig next(std::size_t& turn) {
        return galera_database(turn++ % PrivateGalera::kNodes);
    }

    std::size_t stores_ = 0;
    std::size_t sessions_ = 0;
};

/// `prepare` is called for the schema on a server.
std::unique_ptr<Bed> prepared_bed(BedKind kind, void (ReusedSchema::*prepare)()) {
    switch (kind) {
        case BedKind::Memory:
            return std::make_unique<MemoryBed>();
        case BedKind::Sqlite:
            return std::make_unique<SqliteBed>();
        case BedKind::Postgres: {
            static ReusedSchema schema({postgres_database()});
            (schema.*prepare)();
            return std::make_unique<SqlBed>(postgres_database());
        }
        case BedKind::MariaDb: {
            static ReusedSchema schema({mariadb_database()});
            (schema.*prepare)();
            return std::make_unique<SqlBed>(mariadb_database());
        }
        case BedKind::MariaDbGalera: {
            static ReusedSchema schema({galera_database(0), galera_database(1)});
            (schema.*prepare)();
            return std::make_unique<GaleraBed>();
        }
    }
    return nullptr;
}

}  // namespace

std::vector<Lease> Bed::rows(LeaseKind kind) {
    const auto reader = store();
    std::vector<Lease> all;
    LeaseFilter filter;
    filter.kind = kind;
    for (Cursor cursor;;) {
        auto page = reader->list(filter, cursor);
        EXPECT_TRUE(page) << page.error().message;
        if (!page) return all;
        for (Lease& row : page->rows) all.push_back(std::move(row));
        if (page->last || all.empty()) return all;
        cursor.after = all.back().address;
    }
}

DatabaseTime Bed::now() {
    const auto facts = store()->look_up(std::vector<Question>(1));
    EXPECT_TRUE(facts) << facts.error().message;
    return facts ? facts->front().now : DatabaseTime();
}

Answer Bed::sql(const std::string& statement) {
    const auto by = session();
    if (!by) return {};
    auto answer = by->run_raw(statement);
    EXPECT_TRUE(answer) << answer.error().message;
    return answer ? std::move(*answer) : Answer();
}

std::unique_ptr<Bed> make_bed(BedKind kind) { return prepared_bed(kind, &ReusedSchema::reset); }

std::unique_ptr<Bed> make_bench_bed(BedKind kind) {
    return prepared_bed(kind, &ReusedSchema::recreate);
}

}  // namespace leasehold::test
