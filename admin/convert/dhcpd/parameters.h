#pragma once
// Reads the statements of a dhcpd.conf that set something for a scope: options, parameters,
// `allow` and `deny`, and the conditionals around them.

#include "admin/convert/dhcpd/option_table.h"

namespace leasehold::convert {

/// The file as a whole, or one of its blocks.
struct DhcpdScope {
    const DhcpdScope* outer = nullptr;
    Settings settings = {};
    /// The parameters that decide about host names and their DNS records, by dhcpd's keywords.
    std::map<std::string, std::string> naming = {};

    /// The innermost value of such a parameter; empty if it is not set.
    std::string inherited(const std::string& keyword) const;
};

/// The state that the readers of one file share.
struct DhcpdContext {
    Sources& sources;
    Site& site;
    OptionTable options{site};
    bool updates_dns = false;
    /// The test for clients without a host declaration that is valid in their subnet.
    std::string unknown = negated(kKnown);
    Origin allows_bootp = 0, denies_bootp = 0;
};

/// Skips the statements for which `is_handled` returns true.
void read_parameters(const Statements& block, DhcpdScope& scope, DhcpdContext& context,
                     const std::function<bool(const Statement&)>& is_handled);

/// Reads the `key` and `zone` declarations into Site::dns.
void read_dns_zones(const std::vector<const Statement*>& declarations, DhcpdContext& context);

}  // namespace leasehold::convert
