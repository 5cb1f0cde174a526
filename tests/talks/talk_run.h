#pragma once
// Plays a talk against real Responders over a real store.

#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include "store/lease_store.h"
#include "talk.h"

namespace leasehold::talks {

/// A database for talks, emptied before each.
struct Backend {
    std::string name;
    /// A store over the database, one per frontend.
    std::function<std::shared_ptr<LeaseStore>()> open;
    std::function<void()> clear;
    /// Lets time pass: as the rows see it, so many seconds are gone.
    std::function<void(std::uint32_t seconds)> pass;
    /// Measures how long the steps take.
    std::function<std::chrono::steady_clock::time_point()> clock = std::chrono::steady_clock::now;
};

struct Played {
    std::string problem;  ///< with file and line; empty if the talk went as written
    /// The problem of a first try that was too slow to count; empty if there was only one try.
    std::string problem_when_stalled;
};

/// Messages go to the frontends in turn, or to the one that `to=` names.
Played play(const Talk& talk, const Backend& backend, unsigned frontends);

}  // namespace leasehold::talks
