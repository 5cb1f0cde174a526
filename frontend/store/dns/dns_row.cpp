#include "store/dns/dns_row.h"

#include <algorithm>

#include "store/cells.h"

namespace leasehold {
namespace {

template <class Number>
Scalar dns_number(Number value) {
    return static_cast<std::int64_t>(value);
}

/// An error may quote a server's or a client's bytes, and must never make a batch fail.
std::string storable_error(const std::string& error) {
    std::string text = error.substr(0, kDnsErrorMax);
    if (is_storable_text(text)) return text;
    std::ranges::replace_if(text, [](unsigned char c) { return c == 0 || c >= 0x80; }, '?');
    return text;
}

/// Reads the columns of @dnsrequest.
Result<DnsRecord> read_shared_columns(const Row& row, const std::string& table) {
    const auto address = Ip::from_bytes(bytes_of(row.at(1)));
    const auto within = [&](std::size_t column, auto last) {
        const std::int64_t value = number_of(row.at(column));
        return value >= 0 && value <= static_cast<std::int64_t>(last);
    };
    if (!address || !within(5, ConflictMode::NoCheckWithoutDhcid) || !within(6, DnsState::Stuck) ||
        !within(7, DnsState::Stuck)) {
        return fail("the " + table + " row of " + to_hex(bytes_of(row.at(1))) +
                    " has an impossible address, mode or state: repair or delete it");
    }
    return DnsRecord{.id = {*address, static_cast<std::uint64_t>(number_of(row.at(2)))},
                     .name = string_of(row.at(3)),
                     .dhcid = bytes_of(row.at(4)),
                     .mode = static_cast<ConflictMode>(number_of(row.at(5))),
                     .forward = static_cast<DnsState>(number_of(row.at(6))),
                     .reverse = static_cast<DnsState>(number_of(row.at(7)))};
}

}  // namespace

ColumnLists put_columns(std::span<const DnsRecord> records, std::vector<std::string>& errors) {
    errors.clear();
    errors.reserve(records.size());  // the lists point into it
    ColumnLists columns;
    for (const DnsRecord& record : records) {
        const std::int64_t family = family_column(record.id.address);
        const std::string_view error = errors.emplace_back(storable_error(record.error));
        columns.add({family, record.id.address.bytes(), dns_number(record.id.key),
                     as_bytes(record.name), ByteView(record.dhcid), dns_number(record.mode),
                     dns_number(record.forward), dns_number(record.reverse),
                     ByteView(record.hwaddr), dns_number(record.ttl), record.since.us,
                     record.planned_at.us, record.attempted_at.us, error,
                     as_bytes(record.reverse_zone), dns_number(record.pending() ? family : 0)});
    }
    return columns;
}

ColumnLists erase_columns(std::span<const DnsRecordId> ids) {
    ColumnLists columns;
    for (const DnsRecordId& id : ids) {
        columns.add({family_column(id.address), id.address.bytes(), dns_number(id.key)});
    }
    return columns;
}

ColumnLists request_columns(std::span<const DnsRecord> records, std::uint64_t first_id) {
    ColumnLists columns;
    for (const DnsRecord& record : records) {
        columns.add({family_column(record.id.address), record.id.address.bytes(),
                     dns_number(record.id.key), as_bytes(record.name), ByteView(record.dhcid),
                     dns_number(record.mode), dns_number(record.forward),
                     dns_number(record.reverse), dns_number(first_id++)});
    }
    return columns;
}

Result<std::vector<DnsRecord>> read_dns_records(const Answer& answer) {
    std::vector<DnsRecord> records;
    records.reserve(answer.rows.size());
    for (const Row& row : answer.rows) {
        auto record = read_shared_columns(row, "dns_record");
        if (!record) return std::unexpected(record.error());
        record->hwaddr = bytes_of(row.at(8));
        record->ttl = static_cast<std::uint32_t>(number_of(row.at(9)));
        record->since = {number_of(row.at(10))};
        record->planned_at = {number_of(row.at(11))};
        record->attempted_at = {number_of(row.at(12))};
        record->error = string_of(row.at(13));
        record->reverse_zone = string_of(row.at(14));
        records.push_back(std::move(*record));
    }
    return records;
}

Result<std::vector<DnsRequest>> read_dns_requests(const Answer& answer) {
    std::vector<DnsRequest> requests;
    for (const Row& row : answer.rows) {
        auto record = read_shared_columns(row, "dns_request");
        if (!record) return std::unexpected(record.error());
        requests.push_back({static_cast<std::uint64_t>(number_of(row.at(8))), std::move(*record)});
    }
    return requests;
}

}  // namespace leasehold
