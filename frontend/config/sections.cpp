#include "config/sections.h"

#include <algorithm>

#include "config/document/value.h"
#include "config/expected_servers.h"
#include "config/packet_hook.h"
#include "config/readers.h"
#include "config/remembered_interfaces.h"
#include "config/subscribers/event_subscribers.h"
#include "domain/settings/process_settings.h"
#include "domain/v4/stashed_information.h"

namespace leasehold {
namespace {

void read_globals(const Section& dhcp, Config& config) {
    config.decline_probation_s =
        dhcp.integer("decline-probation-period").value_or(config.decline_probation_s);
    ClientLimits& limits = config.client_limits;
    limits.leases = dhcp.integer("max-leases-per-client").value_or(limits.leases);
    limits.declines_per_hour =
        dhcp.integer("max-declines-per-hour").value_or(limits.declines_per_hour);
    if (const auto processing = dhcp.map("expired-leases-processing")) {
        config.hold_reclaimed_s =
            processing->integer("hold-reclaimed-time").value_or(config.hold_reclaimed_s);
    }
    config.stash_agent_options = dhcp.boolean("stash-agent-options").value_or(false);
    if (const auto rules = dhcp.map("compatibility")) {
        config.compatibility.ignore_server_identifier =
            rules->boolean("ignore-dhcp-server-identifier").value_or(false);
        config.compatibility.ignore_link_selection =
            rules->boolean("ignore-rai-link-selection").value_or(false);
        config.compatibility.exclude_first_last_24 =
            rules->boolean("exclude-first-last-24").value_or(false);
    }
    config.watches_relays = !equal_ignoring_case(dhcp.text("relay-sends-to").value_or(""), "all");
    config.renewals_in_outage =
        equal_ignoring_case(dhcp.text("serve-during-outage").value_or(""), "renewals");
    if (const auto section = dhcp.map("interfaces-config")) {
        config.interfaces = read_interfaces(*section);
    }
    if (config.family == Family::V6) config.server_id = read_server_id(dhcp);
    config.registers_addresses = dhcp.boolean("allow-address-registration").value_or(true);
}

void read_lease_checks(const Section& dhcp, const DatabaseConfig& database, Config& config) {
    config.has_own_database = database.type == DatabaseType::Memory;
    const auto checks = dhcp.map("sanity-checks");
    if (!checks) return;
    const std::string name = checks->text("lease-checks").value_or("");
    for (std::size_t i = 0; i < std::size(kLeaseChecksNames); ++i) {
        if (!equal_ignoring_case(name, kLeaseChecksNames[i])) continue;
        config.lease_checks = static_cast<LeaseChecks>(i);
    }
    const bool deletes = config.lease_checks == LeaseChecks::Delete ||
                         config.lease_checks == LeaseChecks::FixOrDelete;
    if (deletes && !config.has_own_database) {
        checks->note("lease-checks",
                     "the frontend warns instead of deleting leases, because frontends with other "
                     "subnets may share this database");
    }
}

void read_threads(const Section& dhcp, ProcessSettings& process) {
    const auto threads = dhcp.map("multi-threading");
    if (!threads) return;
    process.workers = threads->integer("thread-pool-size").value_or(0);
    if (!threads->boolean("enable-multi-threading").value_or(true)) process.workers = 1;
    const auto size = threads->integer("packet-queue-size").value_or(0);
    if (size != 0) process.lane_size = size;
}

/// One section, with the process settings as they look from it.
struct Part {
    Section dhcp;
    Config config = {};
    ProcessSettings process = {};
};

/// A setting of the process may stand in either section. If it stands in both, they must agree.
class SectionCompiler {
  public:
    SectionCompiler(const Section& file, bool json, const LoadContext& context)
        : file_(file), json_(json), context_(context) {
        for (const Family family : {Family::V4, Family::V6}) {
            const auto found = file.map(numbered("Dhcp", family));
            if (!found) continue;
            parts_.push_back({Section(found->node(), found->path(), found->problems(), family)});
            parts_.back().config.family = family;
        }
    }

