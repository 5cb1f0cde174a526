// leasehold: a DHCP frontend over one SQL database. Reads the arguments, builds the objects
// bottom-up, runs. Under the names kea-dhcp4 and kea-dhcp6 it takes Kea's arguments, reads Kea's
// files for several programs, and serves one family alone.

#include <sys/prctl.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <csignal>
#include <iostream>
#include <memory>
#include <random>

#include "admin/import/kea/kea_advice.h"
#include "admin/migrate/migrator.h"
#include "dbschema/schema_version.h"
#include "domain/settings/process_settings.h"
#include "server/built_in_config.h"
#include "server/database/clock_watch.h"
#include "server/database/database_wait.h"
#include "server/database/server_watch.h"
#include "server/explain.h"
#include "server/folders.h"
#include "server/fresh_start.h"
#include "server/frontend.h"
#include "server/health.h"
#include "server/own_identifiers.h"
#include "server/runtime/capabilities.h"
#include "server/runtime/clock.h"
#include "server/runtime/within_memory.h"
#include "server/start_check.h"
#include "server/startup_control.h"
#include "threads/thread.h"
#include "version.h"

namespace leasehold {
namespace {

constexpr char kExitCodes[] =
    "Exit codes: 0 ended by SIGTERM or SIGINT, or the checked configuration is right; 1 wrong "
    "arguments or configuration, no socket, a database that is too new, somebody else's, or was "
    "given up.";

struct Arguments {
    std::string config_file, check_file, test_file, name;
    std::optional<std::string> explained;
    std::optional<int> reloaded;  ///< a process id
    bool debug = false, version = false, version_long = false, build_report = false;
    bool health = false, checks_start = false, unrestricted = false;
    std::optional<Family> as_kea;  ///< set if run as kea-dhcp4 or kea-dhcp6
    std::optional<std::uint16_t> server_port, client_port;
    BuiltInOptions built_in;
    bool serves4 = false, serves6 = false;  ///< -4 and -6
    bool lacks_ipv6 = false;  ///< --database would serve both families, but DHCPv6 cannot start
    char** all = nullptr;     ///< argv

