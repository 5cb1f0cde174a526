#pragma once
// The parameters of the library radius: its servers, and what it tells them about clients.

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "codec/radius/radius_dictionary.h"
#include "domain/expression.h"
#include "domain/hooks/hook_settings.h"
#include "domain/reservation.h"

namespace leasehold {

struct RadiusServer {
    std::string name;  ///< an address or a host's name
    std::uint16_t port = 0;
    std::string secret;

    std::string text() const { return name + " port " + std::to_string(port); }
    bool operator==(const RadiusServer&) const = default;
};

/// The servers of access, or those of accounting, and how they are asked.
struct RadiusServers {
    std::vector<RadiusServer> list = {};      ///< empty: the service is off
    std::optional<Ip> source = std::nullopt;  ///< bindaddr
    Duration timeout = seconds(10);           ///< for a first try
    std::uint32_t retries = 3;                ///< further tries at each server
    Duration deadtime = seconds(30);          ///< for so long a silent server is tried last
    bool requires_message_authenticator = true;

    /// How long each try of a round waits; the first round is 0. The pause before a repeat doubles
    /// up to 16 s (RFC 5080 §2.2.1). No repeat follows the last round, so it needs no back-off.
    Duration wait_in_round(std::size_t round) const {
        if (round >= retries) return timeout;
        const Duration doubled{timeout.us << std::min<std::size_t>(round, 4)};
        return std::max(timeout, std::min(doubled, seconds(16)));
    }
    /// How long all tries of a request take at most.
    Duration patience() const {
        Duration of_server;
        for (std::size_t round = 0; round <= retries; ++round) {
            of_server = of_server + wait_in_round(round);
        }
        return {of_server.us * static_cast<std::int64_t>(list.size())};
    }
    bool operator==(const RadiusServers&) const = default;
};

/// An entry of `attributes`.
struct ConfiguredAttribute {
    RadiusDefinition definition;
    Bytes value = {};
    std::optional<Expression> expression = std::nullopt;  ///< computes the value; only for access
    bool operator==(const ConfiguredAttribute&) const = default;
};

struct RadiusAccess {
    RadiusServers servers = {};
    std::vector<ConfiguredAttribute> attributes = {};
    IdentifierType identifier = IdentifierType::ClientId;  ///< becomes the User-Name
    bool reselects_by_address = false, reselects_by_pool = false;
    Duration cache_time = seconds(3600), reject_cache_time = seconds(60);
    std::uint32_t pending_max = 0;  ///< 0: only the room for waiting messages limits the requests
    FailureRules failures = {};
    bool operator==(const RadiusAccess&) const = default;
};

struct RadiusSettings {
    RadiusAccess access = {};
    RadiusServers accounting_servers = {};
    std::vector<ConfiguredAttribute> accounting_attributes = {};

    // How identifiers are spelt.
    bool canonical_mac_address = false, pops_zeros = false, prefers_text = false;
    bool extracts_duid = true;

    /// By subnet id. The key 0 has the port of all other subnets.
    std::map<std::uint32_t, std::uint32_t> nas_ports = {};
    /// The ids of the subnets that RADIUS is not used for.
    std::set<std::uint32_t> exempt_subnets = {};

    bool decides() const { return !access.servers.list.empty(); }
    bool decides_in(std::uint32_t subnet_id) const {
        return decides() && !exempt_subnets.contains(subnet_id);
    }
    bool accounts_in(std::uint32_t subnet_id) const {
        return !accounting_servers.list.empty() && !exempt_subnets.contains(subnet_id);
    }
    std::uint32_t nas_port_of(std::uint32_t subnet_id) const {
        auto found = nas_ports.find(subnet_id);
        if (found == nas_ports.end()) found = nas_ports.find(0);
        return found == nas_ports.end() ? subnet_id : found->second;
    }
    bool operator==(const RadiusSettings&) const = default;
};

}  // namespace leasehold
