#pragma once
// Records commands in the log and in the audit trail, with their secrets masked.

#include <functional>

#include "control/command.h"

namespace leasehold {

/// Calls `run`, which runs a command that changes something, and records it.
CommandAnswer run_recorded(const CommandRow& row, const Command& command, const Caller& caller,
                           const FrontendBasics& frontend,
                           const std::function<CommandAnswer()>& run);

/// Records that the caller may not send this command. `row` is nullptr for an unknown one.
void record_denial(const CommandRow* row, const Command& command, const Caller& caller,
                   const FrontendBasics& frontend, const std::string& why);

}  // namespace leasehold
