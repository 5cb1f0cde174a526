#include "admin/import/kea/kea_hosts.h"

#include <algorithm>

#include "admin/import/kea/kea_tables.h"
#include "base/ip.h"
#include "base/text.h"
#include "domain/reservation.h"
#include "store/hosts/host_row.h"

namespace leasehold {
namespace {

constexpr std::size_t kPage = 1000;
constexpr std::array kTypes = {IdentifierType::HwAddress, IdentifierType::Duid,
                               IdentifierType::CircuitId, IdentifierType::ClientId,
                               IdentifierType::FlexId};

struct TableColumn {
    const char* name;
    As as;
};

/// Of hosts; the last: how many there have its address in its subnet.
enum HostColumn : std::size_t {
    kHostId,
    kSubnet4,
    kSubnet6,
    kType,
    kIdentifier,
    kAddress,
    kHostname,
    kNextServer,
    kServerHostname,
    kBootFileName,
    kClasses,
    kClasses6,
    kContext,
    kSharers,
};
constexpr TableColumn kHosts[] = {
    {"host_id", As::Number},
    {"dhcp4_subnet_id", As::Number},
    {"dhcp6_subnet_id", As::Number},
    {"dhcp_identifier_type", As::Number},
    {"dhcp_identifier", As::Octets},
    {"ipv4_address", As::Number},
    {"hostname", As::Text},
    {"dhcp4_next_server", As::Number},
    {"dhcp4_server_hostname", As::Text},
    {"dhcp4_boot_file_name", As::Text},
    {"dhcp4_client_classes", As::Text},
    {"dhcp6_client_classes", As::Text},
    {"user_context", As::Text},
};

/// Of ipv6_reservations; the last as of hosts.
enum PrefixColumn : std::size_t {
    kPrefixHost,
    kPrefix,
    kPrefixLength,
    kExcluded,
    kExcludedLength,
    kPrefixSharers,
};
constexpr TableColumn kPrefixes[] = {
    {"host_id", As::Number},
    {"address", As::Text},
    {"prefix_len", As::Number},
    {"excluded_prefix", As::Text},
    {"excluded_prefix_len", As::Number},
};

/// Of dhcp4_options and dhcp6_options.
enum OptionColumn : std::size_t {
    kOptionHost,
    kCode,
    kSpace,
    kFormatted,
    kValue,
    kPersistent,
    kCancelled,
    kOptionClasses,
    kOptionContext,
};
constexpr TableColumn kOptions[] = {
    {"host_id", As::Number},       {"code", As::Number},         {"space", As::Text},
    {"formatted_value", As::Text}, {"value", As::Octets},        {"persistent", As::Number},
    {"cancelled", As::Number},     {"client_classes", As::Text}, {"user_context", As::Text},
};

std::size_t column6(std::string_view name) {
    return static_cast<std::size_t>(std::ranges::find(kHostColumns6, name) - kHostColumns6.begin());
}

std::string columns_of(std::span<const TableColumn> columns, Dialect dialect,
                       const ColumnTypes& types) {
    std::string text;
    for (const TableColumn& column : columns)
        text += (text.empty() ? "SELECT " : ", ") +
                kea_column(column.name, column.as, dialect, types, "t.");
    return text;
}

std::int64_t number_of(const Cell& cell) {
    const auto* number = std::get_if<std::int64_t>(&cell);
    return number == nullptr ? 0 : *number;
}

Bytes octets_of(const Cell& cell) {
    if (const auto* octets = std::get_if<Bytes>(&cell)) return *octets;
    return to_bytes(as_bytes(text_of(cell)));
}

/// Kea writes no address as NULL or 0.
std::optional<std::string> address_of(const Cell& cell) {
    const std::int64_t number = number_of(cell);
    if (number == 0) return std::nullopt;
    return Ip::v4(static_cast<std::uint32_t>(number)).text();
}

std::string type_of(const Cell& cell) {
    const std::int64_t number = number_of(cell);
    const auto* found = std::ranges::find(
        kTypes, number, [](IdentifierType type) { return static_cast<std::int64_t>(type); });
    return found == kTypes.end() ? "type " + std::to_string(number) : std::string(name_of(*found));
}

/// Text, or 16 octets, by Kea's release. "::" is none.
std::optional<std::string> address6_of(const Cell& cell) {
    const auto* octets = std::get_if<Bytes>(&cell);
    const auto address = octets == nullptr ? Ip::from_text(text_of(cell)) : Ip::from_bytes(*octets);
    if (!address || address->is_unspecified()) return std::nullopt;
    return address->text();
}

SourceHost host4_of(const Row& row) {
    SourceHost host;
    host.shares_address = number_of(row[kSharers]) > 1;
    host.columns = {std::to_string(number_of(row[kSubnet4])),
                    type_of(row[kType]),
                    to_hex(octets_of(row[kIdentifier]), ':'),
                    address_of(row[kAddress]),
                    some(text_of(row[kHostname])),
                    address_of(row[kNextServer]),
                    some(text_of(row[kServerHostname])),
                    some(text_of(row[kBootFileName])),
                    some(text_of(row[kClasses])),
                    std::nullopt,
                    some(text_of(row[kContext]))};
    return host;
}

/// Without what is reserved, which stands elsewhere.
SourceHost host6_of(const Row& row) {
    SourceHost host;
    host.family = Family::V6;
    host.columns.resize(kHostColumns6.size());
    host.columns[column6("subnet_id")] = std::to_string(number_of(row[kSubnet6]));
    host.columns[column6("identifier_type")] = type_of(row[kType]);
    host.columns[column6("identifier")] = to_hex(octets_of(row[kIdentifier]), ':');
    host.columns[column6("number")] = "1";
    host.columns[column6("prefix_len")] = "128";
    host.columns[column6("hostname")] = some(text_of(row[kHostname]));
    host.columns[column6("client_classes")] = some(text_of(row[kClasses6]));
    host.columns[column6("user_context")] = some(text_of(row[kContext]));
    return host;
}

void put_prefix(const Row& row, SourceHost& host) {
    host.columns[column6("address")] = address6_of(row[kPrefix]);
    host.columns[column6("prefix_len")] = std::to_string(number_of(row[kPrefixLength]));
    if (auto excluded = address6_of(row[kExcluded])) {
        host.columns[column6("excluded_prefix")] = std::move(excluded);
        host.columns[column6("excluded_prefix_len")] =
            std::to_string(number_of(row[kExcludedLength]));
    }
    host.shares_address = number_of(row[kPrefixSharers]) > 1;
}

/// As an entry of option-data. Joined, because a repeated import compares it with the stored
/// text, whose blanks nlohmann would not write.
std::string option_of(const Row& row) {
    std::string json = R"({"code": )" + std::to_string(number_of(row[kCode]));
    if (const std::string space = text_of(row[kSpace]); !space.empty())
        json += R"(, "space": )" + json_text(space);
    const std::string formatted = text_of(row[kFormatted]);
    if (formatted.empty()) {
        json += R"(, "csv-format": false, "data": ")" + to_hex(octets_of(row[kValue])) + '"';
    } else {
        json += R"(, "csv-format": true, "data": )" + json_text(formatted);
    }
    if (number_of(row[kPersistent]) != 0) json += R"(, "always-send": true)";
    if (number_of(row[kCancelled]) != 0) json += R"(, "never-send": true)";
    // Both are JSON themselves.
    const std::string classes = text_of(row[kOptionClasses]),
                      context = text_of(row[kOptionContext]);
    if (!classes.empty()) json += R"(, "client-classes": )" + classes;
    if (!context.empty()) json += R"(, "user-context": )" + context;
    return json + "}";
}

std::string list_of(const std::map<std::int64_t, std::size_t>& places) {
    return join(places, ", ", [](const auto& place) { return std::to_string(place.first); });
}

}  // namespace

