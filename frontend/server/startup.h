#pragma once
// The steps before a frontend serves: loading and checking its configuration, and waiting for its
// addresses and its database.

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "config/load.h"
#include "config/objects/check_change.h"
#include "domain/configs.h"
#include "domain/settings/database_settings.h"
#include "server/observer/observer_log.h"
#include "server/runtime/signals.h"
#include "server/sockets/interfaces.h"

namespace leasehold {

/// The exit codes, which --help also lists.
enum class ExitCode : int { Done = 0, Failed = 1 };

/// Where the configuration is, and how the program was called to read it.
struct ConfigSource {
    std::string file;
    OtherSections others = OtherSections::Check;
    std::string name = {};  ///< --name; empty: not given
    /// Set when run as kea-dhcp6, whose Kea configuration has the same name and ports as the host's
    /// kea-dhcp4. The frontend then gossips one port higher, and appends "-v6" to its name.
    bool beside_dhcp4 = false;
    /// The configuration of --database. `file` is then only its name in messages.
    std::shared_ptr<const ConfigTree> built_in = nullptr;
};

LoadedConfig load(const ConfigSource& source);
/// The same for a tree from a command.
LoadedConfig load_tree(ConfigTree tree, const ConfigSource& source, const Configs& running);
/// load_tree() for the revisions of a frontend that has started with `running`. Thread-safe.
CompileTree compiler_for(const ConfigSource& source, const Configs& running);
/// As load(); every error is a line on stderr.
LoadedConfig load_and_report(const ConfigSource& source);

/// The value of an environment variable, if it is set.
std::optional<std::string> environment(const std::string& name);

/// The interfaces of this host that the configuration chooses, for its family.
Result<std::vector<Interface>> interfaces_of(const Config& config);
/// The interfaces and addresses that gossip may use: the served ones, or others if none is chosen.
/// IPv4 is preferred even if only DHCPv6 is served, because all frontends must reach each other.
Result<std::vector<Interface>> gossip_interfaces_of(const Configs& configs);

/// Implements -t and -T: loads the file and prints its problems. With `on_this_host` it also checks
/// that the interfaces exist.
ExitCode check_configuration(const ConfigSource& source, bool on_this_host);

/// The first that is set: `given` (--name), LEASEHOLD_NAME, this-server-name, the host name.
std::string name_of_node(const std::string& given, const ProcessSettings& process);

/// Logs the loader's notes about settings that may not act as their author expects.
void tell_notes(const LoadedConfig& loaded, const Log& log);

/// Raises the soft limit of open files to the hard one: each interface takes two sockets or more.
void allow_many_descriptors();

/// After SQLite has failed to open the lease file: the reason, if waiting will not help.
std::optional<std::string> lease_file_problem(const DatabaseConfig& database);

/// Waits for configured interfaces and addresses that this host does not have yet. One to serve is
/// retried service-sockets-max-retries times. A tentative IPv6 address for gossip, commands or
/// lease queries gets ten seconds. After that, opening the socket reports the error. Returns false
/// after a request to stop.
bool wait_for_named_addresses(const Configs& configs,
                              const std::function<Result<std::vector<Interface>>(Family)>& read,
                              const StopAsked& stop_asked, const Log& log);

/// Returns the addresses of the interfaces from `look`, or its error. While there is none for
/// gossip, it retries service-sockets-max-retries times, and as long as one is tentative. Returns
/// nullopt after a request to stop.
Result<std::optional<std::vector<Ip>>> wait_for_addresses(
    const std::function<Result<std::vector<Interface>>()>& look, const Configs& configs,
    const StopAsked& stop_asked, const Log& log);

}  // namespace leasehold
