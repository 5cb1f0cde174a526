#include "server/reload.h"

#include <algorithm>

#include "base/check.h"
#include "base/text.h"
#include "config/document/tree_json.h"
#include "config/keywords/keywords.h"
#include "config/written.h"
#include "control/effective_document.h"
#include "domain/settings/process_settings.h"
#include "server/control/control_keys.h"
#include "server/file_guard.h"
#include "server/folders.h"

namespace leasehold {

namespace {

std::unexpected<Error> refused(const std::vector<std::string>& errors, const Log& log) {
    for (const std::string& error : errors) {
        log.error(LogTopic::Server, "DHCP4_CONFIG_LOAD_FAIL", error);
    }
    return fail(join(errors, "; "));
}

/// A reload may change the password, which ServerWatch passes on.
DatabaseConfig without_password(DatabaseConfig database) {
    database.password.clear();
    database.password_file.clear();
    return database;
}

std::vector<DatabaseConfig> without_passwords(std::vector<DatabaseConfig> databases) {
    std::ranges::transform(databases, databases.begin(), without_password);
    return databases;
}

/// The setting at a path such as "cluster/port", from the section that has it, or else its default.
Json written_value(const Configs& configs, std::string_view path, const Keyword& row) {
    for (const Family family : configs.families()) {
        const ConfigNode* node = configs.written ? configs.written->section(family).node : nullptr;
        for (const std::string_view key : split(path, '/')) {
            if (node != nullptr) node = node->find(key);
        }
        if (node != nullptr) return json_of(*node);
    }
    return default_of(row, configs.main_family());
}

std::string needs_start(const std::string& keyword) {
    std::string text = keyword + " has changed, which is read only at start: restart this frontend";
    if (!keyword.ends_with("/lease-database")) return text;
    return text +
           ". Without a writable data folder, a restart loses the leases that it could restore "
           "after a failover (docs/operate/failures.md)";
}

/// The sender of a command finds an error by its path, not by a line.
std::vector<std::string> errors_by_path(const LoadedConfig& loaded) {
    std::vector<std::string> errors;
    for (const ConfigProblem& error : loaded.errors) {
        // The sender needs the line of an error in dhcp-ddns/config-file, which it did not send.
        const bool shows_line =
            error.line > 0 && (error.path.empty() || error.path.starts_with("DhcpDdns"));
        errors.push_back(shows_line
                             ? error.text()
                             : error.path + (error.path.empty() ? "" : ": ") + error.message);
    }
    return errors;
}

/// Checks that the running frontend can switch to the loaded configuration. `where`, such as
/// "kea.conf: ", is put before the errors that have no line.
Result<Configs> fit(const LoadedConfig& loaded, std::vector<std::string> errors,
                    const std::string& where, const Configs& running, const std::string& given_name,
                    const Log& log) {
    const Configs wanted = loaded.configs;
    if (wanted.empty()) return refused(errors, log);
    std::vector<std::string> fixed = needs_restart(running, wanted);
    if (name_of_node(given_name, *wanted.process) != name_of_node(given_name, *running.process)) {
        fixed.push_back("this-server-name");
    }
    for (const std::string& keyword : fixed) {
        errors.push_back(where + needs_start(keyword));
    }
    if (!fixed.empty()) return refused(errors, log);
    if (const auto made = make_folders(*wanted.process); !made) {
        return refused({where + made.error().message}, log);
    }
    tell_notes(loaded, log);
    return wanted;
}

}  // namespace

std::vector<std::string> needs_restart(const Configs& running, const Configs& wanted) {
    std::vector<std::string> keywords;
    const auto section_of = [](Family family) -> std::string {
        return family == Family::V4 ? "Dhcp4" : "Dhcp6";
    };
    for (const Family family : {Family::V4, Family::V6}) {
        const bool was = running.of(family) != nullptr, is = wanted.of(family) != nullptr;
        if (was != is) {
            keywords.push_back(section_of(family));
        } else if (is &&
                   running.of(family)->follows_database != wanted.of(family)->follows_database) {
            keywords.push_back(section_of(family) + "/config-control");
        }
    }
    if (!keywords.empty()) return keywords;
    const ProcessSettings &before = *running.process, &after = *wanted.process;
    // These keywords depend on others, so their effective values are compared.
    auto flagged = keyword_paths(kNeedsRestart);
    const auto compare = [&](const auto& was, const auto& is, const char* keyword,
                             const char* other_spelling = "") {
        check(flagged.erase(keyword) == 1, "a compared keyword has kNeedsRestart");
        flagged.erase(other_spelling);
        if (was != is) keywords.push_back(section_of(wanted.main_family()) + "/" + keyword);
    };
    compare(without_password(before.lease_database), without_password(after.lease_database),
            "lease-database");
    // With use-lease-database, one change would otherwise be named twice.
    const bool counts = before.config_control && after.config_control && keywords.empty();
    const auto database_of = [&](const ProcessSettings& process) {
        return counts ? without_password(process.config_control->database) : DatabaseConfig{};
    };
    compare(database_of(before), database_of(after), "config-control/config-databases",
            "config-control/use-lease-database");
    compare(without_passwords(before.hosts_databases), without_passwords(after.hosts_databases),
            "hosts-databases", "hosts-database");
    compare(before.lease_history.enabled, after.lease_history.enabled, "lease-history/enabled");
    compare(before.cluster.address, after.cluster.address, "cluster/address");
    compare(before.workers, after.workers, "multi-threading/thread-pool-size");
    compare(before.lane_size, after.lane_size, "multi-threading/packet-queue-size");
    for (const auto& [path, row] : flagged) {
        if (written_value(running, path, *row) != written_value(wanted, path, *row))
            keywords.push_back(section_of(wanted.main_family()) + "/" + path);
    }
    return keywords;
}

Result<Configs> read_again(const ConfigSource& source, const Configs& running,
                           const std::string& given_name, const Log& log,
                           const LoadedConfig* file) {
    log.info(LogTopic::Server, "DHCP4_DYNAMIC_RECONFIGURATION", "reads " + source.file + " again");
    const LoadedConfig loaded = file != nullptr ? *file : load(source);
    std::vector<std::string> errors;
    for (const ConfigProblem& error : loaded.errors) errors.push_back(error.text());
    return fit(loaded, std::move(errors), source.file + ": ", running, given_name, log);
}

Result<std::string> test_sent_tree(ConfigTree tree, const ConfigSource& source,
                                   const Configs& running) {
    const LoadedConfig loaded = load_tree(std::move(tree), source, running);
    std::vector<std::string> errors = errors_by_path(loaded);
    const Configs wanted = loaded.configs;
    for (const Family family : wanted.families()) {
        const auto chosen = interfaces_of(*wanted.of(family));
        if (!chosen) errors.push_back(chosen.error().message);
    }
    if (!errors.empty()) return fail(join(errors, "; "));
    if (const auto keys = check_control_keys(*wanted.process); !keys) {
        return std::unexpected(keys.error());
    }
    std::vector<std::string> fixed = needs_restart(running, wanted);
    std::ranges::transform(fixed, fixed.begin(), needs_start);
    if (const auto free = check_files_to_write(wanted, running, source.file); !free) {
        fixed.push_back(free.error().message);
    }
    return join(fixed, "; ");
}

Result<Configs> read_sent_tree(ConfigTree tree, const ConfigSource& source, const Configs& running,
                               const std::string& given_name, const Log& log) {
    log.info(LogTopic::Server, "DHCP4_DYNAMIC_RECONFIGURATION",
             "takes a configuration from a command; " + source.file + " stays as it is");
    const LoadedConfig loaded = load_tree(std::move(tree), source, running);
    if (const auto free = check_files_to_write(loaded.configs, running, source.file); !free) {
        return refused({free.error().message}, log);
    }
    return fit(loaded, errors_by_path(loaded), "", running, given_name, log);
}

void log_reload_failed(const ConfigSource& source, const Log& log) {
    log.error(LogTopic::Server, "DHCP4_DYNAMIC_RECONFIGURATION_FAIL",
              source.file + " is not used; the configuration stays as it was");
}

}  // namespace leasehold
