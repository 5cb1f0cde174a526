// What only a Galera cluster does to stores at two of its nodes: apply later, refuse at COMMIT, cut
// a node off.

#include <barrier>
#include <thread>

#include "store/lease_table/lease_row.h"
#include "store/leases/claim_statements.h"
#include "store/open/session_factory.h"
#include "store/open/sql_stores.h"
#include "tests/store/contract.h"
#include "tests/store/troubled_session.h"
#include "tests/support/private_galera.h"
#include "tests/support/waiting.h"

namespace leasehold::test {
namespace {

using Kind = SessionError::Kind;

class MariaDbGalera : public ::testing::Test {
  protected:
    void SetUp() override {
        bed_ = make_bed(BedKind::MariaDbGalera);
        ASSERT_NE(bed_, nullptr);
        here_ = bed_->store();
        there_ = bed_->store();
    }
    std::unique_ptr<Session> session_at(std::size_t node) {
        auto opened = open_session(PrivateGalera::cluster().superuser(node, "bed"));
        EXPECT_TRUE(opened) << opened.error().message;
        return opened ? std::move(*opened) : nullptr;
    }
    std::unique_ptr<Bed> bed_;
    BedStore here_, there_;  ///< at the first node, at the second
};

/// Asks again and again until there is a row. False: it gave up.
bool comes_soon(Session& session, const std::string& question) {
    return eventually([&] {
        const auto answer = session.run_raw(question);
        return answer && !answer->rows.empty();
    });
}

/// The claim of one client for one address, in the transaction that the session has begun.
SessionResult<Answer> claim_at(Session& session, const Lease& lease) {
    const std::vector<ClaimRow> rows = {{&lease, 1}};
    return session.run(statements::kClaim, claim_arguments(rows, seconds(5)));
}

constexpr const char* kCount = "SELECT CAST(count(*) AS SIGNED) FROM lease";

TEST_F(MariaDbGalera, ANodeThatAppliesLateAnswersWithWhatTheOtherHasCommitted) {
    const auto pause = session_at(1), stale = session_at(1);
    ASSERT_TRUE(stale->run_raw("SET SESSION wsrep_sync_wait = 0"));
    ASSERT_TRUE(pause->run_raw("FLUSH TABLES WITH READ LOCK"));
    ASSERT_EQ(here_->commit(std::vector{claim(1, address(1))})->front().kind, kApplied);
    // Without the wait the test would see nothing, and so would a client.
    EXPECT_EQ(stale->run_raw(kCount)->rows.at(0).at(0), Cell(std::int64_t{0}));
    std::vector<Lease> mine;
    {
        const std::jthread reader([&] {
            const auto facts = there_->look_up(std::vector{question(1, {address(1)})});
            ASSERT_TRUE(facts) << facts.error().message;
            mine = facts->front().mine;
        });
        EXPECT_TRUE(comes_soon(
            *stale,
            "SELECT 1 FROM information_schema.processlist WHERE info LIKE '%lease_owner_key%' AND "
            "id <> CONNECTION_ID()"));
        ASSERT_TRUE(pause->run_raw("UNLOCK TABLES"));
    }
    ASSERT_EQ(mine.size(), 1U);
    EXPECT_EQ(mine.front().address, address(1));
}

TEST_F(MariaDbGalera, AClaimThatTheOtherNodeTookFirstIsRolledBackAtItsCommit) {
    const auto slow = session_at(0);
    ASSERT_TRUE(slow->begin());
    const auto claimed = claim_at(*slow, wish(1, address(1)));
    ASSERT_TRUE(claimed) << claimed.error().message;
    EXPECT_EQ(claimed->rows.size(), 1U) << "as it looks from inside";
    ASSERT_EQ(there_->commit(std::vector{claim(2, address(1))})->front().kind, kApplied);
    const auto done = slow->commit();
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().kind, Kind::Retry) << done.error().message;
    slow->rollback();
    // And by way of the store: the address is another client's.
    EXPECT_EQ(here_->commit(std::vector{claim(1, address(1))})->front().kind, kConflict);
    ASSERT_EQ(bed_->rows().size(), 1U);
    EXPECT_EQ(bed_->rows().front().owner, wish(2, address(1)).owner);
}

TEST_F(MariaDbGalera, NodesThatClaimTheSameAddressesForTheSameClientsComeToAnEnd) {
    const auto collisions = [] {
        int sum = 0;
        for (std::size_t node = 0; node < PrivateGalera::kNodes; ++node) {
            for (const char* name : {"wsrep_local_cert_failures", "wsrep_local_bf_aborts"}) {
                sum += std::stoi(PrivateGalera::cluster().status(node, name));
            }
        }
        return sum;
    };
    const int before = collisions();
    // Both nodes start each commit at the same moment, and go on until two commits have collided.
    constexpr unsigned kRounds = 50, kLegsMax = 100;
    std::barrier together(2);
    const auto write = [&](LeaseStore& store, unsigned shift) {
        for (unsigned round = 0; round < kRounds; ++round) {
            std::vector<Writes> batch;
            for (unsigned n = 0; n < 4; ++n) {
                Lease lease = wish((n + round * shift) % 4, address(n));
                lease.valid_lifetime = 0;
                batch.push_back(claim(lease));
            }
            together.arrive_and_wait();
            const auto outcomes = store.commit(batch);
            EXPECT_TRUE(outcomes) << outcomes.error().message;
        }
    };
    for (unsigned leg = 0; leg < kLegsMax && collisions() == before && !HasFailure(); ++leg) {
        const std::jthread one([&] { write(*here_, 1); });
        const std::jthread other([&] { write(*there_, 3); });
    }
    EXPECT_GT(collisions(), before) << "they never met";
    EXPECT_LE(bed_->rows().size(), 4U);
}

/// Client n wants this prefix.
Writes delegate(unsigned n, const char* what) {
    const Prefix prefix = Prefix::from_text(what).value();
    Lease lease = wish(n, prefix.address);
    lease.kind = LeaseKind::Pd;
    lease.prefix_length = prefix.length;
    lease.owner = owner_key(lease.kind, kSubnet, 0, client(n));
    return claim(lease);
}

// Neither node sees what the other has written, until it is committed.
TEST_F(MariaDbGalera, OfTwoNodesThatLeaseAPrefixAndAPartOfItOneSucceeds) {
    SessionLog log;
    const Stores slow_stores = sql_stores(std::make_unique<TroubledSession>(session_at(0), log),
                                          Random(7), patient_options());
    LeaseStore& slow = *slow_stores.leases;
    const auto race = [&](const Writes& first, const Writes& second) {
        std::vector<Outcome> outcomes;
        log.before_commit = [&] {
            outcomes = there_->commit(std::vector{second}).value_or(std::vector<Outcome>());
        };
        const auto own = slow.commit(std::vector{first});
        ASSERT_TRUE(own) << own.error().message;
        ASSERT_EQ(outcomes.size(), 1U);
        EXPECT_EQ(own->front().kind, kApplied) << own->front().message;
        EXPECT_EQ(outcomes.front().kind, kConflict);
    };
    race(delegate(1, "2001:db8::/48"), delegate(2, "2001:db8:0:100::/56"));
    race(delegate(3, "2001:db8:1:100::/56"), delegate(4, "2001:db8:1::/48"));
    EXPECT_EQ(bed_->rows(LeaseKind::Pd).size(), 2U);
    EXPECT_TRUE(bed_->sql("SELECT 1 FROM configured_pool").rows.empty()) << "all is withdrawn";
    // Nobody is told of a renewal.
    log.statements.clear();
    ASSERT_TRUE(slow.commit(std::vector{delegate(1, "2001:db8::/48")}));
    EXPECT_EQ(log.statements, (std::vector<std::string>{"begin", "claim", "commit"}));
}

TEST_F(MariaDbGalera, WhatAFrontendAnnouncedBeforeItDiedIsForgotten) {
    bed_->sql(
        "INSERT INTO configured_pool (frontend, kind, subnet_id, prefix, shared_network, pool_id, "
        "first_address, last_address, prefix_length, addresses, configured_at) "
        "SELECT x'000102', 7, 1, '', '', 0, a, a, 56, 1, UNIX_TIMESTAMP() * 1000000 "
        "FROM (SELECT INET6_ATON('2001:db8:0:100::') AS a) one");
    // Its client comes again, and another one.
    EXPECT_EQ(here_->commit(std::vector{delegate(2, "2001:db8::/48")})->front().kind, kConflict);
    EXPECT_EQ(there_->commit(std::vector{delegate(1, "2001:db8:0:100::/56")})->front().kind,
              kApplied);
    ASSERT_EQ(there_->commit(std::vector{change(let_go(bed_->rows(LeaseKind::Pd).front()))})
                  ->front()
                  .kind,
              kApplied);
    bed_->sql("UPDATE configured_pool SET configured_at = configured_at - 16000000");
    EXPECT_EQ(here_->commit(std::vector{delegate(2, "2001:db8::/48")})->front().kind, kApplied);
}

TEST_F(MariaDbGalera, ANodeThatIsCutOffIsNoDatabase) {
    const auto before = session_at(1), in_flight = session_at(1), control = session_at(1);
    ASSERT_TRUE(control->run_raw("SET SESSION wsrep_sync_wait = 0"));
    const auto primary = session_at(0);
    const auto set_timeouts = [&](const std::string& timeouts) {
        for (Session* node : {control.get(), primary.get()}) {
            const auto set =
                node->run_raw("SET GLOBAL wsrep_provider_options = '" + timeouts + "'");
            EXPECT_TRUE(set) << set.error().message;
        }
    };
    ASSERT_TRUE(in_flight->begin());
    ASSERT_TRUE(claim_at(*in_flight, wish(1, address(1))));
    ASSERT_TRUE(control->run_raw("SET GLOBAL wsrep_provider_options = 'gmcast.isolate=1'"));
    // The node does not know yet that it is alone, so the commit waits for the other one.
    SessionResult<void> done;
    {
        const std::jthread committer([&] { done = in_flight->commit(); });
        EXPECT_TRUE(comes_soon(
            *control, "SELECT 1 FROM information_schema.processlist WHERE info LIKE 'COMMIT%'"));
        set_timeouts(PrivateGalera::kShortTimeouts);
    }
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().kind, Kind::InDoubt) << done.error().message;
    EXPECT_TRUE(
        comes_soon(*control,
                   "SELECT 1 FROM information_schema.global_status WHERE "
                   "variable_name = 'wsrep_cluster_status' AND variable_value = 'non-Primary'"));
    const auto answer = before->run_raw("SELECT 1 FROM lease");
    ASSERT_FALSE(answer);
    EXPECT_EQ(answer.error().kind, Kind::InDoubt) << answer.error().message;
    const auto refused = open_session(PrivateGalera::cluster().superuser(1, "bed"));
    EXPECT_FALSE(refused) << "a node that takes no statements is no database";
    const Stores cut_off_stores =
        sql_stores(*make_session(PrivateGalera::cluster().superuser(1, "bed")), Random(7),
                   {.deadline = seconds(1)});
    LeaseStore& cut_off = *cut_off_stores.leases;
    EXPECT_FALSE(cut_off.commit(std::vector{claim(2, address(2))}));
    // The repeat of a commit in doubt goes to another node, too.
    EXPECT_EQ(here_->commit(std::vector{claim(1, address(1))})->front().kind, kApplied);
    set_timeouts(PrivateGalera::kLongTimeouts);
    ASSERT_TRUE(control->run_raw("SET GLOBAL wsrep_provider_options = 'gmcast.isolate=0'"));
    PrivateGalera::cluster().wait_for(1, "wsrep_local_state_comment", "Synced");
    EXPECT_TRUE(eventually([&] {
        const auto outcomes = cut_off.commit(std::vector{claim(2, address(2))});
        return outcomes && outcomes->front().kind == kApplied;
    }));
    EXPECT_EQ(bed_->rows().size(), 2U);
}

}  // namespace
}  // namespace leasehold::test
