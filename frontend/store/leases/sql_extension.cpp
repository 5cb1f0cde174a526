#include "store/leases/sql_extension.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "store/cells.h"
#include "store/leases/claim_statements.h"

namespace leasehold {
namespace {

struct ExtensionRow {
    const Claim* claim;
    std::uint64_t write_id;
};

}  // namespace

/// Rows are sorted by address, so that all writers lock them in the same order.
BoundStatement extension_statement(std::span<const Pending> batch, Dialect dialect) {
    std::vector<ExtensionRow> rows;
    for (const Pending& pending : batch) {
        if (!pending.writes->extends()) continue;
        for (const Claim& claim : pending.writes->claims)
            rows.push_back({&claim, pending.write_id});
    }
    if (rows.empty()) return {};
    std::ranges::sort(rows, {},
                      [](const auto& row) -> const Ip& { return row.claim->lease.address; });
    // MySQL prepares the statement once for each number of rows. Repeating a row changes nothing.
    if (dialect == Dialect::MySql)
        rows.resize(std::bit_ceil(rows.size()), ExtensionRow(rows.back()));
    std::vector<Argument> lists(7, Argument::list({}));
    for (Argument& list : lists) list.values.reserve(rows.size());
    for (const auto& [claim, write_id] : rows) {
        const Lease& lease = claim->lease;
        const Duration least_left = lease.kind == LeaseKind::V4 ? Duration{1} : kEndsSoon;
        const Duration most_left = seconds(lease.valid_lifetime - *claim->extends_from_age);
        add_row(lists, {lease.address.bytes(), ByteView(lease.owner),
                        std::int64_t{lease.prefix_length}, std::int64_t{lease.valid_lifetime},
                        least_left.us, most_left.us, std::bit_cast<std::int64_t>(write_id)});
    }
    return {&statements::kExtend, std::move(lists)};
}

SessionResult<Answer> run_extension(Session& session, BoundStatement extension) {
    std::vector<Argument>& arguments = extension.arguments;
    auto answer = session.run(statements::kExtend, arguments);
    if (!answer || session.dialect() != Dialect::MySql || answer->affected == 0) return answer;
    // A row that another writer has changed in between is missing here, and counts as a conflict.
    const Argument written[] = {std::move(arguments.front()), std::move(arguments.back())};
    return session.run(statements::kExtended, written);
}

}  // namespace leasehold
