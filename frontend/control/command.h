#pragma once
// A command of the control API: its row in the command table, and the context that its function
// receives. Each file of commands defines its own rows, and requests/command_table.cpp joins them.

#include <cstdint>
#include <span>
#include <string_view>

#include "base/check.h"
#include "control/caller.h"
#include "control/controlled_frontend.h"
#include "control/envelope.h"
#include "control/known_arguments.h"

namespace leasehold {

struct CommandRow;
struct Edit;  // edits/edit.h

/// The recipient of a command. Kea has one program for each family, and a control agent.
struct Asked {
    Configs configs;        ///< of the service that the request names, or all if it names none
    bool is_agent = false;  ///< see Command::is_for_agent
    bool is_one_service = false;  ///< the request names dhcp4 or dhcp6
};

/// Everything that a command may use. It holds either the frontend or the store, depending on the
/// thread in the command's row. Asking for the other one stops the process.
struct CommandContext {
    const Json& arguments;
    const Caller& caller;
    const Configs& served;  ///< all configurations in use when the command started
    const Asked& asked;
    /// The family that V4, V6 or ByArguments selects. Other commands get the main family.
    const Config& config;
    ControlledFrontend* frontend_or_null = nullptr;
    const StoreAccess* store_or_null = nullptr;
    const CommandRow* row = nullptr;  ///< for a function that several rows share

    ControlledFrontend& frontend() const {
        check(frontend_or_null != nullptr, "only the command thread uses the frontend's topics");
        return *frontend_or_null;
    }
    const StoreAccess& store() const {
        check(store_or_null != nullptr, "only the store thread uses the stores");
        return *store_or_null;
    }
    /// If true, the command must check all that it can, change nothing, and say what it would do.
    bool is_dry_run() const { return arguments.contains(kDryRun) && arguments.at(kDryRun) == true; }
};

/// The answer to a dry run that has found no error. `action` is "delete 3 leases".
inline CommandAnswer dry_run_answer(const std::string& action) {
    return {CommandResult::Done, "The dry run found no error. The command would " + action + ".",
            nullptr};
}

/// The address family that a command acts on, and so the meaning of the request's "service".
enum class CommandFamily : std::uint8_t {
    Any,          ///< no family: runs once, however many services are named
    Whole,        ///< like Any, but refused if "service" leaves out a family that it would affect
    V4,           ///< refused for the service dhcp6, and if DHCPv4 is not served
    V6,           ///< the reverse
    ByService,    ///< runs once for each service, and reads `asked`
    ByArguments,  ///< like ByService; without a service, the addresses in the arguments decide
};

/// Each thread runs one command at a time. ConfigThread is for the commands that change the
/// configuration or read it from the database. They get the frontend, as on the command thread.
enum class RunsOn : std::uint8_t { CommandThread, StoreThread, ConfigThread };

// Bits of CommandRow::flags.
/// Allowed on a restricted socket, which serves Kea's HA partners and the scripts that watch them.
inline constexpr unsigned kForPartners = 1;
/// The request may be as large as a configuration file.
inline constexpr unsigned kTakesConfiguration = 2;
/// Only says that a feature is missing, and does so even if its family is not served.
inline constexpr unsigned kPlaceholder = 4;
/// Refused if it would act on a family that "service" does not name, as Whole is.
inline constexpr unsigned kOnlyNamedFamilies = 8;
/// Refused without config-control, and list-commands then omits it.
inline constexpr unsigned kNeedsConfigControl = 16;
/// About accounts. Below the role admin, callers may act only on their own, and a token may only
/// read.
inline constexpr unsigned kAboutAccounts = 32;
/// Changes nothing, although its role or kAboutAccounts suggests that.
inline constexpr unsigned kOnlyReads = 64;
/// The request itself must carry the caller's password.
inline constexpr unsigned kNeedsPassword = 128;
/// Runs on the search thread instead of the store thread, because it may read a whole table.
inline constexpr unsigned kSearches = 256;

inline bool has_config_control(const Configs& configs) {
    return (configs.v4 && configs.v4->follows_database) ||
           (configs.v6 && configs.v6->follows_database);
}

struct CommandRow {
    std::string_view name;
    std::string_view says;  ///< the description in the manual
    CommandAnswer (*run)(const CommandContext& context);
    CommandFamily family = CommandFamily::Any;
    /// The lowest role that may send it.
    Role role = Role::ReadOnly;
    RunsOn thread = RunsOn::CommandThread;
    /// A command that writes must list `dry-run` here, and obey CommandContext::is_dry_run().
    KnownArguments arguments = {};
    unsigned flags = 0;
    /// Its heading in the manual. The table fills it in for each file of commands.
    std::string_view topic = {};
    /// Set if the command is an edit of objects (edits/runner.h), which config-apply can run too.
    CommandAnswer (*edit)(const Edit& edit) = nullptr;
    /// Set if the arguments decide where the command runs. It returns the row that replaces this
    /// one for them, or nullptr.
    const CommandRow* (*variant)(std::string_view name, const Json& arguments,
                                 const Config& config) = nullptr;

    bool has(unsigned flag) const { return (flags & flag) != 0; }
    /// Such a command goes to the log and the audit trail, with its arguments, sender and answer.
    bool writes() const {
        return (role > Role::ReadOnly || has(kAboutAccounts)) && !has(kOnlyReads);
    }
    /// Such a command refuses every argument that it does not know.
    bool is_strict() const { return writes() || arguments.has(kDryRun); }
};

// The rows of each file of commands.
std::span<const CommandRow> status_command_rows();
std::span<const CommandRow> config_command_rows();
std::span<const CommandRow> class_command_rows();
std::span<const CommandRow> class_edit_rows();
std::span<const CommandRow> subnet_edit_rows();
std::span<const CommandRow> network_edit_rows();
std::span<const CommandRow> apply_command_rows();
std::span<const CommandRow> revision_command_rows();
std::span<const CommandRow> remote_command_rows();
std::span<const CommandRow> config_write_rows();
std::span<const CommandRow> interface_command_rows();
std::span<const CommandRow> select_command_rows();
std::span<const CommandRow> service_command_rows();
std::span<const CommandRow> hook_command_rows();
std::span<const CommandRow> statistic_command_rows();
std::span<const CommandRow> sample_command_rows();
std::span<const CommandRow> ha_command_rows();
std::span<const CommandRow> subnet_command_rows();
std::span<const CommandRow> lease_search_rows();
std::span<const CommandRow> lease_change_rows();
std::span<const CommandRow> event_command_rows();
std::span<const CommandRow> reservation_command_rows();
std::span<const CommandRow> dns_command_rows();
std::span<const CommandRow> overview_command_rows();
std::span<const CommandRow> pool_command_rows();
std::span<const CommandRow> device_command_rows();
std::span<const CommandRow> settings_command_rows();
std::span<const CommandRow> device_list_rows();
std::span<const CommandRow> address_map_rows();
std::span<const CommandRow> next_reservation_rows();
std::span<const CommandRow> bulk_reservation_rows();
std::span<const CommandRow> other_server_rows();
std::span<const CommandRow> relay_rows();
std::span<const CommandRow> account_command_rows();
std::span<const CommandRow> audit_command_rows();

}  // namespace leasehold
