#pragma once
// What a frontend does before it serves: reads its configuration and says what is wrong with it,
// and waits for its addresses and its database.

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "config/load.h"
#include "domain/configs.h"
#include "domain/settings/database_settings.h"
#include "server/observer/observer_log.h"
#include "server/runtime/signals.h"
#include "server/sockets/interfaces.h"

namespace leasehold {

/// How the program ends; --help says the same.
enum class ExitCode : int { Done = 0, Failed = 1 };

/// Where the configuration is, and how the program was called to read it.
struct ConfigSource {
    std::string file;
    OtherSections others = OtherSections::Check;
    std::string name = {};  ///< --name; empty: not given
    /// As kea-dhcp6, which has the name and the ports of its host's kea-dhcp4 in Kea's files: it
    /// gossips one port higher, and its name ends in "-v6".
    bool beside_dhcp4 = false;
};

LoadedConfig load(const ConfigSource& source);
/// The same for a tree from a command.
LoadedConfig load_tree(ConfigTree tree, const ConfigSource& source, const Configs& running);
/// As load(); every error is a line on stderr.
LoadedConfig load_and_report(const ConfigSource& source);

/// The value of an environment variable, if it is set.
std::optional<std::string> environment(const std::string& name);

/// The interfaces of this host that the configuration chooses, for its family.
Result<std::vector<Interface>> interfaces_of(const Config& config);
/// Those that gossip goes by, with the addresses that it may have: the same, or others if none is
/// chosen. Where DHCPv6 is served alone an IPv4 address comes first, since all frontends of a
/// cluster must hear each other.
Result<std::vector<Interface>> gossip_interfaces_of(const Configs& configs);

/// -t and -T: loads the file, tells what is wrong, and with `on_this_host` whether its interfaces
/// are here.
ExitCode check_configuration(const ConfigSource& source, bool on_this_host);

/// `given` (--name) over LEASEHOLD_NAME over this-server-name over the host's name.
std::string name_of_node(const std::string& given, const ProcessSettings& process);

/// One line for everything in the configuration that is taken otherwise than its author may think.
void tell_notes(const LoadedConfig& loaded, const Log& log);

/// Raises the soft limit of open files to the hard one: each interface takes two sockets or more.
void allow_many_descriptors();

/// After SQLite has failed to open the lease file: the reason, if waiting will not help.
std::optional<std::string> lease_file_problem(const DatabaseConfig& database);

/// Waits for what the configuration names and this host does not have yet. An interface or address
/// to serve that is missing gets service-sockets-max-retries. A tentative IPv6 address for gossip,
/// commands or lease queries gets ten seconds. If that is not enough, opening the socket reports
/// it. False: it was asked to stop.
bool wait_for_named_addresses(const Configs& configs,
                              const std::function<Result<std::vector<Interface>>(Family)>& read,
                              const StopAsked& stop_asked, const Log& log);

/// The addresses of the interfaces to serve. While there is none to gossip by, it looks again, as
/// often as service-sockets-max-retries says, and for as long as one is being checked. Error:
/// `look`'s own. Nothing: it was asked to stop.
Result<std::optional<std::vector<Ip>>> wait_for_addresses(
    const std::function<Result<std::vector<Interface>>()>& look, const Configs& configs,
    const StopAsked& stop_asked, const Log& log);

}  // namespace leasehold
