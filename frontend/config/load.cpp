#include "config/load.h"

#include <algorithm>

#include "config/check.h"
#include "config/document/document.h"
#include "config/document/parts.h"
#include "config/document/secrets.h"
#include "config/document/tool_view.h"
#include "config/document/value.h"
#include "config/keywords/keywords.h"
#include "config/readers.h"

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
    config.loggers = read_loggers(dhcp);
    if (config.family == Family::V6) config.server_id = read_server_id(dhcp);
    config.registers_addresses = dhcp.boolean("allow-address-registration").value_or(true);
}

/// Needs the lease database.
void read_lease_checks(const Section& dhcp, Config& config) {
    const auto checks = dhcp.map("sanity-checks");
    if (!checks) return;
    const std::string name = checks->text("lease-checks").value_or("");
    for (std::size_t i = 0; i < std::size(kLeaseChecksNames); ++i) {
        if (!equal_ignoring_case(name, kLeaseChecksNames[i])) continue;
        config.lease_checks = static_cast<LeaseChecks>(i);
    }
    const bool deletes = config.lease_checks == LeaseChecks::Delete ||
                         config.lease_checks == LeaseChecks::FixOrDelete;
    if (deletes && config.lease_database.type != DatabaseType::Memory) {
        checks->note("lease-checks",
                     "the frontend warns instead of deleting leases, because frontends with other "
                     "subnets may share this database");
    }
}

void read_threads(const Section& dhcp, Config& config) {
    const auto threads = dhcp.map("multi-threading");
    if (!threads) return;
    config.workers = threads->integer("thread-pool-size").value_or(0);
    if (!threads->boolean("enable-multi-threading").value_or(true)) config.workers = 1;
    const auto size = threads->integer("packet-queue-size").value_or(0);
    if (size != 0) config.lane_size = size;
}

/// The name of this server: the environment over high availability's this-server-name, so that one
/// file does for every host.
void read_server_name(const Environment& environment, Config& config) {
    if (const auto name = environment("LEASEHOLD_NAME"); name && !name->empty()) {
        config.server_name = *name;
    }
}

/// The only section that counts, if there is one.
std::optional<Family> only_family(OtherSections others) {
    if (others == OtherSections::Check) return std::nullopt;
    return others == OtherSections::Skip ? Family::V4 : Family::V6;
}

/// Takes everything that stands beside the section of this family out of the tree, unread.
void skip_other_sections(Family family, ConfigNode& root, ConfigProblems& problems) {
    const std::string ours = numbered("Dhcp", family);
    for (std::size_t i = root.keys.size(); i-- > 0;) {
        const Keyword* keyword = find_keyword(Scope::File, root.keys[i]);
        if (keyword == nullptr || keyword->name == ours) continue;
        problems.note(root.key_lines[i], root.keys[i],
                      "skipped: " + numbered("kea-dhcp", family) + " serves " + ours + " alone");
        const auto at = static_cast<std::ptrdiff_t>(i);
        root.children.erase(root.children.begin() + at);
        root.keys.erase(root.keys.begin() + at);
        root.key_lines.erase(root.key_lines.begin() + at);
    }
}

/// Is there anything to read? `wanted`: the section that is missed most.
bool check_tree(const ConfigNode& root, bool json, const std::string& wanted,
                ConfigProblems& problems) {
    if (root.kind != NodeKind::Map) {
        problems.error(root.line, "",
                       std::string(root.empty() ? "the file is empty: " : "") +
                           "expected a map with the keyword '" + wanted + "'");
        return false;
    }
    check_keywords(root, json, problems);
    if (root.find("Dhcp4") == nullptr && root.find("Dhcp6") == nullptr) {
        const bool of_agent = root.find("Control-agent") != nullptr;
        problems.error(root.line, "",
                       "'" + wanted + "' is missing" +
                           (of_agent ? ": move 'Control-agent' into the file that has it" : ""));
    }
    return true;
}

