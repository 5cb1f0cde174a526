// The DHCP servers outside this cluster that clients have chosen: other-server-list and -del.

#include <algorithm>
#include "config/expected_servers.h"
#include "control/reports/report_parts.h"
#include "store/devices/other_server_store.h"

namespace leasehold {

namespace {

CommandAnswer without_server_table() {
    return {CommandResult::Empty,
            "A lease-database in memory keeps no list of other servers.",
            {{"servers", Json::array()}, {"expected-servers", Json::object()}}};
}

Json other_server_json(const OtherServer& server, const Config& config, bool is_expected) {
    Json json{{"service", numbered("dhcp", server.family)},
              {"subnet-id", server.subnet_id},
              {"server", server_identifier_text(server.identifier, server.family)},
              {"first-seen", server.first_seen.us / seconds(1).us},
              {"last-seen", server.last_seen.us / seconds(1).us},
              {"client", server.client},
              {"expected", is_expected},
              {"alert", !is_expected && server.is_recent()}};
    if (const Subnet* subnet = config.subnet(server.subnet_id)) json["subnet"] = subnet->text();
    if (!server.address.is_unspecified()) json["ip-address"] = server.address.text();
    return json;
}

CommandAnswer other_server_list(const CommandContext& context) {
    OtherServerStore* const store = context.store().stores.other_servers;
    if (store == nullptr) return without_server_table();
    const auto servers = store->read();
    if (!servers) return failed(servers.error().message);
    Json listed = Json::array(), all_expected;
    for (const Family family : context.served.families()) {
        const std::set<Bytes> expected = expected_servers(context.served, family);
        Json& texts = all_expected[numbered("dhcp", family)] = Json::array();
        for (const Bytes& identifier : expected)
            texts.push_back(server_identifier_text(identifier, family));
        for (const OtherServer& server : *servers) {
            if (server.family != family || !server.is_confirmed()) continue;
            listed.push_back(other_server_json(server, *context.served.of(family),
                                               expected.contains(server.identifier)));
        }
    }
    const std::size_t count = listed.size();
    return found_some(
        count, "other server",
        {{"servers", std::move(listed)}, {"expected-servers", std::move(all_expected)}});
}

CommandAnswer other_server_del(const CommandContext& context) {
    Arguments arguments(context.arguments);
    const std::string text = arguments.text("server");
    const Family family = server_identifier_of(text, Family::V4) ? Family::V4 : Family::V6;
    const auto identifier = server_identifier_of(text, family);
    if (!identifier) arguments.complain("'server' must be an IPv4 address or a DUID");
    if (const auto& wrong = arguments.wrong()) return *wrong;
    OtherServerStore* const store = context.store().stores.other_servers;
    if (store == nullptr) return without_server_table();
    const auto is_listed = [&](const auto& servers) {
        return std::ranges::any_of(servers, [&](const OtherServer& one) {
            return one.family == family && one.identifier == *identifier;
        });
    };
    const auto removed = context.is_dry_run() ? store->read().transform(is_listed)
                                              : store->remove(family, *identifier);
    if (!removed) return failed(removed.error().message);
    if (!*removed) return {CommandResult::Empty, "The server is not listed.", nullptr};
    if (context.is_dry_run()) return dry_run_answer("forget the server " + text);
    return {CommandResult::Done, "The server is forgotten until a client names it again.", nullptr};
}

constexpr CommandRow kOtherServerCommands[] = {
    {"other-server-list", "lists the other DHCP servers that clients have chosen, by subnet",
     other_server_list, CommandFamily::Any, Role::ReadOnly, RunsOn::StoreThread, takes("")},
    {"other-server-del", "forgets another `server`, which ends its alert", other_server_del,
     CommandFamily::Any, Role::Operator, RunsOn::StoreThread, takes("dry-run server")},
};

}  // namespace

std::span<const CommandRow> other_server_rows() { return kOtherServerCommands; }

}  // namespace leasehold
