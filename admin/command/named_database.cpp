#include "admin/command/named_database.h"

#include <algorithm>
#include <format>
#include <tuple>

#include "config/database_url.h"
#include "config/document/tree_json.h"
#include "domain/settings/process_settings.h"

namespace leasehold {

bool is_url(std::string_view word) { return word.contains("://") || word.starts_with("sqlite:"); }

Result<std::vector<DatabaseConfig>> databases_in_url(std::string_view url,
                                                     const LoadContext& context) {
    const auto settings = database_of_url(url);
    if (!settings) return std::unexpected(settings.error());
    nlohmann::json root;
    root["Dhcp4"]["lease-database"] = json_of(*settings);
    const LoadedConfig loaded = compile_config({tree_of(root), Origins("the URL")}, context);
    if (!loaded.errors.empty()) return fail(loaded.errors.front().text());
    return std::vector{loaded.configs.process->lease_database};
}

Result<std::vector<DatabaseConfig>> databases_in_file(const std::string& file,
                                                      std::string_view command,
                                                      const LoadContext& context) {
    const std::string path = file.empty() ? kFrontendFile : file;
    const LoadedConfig loaded = load_config(path, context);
    if (!loaded.errors.empty()) {
        return fail(std::format(
            "missing backend, and the frontend's file does not tell the database: {}. Run this as "
            "a user who may read that file, name another with --config, or give a URL such as "
            "postgresql://USER@HOST/NAME or sqlite:FILE",
            loaded.errors.front().text()));
    }
    const ProcessSettings& process = *loaded.configs.process;
    std::vector<DatabaseConfig> all;
    const auto add = [&](const DatabaseConfig& database) {
        const auto is_same = [&](const DatabaseConfig& other) {
            return std::tie(other.type, other.host, other.port, other.name) ==
                   std::tie(database.type, database.host, database.port, database.name);
        };
        if (!database.readonly && std::ranges::none_of(all, is_same)) all.push_back(database);
    };
    if (process.config_control && command.starts_with("config ")) {
        add(process.config_control->database);
    }
    add(process.lease_database);
    if (process.config_control) add(process.config_control->database);
    for (const DatabaseConfig& database : process.hosts_databases) add(database);
    if (all.empty() || all.front().type == DatabaseType::Memory) {
        return fail(path +
                    " keeps its leases in memory, where no command reaches them: name a "
                    "database");
    }
    return all;
}

}  // namespace leasehold
