#pragma once
// How many frontends answered each broadcast: one in the calm, more or none for a while when
// frontends believe different things.

#include <map>
#include <optional>
#include <set>
#include <string>

#include "counts.h"
#include "language.h"

namespace leasehold::sim {

class AnswerBook {
  public:
    explicit AnswerBook(Counts& counts) : counts_(counts) {}

    /// A client says something to all. Closes what it said before. `strictly`: several answers
    /// break a promise, and none too if `always_one`.
    void asked(unsigned client, const Saying& saying, bool strictly, bool always_one);
    /// The message reaches a frontend, which may answer a client that it hears repeat itself.
    void delivered(const Saying& saying, unsigned frontend);
    void answered(unsigned client, const Answer& answer, unsigned frontend);
    /// What of a promise was broken, first.
    const std::optional<std::string>& verdict() const { return verdict_; }

  private:
    struct Broadcast {
        std::uint32_t transaction = 0;
        bool wants_offers = false, strictly = false, always_one = false;
        std::set<unsigned> answered_by;
        HardwareAddress hwaddr{};
    };
    /// What a frontend's RepeatTimer has counted of a client, at most.
    struct Repeats {
        unsigned searches = 0;
        std::map<std::uint32_t, unsigned> by_transaction;
    };
    void close(unsigned client, const Broadcast& broadcast);

    Counts& counts_;
    std::map<unsigned, Broadcast> open_;
    std::map<std::pair<HardwareAddress, unsigned>, Repeats> repeats_;  ///< by client and frontend
    std::optional<std::string> verdict_;
};

}  // namespace leasehold::sim
