#include "tests/admin/backup/backup_bed.h"

#include <algorithm>
#include <format>

#include "admin/migrate/migrator.h"
#include "base/ip.h"

namespace leasehold {
namespace {

/// The values of the columns that have constraints; nullopt for all others.
std::optional<Cell> constrained_value(const Table& table, const BackupColumn& column,
                                      std::int64_t row) {
    const auto number = static_cast<std::uint32_t>(row);
    const Ip v4 = Ip::v4(0x0a000000 + number);
    const Ip v6 = Ip::from_text("2001:db8::").value_or(Ip()).plus(number);
    const bool is_text = column.type != BackupColumn::Type::Octets;
    const bool is_reservation = table.name.starts_with("reservation");
    const std::map<std::string, Cell> by_name = {
        {"first_address", to_bytes(v4.bytes())},
        {"last_address", to_bytes(v4.bytes())},
        {"next_server", v4.text()},
        {"excluded_prefix", {}},
        {"excluded_prefix_len", {}},
        {"option_data", std::string(R"([{"data": "a 'b' \\ é"}])")},
        {"user_context", std::string(R"({"a": "?, $1 @now {x}"})")},
        {"gossip_address", v4.text()}};
    const std::map<std::string, std::int64_t> numbers = {
        {"family", 4},        {"kind", 4},           {"state", 3},         {"prefix_length", 32},
        {"prefix_len", 128},  {"address_unique", 1}, {"number", 1},        {"event", 1},
        {"conflict_mode", 0}, {"forward_state", 0},  {"reverse_state", 0}, {"pending_family", 0}};
    if (table.name == "device_progress") return row;
    if (const auto found = by_name.find(column.name); found != by_name.end()) return found->second;
    if (const auto found = numbers.find(column.name); found != numbers.end()) return found->second;
    if (column.name == "address" && !is_text) return to_bytes(v4.bytes());
    const bool is_v6 = table.name == "reservation_ipv6" || (!is_reservation && row % 2 == 1);
    if (column.name == "address") return (is_v6 ? v6 : v4).text();
    if (is_reservation && column.name == "identifier_type") return std::string("hw-address");
    if (is_reservation && column.name == "identifier") {
        return std::format("02:00:00:00:{:02x}:{:02x}", row / 256, row % 256);
    }
    return std::nullopt;
}

Cell value_for(const Table& table, std::size_t index, std::int64_t row) {
    const BackupColumn& column = table.columns[index];
    if (auto value = constrained_value(table, column, row)) return *value;
    // Many rows share the first column of their key, so that pages end in the middle of them.
    const bool is_shared = table.key.size() > 1 && table.key.front() == index;
    const std::int64_t distinct = is_shared ? row / 40 + 1 : row;
    if (column.type == BackupColumn::Type::Number) return distinct;
    if (column.type == BackupColumn::Type::Octets) {
        return to_bytes(as_bytes(std::format("{}\xff'\\{:012}", '\0', distinct)));
    }
    if (table.name == "lease_change" && column.name == "changed_at") {
        return std::format("2026-03-29 01:30:00.{:06}", row);
    }
    return std::format("{} 'é😀\\ ?${}", row % 2 == 0 || is_shared ? 'a' : 'B', distinct);
}

}  // namespace

void fill_every_table(const ScratchDatabase& database, std::int64_t rows) {
    ASSERT_TRUE(initialise_schema(database.config(), [](const std::string&) {}));
    TableSession session = TableSession::open(database.config()).value();
    std::vector<Table> tables = own_tables().value();
    ASSERT_TRUE(match_tables(tables, session));
    ASSERT_TRUE(session.session().begin());
    for (const Table& table : tables) {
        // Some tables have their rows since the initialisation.
        if (session.number(count_rows(table.name)) != 0) continue;
        std::vector<Row> all;
        for (std::int64_t row = 1; row <= rows; ++row) {
            Row& values = all.emplace_back();
            for (std::size_t i = 0; i < table.columns.size(); ++i) {
                values.push_back(value_for(table, i, row));
            }
        }
        const auto inserted = session.insert(table, all);
        ASSERT_TRUE(inserted) << inserted.error().message;
    }
    ASSERT_TRUE(session.session().commit());
}

TableContents contents_of(const DatabaseConfig& database) {
    TableSession session = TableSession::open(database).value();
    std::vector<Table> tables = own_tables().value();
    EXPECT_TRUE(match_tables(tables, session));
    std::erase_if(tables, is_bookkeeping);
    TableContents contents;
    for (const Table& table : tables) {
        std::vector<Row>& rows = contents[table.name];
        EXPECT_TRUE(session.read(table, [&](std::span<const Row> page) {
            rows.append_range(page);
            return Result<void>();
        }));
        EXPECT_EQ(session.number(count_rows(table.name)), std::ssize(rows)) << table.name;
        std::ranges::sort(rows);
    }
    return contents;
}

}  // namespace leasehold
