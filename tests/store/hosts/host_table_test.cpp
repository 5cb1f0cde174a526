// Reservations as commands find and change them, on SQLite, PostgreSQL and MariaDB.
#include "store/hosts/host_table.h"

#include "tests/store/contract.h"
#include "tests/store/troubled_session.h"

namespace leasehold::test {
namespace {

using Hosts = std::vector<HostRows>;

HostIdentifier mac(std::uint8_t n) { return {IdentifierType::HwAddress, {2, 0, 0, 0, 0, n}}; }

std::string text_of(std::uint8_t n) { return to_hex(mac(n).value, ':'); }

Cell cell(const std::string& text) { return text.empty() ? Cell() : Cell(text); }

HostRows host4(std::uint8_t n, std::int64_t subnet, const std::string& address,
               const std::string& name = "") {
    return {{subnet, "hw-address", text_of(n), cell(address), cell(name), {}, {}, {}, {}, {}, {}}};
}

/// An address and a prefix.
HostRows host6(std::uint8_t n) {
    const std::string number = std::to_string(n);
    const auto row = [&](std::int64_t index, const std::string& address, std::int64_t length) {
        return Row{std::int64_t{1},
                   "hw-address",
                   text_of(n),
                   index,
                   address,
                   length,
                   {},
                   {},
                   {},
                   {},
                   {},
                   {}};
    };
    return {row(1, "2001:db8::" + number, 128), row(2, "2001:db8:" + number + "::", 48)};
}

class HostTableContract : public ::testing::TestWithParam<BedKind> {
  protected:
    Hosts found(const HostSearch& search, Family family = Family::V4) {
        auto hosts = table_.find(family, search);
        EXPECT_TRUE(hosts) << hosts.error().message;
        return hosts.value_or(Hosts());
    }

