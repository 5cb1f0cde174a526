#include "store/devices/relay_store.h"

#include <algorithm>
#include <map>
#include <ranges>

#include "store/cells.h"
#include "store/devices/device_statements.h"

namespace leasehold {

Result<std::vector<RelayStatus>> RelayStore::read() {
    const auto heard = database_.run(statements::kRelaysHeard, {});
    if (!heard) return std::unexpected(heard.error());
    const auto subnets = database_.run(statements::kRelaySubnets, {});
    if (!subnets) return std::unexpected(subnets.error());
    std::map<Ip, RelayStatus> relays;
    for (const Row& row : heard->rows) {
        const auto address = Ip::from_text(string_of(row.at(1)));
        if (!address) continue;
        const DatabaseTime now{number_of(row.at(0))}, first{number_of(row.at(3))},
            last{number_of(row.at(4))};
        const auto rate =
            static_cast<std::uint64_t>(now - last < kRelayRecent ? number_of(row.at(5)) : 0);
        RelayStatus& relay =
            relays.try_emplace(*address, RelayStatus{.relay = *address, .first_seen = first})
                .first->second;
        relay.first_seen = std::min(relay.first_seen, first);
        relay.last_seen = std::max(relay.last_seen, last);
        relay.per_minute = std::max(relay.per_minute, rate);
        relay.hearers.push_back({string_of(row.at(2)), last, rate});
    }
    for (const Row& row : subnets->rows) {
        const auto relay = relays.find(Ip::from_text(string_of(row.at(0))).value_or(Ip()));
        if (relay == relays.end()) continue;
        relay->second.subnet_ids.push_back(static_cast<std::uint32_t>(number_of(row.at(1))));
    }
    for (RelayStatus& relay : relays | std::views::values) {
        std::erase_if(relay.hearers, [&](const RelayStatus::Hearer& one) {
            return relay.last_seen - one.last_seen >= kRelayRecent;
        });
        std::ranges::sort(relay.hearers, {}, &RelayStatus::Hearer::frontend);
    }
    return relays | std::views::values | std::views::as_rvalue | std::ranges::to<std::vector>();
}

Result<void> RelayStore::add(const std::string& frontend, std::span<const RelayNews> news) {
    if (news.empty()) return {};
    std::vector<std::string> texts;
    texts.reserve(news.size());  // the statements point into it
    std::vector<BoundStatement> steps;
    for (const RelayNews& one : news) {
        const std::string_view relay = texts.emplace_back(one.relay.text());
        steps.push_back(
            {&statements::kRelayHeardAdd, scalars_of({relay, std::string_view(frontend), one.age.us,
                                                      static_cast<std::int64_t>(one.per_minute)})});
    }
    return database_.write(steps);
}

Result<void> RelayStore::add(std::span<const RelaySubnet> subnets) {
    if (subnets.empty()) return {};
    std::vector<std::string> texts;
    texts.reserve(subnets.size());  // the statements point into it
    std::vector<BoundStatement> steps;
    for (const RelaySubnet& one : subnets) {
        const std::string_view relay = texts.emplace_back(one.relay.text());
        steps.push_back(
            {&statements::kRelaySubnetAdd, scalars_of({relay, std::int64_t{one.subnet_id}})});
    }
    return database_.write(steps);
}

Result<void> RelayStore::forget_old() {
    return database_.write({{&statements::kRelaysForget, scalars_of({kRelayKept.us})},
                            {&statements::kRelaySubnetsForget, scalars_of({kRelayKept.us})}});
}

}  // namespace leasehold
