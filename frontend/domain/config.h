#pragma once
// The configuration as the rules read it: a value that never changes, every inherited setting
// already resolved down to the subnet. Made by config_load; shared as shared_ptr<const Config>.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/ip.h"
#include "base/result.h"
#include "codec/option_defs.h"
#include "domain/address_set.h"
#include "domain/client_limits.h"
#include "domain/document_parts.h"
#include "domain/expression.h"
#include "domain/high_availability.h"
#include "domain/hostname.h"
#include "domain/lease.h"
#include "domain/lease_checks.h"
#include "domain/option_schema.h"
#include "domain/option_set.h"
#include "domain/pool.h"
#include "domain/reservation.h"

namespace leasehold {

/// Lease times in seconds; min ≤ standard ≤ max.
struct Lifetimes {
    std::uint32_t standard = 7200;
    std::uint32_t min = 7200;
    std::uint32_t max = 7200;
    bool operator==(const Lifetimes&) const = default;
};

/// T1 and T2 (RFC 2131 §4.4.5): fixed, calculated from the lifetime, or not sent.
struct RenewalTimes {
    std::optional<std::uint32_t> renew;   ///< renew-timer
    std::optional<std::uint32_t> rebind;  ///< rebind-timer
    bool calculate = false;               ///< calculate-tee-times
    double t1_percent = 0.5;
    double t2_percent = 0.875;
    bool operator==(const RenewalTimes&) const = default;
};

/// offer-lifetime: for how many seconds an offer is written to the database as a lease; 0: it is
/// not. Automatic: where another frontend might be offering the same address.
struct OfferLifetime {
    bool automatic = true;
    std::uint32_t seconds = kOpenOfferSeconds;
    bool operator==(const OfferLifetime&) const = default;
};

/// cache-threshold and cache-max-age: a lease that is younger than both is told again for what is
/// left of it, and not written (Kea's lease caching).
struct LeaseCache {
    double threshold = 0.25;               ///< part of the lifetime, 0 to 1; 0: off
    std::optional<std::uint32_t> age_max;  ///< seconds; 0: off

    /// From this age on, in seconds, a lease of this lifetime is written anew.
    std::uint32_t age_limit(std::uint32_t lifetime) const;
    bool operator==(const LeaseCache&) const = default;
};

/// Is an address pinged before it is offered (ping_check.h)?
struct PingCheck {
    bool enabled = false;
    std::uint32_t requests = 1;  ///< min-ping-requests: so many without a reply, and it is free
    std::uint32_t reply_timeout_ms = 100;
    std::uint32_t recent_s = 60;  ///< ping-cltt-secs: its client left it no longer ago
    bool operator==(const PingCheck&) const = default;
};

struct Subnet {
    std::uint32_t id = 0;
    Prefix prefix;
    /// The address by which the file names it, which may be any address of the prefix.
    Ip written_address = {};
    /// Another subnet has the same prefix. Their written addresses tell them apart, as in Kea.
    bool shares_prefix = false;
    std::string interface;            ///< empty: by address only
    std::vector<Ip> relay_addresses;  ///< relay.ip-addresses
    std::vector<Pool> pools;          ///< ascending, not overlapping
    std::vector<Pool> pd_pools;       ///< likewise; of DHCPv6, as the next two
    Lifetimes preferred;              ///< preferred-lifetime
    Bytes interface_id;  ///< a relay that names its interface so is on the client's link
    Lifetimes lifetimes;
    RenewalTimes renewal_times;
    OfferLifetime offer_lifetime;
    PingCheck ping_check;
    LeaseCache lease_cache;
    OptionSet options;  ///< its own
    /// dhcp-server-identifier among the option-data of the subnet, else of the server, as in Kea:
    /// the one by which clients name the whole cluster.
    std::optional<Ip> configured_identifier;
    /// It is the subnet's own, or its network's: those of client classes count behind it, and
    /// before the server's.
    bool identifies_itself = false;
    bool authoritative = false;
    bool match_client_id = true;
    bool echo_client_id = true;
    /// store-extended-info: the lease keeps all that relays say of its client, for lease queries.
    bool stores_relay_data = false;
    bool rapid_commit = false;  ///< RFC 4039: who wishes so has its lease after two messages
    Ip next_server;             ///< 0.0.0.0: none
    std::string server_hostname;
    std::string boot_file_name;
    HostnameRules hostnames;
    /// relay-sends-to: relays send each message to every frontend (all), or to one of them.
    bool relay_sends_to_all = true;
    /// relay-sends-to is auto: "all" holds only where gossip confirms it (cluster/relay_watch.h).
    bool watches_relays = false;
    ClassNames classes;             ///< client-classes: the guard
    ClassNames additional_classes;  ///< evaluate-additional-classes
    /// allocation-order is `ascending`: new clients get the lowest free address or prefix.
    bool fills_in_order = false;
    bool guards_pools = false;  ///< a pool of it has a guard
    ReservationModes reservation_modes;
    /// What nobody is offered who does not ask for it: what the file reserves here for hosts, and
    /// what exclude-first-last-24 leaves out.
    AddressSet reserved;
    /// What a router or this host has, and is in a pool all the same: only for whom it is reserved.
    AddressSet used;
    /// The links in this subnet that reservations of the file or pd-pools exclude, in the order of
    /// their delegated prefixes.
    std::vector<ExcludedLink> excluded_links = {};
    /// Index of the relationship (Config::high_availability) whose servers share its clients.
    /// Nothing: without `high-availability` all frontends do; with several relationships, and no
    /// ha-server-name in its user-context, this frontend answers for itself.
    std::optional<std::size_t> relationship = std::nullopt;
    /// Index of its shared network; nothing: it stands alone.
    std::optional<std::size_t> network = std::nullopt;
    ClassNames network_classes = {};  ///< the guard of its network, which must let in as well

