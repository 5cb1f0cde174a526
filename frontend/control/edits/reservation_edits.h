#pragma once
// reservation-add, -update and -del for the reservations in the configuration, which Kea calls
// `memory`. stores/reservation_commands.cpp has the same commands for hosts databases.

#include "control/edits/edit.h"

namespace leasehold {

/// True if `operation-target` asks for the configuration, or if it leaves the choice open and the
/// family has no hosts database.
bool targets_configuration(const Json& arguments, const Config& config);

/// The answer Done. It warns if the change lasts only until a reload, because in Kea the default
/// target is a database.
CommandAnswer host_changed(const Edit& edit, std::string text);

/// The CommandRow::variant of these commands.
const CommandRow* reservation_edit_row(std::string_view name, const Json& arguments,
                                       const Config& config);

/// The row of a command that runs as `in_configuration` if it targets the configuration, and
/// otherwise calls `run` on the store thread.
template <const CommandRow& in_configuration>
constexpr CommandRow with_hosts_database(CommandAnswer (*run)(const CommandContext&)) {
    CommandRow row = in_configuration;
    row.run = run;
    row.thread = RunsOn::StoreThread;
    row.variant = [](std::string_view, const Json& arguments, const Config& config) {
        return targets_configuration(arguments, config) ? &in_configuration : nullptr;
    };
    return row;
}

/// The reservation of the client that a deletion by address names as well. nullopt: it names none.
std::optional<ObjectKey> named_client(const Json& arguments, Family family,
                                      std::uint32_t subnet_id);

/// A sentence for a new global reservation that no subnet looks for. Otherwise it is empty.
std::string remark_on_global(const Config& config, const Json& reservation);

}  // namespace leasehold