    ConfigSource source(const std::string& file) const {
        const OtherSections others = !as_kea                ? OtherSections::Check
                                     : as_kea == Family::V4 ? OtherSections::Skip
                                                            : OtherSections::SkipBesideDhcp6;
        return {file, others, name, as_kea == Family::V6};
    }
    /// The source that -c or --database names.
    Result<ConfigSource> served_source() const {
        if (!config_file.empty()) return source(config_file);
        BuiltInOptions options = built_in;
        if (serves4 != serves6) options.families = {serves4 ? Family::V4 : Family::V6};
        if (lacks_ipv6) options.families = {Family::V4};
        if (as_kea) options.families = {*as_kea};
        return built_in_config(options).transform([&](ConfigTree tree) {
            ConfigSource made = source(kBuiltInName);
            made.built_in = std::make_shared<const ConfigTree>(std::move(tree));
            return made;
        });
    }
};

std::optional<Ip> first_of(const std::vector<Ip>& addresses) {
    return addresses.empty() ? std::nullopt : std::optional(addresses.front());
}

Random system_random() {
    std::random_device dice;
    return Random((std::uint64_t{dice()} << 32) | dice());
}

/// ensure_schema() initializes an SQLite file, so the default needs no set-up. A newer schema or
/// foreign tables are fatal, and an unreachable database is retried. `advice_for_kea` explains a
/// database that is Kea's. `file_label` precedes the problem of a file that cannot be opened.
DatabaseState look_at_schema(const DatabaseConfig& database, const std::string& file_label,
                             const std::function<std::optional<std::string>()>& advice_for_kea,
                             const Log& log) {
    const auto ready = ensure_schema(database, [&](const std::string& line) {
        log.info(LogTopic::Database, "LEASEHOLD_DB_INIT", line);
    });
    if (ready) return {};
    if (const auto why = lease_file_problem(database))
        return {DatabaseState::Kind::Unfit, file_label + *why};
    if (!is_unfit(database)) return {DatabaseState::Kind::Unreachable, ready.error().message};
    return {DatabaseState::Kind::Unfit, advice_for_kea().value_or(ready.error().message)};
}

std::string schema_problem(const DatabaseConfig& database) {
    const auto found = read_schema_version(database);
    if (!found) return "";
    const auto fits = check_schema(*found);
    return fits ? "" : fits.error().message;
}

/// As ensure_schema(), but it changes nothing. A frontend creates or upgrades its own SQLite file.
Result<void> check_schema_of(const DatabaseConfig& database) {
    const bool is_embedded =
        database.type == DatabaseType::Sqlite || database.type == DatabaseType::Memory;
    if (is_embedded && !is_unfit(database)) return {};
    return read_schema_version(database).and_then(check_schema);
}

/// Checks the lease database, and registers this frontend in it.
DatabaseState look_at(const DatabaseConfig& database, const std::string& config_file,
                      ClusterService& cluster, const Log& log) {
    DatabaseState state = look_at_schema(
        database, "lease-database: ", [&] { return advice_if_keas(database, config_file); }, log);
    if (state.kind != DatabaseState::Kind::Ready) return state;
    const auto introduced = cluster.introduce();
    if (introduced) return {};
    if (cluster.name_is_taken()) return {DatabaseState::Kind::Unfit, introduced.error().message};
    return {DatabaseState::Kind::Unreachable, introduced.error().message};
}

DatabaseState look_at_hosts(const DatabaseConfig& database, Family family,
                            const std::string& config_file) {
    const DatabaseState state = look_at_hosts_database(database, family);
    if (state.kind == DatabaseState::Kind::Ready) return state;
    const auto keas = advice_if_keas(database, config_file);
    return keas ? DatabaseState{DatabaseState::Kind::Unfit, *keas} : state;
}

WaitEnd wait_for_databases(const Configs& configs, const std::string& file, ClusterService& cluster,
                           const StopAsked& stop_asked, const Log& log) {
    const DatabaseConfig& leases = configs.process->lease_database;
    const auto look = [&] {
        DatabaseState state = look_at(leases, file, cluster, log);
        cluster.set_database_error(state.message);
        return state;
    };
    WaitEnd waited = wait_for_database(look, leases, stop_asked, log);
    for (const DatabaseConfig& hosts : configs.process->hosts_databases) {
        if (waited != WaitEnd::Ready) return waited;
        waited =
            wait_for_database([&] { return look_at_hosts(hosts, configs.main_family(), file); },
                              hosts, stop_asked, log);
    }
    return waited;
}

std::optional<std::string> advice_for_config_database(const DatabaseConfig& database,
                                                      const std::string& file) {
    if (!advice_if_keas(database, file)) return std::nullopt;
    return "the database \"" + database.name +
           "\" is Kea's own, and stays as it is. Copy its configuration to Leasehold's database "
           "with `leasehold-admin config import` (docs/reference/leasehold-admin.md). Then replace "
           "'config-databases' in " +
           file + " with 'use-lease-database: true'";
}

/// Sets `configs` to those of the first revision.
DatabaseState look_at_revisions(const DatabaseConfig& database, const std::string& file,
                                RevisionService& revisions, Configs& configs, const Log& log) {
    DatabaseState state = look_at_schema(
        database, "", [&] { return advice_for_config_database(database, file); }, log);
    if (state.kind == DatabaseState::Kind::Ready) {
        auto first = revisions.load_first();
        if (first) {
            configs = std::move(*first);
            return state;
        }
        state = {DatabaseState::Kind::Unreachable, first.error().message};
    }
    return {state.kind, "config-control: " + state.message};
}

WaitEnd wait_for_revision(Configs& configs, const std::string& file, RevisionService& revisions,
                          const StopAsked& stop_asked, const Log& log) {
    // Every revision shares these settings, so the reference stays valid.
    const DatabaseConfig& database = configs.process->config_control.value().database;
    return wait_for_database(
        [&] { return look_at_revisions(database, file, revisions, configs, log); }, database,
        stop_asked, log);
}

/// Reports the Kea version that Leasehold is compatible with, because tools depend on it: below
/// 3.0, Stork looks for a control agent.
ProgramVersion program_version() {
    return {kKeaVersion,
            std::string("Leasehold ") + kVersion + ", schema " + std::to_string(kSchemaVersion) +
                ", speaks Kea " + kKeaVersion,
            "compiled by " __VERSION__, kVersion};
}

ExitCode failed(const std::string& message) {
    std::cerr << message << "\n";
    return ExitCode::Failed;
}

LoadedConfig load_first(const Arguments& arguments, const ConfigSource& source) {
    LoadedConfig loaded = load_and_report(source);
    if (arguments.lacks_ipv6) {
        loaded.notes.push_back({source.file, 0, "",
                                "no interface has an IPv6 address, so this frontend serves only "
                                "DHCPv4: confirm that with -4, or require both with -4 -6",
                                /*is_warning=*/true});
    }
    return loaded;
}

/// nullptr without config-control.
Result<std::unique_ptr<RevisionService>> make_revisions(const LoadedConfig& loaded,
                                                        const ConfigSource& source,
                                                        const std::string& name,
                                                        ClusterService& cluster, const Log& log) {
    if (!loaded.configs.process->config_control) return nullptr;
    return RevisionService::make({name, loaded, compiler_for(source, loaded.configs)},
                                 system_random(), cluster, log);
}

/// The exit code of a frontend that has not got its databases.
ExitCode code_of(WaitEnd end, std::unique_ptr<StartupControl> control) {
    const int asked = control->exit_value();
    control.reset();
    if (end == WaitEnd::StoppedUnanswered) _exit(asked);
    return end == WaitEnd::GivenUp ? ExitCode::Failed : static_cast<ExitCode>(asked);
}

ExitCode failed_to_start(const std::string& message, const Log& log) {
    log.error(LogTopic::Server, "DHCP4_INIT_FAIL", message);
    return failed(message);
}

/// The last part of the start, which needs the databases.
ExitCode run_frontend(FrontendSetup setup, LoadedConfig& loaded, ClusterService& cluster,
                      Counters& counters, const Signals& signals, Log& log) {
    Result<std::unique_ptr<Frontend>> frontend;
    ExitCode code = ExitCode::Failed;
    const auto started = try_starting_threads([&] {
        // Join before opening the sockets, or a new frontend would answer every client.
        cluster.join();
        frontend = Frontend::make(std::move(setup), loaded.configs, cluster, counters, log);
        if (!frontend) return;
        loaded = {};  // so that a reload frees the first configuration
        code = (*frontend)->run(signals);
    });
    if (started) return frontend ? code : failed_to_start(frontend.error().message, log);
    // Services that have only half started cannot be stopped in order.
    failed_to_start(started.error().message, log);
    log.settle();
    _exit(static_cast<int>(ExitCode::Failed));
}

ExitCode serve(const Arguments& arguments, const ConfigSource& source) {
    LoadedConfig loaded = load_first(arguments, source);
    const Configs& configs = loaded.configs;
    if (configs.empty()) return ExitCode::Failed;
    const ProcessSettings& process = *configs.process;
    const auto signals = Signals::open();
    if (!signals) return failed(signals.error().message);
    const std::string name = name_of_node(arguments.name, process);
    const auto databases = share_databases(process, name);
    steady_the_clock_of(process.lease_database);
    auto log = make_log_folders(process).and_then(
        [&] { return Log::open(process.loggers, arguments.debug, configs.main_family(), name); });
    if (!log) return failed(log.error().message);
    tell_notes(loaded, *log);
    const auto gave_up = [&](const std::string& message) { return failed_to_start(message, *log); };
    if (const auto made = make_folders(process); !made) return gave_up(made.error().message);

    ServiceManager manager(environment);
    const auto hung_up = [&] { start_afresh(arguments.all, source, *log); };
    const StopAsked signalled = [&](Duration patience) {
        manager.starts("waits for an interface with an address", monotonic_now());
        const auto signal = signals->wait(std::min(patience, seconds(1)));
        if (signal == SIGHUP) hung_up();
        return signal && asks_to_stop(*signal);
    };
    allow_many_descriptors();
    if (!wait_for_named_addresses(configs, read_interfaces, signalled, *log)) return ExitCode::Done;
    auto addresses =
        wait_for_addresses([&] { return gossip_interfaces_of(configs); }, configs, signalled, *log);
    if (!addresses) return gave_up(source.file + ": " + addresses.error().message);
    if (!*addresses) return ExitCode::Done;
    // Gossip may use an interface that is not served, on which another DHCP server may answer.
    const auto served = interfaces_of(*configs.of(configs.main_family()));
    if (!served) return gave_up(source.file + ": " + served.error().message);
    Random random = system_random();
    Counters counters(configs.families());
    auto cluster = within_memory([&] {
        return ClusterService::make(
            {name, kVersion, process.lease_database, process.cluster, gossip_config_of(configs),
             own_identifiers(configs, ips_of(*served)), first_of(**addresses),
             configured_pools(configs), random.split()},
            counters, *log);
    });
    if (!cluster) return gave_up(cluster.error().message);
    const auto revisions = make_revisions(loaded, source, name, **cluster, *log);
    if (!revisions) return gave_up(revisions.error().message);
    std::unique_ptr<StartupControl> control;
    const auto started = try_starting_threads([&] {
        control = std::make_unique<StartupControl>(program_version(), source, configs, name,
                                                   **cluster, counters, *log);
    });
    if (!started) return gave_up(started.error().message);
    if (const auto opened = control->open(); !opened) return gave_up(opened.error().message);
    const StopAsked stop_asked = [&](Duration patience) {
        manager.starts("waits for its database, the log says why", monotonic_now());
        return control->stop_asked(*signals, std::min(patience, seconds(1)), hung_up);
    };
    WaitEnd waited = wait_for_databases(configs, source.file, **cluster, stop_asked, *log);
    if (waited == WaitEnd::Ready && *revisions != nullptr) {
        control->report_missing_revision();
        waited = wait_for_revision(loaded.configs, source.file, **revisions, stop_asked, *log);
        if (waited == WaitEnd::Ready) (*cluster)->start_with(configs);
    }
    if (waited != WaitEnd::Ready) return code_of(waited, std::move(control));
    return run_frontend({source, arguments.server_port, arguments.client_port, name, kVersion,
                         std::move(control), random.split(), manager, revisions->get()},
                        loaded, **cluster, counters, *signals, *log);
}

void print_version(const Arguments& arguments) {
    std::cout << (arguments.as_kea ? kKeaVersion : kVersion) << "\n";
    if (arguments.version) return;
    const ProgramVersion version = program_version();
    std::cout << version.extended << "\n";
    if (arguments.build_report) std::cout << version.build << "\n";
}

ExitCode print_explanation(const std::string& name) {
    const auto text = explain_name(name);
    if (!text) return failed(text.error().message);
    std::cout << *text;
    return ExitCode::Done;
}

/// With -t it also prints the file's mistakes, which the frontend only logs.
ExitCode reload_other(const Arguments& arguments) {
    const auto done = request_reload(arguments.reloaded.value_or(0));
    if (done == ReloadOutcome::Unknown) {
        std::cerr << "the outcome is unknown, because the process has not acknowledged the signal: "
                     "it may be starting, or older than 0.5. If it refuses the configuration, its "
                     "log has DHCP4_CONFIG_LOAD_FAIL or DHCP6_CONFIG_LOAD_FAIL\n";
    }
    const ExitCode checked =
        arguments.check_file.empty()
            ? ExitCode::Done
            : check_configuration(arguments.source(arguments.check_file), false);
    return done ? checked : failed(done.error().message);
}

void add_database_options(CLI::App& app, Arguments& arguments) {
    BuiltInOptions& options = arguments.built_in;
    CLI::Option* const database =
        app.add_option("--database", options.url,
                       "serve without a file, by the configuration in this database: "
                       "postgresql://USER@HOST/NAME, mysql://USER@HOST/NAME or sqlite:FILE")
            ->type_name("URL")
            ->excludes("-c");
    app.add_option("--interface", options.interfaces, "serve only this interface; repeat for more")
        ->type_name("NAME")
        ->needs(database);
    app.add_option("--socket-type", options.socket_type, "for DHCPv4: raw, or udp for relays only")
        ->type_name("TYPE")
        ->needs(database);
    app.add_option("--server-tag", options.server_tag, "also use the objects with this tag")
        ->type_name("TAG")
        ->needs(database);
    if (arguments.as_kea) return;
    app.add_flag("-4", arguments.serves4,
                 "serve DHCPv4; without -4 and -6, DHCPv6 too if the host has IPv6")
        ->needs(database);
    app.add_flag("-6", arguments.serves6, "serve DHCPv6")->needs(database);
}

void add_options(CLI::App& app, Arguments& arguments) {
    app.add_option("-c", arguments.config_file, "serve by this configuration (YAML or Kea's JSON)")
        ->type_name("FILE");
    add_database_options(app, arguments);
    app.add_option("-t", arguments.check_file, "check this configuration: every error on stderr")
        ->type_name("FILE");
    app.add_option("-T", arguments.test_file, "the same, and that the interfaces exist here")
        ->type_name("FILE");
    app.add_option("--explain", arguments.explained,
                   "describe a keyword, DHCP option, command, log id or metric")
        ->type_name("NAME")
        ->excludes("-c", "-t", "-T", "--database");
    app.add_option("--reload", arguments.reloaded,
                   "make this running frontend reload; 1 if it refuses the change")
        ->type_name("PID")
        ->check(CLI::Range(1, 1 << 22).description(""))
        ->excludes("-c", "-T", "--database", "--explain");
    app.add_option("-p", arguments.server_port, "listen on this port instead of 67 and 547")
        ->type_name("PORT");
    app.add_option("-P", arguments.client_port, "send all answers to this port (for tests)")
        ->type_name("PORT");
    app.add_option("--name", arguments.name, "this node's name, over LEASEHOLD_NAME and the file")
        ->type_name("NAME");
    app.add_flag("-d", arguments.debug, "log everything, to stdout");
    app.add_flag("-v", arguments.version, "print the version");
    app.add_flag("-V", arguments.version_long, "print the versions of program, schema, Kea");
    app.add_flag("-W", arguments.build_report, "print how this program was built");
    app.add_flag(
        "--health", arguments.health,
        "with -c or --database: ask the database whether this frontend serves; 0 if it does");
    app.add_flag("--check-start", arguments.checks_start,
                 "with -c or --database: try the configuration and its databases, and change "
                 "nothing; 0 if a frontend can start")
        ->excludes("--health");
    if (arguments.as_kea) {
        app.add_flag("-X", arguments.unrestricted, "Kea's: accepted, nothing to lift here");
    }
}

int run(int argc, char** argv) {
    use_permitted_capabilities();
    Arguments arguments;
    arguments.all = argv;
    const std::string called = argv[0];
    const std::string program = called.substr(called.rfind('/') + 1);
    if (program == "kea-dhcp4") arguments.as_kea = Family::V4;
    if (program == "kea-dhcp6") arguments.as_kea = Family::V6;
    // After start_afresh(), process lists would otherwise show the name "exe".
    prctl(PR_SET_NAME, program.c_str());
    CLI::App app("A DHCP frontend over one SQL database.",
                 arguments.as_kea ? program : "leasehold");
    app.footer(kExitCodes);
    add_options(app, arguments);
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& problem) {
        return app.exit(problem) == 0 ? 0 : static_cast<int>(ExitCode::Failed);
    }
    if (arguments.version || arguments.version_long || arguments.build_report) {
        print_version(arguments);
        return 0;
    }
    if (arguments.explained) return static_cast<int>(print_explanation(*arguments.explained));
    if (arguments.reloaded) return static_cast<int>(reload_other(arguments));
    if (!arguments.check_file.empty()) {
        return static_cast<int>(check_configuration(arguments.source(arguments.check_file), false));
    }
    if (!arguments.test_file.empty()) {
        return static_cast<int>(check_configuration(arguments.source(arguments.test_file), true));
    }
    if (arguments.config_file.empty() && arguments.built_in.url.empty()) {
        return static_cast<int>(failed(
            "nothing to do: give a configuration with -c FILE or --database URL (see --help)"));
    }
    arguments.lacks_ipv6 = arguments.config_file.empty() && !arguments.as_kea &&
                           !arguments.serves4 && !arguments.serves6 &&
                           !can_serve_dhcp6(arguments.built_in.interfaces);
    const auto source = arguments.served_source();
    if (!source) return static_cast<int>(failed(source.error().message));
    if (arguments.checks_start) return static_cast<int>(check_start(*source, check_schema_of));
    return static_cast<int>(arguments.health ? check_health(*source, arguments.name, schema_problem)
                                             : serve(arguments, *source));
}

}  // namespace
}  // namespace leasehold

int main(int argc, char** argv) { return leasehold::run(argc, argv); }
