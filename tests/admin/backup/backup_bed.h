#pragma once
// Databases with rows in every table, for the tests of backup and restore.

#include <map>
#include <string>
#include <vector>

#include "admin/backup/backup_file.h"
#include "tests/admin/admin_words.h"

namespace leasehold {

using TableContents = std::map<std::string, std::vector<Row>>;

/// Initialises the database, and gives each table `rows` rows with awkward values.
void fill_every_table(const ScratchDatabase& database, std::int64_t rows);

/// The rows of all tables as a backup would have them, in one order for all kinds of databases.
TableContents contents_of(const DatabaseConfig& database);

}  // namespace leasehold
