#pragma once
// What `check` asks each kind of server: one row each. An empty statement: there is nothing to ask.

#include <span>
#include <string_view>

#include "store/session.h"

namespace leasehold {

/// A setting of the server: a statement that answers its value, and what it should be.
struct ServerSetting {
    std::string_view name;
    std::string_view sql;
    std::string_view wanted;  ///< the values that are fine, each with a blank around it
    std::string_view remedy;
};

struct CheckStatements {
    std::string_view version;
    std::string_view now;         ///< microseconds of the database's clock
    std::string_view encryption;  ///< protocol or cipher; empty text: none
    /// The last column of the last row: how many connections there may be, and are.
    std::string_view connections_max, connections;
    std::string_view gossip_keys, server_duids;  ///< how many
    std::span<const ServerSetting> settings;
    /// Table or view, column, type (empty: of a view), not null; by table and place.
    std::string_view columns;
    /// Table, index, column, unique; by table, index and place.
    std::string_view indexes;
    /// The user as grants name it, and what grants the rights that a frontend needs, with ? for the
    /// user.
    std::string_view user, grant;
    /// Why the last statement failed: the second column of the last row is the server's number.
    std::string_view last_error;
};

const CheckStatements& check_statements(Dialect dialect);

/// The subnets that frontends have published with their pools, in every dialect.
inline constexpr std::string_view kPublishedSubnets =
    "SELECT DISTINCT subnet_id, prefix FROM configured_pool";

/// For PostgreSQL, whose default privileges give frontends all rights on the tables of an upgrade.
/// It has a row if this user can alter the audit trail without being its owner.
inline constexpr std::string_view kMayAlterAuditTrail = R"sql(
    SELECT 1::bigint FROM pg_class
     WHERE oid = 'audit_record'::regclass AND NOT pg_has_role(relowner, 'USAGE')
       AND (has_table_privilege('audit_record', 'UPDATE, DELETE')
            OR has_table_privilege('audit_setting', 'INSERT, UPDATE, DELETE')))sql";

/// The rights of the runtime role on a table, by statements that touch no row.
struct RightProbe {
    std::string_view right;
    std::string_view sql;  ///< with ? for the table and ! for a column
    bool always = true;    ///< false: not needed for tables that frontends only read
};
std::span<const RightProbe> right_probes();

}  // namespace leasehold
