// config-control and server-tag: the database that holds the shared part of the configuration, and
// which of its objects this frontend uses.

#include "base/text.h"
#include "config/document/server_tag.h"
#include "config/document/value.h"
#include "config/readers.h"

namespace leasehold {
namespace {

DatabaseConfig read_config_database(const Section& entry, const LoadContext& context) {
    if (!entry.has("type") || equal_ignoring_case(entry.text("type").value_or(""), "memfile")) {
        entry.error("type", "expected the 'type' postgresql, mysql or sqlite");
        return {};
    }
    DatabaseConfig database =
        read_other_database(entry, context.read_file, context.environment, context.host);
    if (database.readonly) {
        entry.error("readonly",
                    "is for hosts-databases: frontends record here which revision they serve");
    }
    if (database.on_fail && database.on_fail != OnFail::ServeRetryContinue) {
        entry.note("on-fail",
                   "applies only at the start: a frontend that loses this database later keeps "
                   "serving its revision");
    }
    return database;
}

/// Empty for a missing tag and for "all".
std::string read_server_tag(const Section& dhcp) {
    const std::string written = dhcp.text("server-tag").value_or("");
    if (trimmed(written).empty()) return "";
    const auto tag = server_tag_of(written);
    if (!tag) dhcp.error("server-tag", tag.error().message);
    return tag && *tag != kAllServers ? *tag : "";
}

}  // namespace

std::optional<ConfigControl> read_config_control(const Section& dhcp, const LoadContext& context,
                                                 const DatabaseConfig& lease_database,
                                                 Config& config) {
    const auto section = dhcp.map("config-control");
    const auto entries = section ? section->list("config-databases") : std::vector<Section>();
    const bool uses_leases = section && section->boolean("use-lease-database").value_or(false);
    if (entries.empty() && !uses_leases) {
        constexpr auto kUnused =
            "has no effect until config-control has 'config-databases' or 'use-lease-database'";
        constexpr std::uint32_t kKeasWait = 30;
        if (!dhcp.text("server-tag").value_or("").empty()) dhcp.note("server-tag", kUnused);
        if (section &&
            section->integer("config-fetch-wait-time").value_or(kKeasWait) != kKeasWait) {
            section->note("config-fetch-wait-time", kUnused);
        }
        return std::nullopt;
    }
    config.follows_database = true;
    config.server_tag = read_server_tag(dhcp);
    ConfigControl control{lease_database};
    control.fetch_wait_s =
        section->integer("config-fetch-wait-time").value_or(control.fetch_wait_s);
    if (uses_leases && !entries.empty()) {
        section->error("use-lease-database", "there is also 'config-databases': keep one of them");
    } else if (entries.size() > 1) {
        section->error("config-databases",
                       "expected one database: for a standby, list several hosts in its 'host'");
    } else if (!uses_leases) {
        control.database = read_config_database(entries.front(), context);
    } else if (lease_database.type == DatabaseType::Memory) {
        section->error("use-lease-database",
                       "the leases are in memory, where no revision would last: set 'persist' in "
                       "lease-database to true, or name a database in 'config-databases'");
    }
    return control;
}

}  // namespace leasehold
