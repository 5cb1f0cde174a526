#pragma once
// Drops the messages that exceed a rate-limit, and reports them. Each message counts once toward
// each rate, although it may leave its batch and return. One worker's thread uses it.

#include "server/packets/batch_context.h"

namespace leasehold {

template <class Rules>
struct RateCheck {
    /// Call it after the election, and before the message waits for anything. Counts a message that
    /// is seen for the first time, and returns true if it must be dropped.
    static bool drops(const Datagram& datagram, const typename Rules::Request& request,
                      BatchContext& context);
    /// Call it whenever the hook, the hosts databases or a lease have added to the messages. Counts
    /// those whose classes and subnet are now final, and removes the ones that exceed a rate.
    static void drop_by_late_classes(Exchanges<Rules>& open, const ServerIdentifiers& identifiers,
                                     BatchContext& context);
};

}  // namespace leasehold
