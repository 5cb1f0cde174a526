#include "server/health.h"

#include <unistd.h>

#include <algorithm>
#include <iostream>
#include <utility>

#include "domain/settings/process_settings.h"
#include "server/database/clock_watch.h"
#include "server/runtime/clock.h"
#include "store/servers/shared_database.h"
#include "threads/task.h"

namespace leasehold {

namespace {

/// The connect timeout, which is a part of kHealthPatience.
constexpr std::uint32_t kConnectSeconds = 2;

Result<Registered> ask(DatabaseConfig database, SchemaProblem schema_problem) {
    database.connect_timeout_s = std::min(database.connect_timeout_s, kConnectSeconds);
    const std::shared_ptr<SharedDatabase> shared = share_database(database);
    steady_the_clock_of(database);
    const auto registry = make_registry(database);
    if (!registry) return std::unexpected(registry.error());
    auto table = (*registry)->read();
    if (table) return table;
    // Before db-init, the driver's error only names a missing table.
    const std::string problem = schema_problem(database);
    return problem.empty() ? table : fail(problem);
}

/// The signs of a VIP or anycast address (docs/understand/high-availability.md).
bool uses_shared_address(const Configs& configs) {
    return std::ranges::any_of(configs.families(), [&](Family family) {
        const Config& config = *configs.of(family);
        const auto names_server = [](const Subnet& one) {
            return one.configured_identifier.has_value();
        };
        return std::ranges::any_of(config.subnets, names_server) ||
               std::ranges::contains(config.interfaces.choices, "lo", &InterfaceChoice::name);
    });
}

bool does_another_serve_fully(const Registered& table) {
    return std::ranges::any_of(table.rows, [&](const FrontendRow& row) {
        return row.state == FrontendState::Serving && table.now - row.seen_at <= kHealthSeen;
    });
}

}  // namespace

Result<void> judge_health(const Registered& table, const std::string& name, bool shares_address) {
    const auto row = std::ranges::find(table.rows, name, &FrontendRow::name);
    if (row == table.rows.end()) {
        return fail("no frontend \"" + name + "\" has registered in the last day");
    }
    const std::string who = "frontend \"" + name + "\"";
    const Duration age = table.now - row->seen_at;
    if (row->state == FrontendState::Left) return fail(who + " has ended");
    if (age > kHealthSeen) {
        return fail(who + " has not been seen for " + std::to_string(age.us / 1'000'000) + " s");
    }
    if (age < Duration{} - kHealthSeen) {
        return fail(who + " was last seen before the database's clock was set back");
    }
    if (row->state == FrontendState::ServingPartly &&
        (!shares_address || does_another_serve_fully(table))) {
        return fail(who +
                    " does not hear the clients of some interface or subnet: LEASEHOLD_TROUBLE in "
                    "its log and cluster-status name them");
    }
    if (!gives_leases(row->state)) {
        return fail(who +
                    " runs, but does not serve: it has no session with its database, or does "
                    "not answer its clients (its log and status-get say why)");
    }
    return {};
}

ExitCode check_health(const ConfigSource& source, const std::string& given_name,
                      SchemaProblem schema_problem) {
    const auto ill = [](const std::string& why) {
        std::cerr << why << "\n";
        return ExitCode::Failed;
    };
    const Configs configs = load_and_report(source).configs;
    if (configs.empty()) return ExitCode::Failed;
    const DatabaseConfig& database = configs.process->lease_database;
    if (database.type == DatabaseType::Memory) {
        return ill("lease-database is in the memory of the frontend: nobody else can ask it");
    }
    // Query on another thread, because a stuck database may block it forever.
    Task<Registered> asking("health", [=] { return ask(database, schema_problem); });
    const auto answer = asking.wait(kHealthPatience);
    if (!answer) {
        std::cerr << "the database does not answer" << std::endl;
        _exit(static_cast<int>(ExitCode::Failed));
    }
    const Result<Registered>& table = *answer;
    if (!table) return ill(table.error().message);
    const std::string name = name_of_node(given_name, *configs.process);
    const auto healthy = judge_health(*table, name, uses_shared_address(configs));
    if (!healthy) return ill(healthy.error().message);
    std::cout << name << " serves\n";
    return ExitCode::Done;
}

}  // namespace leasehold
