#include "server/startup.h"

#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <future>
#include <iostream>
#include <system_error>
#include <thread>
#include <variant>

#include "base/text.h"
#include "config/document/text.h"
#include "config/document/tree.h"
#include "control/configuration/named_programs.h"
#include "domain/settings/process_settings.h"
#include "server/control/control_keys.h"
#include "server/database/reconnecting_store.h"
#include "server/file_guard.h"
#include "server/file_review.h"
#include "server/folders.h"
#include "server/host_facts.h"
#include "server/runtime/clock.h"
#include "server/runtime/config_file.h"
#include "server/runtime/family_names.h"
#include "server/session_count.h"
#include "server/sockets/socket_address.h"
#include "threads/descriptor.h"

namespace leasehold {

namespace {

/// How often a tentative address is polled. Duplicate address detection takes a second or two.
constexpr Duration kSettleLook = milliseconds(100);
constexpr unsigned kSettleLooksMax = 100;

std::string host_name() {
    std::array<char, 256> host{};
    gethostname(host.data(), host.size() - 1);
    return host.data();
}

std::string current_folder() {
    std::error_code gone;
    return std::filesystem::current_path(gone).string();
}

/// The loader's environment, with the real PWD and HOSTNAME, and with --name as LEASEHOLD_NAME.
Environment environment_of(const ConfigSource& source) {
    return [given = source.name](const std::string& name) -> std::optional<std::string> {
        if (name == "LEASEHOLD_NAME" && !given.empty()) return given;
        if (name == "PWD") return current_folder();
        return name == "HOSTNAME" ? host_name() : environment(name);
    };
}

/// Applies ConfigSource::beside_dhcp4. The seeds move too, since their kea-dhcp6 does the same.
LoadedConfig placed(LoadedConfig loaded, const ConfigSource& source) {
    if (!source.beside_dhcp4 || loaded.configs.empty()) return loaded;
    ProcessSettings process = *loaded.configs.process;
    process.server_name = name_of_node("", process) + "-v6";
    if (process.cluster.port != 0) ++process.cluster.port;
    for (ClusterSeed& seed : process.cluster.seeds) ++seed.port;
    loaded.configs.process = std::make_shared<const ProcessSettings>(std::move(process));
    return loaded;
}

}  // namespace

std::optional<std::string> environment(const std::string& name) {
    const char* value = std::getenv(name.c_str());
    return value == nullptr ? std::nullopt : std::optional<std::string>(value);
}

LoadedConfig load(const ConfigSource& source) {
    const LoadContext context{read_file, environment_of(source), source.others, host_facts()};
    LoadedConfig loaded = placed(source.built_in ? compile_config(*source.built_in, context)
                                                 : load_config(source.file, context),
                                 source);
    if (loaded.configs.empty()) return loaded;
    auto fit = check_own_files(loaded.configs, source.file);
    if (fit) fit = check_control_keys(*loaded.configs.process);
    if (!fit) return {{}, {{source.file, 0, "", fit.error().message}}};
    return loaded;
}

LoadedConfig load_tree(ConfigTree tree, const ConfigSource& source, const Configs& running) {
    const LoadContext context{reader_for_command(running), environment_of(source), source.others,
                              facts_for_command(host_facts(), running)};
    const bool is_from_command = tree.may_read != nullptr;
    LoadedConfig loaded = placed(compile_config(std::move(tree), context), source);
    // AllowedFiles sees only the tree, but the library may also be in the file of dhcp-ddns.
    if (is_from_command && !loaded.configs.empty() && has_new_gss_peers(loaded.configs, running)) {
        return {{}, {{source.file, 0, "", std::string(kKerberosByCommand)}}};
    }
    return loaded;
}

CompileTree compiler_for(const ConfigSource& source, const Configs& running) {
    // Keep only the process settings, so that a reload frees the rest.
    return [source, settings = Configs{nullptr, nullptr, running.process}](ConfigTree tree) {
        if (const auto safe = check_files_to_read(tree.root, settings); !safe) {
            return LoadedConfig{{}, {{source.file, 0, "", safe.error().message}}};
        }
        return load_tree(std::move(tree), source, settings);
    };
}

LoadedConfig load_and_report(const ConfigSource& source) {
    LoadedConfig loaded = load(source);
    for (const ConfigProblem& error : loaded.errors) std::cerr << error.text() << "\n";
    return loaded;
}

Result<std::vector<Interface>> interfaces_of(const Config& config) {
    return read_interfaces(config.family).and_then([&](const std::vector<Interface>& all) {
        return choose_interfaces(all, config.interfaces.choices);
    });
}

namespace {

/// Chooses gossip addresses for DHCPv6 alone. It prefers the served interfaces' IPv4 addresses,
/// then their global IPv6 ones, then gossip_interfaces(). Other frontends cannot use a link-local
/// address.
Result<std::vector<Interface>> gossip_interfaces6(std::vector<Interface> served) {
    std::vector<InterfaceChoice> names;
    for (Interface& one : served) {
        std::erase_if(one.addresses, is_link_local);
        names.push_back({one.name, std::nullopt});
    }
    return read_interfaces(Family::V4).transform([&](const std::vector<Interface>& all) {
        auto found = choose_interfaces(all, names).value_or(std::vector<Interface>{});
        if (!ips_of(found).empty()) return found;
        const bool settles = std::ranges::any_of(served, &Interface::settles);
        return !ips_of(served).empty() || settles ? served : gossip_interfaces(all);
    });
}

}  // namespace

Result<std::vector<Interface>> gossip_interfaces_of(const Configs& configs) {
    const Config& config = *configs.of(configs.main_family());
    auto served = interfaces_of(config);
    // Gossip keeps its first address. So a frontend that may have peers on other hosts does not
    // take another interface's while a chosen one is missing.
    const DatabaseType type = configs.process->lease_database.type;
    const bool is_on_one_host = type == DatabaseType::Sqlite || type == DatabaseType::Memory;
    const bool may_use_others = config.interfaces.choices.empty() ||
                                (is_on_one_host && starts_without_interfaces(config.interfaces));
    if (served && may_use_others && ips_of(*served).empty() &&
        std::ranges::none_of(*served, &Interface::settles))
        return read_interfaces().transform(gossip_interfaces);
    if (!served || config.family == Family::V4) return served;
    return gossip_interfaces6(std::move(*served));
}

ExitCode check_configuration(const ConfigSource& source, bool on_this_host) {
    const std::string& file = source.file;
    const LoadedConfig loaded = load_and_report(source);
    const Configs& configs = loaded.configs;
    if (configs.empty()) return ExitCode::Failed;
    const auto failed = [&](const std::string& why) {
        std::cerr << file << ": " << why << "\n";
        return ExitCode::Failed;
    };
    std::size_t subnets = 0;
    bool serves_anybody = false;
    for (const Family family : configs.families()) {
        const Config& config = *configs.of(family);
        subnets += config.subnets.size();
        serves_anybody = serves_anybody || !config.interfaces.choices.empty();
        if (!on_this_host) continue;
        if (const auto chosen = interfaces_of(config); !chosen) {
            return failed(chosen.error().message);
        }
    }
    const std::vector<std::string> missing = impossible_folders(*configs.process);
    if (!missing.empty()) return failed(missing.front());
    for (const ConfigProblem& note : loaded.notes) std::cout << note.text() << "\n";
    for (const std::string& finding : review_file(configs, on_this_host))
        std::cout << file << ": " << finding << "\n";
    const DatabaseType type = configs.process->lease_database.type;
    if (type == DatabaseType::Postgres || type == DatabaseType::MySql) {
        std::cout << file << ": on this host a frontend takes up to "
                  << sessions_at_lease_server(configs) << " sessions of the database server\n";
    }
    std::cout << file << ": no errors, " << counted(subnets, "subnet")
              << (serves_anybody ? "" : "; serves nobody: interfaces-config.interfaces is empty")
              << "\n";
    return ExitCode::Done;
}

std::string name_of_node(const std::string& given, const ProcessSettings& process) {
    // The loader has already chosen between LEASEHOLD_NAME and this-server-name.
    if (!given.empty()) return given;
    return process.server_name.empty() ? host_name() : process.server_name;
}

void tell_notes(const LoadedConfig& loaded, const Log& log) {
    for (const ConfigProblem& note : loaded.notes) {
        log.write(LogTopic::Server, note.is_warning ? LogSeverity::Warn : LogSeverity::Info,
                  "DHCP4_CONFIG_NOTE", note.text());
    }
}

void allow_many_descriptors() {
    rlimit limit{};
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
    limit.rlim_cur = limit.rlim_max;
    setrlimit(RLIMIT_NOFILE, &limit);
}

std::optional<std::string> lease_file_problem(const DatabaseConfig& database) {
    if (database.type != DatabaseType::Sqlite) return std::nullopt;
    const char* path = database.name.c_str();
    std::error_code ignored;
    int cause = 0;
    if (std::filesystem::is_regular_file(path, ignored)) {
        // Do not open the file: closing it would release the locks of this process's sessions.
        if (faccessat(AT_FDCWD, path, R_OK | W_OK, AT_EACCESS) != 0) cause = errno;
    } else {
        const Descriptor file(open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NONBLOCK, 0640));
        if (file.number() < 0) cause = errno;
    }
    // A full disk, a lock or a lack of descriptors may be temporary.
    constexpr std::array kLasting{EACCES, EPERM, EROFS,        ENOENT, ENOTDIR,
                                  EISDIR, ELOOP, ENAMETOOLONG, EINVAL, ENXIO};
    if (std::ranges::count(kLasting, cause) == 0) return std::nullopt;
    return "the file " + database.name + " cannot be opened (" +
           std::generic_category().message(cause) + "): name one that the user " +
           std::to_string(geteuid()) + " can make and write";
}

