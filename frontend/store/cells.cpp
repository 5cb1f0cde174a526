#include "store/cells.h"

#include "base/check.h"

namespace leasehold {

namespace {

const Bytes kNoBytes;

}  // namespace

std::int64_t number_of(const Cell& cell) {
    if (std::holds_alternative<std::monostate>(cell)) return 0;
    const auto* value = std::get_if<std::int64_t>(&cell);
    check(value != nullptr, "a statement returns something else than a number");
    return *value;
}

const Bytes& bytes_of(const Cell& cell) {
    if (std::holds_alternative<std::monostate>(cell)) return kNoBytes;
    const auto* value = std::get_if<Bytes>(&cell);
    check(value != nullptr, "a statement returns something else than bytes");
    return *value;
}

std::string string_of(const Cell& cell) {
    const auto* text = std::get_if<std::string>(&cell);
    return text != nullptr ? *text : to_string(bytes_of(cell));
}

void add_row(std::span<Argument> lists, std::initializer_list<Scalar> row) {
    check(row.size() == lists.size(), "a row has one value for each list");
    auto list = lists.begin();
    for (const Scalar& value : row) (list++)->values.push_back(value);
}

void ColumnLists::add(std::initializer_list<Scalar> row) {
    if (lists.empty()) lists.assign(row.size(), Argument::list({}));
    add_row(lists, row);
}

std::int64_t family_column(Family family) { return family == Family::V4 ? 4 : 6; }
std::int64_t family_column(const Ip& address) { return address.is_v4() ? 4 : 6; }

}  // namespace leasehold
