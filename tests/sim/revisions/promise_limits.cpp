#include "revisions/promise_limits.h"

#include <algorithm>
#include <utility>

#include "domain/overlap.h"

namespace leasehold::sim {
namespace {

Family family_of_row(const Lease& row) {
    return row.kind == LeaseKind::V4 ? Family::V4 : Family::V6;
}

bool plan_keeps(const FamilyPlan& plan, const Lease& row, bool relayed) {
    return plan.must_keep(row.hwaddr, {row.kind, space_of(row)}, relayed);
}

}  // namespace

void PromiseLimits::note(const std::string& what, ByteView hwaddr, const Prefix& space) {
    counts_.add(space.address.is_v4() ? Family::V4 : Family::V6, what);
    tell_(what + ": " + space.text() + " of " + to_hex(hwaddr, ':'));
}

void PromiseLimits::replying(const ReplySource& source, bool relayed) {
    source_ = source;
    relayed_ = relayed;
}

void PromiseLimits::lease_ended(const Lease& before) {
    const auto is_of_pair = [&](const Twins& twins) {
        return std::get<1>(twins) == before.address || std::get<2>(twins) == before.address;
    };
    if (std::ranges::none_of(twins_, is_of_pair)) return;
    EarlyEnd& end = early_ends_[{before.hwaddr, before.address, before.prefix_length}];
    if (end.promised < before.expires_at) end = {before.expires_at};
}

bool PromiseLimits::allows_refusal(const Lease& row) {
    const Family family = family_of_row(row);
    const FamilyPlan& plan = history_.at(source_.revision).of(family);
    // Another frontend has granted this prefix during the batch, with another delegated-len.
    if (row.kind == LeaseKind::Pd && row.prefix_length != plan.delegated_length &&
        row.changed_at >= source_.began_at) {
        return true;
    }
    // Two frontends with different revisions have each answered one request with a lease.
    const auto has_row = [&](const Twins& twins) {
        return std::get<1>(twins) == row.address || std::get<2>(twins) == row.address;
    };
    if (row.changed_at >= source_.began_at && std::ranges::any_of(twins_, has_row)) return true;
    if (plan_keeps(plan, row, relayed_)) return false;
    const bool lags = plan_keeps(history_.at(history_.newest()).of(family), row, relayed_);
    note(lags ? "limit: refused by an old revision" : "leases withdrawn", row.hwaddr,
         space_of(row));
    return true;
}

bool PromiseLimits::explains_twins(const Lease& one, const Lease& other) {
    const auto either_is_off_link = [&](std::uint32_t first, std::uint32_t second) {
        return history_.any_in_use(family_of_row(one), [&](const FamilyPlan& plan) {
            return !plan.is_on_link(first) || !plan.is_on_link(second);
        });
    };
    if (either_is_off_link(one.subnet_id, other.subnet_id)) {
        note("leases in two networks", one.hwaddr, space_of(one));
        return true;
    }
    // A frontend looks only for the owner keys of the subnets that its revision has on the link.
    if (either_is_off_link(subnet_in_owner_key(one.owner), subnet_in_owner_key(other.owner))) {
        note("limit: second lease", one.hwaddr, space_of(one));
        return true;
    }
    return false;
}

const Lease* PromiseLimits::unexplained_twin(
    const std::vector<std::pair<const Lease*, const Lease*>>& twins) {
    const std::set<Twins> known = std::exchange(twins_, {});
    for (const auto& [one, other] : twins) {
        Twins key{one->hwaddr, std::min(one->address, other->address),
                  std::max(one->address, other->address)};
        if (!known.contains(key) && !explains_twins(*one, *other)) return one;
        twins_.insert(std::move(key));
    }
    return nullptr;
}

bool PromiseLimits::explains_loss(const Client& client, const Leased& lease, bool is_taken) {
    const auto found =
        early_ends_.find({to_bytes(client.hwaddr()), lease.space.address, lease.space.length});
    if (found == early_ends_.end() || found->second.promised < client.lease_end()) return false;
    EarlyEnd& end = found->second;
    const std::string cause = "limit: second lease kept instead";
    if (!std::exchange(end.is_counted, true)) note(cause, client.hwaddr(), lease.space);
    if (is_taken && !std::exchange(end.is_counted_as_taken, true)) {
        note(cause + " and leased to another", client.hwaddr(), lease.space);
    }
    return true;
}

}  // namespace leasehold::sim
