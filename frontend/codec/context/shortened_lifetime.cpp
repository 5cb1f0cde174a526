#include "codec/context/shortened_lifetime.h"

#include "codec/context/context_map.h"

namespace leasehold {
namespace {

constexpr const char* kShortenedKey = "shortened";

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
    nlohmann::json map = context.empty() ? nlohmann::json::object() : shallow_map_in(context);
    if (map.is_null()) return context;
    map.erase(kShortenedKey);
    if (shortened) {
        map[kShortenedKey] = {{"lifetime", shortened->lifetime},
                              {"transaction", shortened->transaction}};
    }
    return map.empty() ? std::string() : map.dump();
}

}  // namespace leasehold
