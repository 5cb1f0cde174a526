#pragma once
// What stays as it is although a command's configuration leaves it out.

#include "control/envelope.h"
#include "domain/config.h"

namespace leasehold {

/// Adds the sections that were not sent, the control sockets, without which nobody could send the
/// next command, and what only a restart can change, such as the lease database. Both arguments are
/// whole documents. The sections of `sent` are maps, and `in_use` has each of them too.
Json with_kept_settings(const Json& sent, const Json& in_use);

/// A subnet without an `id` keeps the one that its prefix has in the configuration in use, since
/// its leases and reservations name it by that; a new one gets an id that is free. Where no subnet
/// is known they are counted as in a file. `dhcp` is the section of a family.
void keep_ids(Json& dhcp, const Config& in_use);

}  // namespace leasehold
