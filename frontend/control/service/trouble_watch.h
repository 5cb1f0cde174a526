#pragma once
// Follows a frontend's troubles over time. Not thread-safe, and has no clock.

#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/time.h"
#include "base/trouble.h"

namespace leasehold {

/// Tells when a trouble begins and when it ends, for the log.
class TroubleWatch {
  public:
    /// A shorter trouble, such as the wait for the first session, is not reported.
    static constexpr Duration kNoticed = seconds(2);

    struct News {
        std::vector<Trouble> begun, ended;
    };
    /// The numbers in a text may change while its trouble lasts, so a trouble is recognised by its
    /// part and the words before the first number.
    News look(std::span<const Trouble> troubles, MonotonicTime now);

  private:
    struct Known {
        Trouble trouble;
        MonotonicTime since;
        bool is_reported = false;
    };
    std::map<std::pair<TroublePart, std::string>, Known> known_;
};

/// Tells whether a symptom, such as dropped messages, keeps occurring. A burst does not count.
class SymptomWatch {
  public:
    /// A symptom counts once it has gone on for kLasting, and ends with a pause of over kPause.
    static constexpr Duration kLasting = seconds(5), kPause = seconds(3);
    /// Two occurrences could be a single burst, seen before and after a stall of the caller.
    static constexpr int kOccurrencesMin = 3;

    /// Call it about once a second, and say whether the symptom has occurred since the last call.
    /// A longer gap adds only a second to a pause, because a starved host delays the caller too.
    bool persists(bool has_occurred, MonotonicTime now);

  private:
    int occurrences_ = 0;  ///< up to kOccurrencesMin
    MonotonicTime first_, last_, called_;
    Duration pause_;  ///< the time since last_, without the gaps
};

}  // namespace leasehold
