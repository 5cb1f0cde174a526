#include "config/objects/shared_globals.h"

#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

/// nullptr: the scope has no such keyword, or it stays in the file.
const Keyword* shared_keyword(Scope scope, std::string_view name) {
    const Keyword* row = find_keyword(scope, name);
    return row != nullptr && row->has(kFromDatabase) ? row : nullptr;
}

}  // namespace

bool has_shared_globals(Family family, std::string_view map) {
    const Keyword* row = shared_keyword(family == Family::V4 ? Scope::Dhcp4 : Scope::Dhcp6, map);
    return row != nullptr && row->inside != Scope::Free;
}

bool is_shared_global(Family family, std::string_view name) {
    const std::size_t dot = name.find('.');
    const Keyword* row =
        shared_keyword(family == Family::V4 ? Scope::Dhcp4 : Scope::Dhcp6, name.substr(0, dot));
    if (row == nullptr) return false;
    if (dot == std::string_view::npos) return row->inside == Scope::Free;
    return row->inside != Scope::Free &&
           shared_keyword(row->inside, name.substr(dot + 1)) != nullptr;
}

}  // namespace leasehold
