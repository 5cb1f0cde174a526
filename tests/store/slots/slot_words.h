#pragma once
// Helpers for the tests of lease slots. Client n of subnet 1 always wants address n.

#include <optional>

#include "domain/lease_reuse.h"
#include "domain/limits/slot_choice.h"
#include "tests/store/contract.h"

namespace leasehold::test {

inline Question slot_question(unsigned n, std::vector<LimitedClass> classes) {
    Question asked = question(n, {address(n)});
    asked.reads_slots = true;
    asked.limited_classes = std::move(classes);
    return asked;
}

/// What the engine would write on these facts; nullopt: a limit is reached. A client without
/// classes is taken to renew past its relay.
inline std::optional<Writes> claim_with_slots(unsigned n, const Facts& facts) {
    const bool has_lease = !facts.mine.empty() && is_live(facts.mine.front(), facts);
    const SlotChoice choice = choose_slots({.address = address(n),
                                            .subnet_id = kSubnet,
                                            .live = has_lease ? &facts.mine.front() : nullptr,
                                            .shows_all_classes = !facts.free_slots.empty()},
                                           facts);
    if (choice.reached != nullptr) return std::nullopt;
    Writes writes = claim(n, address(n));
    choice.add_to(writes.claims.front());
    return writes;
}

}  // namespace leasehold::test
