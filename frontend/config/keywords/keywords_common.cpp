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
constexpr auto kCassandra = "it is a setting for Cassandra, which is not supported";
constexpr auto kNoFile = "leases live in a database, not in a file of lines";
constexpr auto kForD2 =
    "only kea-dhcp-ddns uses this section's address, port, ncr-*, sockets, loggers and libraries";
constexpr auto kZonesTest = "ConfigDnsZones.ReadsZonesServersAndKeys";

// clang-format off
constexpr Keyword kCommonKeywords[] = {
    // databases
    {Scope::Dhcp4 | Scope::Dhcp6, "lease-database", {Map, Scope::LeaseDatabase}, "", kNeedsRestart | kPerHost, "The database that has the leases.", "ConfigDatabase.ReadsEveryType"},
    {Scope::Dhcp4 | Scope::Dhcp6, "hosts-database", {Map, Scope::OtherDatabase}, "", kNeedsRestart, "An older form of hosts-databases, for one database.", "ConfigDatabase.ReadsHostsDatabases"},
    {Scope::Dhcp4 | Scope::Dhcp6, "hosts-databases", {MapList, Scope::OtherDatabase}, "", kNeedsRestart, "The databases that are searched for reservations, in order.", "ConfigDatabase.ReadsHostsDatabases"},
    {Scope::LeaseDatabase, "type", {Word, "memfile|sqlite|postgresql|mysql"}, "", kIsPlain, "The kind of database, where memfile means SQLite.", "ConfigDatabase.ReadsEveryType"},
    {Scope::OtherDatabase, "type", {Word, "memfile|sqlite|postgresql|mysql"}, "", kIsPlain, "The kind of database. Here memfile is refused.", "ConfigDatabase.ReadsEveryType"},
    {kDatabases, "name", Text, "", kOpensDatabase, "The database's name, or the file of SQLite.", "ConfigDatabase.ReadsEveryType"},
    {kDatabases, "user", Text, "", kIsPlain | kPerHost, "The account in the database.", "ConfigDatabase.ReadsEveryType"},
    {kDatabases, "password", Text, "", kIsSecret | kPerHost, "The account's password. A reload can change it and password-file, but not the database's other settings.", "ConfigDatabase.TakesThePasswordFromTheEnvironmentFirst"},
    {kDatabases, "password-file", Text, "", kReadsFile | kPerHost, "A file with the account's password.", "ConfigDatabase.TakesThePasswordFromTheEnvironmentFirst"},
    {kDatabases, "host", Text, "localhost", kIsPlain | kPerHost, "The database's hosts, as in db1,db2:5433,[2001:db8::5]:5432, or the path of its unix socket (for PostgreSQL, of that socket's folder). The first that answers and accepts writes is used, unless another has newer data. With mysql, localhost means the driver's own socket, if there is one.", "ConfigDatabase.ReadsEveryType"},
    {kDatabases, "port", {Integer, 0, 65535}, "0", kPerHost, "The database's port (0: the usual one).", "ConfigDatabase.ReadsEveryType"},
    {kDatabases, "connect-timeout", {Integer, 1, 65535}, "5", kIsPlain, "Seconds that connecting to one PostgreSQL or MySQL host may take, for all its addresses together. Several hosts share the time limit of one call.", "ConfigDatabase.KeepsRetryKeysOnlyWhenGiven"},
    {kDatabases, "retry-on-startup", Boolean, "", kIsPlain, "If false, the frontend exits when its first try to connect fails.", "ConfigDatabase.KeepsRetryKeysOnlyWhenGiven"},
    {kDatabases, "max-reconnect-tries", Integer, "", kIsPlain, "The failed tries to connect after which on-fail applies, by default unlimited (0: it applies at the first loss).", "ConfigDatabase.KeepsRetryKeysOnlyWhenGiven"},
    {kDatabases, "reconnect-wait-time", Integer, "", kIsPlain, "Milliseconds between two tries to connect (0: on-fail applies at the first loss).", "ConfigDatabase.KeepsRetryKeysOnlyWhenGiven"},
    {Scope::LeaseDatabase, "on-fail", {Word, "stop-retry-exit|serve-retry-exit|serve-retry-continue"}, "", kIsPlain, "Whether the frontend serves while it reconnects, and exits when the tries are used up. By default it does both.", "ConfigDatabase.KeepsRetryKeysOnlyWhenGiven"},
    {Scope::OtherDatabase, "on-fail", {Word, "stop-retry-exit|serve-retry-exit|serve-retry-continue"}, "", kIsPlain, "Whether the frontend exits when the tries are used up, as it does by default. Until then it serves the clients that do not need this database, even with stop-retry-exit. For config-databases it applies only at the start.", "ConfigDatabase.KeepsRetryKeysOnlyWhenGiven"},
    {kDatabases, "read-timeout", {Integer, 0, 86400}, "", kIsPlain, "Seconds that one read from MySQL may take.", "store/mysql/mysql_connect_test.cpp"},
    {kDatabases, "write-timeout", {Integer, 0, 86400}, "", kIsPlain, "Seconds that one write to MySQL may take.", "store/mysql/mysql_connect_test.cpp"},
    {kDatabases, "tcp-user-timeout", {Integer, 0, 86400}, "5", kIsPlain, "Seconds that data for PostgreSQL may stay unacknowledged (0: the system's limit).", "store/postgres/postgres_connect_test.cpp"},
    {Scope::LeaseDatabase, "readonly", Boolean, "false", kIsPlain, "Must be false, because leases are written.", "ConfigDatabase.RefusesWhatBelongsToAnotherType"},
    {Scope::OtherDatabase, "readonly", Boolean, "false", kIsPlain, "Never writes reservations to this hosts database, and accepts a read-only server. Must be false in config-databases.", "ConfigDatabase.ReadsHostsDatabases"},
    {kDatabases, "trust-anchor", Text, "", kReadsFile | kPerHost, "The file of the authorities that may certify the database. MySQL ignores it if ssl-mode is prefer or require.", "store/postgres/postgres_connect_tls_test.cpp"},
    {kDatabases, "cert-file", Text, "", kReadsFile | kPerHost, "The file of the certificate that the frontend shows to the database.", "store/postgres/postgres_connect_tls_test.cpp"},
    {kDatabases, "key-file", Text, "", kReadsFile | kPerHost, "The file of the private key for cert-file.", "store/postgres/postgres_connect_tls_test.cpp"},
    {kDatabases, "cipher-list", Text, "", kIsPlain, "The TLS ciphers that are allowed with MySQL, up to TLS 1.2.", "store/mysql/mysql_connect_tls_test.cpp"},
    {kDatabases, "ssl-mode", {Word, "disable|prefer|require|verify-ca|verify-full"}, "", kIsPlain, "Whether the session is encrypted, and how the database's certificate is checked.", "store/postgres/postgres_connect_tls_test.cpp"},
    {Scope::LeaseDatabase, "persist", Boolean, "true", kIsPlain, "If false, an embedded database keeps its leases only in memory.", "ConfigDatabase.ReadsEveryType"},
    {Scope::OtherDatabase, "persist", Boolean, "true", kIsPlain, "Has no effect here, because only lease-database can be kept in memory.", "ConfigDatabase.ReadsEveryType"},
    {kDatabases, "lfc-interval", Integer, NoEffect, kNoFile},
    {kDatabases, "max-row-errors", Integer, NoEffect, kNoFile, "0"},
    {kDatabases, "consistency", Text, NoEffect, kCassandra},
    {kDatabases, "serial-consistency", Text, NoEffect, kCassandra},
    {kDatabases, "request-timeout", Integer, NoEffect, kCassandra},
    {kDatabases, "tcp-keepalive", Integer, NoEffect, kCassandra},
    {kDatabases, "tcp-nodelay", Boolean, NoEffect, kCassandra},
    {kDatabases, "keyspace", Text, NoEffect, kCassandra},
    {kDatabases, "contact-points", Text, NoEffect, kCassandra},

    // Leasehold's own: the program that is asked about messages
    {Scope::Dhcp4 | Scope::Dhcp6, "packet-hook", {Map, Scope::DecidingHook}, "", kIsPlain, "A program that is asked what to do with messages.", "ConfigPacketHook.ReadsEveryKeyword"},
    {Scope::DecidingHook, "program", Text, "", {kRunsProgram, "", "arguments"}, "The full path of the program that the frontend starts.", "system/hooks/test_hooks.py"},
    {Scope::DecidingHook, "arguments", TextList, "", kIsPlain, "The program's arguments.", "system/hooks/test_hooks.py"},
    {Scope::DecidingHook, "socket", Text, "", kRunsProgram, "The full path of a running service's unix stream socket, instead of a program.", "system/hooks/test_hooks.py"},
    {Scope::DecidingHook, "on-failure", {Word, "continue|drop"}, "", kIsPlain, "What happens to a message for which the hook gives no verdict. It is required.", "talks/hooks/failure.talk"},
    {Scope::DecidingHook, "client-classes", TextList, "", kIsPlain, "Asks only about members of one of these classes. UNKNOWN leaves out clients with a reservation.", "talks/hooks/asked_by_class.talk"},
    {Scope::DecidingHook, "timeout", {Integer, 1, 60000}, "1000", kIsPlain, "Milliseconds that a message waits for its verdict.", "server/hooks/hook_broker_test.cpp"},
    {Scope::DecidingHook, "stale-time", Integer, "3600", kIsPlain, "Seconds for which an expired verdict may replace an answer that fails.", "server/hooks/hook_broker_test.cpp"},
    {Scope::DecidingHook, "cache-size", {Integer, 0, 4095}, "32", kIsPlain, "MiB for cached verdicts, which take about 1 KiB each.", "server/hooks/hook_broker_test.cpp"},

    // Leasehold's own: the receivers of lease events
    {Scope::Dhcp4 | Scope::Dhcp6, "event-subscribers", {MapList, Scope::Subscriber}, "", kIsPlain, "The webhooks and programs that get lease events.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "name", Text, "", kIsPlain, "The subscriber's name, of letters, digits, hyphens, underscores and dots. A new name starts a new backlog.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "url", Text, "", kIsPlain, "The address of the webhook.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "secret", Text, "", kIsSecret, "The key that signs the webhook's requests: whsec_ and 24 to 64 bytes in base64.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "secret-file", Text, "", {kReadsFile, "", "url|proxy"}, "A file whose first line is the secret.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "trust-anchor", Text, "", kReadsFile, "A PEM file of the root or intermediate authorities that may certify the webhook, by default the system's.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "http-headers", {MapList, Scope::HttpHeader}, "", kIsPlain, "Further headers for each request.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "proxy", Text, "", kIsPlain, "The HTTP proxy for the webhook, as http://HOST:PORT, without a password.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "program", Text, "", {kRunsProgram, "", "arguments"}, "The full path of a program that gets the events, instead of a webhook.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "arguments", TextList, "", kIsPlain, "The program's arguments.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "events", TextList, "", kIsPlain, "The kinds of event to deliver, by default all but audit. Without renewed, renewals write no event for this subscriber.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "delivery", {Word, "once|everywhere"}, "once", kIsPlain, "Whether one frontend delivers for the cluster, or each delivers all events.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "timeout", {Integer, 1, 300000}, "15000", kIsPlain, "Milliseconds for one request, or for a program's answer to one event.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "max-batch", {Integer, 1, 5000}, "500", kIsPlain, "The most events in one request.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "max-backlog", {Integer, 1, 4294967295}, "1000000", kIsPlain, "The most events that may wait. Beyond that, the oldest are dropped.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "max-age", {Integer, 1, 4294967295}, "86400", kIsPlain, "Seconds that an event may wait before it is dropped.", "events/subscriptions_config_test.cpp"},
    {Scope::Subscriber, "max-backlog-age", {Integer, 1, 4294967295}, "86400", kIsPlain, "Another name for max-age.", "system/events/test_events_settings.py"},

    // Leasehold's own: how frontends hear of each other
    {Scope::Dhcp4 | Scope::Dhcp6, "cluster", {Map, Scope::Cluster}, "", kIsPlain, "How frontends hear of each other.", "ConfigCluster.ReadsEveryKeyword"},
    {Scope::Cluster, "address", Text, "", kIsPlain | kNeedsRestart | kPerHost, "Where this frontend listens for the others, by default the IP address in its high-availability url, or else the first address that it serves.", "ConfigCluster.ReadsEveryKeyword"},
    {Scope::Cluster, "port", {Integer, 1, 65535}, "7946", kNeedsRestart | kPerHost, "The port for gossip (UDP) and for shared work (TCP).", "ConfigCluster.ReadsEveryKeyword"},
    {Scope::Cluster, "key", Text, "", kIsSecret, "The key that authenticates gossip, by default the one in the database. Give at least 32 hexadecimal digits, or a text of at least 16 octets.", "ConfigCluster.TakesAKeyAsHexadecimalOrAsText"},
    {Scope::Cluster, "previous-key", Text, "", kIsSecret, "A second key that is accepted while the key changes: give each frontend both, and then remove this one.", "ConfigCluster.TakesThePreviousKeyToo"},
    {Scope::Cluster, "seeds", TextList, "", kIsPlain | kPerHost, "Frontends to contact besides those in the database, as ADDRESS, ADDRESS:PORT or [IPv6]:PORT.", "ConfigCluster.ReadsSeedsWithAndWithoutAPort"},
    {Scope::Cluster, "heartbeat-delay", {Integer, 50, 60000}, "1000", kIsPlain, "Milliseconds between two heartbeats. With high-availability, the default is 10000.", "ConfigCluster.ReadsEveryKeyword"},
    {Scope::Cluster, "max-response-delay", {Integer, 50, 600000}, "3000", kIsPlain, "Milliseconds of silence after which a frontend counts as gone, at least heartbeat-delay. It grows with more than five frontends. With high-availability, the default is 60000.", "ConfigCluster.ReadsEveryKeyword"},
    {Scope::Cluster, "max-ack-delay", {Integer, 1000, 3600000}, "10000", kIsPlain, "Milliseconds that a client waits until the next frontend answers too.", "ConfigCluster.ReadsEveryKeyword"},
    {Scope::Cluster, "weight", {Integer, 1, 1000}, "100", kPerHost, "This frontend's share of the clients, relative to the others' weights. The modes hot-standby and passive-backup ignore it.", "ConfigCluster.ReadsEveryKeyword"},
    {Scope::Cluster, "shared-addresses", TextList, "", kIsPlain | kPerHost, "Addresses of either family that belong to the cluster. One frontend at a time holds each, so relays need no other. Write ADDRESS, or in full ADDRESS/LENGTH dev INTERFACE via GATEWAY.", "ConfigCluster.ReadsSharedAddresses"},
    {Scope::Cluster, "replaces-dead", Boolean, "false", kNeedsRestart | kPerHost, "A frontend that starts under a new name dismisses one that had crashed. It suits containers, whose names change.", "ConfigCluster.ReadsEveryKeyword"},

    // Leasehold's own: what became of leases
    {Scope::Dhcp4 | Scope::Dhcp6, "lease-history", {Map, Scope::LeaseHistory}, "", kIsPlain, "The record of changes to leases.", "ConfigHistory.ReadsEveryKeyword"},
    {Scope::LeaseHistory, "enabled", Boolean, "false", kNeedsRestart, "Records each change of a lease, for the view lease_history. Set it on every frontend. Leases in memory have no history.", "store/store_options_test.cpp"},
    {Scope::LeaseHistory, "retention", {Integer, 0, 4294967295}, "7776000", kIsPlain, "Seconds for which a record is kept (0: for ever). Nothing is deleted while enabled is false.", "server/database/housekeeping_test.cpp"},

    // control sockets, and the agent of Kea before 3.2
    {kSockets, "socket-type", {Word, "unix|http|https"}, "", kIsPlain, "How commands reach the socket. It has no effect directly in Control-agent.", "ConfigControl.ReadsEveryKindOfSocket"},
    {Scope::ControlSocket | Scope::AgentSocket, "socket-name", Text, "", kWritesFile, "The path of the unix socket.", "ConfigControl.ReadsEveryKindOfSocket"},
    {Scope::AgentSocket, "socket-type", {Word, "unix"}, "", kIsPlain, "How commands reach the socket.", "ConfigControl.MapsAControlAgentToControlSockets"},
    {Scope::ControlSocket, "socket-address", Text, "127.0.0.1", kIsPlain, "The address at which HTTP commands are taken.", "ConfigControl.ReadsEveryKindOfSocket"},
    {Scope::ControlSocket, "socket-port", {Integer, 1, 65535}, "8000", kIsPlain, "The port at which HTTP commands are taken.", "ConfigControl.ReadsEveryKindOfSocket"},
    {kSockets, "trust-anchor", Text, "", kReadsFile, "The path of the authorities that may certify callers.", "server/control/control_tls_test.cpp"},
    {kSockets, "cert-file", Text, "", kReadsFile, "The file of the socket's certificate.", "server/control/control_tls_test.cpp"},
    {kSockets, "key-file", Text, "", kReadsFile, "The file of the private key for cert-file.", "server/control/control_tls_test.cpp"},
    {kSockets, "cert-required", Boolean, "true", kIsPlain, "Demands a certificate of each caller over TLS.", "server/control/control_tls_test.cpp"},
    {kSockets, "http-headers", {MapList, Scope::HttpHeader}, "", kIsPlain, "Further headers for each answer.", "server/control/control_http_test.cpp"},
    {Scope::HttpHeader, "name", Text, "", kIsPlain, "The header's name.", "server/control/control_http_test.cpp"},
    {Scope::HttpHeader, "value", Text, "", kIsPlain, "The header's value.", "server/control/control_http_test.cpp"},
    {kSockets | Scope::AuthenticationClient, "role", {Word, "read-only|operator|admin"}, "", kIsPlain, "The most that this user, or any user of this socket, may do. Without any role that is admin, or read-only beside the library rbac; a socket that other hosts reach without credentials shows only status and statistics.", "ConfigControl.ReadsRoles"},
    {kSockets, "authentication", {Map, Scope::Authentication}, "", kIsPlain, "Who may send commands over HTTP or HTTPS.", "server/control/control_http_test.cpp"},
    {Scope::Authentication, "type", {Word, "basic"}, "", kIsPlain, "The HTTP authentication scheme.", "ConfigControl.ReadsWhoMaySendCommands"},
    {Scope::Authentication, "realm", Text, "", kIsPlain, "The realm that is named when a password is asked for.", "server/control/control_http_test.cpp"},
    {Scope::Authentication, "directory", Text, "", kReadsFile, "The folder for a relative user-file or password-file.", "ConfigControl.ReadsWhoMaySendCommands"},
    {Scope::Authentication, "clients", {MapList, Scope::AuthenticationClient}, "", kIsPlain, "The users and their passwords.", "ConfigControl.ReadsWhoMaySendCommands"},
    {Scope::Authentication, "accounts", Boolean, "false", kIsPlain, "Also admits the accounts in the lease database, and their tokens.", "system/access/test_accounts.py"},
    {Scope::Authentication, "session-lifetime", {Integer, 60, 31536000}, "43200", kIsPlain, "Seconds after which a user of the web page must log in again.", "control/access/gatekeeper_test.cpp"},
    {Scope::Authentication, "session-idle-time", {Integer, 60, 31536000}, "1800", kIsPlain, "Seconds without a request after which a session ends. A visible page keeps sending requests.", "control/access/gatekeeper_test.cpp"},
    {Scope::Authentication, "trusted-proxies", TextList, "", kIsPlain, "The addresses or prefixes of proxies that append their caller's address to X-Forwarded-For.", "control/access/access_headers_test.cpp"},
    {Scope::Authentication, "openid-connect", {Map, Scope::SignOn}, "", kIsPlain, "Single sign-on for the web page.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "issuer", Text, "", kIsPlain, "The provider's URL, exactly as its tokens name it.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "metadata-url", Text, "", kIsPlain, "The URL of the provider's metadata, if it is not the usual one below the issuer.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "name", Text, "", kIsPlain, "The provider's name on the page's button, by default the issuer's host.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "client-id", Text, "", kIsPlain, "The id under which the provider knows Leasehold.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "client-secret", Text, "", kIsSecret, "The secret that belongs to client-id. A public client has none.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "client-secret-file", Text, "", {kReadsFile, "", "issuer|metadata-url|proxy"}, "A file whose first line is that secret.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "client-authentication", {Word, "auto|basic|post"}, "auto", kIsPlain, "Sends the secret by basic authentication, or in the form. With auto it is basic, unless the provider lists only post.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "redirect-urls", TextList, "", kIsPlain, "The URLs at which users open the web page. The provider must know each.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "scopes", TextList, "", kIsPlain, "The scopes to ask for besides openid. By default they are those of profile, email and groups that the provider lists.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "user-claim", Text, "", kIsPlain, "The claim with the user's name. By default it is the first of preferred_username, upn, email and sub.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "groups-claim", Text, "groups", kIsPlain, "The claim with the user's groups. Dots lead into nested claims.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "groups", {MapList, Scope::SignOnGroup}, "", kIsPlain, "The groups whose members get in.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "trust-anchor", Text, "", kReadsFile, "A PEM file of the authorities that may certify the provider, by default the system's.", "config/control_sign_on_test.cpp"},
    {Scope::SignOn, "proxy", Text, "", kIsPlain, "The HTTP proxy for the provider, as http://HOST:PORT, without a password.", "config/control_sign_on_test.cpp"},
    {Scope::SignOnGroup, "name", Text, "", kIsPlain, "The group, exactly as the claim has it.", "config/control_sign_on_test.cpp"},
    {Scope::SignOnGroup, "role", {Word, "read-only|operator|admin"}, "", kIsPlain, "The role of its members.", "config/control_sign_on_test.cpp"},
    {Scope::SignOnGroup, "subnets", TextList, "", kIsPlain, "Limits its members to the subnets within these prefixes, and to shared-networks.", "config/control_sign_on_test.cpp"},
    {Scope::SignOnGroup, "shared-networks", TextList, "", kIsPlain, "Limits its members to the shared networks with these names, and to subnets.", "config/control_sign_on_test.cpp"},
    {Scope::AuthenticationClient, "user", Text, "", kIsPlain, "The user's name.", "ConfigControl.ReadsWhoMaySendCommands"},
    {Scope::AuthenticationClient, "password", Text, "", kIsSecret, "The user's password.", "ConfigControl.ReadsWhoMaySendCommands"},
    {Scope::AuthenticationClient, "user-file", Text, "", kReadsFile, "A file with the user's name.", "ConfigControl.ReadsWhoMaySendCommands"},
    {Scope::AuthenticationClient, "password-file", Text, "", kReadsFile, "A file with the password, or with USER:PASSWORD if no user is named.", "ConfigControl.ReadsWhoMaySendCommands"},
    {Scope::ControlAgent, "http-host", Text, "127.0.0.1", kIsPlain, "The address at which HTTP commands are taken.", "ConfigControl.MapsAControlAgentToControlSockets"},
    {Scope::ControlAgent, "http-port", {Integer, 1, 65535}, "8000", kIsPlain, "The port at which HTTP commands are taken.", "ConfigControl.MapsAControlAgentToControlSockets"},
    {Scope::ControlAgent, "control-sockets", {Map, Scope::AgentSockets}, "", kIsPlain, "The unix sockets of the services.", "ConfigControl.MapsAControlAgentToControlSockets"},
    {Scope::ControlAgent, "hooks-libraries", {MapList, Scope::Hook}, NoEffect, "there is no control agent that would load them"},
    {Scope::AgentSockets, "dhcp4", {Map, Scope::AgentSocket}, "", kIsPlain, "The unix socket of the DHCPv4 service.", "ConfigControl.MapsAControlAgentToControlSockets"},
    {Scope::AgentSockets, "dhcp6", {Map, Scope::AgentSocket}, "", kIsPlain, "The unix socket of the DHCPv6 service.", "ConfigDhcp6.TakesItsSocketOfAControlAgent"},
    {Scope::AgentSockets, "d2", {Map, Scope::AgentSocket}, NoEffect, kOwnSocket},

    // loggers
    {Scope::Logger, "name", Text, "", kIsPlain, "kea-dhcp4 (kea-dhcp6 if only DHCPv6 is served), or for one topic that name with .packets, .bad-packets, .leases, .alloc-engine, .database, .ha-hooks or .ddns.", "ConfigLoad.ReadsLoggers"},
    {Scope::Logger, "severity", {Word, "NONE|FATAL|ERROR|WARN|INFO|DEBUG"}, "", kIsPlain, "The lowest severity that is logged, by default that of the main logger or INFO.", "ConfigLoad.ReadsLoggers"},
    {Scope::Logger, "debuglevel", {Integer, 0, 99}, {"0", kShown}, kIsPlain, "How much detail DEBUG shows. A topic without its own severity uses the main logger's debuglevel.", "ConfigLoad.ReadsLoggers"},
    {Scope::Logger, "output-options", {MapList, Scope::LogOutput}, "", kIsPlain, "Where the lines go.", "ConfigLoad.ReadsLoggers"},
    {Scope::Logger, "output_options", {MapList, Scope::LogOutput}, "", kIsPlain, "An older name for output-options.", "ConfigLoad.ReadsLoggers"},
    {Scope::LogOutput, "output", Text, "", kWritesFile, "A file, or stdout, stderr, syslog (local0) or syslog:FACILITY. Any other word after syslog: is the program's name there.", "ConfigLoad.ReadsLoggers"},
    {Scope::LogOutput, "pattern", Text, {"", kShown}, kIsPlain, "The layout of a text line: %d{FORMAT} is the time, %p the severity, %c the logger, %i the process, %t the thread and %m the message.", "ConfigLoad.ReadsLoggers"},
    {Scope::LogOutput, "format", {Word, "text|json"}, "text", kIsPlain, "Whether each line is text or a JSON object.", "ConfigLoad.ReadsTheFormatOfLogs"},
    {Scope::LogOutput, "flush", Boolean, {"true", kShown}, kIsPlain, "Writes each line within a millisecond, instead of a second.", "ConfigLoad.ReadsLoggers"},
    {Scope::LogOutput, "maxsize", Integer, {"10240000", kShown}, kIsPlain, "The size in bytes at which the file is rotated, at least 204800 (0: never).", "ConfigLoad.ReadsLoggers"},
    {Scope::LogOutput, "maxver", Integer, {"1", kShown}, kIsPlain, "How many rotated files are kept, at least 1. FILE.1 is the newest.", "ConfigLoad.ReadsLoggers"},

    // DhcpDdns
    {Scope::DdnsClient, "config-file", Text, "", kReadsFile | kPerHost, "A file of kea-dhcp-ddns from which the frontend reads zones and keys.", "ConfigDnsFile.ReadsKeasFileAsItIs"},
    {Scope::Ddns, "ip-address", Text, NoEffect, kForD2},
    {Scope::Ddns, "port", {Integer, 0, 65535}, NoEffect, kForD2},
    {Scope::Ddns, "ncr-protocol", {Word, "UDP|TCP"}, NoEffect, kForD2},
    {Scope::Ddns, "ncr-format", {Word, "JSON"}, NoEffect, kForD2},
    {Scope::Ddns, "hooks-libraries", {MapList, Scope::Hook}, "", kIsPlain, "The libraries of kea-dhcp-ddns, of which only libddns_gss_tsig.so has an effect.", "config/dns/gss_tsig_test.cpp"},
    {Scope::Ddns, "control-socket", {Map, Scope::ControlSocket}, NoEffect, kForD2},
    {Scope::Ddns, "control-sockets", {MapList, Scope::ControlSocket}, NoEffect, kForD2},
    {Scope::Ddns, "loggers", {MapList, Scope::Logger}, NoEffect, kForD2},
    {Scope::Ddns, "dns-server-timeout", {Integer, 1, 4294967295}, "500", kIsPlain, "Milliseconds to wait for a DNS server's answer to the first of three tries, at most 30000. Each further wait is twice as long.", "ConfigDnsZones.BoundsTheTimeout"},
    {Scope::Ddns, "forward-ddns", {Map, Scope::DdnsDirection}, "", kIsPlain, "The zones for A and AAAA records.", kZonesTest},
    {Scope::Ddns, "reverse-ddns", {Map, Scope::DdnsDirection}, "", kIsPlain, "The zones for PTR records.", kZonesTest},
    {Scope::Ddns, "tsig-keys", {MapList, Scope::TsigKey}, "", kIsPlain, "The keys that sign updates.", kZonesTest},
    {Scope::DdnsDirection, "ddns-domains", {MapList, Scope::DdnsDomain}, "", kIsPlain, "The zones, of which the longest that contains a record gets it.", kZonesTest},
    {Scope::DdnsDomain | Scope::TsigKey, "name", Text, "", kIsPlain, "The name of the zone or key, as the DNS server knows it.", kZonesTest},
    {Scope::DdnsDomain | Scope::DnsServer, "key-name", Text, "", kIsPlain, "The key that signs the updates. A server without one uses its zone's; with neither, updates are not signed.", kZonesTest},
    {Scope::DdnsDomain, "dns-servers", {MapList, Scope::DnsServer}, "", kIsPlain, "The zone's servers, of which the first that works gets the update. List only servers that share the zone's data.", kZonesTest},
    {Scope::DnsServer, "ip-address", Text, "", kIsPlain, "The DNS server's address.", kZonesTest},
    {Scope::DnsServer, "port", {Integer, 1, 65535}, "53", kIsPlain, "The DNS server's port.", kZonesTest},
    {Scope::DnsServer, "hostname", Text, "", kIsPlain, "Must be empty, because a server is named by ip-address.", "ConfigDnsZones.RefusesBadDomains"},
    {Scope::TsigKey, "algorithm", {Word, "HMAC-MD5|HMAC-SHA1|HMAC-SHA224|HMAC-SHA256|HMAC-SHA384|HMAC-SHA512"}, "", kIsPlain, "The algorithm of the signature.", "ConfigDnsKeys.ChecksDigestBitsForEachAlgorithm"},
    {Scope::TsigKey, "digest-bits", Integer, "0", kIsPlain, "The bits to which the signature is truncated (0: all are kept).", "ConfigDnsKeys.ChecksDigestBitsForEachAlgorithm"},
    {Scope::TsigKey, "secret", Text, "", kIsSecret, "The key, in base64.", kZonesTest},
    {Scope::TsigKey, "secret-file", Text, "", kReadsFile, "A file with the key in base64.", "ConfigDnsFile.ReadsKeasFileAsItIs"},
};
// clang-format on

}  // namespace

std::span<const Keyword> keyword_rows_common() { return kCommonKeywords; }

}  // namespace leasehold
