#include "server/own_identifiers.h"

#include <algorithm>
#include <array>
#include <utility>

#include "codec/duid.h"
#include "domain/settings/process_settings.h"

namespace leasehold {

namespace {

constexpr std::uint16_t kEthernet = 1;
/// ISC's enterprise number, which is Kea's default.
constexpr std::uint32_t kKeasEnterprise = 2495;

/// The other frontends must know these addresses, so that they give them to no client.
void add_own_in_pools(const Config& config, std::vector<Ip>& addresses) {
    for (const Subnet& subnet : config.subnets) {
        for (const auto& [address, user] : subnet.used) {
            if (user == AddressUser::ThisHost && subnet.pool_of(address) != nullptr) {
                addresses.push_back(address);
            }
        }
    }
}

}  // namespace

std::optional<Bytes> duid_of(const ServerIdConfig& config) {
    using Type = ServerIdConfig::Type;
    const Bytes& identifier = config.identifier;
    if (identifier.empty()) return std::nullopt;
    const std::uint16_t hardware = config.hardware_type != 0 ? config.hardware_type : kEthernet;
    std::array<std::uint8_t, 16> uuid{};
    switch (config.type) {
        case Type::Llt:
            if (config.time == 0) return std::nullopt;
            return make_duid_llt(hardware, config.time, identifier);
        case Type::Ll:
            return make_duid_ll(hardware, identifier);
        case Type::En:
            return make_duid_en(config.enterprise != 0 ? config.enterprise : kKeasEnterprise,
                                identifier);
        case Type::Uuid:
            if (identifier.size() != uuid.size()) return std::nullopt;
            std::ranges::copy(identifier, uuid.begin());
            return make_duid_uuid(uuid);
    }
    return std::nullopt;
}

ServerIdentifiers own_identifiers(const Configs& configs, std::vector<Ip> addresses) {
    ServerIdentifiers own;
    if (configs.v4 != nullptr) own.ours = std::move(addresses);
    for (const Family family : configs.families()) add_own_in_pools(*configs.of(family), own.ours);
    for (const SharedAddress& one : configs.process->cluster.shared_addresses) {
        own.shared.push_back(one.address);
        if (one.address.is_v4() && configs.v4 != nullptr) own.ours.push_back(one.address);
    }
    std::ranges::sort(own.ours);
    own.ours.erase(std::ranges::unique(own.ours).begin(), own.ours.end());
    if (configs.v6 == nullptr || !configs.v6->server_id) return own;
    if (auto duid = duid_of(*configs.v6->server_id)) own.duids.push_back(std::move(*duid));
    return own;
}

}  // namespace leasehold
