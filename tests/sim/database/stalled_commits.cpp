#include "database/stalled_commits.h"

#include <algorithm>
#include <map>

#include "domain/overlap.h"

namespace leasehold::sim {
namespace {

/// Keeps the events of a stalled transaction until it becomes visible.
struct HeldEvents final : EventListener {
    std::vector<LeaseEvent> all;

    bool listens(Family /*family*/) const override { return true; }
    void committed(std::span<const LeaseEvent> events) override {
        all.assign(events.begin(), events.end());
    }
};

}  // namespace

bool StalledCommits::is_locked(const Ip& address) const {
    return std::ranges::any_of(stalled_, [&](const std::vector<LockedRow>& transaction) {
        return std::ranges::any_of(
            transaction, [&](const LockedRow& row) { return row.written.address == address; });
    });
}

bool StalledCommits::blocks(const LockedRow& row, const Writes& writes) {
    const Lease& written = row.written;
    const auto changes_it = [&](const Change& change) { return change.address == written.address; };
    const auto needs_it = [&](const Claim& claim) {
        const Bytes& owner = claim.lease.owner;
        const bool same_key =
            claim.lease.address == written.address ||
            (!owner.empty() && (owner == written.owner || owner == row.owner_before));
        // Two new leases meet at the lock of their block. A renewal locks only its row.
        return same_key || (row.is_new && is_in_way(space_of(written), claim));
    };
    return std::ranges::any_of(writes.changes, changes_it) ||
           std::ranges::any_of(writes.claims, needs_it);
}

bool StalledCommits::block(std::span<const Writes> batch) const {
    for (const std::vector<LockedRow>& transaction : stalled_) {
        for (const LockedRow& row : transaction) {
            const auto waits = [&](const Writes& writes) { return blocks(row, writes); };
            if (std::ranges::any_of(batch, waits)) return true;
        }
    }
    return false;
}

std::optional<Ip> StalledCommits::lost_to_renewal(const Writes& writes) const {
    if (!revokes_) return std::nullopt;
    for (const std::vector<LockedRow>& transaction : stalled_) {
        for (const LockedRow& row : transaction) {
            for (const Claim& claim : writes.claims) {
                if (row.is_renewed && is_in_way(space_of(row.written), claim))
                    return claim.lease.address;
            }
        }
    }
    return std::nullopt;
}

void StalledCommits::begin(MemoryDatabase& database, std::span<const Writes> batch,
                           std::span<const std::uint64_t> write_ids, Timeline& timeline,
                           Duration length, std::function<void()> visible) {
    const DatabaseTime now = database.now();
    const std::vector<Lease> before = database.rows();
    const auto events = std::make_shared<HeldEvents>();
    MemoryDatabase snapshot([now] { return now; }, {.listener = events});
    for (MemoryDatabase* each : {&database, &snapshot}) {
        each->set_locked_rows([this](const Ip& address) { return is_locked(address); });
    }
    snapshot.overwrite(before);
    snapshot.apply(batch, write_ids);
    const auto transaction = stalled_.emplace(stalled_.end());
    for (Lease& row : snapshot.rows()) {
        const auto found = std::ranges::find(before, row.address, &Lease::address);
        const Lease old = found == before.end() ? Lease() : *found;
        if (old == row) continue;
        const bool lives = row.expires_at > now;
        const bool goes_on = old.owner == row.owner && old.expires_at > now &&
                             old.prefix_length == row.prefix_length;
        transaction->push_back({std::move(row), old.owner, lives && !goes_on, lives && goes_on});
    }
    timeline.after(length, [this, &database, transaction, events, then = std::move(visible)] {
        std::vector<Lease> rows;
        for (const LockedRow& row : *transaction) rows.push_back(row.written);
        stalled_.erase(transaction);
        database.overwrite(rows);
        database.publish(std::move(events->all));
        then();
    });
}

}  // namespace leasehold::sim
