#include "admin/import/whole_config.h"

#include <cstdlib>
#include <filesystem>

#include "admin/command/command.h"
#include "admin/import/import_command.h"
#include "base/text.h"
#include "config/objects/check_change.h"
#include "config/objects/overridden.h"
#include "config/objects/tags_in_use.h"
#include "domain/settings/process_settings.h"
#include "store/revisions/history.h"
#include "store/revisions/sql_config_store.h"

namespace leasehold {
namespace {

LoadContext admin_load_context() {
    LoadContext context;
    context.read_file = [](const std::string& path) -> Result<std::string> {
        std::error_code unknown;
        if (std::filesystem::is_directory(path, unknown)) return fail(path + " is a folder");
        return read_whole_file(path);
    };
    context.environment = [](const std::string& name) {
        const char* value = std::getenv(name.c_str());
        return value == nullptr ? std::nullopt : std::optional<std::string>(value);
    };
    return context;
}

}  // namespace

Result<Configs> load_whole_config(const AdminOptions& options, std::ostream& out) {
    const std::string& path = options.config_file;
    const LoadedConfig file = load_config(path, admin_load_context());
    if (!file.errors.empty()) return fail(file.errors.front().text());
    const ProcessSettings& process = *file.configs.process;
    if (!options.has_database && (process.config_control || !process.hosts_databases.empty())) {
        return fail(path + " has " +
                    (process.config_control ? "config-control" : "hosts-databases") +
                    ": name that database, as in: rehearse pgsql -h HOST -n NAME");
    }
    if (!process.config_control) return file.configs;
    const std::string& name = process.config_control->database.name;
    if (name != process.lease_database.name && name != options.database.name) {
        return fail(path + " takes its objects from the database " + name +
                    ": give the output of `config export --merged` for that one as --config");
    }
    const auto state = make_config_store(options.database).and_then([](const auto& store) {
        return read_state(*store, nullptr);
    });
    if (!state) return std::unexpected(state.error());
    const ConfigObjects stored = objects_for((*state)->objects, tags_in_use(file.configs));
    out << "Using revision " << (*state)->revision.number << " of the configuration database.\n";
    if (const auto keys = overridden_objects(file.configs.written->tree(), stored); !keys.empty()) {
        out << "Not rehearsed, because the database overrides the file: "
            << counted(keys.size(), "setting") << ", such as " << printable(keys.front().text())
            << ". To rehearse a change, edit the output of `config export --merged`.\n";
    }
    auto tree = merge(file.configs.written->tree(), stored);
    if (!tree) return std::unexpected(plain_error(tree.error()));
    const LoadedConfig merged = compile_config(std::move(*tree), admin_load_context());
    if (!merged.errors.empty()) return fail(text_of_merged(merged.errors.front()));
    return merged.configs;
}

}  // namespace leasehold
