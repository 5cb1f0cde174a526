// The version and state of this frontend: version-get, build-report, status-get, server-tag-get.
// frontend-dismiss changes the state of another one.
#include <algorithm>
#include <set>

#include "config/document/server_tag.h"
#include "control/arguments.h"
#include "control/command.h"
#include "control/service/ha_status.h"
#include "control/service_switch.h"
#include "domain/settings/process_settings.h"
#include "store/open/session_factory.h"
#include "store/registry/sql_frontend_registry.h"

namespace leasehold {
namespace {

CommandAnswer version_get(const CommandContext& context) {
    const ProgramVersion& version = context.frontend().version();
    return {CommandResult::Done, version.kea, {{"extended", version.extended}}};
}

CommandAnswer build_report(const CommandContext& context) {
    return {CommandResult::Done, context.frontend().version().build, nullptr};
}

/// One map for each relationship of this server. If it is null, status-get omits the key.
Json high_availability(ClusterTopic& frontend, Family family) {
    const auto cluster = frontend.cluster_of(family);
    return cluster ? high_availability(*cluster, frontend.host_time()) : Json();
}

/// The origins that have disabled any of the asked families, grouped by Kea's ranges of numbers.
Json dhcp_state(const FrontendStatus& status, const Configs& asked) {
    std::set<std::uint32_t> by;
    for (const auto& [family, origins] : status.disabled_by) {
        if (asked.of(family) != nullptr) by.insert(origins.begin(), origins.end());
    }
    if (!status.has_database) by.insert(kOriginDatabase);
    const auto between = [&](std::uint32_t first, std::uint32_t end) {
        Json origins = Json::array();
        for (const std::uint32_t origin : by) {
            if (origin >= first && origin < end) origins.push_back(origin);
        }
        return origins;
    };
    return {{"globally-disabled", !by.empty()},
            {"disabled-by-user", by.contains(kOriginUser)},
            {"disabled-by-local-command", between(kOriginLocal, kOriginRemote)},
            {"disabled-by-remote-command", between(kOriginRemote, kOriginDatabase)},
            {"disabled-by-db-connection", between(kOriginDatabase, UINT32_MAX)}};
}

Json sockets(const FrontendStatus& status) {
    if (status.socket_errors.empty()) return {{"status", "ready"}};
    return {{"status", status.sockets_retried ? "retrying" : "failed"},
            {"errors", status.socket_errors}};
}

CommandAnswer status_get(const CommandContext& context) {
    const FrontendStatus status = context.frontend().status();
    const auto whole_seconds = [](Duration length) { return length.us / 1'000'000; };
    Json json{{"pid", status.pid},
              {"uptime", whole_seconds(status.uptime)},
              {"reload", whole_seconds(status.since_reload)},
              {"multi-threading-enabled", status.workers > 1},
              {"extended-info-tables", false},
              {"dhcp-state", dhcp_state(status, context.asked.configs)},
              {"sockets", sockets(status)}};
    if (status.workers > 1) {
        json["thread-pool-size"] = status.workers;
        json["packet-queue-size"] = status.queue_size;
        json["packet-queue-statistics"] = status.queue_averages;
    }
    Json relationships = high_availability(context.frontend(), context.asked.configs.main_family());
    if (!relationships.is_null()) json["high-availability"] = std::move(relationships);
    return {CommandResult::Done, "", std::move(json)};
}

CommandAnswer server_tag_get(const CommandContext& context) {
    const Configs& asked = context.asked.configs;
    for (const Family family : asked.families()) {
        const Config& config = *asked.of(family);
        if (!config.follows_database) continue;
        const std::string tag(config.server_tag.empty() ? kAllServers : config.server_tag);
        return {CommandResult::Done, "", {{"server-tag", tag}}};
    }
    return {CommandResult::Done, "", {{"server-tag", context.frontend().status().name}}};
}

CommandAnswer frontend_dismiss(const CommandContext& context) {
    // A running frontend writes its row every 3 s.
    constexpr Duration kSilenceMin = seconds(10);
    Arguments arguments(context.arguments);
    const std::string name = arguments.text("name");
    const bool is_dry_run = arguments.flag("dry-run", false);
    if (arguments.wrong()) return *arguments.wrong();
    const DatabaseConfig& database = context.served.process->lease_database;
    CommandAnswer unknown{CommandResult::Empty,
                          "no frontend \"" + name + "\" is missing: see cluster-status.", nullptr};
    if (database.type == DatabaseType::Memory) return unknown;
    auto session = session_for(database, SessionPurpose::commands());
    if (!session) return failed(session.error().message);
    SqlFrontendRegistry registry(std::move(*session));
    const auto table = registry.read();
    if (!table) return failed(table.error().message);
    const auto row = std::ranges::find(table->rows, name, &FrontendRow::name);
    if (row == table->rows.end() || row->state == FrontendState::Left) return unknown;
    if (table->now - row->seen_at < kSilenceMin) {
        return failed("frontend \"" + name + "\" was running in the last 10 s: stop it instead.");
    }
    if (is_dry_run)
        return {CommandResult::Done, "Frontend \"" + name + "\" would be dismissed.", nullptr};
    if (const auto left = registry.leave(*row); !left) return failed(left.error().message);
    return {CommandResult::Done, "Frontend \"" + name + "\" dismissed.", nullptr};
}

constexpr CommandRow kStatusCommands[] = {
    {"frontend-dismiss", "ends the alarm about a frontend that has crashed, and will not return",
     frontend_dismiss, CommandFamily::Any, Role::Operator, RunsOn::StoreThread,
     takes("dry-run name")},
    {"server-tag-get", "shows this frontend's server tag, or without config-control its name",
     server_tag_get, CommandFamily::ByService},
    {"version-get", "shows the version of Kea whose interface this is, and Leasehold's own",
     version_get, CommandFamily::Any, Role::ReadOnly, RunsOn::CommandThread, takes(""),
     kForPartners},
    {"build-report", "shows what the program was built with", build_report},
    {"status-get", "shows how long this frontend has run, and what keeps it from serving",
     status_get, CommandFamily::ByService, Role::ReadOnly, RunsOn::CommandThread, takes(""),
     kForPartners},
};

}  // namespace

std::span<const CommandRow> status_command_rows() { return kStatusCommands; }

}  // namespace leasehold
