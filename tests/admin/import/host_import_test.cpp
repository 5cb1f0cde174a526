// Kea's host reservations, out of tables that Debian's kea-admin made, into Leasehold's.

#include "admin/import/host_import.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "admin/import/kea/kea_hosts.h"
#include "admin/migrate/migrator.h"
#include "codec/option_defs.h"
#include "store/hosts/host_row.h"
#include "store/hosts/host_statements.h"
#include "store/open/session_factory.h"
#include "tests/admin/program.h"
#include "tests/admin/scratch_database.h"

namespace leasehold {
namespace {

using Rows = std::vector<std::vector<std::string>>;

/// A database with Kea's schema. The tests share one of each type, because kea-admin is slow.
const ScratchDatabase& database_of_kea(DatabaseType type) {
    static std::map<DatabaseType, ScratchDatabase> databases;
    const auto [entry, is_new] = databases.try_emplace(type, type);
    if (!is_new) return entry->second;
    const DatabaseConfig& kea = entry->second.config();
    const ProgramResult made = run_program(
        {"kea-admin", "db-init", type == DatabaseType::Postgres ? "pgsql" : "mysql", "-h", kea.host,
         "-P", std::to_string(kea.port), "-u", kea.user, "-p", kea.password, "-n", kea.name},
        // Kea 2.2 forgets the port where it runs its script.
        {{"MYSQL_TCP_PORT", std::to_string(kea.port)}});
    EXPECT_EQ(made.exit_code, 0) << made;
    return entry->second;
}

class HostImport : public testing::TestWithParam<DatabaseType> {
  protected:
    HostImport() : source_(database_of_kea(GetParam())) {
        for (const std::string table :
             {"dhcp4_options", "dhcp6_options", "ipv6_reservations", "hosts"})
            in_kea("DELETE FROM " + table);
        const auto schema = initialise_schema(target_.config(), [](const std::string&) {});
        EXPECT_TRUE(schema) << schema.error().message;
    }

    static bool is_postgres() { return GetParam() == DatabaseType::Postgres; }
    static std::string octets(const std::string& hex) {
        return is_postgres() ? "'\\x" + hex + "'::bytea" : "x'" + hex + "'";
    }

    /// Since Kea 2.4, MySQL holds reserved IPv6 addresses in binary.
    std::string address6(const std::string& text) const {
        const bool binary =
            !is_postgres() &&
            source_.value(
                "SELECT count(*) FROM information_schema.columns WHERE table_schema = DATABASE() "
                "AND table_name = 'ipv6_reservations' AND column_name = 'address' "
                "AND data_type = 'binary'") == "1";
        return binary ? "INET6_ATON('" + text + "')" : "'" + text + "'";
    }

    void in_kea(const std::string& sql) const {
        const auto session = source_.session();
        // Our own sessions look for Leasehold's tables.
        if (is_postgres()) {
            EXPECT_TRUE(session->run_raw("SET search_path TO public"));
        }
        const auto done = session->run_raw(sql);
        ASSERT_TRUE(done) << done.error().message << "\n" << sql;
    }
    /// A host with this number, found by hw-address (type 0) or another; `subnet` 7.
    void reserve(int id, int type, const std::string& identifier, const std::string& more_columns,
                 const std::string& more_values) const {
        in_kea(
            "INSERT INTO hosts (host_id, dhcp_identifier_type, dhcp_identifier, dhcp4_subnet_id" +
            more_columns + ") VALUES (" + std::to_string(id) + ", " + std::to_string(type) + ", " +
            octets(identifier) + ", 7" + more_values + ")");
    }
    void give_option(int id, const std::string& columns, const std::string& values) const {
        in_kea("INSERT INTO dhcp4_options (host_id, scope_id, " + columns + ") VALUES (" +
               std::to_string(id) + ", 3, " + values + ")");
    }

