#include "store/leases/batch_rows.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace leasehold {
namespace {

/// An extension returns its whole row, and any other claim only its times.
std::optional<Lease> written_lease(const Claim& claim, std::uint64_t write_id,
                                   const WrittenRows& claimed) {
    const Row* row = claimed.find(claim.lease.address);
    if (row == nullptr) return std::nullopt;
    if (!claim.extends_from_age) return claimed_lease(claim, write_id, *row);
    auto lease = read_lease(*row, 0);
    return lease ? std::optional(std::move(*lease)) : std::nullopt;
}

}  // namespace

std::vector<ChangeRow> change_rows(std::span<const Pending> batch) {
    std::vector<ChangeRow> rows;
    for (const Pending& pending : batch) {
        for (const Change& change : pending.writes->changes) {
            rows.push_back({&change, pending.write_id, pending.writes});
        }
    }
    std::ranges::sort(rows, {}, [](const auto& row) -> const Ip& { return row.change->address; });
    return rows;
}

std::vector<ClaimRow> claim_rows(std::span<const Pending> batch, WriteKind kind) {
    std::vector<ClaimRow> rows;
    for (const Pending& pending : batch) {
        for (const Claim& claim : pending.writes->claims) {
            if (write_kind(claim) == kind) rows.push_back({&claim.lease, pending.write_id});
        }
    }
    std::ranges::sort(rows, {}, [](const auto& row) -> const Ip& { return row.lease->address; });
    return rows;
}

bool set_outcomes(std::vector<Pending>& batch, const WrittenRows& changed,
                  const WrittenRows& claimed) {
    const std::size_t half_written = std::erase_if(batch, [&](const Pending& pending) {
        const Writes& writes = *pending.writes;
        Outcome outcome;
        std::optional<Ip> lost;
        std::size_t done = 0;
        for (const Change& change : writes.changes) {
            const Row* row = changed.find(change.address);
            if (row == nullptr) continue;
            ++done;
            if (claimed.find(change.address) != nullptr) continue;
            if (auto lease = read_lease(*row, 0)) outcome.changed.push_back(std::move(*lease));
        }
        for (const Claim& claim : writes.claims) {
            if (auto lease = written_lease(claim, pending.write_id, claimed)) {
                ++done;
                outcome.claimed.push_back(std::move(*lease));
            } else {
                lost = claim.lease.address;
            }
        }
        const bool complete = done == writes.changes.size() + writes.claims.size();
        if (!complete) outcome = {Outcome::Kind::Conflict, {}, {}, lost};
        *pending.outcome = std::move(outcome);
        return !complete && done > 0;
    });
    return half_written == 0;
}

}  // namespace leasehold
