#pragma once
// The readers of the parts of a configuration. Each turns sections of the tree into settings, and
// reports the errors that only it can see. sections.cpp calls them once for each family; `dhcp` is
// the section Dhcp4 or Dhcp6.

#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "config/document/section.h"
#include "config/load.h"
#include "domain/config.h"
#include "domain/option_schema.h"
#include "domain/settings/cluster_settings.h"
#include "domain/settings/database_settings.h"

namespace leasehold {

struct ControlSocketConfig;  // domain/settings/control_settings.h
struct LoggerConfig;         // domain/settings/log_settings.h

inline bool is_of(const Ip& address, Family family) {
    return address.is_v4() == (family == Family::V4);
}
/// The prefix length of a single IPv6 address.
inline constexpr std::uint8_t kAddressLength6 = 128;

/// client-classes, in the order of the file.
NamedList<ClientClass> read_client_classes(const Section& dhcp, const OptionSchema& schema);
/// client-classes of a subnet, a pool or an option; or Kea 2.x's client-class.
ClassNames read_guard(const Section& section);
/// evaluate-additional-classes, or Kea 2.x's require-client-classes.
ClassNames read_additional_classes(const Section& section);
/// Reports references to classes that can have no members, and sets Config::classifies. Call it
/// after the subnets and reservations are read.
void finish_classes(const Section& dhcp, Config& config);

/// One reservation without its identifier. `subnet` is nullptr for a global one.
Reservation read_reserved_values(const Section& entry, const Subnet* subnet,
                                 const OptionSchema& schema);

/// Collects the reservations of the file, and reports duplicates.
class ReservationReader {
  public:
    /// The schema must outlive this.
    ReservationReader(const Section& dhcp, const OptionSchema& schema);

    /// Reads the reservations of a subnet, whose id must be set, or the global ones (nullptr).
    void read(const Section& section, const Subnet* subnet);
    /// Moves them into the configuration. Call it once, after the subnets are read.
    void finish(const Section& dhcp, Config& config);

  private:
    /// A reserved IPv6 address or prefix, with its entry in the tree.
    struct Kept {
        Prefix prefix;
        std::optional<Prefix> excluded;
        Section entry;
        std::size_t host = 0, index = 0;  ///< in hosts_, and in its prefixes
    };

    void read_host(const Section& entry, const Subnet* subnet);
    bool is_new(const Section& entry, const Reservation& host);
    void exclude_own_links(const Config& config);
    void check_overlaps();
    void note_covered_pools(const Config& config) const;

    bool unique_;
    const OptionSchema& schema_;
    std::vector<Reservation> hosts_;
    std::vector<Kept> kept_;  ///< DHCPv6 only
    // The place of each in the files, for errors about duplicates.
    std::map<std::pair<HostIdentifier, std::uint32_t>, std::string> identifiers_;
    std::map<std::tuple<Ip, std::uint32_t, bool>, std::string> addresses_;  ///< true: a prefix
};

/// Marks the file's reservations in every pool that contains them, so that other clients do not get
/// them. Call it after the subnets and reservations are read.
void keep_reserved(Config& config);

/// pools and pd-pools of subnets.
class PoolReader {
  public:
    /// The schema must outlive this.
    explicit PoolReader(const OptionSchema& schema) : schema_(schema) {}

    /// `known`: the subnet's prefix could be read.
    void read(const Section& section, bool known, Subnet& subnet);
    /// Reports overlaps between pools of different subnets. Call it after the last read().
    void check_units();

  private:
    struct Placed {
        Pool pool;
        Section entry;
    };
    /// The range of a pool, and its place in the file.
    struct Units {
        IpRange range;
        std::uint8_t length = 0;
        std::optional<Prefix> excluded;
        Section entry;

        /// True if `addresses` lie in the part that this pd-pool excludes from a prefix.
        bool leaves_out(const Units& addresses) const;
    };

    Pool read_settings(const Section& entry) const;
    std::vector<Pool> in_order(std::vector<Placed> pools, std::string_view key);

