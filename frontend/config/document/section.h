#pragma once
// A map of the tree as the readers see it: values by keyword, nullopt when the keyword is absent or
// its value has the wrong type (config_check has said so then). A view: the tree must outlive it.
// Each knows whether it stands in Dhcp4 or in Dhcp6, so that one reader does for both.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "codec/family.h"
#include "config/document/problems.h"
#include "config/document/tree.h"

namespace leasehold {

/// What both families have, each with its number: "subnet" is subnet4 or subnet6.
std::string numbered(std::string_view name, Family family);

class Section {
  public:
    Section(const ConfigNode& node, std::string path, ConfigProblems& problems,
            Family family = Family::V4)
        : node_(&node), path_(std::move(path)), problems_(&problems), family_(family) {}

    /// Where it stands; beside Dhcp4 and Dhcp6 it means nothing.
    Family family() const { return family_; }
    bool has(std::string_view key) const { return node_->find(key) != nullptr; }
    std::optional<std::uint32_t> integer(std::string_view key) const;
    std::optional<double> real(std::string_view key) const;
    std::optional<bool> boolean(std::string_view key) const;
    std::optional<std::string> text(std::string_view key) const;
    std::optional<Section> map(std::string_view key) const;
    /// The maps of a list.
    std::vector<Section> list(std::string_view key) const;

    struct Item {
        std::string text;
        Origin origin;
        std::string path;
    };
    /// The texts of a list.
    std::vector<Item> texts(std::string_view key) const;

    /// At the value of `key`, or at this map if it has none.
    void error(std::string_view key, const std::string& message,
               const std::string& other_place = "") const;
    void note(std::string_view key, const std::string& message) const;
    Origin origin(std::string_view key) const;
    Origin origin() const { return node_->origin; }
    const std::string& path() const { return path_; }
    std::string path(std::string_view key) const;
    ConfigProblems& problems() const { return *problems_; }
    const ConfigNode& node() const { return *node_; }

  private:
    const ConfigNode* node_;
    std::string path_;
    ConfigProblems* problems_;
    Family family_;
};

}  // namespace leasehold
