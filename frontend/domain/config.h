#pragma once
// The rules of one family, compiled from the section Dhcp4 or Dhcp6. Every inherited setting is
// already resolved down to the subnet. A Config never changes, so threads share it without a lock.
// The settings of the whole process are in domain/settings/process_settings.h.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/ip.h"
#include "base/result.h"
#include "codec/option_defs.h"
#include "domain/address_set.h"
#include "domain/client_limits.h"
#include "domain/dns/ddns_rules.h"
#include "domain/expression.h"
#include "domain/high_availability.h"
#include "domain/hostname.h"
#include "domain/lease.h"
#include "domain/lease_checks.h"
#include "domain/option_schema.h"
#include "domain/option_set.h"
#include "domain/pool.h"
#include "domain/reservation.h"
#include "domain/subnet_index.h"

namespace leasehold {

struct HookSettings;        // domain/hooks/hook_settings.h
struct Limits;              // domain/limits/limits.h
struct RadiusSettings;      // domain/hooks/radius_settings.h
struct SubscriberSettings;  // domain/events/subscriber_settings.h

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

/// offer-lifetime: an offer is written to the database as a lease of this many seconds; 0: never.
/// With `automatic`, only where another frontend might be offering the same address.
struct OfferLifetime {
    bool automatic = true;
    std::uint32_t seconds = kOpenOfferSeconds;
    bool operator==(const OfferLifetime&) const = default;
};

/// cache-threshold and cache-max-age (Kea's lease caching). A client whose lease is younger than
/// both gets the remaining lifetime, and nothing is written.
struct LeaseCache {
    double threshold = 0.25;               ///< a fraction of the lifetime, 0 to 1; 0: off
    std::optional<std::uint32_t> age_max;  ///< seconds; 0: off

