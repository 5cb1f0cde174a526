#pragma once
// The responder's use of RADIUS and packet-hook. A message that needs a verdict leaves its batch,
// and is dispatched again with the verdict, so no worker waits. server/hooks/ and server/radius/
// have the other side.

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "cluster/election.h"
#include "domain/v4/hook4.h"
#include "domain/v6/hook6.h"
#include "server/packets/batch_context.h"
#include "server/packets/timed_election.h"

namespace leasehold {

/// One message that needs a verdict.
struct Consultation {
    const Datagram* datagram = nullptr;
    const Request* request = nullptr;
    const Subnet* subnet = nullptr;  ///< subnet_of_link()

    // consult() sets these.
    std::shared_ptr<const Verdict> verdict = nullptr;  ///< nullptr: the message leaves its batch
    std::string question = {};  ///< for traces: its fields, or its attributes
};

/// RADIUS or the hook, for one family. Thread-safe.
class HookAccess {
  public:
    virtual ~HookAccess() = default;
    /// Gives each message its verdict if that is known now, and otherwise keeps a copy of its
    /// datagram until the answer has come or failed. It never blocks.
    virtual void consult(std::span<Consultation> batch, MonotonicTime now) = 0;
};

/// True for a renewal whose stashed option 82 has not been read yet. Without that option, RADIUS or
/// the hook might not know the client, and its classes are not final.
inline bool awaits_stash(const Request4& request) { return request.recalls_from != nullptr; }
inline bool awaits_stash(const Request6&) { return false; }

/// Gets the verdicts for the exchanges that need one, and removes those that must wait. Call it
/// once their reservations are known, and again after a lease has supplied option 82.
template <class Rules>
void consult_hook(Exchanges<Rules>& open, const ClusterView& cluster, BatchContext& context);

/// For a batch whose leases cannot be read: its renewals stop waiting for their stashed option 82,
/// and get their verdicts without it.
template <class Rules>
void consult_hook_in_outage(Exchanges<Rules>& open, const ClusterView& cluster,
                            BatchContext& context) {
    if constexpr (Rules::kFamily == Family::V4) {
        bool any = false;
        for (Exchange<Rules>& exchange : open) {
            if (!exchange.request.config->renewals_in_outage) return;
            any = std::exchange(exchange.request.recalls_from, nullptr) != nullptr || any;
        }
        if (any) consult_hook(open, cluster, context);
    }
}

/// True if RADIUS or the hook must still be asked about the message.
template <class Request>
bool awaits_verdict(const Request& request) {
    return needs_verdict(request, Authority::Radius) || needs_verdict(request, Authority::Hook);
}

/// Like left_to_other(), but the election must not depend on the verdict. Only the frontend
/// that has asked knows it, so that frontend answers.
template <class Request>
std::optional<std::string> elected_other(Request& request, MonotonicTime received,
                                         const ClusterView& cluster, SharedPoolView& view) {
    if (request.verdict != nullptr) return std::nullopt;
    if (request.subnet != nullptr || !request.config->may_ask_for_verdicts()) {
        return left_to_other(request, received, cluster, view);
    }
    request.subnet = subnet_of_link(request);
    auto answerer = left_to_other(request, received, cluster, view);
    request.subnet = nullptr;
    return answerer;
}

}  // namespace leasehold
