#pragma once
// The verdicts of RADIUS or packet-hook that may be cached, by the subject of their questions. A
// verdict stays after its time, so that it can replace an answer that fails. A full cache removes
// the least recently used. Not thread-safe.

#include <cstddef>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "base/time.h"
#include "domain/hooks/verdict.h"

namespace leasehold {

class VerdictCache {
  public:
    VerdictCache() = default;
    // A copy's index would point into the original.
    VerdictCache(VerdictCache&&) = default;
    VerdictCache& operator=(VerdictCache&&) = default;

    /// The subject's verdict if it is valid beyond `time`, or nullptr.
    std::shared_ptr<const Verdict> find(std::string_view subject, MonotonicTime time);
    /// The subject must have no entry.
    void add(std::string_view subject, std::shared_ptr<const Verdict> verdict, MonotonicTime until);
    void erase(std::string_view subject);
    /// Removes entries until they take at most this many bytes.
    void shrink_to(std::size_t size_max);

    std::size_t count() const { return entries_.size(); }

  private:
    struct Entry {
        std::string subject;
        std::shared_ptr<const Verdict> verdict;
        MonotonicTime until;
        std::size_t size = 0;
    };

    std::list<Entry> entries_;  ///< the most recently used first
    /// Clients choose the keys, and could make those of a hash table collide.
    std::map<std::string_view, std::list<Entry>::iterator> index_;
    std::size_t size_ = 0;
};

}  // namespace leasehold
