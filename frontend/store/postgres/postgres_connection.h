#pragma once
// The adapter over libpqxx 6, 7 and 8: the only code that depends on the library's version. It
// throws as libpqxx does, and belongs to one thread at a time.

#include <libpq-fe.h>

#include <memory>
#include <string>

#include "store/postgres/libpqxx.h"
#include "store/postgres/postgres_pipeline.h"

namespace leasehold {

using OwnedPGconn = std::unique_ptr<PGconn, void (*)(PGconn*)>;

/// Runs each statement as it is. The caller begins and commits transactions by statements too.
class PostgresConnection {
  public:
    /// Takes over an established connection of libpq.
    explicit PostgresConnection(OwnedPGconn established);
    ~PostgresConnection();
    PostgresConnection(const PostgresConnection&) = delete;
    PostgresConnection& operator=(const PostgresConnection&) = delete;

    PostgresResult run(const std::string& sql);
    /// Sends the statement to the server at once, unless the server has one of that name already.
    /// Returns a row with the type of each parameter.
    PostgresResult prepare(const std::string& name, const std::string& sql);
    bool is_open() const;

    /// The libpq handle, for what not every libpqxx offers: pipelines, binary results
    /// and notices.
    PGconn& raw() const { return *raw_; }

  private:
    struct Driver;

    PGconn* raw_;  ///< owned by the driver
    std::unique_ptr<Driver> driver_;
};

}  // namespace leasehold