namespace {

/// Sleeps for `pause`. Returns false if a request to stop came meanwhile.
bool pause_for(Duration pause, const StopAsked& stop_asked) {
    const MonotonicTime end = monotonic_now() + pause;
    for (Duration rest = pause; rest > Duration{}; rest = end - monotonic_now()) {
        if (stop_asked(rest)) return false;
    }
    return true;
}

/// The addresses that sockets other than those of DHCP are bound to.
std::vector<Ip> other_bound_addresses(const Configs& configs) {
    std::vector<Ip> named;
    const ProcessSettings& process = *configs.process;
    if (process.cluster.address) named.push_back(*process.cluster.address);
    for (const ControlSocketConfig& one : process.control_sockets) named.push_back(one.address);
    for (const Family family : configs.families()) {
        const LeaseQueryConfig& queries = configs.of(family)->lease_query;
        if (queries.bulk) named.push_back(queries.address);
    }
    return named;
}

}  // namespace

bool wait_for_named_addresses(const Configs& configs,
                              const std::function<Result<std::vector<Interface>>(Family)>& read,
                              const StopAsked& stop_asked, const Log& log) {
    for (const Family family : configs.families()) {
        const InterfacesConfig& config = configs.of(family)->interfaces;
        for (std::uint32_t left = config.socket_retries_max; left > 0; --left) {
            const auto chosen = read(family).and_then([&](const std::vector<Interface>& all) {
                return choose_interfaces(all, config.choices);
            });
            if (chosen) break;
            log.warn(LogTopic::Server, "DHCPSRV_OPEN_SOCKET_FAIL",
                     chosen.error().message + "; next try in " +
                         std::to_string(config.socket_retry_wait_ms) + " ms");
            if (!pause_for(milliseconds(config.socket_retry_wait_ms), stop_asked)) return false;
        }
    }
    const std::vector<Ip> named = other_bound_addresses(configs);
    if (std::ranges::all_of(named, &Ip::is_v4)) return true;
    const auto checks_one = [&](const Interface& one) {
        return std::ranges::find_first_of(one.tentative, named) != one.tentative.end();
    };
    for (unsigned looks = 0; looks < kSettleLooksMax; ++looks) {
        const auto all = read(Family::V6);
        if (!all || std::ranges::none_of(*all, checks_one)) break;
        if (!pause_for(kSettleLook, stop_asked)) return false;
    }
    return true;
}

Result<std::optional<std::vector<Ip>>> wait_for_addresses(
    const std::function<Result<std::vector<Interface>>()>& look, const Configs& configs,
    const StopAsked& stop_asked, const Log& log) {
    const Config& config = *configs.of(configs.main_family());
    const Duration wait = milliseconds(config.interfaces.socket_retry_wait_ms);
    std::uint32_t left = config.interfaces.socket_retries_max;
    while (true) {
        const auto chosen = look();
        if (!chosen) return std::unexpected(chosen.error());
        std::vector<Ip> addresses = ips_of(*chosen);
        const bool settles = std::ranges::any_of(*chosen, &Interface::settles);
        if (!addresses.empty() || configs.process->cluster.address || (left == 0 && !settles)) {
            return addresses;
        }
        if (!settles) {
            --left;
            log.warn(LogTopic::Server, "DHCPSRV_OPEN_SOCKET_FAIL",
                     "no interface to serve has an " + std::string(name_of(config.family)) +
                         " address; next try in " + std::to_string(wait.us / 1000) + " ms");
        }
        if (!pause_for(settles ? kSettleLook : wait, stop_asked)) return std::nullopt;
    }
}

}  // namespace leasehold
