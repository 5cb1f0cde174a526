#pragma once
// Faulty clients that would empty the pools: a router that counts its IAID up, and hosts that
// decline every address. The limits for one client must stop them.

#include <optional>
#include <span>
#include <string>

#include "language.h"

namespace leasehold::sim {

/// max-leases-per-client and max-declines-per-hour in a run with greedy clients.
inline constexpr std::uint32_t kGreedLeasesMax = 4, kGreedDeclinesMax = 4;

/// The router's message of this turn. It asks for rapid commit, so it need not hear answers, and
/// comes back to each IAID before that lease ends.
Saying greedy_solicit(unsigned turn);

/// Says which limit the rows exceed, if any. Only the greedy hosts may have declined addresses.
std::optional<std::string> exceeded_limit(std::span<const Lease> rows, unsigned frontends,
                                          DatabaseTime now);

}  // namespace leasehold::sim
