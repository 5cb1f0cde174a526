#pragma once
// The settings under packet-hook: the program that is asked about messages, and what happens when
// it fails. RADIUS access has the same rules for failures.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/time.h"
#include "domain/option_set.h"

namespace leasehold {

/// Who can be asked about a message, in the order in which they are.
enum class Authority : std::uint8_t { Radius, Hook };

struct FailureRules {
    static constexpr std::size_t kMebibyte = std::size_t{1} << 20;

    bool drops = true;  ///< on-failure
    /// For this long after its end, a cached verdict still replaces an answer that fails.
    Duration stale_time = seconds(3600);
    std::size_t cache_size = 32 * kMebibyte;  ///< in bytes
    bool operator==(const FailureRules&) const = default;
};

struct HookSettings {
    /// `program`, followed by its `arguments`. Either this or `socket` is empty.
    std::vector<std::string> command = {};
    std::string socket = {};
    ClassNames classes = {};  ///< client-classes: the hook is asked only about their members
    Duration timeout = seconds(1);
    FailureRules failures = {};

    /// The path of the program or socket, for messages.
    const std::string& path() const { return command.empty() ? socket : command.front(); }
    /// True if a running program or an open connection also serves the other settings.
    bool has_same_program(const HookSettings& other) const {
        return command == other.command && socket == other.socket;
    }
    bool operator==(const HookSettings&) const = default;
};

}  // namespace leasehold
