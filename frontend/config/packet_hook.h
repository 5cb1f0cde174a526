#pragma once
// Reads packet-hook, the program that is asked about messages.

#include <memory>

#include "config/document/section.h"
#include "domain/hooks/hook_settings.h"

namespace leasehold {

/// nullptr: the section Dhcp4 or Dhcp6 has no packet-hook.
std::shared_ptr<const HookSettings> read_packet_hook(const Section& dhcp);

/// Reads on-failure, stale-time and cache-size.
FailureRules read_failure_rules(const Section& section);

}  // namespace leasehold
