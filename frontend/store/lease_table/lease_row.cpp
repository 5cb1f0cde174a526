#include "store/lease_table/lease_row.h"

#include <bit>
#include <utility>

#include "base/check.h"
#include "store/cells.h"

namespace leasehold {
namespace {

Scalar number(std::uint64_t value) { return std::bit_cast<std::int64_t>(value); }

/// Takes the value out of the cell. False if a lease cannot have it.
template <class Column>
bool take_cell(const Column& column, Cell& cell, Lease& lease) {
    using Value = typename Column::Value;
    if constexpr (std::is_same_v<Value, Bytes> || std::is_same_v<Value, std::string>) {
        if (auto* value = std::get_if<Value>(&cell)) {
            column.in(lease) = std::move(*value);
            return true;
        }
    }
    if constexpr (kIsOctets<Value>)
        return column.set(lease, bytes_of(cell));
    else
        return column.set(lease, number_of(cell));
}

template <class Column>
Scalar column_value(const Column& column, const ClaimRow& row) {
    using Value = typename Column::Value;
    if constexpr (std::is_same_v<Column, column::Of<&Lease::write_id>>) return number(row.write_id);
    if constexpr (kIsOctets<Value>) {
        if (column.has(column::kNullIfEmpty) && column.get(*row.lease).empty()) return {};
    }
    if constexpr (std::is_same_v<Value, std::string>)
        return column.in(*row.lease);
    else
        return column.get(*row.lease);
}

}  // namespace

Result<Lease> read_lease(Row row, std::size_t first, unsigned only) {
    Lease lease;
    std::size_t next = first;
    std::string_view impossible;
    for_each_column([&](const auto& column) {
        if (only != 0 && !column.has(only)) return;
        if (!take_cell(column, row.at(next++), lease) && impossible.empty())
            impossible = column.name;
    });
    check(next == row.size(), "a row has more than the lease columns");
    if (impossible.empty()) return lease;
    return fail("the lease row of " + to_hex(bytes_of(row[first])) + " has an impossible " +
                std::string(impossible) + ": repair or delete it");
}

Result<LeasesRead> read_leases(Answer answer, unsigned only) {
    LeasesRead read;
    read.rows.reserve(answer.rows.size());
    if (!answer.rows.empty()) read.now = {number_of(answer.rows.front().front())};
    for (Row& row : answer.rows) {
        if (std::holds_alternative<std::monostate>(row.at(1))) continue;
        auto lease = read_lease(std::move(row), 1, only);
        if (!lease) return std::unexpected(lease.error());
        read.rows.push_back(std::move(*lease));
    }
    return read;
}

std::vector<Argument> column_lists(std::span<const ClaimRow> rows, unsigned without) {
    std::vector<Argument> lists;
    lists.reserve(column::kCount + 1);  // enough for kClaim
    for_each_column([&](const auto& column) {
        if (column.has(without)) return;
        std::vector<Scalar>& values = lists.emplace_back(Argument::list({})).values;
        values.reserve(rows.size());
        for (const ClaimRow& row : rows) values.push_back(column_value(column, row));
    });
    return lists;
}

std::vector<Argument> claim_arguments(std::span<const ClaimRow> rows, Duration skew_margin,
                                      bool offers) {
    std::vector<Argument> arguments = column_lists(rows);
    arguments.push_back(Argument::scalar(skew_margin.us));
    arguments.push_back(Argument::scalar(offers ? 1 : 0));
    Argument& seen = arguments.emplace_back(Argument::list({}));
    for (const ClaimRow& row : rows) {
        if (row.lease->write_id != 0) seen.values.push_back(number(row.lease->write_id));
    }
    return arguments;
}

std::vector<Argument> claimed_arguments(std::span<const ClaimRow> rows) {
    std::vector<Argument> arguments(2, Argument::list({}));
    for (const ClaimRow& row : rows) {
        add_row(arguments, {row.lease->address.bytes(), number(row.write_id)});
    }
    return arguments;
}

std::vector<Argument> change_arguments(std::span<const ChangeRow> rows) {
    std::vector<Argument> arguments(6, Argument::list({}));
    for (const auto& [change, write_id, writes] : rows) {
        add_row(arguments, {change->address.bytes(), number(change->write_id_seen),
                            number(static_cast<std::uint64_t>(change->state)),
                            number(change->keep_owner ? 1 : 0), number(change->hold_seconds),
                            number(write_id)});
    }
    return arguments;
}

std::vector<Argument> load_arguments(std::span<const LoadRow> rows) {
    std::vector<ClaimRow> claims;
    claims.reserve(rows.size());
    for (const LoadRow& row : rows) claims.push_back({row.lease, row.write_id});
    std::vector<Argument> arguments = column_lists(claims, 0);
    std::vector<Scalar>& seen = arguments.back().values;  // in the place of changed_at
    for (std::size_t i = 0; i < rows.size(); ++i) seen[i] = number(rows[i].write_id_seen);
    return arguments;
}

}  // namespace leasehold