/// Writes into each section what the other one says for both: each is a document of its own.
void complete_sections(ConfigNode& root) {
    const auto section = [&](std::string_view name) {
        const auto found = std::ranges::find(root.keys, name) - root.keys.begin();
        return found == std::ssize(root.keys) ? nullptr
                                              : &root.children[static_cast<std::size_t>(found)];
    };
    ConfigNode *const v4 = section("Dhcp4"), *const v6 = section("Dhcp6");
    if (v4 == nullptr || v6 == nullptr) return;
    for (const std::string key : {"lease-database", "cluster", "multi-threading", "lease-history",
                                  "control-sockets", "control-socket"}) {
        for (const auto& [into, from] : {std::pair(v4, v6), std::pair(v6, v4)}) {
            const ConfigNode* said = from->find(key);
            const bool sockets =
                key.starts_with("control-socket") && (into->find("control-socket") != nullptr ||
                                                      into->find("control-sockets") != nullptr);
            if (said == nullptr || into->find(key) != nullptr || sockets) continue;
            into->children.push_back(*said);
            into->keys.push_back(key);
            into->key_lines.push_back(said->line);
        }
    }
}

/// Dhcp4 or Dhcp6, and what it says.
struct Part {
    Section dhcp;
    Config config;
};

/// Reads the sections of a file, which one server serves: what it has only once may stand in either
/// of them, and counts for both.
class PartsReader {
  public:
    PartsReader(const Section& file, bool json, const ReadFile& read_file,
                const Environment& environment, const HostFacts& host)
        : file_(file), json_(json), read_file_(read_file), environment_(environment), host_(host) {
        for (const Family family : {Family::V4, Family::V6}) {
            const auto found = file.map(numbered("Dhcp", family));
            if (!found) continue;
            Part& part = parts_.emplace_back(
                Part{Section(found->node(), found->path(), found->problems(), family), {}});
            part.config.family = family;
        }
    }

    std::vector<Config> run() {
        if (parts_.empty()) return {};
        for (Part& part : parts_) read_server(part);
        if (parts_.size() == 2) check_agreement(parts_[0], parts_[1]);
        share_relationships();
        for (Part& part : parts_) read_clients(part);
        share_sockets();
        std::vector<Config> configs;
        LogsFound logs;
        for (Part& part : parts_) place_logs(part.dhcp, environment_, host_, part.config, logs);
        for (Part& part : parts_) {
            place_sockets(part.dhcp, environment_, host_, logs, part.config);
            configs.push_back(std::move(part.config));
        }
        return configs;
    }

  private:
    /// The section that says it: the part's own, else the other one.
    const Section& setter(const Part& part, std::string_view key,
                          std::string_view old_key = {}) const {
        for (const Part* each : {&part, &parts_.front(), &parts_.back()}) {
            if (each->dhcp.has(key) || each->dhcp.has(old_key)) return each->dhcp;
        }
        return part.dhcp;
    }

    void read_server(Part& part) const {
        const Section& dhcp = part.dhcp;
        Config& config = part.config;
        read_globals(dhcp, config);
        read_threads(setter(part, "multi-threading"), config);
        config.lease_database =
            read_database(setter(part, "lease-database"), read_file_, environment_, host_);
        read_lease_checks(dhcp, config);
        const Section& hosts = setter(part, "hosts-databases", "hosts-database");
        config.hosts_databases = read_hosts_databases(hosts, read_file_, environment_, host_);
        // Each family says whether it looks for reservations there.
        config.asks_hosts_databases = &hosts == &dhcp && !config.hosts_databases.empty();
        config.cluster = read_cluster(setter(part, "cluster"));
        config.lease_history = read_history(setter(part, "lease-history"), config.lease_database);
        config.control_sockets = read_control_sockets(
            file_, setter(part, "control-sockets", "control-socket"), read_file_);
        config.option_schema = read_option_defs(dhcp);
        read_hooks(dhcp, json_, config.option_schema, environment_, config);
    }

