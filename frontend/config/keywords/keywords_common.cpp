// tidy: table
// The keywords that both families share: databases, control sockets, loggers, and DhcpDdns.
#include "config/keywords/keyword_rows.h"

namespace leasehold {
namespace {

using enum ValueType;
using enum KeywordStatus;

constexpr Scopes kDatabases = Scope::LeaseDatabase | Scope::OtherDatabase;
constexpr Scopes kSockets = Scope::ControlSocket | Scope::ControlAgent;
constexpr auto kOwnSocket = "each program takes its own commands";
constexpr auto kNoFile = "leases live in a database, not in a file of lines";
constexpr auto kForD2 =
    "only kea-dhcp-ddns uses this section's address, port, ncr-*, sockets, loggers and libraries";
constexpr auto kZonesTest = "ConfigDnsZones.ReadsZonesServersAndKeys";

// clang-format off
constexpr Keyword kCommonKeywords[] = {
    // databases
    {Scope::Dhcp4 | Scope::Dhcp6, "lease-database", Map, Built, "ConfigDatabase.ReadsEveryType", "", Scope::LeaseDatabase},
    {Scope::Dhcp4 | Scope::Dhcp6, "hosts-database", Map, Built, "ConfigDatabase.ReadsHostsDatabases", "", Scope::OtherDatabase},
    {Scope::Dhcp4 | Scope::Dhcp6, "hosts-databases", MapList, Built, "ConfigDatabase.ReadsHostsDatabases", "", Scope::OtherDatabase},
    {kDatabases, "type", Word, Built, "ConfigDatabase.ReadsEveryType", "", Scope::Free, 0, 0, "memfile|sqlite|postgresql|mysql"},
    {kDatabases, "name", Text, Built, "ConfigDatabase.ReadsEveryType"},
    {kDatabases, "user", Text, Built, "ConfigDatabase.ReadsEveryType"},
    {kDatabases, "password", Text, Built, "ConfigDatabase.TakesThePasswordFromTheEnvironmentFirst"},
    {kDatabases, "password-file", Text, Built, "ConfigDatabase.TakesThePasswordFromTheEnvironmentFirst"},
    {kDatabases, "host", Text, Built, "ConfigDatabase.ReadsEveryType"},
    {kDatabases, "port", Integer, Built, "ConfigDatabase.ReadsEveryType", "", Scope::Free, 0, 65535},
    {kDatabases, "connect-timeout", Integer, Built, "ConfigDatabase.KeepsRetryKeysOnlyWhenGiven", "", Scope::Free, 1, 65535},
    {kDatabases, "retry-on-startup", Boolean, Built, "ConfigDatabase.KeepsRetryKeysOnlyWhenGiven"},
    {kDatabases, "max-reconnect-tries", Integer, Built, "ConfigDatabase.KeepsRetryKeysOnlyWhenGiven"},
    {kDatabases, "reconnect-wait-time", Integer, Built, "ConfigDatabase.KeepsRetryKeysOnlyWhenGiven"},
    {kDatabases, "on-fail", Word, Built, "ConfigDatabase.KeepsRetryKeysOnlyWhenGiven", "", Scope::Free, 0, 0, "stop-retry-exit|serve-retry-exit|serve-retry-continue"},
    {kDatabases, "read-timeout", Integer, Built, "store/mysql/mysql_connect_test.cpp", "", Scope::Free, 0, 86400},
    {kDatabases, "write-timeout", Integer, Built, "store/mysql/mysql_connect_test.cpp", "", Scope::Free, 0, 86400},
    {kDatabases, "tcp-user-timeout", Integer, Built, "store/postgres/postgres_connect_test.cpp", "", Scope::Free, 0, 86400},
    {Scope::LeaseDatabase, "readonly", Boolean, Built, "ConfigDatabase.RefusesWhatBelongsToAnotherType"},
    {Scope::OtherDatabase, "readonly", Boolean, Built, "ConfigDatabase.ReadsHostsDatabases"},
    {kDatabases, "trust-anchor", Text, Built, "store/postgres/postgres_connect_tls_test.cpp"},
    {kDatabases, "cert-file", Text, Built, "store/postgres/postgres_connect_tls_test.cpp"},
    {kDatabases, "key-file", Text, Built, "store/postgres/postgres_connect_tls_test.cpp"},
    {kDatabases, "cipher-list", Text, Built, "store/mysql/mysql_connect_tls_test.cpp"},
    {kDatabases, "ssl-mode", Word, Built, "store/postgres/postgres_connect_tls_test.cpp", "", Scope::Free, 0, 0, "disable|prefer|require|verify-ca|verify-full"},
    {kDatabases, "persist", Boolean, Built, "ConfigDatabase.ReadsEveryType"},
    {kDatabases, "lfc-interval", Integer, NoEffect, kNoFile},
    {kDatabases, "max-row-errors", Integer, NoEffect, kNoFile, "0"},
    {kDatabases, "consistency", Text, NoEffect, "it spoke of Cassandra"},
    {kDatabases, "serial-consistency", Text, NoEffect, "it spoke of Cassandra"},
    {kDatabases, "request-timeout", Integer, NoEffect, "it spoke of Cassandra"},
    {kDatabases, "tcp-keepalive", Integer, NoEffect, "it spoke of Cassandra"},
    {kDatabases, "tcp-nodelay", Boolean, NoEffect, "it spoke of Cassandra"},
    {kDatabases, "keyspace", Text, NoEffect, "it spoke of Cassandra"},
    {kDatabases, "contact-points", Text, NoEffect, "it spoke of Cassandra"},

    // Leasehold's own: the program that is asked about messages
    {Scope::Dhcp4 | Scope::Dhcp6, "packet-hook", Map, Built, "ConfigPacketHook.ReadsEveryKeyword", "", Scope::DecidingHook},
    {Scope::DecidingHook, "program", Text, Built, "system/hooks/test_hooks.py"},
    {Scope::DecidingHook, "arguments", TextList, Built, "system/hooks/test_hooks.py"},
    {Scope::DecidingHook, "socket", Text, Built, "system/hooks/test_hooks.py"},
    {Scope::DecidingHook, "on-failure", Word, Built, "talks/hooks/failure.talk", "", Scope::Free, 0, 0, "continue|drop"},
    {Scope::DecidingHook, "client-classes", TextList, Built, "talks/hooks/asked_by_class.talk"},
    {Scope::DecidingHook, "timeout", Integer, Built, "server/hooks/hook_broker_test.cpp", "", Scope::Free, 1, 60000},
    {Scope::DecidingHook, "stale-time", Integer, Built, "server/hooks/hook_broker_test.cpp"},
    {Scope::DecidingHook, "cache-size", Integer, Built, "server/hooks/hook_broker_test.cpp", "", Scope::Free, 0, 4095},

    // Leasehold's own: the receivers of lease events
    {Scope::Dhcp4 | Scope::Dhcp6, "event-subscribers", MapList, Built, "events/subscriptions_config_test.cpp", "", Scope::Subscriber},
    {Scope::Subscriber, "name", Text, Built, "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "url", Text, Built, "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "secret", Text, Built, "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "secret-file", Text, Built, "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "trust-anchor", Text, Built, "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "http-headers", MapList, Built, "events/subscriptions_config_test.cpp", "", Scope::HttpHeader},
    {Scope::Subscriber, "proxy", Text, Built, "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "program", Text, Built, "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "arguments", TextList, Built, "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "events", TextList, Built, "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "delivery", Word, Built, "events/subscriptions_config_test.cpp", "", Scope::Free, 0, 0, "once|everywhere"},
    {Scope::Subscriber, "timeout", Integer, Built, "events/subscriptions_config_test.cpp", "", Scope::Free, 1, 300000},
    {Scope::Subscriber, "max-batch", Integer, Built, "events/subscriptions_config_test.cpp", "", Scope::Free, 1, 5000},
    {Scope::Subscriber, "max-backlog", Integer, Built, "events/subscriptions_config_test.cpp", "", Scope::Free, 1},
    {Scope::Subscriber, "max-age", Integer, Built, "events/subscriptions_config_test.cpp", "", Scope::Free, 1},
    {Scope::Subscriber, "max-backlog-age", Integer, Built, "system/events/test_events_settings.py", "", Scope::Free, 1},

    // Leasehold's own: how frontends hear of each other
    {Scope::Dhcp4 | Scope::Dhcp6, "cluster", Map, Built, "ConfigCluster.ReadsEveryKeyword", "", Scope::Cluster},
    {Scope::Cluster, "address", Text, Built, "ConfigCluster.ReadsEveryKeyword"},
    {Scope::Cluster, "port", Integer, Built, "ConfigCluster.ReadsEveryKeyword", "", Scope::Free, 1, 65535},
    {Scope::Cluster, "key", Text, Built, "ConfigCluster.TakesAKeyAsHexadecimalOrAsText"},
    {Scope::Cluster, "previous-key", Text, Built, "ConfigCluster.TakesThePreviousKeyToo"},
    {Scope::Cluster, "seeds", TextList, Built, "ConfigCluster.ReadsSeedsWithAndWithoutAPort"},
    {Scope::Cluster, "heartbeat-delay", Integer, Built, "ConfigCluster.ReadsEveryKeyword", "", Scope::Free, 50, 60000},
    {Scope::Cluster, "max-response-delay", Integer, Built, "ConfigCluster.ReadsEveryKeyword", "", Scope::Free, 50, 600000},
    {Scope::Cluster, "max-ack-delay", Integer, Built, "ConfigCluster.ReadsEveryKeyword", "", Scope::Free, 1000, 3600000},
    {Scope::Cluster, "weight", Integer, Built, "ConfigCluster.ReadsEveryKeyword", "", Scope::Free, 1, 1000},

    // Leasehold's own: what became of leases
    {Scope::Dhcp4 | Scope::Dhcp6, "lease-history", Map, Built, "ConfigHistory.ReadsEveryKeyword", "", Scope::LeaseHistory},
    {Scope::LeaseHistory, "enabled", Boolean, Built, "store/store_options_test.cpp"},
    {Scope::LeaseHistory, "retention", Integer, Built, "server/database/housekeeping_test.cpp", "", Scope::Free, 0, 4294967295},

    // control sockets, and the agent of Kea before 3.2
    {kSockets, "socket-type", Word, Built, "ConfigControl.ReadsEveryKindOfSocket", "", Scope::Free, 0, 0, "unix|http|https"},
    {Scope::ControlSocket | Scope::AgentSocket, "socket-name", Text, Built, "ConfigControl.ReadsEveryKindOfSocket"},
    {Scope::AgentSocket, "socket-type", Word, Built, "ConfigControl.MapsAControlAgentToControlSockets", "", Scope::Free, 0, 0, "unix"},
    {Scope::ControlSocket, "socket-address", Text, Built, "ConfigControl.ReadsEveryKindOfSocket"},
    {Scope::ControlSocket, "socket-port", Integer, Built, "ConfigControl.ReadsEveryKindOfSocket", "", Scope::Free, 1, 65535},
    {kSockets, "trust-anchor", Text, Built, "server/control/control_tls_test.cpp"},
    {kSockets, "cert-file", Text, Built, "server/control/control_tls_test.cpp"},
    {kSockets, "key-file", Text, Built, "server/control/control_tls_test.cpp"},
    {kSockets, "cert-required", Boolean, Built, "server/control/control_tls_test.cpp"},
    {kSockets, "http-headers", MapList, Built, "server/control/control_http_test.cpp", "", Scope::HttpHeader},
    {Scope::HttpHeader, "name", Text, Built, "server/control/control_http_test.cpp"},
    {Scope::HttpHeader, "value", Text, Built, "server/control/control_http_test.cpp"},
    {Scope::ControlSocket | Scope::AuthenticationClient, "role", Word, Built, "ConfigControl.ReadsRoles", "", Scope::Free, 0, 0, "read-only|operator|admin"},
    {kSockets, "authentication", Map, Built, "server/control/control_http_test.cpp", "", Scope::Authentication},
    {Scope::Authentication, "type", Word, Built, "ConfigControl.ReadsWhoMaySendCommands", "", Scope::Free, 0, 0, "basic"},
    {Scope::Authentication, "realm", Text, Built, "server/control/control_http_test.cpp"},
    {Scope::Authentication, "directory", Text, Built, "ConfigControl.ReadsWhoMaySendCommands"},
    {Scope::Authentication, "clients", MapList, Built, "ConfigControl.ReadsWhoMaySendCommands", "", Scope::AuthenticationClient},
    {Scope::AuthenticationClient, "user", Text, Built, "ConfigControl.ReadsWhoMaySendCommands"},
    {Scope::AuthenticationClient, "password", Text, Built, "ConfigControl.ReadsWhoMaySendCommands"},
    {Scope::AuthenticationClient, "user-file", Text, Built, "ConfigControl.ReadsWhoMaySendCommands"},
    {Scope::AuthenticationClient, "password-file", Text, Built, "ConfigControl.ReadsWhoMaySendCommands"},
    {Scope::ControlAgent, "http-host", Text, Built, "ConfigControl.MapsAControlAgentToControlSockets"},
    {Scope::ControlAgent, "http-port", Integer, Built, "ConfigControl.MapsAControlAgentToControlSockets", "", Scope::Free, 1, 65535},
    {Scope::ControlAgent, "control-sockets", Map, Built, "ConfigControl.MapsAControlAgentToControlSockets", "", Scope::AgentSockets},
    {Scope::ControlAgent, "hooks-libraries", MapList, NoEffect, "there is no control agent that would load them", "", Scope::Hook},
    {Scope::AgentSockets, "dhcp4", Map, Built, "ConfigControl.MapsAControlAgentToControlSockets", "", Scope::AgentSocket},
    {Scope::AgentSockets, "dhcp6", Map, Built, "ConfigDhcp6.TakesItsSocketOfAControlAgent", "", Scope::AgentSocket},
    {Scope::AgentSockets, "d2", Map, NoEffect, kOwnSocket, "", Scope::AgentSocket},

    // loggers
    {Scope::Logger, "name", Text, Built, "ConfigLoad.ReadsLoggers"},
    {Scope::Logger, "severity", Word, Built, "ConfigLoad.ReadsLoggers", "", Scope::Free, 0, 0, "NONE|FATAL|ERROR|WARN|INFO|DEBUG"},
    {Scope::Logger, "debuglevel", Integer, Built, "ConfigLoad.ReadsLoggers", "", Scope::Free, 0, 99},
    {Scope::Logger, "output-options", MapList, Built, "ConfigLoad.ReadsLoggers", "", Scope::LogOutput},
    {Scope::Logger, "output_options", MapList, Built, "ConfigLoad.ReadsLoggers", "", Scope::LogOutput},
    {Scope::LogOutput, "output", Text, Built, "ConfigLoad.ReadsLoggers"},
    {Scope::LogOutput, "pattern", Text, Built, "ConfigLoad.ReadsLoggers"},
    {Scope::LogOutput, "format", Word, Built, "ConfigLoad.ReadsTheFormatOfLogs", "", Scope::Free, 0, 0, "text|json"},
    {Scope::LogOutput, "flush", Boolean, Built, "ConfigLoad.ReadsLoggers"},
    {Scope::LogOutput, "maxsize", Integer, Built, "ConfigLoad.ReadsLoggers"},
    {Scope::LogOutput, "maxver", Integer, Built, "ConfigLoad.ReadsLoggers"},

    // DhcpDdns
    {Scope::DdnsClient, "config-file", Text, Built, "ConfigDnsFile.ReadsKeasFileAsItIs"},
    {Scope::Ddns, "ip-address", Text, NoEffect, kForD2},
    {Scope::Ddns, "port", Integer, NoEffect, kForD2, "", Scope::Free, 0, 65535},
    {Scope::Ddns, "ncr-protocol", Word, NoEffect, kForD2, "", Scope::Free, 0, 0, "UDP|TCP"},
    {Scope::Ddns, "ncr-format", Word, NoEffect, kForD2, "", Scope::Free, 0, 0, "JSON"},
    {Scope::Ddns, "hooks-libraries", MapList, NoEffect, kForD2, "", Scope::Hook},
    {Scope::Ddns, "control-socket", Map, NoEffect, kForD2, "", Scope::ControlSocket},
    {Scope::Ddns, "control-sockets", MapList, NoEffect, kForD2, "", Scope::ControlSocket},
    {Scope::Ddns, "loggers", MapList, NoEffect, kForD2, "", Scope::Logger},
    {Scope::Ddns, "dns-server-timeout", Integer, Built, "ConfigDnsZones.BoundsTheTimeout", "", Scope::Free, 1},
    {Scope::Ddns, "forward-ddns", Map, Built, kZonesTest, "", Scope::DdnsDirection},
    {Scope::Ddns, "reverse-ddns", Map, Built, kZonesTest, "", Scope::DdnsDirection},
    {Scope::Ddns, "tsig-keys", MapList, Built, kZonesTest, "", Scope::TsigKey},
    {Scope::DdnsDirection, "ddns-domains", MapList, Built, kZonesTest, "", Scope::DdnsDomain},
    {Scope::DdnsDomain | Scope::TsigKey, "name", Text, Built, kZonesTest},
    {Scope::DdnsDomain | Scope::DnsServer, "key-name", Text, Built, kZonesTest},
    {Scope::DdnsDomain, "dns-servers", MapList, Built, kZonesTest, "", Scope::DnsServer},
    {Scope::DnsServer, "ip-address", Text, Built, kZonesTest},
    {Scope::DnsServer, "port", Integer, Built, kZonesTest, "", Scope::Free, 1, 65535},
    {Scope::DnsServer, "hostname", Text, Built, "ConfigDnsZones.RefusesBadDomains"},
    {Scope::TsigKey, "algorithm", Word, Built, "ConfigDnsKeys.ChecksDigestBitsForEachAlgorithm", "", Scope::Free, 0, 0, "HMAC-MD5|HMAC-SHA1|HMAC-SHA224|HMAC-SHA256|HMAC-SHA384|HMAC-SHA512"},
    {Scope::TsigKey, "digest-bits", Integer, Built, "ConfigDnsKeys.ChecksDigestBitsForEachAlgorithm"},
    {Scope::TsigKey, "secret", Text, Built, kZonesTest},
    {Scope::TsigKey, "secret-file", Text, Built, "ConfigDnsFile.ReadsKeasFileAsItIs"},
};
// clang-format on

}  // namespace

std::span<const Keyword> keyword_rows_common() { return kCommonKeywords; }

}  // namespace leasehold
