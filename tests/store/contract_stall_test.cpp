// Promise P1 for IPv6 where a write stalls until after the end of a lease (sql_overlap.h). A store
// with a negative skew margin stands for a frontend that comes that much later.

#include <barrier>
#include <thread>

#include "store/lease_table/lease_row.h"
#include "store/leases/claim_statements.h"
#include "store/leases/lease_loader.h"
#include "store/open/sql_stores.h"
#include "tests/store/contract.h"
#include "tests/store/troubled_session.h"
#include "tests/support/private_postgres.h"

namespace leasehold::test {
namespace {

constexpr Duration kMuchLater = seconds(-2LL * kLifetime);
constexpr const char* kWhole = "2001:db8:0:100::/56";
constexpr const char* kPart = "2001:db8:0:110::/60";

Lease delegation(unsigned n, std::string_view text, std::uint32_t lifetime = kLifetime) {
    const Prefix what = Prefix::from_text(text).value();
    Lease lease = wish(n, what.address);
    lease.kind = what.length == 128 ? LeaseKind::Na : LeaseKind::Pd;
    lease.prefix_length = what.length;
    lease.owner = owner_key(lease.kind, kSubnet, 0, client(n));
    lease.client_id = client(n).value;
    lease.valid_lifetime = lifetime;
    return lease;
}

class Stall : public Contract {
  protected:
    /// On Galera it is at another node than `store_` and the first session.
    bool is_given_much_later(const Lease& lease, Duration deadline = seconds(60)) {
        const auto later = bed_->store({.skew_margin = kMuchLater, .deadline = deadline});
        const auto outcomes = later->commit(std::vector{claim(lease)});
        return outcomes && outcomes->front().kind == kApplied;
    }
};

/// SQLite has one writer at a time.
class ServerStall : public Stall {};
INSTANTIATE_TEST_SUITE_P(, ServerStall,
                         ::testing::Values(BedKind::Postgres, BedKind::MariaDb,
                                           BedKind::MariaDbGalera),
                         bed_name);

TEST_P(ServerStall, ARenewalThatWaitsForItsCommitAndANewLeaseInItsPrefixAreNotBothCommitted) {
    taken(delegation(1, kWhole));
    const Lease renewed = delegation(1, kWhole, 10 * kLifetime);
    const auto stalled = bed_->session();
    ASSERT_TRUE(stalled->begin());
    const ClaimRow row{&renewed, 77};
    ASSERT_EQ(
        stalled->run(statements::kClaim, claim_arguments({&row, 1}, kSkewMargin))->rows.size(), 1U);
    // MariaDB waits a second for the row at each try.
    const Duration deadline = seconds(GetParam() == BedKind::MariaDb ? 2 : 60);
    const bool is_given = is_given_much_later(delegation(2, kPart), deadline);
    EXPECT_NE(stalled->commit().has_value(), is_given);
}

TEST_P(Stall, ARenewalThatReachesItsRowLateIsRefusedOnceAPartOfItsPrefixIsLeased) {
    const Lease old = taken(delegation(1, kWhole));
    facts(question(9, {old.address}));
    ASSERT_TRUE(is_given_much_later(delegation(2, kPart)));
    EXPECT_EQ(kind_of(claim(delegation(1, kWhole))), kConflict);
    EXPECT_EQ(kind_of(change(decline(old, 600))), kConflict);
    EXPECT_EQ(row_at(old.address)->state, LeaseState::ExpiredReclaimed);
}

TEST_P(Stall, ALargerPrefixRevokesAllExpiredLeasesInIt) {
    std::vector<Writes> inside;
    for (unsigned n = 1; n <= 100; ++n) {
        inside.push_back(claim(delegation(n, "2001:db8:0:101::" + std::to_string(n) + "/128")));
    }
    commit({inside.begin(), inside.begin() + 50});
    commit({inside.begin() + 50, inside.end()});
    ASSERT_TRUE(is_given_much_later(delegation(200, kWhole)));
    EXPECT_EQ(kind_of(inside.front()), kConflict);
    EXPECT_EQ(kind_of(inside.back()), kConflict);
}

TEST_P(Stall, AnImportRevokesAnExpiredLeaseEvenBesideOneOfItsOwnClient) {
    taken(delegation(1, kPart));
    taken(delegation(2, "2001:db8:0:101::1/128", 10 * kLifetime));
    Lease imported = delegation(2, kWhole, 10 * kLifetime);
    imported.expires_at = bed_->now() + seconds(imported.valid_lifetime);
    const auto session = bed_->session();
    const auto outcomes = LeaseLoader(*session, Random(5), kMuchLater).load({&imported, 1});
    ASSERT_TRUE(outcomes) << outcomes.error().message;
    ASSERT_EQ(outcomes->front().kind, Loaded::Added);
    EXPECT_EQ(kind_of(claim(delegation(1, kPart))), kConflict);
}

TEST_P(Stall, TheHistoryHasARevokedLeaseAsExpired) {
    taken(delegation(1, kWhole));
    bed_->pass(seconds(2LL * kLifetime));
    store_ = bed_->store({.deadline = seconds(60), .recorded_as = "east"});
    taken(delegation(2, kPart));
    const auto expired = bed_->sql("SELECT prefix_length FROM lease_change WHERE event = 6");
    EXPECT_EQ(expired.rows, std::vector<Row>{{std::int64_t{56}}});
}

INSTANTIATE_TEST_SUITE_P(, Stall,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb,
                                           BedKind::MariaDbGalera),
                         bed_name);

class GaleraStall : public Stall {};

TEST_P(GaleraStall, ANewLeaseThatOutlastsItsAnnouncementGivesWay) {
    SessionLog log;
    store_ = sql_stores(std::make_unique<TroubledSession>(bed_->session(), log), Random(7),
                        patient_options());
    log.before_commit = [&] { EXPECT_TRUE(is_given_much_later(delegation(2, kPart))); };
    EXPECT_EQ(kind_of(claim(delegation(1, kWhole))), kConflict);
    EXPECT_EQ(bed_->rows(LeaseKind::Pd).size(), 1U);
}

INSTANTIATE_TEST_SUITE_P(, GaleraStall, ::testing::Values(BedKind::MariaDbGalera), bed_name);

class ServerLog : public Contract {};

TEST_P(ServerLog, HasNoErrorAfterClaimsAndRenewalsThatAreLost) {
    const Lease whole = taken(delegation(1, kWhole));
    const Lease single = taken(delegation(1, "2001:db8::1/128"));
    const std::size_t before = PrivatePostgres::server().log().size();
    EXPECT_EQ(kind_of(claim(delegation(2, kPart))), kConflict);
    const auto beside = commit({claim(delegation(2, kWhole)), claim(delegation(3, "3fff::/56"))});
    EXPECT_EQ(beside[0].kind, kConflict);
    EXPECT_EQ(beside[1].kind, kApplied);
    const Lease unclaimed = delegation(2, "2001:db8::2/128");
    EXPECT_EQ(kind_of({{}, {{unclaimed}, {delegation(2, kWhole)}}}), kConflict);
    EXPECT_EQ(row_at(unclaimed.address), std::nullopt);

    facts(question(9, {whole.address, single.address}));
    const auto other = bed_->store();
    ASSERT_TRUE(other->commit(std::vector{change(let_go(whole))}));
    ASSERT_TRUE(other->commit(std::vector{claim(delegation(4, kWhole))}));
    EXPECT_EQ(kind_of({{}, {{delegation(1, "2001:db8::1/128")}, {delegation(1, kWhole)}}}),
              kConflict);
    EXPECT_EQ(row_at(single.address), single) << "half a renewal is undone";

    const std::string log = PrivatePostgres::server().log().substr(before);
    EXPECT_EQ(log.find("ERROR"), log.npos) << log;
    EXPECT_EQ(log.find("WARNING"), log.npos) << log;
}

TEST_P(ServerLog, HasNoDuplicateKeyWhereTwoFrontendsGiveOneClientALeaseAtOnce) {
    constexpr unsigned kClients = 30;
    const std::size_t before = PrivatePostgres::server().log().size();
    std::barrier together(2);
    const auto serve = [&](unsigned frontend, const BedStore& store) {
        for (unsigned n = 1; n <= kClients; ++n) {
            const unsigned place = 100 * frontend + n;
            const Claim offer{wish(n, address(place)), /*offers=*/true};
            const Claim rapid{delegation(n, "2001:db8::" + std::to_string(place) + "/128")};
            for (const Claim& one : {offer, rapid}) {
                together.arrive_and_wait();
                EXPECT_TRUE(store->commit(std::vector<Writes>{{{}, {one}}}));
            }
        }
    };
    {
        const std::jthread east(serve, 1U, bed_->store()), west(serve, 2U, bed_->store());
    }
    EXPECT_EQ(bed_->rows().size() + bed_->rows(LeaseKind::Na).size(), 2 * kClients);
    const std::string log = PrivatePostgres::server().log().substr(before);
    EXPECT_EQ(log.find("duplicate key"), log.npos) << log;
}

INSTANTIATE_TEST_SUITE_P(, ServerLog, ::testing::Values(BedKind::Postgres), bed_name);

}  // namespace
}  // namespace leasehold::test
