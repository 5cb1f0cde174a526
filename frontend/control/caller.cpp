#include "control/caller.h"

#include <algorithm>

#include "config/document/secrets.h"
#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

bool may_name_secret(std::string_view key) {
    constexpr std::string_view kWords[] = {"password", "secret"};
    return names_secret(key) || (!is_any_keyword(key) && !nearest_word(kWords, key).empty());
}

void hide(Json& json, bool (*is_secret)(std::string_view key)) {
    for (const auto& [key, value] : json.items()) {
        if (value.is_structured()) {
            hide(value, is_secret);
        } else if (json.is_object() && is_secret(key)) {
            value = kHiddenSecret;
        }
    }
}

}  // namespace

Json without_secrets(Json json) {
    if (json.is_structured()) hide(json, names_secret);
    return json;
}

Json without_likely_secrets(Json json) {
    if (json.is_structured()) hide(json, may_name_secret);
    return json;
}

bool has_hidden_secrets(const Json& json) {
    return std::ranges::any_of(json.items(), [&](const auto& item) {
        if (item.value().is_structured()) return has_hidden_secrets(item.value());
        return json.is_object() && names_secret(item.key()) && item.value() == kHiddenSecret;
    });
}

}  // namespace leasehold
