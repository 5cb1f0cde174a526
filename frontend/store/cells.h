#pragma once
// Reads the values that come from the database, and builds those that go there.

#include "base/ip.h"
#include "codec/family.h"
#include "store/session.h"

namespace leasehold {

/// A number, 0 for NULL; bytes, empty for NULL. The statement promises the type (checked).
std::int64_t number_of(const Cell& cell);
const Bytes& bytes_of(const Cell& cell);
/// Text or bytes as a string; empty for NULL.
std::string string_of(const Cell& cell);

/// Converts each row of an answer.
template <class Read>
auto each_row(Read read) {
    return [read](const Answer& answer) {
        std::vector<std::invoke_result_t<Read, const Row&>> all;
        all.reserve(answer.rows.size());
        for (const Row& row : answer.rows) all.push_back(read(row));
        return all;
    };
}

/// Appends one value to each list.
void add_row(std::span<Argument> lists, std::initializer_list<Scalar> row);

/// The parameters of a statement that takes a batch: one list for each column. The lists point
/// into the values that were added.
struct ColumnLists {
    std::vector<Argument> lists;

    void add(std::initializer_list<Scalar> row);
    std::size_t size() const { return lists.empty() ? 0 : lists.front().values.size(); }
};

/// The column `family`: 4 or 6.
std::int64_t family_column(Family family);
std::int64_t family_column(const Ip& address);

}  // namespace leasehold
