// Commands that tell a person or a page what is going on: cluster-log, features-get and
// option-list.
#include <algorithm>

#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "config/written.h"
#include "control/reports/report_parts.h"
#include "domain/settings/process_settings.h"

namespace leasehold {
namespace {

constexpr std::uint32_t kLinesListedMax = 1000;

LineTopic topic_in(Arguments& arguments) {
    const std::string topic = arguments.text("topic", "events");
    if (topic == "trace") return LineTopic::Trace;
    if (topic == "refusals") return LineTopic::Refusal;
    if (topic != "events") arguments.complain("'topic' must be events, refusals or trace");
    return LineTopic::Event;
}

CommandAnswer cluster_log(const CommandContext& context) {
    Arguments arguments(context.arguments);
    LineQuery query;
    query.topic = topic_in(arguments);
    for (const HostIdentifier& client : identifiers_in(arguments)) {
        query.clients.push_back(client.text());
    }
    query.since = DatabaseTime{} + seconds(arguments.number("since", 0));
    query.limit = limit_in(arguments, 100, kLinesListedMax);
    if (arguments.wrong()) return *arguments.wrong();
    const SharedLines found = shared_lines(context, query);
    Json json{{"lines", Json::array()}};
    for (const SharedLine& line : found.lines) json["lines"].push_back(line_to_json(line));
    if (!found.error.empty()) json["only-own-lines"] = found.error;
    return found_some(found.lines.size(), "line", std::move(json));
}

std::string_view type_keyword(DatabaseType type) {
    switch (type) {
        case DatabaseType::Postgres:
            return "postgresql";
        case DatabaseType::MySql:
            return "mysql";
        case DatabaseType::Sqlite:
            return "sqlite";
        default:
            return "memory";
    }
}

CommandAnswer features_get(const CommandContext& context) {
    const ProcessSettings& process = *context.served.process;
    const DatabaseConfig& database = process.lease_database;
    Json json{{"caller", context.caller.name},
              {"role", kRoleNames[static_cast<std::size_t>(context.caller.role)]},
              {"version", context.frontend().version().own},
              {"time", context.frontend().host_time().us / seconds(1).us},
              {"lease-history", process.lease_history.enabled},
              {"lease-database", {{"type", type_keyword(database.type)}, {"name", database.name}}}};
    if (database.type == DatabaseType::Postgres || database.type == DatabaseType::MySql) {
        json["lease-database"]["host"] = database.host;
    }
    for (const Family family : context.served.families()) {
        const Config& config = *context.served.of(family);
        json["services"][numbered("dhcp", family)] = {
            {"config-control", config.follows_database},
            {"hosts-databases", config.asks_hosts_databases},
            {"dns-updates", config.dhcp_ddns.enable_updates},
            {"store-extended-info",
             config.stash_agent_options ||
                 std::ranges::any_of(config.subnets, &Subnet::stores_relay_data)}};
    }
    return {CommandResult::Done, "", std::move(json)};
}

CommandAnswer option_list(const CommandContext& context) {
    const Family family = context.asked.configs.main_family();
    const ConfigNode& section = *context.served.written->section(family).node;
    const OptionSchema& schema = context.served.of(family)->option_schema;
    const std::string space = numbered("dhcp", family);
    Json json{{"option-data", Json::array()}, {"definitions", Json::array()}};
    for (const ConfigNode& option : section.items("option-data")) {
        json["option-data"].push_back(json_of(option));
    }
    for (const std::string_view name : schema.names_of(space)) {
        if (const auto definition = schema.find(space, name)) {
            json["definitions"].push_back({{"name", name}, {"code", definition->code}});
        }
    }
    return {CommandResult::Done, "", std::move(json)};
}

constexpr CommandRow kOverviewCommands[] = {
    {"cluster-log", "lists the latest events, refused clients or trace lines of all frontends",
     cluster_log, CommandFamily::Any, Role::ReadOnly, RunsOn::StoreThread,
     takes("circuit-id client-id duid flex-id hw-address limit since topic")},
    {"features-get", "shows your role, and which features this frontend has switched on",
     features_get, CommandFamily::Any, Role::ReadOnly, RunsOn::CommandThread, takes("")},
    {"option-list", "lists the global options, and the names that options can have", option_list,
     CommandFamily::ByService, Role::ReadOnly, RunsOn::CommandThread, takes("")},
};

}  // namespace

std::span<const CommandRow> overview_command_rows() { return kOverviewCommands; }

}  // namespace leasehold
