#pragma once
// Tracks the clients of partners that do not answer (Kea's unacked clients). The threads that
// dispatch packets record them, and the gossip thread reads the counts. Thread-safe, and bounded
// against a flood of invented clients.

#include <map>
#include <mutex>
#include <string>

#include "cluster/relationship.h"

namespace leasehold {

inline constexpr std::size_t kUnansweredMax = 10'000;  ///< clients for each partner

class UnansweredClients {
  public:
    void note(const Unanswered& unanswered);
    UnansweredCounts counts() const;
    /// Call when the partner is back.
    void forget(const std::string& partner);

  private:
    struct Clients {
        std::map<std::uint64_t, bool> waits;
        UnansweredCount count;
    };

    mutable std::mutex mutex_;
    std::map<std::string, Clients> partners_;
};

}  // namespace leasehold