    /// The age in seconds from which a renewal of a lease with this lifetime is written.
    std::uint32_t age_limit(std::uint32_t lifetime) const;
    bool operator==(const LeaseCache&) const = default;
};

/// Whether and how an address is pinged before it is offered (v4/ping_check.h).
struct PingCheck {
    bool enabled = false;
    std::uint32_t requests = 1;  ///< min-ping-requests: unanswered pings that prove it free
    std::uint32_t reply_timeout_ms = 100;
    std::uint32_t recent_s = 60;  ///< ping-cltt-secs: no ping if this client had it so recently
    bool operator==(const PingCheck&) const = default;
};

/// Who uses an address, according to the configuration or the host's interfaces.
enum class AddressUser : std::uint8_t { ThisHost, Router, Relay, Server };
/// For messages, such as "a router's address".
std::string_view describe(AddressUser user);

struct Subnet {
    std::uint32_t id = 0;
    Prefix prefix;
    /// The address in the keyword `subnet`, which may be any address of the prefix.
    Ip written_address = {};
    /// Another subnet has the same prefix. Their written addresses tell them apart, as in Kea.
    bool shares_prefix = false;
    std::string interface;            ///< empty: the subnet is selected by address only
    std::vector<Ip> relay_addresses;  ///< relay.ip-addresses
    std::vector<Pool> pools;          ///< ascending, not overlapping
    std::vector<Pool> pd_pools;       ///< DHCPv6; ascending, not overlapping
    Lifetimes preferred;              ///< DHCPv6: preferred-lifetime
    Bytes interface_id;  ///< DHCPv6: a relay that sends this Interface-Id selects the subnet
    Lifetimes lifetimes;
    RenewalTimes renewal_times;
    OfferLifetime offer_lifetime;
    PingCheck ping_check;
    LeaseCache lease_cache;
    OptionSet options;  ///< the subnet's own option-data, without inherited options
    /// The option dhcp-server-identifier of the subnet, its shared network or the server. As in
    /// Kea, clients then use it for the whole cluster.
    std::optional<Ip> configured_identifier;
    /// `configured_identifier` comes from the subnet or its network, so it takes precedence over
    /// one in a client class. A class takes precedence over the server's.
    bool identifies_itself = false;
    bool authoritative = false;
    bool match_client_id = true;
    bool echo_client_id = true;
    /// store-extended-info: store the relays' options with the lease, for lease queries.
    bool stores_relay_data = false;
    bool rapid_commit = false;  ///< RFC 4039: a client may ask for a lease in two messages
    Ip next_server;             ///< 0.0.0.0: none
    std::string server_hostname;
    std::string boot_file_name;
    HostnameRules hostnames;
    bool names_by_pool = false;  ///< at least one pool has Pool::hostnames
    DdnsRules ddns = {};
    /// relay-sends-to: relays send each message to every frontend, not just to one.
    bool relay_sends_to_all = true;
    /// relay-sends-to is auto: "all" holds only where gossip confirms it (cluster/relay_watch.h).
    bool watches_relays = false;
    ClassNames classes;             ///< client-classes: a client must be in one of them
    ClassNames additional_classes;  ///< evaluate-additional-classes
    /// allocation-order is `ascending`: new clients get the lowest free address or prefix.
    bool fills_in_order = false;
    bool guards_pools = false;  ///< at least one pool requires client classes
    ReservationModes reservation_modes;
    /// Addresses that are never picked for a client that did not ask for them: those reserved in
    /// the file, those of `used` that lie in a pool, and those that exclude-first-last-24 leaves
    /// out.
    AddressSet reserved;
    /// The subnet's addresses that this host has or the configuration names, and the first address
    /// of each prefix in `pd_pools` that contains one (clients/address_guard.h).
    std::map<Ip, AddressUser> used;
    /// The prefixes in this subnet that pd-pools or the file's reservations exclude from a
    /// delegation, ordered by the delegated prefix.
    std::vector<ExcludedLink> excluded_links = {};
    /// The index in Config::high_availability of the relationship that serves this subnet. Without
    /// `high-availability` it is nullopt, and all frontends share the clients. It is also nullopt
    /// if there are several relationships and no ha-server-name: each frontend then answers.
    std::optional<std::size_t> relationship = std::nullopt;
    /// The index in Config::shared_networks; nullopt: the subnet is in no shared network.
    std::optional<std::size_t> network = std::nullopt;
    ClassNames network_classes = {};  ///< the network's client-classes, required as well

    /// "198.51.100.1/24": the written address, with the length.
    std::string written_text() const { return Prefix{written_address, prefix.length}.text(); }
    /// The subnet's name in messages and answers. No other subnet has the same.
    std::string text() const { return shares_prefix ? written_text() : prefix.text(); }
    const std::vector<Pool>& pools_of(LeaseKind kind) const {
        return kind == LeaseKind::Pd ? pd_pools : pools;
    }
    /// The pool that gives this address or prefix, or nullptr.
    const Pool* pool_of(const Ip& address, LeaseKind kind = LeaseKind::V4) const;
    /// The rules for a lease's name: those of its pool if that has any, else the subnet's.
    const HostnameRules& hostnames_of(const Lease& lease) const;
    /// True if the address is in one of the subnet's pools, or reserved for it in the file.
    bool gives(const Ip& address) const;
    bool operator==(const Subnet&) const = default;
};

/// Subnets on one link. A client has one lease in all of them together.
struct SharedNetwork {
    std::string name;
    std::vector<std::uint32_t> subnet_ids = {};  ///< in the order of the file
    OptionSet options = {};                      ///< the network's own option-data
    ClassNames additional_classes = {};          ///< evaluate-additional-classes

