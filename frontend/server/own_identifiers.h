#pragma once
// The server identifiers of this frontend itself, as opposed to those from the database.

#include <optional>

#include "domain/configs.h"
#include "domain/exchange.h"

namespace leasehold {

/// Builds the DUID that `server-id` configures. Returns nullopt if a part would have to be
/// generated; the cluster's shared DUID is used then.
std::optional<Bytes> duid_of(const ServerIdConfig& config);

/// `addresses` are the addresses on which it serves DHCPv4.
ServerIdentifiers own_identifiers(const Configs& configs, std::vector<Ip> addresses);

}  // namespace leasehold
