#pragma once
// Decides which records an address should have, from its lease and its reservation. Pure functions.

#include <vector>

#include "codec/context/dhcpd_name.h"
#include "dns/reserved_names.h"
#include "domain/config.h"
#include "domain/dns/dns_record.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

inline bool is_live(const Lease& lease) {
    return lease.state == LeaseState::Assigned || lease.state == LeaseState::Registered;
}

/// True if the lease asks for a record in DNS. This follows the lease's state and not the clock: an
/// expired lease keeps its name until it is reclaimed, because it can still be renewed.
bool wants_dns(const Lease& lease);

/// The ddns-reverse-zone of the address's pool or subnet.
const std::string& reverse_domain_of(const Ip& address, const Config& config);

DnsPlace place_of(const DnsRecord& record, bool forward, const DnsSettings& zones);

/// True if ddns-update-on-renew is set anywhere.
bool updates_on_renewal(const Config& config);

struct PlanContext {
    const Config& config;
    DatabaseTime now;
    /// Records that failed before this time are tried again: the configuration may have changed.
    DatabaseTime retry_before = {};
    const DnsSettings* zones = nullptr;  ///< nullptr: requests go to kea-dhcp-ddns
    const ReservedNames* reserved = nullptr;
};

/// Compares the records of one address with its lease, which is nullptr if there is none. Returns
/// the records that are new or have changed. `resend` also sends those that are already in DNS.
/// A reserved name takes the place of the lease's, unless the lease asks for another name.
std::vector<DnsRecord> plan(const Ip& address, const Lease* lease, std::vector<DnsRecord> records,
                            const PlanContext& context, bool resend = false);

/// Adds a record for what dhcpd has put into DNS, unless the address has one of that name. plan()
/// then takes it over, or removes it if the lease has lost the name before any keeper saw it. A
/// removal leaves no row behind, so it is planned only if the lease `has_changed`, or it would
/// never end.
void add_dhcpd_record(Lease lease, const DhcpdName& dhcpd, bool has_changed,
                      const PlanContext& context, std::vector<DnsRecord>& records);

/// True if nothing is left of the record, so that its row can be deleted.
inline bool is_finished(const DnsRecord& record) {
    return record.forward == DnsState::Unused && record.reverse == DnsState::Unused;
}

}  // namespace leasehold