    HostReport import_all() const {
        auto kea = KeaHosts::open(open_session(source_.config()).value());
        EXPECT_TRUE(kea) << kea.error().message;
        if (!kea) return {};
        const auto report = import_hosts(*kea, *target_.session());
        EXPECT_TRUE(report) << report.error().message;
        return report.value_or(HostReport{});
    }

    const ScratchDatabase& source_;
    ScratchDatabase target_{DatabaseType::Sqlite};
};

constexpr char kColumns[] =
    "SELECT subnet_id, identifier_type, identifier, address, hostname, next_server, "
    "server_hostname, boot_file_name, client_classes, option_data, user_context, address_unique "
    "FROM reservation ORDER BY identifier";

TEST_P(HostImport, BringsIdentifiersOfEveryTypeAndEveryColumn) {
    reserve(
        1, 0, "020000000001",
        ", ipv4_address, hostname, dhcp4_client_classes, dhcp4_next_server, "
        "dhcp4_server_hostname, dhcp4_boot_file_name, user_context",
        R"(, 3221225994, 'Printer', 'voip,gold', 3221225985, 'tftp', 'boot.img', '{"a": "é"}')");
    reserve(2, 1, "0300", ", ipv4_address", ", 0");
    reserve(3, 2, "0a", "", "");
    reserve(4, 3, "0B", "", "");
    reserve(5, 4, "0c", "", "");
    HostReport expected;
    expected.read = expected.added = 5;
    EXPECT_EQ(import_all(), expected);
    const auto only = [](const std::string& type, const std::string& identifier) {
        return std::vector<std::string>{"7", type, identifier, "-", "-", "-",
                                        "-", "-",  "-",        "-", "-", "1"};
    };
    EXPECT_EQ(target_.run(kColumns),
              (Rows{{"7", "hw-address", "02:00:00:00:00:01", "192.0.2.10", "Printer", "192.0.2.1",
                     "tftp", "boot.img", "voip,gold", "-", R"({"a": "é"})", "1"},
                    only("duid", "03:00"),
                    only("circuit-id", "0a"),
                    only("client-id", "0b"),
                    only("flex-id", "0c")}));
    expected.added = 0;
    expected.kept = 5;
    EXPECT_EQ(import_all(), expected) << "again";
}

TEST_P(HostImport, BringsOptionsThatAFrontendReads) {
    reserve(1, 0, "020000000001", "", "");
    give_option(1, "code, space, formatted_value, persistent",
                "6, 'dhcp4', '192.0.2.53, 192.0.2.54', true");
    give_option(1, "code, space, value, persistent, user_context",
                "43, 'dhcp4', " + octets("0102ff") + R"(, false, '{"why": "phones"}')");
    give_option(1, "code, space, formatted_value, persistent", R"(17, 'dhcp4', 'a "b"', false)");
    EXPECT_EQ(import_all().added, 1U);
    const auto session = target_.session();
    const std::vector<Argument> asked = {Argument::list({std::string_view("02:00:00:00:00:01")}),
                                         Argument::list({std::int64_t{7}}), Argument::list({})};
    const auto answer = session->run(statements::kReservations, asked);
    ASSERT_TRUE(answer && answer->rows.size() == 1);
    const auto host = read_host(answer->rows[0], {});
    ASSERT_TRUE(host);
    EXPECT_EQ(host->problems, std::vector<std::string>());
    const OptionSet& options = host->reservation.options;
    const auto data = [&](std::uint16_t code) {
        const auto found = std::ranges::find(options, code, &OptionValue::code);
        return found == options.end() ? "none" : to_hex(found->data);
    };
    EXPECT_EQ(data(option4::kDomainNameServers), "c0000235c0000236");
    EXPECT_EQ(data(43), "0102ff");
    EXPECT_EQ(data(17), "6120226222");
    EXPECT_EQ(target_.value("SELECT json_extract(option_data, '$[0].always-send') || "
                            "json_extract(option_data, '$[1].user-context.why') || "
                            "json_extract(option_data, '$[2].data') FROM reservation"),
              R"(1phonesa "b")");
}

TEST_P(HostImport, BringsAnAddressThatKeaKeepsForSeveral) {
    for (const int id : {1, 2}) {
        reserve(id, 0, "02000000000" + std::to_string(id), ", ipv4_address", ", 3221225994");
    }
    EXPECT_EQ(import_all().added, 2U);
    EXPECT_EQ(target_.run("SELECT address, address_unique FROM reservation"),
              (Rows{{"192.0.2.10", "-"}, {"192.0.2.10", "-"}}));
}

TEST_P(HostImport, SaysWhoseIsNotHereAndWhyAndBringsTheOthers) {
    const std::string insert =
        "INSERT INTO reservation (subnet_id, identifier_type, identifier, address, hostname) "
        "VALUES (7, 'hw-address', ";
    target_.run(insert + "'02:00:00:00:00:01', '192.0.2.10', 'ours')");
    target_.run(insert + "'02:00:00:00:00:99', '192.0.2.11', NULL)");
    reserve(1, 0, "020000000001", ", ipv4_address, hostname", ", 3221225994, 'theirs'");
    reserve(2, 0, "020000000002", ", ipv4_address", ", 3221225995");
    reserve(3, 0, "020000000003", ", dhcp4_server_hostname", ", '" + std::string(64, 's') + "'");
    reserve(4, 0, "020000000004", ", ipv4_address", ", 3221225996");
    const HostReport report = import_all();
    EXPECT_EQ(report.added, 1U);
    ASSERT_EQ(report.missing.size(), 3U) << report.text();
    EXPECT_EQ(report.missing[0],
              "hw-address 02:00:00:00:00:01 in subnet 7 has another reservation here, which stays: "
              "hostname is ours, Kea has theirs");
    EXPECT_EQ(report.missing[1],
              "hw-address 02:00:00:00:00:02 in subnet 7 wants 192.0.2.11, which is reserved for "
              "hw-address 02:00:00:00:00:99 in subnet 7 here");
    EXPECT_NE(report.missing[2].find("02:00:00:00:00:03 in subnet 7 is refused by the database: "),
              std::string::npos)
        << report.missing[2];
    EXPECT_NE(report.text().find("4 read, 1 added, 0 here already, 3 missing"), std::string::npos);
    EXPECT_EQ(target_.value("SELECT hostname FROM reservation WHERE address = '192.0.2.10'"),
              "ours");
}

TEST_P(HostImport, BringsWhatIsReservedOfIpv6) {
    reserve(1, 1, "0300", ", dhcp6_subnet_id, hostname, dhcp6_client_classes",
            ", 8, 'router', 'gold'");
    in_kea(
        "INSERT INTO hosts (host_id, dhcp_identifier_type, dhcp_identifier, dhcp6_subnet_id) "
        "VALUES (2, 0, " +
        octets("020000000001") + ", 8)");
    in_kea("INSERT INTO ipv6_reservations (address, prefix_len, type, host_id) VALUES (" +
           address6("2001:db8::1") + ", 128, 0, 1), (" + address6("2001:db8:100::") +
           ", 56, 2, 1)");
    in_kea(
        "INSERT INTO dhcp6_options (host_id, scope_id, code, space, formatted_value, persistent) "
        "VALUES (1, 3, 23, 'dhcp6', '2001:db8::53', false)");
    HostReport expected;
    expected.read = expected.added = 4;
    EXPECT_EQ(import_all(), expected);
    EXPECT_EQ(
        target_.run("SELECT subnet_id, identifier_type, identifier, number, address, "
                    "prefix_len, hostname, client_classes, "
                    "json_extract(option_data, '$[0].data') FROM reservation6 "
                    "ORDER BY identifier, number"),
        (Rows{{"8", "hw-address", "02:00:00:00:00:01", "1", "-", "128", "-", "-", "-"},
              {"8", "duid", "03:00", "1", "2001:db8::1", "128", "router", "gold", "2001:db8::53"},
              {"8", "duid", "03:00", "2", "2001:db8:100::", "56", "-", "-", "-"}}));
    expected.added = 0;
    expected.kept = 4;
    EXPECT_EQ(import_all(), expected) << "again";
}

TEST_P(HostImport, ReadsMorePagesThanOne) {
    std::string values;
    for (int i = 1; i <= 2100; ++i) {
        const Bytes id = {static_cast<std::uint8_t>(i >> 8), static_cast<std::uint8_t>(i)};
        values +=
            (i == 1 ? "(" : ", (") + std::to_string(i) + ", 0, " + octets(to_hex(id)) + ", 7)";
    }
    in_kea(
        "INSERT INTO hosts (host_id, dhcp_identifier_type, dhcp_identifier, dhcp4_subnet_id) "
        "VALUES " +
        values);
    EXPECT_EQ(import_all().added, 2100U);
    EXPECT_EQ(import_all().kept, 2100U);
}

INSTANTIATE_TEST_SUITE_P(Databases, HostImport,
                         testing::Values(DatabaseType::Postgres, DatabaseType::MySql),
                         kind_of_database);

class HostImportInto : public testing::TestWithParam<DatabaseType> {};

TEST_P(HostImportInto, EveryKindOfDatabase) {
    const ScratchDatabase target(GetParam());
    ASSERT_TRUE(initialise_schema(target.config(), [](const std::string&) {}));
    const ScratchDatabase source(DatabaseType::Postgres);
    const auto kea_session = source.session();
    ASSERT_TRUE(kea_session->run_raw(
        "CREATE TABLE public.hosts (host_id int, dhcp_identifier bytea, dhcp_identifier_type "
        "smallint, dhcp4_subnet_id bigint, dhcp6_subnet_id bigint, ipv4_address bigint, hostname "
        "text); CREATE TABLE public.dhcp4_options (option_id int, host_id int, code smallint, "
        "value bytea, formatted_value text, space text, persistent boolean); "
        "CREATE TABLE public.dhcp6_options AS TABLE public.dhcp4_options; "
        "CREATE TABLE public.ipv6_reservations (reservation_id int, address inet, prefix_len "
        "smallint, host_id int); "
        "INSERT INTO public.ipv6_reservations VALUES (1, '2001:db8::1', 128, 1); "
        "INSERT INTO public.hosts VALUES (1, '\\x0a', 0, 7, NULL, 3221225994, 'one'), "
        "(2, '\\x0b', 0, 7, NULL, 3221225995, NULL); UPDATE public.hosts SET dhcp6_subnet_id = 8; "
        "INSERT INTO public.dhcp4_options VALUES (1, 2, 15, NULL, 'example.org', 'dhcp4', true)"));
    for (const bool again : {false, true}) {
        auto kea = KeaHosts::open(open_session(source.config()).value());
        ASSERT_TRUE(kea) << kea.error().message;
        const auto report = import_hosts(*kea, *target.session());
        ASSERT_TRUE(report) << report.error().message;
        EXPECT_EQ(again ? report->kept : report->added, 4U) << report->text();
    }
    const auto with_address =
        target.session()->run_raw("SELECT count(address) FROM reservation_ipv6");
    ASSERT_TRUE(with_address) << with_address.error().message;
    EXPECT_EQ(with_address->rows.at(0).at(0), Cell(std::int64_t{1}));
}

INSTANTIATE_TEST_SUITE_P(Databases, HostImportInto,
                         testing::Values(DatabaseType::Sqlite, DatabaseType::Postgres,
                                         DatabaseType::MySql),
                         kind_of_database);

TEST(HostImport, NamesWhatTheUserMayNotSee) {
    const ScratchDatabase source(DatabaseType::Postgres);
    const auto kea = KeaHosts::open(open_session(source.config()).value());
    ASSERT_FALSE(kea);
    EXPECT_NE(kea.error().message.find("GRANT SELECT ON hosts, dhcp4_options"), std::string::npos);
}

}  // namespace
}  // namespace leasehold
