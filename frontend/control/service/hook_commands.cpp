// The command about packet-hook and RADIUS access: hook-cache-clear.
#include "base/text.h"
#include "control/command.h"

namespace leasehold {
namespace {

CommandAnswer hook_cache_clear(const CommandContext& context) {
    bool has_hook = false;
    std::size_t removed = 0;
    for (const Family family : context.asked.configs.families()) {
        if (!context.asked.configs.of(family)->may_ask_for_verdicts()) continue;
        has_hook = true;
        if (!context.is_dry_run()) removed += context.frontend().clear_hook_cache(family);
    }
    if (!has_hook) return {CommandResult::Empty, "No packet-hook is configured.", nullptr};
    if (context.is_dry_run()) return dry_run_answer("remove this frontend's cached verdicts");
    return {CommandResult::Done,
            counted(removed, "cached verdict") + " removed.",
            {{"removed", removed}}};
}

constexpr CommandRow kHookCommands[] = {
    {"hook-cache-clear", "makes this frontend forget the cached verdicts of packet-hook and RADIUS",
     hook_cache_clear, CommandFamily::ByService, Role::Operator, RunsOn::CommandThread,
     takes("dry-run")},
};

}  // namespace

std::span<const CommandRow> hook_command_rows() { return kHookCommands; }

}  // namespace leasehold
