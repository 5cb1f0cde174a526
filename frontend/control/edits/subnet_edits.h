#pragma once
// The steps of the subnet commands that the network and remote- commands need too.

#include <cstdint>
#include <string>

#include "control/edits/edit.h"

namespace leasehold {

/// The `id` of a subnet's body. 0: it has none.
Result<std::uint32_t> id_of_subnet(const Json& subnet);

/// Adds a subnet to those of this frontend, and to `network` unless that is empty. `subnet` gets a
/// free id if it has none.
Result<ObjectKey> add_subnet(const Edit& edit, Json& subnet, const std::string& network);

/// {"subnets": [{"id": …, "subnet": …}]}
Json subnet_summary(const Json& subnet);

/// Reads `subnets-action`. True: a network's subnets are deleted with it.
Result<bool> deletes_subnets(const Json& arguments);

}  // namespace leasehold
