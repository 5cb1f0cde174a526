#include "control/stores/host_search.h"

#include <algorithm>

#include "config/document/section.h"
#include "control/effective_document.h"
#include "control/host_json.h"
#include "control/subnet_rights.h"
#include "domain/settings/process_settings.h"

namespace leasehold {

HostCommand host_command(const CommandContext& context, const Config& config) {
    const bool any = !context.served.process->hosts_databases.empty();
    const bool of_other = any && !config.asks_hosts_databases;  // only the other family uses them
    const auto tables = of_other ? std::vector<HostTable*>() : context.store().topic.host_tables();
    const auto writable = std::ranges::find(tables, false, &HostTable::readonly);
    return {config, context.served, tables, writable == tables.end() ? nullptr : *writable,
            context.caller};
}

HostTarget target_in(Arguments& arguments) {
    const std::string target = arguments.text("operation-target", "default");
    if (target == "memory") return {true, false};
    if (target == "database") return {false, true};
    if (target != "all" && target != "default") {
        arguments.complain("The 'operation-target' value (" + target +
                           ") is not within expected set: (memory, database, all, default)");
    }
    return {};
}

void check_target(const HostCommand& command, Arguments& arguments) {
    target_in(arguments);
    if (arguments.has("base-revision"))
        arguments.complain("a hosts database has no 'base-revision'");
    if (command.table == nullptr) {
        arguments.complain("Host database not available: name one in hosts-databases of " +
                           numbered("Dhcp", command.config.family) +
                           ", without 'readonly', or use the operation-target 'memory'");
    }
}

void add_stored_hosts(const Config& config, const std::vector<HostRows>& stored,
                      std::vector<Json>& hosts) {
    // Parsed JSON takes up to 16 times the size of its text.
    std::size_t size = 0;
    for (const HostRows& rows : stored) {
        for (const Cell& cell : rows.front()) {
            if (const auto* text = std::get_if<std::string>(&cell)) size += text->size();
        }
    }
    require_memory(16 * size);
    std::vector<Json> found;
    found.reserve(stored.size());
    for (const HostRows& rows : stored) found.push_back(host_to_json(rows, config.family));
    complete_hosts(found, config);
    std::ranges::move(found, std::back_inserter(hosts));
}

bool may_see_host(const Caller& caller, const Configs& served, Family family, const Json& host) {
    if (!caller.is_limited()) return true;
    const Config& config = *served.of(family);
    const Subnet* subnet = config.subnet(host.value("subnet-id", 0U));
    if (subnet == nullptr || !may_use(caller, config, *subnet)) return false;
    const auto is_elsewhere = [&](const Json& text) {
        const Ip address =
            Ip::from_text(text.is_string() ? text.get<std::string>() : "").value_or(Ip());
        return !address.is_unspecified() && !subnet->prefix.contains(address);
    };
    const auto is_visible_prefix = [&](const Json& text) {
        const auto prefix = Prefix::from_text(text.is_string() ? text.get<std::string>() : "");
        return prefix && may_see(caller, served, LeaseKind::Pd, subnet->id, prefix->address);
    };
    const Json addresses = host.value(family == Family::V4 ? "ip-address" : "ip-addresses", Json());
    return std::ranges::none_of(addresses, is_elsewhere) &&
           std::ranges::all_of(host.value("prefixes", Json()), is_visible_prefix);
}

Result<std::vector<Json>> find_hosts(const HostCommand& command, const HostSearch& search,
                                     HostTarget target) {
    std::vector<Json> hosts;
    if (target.file) hosts = hosts_of_file(command.served, command.config.family, search);
    complete_hosts(hosts, command.config);
    for (HostTable* table : target.database ? command.tables : std::vector<HostTable*>()) {
        const auto stored = table->find(command.config.family, search);
        if (!stored) return std::unexpected(stored.error());
        add_stored_hosts(command.config, *stored, hosts);
    }
    std::erase_if(hosts, [&](const Json& host) {
        return !may_see_host(command.caller, command.served, command.config.family, host);
    });
    return hosts;
}

}  // namespace leasehold
