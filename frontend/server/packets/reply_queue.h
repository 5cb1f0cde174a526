#pragma once
// Collects the replies of a batch until the responder sends them. Every reply passes through add(),
// which enforces promise P2. One worker's thread uses it.

#include <functional>
#include <span>
#include <vector>

#include "base/check.h"
#include "server/packets/exchange.h"
#include "server/packets/observer.h"

namespace leasehold {

/// Sends the datagrams in order.
using Send = std::function<void(std::span<const Outgoing>)>;

class ReplyQueue {
  public:
    explicit ReplyQueue(Observer& observer) : observer_(observer) {}

    void start_batch(std::size_t exchanges) { all_pools_exhausted_ = exchanges > 0; }
    /// Ends the exchange, reports its decision, and queues its reply if it has one.
    template <class Rules>
    void add(Exchange<Rules>& exchange, MonotonicTime now) {
        // Promise P2: whatever must be written is durable before the client hears of it.
        check(exchange.durable || exchange.writes.empty(), "an answer waits for its writes");
        exchange.next = NextStep::None;
        for (const Grant& grant : exchange.grants) {
            if (grant.event.kind != EventKind::PoolExhausted) all_pools_exhausted_ = false;
            observer_.decided(exchange.request, grant.event);
        }
        observer_.ended(exchange.request, *exchange.datagram, exchange.grants, exchange.writes);
        if (!exchange.reply) return;
        queued_.push_back(Rules::outgoing(*exchange.reply));
        if (const auto& from = exchange.datagram->handover)
            queued_.back().connection = from->connection;
        observer_.sent(exchange.request, *exchange.reply, now - exchange.datagram->received);
    }
    /// Records that an exchange left the batch without add(): it waits, or a database failed it.
    void note_undecided() { all_pools_exhausted_ = false; }
    /// Sends the replies together. A system call for each would cost more than building the reply.
    void flush(const Send& send) {
        if (queued_.empty()) return;
        send(queued_);
        queued_.clear();
    }
    /// True if every exchange of the batch ended because its pools were exhausted.
    bool all_pools_exhausted() const { return all_pools_exhausted_; }

  private:
    Observer& observer_;
    std::vector<Outgoing> queued_;
    bool all_pools_exhausted_ = false;
};

}  // namespace leasehold