    const OptionSchema& schema_;
    std::vector<Units> units_;
};

/// shared-networks and subnet4, or subnet6, with inherited settings resolved. Call it after the
/// global options and high-availability are read.
void read_subnets(const Section& dhcp, const OptionSchema& schema, ReservationReader& reservations,
                  Config& config);

/// Keeps the addresses that `file` names, and this host's, from the pools' clients. The
/// reservations must be finished.
void leave_out_used_addresses(const Section& file, const Section& dhcp, const HostFacts& host,
                              Config& config);
/// Removes the subnets' network and broadcast addresses from their pools.
void leave_out_unusable_addresses(Config& config);

/// Can options of the family be in a space of this name?
bool is_option_space(std::string_view name, Family family);
/// option-def of the server, or of a class: then `outer` is the server's, which must outlive it.
OptionSchema read_option_defs(const Section& section, const OptionSchema* outer = nullptr);
/// Which option an entry means by its 'name' and 'code'.
struct NamedOption {
    std::uint16_t code = 0;
    std::optional<OptionDef> def;  ///< nullopt: the option has no definition
};
/// nullopt: an error was reported.
std::optional<NamedOption> read_option_name(const Section& entry, const std::string& space,
                                            const OptionSchema& schema);
/// The option-data of one scope.
OptionSet read_options(const Section& section, const OptionSchema& schema);
/// The value of dhcp-server-identifier in these options. DHCPv6 has no such option.
std::optional<Ip> configured_identifier(const OptionSet& options, Family family);

/// relay-supplied-options, by name or code, plus the options that relays may always supply.
std::vector<std::uint16_t> read_relay_supplied_options(const Section& dhcp,
                                                       const OptionSchema& schema);
/// mac-sources, or its default.
std::vector<MacSource> read_mac_sources(const Section& dhcp);
/// server-id.
std::optional<ServerIdConfig> read_server_id(const Section& dhcp);

DatabaseConfig read_database(const Section& dhcp, const ReadFile& read_file,
                             const Environment& environment, const HostFacts& host);

/// hosts-databases, in their order; or hosts-database.
std::vector<DatabaseConfig> read_hosts_databases(const Section& dhcp, const ReadFile& read_file,
                                                 const Environment& environment,
                                                 const HostFacts& host);

/// An entry of hosts-databases or config-databases.
DatabaseConfig read_other_database(const Section& section, const ReadFile& read_file,
                                   const Environment& environment, const HostFacts& host);
/// config-control and server-tag. nullopt: this section takes nothing from a database.
std::optional<ConfigControl> read_config_control(const Section& dhcp, const LoadContext& context,
                                                 const DatabaseConfig& lease_database,
                                                 Config& config);

/// The full name of the SQLite file of a lease-database, or of a hosts database. `memfile`: the
/// section has Kea's type memfile.
std::string read_lease_file(const Section& section, bool memfile, const Environment& environment,
                            const HostFacts& host);
std::string read_hosts_file(const Section& section, const Environment& environment,
                            const HostFacts& host);
/// The lease file of a server that has no lease-database.
std::string standard_lease_file(const Section& dhcp, const Environment& environment,
                                const HostFacts& host);
/// Kea gives a server without lease-database a memfile. Notes it if `database` lacks its leases.
void note_default_memfile(const Section& dhcp, const DatabaseConfig& database,
                          const Environment& environment, const HostFacts& host);
/// Refuses high-availability peers on several hosts if each would have its own SQLite file.
void check_who_shares(const Section& dhcp, const HostFacts& host, const DatabaseConfig& database,
                      const Config& config);

/// The kinds of files that have a folder of their own, as in Kea 3.
enum class FileUse : std::uint8_t { Data, Log, ControlSocket };
/// The file's full name. A relative name is in the standard folder for its use, whichever folder
/// the program was started in.
std::string full_name(const std::string& name, FileUse use, const Environment& environment);
/// The longest path of a unix socket (sockaddr_un).
constexpr std::size_t kSocketPathMax = 107;
/// Where logs without a folder already exist, which shows where the last run had its sockets.
struct LogsFound {
    bool in_start_folder = false;
    bool in_standard_folder = false;
};
/// Gives each log file its full name, and adds to `found`.
void place_logs(const Section& dhcp, const Environment& environment, const HostFacts& host,
                std::vector<LoggerConfig>& loggers, LogsFound& found);
/// Gives each unix control socket its full name. Comes after place_logs() for all sections.
void place_sockets(const Section& dhcp, const Environment& environment, const HostFacts& host,
                   const LogsFound& logs, std::vector<ControlSocketConfig>& sockets);

/// cluster.
ClusterConfig read_cluster(const Section& dhcp);
/// Checks that the timings fit together. Call it after lend_to_gossip(), which may change them.
void check_timings(const Section& dhcp, const ClusterConfig& cluster);
/// endpoint = IPv4 [":" port] | IPv6 | "[" IPv6 "]" [":" port]; nullopt: the text is none of these.
std::optional<ClusterSeed> endpoint_of(std::string_view text, std::uint16_t standard_port);

/// control-sockets, or control-socket. `file` is the map that has `dhcp`.
std::vector<ControlSocketConfig> read_control_sockets(const Section& file, const Section& dhcp,
                                                      const ReadFile& read_file);
/// Adds the sockets of the section Control-agent, which this frontend then serves itself.
void add_control_agent(const Section& file, const ReadFile& read_file,
                       std::vector<ControlSocketConfig>& sockets);

/// Adds a socket for this server's own url in each relationship of `config`, unless one of
/// `sockets` already listens there.
void add_peer_sockets(const Section& file, const Section& dhcp, const ReadFile& read_file,
                      const Config& config, std::vector<ControlSocketConfig>& sockets);

/// lease-history.
HistoryConfig read_history(const Section& dhcp, const DatabaseConfig& database);

/// The expression under `key`; the schema resolves option names. nullopt: an error was reported.
std::optional<Expression> read_expression(const Section& section, std::string_view key,
                                          ExpressionType type, const OptionSchema& schema);
/// The parameters of flex_option.
std::vector<FlexibleOption> read_flexible_options(const Section& parameters,
                                                  const OptionSchema& schema);
/// Checks the parameters of run_script and legal_log, and adds them to Config::subscribers. Call it
/// after the subnets and event-subscribers are read.
void read_event_libraries(const Section& dhcp, bool json, const LoadContext& context,
                          Config& config);
/// The database of legal_log, whose `type` is mysql or postgresql.
DatabaseConfig read_log_database(const Section& parameters, const ReadFile& read_file);
/// The parameters of lease_query.
void read_lease_query_hook(const Section& hook, Config& config);
/// The parameters of ping_check, and the overrides under ping-check in the user-context of subnets
/// and shared networks.
void read_ping_check(const Section& dhcp, const std::optional<Section>& hook, bool json,
                     Config& config);
/// The parameters of radius. Call it once the subnets and event-subscribers have been read.
void read_radius(const Section& dhcp, const Section& hook, bool json, const ReadFile& read_file,
                 Config& config);
/// Checks hooks-libraries, and reads the parameters that subnets depend on (high-availability,
/// flex_id). Config::has_own_database must be set.
void read_hooks(const Section& dhcp, bool json, const OptionSchema& schema,
                const Environment& environment, Config& config);
/// Reads the libraries that depend on subnets and classes (ping_check, flex_option, radius).
void finish_hooks(const Section& dhcp, bool json, const ReadFile& read_file, Config& config);
/// The most relationships that a frontend can announce by gossip (cluster/member.h).
inline constexpr std::size_t kRelationshipsMax = 8;
/// high-availability: the relationships.
void read_high_availability(const Section& dhcp, const Section& parameters,
                            const Environment& environment, Config& config);
/// Gives gossip the shortest timings of all relationships, and their peers as seeds.
void lend_to_gossip(const std::vector<HaRelationship>& relationships, ClusterConfig& cluster);

std::vector<LoggerConfig> read_loggers(const Section& dhcp);
InterfacesConfig read_interfaces(const Section& section);

/// The sections that a setting may stand in: a subnet, its shared network if it has one, the
/// server.
class Chain {
  public:
    /// At least one section, the innermost first. They must outlive the chain.
    explicit Chain(std::vector<const Section*> sections) : sections_(std::move(sections)) {}

