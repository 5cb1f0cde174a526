// The import of Kea's configuration tables, here with only some of their columns. The system tests
// have Kea's own schema, and compare the answers of both servers.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "admin/migrate/migrator.h"
#include "tests/admin/admin_words.h"

namespace leasehold {
namespace {

/// In these statements, # stands for the family, and $NAME for what differs between schemas.
constexpr const char* kKeaConfigTables[] = {
    "dhcp#_server (id int, tag text, description text)",
    "dhcp#_global_parameter (id int, name text, value text, parameter_type smallint)",
    "dhcp#_global_parameter_server (parameter_id int, server_id int)",
    "dhcp#_option_def (id int, code int, name text, space text, type smallint, is_array boolean, "
    "encapsulate text, record_types text, class_id int)",
    "dhcp#_option_def_server (option_def_id int, server_id int)",
    "dhcp#_options (option_id int, code int, space text, value $OCTETS, formatted_value text, "
    "persistent boolean, scope_id smallint, dhcp#_subnet_id bigint, dhcp_client_class text, "
    "shared_network_name text, pool_id int, pd_pool_id int, host_id int)",
    "dhcp#_options_server (option_id int, server_id int)",
    "dhcp#_client_class (id int, name text, test text, boot_file_name text, $ADDITIONAL boolean)",
    "dhcp#_client_class_order (class_id int, order_index int)",
    "dhcp#_client_class_server (class_id int, server_id int)",
    "dhcp#_shared_network (id int, name text, relay text, t1_percent float)",
    "dhcp#_shared_network_server (shared_network_id int, server_id int)",
    "dhcp#_subnet (subnet_id bigint, subnet_prefix text, shared_network_name text, $CLASSES text, "
    "valid_lifetime bigint, min_valid_lifetime bigint, next_server $ADDRESS, reservations_global "
    "boolean, "
    "ddns_replace_client_name smallint, user_context text, $4O6 text, interface_id $OCTETS)",
    "dhcp#_subnet_server (subnet_id bigint, server_id int)",
    "dhcp#_pool (id int, subnet_id bigint, start_address $ADDRESS, end_address $ADDRESS)",
    "dhcp#_pd_pool (id int, subnet_id bigint, prefix text, prefix_length smallint, "
    "delegated_prefix_length smallint, excluded_prefix text, excluded_prefix_length smallint)"};

constexpr const char* kKeaConfigRows[] = {
    "dhcp4_server VALUES (1, 'all', NULL), (2, 'East', 'The east'), (3, 'west', NULL)",
    "dhcp4_global_parameter VALUES (1, 'max-valid-lifetime', '9000', 0), (2, 't2-percent', "
    "'0.80000000000000004', 1), (3, 'compatibility.exclude-first-last-24', '1', 2), "
    "(4, 'boot-file-name', '12', 4), (5, 'multi-threading.thread-pool-size', '4', 0), "
    "(6, 'renew-timer', '5', 0)",
    "dhcp4_global_parameter_server VALUES (1, 1), (2, 2), (3, 1), (4, 3), (5, 1)",
    "dhcp4_option_def VALUES (1, 222, 'pair', 'dhcp4', $RECORD, false, '', '[ 6, 14 ]', NULL), "
    "(2, 43, 'vendor', 'dhcp4', 14, false, '', NULL, 1)",
    "dhcp4_option_def_server VALUES (1, 1), (2, 1)",
    "dhcp4_client_class VALUES (1, 'second', '', '', true), (2, 'first', NULL, 'pxe', false)",
    "dhcp4_client_class_order VALUES (1, 10), (2, 9)",
    "dhcp4_client_class_server VALUES (1, 1), (2, 2)",
    "dhcp4_shared_network VALUES (1, 'floor', '[ \"10.0.0.1\" ]', 0.300000012)",
    "dhcp4_shared_network_server VALUES (1, 1)",
    "dhcp4_subnet VALUES (1, '10.0.0.0/24', 'floor', $FIRST, 600, NULL, $TEN, false, 2, "
    "$CONTEXT, 'eth0', NULL), (2, '10.0.2.0/24', NULL, NULL, NULL, 5, NULL, NULL, NULL, NULL, '', "
    "NULL)",
    "dhcp4_subnet_server VALUES (1, 2), (1, 3)",
    "dhcp4_pool VALUES (7, 1, $TEN, $TEN)",
    "dhcp4_options VALUES (1, 222, 'dhcp4', NULL, '1, a', true, 0, NULL, NULL, NULL, NULL, NULL, "
    "NULL), "
    "(2, 3, 'dhcp4', $ROUTER, NULL, false, 1, 1, NULL, NULL, NULL, NULL, NULL), "
    "(3, 43, 'dhcp4', NULL, 'class', false, 2, NULL, 'second', NULL, NULL, NULL, NULL), "
    "(4, 15, 'dhcp4', NULL, 'network', false, 4, NULL, NULL, 'floor', NULL, NULL, NULL), "
    "(5, 15, 'dhcp4', NULL, 'pool', false, 5, NULL, NULL, NULL, 7, NULL, NULL), "
    "(6, 15, 'dhcp4', NULL, 'host', false, 3, NULL, NULL, NULL, NULL, NULL, 1)",
    "dhcp4_options_server VALUES (1, 2)",
    "dhcp6_server VALUES (1, 'all', NULL)",
    "dhcp6_subnet (subnet_id, subnet_prefix, interface_id) VALUES (1, 'fd00::/64', 'port1')",
    "dhcp6_subnet_server VALUES (1, 1)",
    "dhcp6_pd_pool VALUES (7, 1, 'fd01::', 40, 56, '::', 0), (8, 1, 'fd02::', 40, 56, 'fd02::', "
    "64)",
    "dhcp6_options (option_id, code, space, formatted_value, scope_id, pd_pool_id) "
    "VALUES (1, 23, 'dhcp6', 'fd00::53', 6, 7)"};

constexpr char kKeaConfigForEast[] = R"({
"Dhcp4": {
  "max-valid-lifetime": 9000, "t2-percent": 0.8, "compatibility": {"exclude-first-last-24": true},
  "option-def": [{"code": 222, "name": "pair", "space": "dhcp4", "type": "record",
                  "record-types": "uint8, string"}],
  "option-data": [{"code": 222, "data": "1, a", "always-send": true}],
  "client-classes": [
    {"name": "first", "boot-file-name": "pxe"},
    {"name": "second", "only-in-additional-list": true,
     "option-def": [{"code": 43, "name": "vendor", "space": "dhcp4", "type": "string"}],
     "option-data": [{"code": 43, "data": "class"}]}],
  "shared-networks": [{
    "name": "floor", "relay": {"ip-addresses": ["10.0.0.1"]}, "t1-percent": 0.3,
    "option-data": [{"code": 15, "name": "domain-name", "data": "network"}],
    "subnet4": [{
      "id": 1, "subnet": "10.0.0.0/24", "client-classes": ["first"], "valid-lifetime": 600,
      "max-valid-lifetime": 600, "next-server": "10.0.0.10", "reservations-global": false,
      "ddns-replace-client-name": "when-present", "user-context": {"site": "Zürich"},
      "option-data": [{"code": 3, "name": "routers", "csv-format": false, "data": "0a000001"}],
      "pools": [{"pool": "10.0.0.10 - 10.0.0.10",
                 "option-data": [{"code": 15, "name": "domain-name", "data": "pool"}]}]}]}]},
"Dhcp6": {"subnet6": [{"id": 1, "subnet": "fd00::/64", "interface-id": "port1", "pd-pools": [
  {"prefix": "fd01::", "prefix-len": 40, "delegated-len": 56,
   "option-data": [{"code": 23, "name": "dns-servers", "data": "fd00::53"}]},
  {"prefix": "fd02::", "prefix-len": 40, "delegated-len": 56, "excluded-prefix": "fd02::",
   "excluded-prefix-len": 64}]}]}})";