Result<KeaHosts> KeaHosts::open(std::unique_ptr<Session> session) {
    KeaHosts kea(std::move(session));
    if (auto set = only_read_kea(*kea.session_); !set) return std::unexpected(set.error());
    struct Source {
        const char* table;
        std::span<const TableColumn> columns;
        const char* rest;
    };
    const Source sources[] = {
        {"hosts", kHosts,
         ", (SELECT count(*) FROM hosts o WHERE o.ipv4_address = t.ipv4_address AND "
         "o.dhcp4_subnet_id = t.dhcp4_subnet_id) FROM hosts t WHERE t.host_id > "},
        {"ipv6_reservations", kPrefixes,
         ", (SELECT count(*) FROM ipv6_reservations o WHERE o.address = t.address) FROM "
         "ipv6_reservations t WHERE t.host_id IN ("},
        {"dhcp4_options", kOptions, " FROM dhcp4_options t WHERE t.host_id IN ("},
        {"dhcp6_options", kOptions, " FROM dhcp6_options t WHERE t.host_id IN ("}};
    for (const auto& [table, columns, rest] : sources) {
        const auto types = kea_columns(*kea.session_, table);
        if (!types) return std::unexpected(types.error());
        if (types->empty()) {
            return fail("Kea's reservations cannot be read: there is no table " +
                        std::string(table) +
                        ", or --from-user may not see it (GRANT SELECT ON hosts, dhcp4_options, "
                        "ipv6_reservations, dhcp6_options)");
        }
        kea.selects_[table] = columns_of(columns, kea.session_->dialect(), *types) + rest;
    }
    return kea;
}

