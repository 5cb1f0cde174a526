#pragma once
// Connects Helpers and Callers with the rest of the frontend.

#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "cluster/election.h"
#include "server/queues/queued.h"
#include "server/runtime/shared_value.h"

namespace leasehold {

/// A frontend takes its work back from a helper that has been silent for so long.
inline constexpr Duration kHelperSilenceMax = seconds(1);

/// The functions must be thread-safe.
struct SharingContext {
    std::optional<Endpoint> endpoint;  ///< of gossip; nullopt: there is no cluster
    const ClusterHolder& cluster;
    const SharedValue<std::vector<Bytes>>& keys;
    /// True if this frontend answers all its families.
    std::function<bool()> can_help;
    std::function<void(std::vector<Queued>)> enqueue;
    /// Sends replies of one family by this frontend's sockets.
    std::function<void(std::span<const Outgoing>)> send;
};

}  // namespace leasehold
