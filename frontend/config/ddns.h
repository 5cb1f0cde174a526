#pragma once
// The readers of the settings for DNS updates in Dhcp4 and Dhcp6: dhcp-ddns, the ddns-* keywords
// and the library ddns_tuning. While enable-updates is false, they report each setting as having
// no effect and refuse none.

#include "config/readers.h"

namespace leasehold {

/// The section and the key from which a scope gets a setting.
struct InheritedSetting {
    Section section;
    std::string_view key;

    std::string text(std::string_view standard = "") const {
        return section.text(key).value_or(std::string(standard));
    }
};
/// Finds `key` along the chain, and then `old_key` in dhcp-ddns, where it stood before Kea 1.6.
InheritedSetting inherited_setting(const Chain& chain, std::string_view key,
                                   std::string_view old_key);

/// The map dhcp-ddns.
DhcpDdnsClient read_dhcp_ddns(const Section& dhcp);
/// The ddns-* settings that the chain's first section has or inherits. Checks that section's own.
DdnsRules read_ddns_rules(const Chain& chain);
/// Reads the ddns-* and hostname-* settings of the address pools of a subnet, whose section is the
/// chain's first. Subnet::pools must be read.
void read_pool_names(const Chain& chain, Subnet& subnet);

/// The entry of hooks-libraries for ddns_tuning. Config::dhcp_ddns must be read.
void read_ddns_tuning(const Section& hook, const OptionSchema& schema, Config& config);
/// The subnet's own hostname-expr, under ddns-tuning in its user-context.
void read_subnet_tuning(const Section& subnet, std::uint32_t id, const OptionSchema& schema,
                        Config& config);
/// Call it after the classes are read.
void finish_ddns_tuning(const Section& dhcp, Config& config);

}  // namespace leasehold
