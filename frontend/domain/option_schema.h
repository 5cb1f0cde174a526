#pragma once
// The options that a configuration can speak of: the standard ones (codec/option_defs) and its own
// option-defs, of a client class over the global ones. A value; the global one is kept for the
// option-data of hosts databases.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "codec/option_defs.h"

namespace leasehold {

/// An option-def, with the texts that OptionDef only points at.
struct CustomOption {
    std::string space;
    std::uint16_t code = 0;
    std::string name;
    OptionType type = OptionType::Binary;
    bool array = false;
    std::string encapsulates;
    std::vector<OptionType> fields;

    /// Points into this.
    OptionDef def() const { return {code, name, type, array, encapsulates, fields}; }
    bool operator==(const CustomOption&) const = default;
};

class OptionSchema {
  public:
    OptionSchema() = default;
    /// `outer` is of the same family.
    explicit OptionSchema(std::vector<CustomOption> ours, const OptionSchema* outer = nullptr,
                          Family family = Family::V4);

    Family family() const { return family_; }

    /// What the configuration defines counts before the standard. What is found points into this
    /// schema, or an outer one.
    std::optional<OptionDef> find(std::string_view space, std::uint16_t code) const;
    std::optional<OptionDef> find(std::string_view space, std::string_view name) const;
    /// Only what the configuration defines.
    std::optional<OptionDef> find_defined(std::string_view space, std::uint16_t code) const;
    /// The names of a space, for whoever misspelt one.
    std::vector<std::string_view> names_of(std::string_view space) const;
    const std::vector<CustomOption>& ours() const { return ours_; }
    bool operator==(const OptionSchema&) const = default;

  private:
    template <class Key>
    std::optional<OptionDef> find_own(std::string_view space, Key key) const;

    Family family_ = Family::V4;
    std::vector<CustomOption> ours_;
    std::vector<std::size_t> by_code_, by_name_;  ///< places in `ours_`, sorted by space and that
    const OptionSchema* outer_ = nullptr;
};

}  // namespace leasehold