    Configs run(std::optional<DnsSettings> dns) {
        if (parts_.empty()) return {};
        for (Part& part : parts_) read_server(part);
        if (parts_.size() == 2) check_agreement(parts_[0], parts_[1]);
        share_relationships();
        for (Part& part : parts_) read_clients(part);
        ProcessSettings& process = parts_.front().process;
        // The environment wins over this-server-name, so that one file can serve every host.
        const std::string name = context_.environment("LEASEHOLD_NAME").value_or("");
        if (!name.empty()) process.server_name = name;
        process.dns = std::move(dns);
        if (!process.config_control) process.config_control = parts_.back().process.config_control;
        add_sockets(process.control_sockets);
        check_accounts(process);
        place_files(process.control_sockets);
        if (parts_.size() == 2) process.unused_loggers = parts_.back().process.loggers;
        Configs configs;
        configs.process = std::make_shared<const ProcessSettings>(std::move(process));
        for (Part& part : parts_) {
            auto& rules = part.config.family == Family::V4 ? configs.v4 : configs.v6;
            rules = std::make_shared<const Config>(std::move(part.config));
        }
        return configs;
    }

  private:
    /// The section that has the key: the part's own if possible, else the other one.
    const Section& setter(const Part& part, std::string_view key,
                          std::string_view old_key = {}) const {
        for (const Part* each : {&part, &parts_.front(), &parts_.back()}) {
            if (each->dhcp.has(key) || each->dhcp.has(old_key)) return each->dhcp;
        }
        return part.dhcp;
    }

    void read_server(Part& part) const {
        const auto& [read_file, environment, others, host] = context_;
        auto& [dhcp, config, process] = part;
        read_globals(dhcp, config);
        add_remembered_interfaces(dhcp, context_, config.interfaces);
        check_expected_servers(dhcp);
        read_event_subscribers(dhcp, read_file, config.subscribers);
        process.loggers = read_loggers(dhcp);
        read_threads(setter(part, "multi-threading"), process);
        process.lease_database =
            read_database(setter(part, "lease-database"), read_file, environment, host);
        note_default_memfile(dhcp, process.lease_database, environment, host);
        read_lease_checks(dhcp, process.lease_database, config);
        process.config_control =
            read_config_control(dhcp, context_, process.lease_database, config);
        const Section& hosts = setter(part, "hosts-databases", "hosts-database");
        process.hosts_databases = read_hosts_databases(hosts, read_file, environment, host);
        // A family looks for reservations there only if its own section names the databases.
        config.asks_hosts_databases = &hosts == &dhcp && !process.hosts_databases.empty();
        process.cluster = read_cluster(setter(part, "cluster"));
        process.lease_history = read_history(setter(part, "lease-history"), process.lease_database);
        process.control_sockets = read_control_sockets(
            file_, setter(part, "control-sockets", "control-socket"), read_file);
        config.option_schema = read_option_defs(dhcp);
        read_hooks(dhcp, json_, config.option_schema, environment, config);
    }

    static void check_agreement(const Part& first, const Part& second) {
        const ProcessSettings &one = first.process, &other = second.process;
        const auto agree = [&](std::string_view key, bool same, std::string_view old_key = {}) {
            const auto named_in = [&](const Section& dhcp) {
                return dhcp.has(key) ? key : old_key;
            };
            const std::string_view here = named_in(second.dhcp), there = named_in(first.dhcp);
            if (same || !second.dhcp.has(here) || !first.dhcp.has(there)) return;
            const std::string place = first.dhcp.problems().place(first.dhcp.origin(there));
            const bool each_needs_it = key == "config-control" || key == "hosts-databases";
            second.dhcp.error(here,
                              "is not what stands in " + first.dhcp.path() + " at " + place +
                                  ": one server serves both, so " +
                                  (each_needs_it ? "make them equal" : "keep one of them"),
                              place);
        };
        agree("lease-database", one.lease_database == other.lease_database);
        agree("hosts-databases", one.hosts_databases == other.hosts_databases);
        agree("config-control", !one.config_control || !other.config_control ||
                                    one.config_control == other.config_control);
        agree("cluster", one.cluster == other.cluster);
        agree("multi-threading", one.workers == other.workers && one.lane_size == other.lane_size);
        agree("lease-history", one.lease_history == other.lease_history);
        agree("control-sockets", one.control_sockets == other.control_sockets, "control-socket");
    }

