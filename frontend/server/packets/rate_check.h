#pragma once
// Drops the messages that exceed a rate-limit, and reports them. Each message counts once toward
// each rate, although it may leave its batch and return. One worker's thread uses it.

#include "server/packets/batch_context.h"

namespace leasehold {

template <class Rules>
struct RateCheck {
    /// Call it after the election, and before the message waits for anything. Counts a message that
    /// is seen for the first time, and returns true if it must be dropped.
    static bool drops(const Datagram& datagram, const Request& request, BatchContext& context);
    /// Call it once the hook and the hosts databases have answered. Counts the messages toward the
    /// classes and subnets that those have added, and removes the ones that exceed a rate.
    static void drop_by_late_classes(Exchanges<Rules>& open, const ServerIdentifiers& identifiers,
                                     BatchContext& context);
};

}  // namespace leasehold
