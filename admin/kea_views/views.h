#pragma once
// The SQL of kea-views in each dialect. In a statement, {kea} stands for the quoted name of the new
// schema, {name} for its bare name, and {ours} for Leasehold's own schema.
//
// A view with {46} in its name exists once for each family, whose digit that is. {codes} is a table
// of the family's standard options, and {code_type} the type of their codes. The other names in
// braces are members of KeaViewDialect.

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace leasehold {

struct KeaView {
    std::string_view name;
    std::string_view query;
};

struct KeaViewDialect {
    /// The names of the tables in the schema, and of its views with " view" appended.
    std::string_view list_tables;
    std::string_view create_schema;
    std::string_view create_function;  ///< colonSeparatedHex, which reports call; may be empty
    std::string_view create_view;      ///< the words before the view's name
    /// The rows of a reservation table with a host_id: odd for DHCPv4, even for DHCPv6.
    std::string_view hosts4, hosts6;
    std::string_view pd_pool;  ///< a column that only the options of DHCPv6 have
    std::span<const KeaView> views;
    /// Statements that let a user named READER read the views.
    std::string_view grants;
};

const KeaViewDialect& kea_views_postgres();
const KeaViewDialect& kea_views_mysql();

/// Where the views are made.
struct KeaViewPlace {
    std::string name;  ///< letters, digits, "_" and "-" only
    std::string ours;
    char quote = '"';

    /// Replaces {kea}, {name} and {ours}.
    std::string fill(std::string_view text) const;
};

/// Creates or replaces all views. Grants on those that exist remain.
std::vector<std::string> kea_view_statements(const KeaViewDialect& dialect,
                                             const KeaViewPlace& place);

}  // namespace leasehold
