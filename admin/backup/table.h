#pragma once
// A table of the schema, as a backup has it. Rows travel between databases in SQLite's types, with
// addresses and times as text where a server has types of its own for them.

#include <cstdint>
#include <string>
#include <vector>

namespace leasehold {

struct BackupColumn {
    enum class Type : std::uint8_t {
        Number,
        Octets,
        Text,
        Address,  ///< text in a backup, and inet in PostgreSQL
        Time,     ///< text in a backup, such as 2027-01-09 16:30:00.250 in UTC
    };
    std::string name;
    Type type = Type::Text;
};

struct Table {
    std::string name;
    std::vector<BackupColumn> columns = {};
    std::vector<std::size_t> key = {};  ///< the primary key, as indexes of `columns`
};

/// The migrator's own tables describe the database that they are in, so their rows are not copied.
inline bool is_bookkeeping(const Table& table) { return table.name.starts_with("schema_"); }

}  // namespace leasehold
