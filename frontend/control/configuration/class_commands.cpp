// Commands that show the client classes: class-list and class-get.
#include <set>

#include "control/arguments.h"
#include "control/command.h"
#include "control/effective_document.h"

namespace leasehold {
namespace {

/// A class name that both families use is listed once.
Json classes_of(const Configs& configs) {
    Json all = Json::array();
    std::set<std::string> names;
    for (const Family family : configs.families()) {
        for (Json& one : effective_classes(configs, family)) {
            if (names.insert(one.value("name", "")).second) all.push_back(std::move(one));
        }
    }
    return all;
}

CommandAnswer class_list(const CommandContext& context) {
    const Asked& asked = context.asked;
    Json names = Json::array();
    for (const Json& one : classes_of(asked.configs)) names.push_back({{"name", one["name"]}});
    const std::size_t count = names.size();
    return {count == 0 ? CommandResult::Empty : CommandResult::Done,
            std::to_string(count) + (count == 1 ? " class found" : " classes found"),
            {{"client-classes", std::move(names)}}};
}

CommandAnswer class_get(const CommandContext& context) {
    const Json& given = context.arguments;
    const Asked& asked = context.asked;
    Arguments arguments(given);
    const std::string name = arguments.text("name");
    if (arguments.wrong()) return *arguments.wrong();
    for (const Json& one : classes_of(asked.configs)) {
        if (one["name"] != name) continue;
        return {CommandResult::Done,
                "Class '" + name + "' definition returned",
                {{"client-classes", Json::array({one})}}};
    }
    return {CommandResult::Empty, "Class '" + name + "' not found", nullptr};
}

constexpr CommandRow kClassCommands[] = {
    {"class-list", "lists the client classes", class_list, CommandFamily::ByService},
    {"class-get", "shows a client class, by its `name`", class_get, CommandFamily::ByService,
     Role::ReadOnly, RunsOn::CommandThread, takes("name")},
};

}  // namespace

std::span<const CommandRow> class_command_rows() { return kClassCommands; }

}  // namespace leasehold