    /// "198.51.100.1/24": the written address, with the length.
    std::string written_text() const { return Prefix{written_address, prefix.length}.text(); }
    /// Its name in messages and answers, which no other subnet has.
    std::string text() const { return shares_prefix ? written_text() : prefix.text(); }
    const std::vector<Pool>& pools_of(LeaseKind kind) const {
        return kind == LeaseKind::Pd ? pd_pools : pools;
    }
    /// The pool that gives this address or prefix, or nullptr.
    const Pool* pool_of(const Ip& address, LeaseKind kind = LeaseKind::V4) const;
    /// Does one of its pools have the address, or one of the file's reservations?
    bool gives(const Ip& address) const;
    bool operator==(const Subnet&) const = default;
};

/// Subnets on one link: a client has one lease in all of them.
struct SharedNetwork {
    std::string name;
    std::vector<std::uint32_t> subnet_ids = {};  ///< in the order of the file
    OptionSet options = {};                      ///< its own
    ClassNames additional_classes = {};          ///< evaluate-additional-classes

    /// The subnet that stands for all in owner keys: the lowest id.
    std::uint32_t owner_subnet_id() const;
    bool operator==(const SharedNetwork&) const = default;
};

/// One of client-classes: who is in it, and what those get.
struct ClientClass {
    std::string name;
    /// Of a template the text that names the spawned class, else the condition. Nothing: nobody is
    /// in it by itself.
    std::optional<Expression> test;
    bool is_template = false;
    bool additional = false;     ///< only-in-additional-list
    bool asks_if_known = false;  ///< the test speaks of KNOWN: evaluated after the reservations
    OptionSet options;
    std::optional<Lifetimes> lifetimes;
    std::optional<Lifetimes> preferred;  ///< of DHCPv6
    std::optional<OfferLifetime> offer_lifetime;
    std::optional<Ip> configured_identifier;  ///< dhcp-server-identifier among its options
    Ip next_server;                           ///< 0.0.0.0: not said
    std::string server_hostname;
    std::string boot_file_name;
    bool operator==(const ClientClass&) const = default;
};

enum class DatabaseType : std::uint8_t { Sqlite, Memory, Postgres, MySql };

/// ssl-mode, in libpq's meaning.
enum class SslMode : std::uint8_t { Disable, Prefer, Require, VerifyCa, VerifyFull };

/// Encryption towards the database. Files are PEM; empty: not given.
struct DatabaseTls {
    std::string trust_anchor;  ///< the CA that must have signed the server's certificate
    std::string cert_file;     ///< our own certificate, and its key
    std::string key_file;
    std::string cipher_list;  ///< of MySql only
    /// Not given: Require if anything else is, which with a trust_anchor is VerifyCa; else what the
    /// driver does by itself.
    std::optional<SslMode> mode;

