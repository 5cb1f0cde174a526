#include "store/lease_table/written_rows.h"

#include <algorithm>
#include <iterator>

#include "store/cells.h"

namespace leasehold {
namespace {

const Bytes& written_address(const Row& row) { return bytes_of(row.front()); }

}  // namespace

void WrittenRows::add(Answer answer) {
    std::ranges::move(answer.rows, std::back_inserter(rows_));
    std::ranges::sort(rows_, {}, written_address);
}

const Row* WrittenRows::find(const Ip& address) const {
    const ByteView wanted = address.bytes();
    const auto found = std::ranges::partition_point(rows_, [&](const Row& row) {
        return std::ranges::lexicographical_compare(written_address(row), wanted);
    });
    const bool is_there =
        found != rows_.end() && std::ranges::equal(written_address(*found), wanted);
    return is_there ? &*found : nullptr;
}

Lease claimed_lease(const Claim& claim, std::uint64_t write_id, const Row& row) {
    Lease lease = claim.lease;
    lease.write_id = write_id;
    lease.expires_at = {number_of(row.at(1))};
    lease.changed_at = {number_of(row.at(2))};
    return lease;
}

Lease inserted_lease(const Claim& claim, std::uint64_t write_id, DatabaseTime now) {
    Lease lease = claim.lease;
    lease.write_id = write_id;
    lease.expires_at = end_of(now, lease.valid_lifetime);
    lease.changed_at = now;
    return lease;
}

}  // namespace leasehold
