#pragma once
// The commands of the control API: one row says a command's name, what it does, and the function
// that does it. A command is added by its row, its arguments (known_arguments.cpp) and its
// transcript (tests/transcripts).

#include <optional>
#include <span>
#include <string_view>
#include <variant>

#include "control/caller.h"
#include "control/controlled_frontend.h"
#include "control/envelope.h"

namespace leasehold {

/// Whom a command is sent to, where Kea has several programs.
struct Asked {
    Configs configs;        ///< of the service that it names, or else all
    bool is_agent = false;  ///< as Command::is_for_agent
};

struct CommandRow {
    /// Runs on the thread for commands, and keeps other commands waiting.
    using Run = CommandAnswer (*)(const Json& arguments, ControlledFrontend& frontend);
    /// Needs leases, and runs on the thread of their store.
    using RunWithStore = CommandAnswer (*)(const Json& arguments, ControlledFrontend& frontend,
                                           StoreAccess& access);
    /// As Run, but only about the families that were `asked`.
    using RunForService = CommandAnswer (*)(const Json& arguments, ControlledFrontend& frontend,
                                            const Asked& asked);
    /// Tells who asks what he may do.
    using RunForCaller = CommandAnswer (*)(const Caller& caller);

    std::string_view name;
    std::string_view says;  ///< what it does, for docs/control-api.md
    std::variant<Run, RunWithStore, RunForService, RunForCaller> run;
    /// Who may send it. If not everybody may, it changes something: the log tells what was asked,
    /// by whom, and the answer.
    Role role = Role::ReadOnly;
};

/// Every command, sorted by name.
std::span<const CommandRow> commands();
/// Why the caller may not send this command; nothing: he may, or no row has its name.
std::optional<std::string> refusal(const std::string& command, const Caller& caller);
/// The answer to one command that the caller may send; Unsupported if no row has its name. Nothing:
/// it needs leases, and `access` is nullptr. Only an admin is shown passwords.
std::optional<CommandAnswer> run_command(const Command& command, const Caller& caller,
                                         ControlledFrontend& frontend, StoreAccess* access);
/// Why a command that acts on the whole frontend is refused for the services that it names; empty:
/// it is not.
std::string refusal_for_service(const Command& command, const Configs& served);
/// May dhcp4 and dhcp6 answer it differently, where one frontend is both?
bool differs_by_service(const std::string& command);
CommandAnswer not_supported(const std::string& name);
/// To a command about a family that this frontend does not serve.
CommandAnswer not_served(Family family);

// The parts of the table, one for each file of commands.
std::span<const CommandRow> status_command_rows();
std::span<const CommandRow> config_command_rows();
std::span<const CommandRow> class_command_rows();
std::span<const CommandRow> config_write_rows();
std::span<const CommandRow> interface_command_rows();
std::span<const CommandRow> select_command_rows();
std::span<const CommandRow> service_command_rows();
std::span<const CommandRow> statistic_command_rows();
std::span<const CommandRow> sample_command_rows();
std::span<const CommandRow> ha_command_rows();
std::span<const CommandRow> subnet_command_rows();
std::span<const CommandRow> lease_search_rows();
std::span<const CommandRow> lease_change_rows();
std::span<const CommandRow> reservation_command_rows();

}  // namespace leasehold
