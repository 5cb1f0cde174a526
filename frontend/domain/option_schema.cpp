#include "domain/option_schema.h"

#include <algorithm>
#include <numeric>
#include <type_traits>
#include <utility>

namespace leasehold {

namespace {

/// Gives the space of the option at a place, and its code or name, as `Key` says.
template <class Key>
auto schema_key(const std::vector<CustomOption>& options) {
    return [&options](std::size_t place) -> std::pair<std::string_view, Key> {
        if constexpr (std::is_same_v<Key, std::uint16_t>) {
            return {options[place].space, options[place].code};
        } else {
            return {options[place].space, options[place].name};
        }
    };
}

}  // namespace

OptionSchema::OptionSchema(std::vector<CustomOption> ours, const OptionSchema* outer, Family family)
    : family_(family), ours_(std::move(ours)), by_code_(ours_.size()), outer_(outer) {
    std::iota(by_code_.begin(), by_code_.end(), std::size_t{0});
    by_name_ = by_code_;
    std::ranges::stable_sort(by_code_, {}, schema_key<std::uint16_t>(ours_));
    std::ranges::stable_sort(by_name_, {}, schema_key<std::string_view>(ours_));
}

template <class Key>
std::optional<OptionDef> OptionSchema::find_own(std::string_view space, Key key) const {
    const auto& index = std::is_same_v<Key, std::uint16_t> ? by_code_ : by_name_;
    const auto key_at = schema_key<Key>(ours_);
    const std::pair wanted(space, key);
    const auto found = std::ranges::lower_bound(index, wanted, {}, key_at);
    if (found != index.end() && key_at(*found) == wanted) return ours_[*found].def();
    return outer_ == nullptr ? std::nullopt : outer_->find_own(space, key);
}

std::optional<OptionDef> OptionSchema::find_defined(std::string_view space,
                                                    std::uint16_t code) const {
    return find_own(space, code);
}

std::optional<OptionDef> OptionSchema::find(std::string_view space, std::uint16_t code) const {
    if (auto own = find_own(space, code)) return own;
    const OptionDef* standard = find_option(family_, space, code);
    return standard == nullptr ? std::nullopt : std::optional(*standard);
}

std::optional<OptionDef> OptionSchema::find(std::string_view space, std::string_view name) const {
    if (auto own = find_own(space, name)) return own;
    const OptionDef* standard = find_option(family_, space, name);
    return standard == nullptr ? std::nullopt : std::optional(*standard);
}

std::vector<std::string_view> OptionSchema::names_of(std::string_view space) const {
    std::vector<std::string_view> names;
    for (const OptionSchema* schema = this; schema != nullptr; schema = schema->outer_) {
        for (const CustomOption& option : schema->ours_) {
            if (option.space == space) names.push_back(option.name);
        }
    }
    for (const OptionSpace& standard : option_spaces(family_)) {
        if (standard.name != space) continue;
        for (const OptionDef& def : standard.defs) names.push_back(def.name);
    }
    return names;
}

}  // namespace leasehold
