// People write to the table `reservation_ipv6` and read the view reservation6: what is refused, and
// by which name, is the same on every database.

#include <gtest/gtest.h>

#include "admin/migrate/migrator.h"
#include "base/ip.h"
#include "tests/admin/scratch_database.h"

namespace leasehold {

namespace {

using Rows = std::vector<std::vector<std::string>>;

class Reservation6 : public testing::TestWithParam<DatabaseType> {
  protected:
    Reservation6() {
        EXPECT_TRUE(initialise_schema(database_.config(), [](const std::string&) {}));
    }

    /// "" or what the database says to a row of the client 0a with these columns more.
    std::string reserve(const std::string& columns, const std::string& values) const {
        const auto done =
            database_.session()->run_raw("INSERT INTO reservation_ipv6 (subnet_id, identifier, " +
                                         columns + ") VALUES (1, '0a', " + values + ")");
        return done ? "" : done.error().message;
    }
    std::string reserve_address(const std::string& address) const {
        return reserve("identifier_type, number, address",
                       "'duid', " + std::to_string(std::stoi(count()) + 1) + ", '" + address + "'");
    }
    void expect_refused(const std::string& columns, const std::string& values,
                        const std::string& name) const {
        const std::string message = reserve("identifier_type, " + columns, "'duid', " + values);
        EXPECT_NE(message.find("reservation6_" + name), std::string::npos)
            << values << ": " << message;
    }
    std::string count() const { return database_.value("SELECT count(*) FROM reservation6"); }

    ScratchDatabase database_{GetParam()};
};

TEST_P(Reservation6, TakesAnAddressAndAPrefixOfOneClient) {
    EXPECT_EQ(
        reserve("identifier_type, address, hostname, client_classes, option_data, user_context",
                R"('duid', '2001:db8::1', 'router', 'gold', '[]', '{}')"),
        "");
    EXPECT_EQ(reserve("identifier_type, number, address, prefix_len, excluded_prefix, "
                      "excluded_prefix_len",
                      "'duid', 2, '2001:db8:0:100::', 56, '2001:db8:0:1ff::', 64"),
              "");
    EXPECT_EQ(database_.run("SELECT identifier, number, prefix_len, excluded_prefix_len, hostname "
                            "FROM reservation6 ORDER BY number"),
              (Rows{{"0a", "1", "128", "-", "router"}, {"0a", "2", "56", "64", "-"}}));
    EXPECT_NE(reserve("identifier_type, number", "'duid', 2"), "") << "there is one";
    EXPECT_EQ(reserve("identifier_type", "'flex-id'"), "") << "another client";
}

TEST_P(Reservation6, RefusesByNamesThatSayWhy) {
    expect_refused("number", "0", "number_check");
    expect_refused("number, hostname", "2, 'a'", "number_check");
    expect_refused("prefix_len", "129", "prefix_len_check");
    expect_refused("excluded_prefix", "'2001:db8::'", "excluded_prefix_check");
    expect_refused("excluded_prefix_len", "64", "excluded_prefix_check");
    expect_refused("prefix_len, excluded_prefix, excluded_prefix_len", "56, '2001:db8::', 56",
                   "excluded_prefix_len_check");
    expect_refused("address_unique", "0", "address_unique_check");
    expect_refused("option_data", "'{}'", "option_data_check");
    expect_refused("user_context", "'[]'", "user_context_check");
    for (const char* type : {"client-id", "circuit-id", "DUID"}) {
        const std::string message = reserve("identifier_type", "'" + std::string(type) + "'");
        EXPECT_NE(message.find("reservation6_identifier_type_check"), std::string::npos) << message;
    }
    EXPECT_EQ(count(), "0");
}

TEST_P(Reservation6, TakesAddressesAsFrontendsWriteThem) {
    for (const char* right :
         {"2001:db8::1", "::1", "2001:db8::", "2001:db8:0:1:1:1:1:1", "1:2:3:4:5:6:7:8",
          "0:2:3:4:5:6:7:8", "1:2:3:4:5:6:7:0", "2001:db8::1:0:0:1", "::3:4:5:6:7:8", "1::8"}) {
        EXPECT_EQ(reserve_address(right), "") << right;
        EXPECT_EQ(Ip::from_text(right)->text(), right);
    }
    const std::string before = count();
    for (const char* wrong : {"192.0.2.1", "2001:db8", "2001:db8::1/64", "1:2:3:4:5:6:7:8:9", ":1",
                              "1:", "1:::8", "1::3::8", "2001:db8::10000", "printer", ""}) {
        EXPECT_NE(reserve_address(wrong), "") << wrong;
    }
    // An inet is a value; what is text elsewhere has one spelling.
    if (GetParam() != DatabaseType::Postgres) {
        for (const char* other : {"2001:DB8::2", "2001:0db8::2", "2001:db8:0:0:0:0:0:2",
                                  "2001:db8::2:1:1:1:1", "1:2:3:4:5:6:7::"}) {
            EXPECT_NE(reserve_address(other).find("reservation6_address_check"), std::string::npos)
                << other;
        }
    }
    EXPECT_EQ(count(), before);
}

TEST_P(Reservation6, RefusesAnAddressTwiceInASubnetUnlessItIsSaidToBeShared) {
    EXPECT_EQ(reserve_address("2001:db8::1"), "");
    EXPECT_NE(reserve_address("2001:db8::1"), "");
    EXPECT_EQ(reserve("identifier_type, address, address_unique", "'flex-id', '2001:db8::1', NULL"),
              "");
}

INSTANTIATE_TEST_SUITE_P(On, Reservation6,
                         testing::Values(DatabaseType::Sqlite, DatabaseType::Postgres,
                                         DatabaseType::MySql),
                         kind_of_database);

}  // namespace

}  // namespace leasehold
