#include "hardships/greed.h"

#include <algorithm>

namespace leasehold::sim {
namespace {

constexpr HardwareAddress kGreedyRouter{2, 0xff, 0, 0, 0, 1};
constexpr unsigned kPrefixesAtOnce = 2, kTurnsPerRound = 16;

}  // namespace

Saying greedy_solicit(unsigned turn) {
    Saying saying;
    saying.transaction = turn;
    saying.hwaddr = kGreedyRouter;
    saying.in_a_hurry = true;
    for (unsigned i = 0; i < kPrefixesAtOnce; ++i) {
        saying.leases.push_back(
            {LeaseKind::Pd, {}, 0, turn % kTurnsPerRound * kPrefixesAtOnce + i});
    }
    return saying;
}

std::optional<std::string> exceeded_limit(std::span<const Lease> rows, unsigned frontends,
                                          DatabaseTime now) {
    const auto prefixes = std::ranges::count_if(rows, [&](const Lease& row) {
        return equal(row.hwaddr, kGreedyRouter) && now < row.expires_at;
    });
    // Frontends that hear the same message count at the same moment.
    if (prefixes > kGreedLeasesMax + (frontends - 1) * kPrefixesAtOnce) {
        return "greed: one router holds " + std::to_string(prefixes) + " prefixes";
    }
    for (const LeaseKind kind : {LeaseKind::V4, LeaseKind::Na}) {
        const auto declined = std::ranges::count_if(rows, [&](const Lease& row) {
            return row.kind == kind && row.state == LeaseState::Declined;
        });
        if (declined > kGreedDeclinesMax) {
            return "greed: one host has taken " + std::to_string(declined) +
                   " addresses out of use";
        }
    }
    return std::nullopt;
}

}  // namespace leasehold::sim
