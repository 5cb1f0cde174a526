#pragma once
// Converts DnsRecords and DnsRequests to the parameters of dns_statements.h, and rows back to them.

#include "store/cells.h"
#include "store/dns/dns_store.h"
#include "store/session.h"

namespace leasehold {

/// The parameters of kDnsPut. An error text that a database would refuse is repaired, and kept in
/// `errors`.
ColumnLists put_columns(std::span<const DnsRecord> records, std::vector<std::string>& errors);
/// The parameters of kDnsErase.
ColumnLists erase_columns(std::span<const DnsRecordId> ids);
/// The parameters of kDnsRequestAdd. The requests are numbered from `first_id`.
ColumnLists request_columns(std::span<const DnsRecord> records, std::uint64_t first_id);

/// Error: a row that the table's check would have refused.
Result<std::vector<DnsRecord>> read_dns_records(const Answer& answer);
Result<std::vector<DnsRequest>> read_dns_requests(const Answer& answer);

}  // namespace leasehold