    static void check_agreement(const Part& first, const Part& second) {
        const Config &one = first.config, &other = second.config;
        const auto agree = [&](std::string_view key, bool same, std::string_view old_key = {}) {
            const auto named_in = [&](const Section& dhcp) {
                return dhcp.has(key) ? key : old_key;
            };
            const std::string_view here = named_in(second.dhcp), there = named_in(first.dhcp);
            if (same || !second.dhcp.has(here) || !first.dhcp.has(there)) return;
            second.dhcp.error(here, "is not what stands in " + first.dhcp.path() + " at " +
                                        first.dhcp.problems().place(first.dhcp.line(there)) +
                                        ": one server serves both, so keep one of them");
        };
        agree("lease-database", one.lease_database == other.lease_database);
        agree("hosts-databases", one.hosts_databases == other.hosts_databases);
        agree("cluster", one.cluster == other.cluster);
        agree("multi-threading", one.workers == other.workers && one.lane_size == other.lane_size);
        agree("lease-history", one.lease_history == other.lease_history);
        agree("control-sockets", one.control_sockets == other.control_sockets, "control-socket");
    }

    /// Gossip is one for all relationships, and this server has one name.
    void share_relationships() {
        std::vector<HaRelationship> all;
        std::string name;
        for (const Part& part : parts_) {
            const auto& own = part.config.high_availability;
            all.insert(all.end(), own.begin(), own.end());
            if (name.empty()) name = part.config.server_name;
        }
        for (Part& part : parts_) {
            part.config.server_name = name;
            lend_to_gossip(all, part.config.cluster);
            check_timings(setter(part, "cluster"), part.config.cluster);
            check_who_shares(setter(part, "lease-database"), host_, part.config);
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
        ReservationReader reservations(dhcp, schema);
        reservations.read(dhcp, nullptr);
        read_subnets(dhcp, schema, reservations, config);
        leave_out_used_addresses(dhcp, host_, config);
        reservations.finish(dhcp, config);
        finish_classes(dhcp, config);
        finish_hooks(dhcp, json_, schema, config);
        read_server_name(environment_, config);
    }

    /// Whatever says where, the server takes all commands.
    void share_sockets() {
        std::vector<ControlSocketConfig> sockets = parts_.front().config.control_sockets;
        add_control_agent(file_, read_file_, sockets);
        for (Part& part : parts_) {
            part.config.control_sockets = sockets;
            add_peer_sockets(part.dhcp, read_file_, part.config);
            sockets = part.config.control_sockets;
        }
        for (Part& part : parts_) part.config.control_sockets = sockets;
    }

    const Section& file_;
    bool json_;
    const ReadFile& read_file_;
    const Environment& environment_;
    const HostFacts& host_;
    std::vector<Part> parts_;
};

}  // namespace

LoadedConfig load_config(const std::string& file, const ReadFile& read_file,
                         const Environment& environment, OtherSections others,
                         const HostFacts& host) {
    const auto text = read_file(file);
    if (!text) return {nullptr, nullptr, {{file, 0, "", text.error().message}}, {}};
    return parse_config(*text, file, read_file, environment, others, host);
}

LoadedConfig parse_config(std::string_view text, const std::string& file, const ReadFile& read_file,
                          const Environment& environment, OtherSections others,
                          const HostFacts& host) {
    ConfigProblems problems(file);
    LoadedConfig loaded;
    const auto only = only_family(others);
    if (const auto source = read_source(text, file, read_file, problems)) {
        problems.hide(find_secrets(source->text));
        auto root = read_tree(*source, problems);
        if (root && only) skip_other_sections(*only, *root, problems);
        if (root) undo_tool_view(*root, problems);
        const std::string wanted = numbered("Dhcp", only.value_or(Family::V4));
        if (root && check_tree(*root, source->json, wanted, problems)) {
            const Section top(*root, "", problems);
            auto configs = PartsReader(top, source->json, read_file, environment, host).run();
            complete_sections(*root);
            for (Config& config : configs) {
                config.document = json_document(*root, config.family);
                config.agent_document = json_agent(*root);
                config.parts = find_parts(config.document, config.family);
                (config.family == Family::V4 ? loaded.config : loaded.config6) =
                    std::make_shared<const Config>(std::move(config));
            }
        }
    }
    if (!problems.ok()) loaded.config = loaded.config6 = nullptr;
    loaded.errors = problems.take_errors();
    loaded.notes = problems.take_notes();
    return loaded;
}

}  // namespace leasehold
