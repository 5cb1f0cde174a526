#pragma once
// The schema that all beds on one database server share. Emptying its tables is much cheaper than
// running the migrations, so they run again only after a test has changed the schema. For the main
// thread.

#include <string>
#include <vector>

#include "domain/config.h"
#include "store/session.h"

namespace leasehold::test {

class ReusedSchema {
  public:
    /// `nodes`: the same database at each node of its server; there is one, except in Galera.
    explicit ReusedSchema(std::vector<DatabaseConfig> nodes) : nodes_(std::move(nodes)) {}

    /// Leaves the database as db-init does, except that PostgreSQL does not vacuum it: a vacuum
    /// takes locks and changes plans at random moments. Stops the program if it fails.
    void reset();
    /// Drops everything and runs db-init. Stops the program if it fails.
    void recreate();

  private:
    bool is_postgres() const { return nodes_.front().type == DatabaseType::Postgres; }
    std::string fingerprint(Session& first_node) const;
    std::vector<std::string> tables_with_rows(Session& session) const;
    void save_initial_rows(Session& session);
    void restore_initial_rows(Session& session) const;

    std::vector<DatabaseConfig> nodes_;
    std::string fingerprint_;  ///< empty: there is no schema to reuse
    std::vector<std::string> tables_;
    std::vector<std::string> seeded_;  ///< the tables in which db-init leaves rows
};

}  // namespace leasehold::test
