#pragma once
// Answers a batch of messages in the five steps of docs/design.md: decode, look up, decide, commit,
// send. Everything that differs between DHCPv4 and DHCPv6 is a member of `Rules`. A responder
// belongs to one worker's thread.

#include <memory>
#include <span>

#include "server/packets/batch_context.h"
#include "server/packets/extensions.h"
#include "server/packets/rules4.h"
#include "server/packets/rules6.h"
#include "server/runtime/shared_value.h"

namespace leasehold {

template <class Rules>
class ResponderBy {
  public:
    /// `hosts` is nullptr if there are no hosts databases. `wait_for_ping` is called only where the
    /// configuration asks for pings.
    ResponderBy(LeaseStore& store, const ConfigHolder& config, SharedPoolView& view,
                const ClusterHolder& cluster, Observer& observer, Clock clock,
                HostStore* hosts = nullptr, WaitForPing wait_for_ping = {},
                Authorities authorities = {});

    /// Answers at most kBatchMax datagrams, and drops a client's second message about its leases.
    /// Replies that write nothing go to `send` right after the decision, the others once their
    /// lease is durable. Returns an error if the store failed; the messages that needed it are
    /// dropped.
    Result<void> respond(std::span<const Datagram> batch, const Send& send);
    /// True if every message of the last batch found its pools exhausted.
    bool all_pools_exhausted() const { return context_.replies.all_pools_exhausted(); }

  private:
    using Open = Exchanges<Rules>;

    // Step 1
    Open decode(std::span<const Datagram> batch, const Config& config, const ClusterView& cluster);
    /// Decides the renewals that need no look-up (extensions.h), and moves them to `guessed`.
    Result<void> guess_renewals(Open& open, Open& guessed);
    // Step 2
    /// Moves exchanges that need a count of their client's leases to `uncounted`, and takes them
    /// back when `open` is empty.
    Result<void> look_up(Open& open, Open& uncounted, const ClusterView& cluster);
    Result<void> read_leases(Open& open, const ClusterView& cluster);
    // Step 3
    void decide_without_store(Open& open, const ClusterView& cluster);
    void decide(Open& open);
    void choose_next_step(Exchange<Rules>& exchange);
    // Step 4
    Result<void> commit(Open& open);
    void after_commit(Exchange<Rules>& exchange, const Outcome& outcome);
    /// Returns false if the guess was wrong, so that the exchange goes back to step 2.
    bool after_extension(Exchange<Rules>& exchange, const Outcome& outcome);
    void after_conflict(Exchange<Rules>& exchange, const Outcome& outcome);
    /// Sends exchanges that found no address back to step 2 if a search finds one, or ends them.
    Result<void> retry_full_pools(Open& open);
    // Step 5
    void queue_reply(Exchange<Rules>& exchange) {
        exchange.explain_lost_races();
        context_.replies.add(exchange, context_.now);
    }

    const ConfigHolder& config_;
    const ClusterHolder& cluster_;
    BatchContext context_;
    ExtensionBackoff extension_backoff_;
};

using Responder = ResponderBy<Rules4>;
using Responder6 = ResponderBy<Rules6>;

}  // namespace leasehold
