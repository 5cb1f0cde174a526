#include "admin/kea_views/kea_views.h"

#include <algorithm>

#include "admin/access/recorded_command.h"
#include "admin/command/command.h"
#include "admin/kea_views/views.h"
#include "admin/migrate/migrator.h"
#include "store/open/session_factory.h"

namespace leasehold {
namespace {

/// PostgreSQL cuts longer names, and MySQL refuses them.
constexpr std::size_t kSchemaNameMax = 63;

Result<KeaViewPlace> place_of_views(const AdminOptions& options) {
    if (options.database.type == DatabaseType::Sqlite)
        return fail("kea-views needs pgsql or mysql: Kea has no tables for SQLite to imitate");
    KeaViewPlace place{"kea", "leasehold", '"'};
    if (options.database.type == DatabaseType::MySql)
        place = {options.database.name + "_kea", options.database.name, '`'};
    if (!options.schema.empty()) place.name = options.schema;
    const auto is_plain = [](char c) {
        const auto lower = static_cast<char>(c | 0x20);
        return c == '_' || c == '-' || (c >= '0' && c <= '9') || (lower >= 'a' && lower <= 'z');
    };
    if (place.name.size() <= kSchemaNameMax && std::ranges::all_of(place.name, is_plain))
        return place;
    return fail("--schema: expected a name of at most " + std::to_string(kSchemaNameMax) +
                " letters, digits, '_' and '-', got '" + place.name + "'");
}

/// Refuses a schema in which the views would replace Leasehold's, or mix with Kea's own tables.
Result<void> check_place(Session& session, const KeaViewDialect& dialect,
                         const KeaViewPlace& place) {
    const auto found = session.run_raw(place.fill(dialect.list_tables));
    if (!found) return fail(found.error().message);
    for (const Row& row : found->rows) {
        const auto* name = std::get_if<std::string>(&row.at(0));
        const auto is_it = [&](const KeaView& view) { return *name == view.name; };
        if (name != nullptr && std::ranges::any_of(dialect.views, is_it)) {
            return fail("'" + place.name + "' has a table " + *name +
                        ", which the views would need as their name; choose another --schema");
        }
    }
    return {};
}

}  // namespace

int kea_views(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    const auto place = place_of_views(options);
    if (!place) return refuse(error, place.error());
    const bool is_mysql = options.database.type == DatabaseType::MySql;
    const KeaViewDialect& dialect = is_mysql ? kea_views_mysql() : kea_views_postgres();
    const auto schema = read_schema_version(options.database).and_then(check_schema);
    if (!schema) return refuse(error, schema.error());
    const auto session = open_session(options.database);
    if (!session) return refuse(error, session.error());
    if (auto free = check_place(**session, dialect, *place); !free)
        return refuse(error, free.error());
    for (const std::string& statement : kea_view_statements(dialect, *place)) {
        if (options.dry_run) {
            out << statement << ";\n";
        } else if (const auto done = (*session)->run_raw(statement); !done) {
            const std::string right = is_mysql ? "all rights on the database {kea}"
                                               : "the right CREATE on the database, or on {kea}";
            return refuse(error, {done.error().message + "; run kea-views as the user who ran " +
                                  "db-init, with " + place->fill(right)});
        }
    }
    if (options.dry_run) return 0;
    record_schema_change(options, "views in " + place->name, error);
    out << "The " << (is_mysql ? "database " : "schema ") << place->name
        << " has read-only views with the names of Kea's tables. To let a user read them:\n"
        << place->fill(dialect.grants) << "\n";
    return 0;
}

}  // namespace leasehold
