#pragma once
// What a command of leasehold-admin is. It answers the exit code: 0 done, 1 refused or failed, said
// on `error`.

#include <ostream>
#include <span>
#include <string_view>

#include "admin/command/options.h"
#include "base/result.h"

namespace leasehold {

/// What it means if no database is named after the command.
enum class BackendWord : std::uint8_t {
    OrFromFile,  ///< the command uses the one in the frontend's file
    Optional,    ///< the command works without one
    None,        ///< the command takes none
};

struct AdminCommand {
    std::string_view name;  ///< "db-init"; with its source for an import: "import kea-csv"
    std::string_view help;  ///< lines for --help, without the name
    int (*run)(const AdminOptions& options, std::ostream& out, std::ostream& error);
    bool dry_run = false;  ///< takes --dry-run; the others refuse it, rather than do something
    std::size_t operands_max = 0;  ///< how many words may follow the backend
    /// The options of --help's named groups that it takes, separated by blanks. It refuses the
    /// others.
    std::string_view config_options = {};
    BackendWord backend = BackendWord::OrFromFile;
};

/// All of them: the table in commands.cpp.
std::span<const AdminCommand> admin_commands();
/// nullptr: there is no such command.
const AdminCommand* find_admin_command(std::string_view name);

/// Says an error, with what an operator can do about it; answers the exit code 1.
int refuse(std::ostream& error, const Error& reason);

/// Asks a question, and reads the answer from the standard input. Its end means no.
bool ask_yes(std::string_view question, std::ostream& out);

}  // namespace leasehold
