// The contract of DnsStore, on every kind of database.

#include <algorithm>
#include <barrier>
#include <set>
#include <thread>

#include "store/dns/dns_store.h"
#include "store/open/sql_stores.h"
#include "tests/store/contract.h"
#include "tests/store/troubled_session.h"

namespace leasehold::test {
namespace {

using Records = std::vector<DnsRecord>;

constexpr Duration kTerm = seconds(600);
const DutyClaim kEast{"dns4", "east", 1}, kWest{"dns4", "west", 0x7fff'ffff'ffff'ffff};

/// Its bytes sort between those of 10.0.0.0 and 192.0.2.0.
Ip address6(unsigned n) { return Ip::from_text("2001:db8::").value().plus(n); }

DnsRecord record_at(const Ip& at, std::string name, DnsState forward = DnsState::Present) {
    return {.id = {at, 7}, .name = std::move(name), .forward = forward};
}

Records by_id(Records records) {
    std::ranges::sort(records, {}, &DnsRecord::id);
    return records;
}

class DnsContract : public Contract {
  protected:
    DnsStore& dns() { return *store_.all.dns; }

    template <class Value>
    static Value must(Result<Value> result) {
        EXPECT_TRUE(result) << result.error().message;
        return result ? std::move(*result) : Value();
    }
    void put(Records records) {
        ASSERT_TRUE(must(store_.all.duties->take_duty(kEast, kTerm)).held);
        ASSERT_TRUE(must(dns().write(kEast, {.put = std::move(records)})));
    }
    Records all(Family family, DnsRows which = DnsRows::All) {
        return must(dns().list(family, which, {}, 100'000));
    }
    Records named(const std::vector<std::string>& names) {
        return by_id(must(dns().records_named(names)));
    }
};

TEST_P(DnsContract, KeepsADutyForItsHolderUntilItIsReleased) {
    const DatabaseTime before = bed_->now();
    const DutyState first = must(store_.all.duties->take_duty(kEast, kTerm));
    EXPECT_TRUE(first.held);
    EXPECT_GE(first.now, before);
    EXPECT_FALSE(must(store_.all.duties->take_duty(kWest, kTerm)).held);
    EXPECT_TRUE(must(store_.all.duties->take_duty({"dns6", "west", 2}, kTerm)).held);
    EXPECT_EQ(must(store_.all.duties->take_duty(kEast, kTerm)).term, first.term);
    ASSERT_TRUE(store_.all.duties->release_duty(kWest));
    EXPECT_EQ(must(dns().backlog(Family::V4, "dns4")).keeper, "east");
    ASSERT_TRUE(store_.all.duties->release_duty(kEast));
    EXPECT_EQ(must(dns().backlog(Family::V4, "dns4")).keeper, "");
    const DutyState second = must(store_.all.duties->take_duty(kWest, kTerm));
    EXPECT_TRUE(second.held);
    EXPECT_GT(second.term, first.term);
    EXPECT_EQ(must(dns().backlog(Family::V4, "dns4")).keeper, "west");
}

TEST_P(DnsContract, FencesWritesOnlyOnceTheDutyHasPassed) {
    const DnsRecord first = record_at(address(1), "a"), second = record_at(address(2), "b");
    EXPECT_FALSE(must(dns().write(kEast, {.put = {first}})));
    ASSERT_TRUE(must(store_.all.duties->take_duty(kEast, Duration{})).held);
    EXPECT_TRUE(must(dns().write(kEast, {.put = {first}})));
    EXPECT_TRUE(must(dns().write(kEast, {})));
    ASSERT_TRUE(must(store_.all.duties->take_duty(kWest, kTerm)).held);
    EXPECT_FALSE(must(dns().write(kEast, {{second}, {first.id}, {}, {second}})));
    EXPECT_FALSE(must(dns().write(kEast, {})));
    EXPECT_EQ(all(Family::V4), Records{first});
    EXPECT_TRUE(must(dns().requests(Family::V4, 10)).empty());
}

TEST_P(DnsContract, GivesTheDutyToOneOfTwoThatRace) {
    const BedStore stores[] = {bed_->store(), bed_->store()};
    const DutyClaim claims[] = {kEast, kWest};
    for (int round = 0; round < 20; ++round) {
        std::barrier start(2);
        bool held[2] = {};
        const auto take = [&](std::size_t i) {
            start.arrive_and_wait();
            const auto state = stores[i].all.duties->take_duty(claims[i], kTerm);
            EXPECT_TRUE(state || state.error().kind == Error::Kind::Busy) << state.error().message;
            held[i] = state && state->held;
        };
        std::thread other(take, 1);
        take(0);
        other.join();
        ASSERT_NE(held[0], held[1]) << "round " << round;
        ASSERT_TRUE(store_.all.duties->release_duty(claims[held[0] ? 0 : 1]));
    }
}

TEST_P(DnsContract, StoresReplacesAndErasesEveryField) {
    DnsRecord record{{address6(1), 0x7fff'ffff'ffff'ffff},
                     "a.example",
                     Bytes(35, 0xfe),
                     {2, 0, 1},
                     0xffff'ffff,
                     ConflictMode::NoCheckWithoutDhcid,
                     DnsState::Stuck,
                     DnsState::Removing,
                     {1},
                     {2},
                     {3},
                     std::string(kDnsErrorMax, 'e'),
                     "rev.example"};
    const DnsRecord neighbour = record_at(address6(1), "b");
    put({record, neighbour});
    EXPECT_EQ(all(Family::V6), (Records{neighbour, record}));
    record = {.id = record.id, .name = "c", .reverse = DnsState::Sent};
    put({record});
    EXPECT_EQ(all(Family::V6), (Records{neighbour, record}));
    EXPECT_TRUE(all(Family::V6, DnsRows::Pending).empty());
    EXPECT_TRUE(must(dns().write(kEast, {.erase = {record.id, {address(9), 1}}})));
    EXPECT_EQ(all(Family::V6), Records{neighbour});
}

TEST_P(DnsContract, ComparesNamesAsBytes) {
    std::string longest;
    for (int i = 0; i < 255; ++i) longest += "\xf0\x9f\x98\x80";
    const std::vector<std::string> names = {
        "a", "A", "a ", "\xc3\xa4", "'?$1{%\\", "\xff", std::string("a\0", 2), longest};
    Records records;
    for (unsigned n = 0; n < names.size(); ++n) records.push_back(record_at(address(n), names[n]));
    put(records);
    for (const DnsRecord& record : records) EXPECT_EQ(named({record.name}), Records{record});
    EXPECT_EQ(named({"a", "a", "", "b"}), Records{records[0]});
}

TEST_P(DnsContract, TakesFullBatchesAndEmptyOnes) {
    Records records;
    DnsChanges gone;
    std::vector<Ip> addresses;
    std::vector<std::string> names;
    for (unsigned n = 0; n < kDnsKeysMax; ++n) {
        addresses.push_back(n < 500 ? address(n) : address6(n));
        names.push_back("host-" + std::to_string(n));
        records.push_back(record_at(addresses.back(), names.back()));
        gone.erase.push_back(records.back().id);
    }
    put(records);
    const Lease lease = taken(1, address(3));
    taken(2, address(2000));
    EXPECT_EQ(must(dns().leases_at(addresses)), std::vector{lease});
    EXPECT_EQ(by_id(must(dns().records_at(addresses))), records);
    EXPECT_EQ(named(names), records);
    EXPECT_TRUE(must(dns().leases_at({})).empty());
    EXPECT_TRUE(must(dns().records_at({})).empty());
    EXPECT_TRUE(named({}).empty());
    EXPECT_TRUE(dns().request({}));

    ASSERT_TRUE(dns().request(records));
    for (const Family family : {Family::V4, Family::V6}) {
        for (const DnsRequest& request : must(dns().requests(family, kDnsKeysMax))) {
            gone.requests_done.push_back(request.id);
        }
    }
    EXPECT_EQ(gone.requests_done.size(), kDnsKeysMax);
    EXPECT_TRUE(must(dns().write(kEast, gone)));
    EXPECT_TRUE(must(dns().records_at(addresses)).empty());
    EXPECT_TRUE(must(dns().requests(Family::V6, 1)).empty());
}

TEST_P(DnsContract, FindsTheNewestNamesakesOfEachFamilyAndState) {
    Records records, newest = {record_at(address(500), "printer", DnsState::Present),
                               record_at(address(501), "alone"),
                               record_at(address6(1), "printer", DnsState::Superseded)};
    records = newest;
    for (unsigned n = 0; n < 100; ++n) {
        DnsRecord& record =
            records.emplace_back(record_at(address(n), "printer", DnsState::Superseded));
        record.since = {1 + n * 37 % 100};
        if (record.since.us > 100 - std::int64_t{kNamesakesMax}) newest.push_back(record);
    }
    put(records);
    EXPECT_EQ(named({"printer", "alone"}), by_id(newest));
}

TEST_P(DnsContract, ListsOneFamilyInPagesAndCountsItsBacklog) {
    Records v4 = {record_at(address(1), "a"), record_at(address(1), "b", DnsState::Adding),
                  record_at(Ip::v4(0xc0000201), "c")};
    v4[1].id.key = 8;
    v4[1].planned_at = {50};
    v4[2].reverse = DnsState::Removing;
    v4[2].planned_at = {40};
    v4[0].error = "of a record that is not pending";
    v4[1].error = "no answer";
    const DnsRecord v6 = record_at(address6(1), "a");
    put({v4[2], v6, v4[0], v4[1]});
    EXPECT_EQ(must(dns().list(Family::V4, DnsRows::All, {}, 2)), (Records{v4[0], v4[1]}));
    EXPECT_EQ(must(dns().list(Family::V4, DnsRows::All, v4[0].id, 9)), (Records{v4[1], v4[2]}));
    EXPECT_EQ(all(Family::V4, DnsRows::Pending), (Records{v4[1], v4[2]}));
    EXPECT_EQ(must(dns().list(Family::V4, DnsRows::Pending, v4[1].id, 9)), Records{v4[2]});
    EXPECT_EQ(must(dns().list(Family::V6, DnsRows::All, v4[2].id, 9)), Records{v6});
    EXPECT_EQ(must(dns().list(Family::V4, DnsRows::All, v6.id, 9)), Records{});

    const DnsBacklog backlog = must(dns().backlog(Family::V4, "dns4"));
    EXPECT_EQ(backlog.records, 2U);
    EXPECT_EQ(backlog.oldest, DatabaseTime{40});
    EXPECT_EQ(backlog.error, "no answer");
    const DnsBacklog none = must(dns().backlog(Family::V6, "dns6"));
    EXPECT_EQ(none.records, 0U);
    EXPECT_FALSE(none.oldest);
    EXPECT_GE(none.now, backlog.now);
}

TEST_P(DnsContract, ReturnsRequestsInOrderAndNeverReusesTheirIds) {
    const Records asked = {{.id = {address(9)}, .name = ""},
                           {.id = {address(1), 5},
                            .name = "stray",
                            .dhcid = Bytes(35, 1),
                            .mode = ConflictMode::NoCheckWithDhcid,
                            .reverse = DnsState::Present},
                           {.id = {address(9)}, .name = ""}};
    ASSERT_TRUE(must(store_.all.duties->take_duty(kEast, kTerm)).held);
    std::set<std::uint64_t> ids;
    for (int round = 0; round < 2; ++round) {
        ASSERT_TRUE(dns().request(std::span(asked).first(2)));
        ASSERT_TRUE(must(dns().write(kEast, {.new_requests = {asked[2]}})));
        EXPECT_TRUE(must(dns().requests(Family::V6, 9)).empty());
        EXPECT_EQ(must(dns().requests(Family::V4, 2)).size(), 2U);
        Records found;
        DnsChanges done;
        for (const DnsRequest& request : must(dns().requests(Family::V4, 9))) {
            EXPECT_TRUE(ids.insert(request.id).second);
            done.requests_done.push_back(request.id);
            found.push_back(request.record);
        }
        EXPECT_EQ(found, asked);
        ASSERT_TRUE(must(dns().write(kEast, done)));
    }
}

INSTANTIATE_TEST_SUITE_P(, DnsContract,
                         ::testing::Values(BedKind::Memory, BedKind::Sqlite, BedKind::Postgres,
                                           BedKind::MariaDb, BedKind::MariaDbGalera),
                         bed_name);

/// The store runs over a session that is watched, and that fails on request.
class DnsSqlContract : public DnsContract {
  protected:
    void SetUp() override {
        DnsContract::SetUp();
        store_ = sql_stores(std::make_unique<TroubledSession>(bed_->session(), log_), Random(99),
                            patient_options());
    }
    void TearDown() override { store_.reset(); }

    SessionLog log_;
};

TEST_P(DnsSqlContract, OnlyReadsWhileAnotherHoldsTheDuty) {
    ASSERT_TRUE(must(bed_->store().all.duties->take_duty(kWest, kTerm)).held);
    EXPECT_FALSE(must(store_.all.duties->take_duty(kEast, kTerm)).held);
    EXPECT_TRUE(dns().leases_at({}) && dns().records_at({}) && dns().records_named({}) &&
                dns().request({}));
    EXPECT_EQ(log_.statements, std::vector<std::string>{"duty_read"});
}

TEST_P(DnsSqlContract, WritesOnceIfTheConnectionBreaksAtTheCommit) {
    ASSERT_TRUE(must(store_.all.duties->take_duty(kEast, kTerm)).held);
    Records written;
    for (const Trouble trouble : {Trouble::BeforeCommit, Trouble::AfterCommit}) {
        log_.trouble = trouble;
        log_.times = 1;
        written.push_back(record_at(address(written.empty() ? 1 : 2), "a"));
        EXPECT_TRUE(must(dns().write(kEast, {{written.back()}, {}, {}, {written.back()}})));
        EXPECT_EQ(log_.times, 0U);
        EXPECT_EQ(all(Family::V4), written);
        EXPECT_EQ(must(dns().requests(Family::V4, 9)).size(), written.size());
    }
}

// One database makes the takeover wait. Galera lets it pass, and aborts the write.
TEST_P(DnsSqlContract, NeverCommitsAWriteAfterATakeover) {
    ASSERT_TRUE(must(store_.all.duties->take_duty(kEast, Duration{})).held);
    const auto rival = bed_->store({.deadline = seconds(1)});
    std::optional<bool> taken_over;
    log_.before_commit = [&] {
        taken_over = rival.all.duties->take_duty(kWest, kTerm).value_or(DutyState()).held;
    };
    const bool written = must(dns().write(kEast, {.put = {record_at(address(1), "a")}}));
    ASSERT_TRUE(taken_over.has_value());
    EXPECT_NE(written, *taken_over);
    EXPECT_EQ(all(Family::V4).size(), written ? 1U : 0U);
}

TEST_P(DnsSqlContract, RepairsAnErrorThatIsNotText) {
    DnsRecord record = record_at(address(1), "a");
    record.error = std::string("cut\0\xc3", 5) + std::string(600, 'e');
    put({record});
    EXPECT_EQ(all(Family::V4).at(0).error, "cut??" + std::string(kDnsErrorMax - 5, 'e'));
}

TEST_P(DnsSqlContract, WritesNothingOfABatchThatIsRefused) {
    const DnsRecord first = record_at(address(1), "a");
    put({first});
    EXPECT_FALSE(dns().write(kEast, {{record_at(address(2), std::string(1021, 'a'))}, {first.id}}));
    EXPECT_EQ(all(Family::V4), Records{first});
}

INSTANTIATE_TEST_SUITE_P(, DnsSqlContract,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb,
                                           BedKind::MariaDbGalera),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
