#pragma once
// Waiting for servers and threads on a machine that may be very busy. Tests wait for events; a time
// limit only keeps a failing test from hanging.

#include <poll.h>

#include <chrono>

namespace leasehold::test {

/// Far longer than anything takes in a test that passes.
inline constexpr std::chrono::seconds kHangLimit(60);

/// Checks the condition every few milliseconds. False: it did not hold within kHangLimit.
template <class Condition>
bool eventually(Condition condition) {
    const auto give_up = std::chrono::steady_clock::now() + kHangLimit;
    while (!condition()) {
        if (std::chrono::steady_clock::now() > give_up) return false;
        poll(nullptr, 0, 5);
    }
    return true;
}

/// For a test that waits until a deadline has passed, but also needs some work done before it. A
/// short deadline keeps the test quick, and a busy machine may miss it; so `attempt` is repeated
/// with three times the deadline until it returns true. False: it did not within kHangLimit.
template <class Attempt>
bool with_growing_deadline(std::chrono::milliseconds shortest, Attempt attempt) {
    for (auto deadline = shortest; deadline <= kHangLimit; deadline *= 3) {
        if (attempt(deadline)) return true;
    }
    return false;
}

}  // namespace leasehold::test
