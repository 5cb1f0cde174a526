// keyword-list and settings-get, from which an editor builds its forms.

#include "base/text.h"
#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "config/keywords/keywords.h"
#include "config/objects/shared_globals.h"
#include "config/written.h"
#include "control/command.h"

namespace leasehold {

namespace {

/// Empty for a keyword that holds maps.
std::string_view field_type(ValueType type) {
    using enum ValueType;
    constexpr std::pair<ValueType, std::string_view> kTypes[] = {
        {Integer, "integer"}, {Real, "real"}, {Boolean, "boolean"},
        {Text, "text"},       {Word, "word"}, {TextList, "text-list"}};
    for (const auto& [known, word] : kTypes) {
        if (known == type) return word;
    }
    return "";
}

bool is_form_field(const Keyword& keyword, Scope scope) {
    return keyword.scopes.contain(scope) && keyword.status == KeywordStatus::Built &&
           !field_type(keyword.type).empty();
}

Json keyword_json(const Keyword& keyword, std::string_view name, Family family) {
    Json json{{"name", name}, {"type", field_type(keyword.type)}, {"help", keyword.meaning}};
    if (!keyword.words.empty()) json["words"] = split(keyword.words, '|');
    if (keyword.type == ValueType::Integer)
        json.update({{"min", keyword.min}, {"max", integer_max(keyword)}});
    if (const auto usual = keyword.standard.of(family); !usual.empty()) json["default"] = usual;
    return json;
}

/// The globals that a revision can hold, by their names there.
std::map<std::string, const Keyword*> shared_global_fields(Family family) {
    const Scope top = family == Family::V4 ? Scope::Dhcp4 : Scope::Dhcp6;
    std::map<std::string, const Keyword*> fields;
    for (const Keyword& outer : keywords()) {
        const std::string name(outer.name);
        if (is_form_field(outer, top)) fields[name] = &outer;
        if (!outer.scopes.contain(top) || outer.type != ValueType::Map) continue;
        for (const Keyword& inner : keywords()) {
            if (is_form_field(inner, outer.inside))
                fields[name + "." + std::string(inner.name)] = &inner;
        }
    }
    std::erase_if(fields,
                  [&](const auto& field) { return !is_shared_global(family, field.first); });
    return fields;
}

CommandAnswer keyword_list(const CommandContext& context) {
    const Family family = context.asked.configs.main_family();
    const bool v4 = family == Family::V4;
    const std::pair<const char*, Scope> scopes[] = {
        {"shared-network", v4 ? Scope::SharedNetwork4 : Scope::SharedNetwork6},
        {"subnet", v4 ? Scope::Subnet4 : Scope::Subnet6},
        {"client-class", v4 ? Scope::ClientClass4 : Scope::ClientClass6}};
    Json json;
    for (const auto& [name, keyword] : shared_global_fields(family))
        json["global"].push_back(keyword_json(*keyword, name, family));
    for (const auto& [list, scope] : scopes) {
        for (const Keyword& keyword : keywords()) {
            if (is_form_field(keyword, scope))
                json[list].push_back(keyword_json(keyword, keyword.name, family));
        }
    }
    return {CommandResult::Done, "", std::move(json)};
}

Json written_networks(const WrittenSection& section, const Config& config) {
    Json all = Json::array();
    for (const ConfigNode& node : section.node->items("shared-networks")) {
        Json network{{"subnets", Json::array()}};
        for (std::size_t i = 0; i < node.keys.size(); ++i) {
            if (node.keys[i] != numbered("subnet", config.family))
                network[node.keys[i]] = json_of(node.children[i]);
        }
        for (const std::uint32_t id : section.network_subnets.at(all.size())) {
            if (const Subnet* subnet = config.subnet(id))
                network["subnets"].push_back({{"id", id}, {"subnet", subnet->text()}});
        }
        all.push_back(std::move(network));
    }
    return all;
}

/// Like pool-get, it adds no defaults, so an editor changes nothing by accident.
CommandAnswer settings_get(const CommandContext& context) {
    const Family family = context.asked.configs.main_family();
    const WrittenSection& section = context.served.written->section(family);
    Json json{{"global", Json::object()},
              {"shared-networks", written_networks(section, *context.served.of(family))}};
    for (const auto& [name, keyword] : shared_global_fields(family)) {
        const ConfigNode* node = section.node;
        for (const std::string_view key : split(name, '.')) {
            if (node != nullptr) node = node->find(key);
        }
        if (node != nullptr) json["global"][name] = json_of(*node);
    }
    for (const char* list : {"client-classes", "option-def"}) {
        json[list] = Json::array();
        for (const ConfigNode& item : section.node->items(list))
            json[list].push_back(json_of(item));
    }
    return {CommandResult::Done, "", std::move(json)};
}

constexpr CommandRow kSettingsCommands[] = {
    {"keyword-list", "lists the keywords that a form can offer, with types and help texts",
     keyword_list, CommandFamily::ByService, Role::ReadOnly, RunsOn::CommandThread, takes("")},
    {"settings-get", "shows the global settings, classes and shared networks as they were written",
     settings_get, CommandFamily::ByService, Role::ReadOnly, RunsOn::CommandThread, takes("")},
};

}  // namespace

std::span<const CommandRow> settings_command_rows() { return kSettingsCommands; }

}  // namespace leasehold
