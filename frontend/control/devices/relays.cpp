// The relays that the cluster has heard: relay-list.

#include "control/reports/report_parts.h"
#include "store/devices/relay_store.h"

namespace leasehold {

namespace {

Json relay_json(const RelayStatus& relay, const Config& config) {
    Json json{{"service", numbered("dhcp", config.family)},
              {"relay", relay.relay.text()},
              {"first-message", relay.first_seen.us / seconds(1).us},
              {"last-message", relay.last_seen.us / seconds(1).us},
              {"messages-per-minute", relay.per_minute},
              {"subnets", Json::array()},
              {"frontends", Json::array()}};
    for (const std::uint32_t id : relay.subnet_ids) {
        json["subnets"].push_back({{"subnet-id", id}});
        if (const Subnet* subnet = config.subnet(id))
            json["subnets"].back()["subnet"] = subnet->text();
    }
    for (const RelayStatus::Hearer& one : relay.hearers) {
        json["frontends"].push_back({{"name", one.frontend},
                                     {"last-message", one.last_seen.us / seconds(1).us},
                                     {"messages-per-minute", one.per_minute}});
    }
    return json;
}

CommandAnswer relay_list(const CommandContext& context) {
    RelayStore* const store = context.store().stores.relays;
    Json listed = Json::array();
    if (store == nullptr) {
        return {CommandResult::Empty,
                "A lease-database in memory keeps no list of relays.",
                {{"relays", listed}}};
    }
    const auto relays = store->read();
    if (!relays) return failed(relays.error().message);
    for (const RelayStatus& relay : *relays) {
        const auto& config = context.served.of(relay.relay.is_v4() ? Family::V4 : Family::V6);
        if (config != nullptr) listed.push_back(relay_json(relay, *config));
    }
    const std::size_t count = listed.size();
    return found_some(count, "relay", {{"relays", std::move(listed)}});
}

constexpr CommandRow kRelayCommands[] = {
    {"relay-list",
     "lists the relays, each with its subnets, rate, last message and the frontends that hear it",
     relay_list, CommandFamily::Any, Role::ReadOnly, RunsOn::StoreThread, takes("")},
};

}  // namespace

std::span<const CommandRow> relay_rows() { return kRelayCommands; }

}  // namespace leasehold
