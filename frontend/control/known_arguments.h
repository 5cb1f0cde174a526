#pragma once
// Checks the names of a command's arguments. A write refuses every name that it does not know. A
// read refuses only a likely misspelling, and names the others that it ignores.

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "control/envelope.h"

namespace leasehold {

/// The argument names of a command, separated by spaces.
struct KnownArguments {
    /// Empty if the command takes no arguments, or if it has `documented` and checks them itself.
    std::string_view known = {};
    /// Names that the command accepts and ignores: Kea takes them, or a related command shows them.
    std::string_view related = {};
    /// Known names that the command does not need once it has `ip-address`.
    std::string_view needless_with_address = {};
    /// If set, the manual lists these instead of `known`: the command checks some names itself.
    std::string_view documented = {};

    /// True if `known` or `documented` has the name.
    bool has(std::string_view name) const;
};

inline constexpr char kDryRun[] = "dry-run";

enum class ArgumentType { Boolean, Integer, String, StringOrInteger, List, Map };

struct ArgumentRow {
    std::string_view name;
    std::string_view commands;  ///< prefixes of their names, separated by spaces; empty for all
    ArgumentType type;
    std::string_view meaning;
};

std::span<const ArgumentRow> argument_rows();
/// The rows of a command's arguments. Fails if one has none, which a test rules out.
Result<std::vector<const ArgumentRow*>> describe_arguments(std::string_view command,
                                                           const KnownArguments& names);

/// Shorthand for the rows of commands.
constexpr KnownArguments takes(std::string_view known, std::string_view related = {}) {
    return {known, related};
}

/// Why a command that writes must refuse these arguments. Empty if it need not.
std::string write_argument_fault(const KnownArguments& names, const Json& arguments);
/// The same for a command that only reads.
std::string read_argument_fault(const KnownArguments& names, const Json& arguments);
/// A sentence that names the arguments which a read ignores. Empty if there are none.
std::string ignored_arguments_note(const KnownArguments& names, const Json& arguments);

}  // namespace leasehold