    /// The innermost section that has the key; the first if none has.
    const Section& setter(std::string_view key) const;
    /// The innermost section whose text under the key is not empty; the setter if there is none.
    const Section& filler(std::string_view key) const;
    std::optional<std::uint32_t> integer(std::string_view key) const;
    /// The index of the innermost section that has the key; the number of sections if none has.
    std::size_t depth_of(std::string_view key) const;
    const std::vector<const Section*>& sections() const { return sections_; }
    Family family() const { return sections_.front()->family(); }

  private:
    std::vector<const Section*> sections_;
};

// Values along a chain (config/inherit.cpp).
/// valid-lifetime, or another key, with its limits. `usual` is the default.
Lifetimes read_lifetimes(const Chain& chain, const std::string& key = "valid-lifetime",
                         std::uint32_t usual = Lifetimes{}.standard);
/// DHCPv6's preferred-lifetime, whose default and limits depend on the valid lifetime.
Lifetimes read_preferred(const Chain& chain, const Lifetimes& valid);
RenewalTimes read_renewal_times(const Chain& chain);
void read_boot_fields(const Chain& chain, Subnet& subnet);
void read_switches(const Chain& chain, Subnet& subnet);
ReservationModes read_reservation_modes(const Chain& chain);
HostnameRules read_hostname_rules(const Chain& chain);
/// The relationship that a subnet belongs to, by the ha-server-name in a user-context.
std::optional<std::size_t> read_relationship(const Chain& chain,
                                             const std::vector<HaRelationship>& relationships);

/// The addresses in the option `routers`. DHCPv6 has no such option.
std::vector<Ip> routers_in(const OptionSet& options, Family family);

}  // namespace leasehold