    std::unique_ptr<Bed> bed_ = make_bed(GetParam());
    HostTable table_{bed_->session()};
};

TEST_P(HostTableContract, ExchangesNothingThatHasChangedSinceItWasRead) {
    for (const Family family : {Family::V4, Family::V6}) {
        const bool v4 = family == Family::V4;
        const HostRows old = v4 ? host4(1, 1, "10.0.0.1") : host6(1);
        const HostRows edited = v4 ? host4(1, 1, "10.0.0.1", "desk") : HostRows{old.front()};
        const HostRows wanted = v4 ? host4(2, 1, "10.0.0.1") : host6(2);
        ASSERT_TRUE(table_.add(family, edited, false));
        EXPECT_FALSE(table_.exchange(family, Hosts{old}, wanted, false).value());
        EXPECT_EQ(found({}, family), Hosts{edited});
        EXPECT_TRUE(table_.exchange(family, Hosts{edited}, wanted, false).value());
        EXPECT_EQ(found({}, family), Hosts{wanted});
    }
}

TEST_P(HostTableContract, FindsByEachCondition) {
    const HostRows one = host4(1, 1, "10.0.0.1", "Printer"), two = host4(2, 1, ""),
                   elsewhere = host4(1, 2, "10.0.0.1");
    for (const HostRows& rows : {one, two, elsewhere}) {
        ASSERT_TRUE(table_.add(Family::V4, rows, false));
    }
    EXPECT_EQ(found({}), (Hosts{one, elsewhere, two}));
    EXPECT_EQ(found({1}), (Hosts{one, two}));
    EXPECT_EQ(found({.identifier = mac(1)}), (Hosts{one, elsewhere}));
    EXPECT_EQ(found({2, mac(1)}), Hosts{elsewhere});
    EXPECT_EQ(found({.address = address(1)}), (Hosts{one, elsewhere}));
    EXPECT_EQ(found({.hostname = "printer"}), Hosts{one});
    EXPECT_EQ(table_.page(Family::V4, {.limit = 1}, 1).value().hosts, Hosts{elsewhere});
    EXPECT_EQ(found({3}), Hosts());
}

TEST_P(HostTableContract, CountsClientsOfIpv6AndNotTheirRows) {
    ASSERT_TRUE(table_.add(Family::V6, host6(1), false));
    ASSERT_TRUE(table_.add(Family::V6, host6(2), false));
    EXPECT_EQ(found({.limit = 1}, Family::V6), Hosts{host6(1)});
    EXPECT_EQ(table_.page(Family::V6, {.limit = 1}, 1).value().hosts, Hosts{host6(2)});
    const auto prefix = Ip::from_text("2001:db8:2::");
    EXPECT_EQ(found({.address = *prefix}, Family::V6), Hosts{host6(2)});
    EXPECT_TRUE(table_.remove(Family::V6, host6(2)).value());
    EXPECT_EQ(found({}, Family::V6), Hosts{host6(1)});
}

TEST_P(HostTableContract, PagesSkipNobodyWhenEarlierOnesAreDeleted) {
    const std::pair<Family, Hosts> tables[] = {
        {Family::V4, {host4(1, 1, ""), host4(1, 2, ""), host4(2, 1, "")}},
        {Family::V6, {host6(1), host6(2), host6(3)}}};
    for (const auto& [family, hosts] : tables) {
        for (const HostRows& rows : hosts) ASSERT_TRUE(table_.add(family, rows, false));
        HostPage page;
        for (const HostRows& rows : hosts) {
            page = table_.page(family, {.limit = 1}, page.next).value();
            EXPECT_EQ(page.hosts, Hosts{rows});
            ASSERT_TRUE(table_.remove(family, rows));
        }
    }
}

TEST_P(HostTableContract, AnotherFrontendGoesOnWithTheNextPage) {
    for (std::uint8_t n = 1; n <= 3; ++n) ASSERT_TRUE(table_.add(Family::V6, host6(n), false));
    const auto second = table_.page(Family::V6, {.limit = 1}, 0).value().next;
    const auto third = table_.page(Family::V6, {.limit = 1}, second).value().next;
    EXPECT_EQ(HostTable(bed_->session()).page(Family::V6, {}, third).value().hosts,
              Hosts{host6(3)});
}

TEST_P(HostTableContract, ReplacesAllOrNothing) {
    ASSERT_TRUE(table_.add(Family::V4, host4(1, 1, "10.0.0.1"), false));
    ASSERT_TRUE(table_.add(Family::V4, host4(2, 1, "10.0.0.2"), false));
    EXPECT_TRUE(table_.replace(Family::V4, host4(1, 1, "10.0.0.3"), false).value());
    EXPECT_FALSE(table_.replace(Family::V4, host4(3, 1, "10.0.0.4"), false).value());
    EXPECT_FALSE(table_.replace(Family::V4, host4(1, 1, "10.0.0.2"), false)) << "it is another's";
    EXPECT_EQ(found({}), (Hosts{host4(1, 1, "10.0.0.3"), host4(2, 1, "10.0.0.2")}));
    EXPECT_FALSE(table_.add(Family::V4, host4(4, 1, "10.0.0.2"), false));
    EXPECT_FALSE(table_.remove(Family::V4, host4(3, 1, "")).value());
}

TEST_P(HostTableContract, DoesNotRepeatAReplacementThatIsInDoubt) {
    ASSERT_TRUE(table_.add(Family::V4, host4(1, 1, "10.0.0.1"), false));
    SessionLog log;
    log.trouble = Trouble::AfterCommit;
    log.times = 1;
    HostTable troubled(std::make_unique<TroubledSession>(bed_->session(), log));
    EXPECT_FALSE(troubled.replace(Family::V4, host4(1, 1, "10.0.0.2"), false));
    EXPECT_EQ(log.count("begin"), 1U);
}

INSTANTIATE_TEST_SUITE_P(Every, HostTableContract,
                         testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

/// SQLite has one writer at a time.
class ServerHostTable : public HostTableContract {};
INSTANTIATE_TEST_SUITE_P(Every, ServerHostTable,
                         testing::Values(BedKind::Postgres, BedKind::MariaDb), bed_name);

TEST_P(ServerHostTable, KeepsAPrefixThatIsInsertedBetweenTheLockAndTheDelete) {
    const HostRows both = host6(1), address = {both.front()}, prefix = {both.back()};
    ASSERT_TRUE(table_.add(Family::V6, address, false));
    SessionLog log;
    log.before_statement = [&](std::string_view name) {
        if (name != "hosts_forget6") return;
        EXPECT_TRUE(table_.add(Family::V6, prefix, false));
    };
    HostTable watched(std::make_unique<TroubledSession>(bed_->session(), log));
    EXPECT_FALSE(watched.exchange(Family::V6, Hosts{address}, host6(2), false).value());
    EXPECT_EQ(found({}, Family::V6), Hosts{both});
}

}  // namespace
}  // namespace leasehold::test
