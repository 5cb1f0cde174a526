#include "config/document/section.h"

#include <algorithm>

#include "base/signs.h"
#include "config/document/value.h"

namespace leasehold {

std::string numbered(std::string_view name, Family family) {
    return std::string(name) + (family == Family::V4 ? '4' : '6');
}

std::optional<std::uint32_t> Section::integer(std::string_view key) const {
    const ConfigNode* node = node_->find(key);
    const auto number = node == nullptr ? std::nullopt : integer_of(*node);
    if (!number || *number < 0 || *number > 0xffffffff) return std::nullopt;
    return static_cast<std::uint32_t>(*number);
}

std::optional<double> Section::real(std::string_view key) const {
    const ConfigNode* node = node_->find(key);
    return node == nullptr ? std::nullopt : real_of(*node);
}

std::optional<bool> Section::boolean(std::string_view key) const {
    const ConfigNode* node = node_->find(key);
    return node == nullptr ? std::nullopt : boolean_of(*node);
}

std::optional<std::string> Section::text(std::string_view key) const {
    const ConfigNode* node = node_->find(key);
    if (node == nullptr || !is_text(*node, false)) return std::nullopt;
    return node->text;
}

std::optional<Section> Section::map(std::string_view key) const {
    const ConfigNode* node = node_->find(key);
    if (node == nullptr || node->kind != NodeKind::Map) return std::nullopt;
    return Section(*node, path(key), *problems_, family_);
}

std::vector<Section> Section::list(std::string_view key) const {
    std::vector<Section> sections;
    const ConfigNode* node = node_->find(key);
    if (node == nullptr || node->kind != NodeKind::List) return sections;
    for (std::size_t i = 0; i < node->children.size(); ++i) {
        if (node->children[i].kind != NodeKind::Map) continue;
        sections.emplace_back(node->children[i], path(key) + "[" + std::to_string(i) + "]",
                              *problems_, family_);
    }
    return sections;
}

std::vector<Section::Item> Section::texts(std::string_view key) const {
    std::vector<Item> items;
    const ConfigNode* node = node_->find(key);
    if (node == nullptr || node->kind != NodeKind::List) return items;
    for (std::size_t i = 0; i < node->children.size(); ++i) {
        const ConfigNode& child = node->children[i];
        if (!is_text(child, false)) continue;
        items.push_back({child.text, child.origin, path(key) + "[" + std::to_string(i) + "]"});
    }
    return items;
}

void Section::error(std::string_view key, const std::string& message,
                    const std::string& other_place) const {
    // Of a value one error is enough: what has the wrong type often breaks a rule besides.
    const ConfigNode* value = node_->find(key);
    const bool scalar =
        value != nullptr && value->kind != NodeKind::Map && value->kind != NodeKind::List;
    if (scalar && problems_->has_error_at(origin(key), path(key))) return;
    const std::string sign = scalar ? odd_sign(value->text) : "";
    problems_->error(origin(key), has(key) ? path(key) : path_,
                     sign.empty() ? message : message + " (it has " + sign + ")", other_place);
}

void Section::note(std::string_view key, const std::string& message) const {
    problems_->note(origin(key), has(key) ? path(key) : path_, message);
}

Origin Section::origin(std::string_view key) const {
    const auto found = std::ranges::find(node_->keys, key);
    if (found == node_->keys.end()) return node_->origin;
    const auto index = static_cast<std::size_t>(found - node_->keys.begin());
    const ConfigNode& value = node_->children[index];
    // In YAML a map or list begins on the line after its keyword.
    const bool block = value.kind == NodeKind::Map || value.kind == NodeKind::List;
    return block ? node_->key_origins[index] : value.origin;
}

std::string Section::path(std::string_view key) const {
    return path_.empty() ? std::string(key) : path_ + "/" + std::string(key);
}

}  // namespace leasehold
