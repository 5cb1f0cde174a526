#pragma once
// One number for all that a configuration says, so that frontends which should be configured alike
// can be compared.

#include <string>

#include "control/envelope.h"
#include "domain/configs.h"

namespace leasehold {

/// What stands in the file, or came by config-set: {"Dhcp4": …, "Dhcp6": …, "Control-agent": …}.
Json written_document(const Configs& configs);
/// As config-write writes it.
std::string file_text(const Json& document);
/// SHA-256 in hexadecimal of all that clients notice, defaults included: the same for frontends
/// that differ in their names, interfaces, sockets and logs alone. Every role sees it, so it covers
/// no secret: a guess could be tried on it.
std::string config_hash(const Configs& configs);
/// The same of its effective documents.
std::string document_hash(Json document);

}  // namespace leasehold
