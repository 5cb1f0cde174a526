#include "config/document/tree_json.h"

#include "config/document/value.h"

namespace leasehold {

ConfigNode tree_of(const nlohmann::json& json, Origin origin) {
    if (json.is_null()) return {NodeKind::Null, origin};
    if (json.is_string()) return {NodeKind::Quoted, origin, json.get<std::string>()};
    if (!json.is_structured()) return {NodeKind::Plain, origin, json.dump()};
    ConfigNode node{json.is_object() ? NodeKind::Map : NodeKind::List, origin};
    node.children.reserve(json.size());
    for (auto entry = json.begin(); entry != json.end(); ++entry) {
        node.children.push_back(tree_of(*entry, origin));
        if (json.is_object()) node.keys.push_back(entry.key());
    }
    node.key_origins.assign(node.keys.size(), origin);
    return node;
}

nlohmann::json json_of(const ConfigNode& node) {
    nlohmann::json json;
    switch (node.kind) {
        case NodeKind::Null:
            break;
        case NodeKind::Quoted:
            json = node.text;
            break;
        case NodeKind::Plain:
            if (const auto whole = integer_of(node); whole && *whole >= 0) {
                json = static_cast<std::uint64_t>(*whole);
            } else {
                json = nlohmann::json::parse(node.text);
            }
            break;
        case NodeKind::List:
            json = nlohmann::json::array();
            for (const ConfigNode& item : node.children) json.push_back(json_of(item));
            break;
        case NodeKind::Map:
            json = nlohmann::json::object();
            for (std::size_t i = 0; i < node.keys.size(); ++i) {
                json.emplace(node.keys[i], json_of(node.children[i]));
            }
            break;
    }
    return json;
}

}  // namespace leasehold