    /// What holds where nothing is given: nullopt if nothing of TLS is.
    std::optional<SslMode> effective_mode() const;
    bool operator==(const DatabaseTls&) const = default;
};

enum class OnFail : std::uint8_t { StopRetryExit, ServeRetryExit, ServeRetryContinue };

/// lease-database, or one of hosts-databases. `name` is the file for Sqlite.
struct DatabaseConfig {
    DatabaseType type = DatabaseType::Sqlite;
    std::string name;
    std::string host = "localhost";  ///< one, or a list: database_hosts.h
    std::uint16_t port = 0;          ///< 0: the driver's default
    std::string user;
    std::string password;
    std::uint32_t connect_timeout_s = 5;
    std::optional<std::uint32_t> read_timeout_s, write_timeout_s;  ///< MySql; 0: none
    std::optional<std::uint32_t> tcp_user_timeout_s;               ///< Postgres; 0: the system's
    DatabaseTls tls;
    bool readonly = false;  ///< of a hosts database: a server that takes no writes will do
    /// Only when given: unset means keep trying for ever. An explicit 0 of either
    /// number switches reconnecting off, as in Kea.
    std::optional<bool> retry_on_startup;
    std::optional<std::uint32_t> max_reconnect_tries;
    std::optional<std::uint32_t> reconnect_wait_ms;
    std::optional<OnFail> on_fail;
    bool operator==(const DatabaseConfig&) const = default;
};

/// One entry of interfaces-config.interfaces: "eth0", "eth0/192.0.2.1" or "*".
struct InterfaceChoice {
    std::string name;
    std::optional<Ip> address;
    bool operator==(const InterfaceChoice&) const = default;
};

/// interfaces-config, as Kea has it.
struct InterfacesConfig {
    std::vector<InterfaceChoice> choices;  ///< interfaces
    bool raw_sockets = true;               ///< dhcp-socket-type
    /// outbound-interface use-routing: the kernel's routes decide by which interface a unicast
    /// leaves, not the interface that the question came in by.
    bool use_routing = false;
    bool re_detect = true;             ///< a reload looks for interfaces again
    bool require_all_sockets = false;  ///< service-sockets-require-all
    std::uint32_t socket_retries_max = 0;
    std::uint32_t socket_retry_wait_ms = 5000;
    bool operator==(const InterfacesConfig&) const = default;
};

/// Where another frontend may be found.
struct ClusterSeed {
    Ip address;
    std::uint16_t port = 0;
    bool operator==(const ClusterSeed&) const = default;
};

/// cluster: how frontends hear of each other (cluster/membership.h); a keyword of our own. With
/// high-availability the timings are its shortest, and its peers are among the seeds.
struct ClusterConfig {
    std::optional<Ip> address;  ///< for gossip; nothing: the first address that is served
    /// Gossip is heard at every address of the host: this server has urls in several networks.
    bool every_address = false;
    std::uint16_t port = 7946;
    Bytes key;  ///< of at least 16 octets, secret; empty: the database's
    /// Accepted beside it, while frontends one after the other get the new one.
    Bytes previous_key;
    std::vector<ClusterSeed> seeds;
    std::uint32_t heartbeat_delay_ms = 1000;
    std::uint32_t max_response_delay_ms = 3000;
    std::uint32_t max_ack_delay_ms = 10000;
    /// How much of the clients this frontend takes, beside the others' weights.
    std::uint32_t weight = 100;
    bool operator==(const ClusterConfig&) const = default;
};

/// lease-history: what becomes of leases is recorded (store/sql/records.h); a keyword of our own.
struct HistoryConfig {
    bool enabled = false;
    std::uint32_t retention_s = 90 * 86400;  ///< of a record; 0: for ever
    bool operator==(const HistoryConfig&) const = default;
};

enum class LogSeverity : std::uint8_t { None, Fatal, Error, Warn, Info, Debug };

/// One of output-options, with Kea's defaults.
struct LogOutputConfig {
    std::string output;                 ///< stdout, stderr, syslog, syslog:FACILITY or a file name
    std::string pattern = {};           ///< Kea's pattern; empty: the default
    std::uint32_t size_max = 10240000;  ///< maxsize: a file that is larger is rotated; 0: never
    std::uint32_t versions_max = 1;     ///< maxver: how many rotated files are kept
    bool flush = true;                  ///< every line is written at once
    bool operator==(const LogOutputConfig&) const = default;
};

struct LoggerConfig {
    std::string name;                     ///< kea-dhcp4, kea-dhcp4.leases …
    std::optional<LogSeverity> severity;  ///< nothing: as the logger of the whole program
    unsigned debug_level = 0;
    std::vector<LogOutputConfig> outputs;  ///< empty: those of the logger of the whole program
    bool operator==(const LoggerConfig&) const = default;
};

/// What somebody may ask of the control API; each role may do what those before it may.
enum class Role : std::uint8_t {
    ReadOnly,  ///< see everything but passwords
    Operator,  ///< change leases and reservations, and who serves
    Admin,     ///< change the configuration, and end the frontend
};
inline constexpr std::string_view kRoleNames[] = {"read-only", "operator", "admin"};

/// Somebody who may send commands over HTTP (RFC 7617).
struct ControlClient {
    std::string user, password;
    Role role = Role::Admin;
    bool operator==(const ControlClient&) const = default;
};

/// One of control-sockets: where commands are taken, and from whom.
struct ControlSocketConfig {
    enum class Type : std::uint8_t { Unix, Http, Https };
    Type type = Type::Unix;
    Role role = Role::Admin;          ///< the most that any of its users may do
    std::string path;                 ///< socket-name, of Unix
    Ip address = Ip::v4(0x7f000001);  ///< of the others, as all that follows
    std::uint16_t port = 8000;
    std::string trust_anchor, cert_file, key_file;
    bool cert_required = true;                                 ///< of clients
    std::vector<std::pair<std::string, std::string>> headers;  ///< added to every answer
    std::string realm;
    std::vector<ControlClient> clients;  ///< empty: everybody who reaches it
    bool restricted = false;  ///< restrict-commands: it takes those of high availability alone
    /// The configuration names the library rbac, and a user of this socket has no `role`.
    bool lacks_roles = false;
    /// The DNS name in this server's own `url`, which replaces `address` once it is resolved.
    std::string host = {};
    bool operator==(const ControlSocketConfig&) const = default;
};

/// lease_query: who may ask for leases, and the server that is asked in bulk, over TCP.
struct LeaseQueryConfig {
    std::vector<Prefix> requesters;  ///< empty: nobody is answered
    /// prefix-lengths: an address is looked for in delegated prefixes of these; nothing: of any.
    std::optional<std::vector<std::uint8_t>> prefix_lengths = std::nullopt;
    bool bulk = false;                   ///< bulk-query-enabled, as all that follows
    Ip address;                          ///< lease-query-ip
    std::uint16_t port = 0;              ///< lease-query-tcp-port
    std::uint32_t connections_max = 10;  ///< max-requester-connections
    std::uint32_t idle_max_s = 300;      ///< max-requester-idle-time
    std::uint32_t page_size = 100;       ///< max-leases-per-fetch
    bool operator==(const LeaseQueryConfig&) const = default;
};

/// server-id: the DUID by which DHCPv6 clients name this server, or what it is to be made of.
struct ServerIdConfig {
    /// RFC 9915 §11, RFC 6355.
    enum class Type : std::uint8_t { Llt, Ll, En, Uuid };
    Type type = Type::Llt;
    /// Of Llt and Ll a hardware address; of Uuid 16 octets; empty: to be found, or made up.
    Bytes identifier;
    std::uint16_t hardware_type = 0;  ///< htype; 0: that of the interface
    std::uint32_t time = 0;           ///< of Llt, in seconds since 2000; 0: now
    std::uint32_t enterprise = 0;     ///< enterprise-id, of En; 0: not said
    bool persist = true;              ///< what was made up is kept
    bool operator==(const ServerIdConfig&) const = default;
};

/// compatibility: rules that are bent for devices that break them.
struct Compatibility {
    bool ignore_server_identifier =
        false;  ///< a client that names another server is ours all the same
    bool ignore_link_selection = false;  ///< sub-option 5 of option 82 (RFC 3527)
    /// Of subnets of 256 addresses and more, those ending in .0 and .255 are only given to who asks
    /// for them, or has one reserved.
    bool exclude_first_last_24 = false;
    bool operator==(const Compatibility&) const = default;
};

/// An entry of flex_option: an expression gives an option of an answer, or takes it away
/// (flexible_options.h).
struct FlexibleOption {
    enum class Action : std::uint8_t { Add, Supersede, Remove };
    std::uint16_t code = 0;
    /// Nothing: the option itself is meant, else this sub-option in it.
    std::optional<std::uint16_t> sub_code;
    std::uint32_t enterprise = 0;  ///< whose sub-option, in option 125 or 17; else 0
    Action action = Action::Add;
    Expression expression;
    bool reads_answer = false;  ///< source response: the expression looks at the answer
    /// csv-format: the value is a text, of the type that the code has in this space; empty: the
    /// octets themselves.
    std::string text_space;
    ClassNames classes;  ///< client-class, of the entry and of what it stands in: all are needed
    /// container-add, container-remove: the option comes and goes with its sub-options.
    bool changes_container = true;
    bool operator==(const FlexibleOption&) const = default;
};

/// Where the hardware address of a DHCPv6 client is looked for: in what its relay says of it (RFC
/// 6939), its DUID, its link-local address, the relay's remote-id (RFC 4649), and option 17 of a
/// cable modem's head end, or of the modem.
enum class MacSource : std::uint8_t {
    Relay,
    Duid,
    LinkLocal,
    RemoteId,
    CableHeadEnd,
    CableModem,
};

/// What one section of a file says, Dhcp4 or Dhcp6.
struct Config {
    Family family = Family::V4;
    std::vector<Subnet> subnets;  ///< ascending by id
    std::vector<SharedNetwork> shared_networks;
    OptionSet options;                      ///< of the whole server
    NamedList<ClientClass> client_classes;  ///< in the order of the file, which counts
    Reservations reservations;              ///< of the file
    /// host-reservation-identifiers: by what clients are found, in this order.
    std::vector<IdentifierType> host_identifiers = {IdentifierType::HwAddress, IdentifierType::Duid,
                                                    IdentifierType::CircuitId,
                                                    IdentifierType::ClientId};
    /// hosts-databases: others are asked too, after the file.
    bool asks_hosts_databases = false;
    std::vector<DatabaseConfig> hosts_databases;  ///< in the order in which they are asked
    OptionSchema option_schema;                   ///< what option-data may speak of, here and there
    /// early-global-reservations-lookup: global reservations are found before the subnet.
    bool early_global_reservations = false;
    /// identifier-expression of flex_id: what IdentifierType::FlexId is.
    std::optional<Expression> flex_id;
    bool replaces_client_id = false;  ///< replace-client-id: that is who the client is, too
    bool ignores_iaid = false;        ///< ignore-iaid, of DHCPv6
    std::vector<FlexibleOption> flexible_options;  ///< of flex_option, in the order they act in

