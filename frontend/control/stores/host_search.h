#pragma once
// Finds reservations in the configuration and in the hosts databases. Used on the store thread.

#include <vector>

#include "control/arguments.h"
#include "control/command.h"

namespace leasehold {

/// The places where a command looks for the reservations of its family.
struct HostCommand {
    const Config& config;
    const Configs& served;
    std::vector<HostTable*> tables;  ///< of all hosts databases
    HostTable* table;                ///< the first writable table, or nullptr
    const Caller& caller;
};
/// `config` is one of the context's.
HostCommand host_command(const CommandContext& context, const Config& config);

/// Kea's operation-target: the sources to search.
struct HostTarget {
    bool file = true, database = true;
};

HostTarget target_in(Arguments& arguments);

/// Complains unless the command can write to a hosts database with these arguments.
void check_target(const HostCommand& command, Arguments& arguments);

/// Appends rows from a database to `hosts` as JSON.
void add_stored_hosts(const Config& config, const std::vector<HostRows>& stored,
                      std::vector<Json>& hosts);
/// Whether the caller may see this reservation. A deleted subnet may have left it behind under an
/// id that another subnet has now.
bool may_see_host(const Caller& caller, const Configs& served, Family family, const Json& host);
/// A limited caller finds only the reservations of its subnets.
Result<std::vector<Json>> find_hosts(const HostCommand& command, const HostSearch& search,
                                     HostTarget target);

}  // namespace leasehold
