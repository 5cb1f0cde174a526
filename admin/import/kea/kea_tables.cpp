#include "admin/import/kea/kea_tables.h"

namespace leasehold {
namespace {

std::string number_as(const std::string& name, Dialect dialect, const std::string& type) {
    if (dialect != Dialect::Postgres) return "CAST(" + name + " AS SIGNED)";
    return name + (type == "boolean" ? "::int::bigint" : "::bigint");
}

/// Whatever time zone the session has.
std::string time_as(const std::string& name, Dialect dialect) {
    if (dialect != Dialect::Postgres) return "CAST(UNIX_TIMESTAMP(" + name + ") AS SIGNED)";
    return "CASE WHEN isfinite(" + name + ") THEN floor(extract(epoch FROM " + name +
           "))::bigint END";
}

std::string record_column(const std::string& table, const std::string& name, Dialect dialect,
                          const ColumnTypes& types) {
    const bool is_binary =
        name == "interface_id" || (name == "value" && table.ends_with("options"));
    const std::string column =
        kea_column(name, is_binary ? As::Octets : As::Text, dialect, types, "t.");
    return is_binary || dialect == Dialect::Postgres ? column : "CAST(" + column + " AS CHAR)";
}

}  // namespace

Result<void> only_read_kea(Session& session) {
    const char* settings = session.dialect() == Dialect::Postgres
                               ? "SET search_path TO DEFAULT; SET enable_seqscan TO on;"
                                 "SET default_transaction_read_only TO on"
                               : "SET SESSION TRANSACTION READ ONLY";
    if (auto set = kea_rows(session, settings); !set) return std::unexpected(set.error());
    return {};
}

Result<std::vector<Row>> kea_rows(Session& session, const std::string& sql) {
    auto answer = session.run_raw(sql);
    if (!answer) return fail("Kea's database: " + answer.error().message);
    return std::move(answer->rows);
}

Result<ColumnTypes> kea_columns(Session& session, const std::string& table) {
    const bool postgres = session.dialect() == Dialect::Postgres;
    const std::string as_text = postgres ? "::text" : "";
    const std::string schema = postgres ? "current_schema()" : "DATABASE()";
    const auto found =
        kea_rows(session, "SELECT column_name" + as_text + ", data_type" + as_text +
                              " FROM information_schema.columns WHERE table_schema = " + schema +
                              " AND table_name = '" + table + "'");
    if (!found) return std::unexpected(found.error());
    ColumnTypes types;
    for (const Row& row : *found) types[text_of(row.at(0))] = text_of(row.at(1));
    return types;
}

std::string kea_column(const std::string& name, As as, Dialect dialect, const ColumnTypes& types,
                       const std::string& prefix) {
    const auto type = types.find(name);
    if (type == types.end()) return "NULL";
    const std::string full = prefix + name;
    if (as == As::Number) return number_as(full, dialect, type->second);
    if (as == As::Time) return time_as(full, dialect);
    // As text, inet has the length of its network behind the address.
    if (type->second == "inet") return "host(" + full + ")";
    if (as == As::Text && dialect == Dialect::Postgres) return full + "::text";
    return full;
}

std::string text_of(const Cell& cell) {
    if (const auto* number = std::get_if<std::int64_t>(&cell)) return std::to_string(*number);
    const auto* text = std::get_if<std::string>(&cell);
    return text == nullptr ? std::string() : *text;
}

Result<void> begin_kea_snapshot(Session& session) {
    const auto run = [&](const char* sql) {
        return kea_rows(session, sql).transform([](const auto&) {});
    };
    if (auto set = only_read_kea(session); !set) return set;
    if (session.dialect() == Dialect::Postgres) return run("BEGIN ISOLATION LEVEL REPEATABLE READ");
    return run("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ").and_then([&] {
        return run("START TRANSACTION WITH CONSISTENT SNAPSHOT");
    });
}

Result<std::vector<KeaRecord>> kea_records(Session& session, const std::string& table,
                                           const std::string& clauses) {
    const auto types = kea_columns(session, table);
    if (!types) return std::unexpected(types.error());
    std::vector<std::string> names;
    std::string select;
    for (const auto& [name, type] : *types) {
        // All of Kea's names are plain, and only such names may go into the query unquoted.
        if (name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") != name.npos) continue;
        names.push_back(name);
        select += (select.empty() ? "SELECT " : ", ") +
                  record_column(table, name, session.dialect(), *types);
    }
    if (names.empty()) {
        return fail(
            "Kea's database has no table " + table +
            ", or --from-user may not read it. Expected a schema of Kea 2.0 or later: check "
            "--from-name, or run kea-admin db-upgrade");
    }
    const auto rows = kea_rows(session, select + " FROM " + table + " t " + clauses);
    if (!rows) return std::unexpected(rows.error());
    std::vector<KeaRecord> records;
    records.reserve(rows->size());
    for (const Row& row : *rows) {
        KeaRecord& record = records.emplace_back();
        for (std::size_t i = 0; i < names.size(); ++i) {
            if (std::holds_alternative<std::monostate>(row.at(i))) continue;
            const auto* octets = std::get_if<Bytes>(&row[i]);
            record.emplace(names[i], octets != nullptr ? to_string(*octets) : text_of(row[i]));
        }
    }
    return records;
}

}  // namespace leasehold
