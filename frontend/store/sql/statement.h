#pragma once
// An SQL statement, with its text for each dialect. Every store has its statements in a file
// *_statements.h. Their texts use this notation:
//
//   $name         a parameter. PostgreSQL casts it to the type that the statement declares
//   $first..last  the parameters from one to another, separated by commas
//   IN ($name*)   any value of a list
//   {…}           repeated for each element of the lists in it: separated by commas, or without a
//                 separator if it begins with "+". Not for PostgreSQL, which has arrays
//   @name         a fragment of the statement's own, or of common_fragments.cpp
//   @name(text)   the same, with `text` in place of each "#"

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "store/session.h"

namespace leasehold {

namespace statements {
/// In place of a dialect's text: it is that of the dialect before, or there is none.
inline constexpr std::string_view kAsAbove = "^", kNone;
inline constexpr bool kReads = false, kWrites = true, kPrepared = true;

struct Fragment {
    std::string_view name, postgres, sqlite = kAsAbove, mysql = kAsAbove;
    std::optional<std::int64_t> value = std::nullopt;  ///< instead of the texts
};

/// A fragment that names a constant.
template <class Value>
constexpr Fragment number(std::string_view name, Value value) {
    return {name, kNone, kNone, kNone, static_cast<std::int64_t>(value)};
}
}  // namespace statements

struct StatementHead {
    const char* name;
    bool writes;
    /// In the order of the arguments, as in "addresses:bytea[] limit". It may contain fragments.
    std::string_view parameters = {};
    std::span<const statements::Fragment> fragments = {};
};

struct Statement : StatementHead {
    std::string_view postgres, sqlite = statements::kAsAbove, mysql = statements::kAsAbove;
    /// Runs after `mysql`, which has no RETURNING.
    std::string_view mysql_read_back = {};
    /// Outside a transaction, MySQL's server keeps it parsed for each number of values.
    bool mysql_prepared = false;

    /// The dialect's SQL, without fragments, and with its parameters numbered from $1.
    std::string text(Dialect dialect) const;
    /// The same for any text that uses this statement's parameters and fragments.
    std::string fill(std::string_view sql, Dialect dialect) const;
};

/// A statement with "?" for every parameter, and which value goes to which of them.
struct Expanded {
    struct Place {
        std::size_t argument;
        std::size_t element;
    };
    std::string sql;
    std::vector<Place> places;
};

/// Writes out the lists of a numbered text, except in quotes. "$1*" repeats its last value up to a
/// power of two, so that few texts need preparing. An empty list becomes NULL.
Expanded expand(std::string_view text, std::span<const Argument> arguments);

}  // namespace leasehold
