#pragma once
// The table of all commands, and the checks that a command's row asks for before it runs.

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "control/command.h"

namespace leasehold {

/// Every command, sorted by name.
std::span<const CommandRow> commands();
/// nullptr if there is no such command.
const CommandRow* find_command(std::string_view name);
/// The row that runs this request, and so names its thread: see CommandRow::variant. A request for
/// several services gets a variant only if each served family chooses it.
const CommandRow* row_for(const Command& command, const Configs& served);
/// The reason why the caller may not send this command; on a restricted socket it is empty. Returns
/// nothing if the caller may send it. `row` is nullptr for an unknown command.
std::optional<std::string> refusal(const CommandRow* row, const Caller& caller,
                                   const Json& arguments = {});
/// Runs a command that the caller may send, and hides passwords from all but admins. Returns
/// nothing if the command belongs on the store thread and `access` is nullptr.
std::optional<CommandAnswer> run_command(const Command& command, const Caller& caller,
                                         ControlledFrontend& frontend, StoreAccess* access);

}  // namespace leasehold