Result<std::vector<SourceHost>> KeaHosts::next_page() {
    std::vector<SourceHost> hosts;
    // A page may be of hosts that are reserved nothing anywhere.
    while (hosts.empty()) {
        const auto rows =
            kea_rows(*session_, selects_["hosts"] + std::to_string(after_) +
                                    " ORDER BY t.host_id LIMIT " + std::to_string(kPage));
        if (!rows) return std::unexpected(rows.error());
        if (rows->empty()) break;
        Places v4, v6;
        for (const Row& row : *rows) {
            after_ = number_of(row[kHostId]);
            const bool is_v4 = !std::holds_alternative<std::monostate>(row[kSubnet4]);
            if (is_v4) {
                v4[after_] = hosts.size();
                hosts.push_back(host4_of(row));
            }
            if (!std::holds_alternative<std::monostate>(row[kSubnet6])) {
                v6[after_] = hosts.size();
                hosts.push_back(host6_of(row));
            }
        }
        auto added = add_options(hosts, v4, Family::V4)
                         .and_then([&] { return add_options(hosts, v6, Family::V6); })
                         .and_then([&] { return add_prefixes(hosts, v6); });
        if (!added) return std::unexpected(added.error());
    }
    if (hosts.empty()) after_ = -1;
    return hosts;
}

/// The first stands in the row that has the rest, each other one in its own.
Result<void> KeaHosts::add_prefixes(std::vector<SourceHost>& hosts, const Places& places) {
    if (places.empty()) return {};
    const auto rows = kea_rows(
        *session_, selects_["ipv6_reservations"] + list_of(places) + ") ORDER BY t.reservation_id");
    if (!rows) return std::unexpected(rows.error());
    std::map<std::int64_t, int> counts;
    for (const Row& row : *rows) {
        const std::int64_t id = number_of(row[kPrefixHost]);
        const std::size_t first = places.at(id);
        const int number = ++counts[id];
        if (number == 1) {
            put_prefix(row, hosts[first]);
            continue;
        }
        SourceHost more;
        more.family = Family::V6;
        more.columns.resize(kHostColumns6.size());
        for (const char* key : {"subnet_id", "identifier_type", "identifier"}) {
            more.columns[column6(key)] = hosts[first].columns[column6(key)];
        }
        more.columns[column6("number")] = std::to_string(number);
        put_prefix(row, more);
        hosts.push_back(std::move(more));
    }
    return {};
}

Result<void> KeaHosts::add_options(std::vector<SourceHost>& hosts, const Places& places,
                                   Family family) {
    if (places.empty()) return {};
    const bool v4 = family == Family::V4;
    const auto rows = kea_rows(*session_, selects_[v4 ? "dhcp4_options" : "dhcp6_options"] +
                                              list_of(places) + ") ORDER BY t.option_id");
    if (!rows) return std::unexpected(rows.error());
    const auto column4 = std::ranges::find(kHostColumns, "option_data") - kHostColumns.begin();
    const std::size_t column = v4 ? static_cast<std::size_t>(column4) : column6("option_data");
    for (const Row& row : *rows) {
        std::optional<std::string>& data =
            hosts[places.at(number_of(row[kOptionHost]))].columns[column];
        const std::string before = data ? data->substr(0, data->size() - 1) + ", " : "[";
        data = before + option_of(row) + "]";
    }
    return {};
}

}  // namespace leasehold
