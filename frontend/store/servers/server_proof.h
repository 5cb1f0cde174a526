#pragma once
// A database server on another host must encrypt, and prove its identity, before it gets a password
// or a lease. Only an explicit ssl-mode lifts that rule. Pure functions.

#include <string>

#include "store/servers/connect_order.h"

namespace leasehold {

/// True if the driver must demand a proof by itself: the target is neither a unix socket nor
/// loopback, and the settings have no ssl-mode and no trust anchor.
bool needs_server_proof(const DatabaseConfig& database, const ConnectTarget& target);

enum class MissingProof : std::uint8_t { Encryption, Identity };

/// The end of the error for such a server. It names the line or option that accepts the server.
std::string server_proof_advice(const DatabaseConfig& database, MissingProof missing);

}  // namespace leasehold
