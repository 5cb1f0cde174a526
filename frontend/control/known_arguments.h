#pragma once
// Refuses an argument that looks misspelt, because the command would do something other than its
// sender meant. Other unknown arguments are ignored, as in Kea: programs send back what they were
// shown, with fields of their own.

#include <string>
#include <string_view>

#include "control/envelope.h"

namespace leasehold {

/// The argument names of a command, separated by spaces.
struct KnownArguments {
    /// Empty if the command takes no arguments, or checks their names itself.
    std::string_view known = {};
    /// Names that the command ignores, but that related commands take or show.
    std::string_view related = {};
};

/// Shorthand for the rows of commands.
constexpr KnownArguments takes(std::string_view known, std::string_view related = {}) {
    return {known, related};
}

/// Describes a misspelt argument or a list that is too long. Empty if there is neither.
std::string argument_fault(const KnownArguments& names, const Json& arguments);

}  // namespace leasehold
