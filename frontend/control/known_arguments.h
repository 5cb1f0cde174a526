#pragma once
// The arguments that each command knows. An argument that looks misspelt is refused,
// because the command would otherwise do something else than was meant. All others are overlooked,
// as in Kea: programs send back what they were shown, with fields of their own.

#include <string>
#include <string_view>

#include "control/envelope.h"

namespace leasehold {

/// Names an argument that is misspelt, or a list that is too long. Empty: there is none.
std::string argument_fault(std::string_view command, const Json& arguments);
/// False of a command that takes no arguments, or checks all of their names itself.
bool has_known_arguments(std::string_view command);

}  // namespace leasehold
