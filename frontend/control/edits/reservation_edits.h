#pragma once
// reservation-add, -update and -del for the reservations in the configuration, which Kea calls
// `memory`. stores/reservation_commands.cpp has the same commands for hosts databases.

#include "control/command.h"

namespace leasehold {

/// The CommandRow::variant of these commands. They change the configuration if `operation-target`
/// asks for it, or if it leaves the choice open and the family has no hosts database.
const CommandRow* reservation_edit_row(std::string_view name, const Json& arguments,
                                       const Config& config);

}  // namespace leasehold
