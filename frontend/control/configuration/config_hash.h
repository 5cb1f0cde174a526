#pragma once
// A hash of a configuration, to find out whether frontends are configured alike.

#include <string>

#include "control/envelope.h"
#include "domain/configs.h"

namespace leasehold {

/// SHA-256, in hexadecimal, of every setting that clients can notice, defaults included. Frontends
/// that differ only in names, interfaces, sockets and logs have the same hash. Every role can see
/// it, so it covers no secret: otherwise it could be used to test guesses. Under
/// config-control each revision needs a hash, so it covers subnets, classes and options as they are
/// written, which is much faster.
std::string config_hash(const Configs& configs);
/// The same without config-control, from effective_document(configs).
std::string document_hash(Json document, const Configs& configs);

}  // namespace leasehold
