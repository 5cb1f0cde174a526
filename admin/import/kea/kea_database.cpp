#include "admin/import/kea/kea_database.h"

#include <algorithm>
#include <array>

#include "admin/import/kea/kea_tables.h"
#include "base/check.h"
#include "store/leases/lease_loader.h"

namespace leasehold {

namespace {

struct Column {
    std::string_view v4;  ///< the column's name in lease4; empty: it has none
    std::string_view v6;
    As as;
};

/// In the order of KeaColumn.
constexpr std::array<Column, kKeaColumns> kColumns = {{
    {"address", "address", As::Address},
    {"", "lease_type", As::Number},
    {"", "prefix_len", As::Number},
    {"", "iaid", As::Number},
    {"client_id", "duid", As::Octets},
    {"hwaddr", "hwaddr", As::Octets},
    {"valid_lifetime", "valid_lifetime", As::Number},
    {"", "pref_lifetime", As::Number},
    {"expire", "expire", As::Time},
    {"subnet_id", "subnet_id", As::Number},
    {"fqdn_fwd", "fqdn_fwd", As::Number},
    {"fqdn_rev", "fqdn_rev", As::Number},
    {"hostname", "hostname", As::Text},
    {"state", "state", As::Number},
    {"user_context", "user_context", As::Text},
    {"relay_id", "", As::Octets},
    {"remote_id", "", As::Octets},
    {"pool_id", "pool_id", As::Number},
}};

std::string column_as(const Column& column, bool v6, Dialect dialect, const ColumnTypes& types) {
    const std::string name(v6 ? column.v6 : column.v4);
    if (column.as != As::Address) return kea_column(name, column.as, dialect, types);
    if (!v6) return kea_column(name, As::Number, dialect, types);
    return types.at(name) == "inet" ? "host(" + name + ")" : name;
}

constexpr bool is_number_type(std::string_view type) {
    return type == "bigint" || type == "int" || type == "integer";
}

}  // namespace

KeaDatabase::KeaDatabase(std::unique_ptr<Session> session, SubnetPlan plan,
                         std::int64_t shift_seconds)
    : session_(std::move(session)) {
    check(session_->dialect() != Dialect::Sqlite, "Kea has no SQLite database");
    reading_.plan = std::move(plan);
    reading_.shift_seconds = shift_seconds;
}

Result<std::unique_ptr<KeaDatabase>> KeaDatabase::open(std::unique_ptr<Session> session,
                                                       SubnetPlan plan,
                                                       std::int64_t shift_seconds) {
    std::unique_ptr<KeaDatabase> kea(
        new KeaDatabase(std::move(session), std::move(plan), shift_seconds));
    if (auto known = kea->inspect(); !known) return std::unexpected(known.error());
    if (auto measured = kea->measure_age(); !measured) return std::unexpected(measured.error());
    return kea;
}

Result<std::string> KeaDatabase::recognise(std::unique_ptr<Session> session) {
    KeaDatabase kea(std::move(session), SubnetPlan(), 0);
    return kea.inspect().transform([&] { return kea.schema_version_; });
}

Result<void> KeaDatabase::inspect() {
    if (auto set = only_read_kea(*session_); !set) return set;
    for (const bool v6 : {false, true})
        if (auto added = add_table(v6); !added) return added;
    if (tables_.empty())
        return fail(
            "the source is not Kea's lease database: it has neither lease4 nor lease6 (--from-name "
            "tells which database, --from-user who may see its tables)");
    const auto version = kea_rows(*session_, "SELECT version, minor FROM schema_version");
    if (!version || version->empty())
        return fail("the source is not Kea's lease database: it has no schema_version");
    schema_version_ = text_of(version->at(0).at(0)) + "." + text_of(version->at(0).at(1));
    return {};
}

Result<void> KeaDatabase::add_table(bool v6) {
    const Dialect dialect = session_->dialect();
    const std::string name = v6 ? "lease6" : "lease4";
    auto found = kea_columns(*session_, name);
    if (!found) return std::unexpected(found.error());
    if (found->empty()) return {};
    ColumnTypes& types = *found;
    for (const std::string_view needed : {"address", "valid_lifetime", "expire", "subnet_id"})
        if (!types.contains(needed))
            return fail("the source is not Kea's lease database: " + name + " has no column " +
                        std::string(needed));
    Table table;
    table.v6 = v6;
    table.address_type = types["address"];
    if (!v6 && !is_number_type(table.address_type))
        return fail("the source is not Kea's lease database: lease4.address is of type " +
                    table.address_type + " (Leasehold's own view?)");
    for (const Column& column : kColumns)
        table.select +=
            (table.select.empty() ? "SELECT " : ", ") + column_as(column, v6, dialect, types);
    table.select += " FROM " + name;
    tables_.push_back(std::move(table));
    return {};
}

Result<void> KeaDatabase::measure_age() {
    const bool postgres = session_->dialect() == Dialect::Postgres;
    const std::string now =
        postgres ? "floor(extract(epoch FROM now()))::bigint" : "CAST(UNIX_TIMESTAMP() AS SIGNED)";
    const ColumnTypes types = {{"expire", "timestamp"}, {"valid_lifetime", "bigint"}};
    const std::string expire = kea_column("expire", As::Time, session_->dialect(), types);
    const std::string lifetime =
        "CASE WHEN valid_lifetime = 4294967295 THEN 0 ELSE " +
        kea_column("valid_lifetime", As::Number, session_->dialect(), types) + " END";
    for (const Table& table : tables_) {
        const std::string name = table.v6 ? "lease6" : "lease4";
        const auto age = kea_rows(
            *session_, "SELECT " + now + " - max(" + expire + " - " + lifetime + ") FROM " + name);
        if (!age) return std::unexpected(age.error());
        const auto* value = std::get_if<std::int64_t>(&age->at(0).at(0));
        if (value == nullptr) continue;
        const std::int64_t shifted = *value - reading_.shift_seconds;
        newest_lease_age_ = std::min(newest_lease_age_.value_or(shifted), shifted);
    }
    return {};
}

Result<std::uint64_t> KeaDatabase::count() {
    std::uint64_t total = 0;
    for (const Table& table : tables_) {
        const auto counted = kea_rows(
            *session_, std::string("SELECT count(*) FROM ") + (table.v6 ? "lease6" : "lease4"));
        if (!counted) return std::unexpected(counted.error());
        if (const auto* value = std::get_if<std::int64_t>(&counted->at(0).at(0)))
            total += static_cast<std::uint64_t>(*value);
    }
    return total;
}

Result<std::vector<SourceLease>> KeaDatabase::next_page() {
    while (table_ < tables_.size()) {
        const Table& table = tables_[table_];
        const auto page = kea_rows(*session_, page_statement(table));
        if (!page) return std::unexpected(page.error());
        if (page->empty()) {
            after_.reset();
            ++table_;
            continue;
        }
        after_ = page->back().at(0);
        reading_.v6 = table.v6;
        std::vector<SourceLease> leases;
        leases.reserve(page->size());
        for (const Row& row : *page) leases.push_back(read_kea_row(row, reading_));
        return leases;
    }
    table_ = 0;
    return std::vector<SourceLease>();
}

std::string KeaDatabase::page_statement(const Table& table) const {
    std::string sql = table.select;
    if (after_) sql += " WHERE address > " + literal(*after_, table.address_type);
    return sql + " ORDER BY address LIMIT " + std::to_string(kLoadMax);
}

std::string KeaDatabase::literal(const Cell& address, const std::string& type) const {
    if (const auto* number = std::get_if<std::int64_t>(&address)) return std::to_string(*number);
    if (const auto* octets = std::get_if<Bytes>(&address)) return "x'" + to_hex(*octets) + "'";
    std::string quoted = "'";
    for (const char c : text_of(address)) {
        if (c == '\'' || (c == '\\' && session_->dialect() != Dialect::Postgres)) quoted += c;
        quoted += c;
    }
    return quoted + (type == "inet" ? "'::inet" : "'");
}

}  // namespace leasehold
