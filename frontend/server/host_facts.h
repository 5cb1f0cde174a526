#pragma once
// Gives the configuration loader facts about this host: its addresses, and the types of its files.

#include "config/load.h"

namespace leasehold {

/// The returned functions query the host on every call, and change nothing.
HostFacts host_facts();

/// Classifies a file by its first bytes. An empty or unreadable one counts as SQLite.
FileKind kind_of_file(const std::string& path);

/// Is it an address of an interface here, IPv4 or IPv6?
bool is_own_address(const Ip& address);

}  // namespace leasehold
