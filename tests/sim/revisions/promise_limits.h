#pragma once
// Decides whether a change of the configuration explains what the oracle would otherwise report.
// Each such case is counted. Those named "limit: …" are real exceptions to a promise, and the
// simulator's README lists them.

#include <functional>
#include <map>
#include <set>
#include <tuple>

#include "client.h"
#include "revisions/plan_history.h"

namespace leasehold::sim {

/// The batch that a reply belongs to.
struct ReplySource {
    std::uint64_t revision = 0;  ///< that its frontend served when the batch began
    DatabaseTime began_at;
    bool has_own_tag = false;
};

class PromiseLimits {
  public:
    using Tell = std::function<void(const std::string&)>;

    PromiseLimits(const PlanHistory& history, Counts& counts, Tell tell)
        : history_(history), counts_(counts), tell_(std::move(tell)) {}

    /// Call it for each reply, before the oracle sees the reply.
    void replying(const ReplySource& source, bool relayed);
    /// A write has taken a live lease from its client.
    void lease_ended(const Lease& before);

    /// P3: may the current reply withhold this live lease from its client?
    bool allows_refusal(const Lease& row);
    /// P4: the argument lists all pairs of live leases of one client and kind, after every write.
    /// Returns one of a pair that no revision explains, or nullptr.
    const Lease* unexplained_twin(const std::vector<std::pair<const Lease*, const Lease*>>& twins);
    /// P1 and P3: has a revision ended this lease early, without the client hearing of it?
    /// `is_taken`: another client has its address by now.
    bool explains_loss(const Client& client, const Leased& lease, bool is_taken);

  private:
    struct EarlyEnd {
        DatabaseTime promised;  ///< the end before the write
        bool is_counted = false, is_counted_as_taken = false;
    };
    using Twins = std::tuple<Bytes, Ip, Ip>;

    bool explains_twins(const Lease& one, const Lease& other);
    void note(const std::string& what, ByteView hwaddr, const Prefix& space);

    const PlanHistory& history_;
    Counts& counts_;
    const Tell tell_;
    ReplySource source_;
    bool relayed_ = false;
    std::set<Twins> twins_;  ///< explained when they arose, and still live
    std::map<std::tuple<Bytes, Ip, std::uint8_t>, EarlyEnd> early_ends_;
};

}  // namespace leasehold::sim
