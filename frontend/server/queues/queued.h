#pragma once
// A datagram that waits for a worker.

#include "base/hash.h"
#include "server/queues/peek.h"
#include "server/runtime/datagram.h"

namespace leasehold {

struct Queued {
    Datagram datagram;
    Peek peek;
    /// It was dropped because another datagram of its client is answered in its place.
    bool is_copy = false;
    MonotonicTime queued_at = {};  ///< WorkerQueue sets it, by awake_now()
    /// This frontend may hand it to another one, which would otherwise not see it.
    bool may_hand_over = false;

    /// Identifies the relay, or else the interface, by which it came.
    std::uint64_t origin() const {
        if (peek.relay != 0) return peek.relay;
        return hash64(as_bytes(datagram.arrival.interface), HashSeed::Worker);
    }
};

}  // namespace leasehold
