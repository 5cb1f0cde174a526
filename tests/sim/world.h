#pragma once
// One run: clients, frontends, a network and a database on one timeline, from one seed. Faults
// happen for the first part; then they stop, and every client must be bound within 60 virtual
// seconds.

#include <cstdint>
#include <optional>
#include <string>

#include "counts.h"
#include "samples.h"
#include "scenario.h"

namespace leasehold::sim {

/// A safety of the configuration database that `--break` removes.
enum class RevisionBreak : std::uint8_t {
    None,
    Check,  ///< writers do not load a change before they write it
    Race,   ///< a writer that loses a race is told that it has won
    Read,   ///< a follower that skips revisions misses their changes
};

struct RunOptions {
    /// The claim's condition is removed: the oracle must find out.
    bool break_claim = false;
    /// A new prefix ignores an expired lease in its way, even if its renewal has only stalled.
    bool break_revocation = false;
    /// Events are not written in the transactions of their leases.
    bool break_outbox = false;
    /// Frontends offer addresses without a ping.
    bool break_ping = false;
    /// Frontends ignore failovers.
    bool break_repair = false;
    /// Frontends take the first server that takes writes.
    bool break_refusal = false;
    RevisionBreak break_revisions = RevisionBreak::None;
    /// Prints every event to stdout.
    bool verbose = false;
};

struct RunResult {
    std::optional<std::string> broken;  ///< which promise, how, and when
    Counts counts;
    Samples samples;
    std::uint64_t history_hash =
        0;  ///< of every packet and commit in order: equal seeds, equal hash
};

RunResult run(const Scenario& scenario, std::uint64_t seed, const RunOptions& options);

}  // namespace leasehold::sim