    /// The lowest subnet id, which represents the whole network in a lease's `owner` key.
    std::uint32_t owner_subnet_id() const;
    bool operator==(const SharedNetwork&) const = default;
};

/// One of client-classes: the test for membership, and the settings that members get.
struct ClientClass {
    std::string name;
    /// The condition, or for a template the text that names the spawned class. nullopt: clients
    /// join only in other ways, such as by a reservation.
    std::optional<Expression> test;
    bool is_template = false;
    bool additional = false;     ///< only-in-additional-list
    bool asks_if_known = false;  ///< the test uses KNOWN, so it runs after the reservation is found
    OptionSet options;
    /// If the class sets only limits, the other members are 0. lifetimes_of() inherits those.
    std::optional<Lifetimes> lifetimes;
    std::optional<Lifetimes> preferred;  ///< DHCPv6
    std::optional<OfferLifetime> offer_lifetime;
    std::optional<Ip> configured_identifier;  ///< dhcp-server-identifier among its options
    Ip next_server;                           ///< 0.0.0.0: not set
    std::string server_hostname;
    std::string boot_file_name;
    bool operator==(const ClientClass&) const = default;
};

/// One entry of interfaces-config.interfaces: "eth0", "eth0/192.0.2.1" or "*".
struct InterfaceChoice {
    std::string name;
    std::optional<Ip> address;
    /// It comes from remember-interfaces. The frontend starts without it, so that the web page is
    /// there to correct the choice.
    bool is_remembered = false;
    bool operator==(const InterfaceChoice&) const = default;
};

/// interfaces-config, as Kea has it.
struct InterfacesConfig {
    std::vector<InterfaceChoice> choices;  ///< interfaces
    bool raw_sockets = true;               ///< dhcp-socket-type
    /// outbound-interface is use-routing: a unicast reply follows the kernel's routes, instead of
    /// leaving by the interface that received the request.
    bool use_routing = false;
    bool re_detect = true;             ///< a reload looks for interfaces again
    bool require_all_sockets = false;  ///< service-sockets-require-all
    std::uint32_t socket_retries_max = 0;
    std::uint32_t socket_retry_wait_ms = 5000;
    bool operator==(const InterfacesConfig&) const = default;
};

/// The library lease_query: the permitted requesters, and the TCP server for bulk queries.
struct LeaseQueryConfig {
    std::vector<Prefix> requesters;  ///< empty: no query is answered
    /// prefix-lengths: search for an address only in delegated prefixes of these lengths; nullopt:
    /// in those of any length.
    std::optional<std::vector<std::uint8_t>> prefix_lengths = std::nullopt;
    bool bulk = false;                   ///< bulk-query-enabled; the rest applies only then
    Ip address;                          ///< lease-query-ip
    std::uint16_t port = 0;              ///< lease-query-tcp-port
    std::uint32_t connections_max = 10;  ///< max-requester-connections
    std::uint32_t idle_max_s = 300;      ///< max-requester-idle-time
    std::uint32_t page_size = 100;       ///< max-leases-per-fetch
    bool operator==(const LeaseQueryConfig&) const = default;
};

/// server-id: the parts of the DUID that identifies this server to DHCPv6 clients.
struct ServerIdConfig {
    /// RFC 9915 §11, RFC 6355.
    enum class Type : std::uint8_t { Llt, Ll, En, Uuid };
    Type type = Type::Llt;
    /// A hardware address for Llt and Ll, 16 octets for Uuid; empty: the server chooses.
    Bytes identifier;
    std::uint16_t hardware_type = 0;  ///< htype; 0: that of the interface
    std::uint32_t time = 0;           ///< for Llt, in seconds since 2000; 0: now
    std::uint32_t enterprise = 0;     ///< enterprise-id, for En; 0: not set
    bool persist = true;              ///< keep a generated DUID
    bool operator==(const ServerIdConfig&) const = default;
};

/// compatibility: exceptions to the RFCs for devices that break them.
struct Compatibility {
    /// Answer a request even if it names another server.
    bool ignore_server_identifier = false;
    bool ignore_link_selection = false;  ///< sub-option 5 of option 82 (RFC 3527)
    /// In subnets of 256 addresses or more, a client gets an address ending in .0 or .255 only if
    /// it asks for that address or has it reserved.
    bool exclude_first_last_24 = false;
    bool operator==(const Compatibility&) const = default;
};

/// An entry of flex_option: an expression that sets or removes an option of the reply
/// (clients/flexible_options.h).
struct FlexibleOption {
    enum class Action : std::uint8_t { Add, Supersede, Remove };
    std::uint16_t code = 0;
    /// The sub-option to change; nullopt: the option itself.
    std::optional<std::uint16_t> sub_code;
    std::uint32_t enterprise = 0;  ///< the vendor, for a sub-option of option 125 or 17; else 0
    Action action = Action::Add;
    Expression expression;
    bool reads_answer = false;  ///< `source` is response: the expression reads the reply
    /// With csv-format, the option space whose definition parses the value as text. Empty: the
    /// value is used as octets.
    std::string text_space;
    ClassNames classes;  ///< client-class of the entry and of its parent; the client needs all
    /// container-add, container-remove: add the option with its first sub-option, and remove it
    /// with its last.
    bool changes_container = true;
    bool operator==(const FlexibleOption&) const = default;
};

/// An entry of binding-variables of lease_cmds: a value that each lease keeps in its user-context
/// (clients/binding_variables.h).
struct BindingVariable {
    std::string name;
    Expression expression;
    bool reads_answer = false;  ///< `source` is response: the expression reads the reply
    bool operator==(const BindingVariable&) const = default;
};

/// The library ddns_tuning. It takes effect only with dhcp-ddns/enable-updates.
struct DdnsTuning {
    bool loaded = false;                 ///< clients in the class SKIP_DDNS then get no records
    std::optional<Expression> hostname;  ///< hostname-expr, which computes a client's name
    /// The subnets that have a hostname-expr of their own, by id; nullopt: it is empty.
    std::map<std::uint32_t, std::optional<Expression>> by_subnet;