/// PostgreSQL has the columns of Kea 3.0, and MariaDB those of Kea 2.2.
struct KeaSpelling {
    std::string_view name, postgres, mysql;
};
constexpr KeaSpelling kKeaSpellings[] = {
    {"$OCTETS", "bytea", "blob"},
    {"$ADDRESS", "inet", "int unsigned"},
    {"$ADDITIONAL", "only_in_additional_list", "only_if_required"},
    {"$CLASSES", "client_classes", "client_class"},
    {"$4O6", "interface_4o6", "4o6_interface"},
    {"$RECORD", "254", "17"},
    {"$FIRST", R"('[ "first" ]')", "'first'"},
    {"$TEN", "'10.0.0.10'", "167772170"},
    {"$ROUTER", R"('\x0a000001')", "x'0a000001'"},
    {"$CONTEXT", R"('{ "site": "Z\u00c3\u00bcrich" }')", R"('{ "site": "Zürich" }')"}};

class KeaConfigImport : public testing::TestWithParam<DatabaseType> {
  protected:
    KeaConfigImport() {
        EXPECT_TRUE(initialise_schema(target_.config(), [](const std::string&) {}));
        if (is_postgres()) in_kea("SET search_path TO public");
        for (const char family : {'4', '6'}) {
            for (std::string table : kKeaConfigTables) {
                std::ranges::replace(table, '#', family);
                in_kea("CREATE TABLE " + table);
            }
        }
    }