    /// A frontend has one name and one gossip, which serve the relationships of both families.
    void share_relationships() {
        std::vector<HaRelationship> all;
        std::string name;
        for (const Part& part : parts_) {
            const auto& own = part.config.high_availability;
            all.insert(all.end(), own.begin(), own.end());
            if (name.empty() && !own.empty()) name = own.front().own_name;
        }
        if (all.size() > kRelationshipsMax) {
            const Section& last = parts_.back().dhcp;
            last.problems().warn(
                last.origin("hooks-libraries"), last.path("hooks-libraries"),
                "gossip carries the states of " + std::to_string(kRelationshipsMax) +
                    " relationships, but Dhcp4 and Dhcp6 have " + std::to_string(all.size()) +
                    " together: merge some, or serve each family by a frontend of its own");
        }
        for (Part& part : parts_) {
            part.process.server_name = name;
            lend_to_gossip(all, part.process.cluster);
            check_timings(setter(part, "cluster"), part.process.cluster);
            check_who_shares(setter(part, "lease-database"), context_.host,
                             part.process.lease_database, part.config);
        }
    }

    void read_clients(Part& part) const {
        const Section& dhcp = part.dhcp;
        Config& config = part.config;
        const OptionSchema& schema = config.option_schema;
        config.options = read_options(dhcp, schema);
        if (config.family == Family::V6) {
            config.relay_supplied_options = read_relay_supplied_options(dhcp, schema);
            config.mac_sources = read_mac_sources(dhcp);
        }
        config.client_classes = read_client_classes(dhcp, schema);
        config.hook = read_packet_hook(dhcp);
        ReservationReader reservations(dhcp, schema);
        reservations.read(dhcp, nullptr);
        read_subnets(dhcp, schema, reservations, config);
        leave_out_unusable_addresses(config);
        reservations.finish(dhcp, config);
        leave_out_used_addresses(file_, dhcp, context_.host, config);
        finish_classes(dhcp, config);
        finish_hooks(dhcp, json_, context_.read_file, config);
        read_event_libraries(dhcp, json_, context_, config);
        if (depends_on_relay_information(config)) config.stash_agent_options = true;
    }

    /// Adds the sockets of Control-agent, and this server's urls in high-availability.
    void add_sockets(std::vector<ControlSocketConfig>& sockets) const {
        add_control_agent(file_, context_.read_file, sockets);
        for (const Part& part : parts_) {
            add_peer_sockets(file_, part.dhcp, context_.read_file, part.config, sockets);
        }
    }

    void check_accounts(const ProcessSettings& process) const {
        const auto needs_tables = [](const auto& socket) {
            return socket.accounts || socket.sign_on;
        };
        if (process.lease_database.type != DatabaseType::Memory ||
            std::ranges::none_of(process.control_sockets, needs_tables))
            return;
        parts_.front().dhcp.error(
            "lease-database",
            "leases that live in memory have no accounts: use an SQL "
            "database, or remove 'accounts' and 'openid-connect' from the control sockets");
    }

    /// Gives logs and unix sockets their full names.
    void place_files(std::vector<ControlSocketConfig>& sockets) {
        LogsFound logs;
        for (Part& part : parts_) {
            place_logs(part.dhcp, context_.environment, context_.host, part.process.loggers, logs);
        }
        place_sockets(parts_.front().dhcp, context_.environment, context_.host, logs, sockets);
    }

    const Section& file_;
    bool json_;
    const LoadContext& context_;
    std::vector<Part> parts_;
};

}  // namespace

Configs compile_sections(const Section& file, bool json, const LoadContext& context,
                         std::optional<DnsSettings> dns) {
    return SectionCompiler(file, json, context).run(std::move(dns));
}

void complete_sections(ConfigNode& root) {
    ConfigNode *const v4 = root.find("Dhcp4"), *const v6 = root.find("Dhcp6");
    if (v4 == nullptr || v6 == nullptr) return;
    for (const std::string_view key : {"lease-database", "cluster", "multi-threading",
                                       "lease-history", "control-sockets", "control-socket"}) {
        for (const auto& [into, from] : {std::pair(v4, v6), std::pair(v6, v4)}) {
            const bool has_own = key.starts_with("control-socket")
                                     ? into->has("control-socket") || into->has("control-sockets")
                                     : into->has(key);
            if (from->has(key) && !has_own) into->set(key, *from->find(key));
        }
    }
}

}  // namespace leasehold
