#include "control/configuration/named_programs.h"

#include <algorithm>

#include "base/text.h"
#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

bool is_place_of(const Keyword& row, const MapPlace& place) {
    if (!row.use.library.empty()) return place.keyword == "parameters";
    return std::ranges::any_of(keywords(), [&](const Keyword& map) {
        return map.name == place.keyword && row.scopes.contain(map.inside);
    });
}

/// Each text has its length before it, so that no two values look alike.
void append_fixed_value(const ConfigNode& value, std::string& text) {
    text += std::to_string(value.text.size()) + ":" + value.text;
    for (const ConfigNode& item : value.children) append_fixed_value(item, text);
}

}  // namespace

MapPlace place_within(const ConfigNode& map, const MapPlace& place, std::string_view keyword) {
    MapPlace inner{place.section.empty() ? keyword : place.section, keyword, place.library};
    if (place.keyword == "hooks-libraries") {
        const HookLibrary* library = find_hook_library(map.text_at("library"));
        inner.library = library == nullptr ? "" : library->name;
    }
    return inner;
}

const Keyword* file_keyword(const MapPlace& place, std::string_view keyword) {
    static const std::vector<Keyword> kFileRows = keywords_with(kNamesFile);
    const Keyword* found = nullptr;
    for (const Keyword& row : kFileRows) {
        if (row.name != keyword) continue;
        const bool of_library = row.use.library == place.library;
        if (row.is_fixed()) {
            if (of_library && is_place_of(row, place)) return &row;
        } else if (of_library || row.use.library.empty()) {
            if (!row.has(kOpensDatabase) || is_place_of(row, place)) found = &row;
        }
    }
    return found;
}

std::optional<std::string> fixed_use_of(const ConfigNode& map, const MapPlace& place,
                                        std::string_view keyword) {
    const Keyword* row = file_keyword(place, keyword);
    if (row == nullptr || !row->is_fixed()) return std::nullopt;
    std::string text;
    for (const std::string_view part : {place.section, place.keyword, keyword}) {
        text.append(part).append("/");
    }
    const ConfigNode absent;
    append_fixed_value(*map.find(keyword), text);
    for (const std::string_view other : split(row->use.fixed_with, '|')) {
        text += "/";
        append_fixed_value(!other.empty() && map.has(other) ? *map.find(other) : absent, text);
    }
    return text;
}

}  // namespace leasehold