    /// nullptr: no expression applies in this subnet.
    const Expression* expression_of(std::uint32_t subnet_id) const;
    bool operator==(const DdnsTuning&) const = default;
};

/// mac-sources: the places where the server looks for a DHCPv6 client's hardware address.
enum class MacSource : std::uint8_t {
    Relay,  ///< the relay's client link-layer address option (RFC 6939)
    Duid,
    LinkLocal,     ///< the client's link-local address
    RemoteId,      ///< the relay's remote-id (RFC 4649)
    CableHeadEnd,  ///< option 17 from a cable modem's head end
    CableModem,    ///< option 17 from the modem
};

struct Config {
    Family family = Family::V4;
    std::vector<Subnet> subnets;  ///< ascending by id
    std::vector<SharedNetwork> shared_networks;
    SubnetIndex subnet_index;               ///< of `subnets`, or empty
    OptionSet options;                      ///< the global option-data
    NamedList<ClientClass> client_classes;  ///< in the order of the file, which matters
    Reservations reservations;              ///< those in the file
    /// host-reservation-identifiers, in the order in which they are tried.
    std::vector<IdentifierType> host_identifiers = {IdentifierType::HwAddress, IdentifierType::Duid,
                                                    IdentifierType::CircuitId,
                                                    IdentifierType::ClientId};
    /// This section names hosts-databases, which are searched after the file's reservations.
    bool asks_hosts_databases = false;
    OptionSchema option_schema;  ///< the standard options, and those of option-def
    /// early-global-reservations-lookup: find global reservations before selecting the subnet.
    bool early_global_reservations = false;
    /// identifier-expression of flex_id, which computes IdentifierType::FlexId.
    std::optional<Expression> flex_id;
    bool replaces_client_id = false;  ///< replace-client-id: the flex_id also identifies leases
    bool ignores_iaid = false;        ///< DHCPv6: ignore-iaid
    std::vector<FlexibleOption> flexible_options;  ///< in the order in which they are applied
    std::vector<BindingVariable> binding_variables;
    /// Some setting depends on a client's classes. Otherwise classification is skipped.
    bool classifies = false;
    /// additional-class-lifetimes: the classes of evaluate-additional-classes set lifetimes too.
    bool additional_class_lifetimes = false;
    InterfacesConfig interfaces;
    std::uint32_t decline_probation_s = 86400;
    ClientLimits client_limits;
    LeaseChecks lease_checks = LeaseChecks::Warn;
    /// The leases are in memory, so no other frontend has them and lease-checks may delete some.
    bool has_own_database = false;
    /// hold-reclaimed-time: how long a released or expired row is kept for its last client.
    std::uint32_t hold_reclaimed_s = 3600;
    /// allow-address-registration (RFC 9686).
    bool registers_addresses = true;
    /// serve-during-outage is `renewals`. While no frontend has a working database, a client that
    /// renews a known lease is told its remaining lifetime.
    bool renewals_in_outage = false;
    /// As Subnet::watches_relays, for DHCPv6 messages that have no subnet.
    bool watches_relays = false;
    /// Answer BOOTP clients (libdhcp_bootp).
    bool bootp = false;
    /// stash-agent-options: store option 82 with the lease, and apply it to renewals, which do not
    /// pass through the relay.
    bool stash_agent_options = false;
    /// relay-supplied-options: the options that relays may supply for DHCPv6 replies (RFC 6422).
    std::vector<std::uint16_t> relay_supplied_options = {65};
    /// The first of these sources that yields an address is used.
    std::vector<MacSource> mac_sources = {MacSource::Relay,        MacSource::Duid,
                                          MacSource::LinkLocal,    MacSource::RemoteId,
                                          MacSource::CableHeadEnd, MacSource::CableModem};
    std::optional<ServerIdConfig> server_id;  ///< DHCPv6; nullopt: use the cluster's own DUID
    Compatibility compatibility;
    std::vector<HaRelationship> high_availability;
    LeaseQueryConfig lease_query;
    DhcpDdnsClient dhcp_ddns;
    DdnsRules ddns;  ///< the global ones, for leases whose subnet is not configured
    DdnsTuning ddns_tuning;
    /// The ddns-qualifying-suffix of every subnet and pool, in lower case.
    std::set<std::string, std::less<>> client_domains;
    std::string server_tag;  ///< in lower case; empty: none is set
    /// This section names config-databases, so it takes objects from there.
    bool follows_database = false;
    std::vector<std::shared_ptr<const SubscriberSettings>> subscribers;
    std::shared_ptr<const HookSettings> hook;      ///< nullptr: no program is asked about messages
    std::shared_ptr<const Limits> limits;          ///< nullptr: no class or subnet is limited
    std::shared_ptr<const RadiusSettings> radius;  ///< nullptr: the library is not loaded

