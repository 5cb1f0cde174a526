#pragma once
// The addresses or prefixes to consider for an identity association, best first: reserved, named by
// the client, then probes. What it has already needs no candidate: the store finds it by owner.

#include "domain/pools/pool_view.h"
#include "domain/v6/request6.h"

namespace leasehold {

std::vector<Ip> candidates6(const Request6& request, std::size_t index, const PoolView& view,
                            unsigned attempt, Share share);

/// The first of the question's candidates that is neither reserved for the client nor named by it.
std::optional<Ip> first_probe(const Request6& request, std::size_t index, const Question& question);

/// The candidates, and the client's former address, that overlap a lease which the view knows.
/// The facts do not show such a lease, because it begins at another address.
std::vector<Ip> overlapped_candidates(const Request6& request, std::size_t index,
                                      const Grant& grant, const PoolView& view);

}  // namespace leasehold
