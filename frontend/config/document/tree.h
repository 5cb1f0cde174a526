#pragma once
// A configuration as a tree of plain nodes, each with its origin. The readers of JSON and YAML
// build it, commands edit it, and config/load.h compiles it.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "config/document/problems.h"
#include "config/document/text.h"

namespace leasehold {

enum class NodeKind : std::uint8_t {
    Null,    ///< no value, ~ or null
    Plain,   ///< 4000, true, eth0
    Quoted,  ///< "4000": always a text
    Map,
    List
};

/// How deeply lists and maps may be nested.
constexpr std::size_t kTreeDepthMax = 64;

struct ConfigNode {
    NodeKind kind = NodeKind::Null;
    Origin origin = 0;
    std::string text = {};  ///< the value of a scalar
    /// The items of a list, or the values of a map.
    std::vector<ConfigNode> children = {};
    /// The keys of a map and their origins, parallel to `children`.
    std::vector<std::string> keys = {};
    std::vector<Origin> key_origins = {};
    /// Of a value in a map that was read from a text: where its key begins, from 1. Otherwise 0.
    int key_column = 0;

    bool empty() const { return text.empty() && children.empty(); }
    /// nullptr: this is no map, or it lacks the key. A repeated key is an error; the first is used.
    const ConfigNode* find(std::string_view key) const;
    ConfigNode* find(std::string_view key);
    bool has(std::string_view key) const { return find(key) != nullptr; }
    /// The text of the scalar under this key; empty if there is none.
    std::string_view text_at(std::string_view key) const;
    /// The items of the list under this key; empty if there is no such list.
    std::span<const ConfigNode> items(std::string_view key) const;
    std::span<ConfigNode> items(std::string_view key);

    // These edit a map. They invalidate pointers to its values.
    /// Adds or replaces an entry, and returns its value.
    ConfigNode& set(std::string_view key, ConfigNode value);
    void erase(std::string_view key);
};

/// A tree with the table that explains its origins.
struct ConfigTree {
    ConfigNode root;
    Origins origins;
    /// For a tree from a command: limits the files that its dhcp-ddns/config-file includes or
    /// names, which only the loader gets to see. Empty: there is no limit.
    FileCheck may_read = {};
};

/// nullopt: the text is malformed, and `problems` has the error.
std::optional<ConfigNode> read_tree(const SourceText& source, ConfigProblems& problems);

/// Reads Kea's JSON, whose comments are already blanked. Reports only the first error. As in Kea, a
/// trailing comma is only a note.
std::optional<ConfigNode> read_json(std::string_view text, ConfigProblems& problems);
/// Reads one YAML document, with aliases and merge keys.
std::optional<ConfigNode> read_yaml(const std::string& text, ConfigProblems& problems);

/// Reports the repeated keys of a map.
void check_keys(const ConfigNode& map, ConfigProblems& problems);

}  // namespace leasehold