    /// False if neither RADIUS nor packet-hook is asked about any message.
    bool may_ask_for_verdicts() const { return hook != nullptr || radius != nullptr; }
    /// True if any client could have a reservation.
    bool reserves() const { return asks_hosts_databases || !reservations.empty(); }
    const Subnet* subnet(std::uint32_t id) const;
    using SubnetTest = std::function<bool(const Subnet&)>;
    /// The first subnet that contains the address and passes the test; nullptr if there is none.
    const Subnet* first_subnet_holding(const Ip& address, const SubnetTest& test) const;
    /// The first that passes the test. The test must fail unless `name` is one of the subnet's
    /// relay addresses, its interface or its interface-id. `name` is not empty.
    const Subnet* first_subnet_named(ByteView name, const SubnetTest& test) const;
    /// The first subnet that contains the address. Among subnets with the same prefix, one whose
    /// pools or reservations have the address is preferred. nullptr: no subnet contains it.
    const Subnet* subnet_of(const Ip& address) const;
    /// The ddns-* settings for a lease: those of its pool, else of its subnet, else the global
    /// ones.
    const DdnsRules& ddns_of(const Lease& lease) const;
    /// nullptr: the subnet is in no shared network.
    const SharedNetwork* network_of(const Subnet& subnet) const;
    /// nullptr: no such class is defined.
    const ClientClass* client_class(std::string_view name) const;
    bool operator==(const Config&) const = default;
};

}  // namespace leasehold
