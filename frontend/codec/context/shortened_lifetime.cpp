#include "codec/context/shortened_lifetime.h"

#include <algorithm>
#include <utility>

#include "codec/context/context_map.h"

namespace leasehold {
namespace {

constexpr const char* kShortenedKey = "shortened";

/// A null `value` removes the entry.
std::string with_context_entry(const std::string& context, const char* key, nlohmann::json value) {
    nlohmann::json map = context.empty() ? nlohmann::json::object() : shallow_map_in(context);
    if (map.is_null()) return context;
    map.erase(key);
    if (!value.is_null()) map[key] = std::move(value);
    return map.empty() ? std::string() : map.dump();
}

}  // namespace

std::optional<ShortenedLifetime> shortened_lifetime_in(const std::string& context) {
    if (!context.contains(kShortenedKey)) return std::nullopt;
    nlohmann::json map = shallow_map_in(context);
    if (!map.contains(kShortenedKey) || !map[kShortenedKey].is_object()) return std::nullopt;
    const nlohmann::json& lifetime = map[kShortenedKey]["lifetime"];
    const nlohmann::json& transaction = map[kShortenedKey]["transaction"];
    if (!lifetime.is_number_unsigned() || !transaction.is_number_unsigned()) return std::nullopt;
    return ShortenedLifetime{lifetime.get<std::uint32_t>(), transaction.get<std::uint32_t>()};
}

std::string with_shortened_lifetime(const std::string& context,
                                    const std::optional<ShortenedLifetime>& shortened) {
    if (!shortened) return with_context_entry(context, kShortenedKey, nullptr);
    return with_context_entry(
        context, kShortenedKey,
        {{"lifetime", shortened->lifetime}, {"transaction", shortened->transaction}});
}

std::optional<std::int64_t> promised_end_in(const std::string& context) {
    // The caller turns it into microseconds, which must not overflow.
    constexpr std::uint64_t kEndMax = std::uint64_t{1} << 40U;
    if (!context.contains(kPromisedEndKey)) return std::nullopt;
    nlohmann::json map = shallow_map_in(context);
    const nlohmann::json& end = map[kPromisedEndKey];
    if (!end.is_number_unsigned()) return std::nullopt;
    return static_cast<std::int64_t>(std::min(end.get<std::uint64_t>(), kEndMax));
}

std::string with_promised_end(const std::string& context, std::optional<std::int64_t> end) {
    return with_context_entry(context, kPromisedEndKey,
                              end ? nlohmann::json(*end) : nlohmann::json());
}

}  // namespace leasehold
