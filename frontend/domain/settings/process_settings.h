#pragma once
// The settings that a frontend has once, however many families it serves. Most may stand in either
// Dhcp4 or Dhcp6. The rules of DHCP never read them: those have a Config for each family.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "codec/family.h"
#include "domain/dns/dns_settings.h"
#include "domain/settings/cluster_settings.h"
#include "domain/settings/control_settings.h"
#include "domain/settings/database_settings.h"
#include "domain/settings/log_settings.h"

namespace leasehold {

struct ProcessSettings {
    /// this-server-name or LEASEHOLD_NAME; empty: use the host's name.
    std::string server_name;
    DatabaseConfig lease_database;
    std::vector<DatabaseConfig> hosts_databases;  ///< in the order in which they are asked
    /// config-control; nullopt: no family takes its configuration from a database.
    std::optional<ConfigControl> config_control;
    HistoryConfig lease_history;
    ClusterConfig cluster;
    /// multi-threading.thread-pool-size; 0: choose by the number of cores.
    unsigned workers = 0;
    /// multi-threading.packet-queue-size: how many datagrams may wait in one lane.
    std::size_t lane_size = 1024;
    std::vector<ControlSocketConfig> control_sockets;
    /// The loggers of Dhcp4, or of Dhcp6 if the frontend serves only DHCPv6.
    std::vector<LoggerConfig> loggers;
    /// The loggers of Dhcp6 if the frontend serves both families. Only config-get shows them.
    std::vector<LoggerConfig> unused_loggers;
    /// DhcpDdns, from this file or from dhcp-ddns/config-file. nullopt: there is none, and DNS
    /// updates go to kea-dhcp-ddns.
    std::optional<DnsSettings> dns;
    bool operator==(const ProcessSettings&) const = default;
};

}  // namespace leasehold
