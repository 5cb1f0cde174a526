#pragma once
// The rules that keep address-limit and prefix-limit, for both families. Pure.
//
// A class or subnet with a limit of n has n numbered slots, and each of its leases holds one. A
// slot is free again once its lease has ended or has another owner, so releases and the reclaim
// need not touch it. Every claim of a lease, even a renewal, rewrites the lease's slots on the
// condition that they are as they were seen. A late renewal and a client that takes the seemingly
// free slot thus write the same row, and only one of them succeeds.

#include <span>
#include <vector>

#include "domain/exchange.h"

namespace leasehold {

class PoolView;

/// Adds the limits of the client's classes and of these subnets to a question about a lease.
void ask_about_slots(const Request& request, std::span<const std::uint32_t> subnet_ids,
                     const PoolView& view, Question& question);

/// True if a lease on these facts has nothing to do with slots.
inline bool is_unlimited(const Facts& facts) {
    return facts.free_slots.empty() && facts.slots.empty();
}

/// A lease that the client is about to get.
struct SlotWish {
    Ip address;
    std::uint32_t subnet_id = 0;
    /// The client's lease that it continues or replaces; nullptr: it has no live lease.
    const Lease* live = nullptr;
    /// False for a renewal that bypassed the relay. It cannot show that the client left a class.
    bool shows_all_classes = true;
    /// The leases of the message's earlier associations.
    std::span<const Claim> earlier = {};
};

struct SlotChoice {
    /// The limit that forbids the lease, in which case the other members mean nothing. Points into
    /// the facts.
    const LimitedClass* reached = nullptr;
    std::vector<LeaseSlot> slots = {};
    bool frees_other_slots = false;
    /// The lease gains or loses a slot, so it must be written even if it is young.
    bool changes = false;

    void add_to(Claim& claim) const {
        claim.slots = slots;
        claim.frees_other_slots = frees_other_slots;
    }
};

/// A live lease is never refused, unless it would move into a subnet that has reached its limit.
SlotChoice choose_slots(const SlotWish& wish, const Facts& facts);

}  // namespace leasehold
