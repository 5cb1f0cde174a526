#pragma once
// A lease whose client was told a shorter lifetime than its row has says so in its user_context:
// {"shortened": {"lifetime": 600, "transaction": 4711}}. A lease that a command has shortened has
// {"promised-end": 1800000000}, in seconds since 1970. Pure functions.

#include <cstdint>
#include <optional>
#include <string>

namespace leasehold {

struct ShortenedLifetime {
    std::uint32_t lifetime = 0;     ///< in seconds, as the reply had it
    std::uint32_t transaction = 0;  ///< of the message that got this reply
    bool operator==(const ShortenedLifetime&) const = default;
};

std::optional<ShortenedLifetime> shortened_lifetime_in(const std::string& context);

/// `context` with this entry, or without one. A context that is no JSON map is returned as it is.
std::string with_shortened_lifetime(const std::string& context,
                                    const std::optional<ShortenedLifetime>& shortened);

inline constexpr const char* kPromisedEndKey = "promised-end";

std::optional<std::int64_t> promised_end_in(const std::string& context);
/// Like with_shortened_lifetime().
std::string with_promised_end(const std::string& context, std::optional<std::int64_t> end);

}  // namespace leasehold
