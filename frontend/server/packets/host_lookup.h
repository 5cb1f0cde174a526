#pragma once
// Reads the reservations that a batch needs from the hosts databases. A renewal costs one query,
// for its client; a DISCOVER costs a second, for its candidates. Runs on the worker's thread.

#include <span>

#include "server/packets/batch_context.h"
#include "server/runtime/shared_value.h"

namespace leasehold {

template <class Rules>
struct HostLookup {
    /// Finds each client's reservation, and the classes and pools that follow from it. A client
    /// whose reservation cannot be read leaves `open`.
    static void find_for_clients(Exchanges<Rules>& open, const ClusterView& cluster,
                                 BatchContext& context);
    /// Adds the reservations of the candidate addresses to the facts of each grant.
    static Result<void> find_for_candidates(std::span<const GrantRef<Rules>> grants,
                                            BatchContext& context);
};

}  // namespace leasehold