    static bool is_postgres() { return GetParam() == DatabaseType::Postgres; }
    void in_kea(std::string sql) {
        for (const auto& [name, postgres, mysql] : kKeaSpellings) {
            for (auto at = sql.find(name); at != std::string::npos; at = sql.find(name)) {
                sql.replace(at, name.size(), is_postgres() ? postgres : mysql);
            }
        }
        const auto done = session_->run_raw(sql);
        ASSERT_TRUE(done) << done.error().message << "\n" << sql;
    }
    ProgramResult from_kea(const std::string& verb, std::vector<std::string> more = {}) const {
        const DatabaseConfig& kea = source_.config();
        more.insert(more.end(), {"--from-type", is_postgres() ? "pgsql" : "mysql", "--from-host",
                                 kea.host, "--from-port", std::to_string(kea.port), "--from-user",
                                 kea.user, "--from-name", kea.name});
        return run_program(command("config " + verb, target_.config(), more),
                           {{"LEASEHOLD_FROM_PASSWORD", kea.password}});
    }

    ScratchDatabase source_{GetParam()}, target_{DatabaseType::Sqlite};
    std::unique_ptr<Session> session_ = source_.session();
};

TEST_P(KeaConfigImport, TranslatesEveryKindOfRowAndListsWhatItLeavesOut) {
    expect_refused(from_kea("import"), {"holds no configuration"});
    for (const std::string rows : kKeaConfigRows) in_kea("INSERT INTO " + rows);
    const ProgramResult first = from_kea("import");
    ASSERT_EQ(first.exit_code, 0) << first;
    expect_says(first.output, {"Dhcp4/multi-threading.thread-pool-size = 4 [all]",
                               "+ DHCPv4 global setting boot-file-name [west]: \"12\"",
                               "+ DHCPv4 subnet 1 (10.0.0.0/24) [east, west]",
                               "+ DHCPv4 subnet 2 (10.0.2.0/24) [no tag]"});
    expect_says(first.errors,
                {"not imported: 4o6-interface of DHCPv4 subnet 1",
                 "not imported: min-valid-lifetime of DHCPv4 subnet 2",
                 "not imported: DHCPv4 global setting renew-timer, because no server"});
    const ProgramResult east =
        run("config export", target_.config(), {"--tag", "east", "--merged"});
    EXPECT_EQ(nlohmann::json::parse(east.output), nlohmann::json::parse(kKeaConfigForEast)) << east;
    EXPECT_EQ(from_kea("export", {"--all-tags"}).output,
              run("config export", target_.config(), {"--all-tags"}).output);
    expect_says(from_kea("import").output, {"Nothing to change"});

    in_kea("DELETE FROM dhcp4_subnet WHERE subnet_id = 2");
    expect_says(from_kea("import").errors, {"nothing was written", "DHCPv4 subnet 2", "--yes"});
    expect_says(from_kea("import", {"--yes"}).output, {"0 added, 0 changed, 1 deleted"});
    in_kea("UPDATE dhcp4_shared_network SET relay = '['");
    expect_refused(from_kea("import"), {"relay of DHCPv4 shared network 'floor': expected JSON"});
    in_kea("DROP TABLE dhcp4_pool");
    expect_refused(from_kea("import"), {"has no table dhcp4_pool"});
}

INSTANTIATE_TEST_SUITE_P(Servers, KeaConfigImport,
                         testing::Values(DatabaseType::Postgres, DatabaseType::MySql),
                         kind_of_database);

}  // namespace
}  // namespace leasehold
