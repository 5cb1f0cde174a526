#pragma once
// A client's name while dhcp-ddns/enable-updates is true: the name and flags that its lease gets,
// and the name option of the answer (RFC 4702, RFC 4704). As in Kea, they follow from the message
// and the configuration alone, so a DHCPv4 renewal without a name takes the name out of DNS.

#include <optional>
#include <string>
#include <string_view>

#include "codec/client_fqdn.h"
#include "domain/exchange.h"
#include "domain/hostname.h"

namespace leasehold {

struct DnsName {
    std::string hostname = {};  ///< as in Lease; empty: the client has no name
    bool forward = false;       ///< the server adds the A or AAAA record
    bool reverse = false;       ///< the server adds the PTR record
    bool generated = false;     ///< the name is made from the address
    /// Option 81 or 39 of the answer; nullopt: none is sent.
    std::optional<ClientFqdn> fqdn = std::nullopt;
    bool in_host_name_option = false;  ///< DHCPv4: the answer has `hostname` in option 12
};

/// The name for a lease whose kind, address and subnet_id are set. A delegated prefix has no
/// generated name.
DnsName dns_name_of(const Request& request, const Lease& lease);

/// True if only a reservation may put this name into DNS, because other hosts look it up by
/// themselves and trust the answer, as with `wpad`. `name` is in lower case.
bool needs_reservation(std::string_view name, const HostnameRules& rules);

/// True if the name is in the domain of another subnet or pool than the one with these rules, so
/// that its client cannot choose it. `name` is in lower case.
bool is_in_other_domain(std::string_view name, const HostnameRules& rules, const Config& config);

/// True if ddns_tuning keeps this client out of DNS, because it is in the class SKIP_DDNS.
bool skips_ddns(const Request& request);

/// Sets the lease's name and both flags. A delegated prefix never gets the flags.
void set_dns_name(const Request& request, Lease& lease);

}  // namespace leasehold
