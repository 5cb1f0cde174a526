#pragma once
// Holds the election for a message with the time that its client has really waited. Thread-safe.

#include <optional>
#include <string>

#include "cluster/election.h"
#include "server/database/shared_pool_view.h"

namespace leasehold {

/// Like answered_by_other(). It may be called more than once for a message.
inline std::optional<std::string> left_to_other(const Request& request, MonotonicTime received,
                                                const ClusterView& cluster, SharedPoolView& view) {
    auto answerer = answered_by_other(request, cluster);
    if (!answerer) {
        view.with_repeats([&](RepeatTimer& timer) { timer.forget(request); });
        return std::nullopt;
    }
    const Duration measured =
        view.with_repeats([&](RepeatTimer& timer) { return timer.note(request, received); });
    if (measured > Duration{}) answerer = answered_by_other(request, cluster, measured);
    return answerer;
}

}  // namespace leasehold