    /// Could anybody have a reservation?
    bool reserves() const { return asks_hosts_databases || !reservations.empty(); }
    /// Something here depends on the classes of a client.
    bool classifies = false;
    DatabaseConfig lease_database;
    InterfacesConfig interfaces;
    std::vector<LoggerConfig> loggers;
    std::uint32_t decline_probation_s = 86400;
    ClientLimits client_limits;
    LeaseChecks lease_checks = LeaseChecks::Warn;
    /// hold-reclaimed-time: how long a released or expired row is remembered for its client; 0:
    /// not.
    std::uint32_t hold_reclaimed_s = 3600;
    /// allow-address-registration (RFC 9686).
    bool registers_addresses = true;
    /// serve-during-outage: renewals. While no frontend reports a working database, who renews a
    /// known lease hears how long it still is its own.
    bool renewals_in_outage = false;
    /// Worker threads (multi-threading.thread-pool-size); 0: by the number of cores.
    unsigned workers = 0;
    /// Datagrams a worker's lane holds (multi-threading.packet-queue-size).
    std::size_t lane_size = 1024;
    /// this-server-name; empty: the host's name.
    std::string server_name;
    /// As Subnet::watches_relays, for DHCPv6 messages that have no subnet.
    bool watches_relays = false;
    /// Clients of BOOTP are answered (libdhcp_bootp).
    bool bootp = false;
    /// stash-agent-options: option 82 is stored with the lease, and counts for its renewals, which
    /// pass the relay by.
    bool stash_agent_options = false;
    /// relay-supplied-options: what relays may tell a DHCPv6 client through this server (RFC 6422).
    std::vector<std::uint16_t> relay_supplied_options = {65};
    /// mac-sources: the first that tells counts.
    std::vector<MacSource> mac_sources = {MacSource::Relay,        MacSource::Duid,
                                          MacSource::LinkLocal,    MacSource::RemoteId,
                                          MacSource::CableHeadEnd, MacSource::CableModem};
    std::optional<ServerIdConfig> server_id;  ///< of DHCPv6; nothing: the cluster makes its own
    Compatibility compatibility;
    ClusterConfig cluster;
    std::vector<HaRelationship> high_availability;
    HistoryConfig lease_history;
    LeaseQueryConfig lease_query;
    std::vector<ControlSocketConfig> control_sockets;
    /// All of the above as it was written, as Kea's JSON: {"Dhcp4": …} or {"Dhcp6": …} with sorted
    /// keywords, the same for every file that says the same.
    std::string document;
    /// The same of what stands beside it: {"Control-agent": …}, or an empty map.
    std::string agent_document = "{}";
    DocumentParts parts;  ///< of `document`

    const Subnet* subnet(std::uint32_t id) const;
    /// The first subnet that contains the address, or one with the same prefix whose pools or
    /// reservations have it. nullptr: the address is of no subnet.
    const Subnet* subnet_of(const Ip& address) const;
    /// nullptr: the subnet stands alone.
    const SharedNetwork* network_of(const Subnet& subnet) const;
    /// nullptr: no such class is defined.
    const ClientClass* client_class(std::string_view name) const;
    bool operator==(const Config&) const = default;
};

}  // namespace leasehold
