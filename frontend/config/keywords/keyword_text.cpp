#include "config/keywords/keyword_text.h"

#include <algorithm>

namespace leasehold {
namespace {

/// True if the keyword may appear in this scope, at any depth.
bool is_below(const Keyword& keyword, Scope scope) {
    if (keyword.scopes.contain(scope)) return true;
    return std::ranges::any_of(keywords(), [&](const Keyword& row) {
        return row.scopes.contain(scope) &&
               std::ranges::any_of(scopes_inside(row),
                                   [&](Scope inside) { return is_below(keyword, inside); });
    });
}

/// True of maps such as `pools`, which have a row for each family.
bool has_twin(const Keyword& keyword) {
    return std::ranges::any_of(keywords(), [&](const Keyword& row) {
        return row.name == keyword.name && row.type == keyword.type && row.inside != keyword.inside;
    });
}

}  // namespace

std::vector<Scope> scopes_inside(const Keyword& keyword) {
    if (keyword.scopes == Scope::Hook && keyword.name == "parameters") {
        return {Scope::HaParameters, Scope::HookParameters, Scope::EventLibrary,
                Scope::GssParameters, Scope::RadiusParameters};
    }
    if (keyword.inside == Scope::Free) return {};
    return {keyword.inside};
}

std::vector<std::string_view> places_of(const Keyword& keyword) {
    if (keyword.scopes == Scopes::all()) return {"any map"};
    if (keyword.scopes == Scope::File) return {"the top level"};
    const auto has_it = [&](Scope scope) { return keyword.scopes.contain(scope); };
    std::vector<std::string_view> places;
    for (const Keyword& row : keywords()) {
        if (std::ranges::any_of(scopes_inside(row), has_it) &&
            std::ranges::count(places, row.name) == 0) {
            places.push_back(row.name);
        }
    }
    return places;
}

std::string default_text(const Keyword& keyword) {
    const std::string in4(keyword.standard.of(Family::V4)), in6(keyword.standard.of(Family::V6));
    return in4 == in6 ? in4 : in4 + " in Dhcp4, " + in6 + " in Dhcp6";
}

std::string description_of(const Keyword& keyword) {
    const std::string reason(keyword.says);
    if (keyword.status == KeywordStatus::NoEffect) return "Has no effect: " + reason + ".";
    if (keyword.status == KeywordStatus::NotYet) return "Not supported: " + reason + ".";
    std::string text(keyword.meaning);
    const bool in4 = is_below(keyword, Scope::Dhcp4), in6 = is_below(keyword, Scope::Dhcp6);
    if (in4 != in6 && !has_twin(keyword)) text += in4 ? " Only in Dhcp4." : " Only in Dhcp6.";
    if (keyword.has(kNeedsRestart)) text += " A change needs a restart.";
    return text;
}

}  // namespace leasehold
