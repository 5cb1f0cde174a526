// The view `dns_status` reads the same on every database.

#include <gtest/gtest.h>

#include <algorithm>

#include "admin/migrate/migrator.h"
#include "store/dns/dns_store.h"
#include "store/open/session_factory.h"
#include "store/open/sql_stores.h"
#include "tests/admin/stored_rows.h"

namespace leasehold {
namespace {

class DnsStatusView : public testing::TestWithParam<DatabaseType> {
  protected:
    using Lines = std::vector<std::string>;

    void SetUp() override {
        ASSERT_TRUE(initialise_schema(database_.config(), [](const std::string&) {}));
    }

    static DnsRecord record(const std::string& address, const std::string& name, DnsState forward,
                            DnsState reverse) {
        return {.id = {Ip::from_text(address).value(), name.size()},
                .name = name,
                .ttl = 600,
                .forward = forward,
                .reverse = reverse};
    }
    void put(std::vector<DnsRecord> records) {
        const Stores stores =
            sql_stores(*make_session(database_.config()), Random(1), {.deadline = seconds(60)});
        const DutyClaim claim{"dns4", "east", 1};
        ASSERT_TRUE(stores.duties->take_duty(claim, seconds(60)));
        ASSERT_TRUE(stores.dns->write(claim, {.put = std::move(records)}).value());
    }
    /// The rows, sorted, with "|" between their cells.
    Lines select(const std::string& columns, const std::string& where = "TRUE") {
        Lines lines;
        for (const auto& row :
             database_.run("SELECT " + columns + " FROM dns_status WHERE " + where)) {
            std::string& line = lines.emplace_back();
            for (const std::string& cell : row) line += (line.empty() ? "" : "|") + cell;
        }
        std::ranges::sort(lines);
        return lines;
    }

    ScratchDatabase database_{GetParam()};
};

TEST_P(DnsStatusView, ShowsNamedLeasesAndRecordsThatOutliveThem) {
    const std::vector<StoredLease> leases = {
        {.address = "192.0.2.1", .hostname = "b\xc3\xbcro"},
        {.address = "192.0.2.2", .hostname = "renamed"},
        {.address = "192.0.2.3", .subnet_id = 2, .hostname = "unflagged"},
        {.address = "192.0.2.4"},
        {.address = "192.0.2.5", .state = 3, .hostname = "released"},
        {.address = "192.0.2.6", .state = 2, .hostname = "expired"},
        {.address = "2001:db8:0:1:2:3:4:5", .kind = 6, .prefix_length = 128, .hostname = "six"},
        {.address = "2001:db8:8000::", .kind = 7, .prefix_length = 56, .hostname = "router"}};
    insert(database_, now_of(database_), leases);
    database_.run("UPDATE lease SET fqdn_forward = 1, fqdn_reverse = 1");
    database_.run("UPDATE lease SET fqdn_forward = 0, fqdn_reverse = 0 WHERE subnet_id = 2");
    using enum DnsState;
    DnsRecord conflict = record("2001:db8:0:1:2:3:4:5", "six", Conflict, Withheld);
    conflict.error = "another client has it";
    conflict.attempted_at = {1'772'323'200'500'000};
    put({record("192.0.2.1", "b\xc3\xbcro", Present, Adding),
         record("192.0.2.2", "former", Removing, Unused),
         record("192.0.2.5", "released", Removing, Removing),
         record("2001:db8::9", "wiped", Stuck, Unused), conflict});
    EXPECT_EQ(
        select("address, family, hostname, subnet_id, in_dns, forward_status, reverse_status, ttl"),
        (Lines{"192.0.2.1|4|b\xc3\xbcro|1|yes|present|adding|600",
               "192.0.2.2|4|former|-|no|removing|not requested|600",
               "192.0.2.2|4|renamed|1|no|waiting|waiting|-",
               "192.0.2.3|4|unflagged|2|no|not requested|not requested|-",
               "192.0.2.5|4|released|-|no|removing|removing|600",
               "2001:db8:0:1:2:3:4:5|6|six|1|no|conflict|withheld|600",
               "2001:db8::9|6|wiped|-|no|stuck|not requested|600"}));
    EXPECT_EQ(select("hostname, reason", "last_attempt IS NOT NULL"),
              Lines{"six|another client has it"});
    EXPECT_EQ(select("hostname", "reason IS NOT NULL"), (Lines{"renamed", "six", "unflagged"}));
    EXPECT_EQ(select("hostname", "address = '192.0.2.2' AND in_dns = 'no'"),
              (Lines{"former", "renamed"}));
    const std::string zone = GetParam() == DatabaseType::Postgres ? "+00" : "";
    EXPECT_EQ(select("hostname", "last_attempt = '2026-03-01 00:00:00" + zone + "'"), Lines{"six"});
}

TEST_P(DnsStatusView, HasAWordForEveryState) {
    const Lines words = {"not requested", "adding",     "present",  "removing",
                         "sent",          "superseded", "conflict", "withheld",
                         "no zone",       "invalid",    "refused",  "stuck"};
    std::vector<DnsRecord> records;
    Lines expected;
    for (std::size_t n = 0; n < words.size(); ++n) {
        const auto state = static_cast<DnsState>(n);
        const std::string name(1, static_cast<char>('a' + n));
        records.push_back(record("192.0.2." + std::to_string(n), name, state, state));
        expected.push_back(name + "|" + words[n] + "|" + words[n] +
                           (is_published(state) ? "|yes" : "|no"));
    }
    put(records);
    EXPECT_EQ(select("hostname, forward_status, reverse_status, in_dns"), expected);
}

INSTANTIATE_TEST_SUITE_P(, DnsStatusView,
                         testing::Values(DatabaseType::Sqlite, DatabaseType::Postgres,
                                         DatabaseType::MySql),
                         kind_of_database);

}  // namespace
}  // namespace leasehold
