#include "store/postgres/postgres_connection.h"

#include <unordered_map>
#include <utility>

#include "store/sql/server_statements.h"

namespace leasehold {
namespace {

#if PQXX_VERSION_MAJOR < 7

/// libpqxx 6 can adopt a connection only by way of a policy that pretends to make it.
class AdoptingPolicy final : public pqxx::connectionpolicy {
  public:
    explicit AdoptingPolicy(OwnedPGconn established)
        : pqxx::connectionpolicy(""), established_(std::move(established)) {}

    handle do_startconnect(handle current) override {
        if (current != nullptr) return current;
        // The library would reconnect silently, without the settings of the session.
        if (established_ == nullptr) throw pqxx::broken_connection("the connection was lost");
        return established_.release();
    }

  private:
    OwnedPGconn established_;
};

class DriverConnection final : public pqxx::connection_base {
  public:
    explicit DriverConnection(OwnedPGconn established)
        : pqxx::connection_base(policy_), policy_(std::move(established)) {
        init();
    }
    ~DriverConnection() noexcept { close(); }

  private:
    AdoptingPolicy policy_;
};

DriverConnection adopt(OwnedPGconn established) { return DriverConnection(std::move(established)); }

#else

using DriverConnection = pqxx::connection;

DriverConnection adopt(OwnedPGconn established) {
    return pqxx::connection::seize_raw_connection(established.release());
}

#endif

}  // namespace

struct PostgresConnection::Driver {
    explicit Driver(OwnedPGconn established) : connection(adopt(std::move(established))) {}

    DriverConnection connection;
    std::unordered_map<std::string, bool> is_prepared;
};

PostgresConnection::PostgresConnection(OwnedPGconn established)
    : raw_(established.get()), driver_(std::make_unique<Driver>(std::move(established))) {}

PostgresConnection::~PostgresConnection() = default;

PostgresResult PostgresConnection::run(const std::string& sql) { return run_text(*raw_, sql); }

PostgresResult PostgresConnection::prepare(const std::string& name, const std::string& sql) {
    const std::string types =
        std::string(statements::kParameterTypes) + driver_->connection.quote(name);
    bool& is_prepared = driver_->is_prepared[name];
    return is_prepared ? run(types) : prepare_and_query(*raw_, name, sql, types, is_prepared);
}

bool PostgresConnection::is_open() const { return driver_->connection.is_open(); }

}  // namespace leasehold
