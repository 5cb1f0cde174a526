// tidy: table
// The hook libraries that Kea ships, and the parameters of those that are looked into.
#include "config/keywords/keyword_rows.h"

namespace leasehold {
namespace {

using enum ValueType;
using enum KeywordStatus;

constexpr Scopes kTls = Scope::HaRelationship | Scope::HaPeer;
constexpr Scopes kFlex = Scope::FlexOption | Scope::FlexSubOption;
constexpr Scopes kGss = Scope::GssParameters | Scope::GssServer;
constexpr auto kOfGss = "config/dns/gss_tsig_test.cpp";
constexpr auto kOneTruth = "leases are never copied between frontends: they share one database";
constexpr auto kLibrary = "it configures a part of Kea's libraries that Leasehold lacks";
constexpr auto kOfEvents = "config/libraries/event_library_test.cpp";
constexpr auto kKeepsTrying = "the entries wait in the backlog until the database is back";
constexpr auto kOneByOne = "queries in bulk are answered one after the other";
constexpr auto kOneGossip =
    "servers tell each other only what they are doing, by gossip, which the cluster's key seals";

// clang-format off
constexpr Keyword kHookKeywords[] = {
    {Scope::Hook, "parameters", Map, "", kIsPlain, "The library's settings.", "ConfigHooks.ChecksTheParametersOfHighAvailability"},
    {Scope::HaParameters, "high-availability", {MapList, Scope::HaRelationship}, "", kIsPlain, "The groups of servers that stand in for each other.", "ConfigHighAvailability.ReadsEveryKeyword"},
    {Scope::HaRelationship, "this-server-name", Text, "", kIsPlain, "Which of the peers this frontend is, unless --name or LEASEHOLD_NAME says otherwise. A change of the frontend's name needs a restart.", "ConfigHighAvailability.KnowsWhoThisServerIs"},
    {Scope::HaRelationship, "mode", {Word, "load-balancing|hot-standby|passive-backup"}, "", kIsPlain, "How the peers divide the clients.", "ConfigHighAvailability.ReadsEveryKeyword"},
    {Scope::HaRelationship, "heartbeat-delay", {Integer, 50, 65535}, "10000", kIsPlain, "Milliseconds between two heartbeats.", "ConfigHighAvailability.ReadsEveryKeyword"},
    {Scope::HaRelationship, "max-response-delay", {Integer, 50, 600000}, "60000", kIsPlain, "Milliseconds of silence after which a partner counts as unreachable. It grows with more than five frontends.", "ConfigHighAvailability.ReadsEveryKeyword"},
    {Scope::HaRelationship, "max-ack-delay", {Integer, 0, 3600000}, "10000", kIsPlain, "Milliseconds that a client waits until another server answers it. A backup does not step in.", "ConfigHighAvailability.ReadsEveryKeyword"},
    {Scope::HaRelationship, "max-unacked-clients", {Integer, 0, 9999}, "10", kIsPlain, "How many clients of an unreachable partner may wait longer than max-ack-delay before auto-failover takes over all (0: at once).", "ConfigHighAvailability.ReadsEveryKeyword"},
    {Scope::HaRelationship, "max-rejected-lease-updates", Integer, NoEffect, kOneTruth, "10"},
    {Scope::HaRelationship, "delayed-updates-limit", Integer, NoEffect, kOneTruth, "0"},
    {Scope::HaRelationship, "send-lease-updates", Boolean, NoEffect, kOneTruth, "false"},
    {Scope::HaRelationship, "sync-leases", Boolean, NoEffect, kOneTruth, "false"},
    {Scope::HaRelationship, "sync-timeout", Integer, NoEffect, kOneTruth},
    {Scope::HaRelationship, "sync-page-limit", Integer, NoEffect, kOneTruth},
    {Scope::HaRelationship, "wait-backup-ack", Boolean, NoEffect, kOneTruth, "false"},
    {Scope::HaRelationship, "require-client-certs", Boolean, "true", kIsPlain, "Demands a certificate of callers at this server's url, if it uses TLS.", "ConfigControl.TakesHaCommandsAtTheServersOwnUrl"},
    {Scope::HaRelationship, "restrict-commands", Boolean, "true", kIsPlain, "Takes only the ha- commands, cluster-status, dhcp-disable, dhcp-enable, list-commands, status-get and version-get at this server's url, unless a control socket listens there.", "ConfigControl.TakesHaCommandsAtTheServersOwnUrl"},
    {kTls, "trust-anchor", Text, "", kReadsFile | kPerHost, "The path of the authorities that may certify callers at the url.", "ConfigControl.TakesHaCommandsAtTheServersOwnUrl"},
    {kTls, "cert-file", Text, "", kReadsFile | kPerHost, "The file of the certificate for the url.", "ConfigControl.TakesHaCommandsAtTheServersOwnUrl"},
    {kTls, "key-file", Text, "", kReadsFile | kPerHost, "The file of the private key for cert-file.", "ConfigControl.TakesHaCommandsAtTheServersOwnUrl"},
    {Scope::HaRelationship, "multi-threading", {Map, Scope::HaThreads}, NoEffect, kOneGossip, "", "", kPerHost},
    {Scope::HaThreads, "enable-multi-threading", Boolean, NoEffect, kOneGossip},
    {Scope::HaThreads, "http-dedicated-listener", Boolean, NoEffect, kOneGossip},
    {Scope::HaThreads, "http-listener-threads", Integer, NoEffect, kOneGossip},
    {Scope::HaThreads, "http-client-threads", Integer, NoEffect, kOneGossip},
    {Scope::HaRelationship, "state-machine", {Map, Scope::HaStateMachine}, "", kIsPlain, "Where the server waits for ha-continue.", "ConfigHighAvailability.ReadsPauses"},
    {Scope::HaStateMachine, "states", {MapList, Scope::HaState}, "", kIsPlain, "The states that may pause.", "ConfigHighAvailability.ReadsPauses"},
    {Scope::HaState, "state", {Word, "backup|communication-recovery|hot-standby|in-maintenance|load-balancing|partner-down|partner-in-maintenance|passive-backup|ready|syncing|waiting|terminated"}, "", kIsPlain, "The state to pause in.", "ConfigHighAvailability.ReadsPauses"},
    {Scope::HaState, "pause", {Word, "never|once|always"}, "never", kIsPlain, "How often the server pauses in this state.", "ConfigHighAvailability.ReadsPauses"},
    {Scope::HaRelationship, "peers", {MapList, Scope::HaPeer}, "", kIsPlain, "The servers of the group.", "ConfigHighAvailability.ReadsEveryKeyword"},
    {Scope::HaPeer, "name", Text, "", kIsPlain, "The server's unique name.", "ConfigHighAvailability.ReadsEveryKeyword"},
    {Scope::HaPeer, "url", Text, "", kIsPlain, "Where the server takes commands. If a control socket listens there, that socket's TLS and users apply. An IP address here is the default for cluster.address.", "ConfigHighAvailability.ReadsEveryKeyword"},
    {Scope::HaPeer, "role", {Word, "primary|secondary|standby|backup"}, "", kIsPlain, "The server's part in the group.", "ConfigHighAvailability.ReadsEveryKeyword"},
    {Scope::HaPeer, "auto-failover", Boolean, "true", kIsPlain, "Lets this server take all of a failed partner's clients by itself, unless it is a backup. Even if false, it replaces a partner that runs but does not serve.", "ConfigHighAvailability.ReadsEveryKeyword"},
    {Scope::HaPeer, "basic-auth-user", Text, "", kIsPlain, "The user who may send commands to the url.", "ConfigControl.TakesHaCommandsAtTheServersOwnUrl"},
    {Scope::HaPeer, "basic-auth-user-file", Text, "", kReadsFile, "A file with the value of basic-auth-user.", "ConfigControl.TakesHaCommandsAtTheServersOwnUrl"},
    {Scope::HaPeer, "basic-auth-password", Text, "", kIsSecret, "The password for commands to the url.", "ConfigControl.TakesHaCommandsAtTheServersOwnUrl"},
    {Scope::HaPeer, "basic-auth-password-file", Text, "", kReadsFile, "A file with the value of basic-auth-password.", "ConfigControl.TakesHaCommandsAtTheServersOwnUrl"},
    {Scope::HaPeer, "require-client-certs", Boolean, "", kIsPlain, "Overrides the group's require-client-certs for this server.", "ConfigControl.TakesHaCommandsAtTheServersOwnUrl"},

    // Every other library: what its manual names. Their effect is the library's, told with its entry.
    {Scope::HookParameters, "identifier-expression", Text, "", kIsExpression, "The expression by which flex_id computes a client's flex-id.", "reserved_by_flex_id.talk"},
    {Scope::HookParameters, "replace-client-id", Boolean, "false", kIsPlain, "Lets the flex-id identify leases too. In DHCPv4 this needs match-client-id.", "flex_id_is_identity.talk"},
    {Scope::HookParameters, "ignore-iaid", Boolean, "false", kIsPlain, "Lets flex_id find a DHCPv6 client's lease whatever its IAID, if the message has only one IA of that type.", "talks/v6/flex_id_ignores_iaid.talk"},
    {Scope::HookParameters, "cid-as-rfc4361-duid", Boolean, NoEffect, kLibrary},
    {Scope::HookParameters, "name", Text, "", {kRunsProgram, "run_script"}, "The script of run_script, or the database of legal_log. A relative script is in KEA_HOOK_SCRIPTS_PATH, or else in /usr/share/kea/scripts.", kOfEvents},
    {Scope::HookParameters, "sync", Boolean, NoEffect, kLibrary},
    {Scope::HookParameters, "path", Text, "", {kWritesFile | kPerHost, "legal_log"}, "The folder of the legal log, by default KEA_LEGAL_LOG_DIR or the folder for logs. It must exist.", kOfEvents},
    {Scope::HookParameters, "base-name", Text, "kea-legal", kIsPlain | kPerHost, "The start of the name of each file of the legal log.", kOfEvents},
    {Scope::HookParameters, "time-unit", {Word, "second|day|month|year"}, "day", kIsPlain, "The unit of the time that a file of the legal log covers.", kOfEvents},
    {Scope::HookParameters, "count", Integer, "1", kIsPlain, "How many of time-unit a file covers (0: no rotation; each start opens the file of its day or second).", kOfEvents},
    {Scope::HookParameters, "prerotate", Text, "", {kRunsProgram, "legal_log", "path|base-name"}, "A program that gets the name of the legal log's old file.", kOfEvents},
    {Scope::HookParameters, "postrotate", Text, "", {kRunsProgram, "legal_log", "path|base-name"}, "A program that gets the name of the legal log's new file.", kOfEvents},
    {Scope::HookParameters, "mark-continuation-lines", Boolean, "false", kIsPlain, "Puts a hyphen after the timestamp of every line but an entry's last, in a file or syslog.", kOfEvents},
    {Scope::HookParameters, "timestamp-format", Text, "%Y-%m-%d %H:%M:%S %Z", kIsPlain, "The legal log's timestamp in a file or syslog, as for strftime; %Q gives milliseconds and microseconds.", kOfEvents},
    {Scope::HookParameters, "request-parser-format", Text, "", kIsExpression, "An expression over the client's message that replaces its entry in the legal log. 0x0a begins a further line, and an empty result writes nothing.", kOfEvents},
    {Scope::HookParameters, "response-parser-format", Text, "", kIsExpression, "An expression over the answer that replaces the legal log's entry, or follows the result of request-parser-format. 0x0a begins a further line, and an empty result writes nothing.", kOfEvents},
    {Scope::EventLibrary, "delivery", {Word, "local|once|everywhere"}, "", kIsPlain, "Which frontends handle an event, by default local for a script and once for a legal log, which cannot be local.", kOfEvents},
    {Scope::EventLibrary, "timeout", {Integer, 1, 3600000}, "30000", kIsPlain, "Milliseconds until a call of the script is killed, with its process group. With delivery once, the most is 300000.", kOfEvents},
    {Scope::EventLibrary, "max-processes", {Integer, 1, 256}, "8", kIsPlain, "How many calls of the script run at a time, with local delivery. Calls about one address run in order. Use 1 if the script edits a file without a lock.", kOfEvents},
    {Scope::EventLibrary, "max-backlog", {Integer, 1, 4294967295}, "", kIsPlain, "The most events that may wait, by default 100000 for a local script, 1000000 for another and 10000000 for a legal log.", kOfEvents},
    {Scope::EventLibrary, "max-age", {Integer, 1, 4294967295}, "", kIsPlain, "Seconds that an event may wait, by default a day for a script and 30 days for a legal log. It has no effect with local delivery, a script's default.", "system/events/test_events_settings.py"},
    {Scope::EventLibrary, "max-backlog-age", {Integer, 1, 4294967295}, "", kIsPlain, "Another name for max-age.", kOfEvents},
    {Scope::EventLibrary, "type", {Word, "logfile|syslog|mysql|postgresql"}, "logfile", kIsPlain, "Where the legal log is written.", kOfEvents},
    {Scope::EventLibrary, "facility", Text, "", kIsPlain, "The syslog facility of the legal log, by default local0.", kOfEvents},
    {Scope::EventLibrary, "host", Text, "localhost", kIsPlain, "The hosts of the legal log's database.", kOfEvents},
    {Scope::EventLibrary, "port", {Integer, 0, 65535}, "0", kIsPlain, "The port of the legal log's database (0: the usual one).", kOfEvents},
    {Scope::EventLibrary, "user", Text, "", kIsPlain, "The account in the legal log's database.", kOfEvents},
    {Scope::EventLibrary, "password", Text, "", kIsSecret, "The account's password.", kOfEvents},
    {Scope::EventLibrary, "password-file", Text, "", {kReadsFile, "legal_log", "type|host|port"}, "A file with the account's password.", kOfEvents},
    {Scope::EventLibrary, "trust-anchor", Text, "", kReadsFile, "The file of the authorities that may certify the database. MySQL ignores it if ssl-mode is prefer or require.", kOfEvents},
    {Scope::EventLibrary, "cert-file", Text, "", kReadsFile, "The file of the certificate that the frontend shows to the database.", kOfEvents},
    {Scope::EventLibrary, "key-file", Text, "", kReadsFile, "The file of the private key for cert-file.", kOfEvents},
    {Scope::EventLibrary, "cipher-list", Text, "", kIsPlain, "The TLS ciphers that are allowed with MySQL, up to TLS 1.2.", kOfEvents},
    {Scope::EventLibrary, "ssl-mode", {Word, "disable|prefer|require|verify-ca|verify-full"}, "", kIsPlain, "Whether the session is encrypted, and how the database's certificate is checked.", kOfEvents},
    {Scope::EventLibrary, "connect-timeout", {Integer, 1, 4294967295}, "5", kIsPlain, "Seconds that connecting to one PostgreSQL or MySQL host may take, for all its addresses together.", kOfEvents},
    {Scope::EventLibrary, "read-timeout", Integer, "", kIsPlain, "Seconds that one read from MySQL may take.", kOfEvents},
    {Scope::EventLibrary, "write-timeout", Integer, "", kIsPlain, "Seconds that one write to MySQL may take.", kOfEvents},
    {Scope::EventLibrary, "tcp-user-timeout", Integer, "5", kIsPlain, "Seconds that data for PostgreSQL may stay unacknowledged (0: the system's limit).", kOfEvents},
    {Scope::EventLibrary, "max-reconnect-tries", Integer, NoEffect, kKeepsTrying},
    {Scope::EventLibrary, "reconnect-wait-time", Integer, NoEffect, kKeepsTrying},
    {Scope::EventLibrary, "on-fail", Text, NoEffect, kKeepsTrying},
    {Scope::EventLibrary, "retry-on-startup", Boolean, NoEffect, kKeepsTrying},
    {Scope::EventLibrary, "pattern", Text, NoEffect, "a line for syslog has the time, LEGAL_LOG_SYSLOG and the entry"},
    {Scope::HookParameters, "binding-variables", MapList, "", kIsPlain, "Named expressions whose results lease_cmds stores with each lease.", "system/configuration/test_binding_variables.py"},
    {Scope::HookParameters, "enable-ping-check", Boolean, "true", kIsPlain, "Lets ping_check ping an IPv4 address before it is offered.", "ping_check_of_the_subnet.talk"},
    {Scope::HookParameters, "min-ping-requests", {Integer, 1, 100}, "1", kIsPlain, "How many unanswered pings prove an address free.", "server/sockets/ping_table_test.cpp"},
    {Scope::HookParameters, "reply-timeout", {Integer, 1, 10000}, "100", kIsPlain, "Milliseconds to wait for the answer to a ping.", "server/sockets/ping_table_test.cpp"},
    {Scope::HookParameters, "ping-cltt-secs", Integer, "60", kIsPlain, "Seconds after a client's last contact during which its own address is not pinged.", "ping_check_own_lease.talk"},
    {Scope::HookParameters, "ping-channel-threads", Integer, NoEffect, kLibrary},
    {Scope::HookParameters, "maximum", Integer, NoEffect, kLibrary},
    {Scope::HookParameters, "hostname-expr", Text, "", kIsExpression, "The expression by which ddns_tuning computes a client's name, if enable-updates is set. In DHCPv6 it replaces only a sent or generated name.", "talks/dns/tuning_expression.talk"},
    {Scope::HookParameters, "skip-ddns", Boolean, NoEffect, kLibrary},
    {Scope::HookParameters, "requesters", TextList, "", kIsPlain, "The addresses and prefixes that may send lease queries.", "ConfigLeaseQuery.ReadsEveryKeyword"},
    {Scope::HookParameters, "prefix-lengths", List, "", kIsPlain, "The lengths in bits of the delegated prefixes that a query by address searches.", "ConfigLeaseQuery.ReadsEveryKeyword"},
    {Scope::HookParameters, "advanced", {Map, Scope::LeaseQueryAdvanced}, "", kIsPlain, "The settings for bulk lease queries.", "ConfigLeaseQuery.ReadsEveryKeyword"},
    {Scope::LeaseQueryAdvanced, "bulk-query-enabled", Boolean, "false", kIsPlain, "Answers bulk lease queries over TCP.", "ConfigLeaseQuery.ReadsEveryKeyword"},
    {Scope::LeaseQueryAdvanced, "active-query-enabled", Boolean, NoEffect, "active lease queries (RFC 7653, RFC 7724) are not answered, as by Kea", "false"},
    {Scope::LeaseQueryAdvanced, "extended-info-tables-enabled", Boolean, NoEffect, "the leases themselves are searched", "true|false"},
    {Scope::LeaseQueryAdvanced, "lease-query-ip", Text, "127.0.0.1|::1", kIsPlain | kPerHost, "The address at which bulk queries are taken.", "ConfigLeaseQuery.ReadsEveryKeyword"},
    {Scope::LeaseQueryAdvanced, "lease-query-tcp-port", {Integer, 1, 65535}, "67|547", kIsPlain, "The port at which bulk queries are taken.", "ConfigLeaseQuery.ReadsEveryKeyword"},
    {Scope::LeaseQueryAdvanced, "max-bulk-query-threads", Integer, NoEffect, kOneByOne, "0|1"},
    {Scope::LeaseQueryAdvanced, "max-requester-connections", {Integer, 1, 4294967295}, "10", kIsPlain, "The most connections for bulk queries at a time.", "server/queries/lease_queries_test.cpp"},
    {Scope::LeaseQueryAdvanced, "max-concurrent-queries", Integer, NoEffect, kOneByOne, "0|1"},
    {Scope::LeaseQueryAdvanced, "max-requester-idle-time", {Integer, 1, 2147483}, "300", kIsPlain, "Seconds after which an idle connection is closed.", "server/queries/lease_queries_test.cpp"},
    {Scope::LeaseQueryAdvanced, "max-leases-per-fetch", {Integer, 1, 4294967295}, "100", kIsPlain, "How many leases a bulk query reads at a time, at most 1000.", "server/queries/lease_queries_test.cpp"},
    {Scope::HookParameters, "enable-monitoring", Boolean, NoEffect, kLibrary},
    {Scope::HookParameters, "interval-width-secs", Integer, NoEffect, kLibrary},
    {Scope::HookParameters, "stats-mgr-reporting", Boolean, NoEffect, kLibrary},
    {Scope::HookParameters, "alarm-report-secs", Integer, NoEffect, kLibrary},
    {Scope::HookParameters, "options", {MapList, Scope::FlexOption}, "", kIsPlain, "The options that flex_option changes in answers.", "flex_option.talk"},
    {kFlex, "code", {Integer, 0, 65535}, "", kIsPlain, "The option's number, which can replace its name.", "flex_option.talk"},
    {kFlex, "name", Text, "", kIsPlain, "The option's name, which can replace its code.", "flex_option_actions.talk"},
    {kFlex, "space", Text, "", kIsPlain, "The option space, by default that of the family or of the enclosing option.", "flex_option_sub_options.talk"},
    {kFlex, "add", Text, "", kIsExpression, "An expression for the option's value, used if the answer lacks the option.", "flex_option_actions.talk"},
    {kFlex, "supersede", Text, "", kIsExpression, "An expression for the option's value, which replaces any other unless it is empty.", "flex_option.talk"},
    {kFlex, "remove", Text, "", kIsExpression, "An expression that removes the option if it is true.", "flex_option_actions.talk"},
    {Scope::FlexOption, "source", {Word, "query|response"}, "query", kIsPlain, "The message that the expression reads.", "flex_option_source.talk"},
    {Scope::FlexOption, "destination", {Word, "query|response"}, NoEffect, "nothing reads the question once its answer is made", "response"},
    {kFlex, "client-class", Text, "", kIsPlain, "Changes the option only for members of this class.", "flex_option_class.talk"},
    {kFlex, "csv-format", Boolean, "false", kIsPlain, "Reads the expression's result as values between commas, not as bytes.", "flex_option_text.talk"},
    {Scope::FlexOption, "sub-options", {MapList, Scope::FlexSubOption}, "", kIsPlain, "The sub-options to change.", "flex_option_sub_options.talk"},
    {Scope::FlexSubOption, "container-add", Boolean, "true", kIsPlain, "Adds the enclosing option if the answer lacks it.", "flex_option_container.talk"},
    {Scope::FlexSubOption, "container-remove", Boolean, "true", kIsPlain, "Removes the enclosing option if it becomes empty.", "flex_option_container.talk"},
    {Scope::HookParameters, "assign-role-method", Text, NoEffect, kLibrary},
    {Scope::HookParameters, "api-files", Text, NoEffect, kLibrary},
    {Scope::HookParameters, "require-tls", Boolean, NoEffect, kLibrary},
    {Scope::HookParameters, "commands", MapList, NoEffect, kLibrary},
    {Scope::HookParameters, "access-control-lists", MapList, NoEffect, kLibrary},
    {Scope::HookParameters, "roles", MapList, NoEffect, kLibrary},
    {Scope::HookParameters, "default-role", Map, NoEffect, kLibrary},
    {Scope::HookParameters, "unknown-role", Map, NoEffect, kLibrary},
    {Scope::HookParameters, "server-principal", Text, NoEffect, kLibrary},
    {Scope::HookParameters, "client-principal", Text, NoEffect, kLibrary},
    {Scope::HookParameters, "client-keytab", Text, NoEffect, kLibrary},
    {Scope::HookParameters, "credentials-cache", Text, NoEffect, kLibrary},
    {Scope::HookParameters, "tkey-lifetime", Integer, NoEffect, kLibrary},
    {Scope::HookParameters, "rekey-interval", Integer, NoEffect, kLibrary},
    {Scope::HookParameters, "retry-interval", Integer, NoEffect, kLibrary},
    {Scope::HookParameters, "tkey-protocol", Text, NoEffect, kLibrary},
    {Scope::HookParameters, "fallback", Boolean, NoEffect, kLibrary},
    {Scope::HookParameters, "exchange-timeout", Integer, NoEffect, kLibrary},
    {Scope::HookParameters, "ignore-bad-direction", Boolean, NoEffect, kLibrary},
    {Scope::HookParameters, "gss-replay-flag", Boolean, NoEffect, kLibrary},
    {Scope::HookParameters, "gss-sequence-flag", Boolean, NoEffect, kLibrary},
    {Scope::GssParameters, "client-keytab", Text, "", {kReadsFile, "ddns_gss_tsig"}, "The keytab with the key of client-principal. It is read again for each new GSS-TSIG key.", kOfGss},
    {Scope::GssParameters, "credentials-cache", Text, "", {kReadsFile, "ddns_gss_tsig"}, "The cache of Kerberos tickets to use without a keytab. Another program must keep it fresh.", kOfGss},
    {Scope::GssParameters, "servers", {MapList, Scope::GssServer}, "", kIsPlain, "The DNS servers whose updates are signed by GSS-TSIG.", kOfGss},
    {kGss, "server-principal", Text, "", kIsPlain, "The DNS server's name in Kerberos, such as DNS/dc1.example.org@EXAMPLE.ORG.", kOfGss},
    {kGss, "client-principal", Text, "", kIsPlain, "The account of all frontends, by default the first in the keytab, or that of the cache.", kOfGss},
    {kGss, "gss-replay-flag", Boolean, "true", kIsPlain, "Asks the DNS server to accept each signature only once.", kOfGss},
    {kGss, "gss-sequence-flag", Boolean, "false", kIsPlain, "Asks the DNS server to accept signatures only in their order, which delays updates.", kOfGss},
    {kGss, "tkey-lifetime", {Integer, 2, 4294967295}, "3600", kIsPlain, "Seconds that a key lasts, unless its ticket ends earlier or the DNS server grants less.", kOfGss},
    {kGss, "rekey-interval", Integer, "2700", kIsPlain, "Seconds after which a key is replaced, at the latest after three quarters of its life.", kOfGss},
    {kGss, "retry-interval", Integer, "120", kIsPlain, "Seconds until the next login after the KDC has refused the account, unless the keytab changes. Other failures are retried within 8 s.", kOfGss},
    {kGss, "exchange-timeout", {Integer, 1, 60000}, "3000", kIsPlain, "Milliseconds to wait for the DNS server's answer while a key is negotiated.", kOfGss},
    {kGss, "tkey-protocol", {Word, "TCP|UDP"}, NoEffect, "a Kerberos ticket is too large for a DNS datagram, so it goes by TCP", "TCP"},
    {kGss, "ignore-bad-direction", Boolean, NoEffect, "a refusal with the request's signature always counts, because Windows and Samba send no other", "true"},
    {kGss, "fallback", Boolean, "false", kIsPlain, "While there is no key, sends updates with the server's key-name, or unsigned.", kOfGss},
    {Scope::GssServer, "id", Text, "", kIsPlain, "A unique name for the server, which cluster-status and the metrics show.", kOfGss},
    {Scope::GssServer, "ip-address", Text, "", kIsPlain, "The DNS server's address, as in dns-servers.", kOfGss},
    {Scope::GssServer, "port", {Integer, 1, 65535}, "53", kIsPlain, "The DNS server's port, as in dns-servers.", kOfGss},
    {Scope::GssServer, "domain-names", TextList, "", kIsPlain, "The zones that this entry is for, by default all that have the server.", kOfGss},
};

constexpr auto kCommands = "its commands are not built yet";
constexpr auto kRefused = "it changes which clients are served, or with what";

constexpr HookLibrary kLibraries[] = {
    {"bootp", Built, "bootp.talk"},
    {"cb_cmds", Built, "ConfigHooks.AcceptsLibrariesThatKeaShips"},
    {"class_cmds", Built, "ConfigHooks.AcceptsLibrariesThatKeaShips"},
    {"ddns_tuning", Built, "talks/dns/tuning_expression.talk"},
    {"flex_id", Built, "reserved_by_flex_id.talk"},
    {"flex_option", Built, "flex_option.talk"},
    {"gss_tsig", NoEffect, "it belongs in DhcpDdns, and must move there before DNS updates are enabled"},
    {"ha", Built, "ConfigHighAvailability.ReadsEveryKeyword"},
    {"host_cache", NoEffect, "reservations are asked for a batch at a time, and never out of date"},
    {"host_cmds", Built, "transcripts/reservations.json"},
    {"lease_cmds", Built, "control/lease_changes_test.cpp"},
    {"lease_query", Built, "ConfigLeaseQuery.ReadsEveryKeyword"},
    {"legal_log", Built, kOfEvents},
    {"limits", Built, "talks/limits/line.talk"},
    {"mysql", Built, "ConfigHooks.AcceptsLibrariesThatKeaShips"},
    {"mysql_cb", Built, "ConfigHooks.AcceptsLibrariesThatKeaShips"},
    {"perfmon", NoEffect, kCommands},
    {"pgsql", Built, "ConfigHooks.AcceptsLibrariesThatKeaShips"},
    {"pgsql_cb", Built, "ConfigHooks.AcceptsLibrariesThatKeaShips"},
    {"ping_check", Built, "ping_check.talk"},
    {"radius", Built, "config/radius/radius_library_test.cpp"},
    {"rbac", NoEffect, "users are read-only unless they have a 'role'"},
    {"run_script", Built, kOfEvents},
    {"stat_cmds", Built, "transcripts/lease_counts.json"},
    {"subnet_cmds", Built, "ConfigHooks.AcceptsLibrariesThatKeaShips"},
    {"user_chk", NotYet, kRefused},
};

// Those that do something else in Dhcp6.
constexpr HookLibrary kLibraries6[] = {
    {"bootp", NoEffect, "BOOTP is of IPv4 alone"},
    {"ping_check", NoEffect, "DHCPv6 clients look for others at their address by themselves"},
};
// clang-format on

}  // namespace

std::span<const Keyword> keyword_rows_hooks() { return kHookKeywords; }

std::span<const HookLibrary> hook_libraries() { return kLibraries; }

const HookLibrary* find_hook_library(std::string_view file, Family family) {
    if (const std::size_t slash = file.rfind('/'); slash != std::string_view::npos) {
        file.remove_prefix(slash + 1);
    }
    const auto find = [&](std::span<const HookLibrary> libraries) -> const HookLibrary* {
        for (const HookLibrary& library : libraries) {
            if (file == "libdhcp_" + std::string(library.name) + ".so") return &library;
        }
        return nullptr;
    };
    const HookLibrary* only6 = family == Family::V6 ? find(kLibraries6) : nullptr;
    return only6 != nullptr ? only6 : find(kLibraries);
}

}  // namespace leasehold
