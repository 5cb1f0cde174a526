#include "store/lease_table/screening.h"

#include <algorithm>
#include <set>
#include <string_view>

#include "domain/overlap.h"

namespace leasehold {
namespace {

/// The addresses, owners and slots that a batch writes to, each at most once.
class Names {
  public:
    /// False, and nothing is taken, if any of the names is taken already.
    bool take(const Names& others) {
        for (const Ip& address : others.addresses_) {
            if (addresses_.contains(address)) return false;
        }
        for (const Bytes& owner : others.owners_) {
            if (owners_.contains(owner)) return false;
        }
        for (const LeaseSlot::Key& slot : others.slots_) {
            if (slots_.contains(slot)) return false;
        }
        slots_.insert(others.slots_.begin(), others.slots_.end());
        addresses_.insert(others.addresses_.begin(), others.addresses_.end());
        owners_.insert(others.owners_.begin(), others.owners_.end());
        return true;
    }
    bool take_address(const Ip& address) { return addresses_.insert(address).second; }
    bool take_owner(const Bytes& owner) { return owners_.insert(owner).second; }
    bool take_slot(const LeaseSlot& slot) { return slots_.insert(slot.key()).second; }

  private:
    std::set<Ip> addresses_;
    std::set<Bytes> owners_;
    std::set<LeaseSlot::Key> slots_;
};

/// What a batch claims of IPv6.
class Spaces {
  public:
    /// False if one of the claims overlaps with another, or with one that was taken.
    bool take(const Writes& writes) {
        return std::ranges::all_of(writes.claims, [&](const Claim& claim) {
            if (claim.lease.kind == LeaseKind::V4) return true;
            const bool overlaps = any_in_way(taken_, claim, [&](const Claim* other) {
                return are_in_each_others_way(*other, claim);
            });
            return !overlaps && taken_.emplace(claim.lease.address, &claim).second;
        });
    }

  private:
    std::map<Ip, const Claim*> taken_;
};

Result<Names> names_of(const Writes& writes) {
    Names names;
    for (const Change& change : writes.changes) {
        if (!names.take_address(change.address)) {
            return fail("the exchange writes to " + change.address.text() + " twice");
        }
    }
    for (const Claim& claim : writes.claims) {
        // What it lets go it may take anew, under another key (changes come first).
        const bool lets_go = std::ranges::any_of(writes.changes, [&](const Change& change) {
            return change.address == claim.lease.address && !change.keep_owner;
        });
        if (!names.take_address(claim.lease.address) && !lets_go) {
            return fail("the exchange writes to " + claim.lease.address.text() + " twice");
        }
        if (!claim.lease.owner.empty() && !names.take_owner(claim.lease.owner)) {
            return fail("the exchange claims two addresses for one owner");
        }
        for (const LeaseSlot& slot : claim.slots) {
            if (!names.take_slot(slot)) return fail("the exchange takes one slot twice");
        }
    }
    return names;
}

}  // namespace

Result<void> check_storable(const Lease& lease) {
    Result<void> verdict;
    for_each_column([&]<class Column>(const Column& each) {
        if constexpr (kIsOctets<typename Column::Value>) {
            if (const std::size_t size = each.get(lease).size(); size > each.max) {
                verdict = fail(std::string(each.label) + " has " + std::to_string(size) +
                               " bytes, the database holds " + std::to_string(each.max));
            }
        }
        if constexpr (std::is_same_v<typename Column::Value, std::string>) {
            if (is_storable_text(each.in(lease))) return;
            verdict = fail(std::string(each.label) +
                           " is not UTF-8 without NUL: " + to_hex(each.get(lease)));
        }
    });
    return verdict;
}

Result<void> check_storable(const Writes& writes) {
    for (const Claim& claim : writes.claims) {
        if (claim.lease.owner.empty() && claim.lease.state != LeaseState::Declined) {
            return fail("the claim of " + claim.lease.address.text() + " names no owner");
        }
        if (auto good = check_storable(claim.lease); !good) return good;
    }
    return {};
}

std::vector<Outcome> screen(std::span<const Writes> batch) {
    Names taken;
    Spaces spaces;
    std::vector<Outcome> outcomes;
    outcomes.reserve(batch.size());
    for (const Writes& writes : batch) {
        const auto names = check_storable(writes).and_then([&] { return names_of(writes); });
        if (!names) {
            outcomes.push_back({Outcome::Kind::Refused, {}, names.error().message});
        } else if (!taken.take(*names) || !spaces.take(writes)) {
            outcomes.push_back({Outcome::Kind::Conflict, {}, {}});
        } else {
            outcomes.push_back({Outcome::Kind::Applied, {}, {}});
        }
    }
    return outcomes;
}

}  // namespace leasehold
