#pragma once
// How Kea's tables are read, whatever the server and the release that made them: by the columns
// that are there, each in one form. Nothing is ever written.

#include <map>
#include <string>
#include <vector>

#include "base/result.h"
#include "store/session.h"

namespace leasehold {

/// How a column is written into the answer.
enum class As : std::uint8_t {
    Number,
    Octets,
    Text,
    Time,     ///< seconds since 1970
    Address,  ///< of IPv4 a number
};

/// The types of a table's columns by their names.
using ColumnTypes = std::map<std::string, std::string, std::less<>>;

/// Our own sessions look for Leasehold's tables, and write; from now on this one does neither.
Result<void> only_read_kea(Session& session);
Result<std::vector<Row>> kea_rows(Session& session, const std::string& sql);
/// Empty: there is no such table, or the user may not see it.
Result<ColumnTypes> kea_columns(Session& session, const std::string& table);
/// The column for a SELECT; NULL if the table has none of that name. `prefix`: of the table.
std::string kea_column(const std::string& name, As as, Dialect dialect, const ColumnTypes& types,
                       const std::string& prefix = "");
/// "" for NULL.
std::string text_of(const Cell& cell);

/// The columns of a row that are not NULL, by name. Binary columns have their octets, and all
/// others their text.
using KeaRecord = std::map<std::string, std::string, std::less<>>;

/// Like only_read_kea(), and all later queries see the database as of one moment.
Result<void> begin_kea_snapshot(Session& session);
/// Every column of a table. Fails if the table is missing. `clauses` follows FROM, and must sort by
/// `t.column`: PostgreSQL would take a bare name for the column as text, where 10 precedes 9.
Result<std::vector<KeaRecord>> kea_records(Session& session, const std::string& table,
                                           const std::string& clauses);

}  // namespace leasehold
