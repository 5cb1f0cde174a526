#include "control/configuration/named_programs.h"

#include <algorithm>
#include <array>

#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

struct FixedUse {
    std::string_view map, library, keyword;
    bool is_program = false;
    std::array<std::string_view, 3> fixed_with = {};
};

/// legal_log gives the name of its file to the programs that run when it rotates.
constexpr FixedUse kFixedUses[] = {
    {"event-subscribers", "", "program", true, {"arguments"}},
    {"event-subscribers", "", "secret-file", false, {"url", "proxy"}},
    {"packet-hook", "", "program", true, {"arguments"}},
    {"packet-hook", "", "socket", true},
    {"parameters", "run_script", "name", true},
    {"parameters", "legal_log", "prerotate", true, {"path", "base-name"}},
    {"parameters", "legal_log", "postrotate", true, {"path", "base-name"}},
    {"parameters", "legal_log", "password-file", false, {"type", "host", "port"}},
};

const FixedUse* fixed_use_row(const MapPlace& place, std::string_view keyword) {
    const auto* const row = std::ranges::find_if(kFixedUses, [&](const FixedUse& one) {
        return one.keyword == keyword && one.map == place.keyword && one.library == place.library;
    });
    return row == std::end(kFixedUses) ? nullptr : row;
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

bool names_program(const MapPlace& place, std::string_view keyword) {
    const FixedUse* row = fixed_use_row(place, keyword);
    return row != nullptr && row->is_program;
}

std::optional<std::string> fixed_use_of(const ConfigNode& map, const MapPlace& place,
                                        std::string_view keyword) {
    const FixedUse* row = fixed_use_row(place, keyword);
    if (row == nullptr) return std::nullopt;
    std::string text;
    for (const std::string_view part : {place.section, place.keyword, keyword}) {
        text.append(part).append("/");
    }
    const ConfigNode absent;
    append_fixed_value(*map.find(keyword), text);
    for (const std::string_view other : row->fixed_with) {
        text += "/";
        append_fixed_value(!other.empty() && map.has(other) ? *map.find(other) : absent, text);
    }
    return text;
}

}  // namespace leasehold
