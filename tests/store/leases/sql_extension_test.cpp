// An extension (Claim::extends_from_age) moves the end of its owner's live lease, and nothing else.

#include "store/lease_table/records.h"
#include "store/open/sql_stores.h"
#include "tests/store/contract.h"
#include "tests/store/troubled_session.h"

namespace leasehold::test {
namespace {

Writes extension_of(const Lease& lease, std::uint32_t from_age = 0) {
    Writes writes = claim(lease);
    writes.claims.front().extends_from_age = from_age;
    return writes;
}

Lease prefix_wish(std::uint8_t length) {
    Lease lease = wish(1, Ip::from_text("2001:db8::").value());
    lease.kind = LeaseKind::Pd;
    lease.prefix_length = length;
    lease.owner = owner_key(lease.kind, kSubnet, 0, client(1));
    return lease;
}

TEST_P(Contract, AnExtensionChangesOnlyTheEndAndReturnsTheStoredRow) {
    for (const Lease& guess : {wish(1, address(1)), prefix_wish(56)}) {
        Lease stored = guess;
        stored.hostname = "printer";
        stored.remote_id = {7};
        stored.user_context = R"({"room":4})";
        taken(stored);
        bed_->pass(seconds(kLifetime / 2));
        Lease expected = row_at(guess.address).value();

        const Outcome outcome = commit(extension_of(guess, kLifetime / 4));
        ASSERT_EQ(outcome.kind, kApplied);
        const Lease row = row_at(guess.address).value();
        EXPECT_EQ(outcome.claimed, std::vector{row});
        EXPECT_GE(row.expires_at, expected.expires_at + seconds(kLifetime / 2));
        EXPECT_NE(row.write_id, expected.write_id);
        expected.expires_at = row.expires_at;
        expected.write_id = row.write_id;
        EXPECT_EQ(row, expected);
    }
}

TEST_P(Contract, AnExtensionTouchesNoLeaseThatDiffersFromItsGuess) {
    taken(1, address(1));
    bed_->pass(seconds(kLifetime / 2 + 10));
    for (unsigned n = 2; n <= 6; ++n) taken(n, address(n));
    taken(prefix_wish(56));
    commit(change(release(row_at(address(2)).value())));
    commit(change(decline(row_at(address(3)).value(), kLifetime)));
    bed_->pass(seconds(kLifetime / 2));
    Lease longer = wish(5, address(5));
    ++longer.valid_lifetime;
    const std::vector<Lease> before = bed_->rows();

    const std::vector<Outcome> outcomes = commit({
        extension_of(wish(1, address(1))),                   // expired
        extension_of(wish(2, address(2))),                   // released
        extension_of(wish(3, address(3))),                   // declined
        extension_of(wish(9, address(4))),                   // another client's
        extension_of(wish(4, address(9))),                   // at another address
        extension_of(longer),                                // with another lifetime
        extension_of(wish(6, address(6)), kLifetime - 100),  // too young
        extension_of(prefix_wish(60)),                       // of another length
    });
    for (std::size_t i = 0; i < outcomes.size(); ++i) EXPECT_EQ(outcomes[i].kind, kConflict) << i;
    EXPECT_EQ(bed_->rows(), before);
}

TEST_P(Contract, AnExtensionThatFailsDoesNotFailItsBatch) {
    std::vector<Writes> batch;
    for (unsigned n = 0; n < 37; ++n) {
        if (n != 5) taken(n, address(100 - n));
        batch.push_back(extension_of(wish(n, address(100 - n))));
    }
    const std::vector<Outcome> outcomes = commit(batch);
    for (unsigned n = 0; n < 37; ++n) {
        ASSERT_EQ(outcomes[n].kind, n == 5 ? kConflict : kApplied) << n;
        if (n == 5) continue;
        EXPECT_EQ(outcomes[n].claimed.at(0), row_at(address(100 - n)));
    }
}

TEST_P(SqlContract, AnExtensionWhoseAnswerIsLostIsRepeatedAlthoughItsLeaseIsYoungThen) {
    taken(1, address(1));
    bed_->pass(seconds(kLifetime / 2));
    SessionLog log;
    log.trouble = Trouble::AfterCommit;
    log.times = 1;
    store_ = sql_stores(std::make_unique<TroubledSession>(bed_->session(), log), Random(7),
                        patient_options());
    EXPECT_EQ(kind_of(extension_of(wish(1, address(1)), kLifetime / 4)), kApplied);
    EXPECT_EQ(log.count("extend"), 2U);
    EXPECT_EQ(log.count("look_up"), 0U);
    store_.reset();
}

TEST_P(SqlContract, AnIpv6LeaseThatIsAboutToEndIsNotExtended) {
    taken(prefix_wish(56));
    bed_->pass(seconds(kLifetime - 20));
    EXPECT_EQ(kind_of(extension_of(prefix_wish(56))), kConflict);
}

TEST_P(Contract, ExtensionsShareABatchWithOtherWrites) {
    const Lease renewed = taken(1, address(1)), released = taken(2, address(2));
    const Lease prefix = taken(prefix_wish(56));
    bed_->pass(seconds(kLifetime / 2));
    const auto outcomes =
        commit({extension_of(wish(1, address(1))), change(release(released)), claim(3, address(3)),
                extension_of(wish(4, address(4))), extension_of(prefix_wish(56))});
    std::vector<Outcome::Kind> kinds;
    std::ranges::transform(outcomes, std::back_inserter(kinds), &Outcome::kind);
    ASSERT_EQ(kinds, (std::vector{kApplied, kApplied, kApplied, kConflict, kApplied}));
    EXPECT_EQ(outcomes[0].claimed.at(0), row_at(address(1)));
    EXPECT_GT(outcomes[0].claimed.at(0).expires_at, renewed.expires_at);
    EXPECT_EQ(outcomes[1].changed.at(0).state, LeaseState::Released);
    EXPECT_EQ(outcomes[2].claimed.at(0), row_at(address(3)));
    EXPECT_GT(outcomes[4].claimed.at(0).expires_at, prefix.expires_at);
    EXPECT_EQ(bed_->rows().size(), 3U);
}

TEST_P(SqlContract, TheHistoryRecordsAnExtensionOnlyIfItWasWritten) {
    taken(1, address(1));
    const Lease released = taken(2, address(2));
    bed_->pass(seconds(kLifetime / 2));
    store_ = bed_->store({.recorded_as = "one"});
    const auto count = [&](HistoryEvent event) {
        const std::string number = std::to_string(static_cast<int>(event));
        return bed_->sql("SELECT 1 FROM lease_change WHERE event = " + number).rows.size();
    };
    EXPECT_EQ(kind_of(extension_of(wish(1, address(1)))), kApplied);
    commit({extension_of(wish(1, address(1))), change(release(released)), claim(3, address(3)),
            extension_of(wish(4, address(4)))});
    EXPECT_EQ(kind_of(extension_of(wish(1, address(1)), kLifetime / 4)), kConflict);
    EXPECT_EQ(count(HistoryEvent::Renewed), 2U);
    EXPECT_EQ(count(HistoryEvent::Released), 1U);
    EXPECT_EQ(count(HistoryEvent::Assigned), 1U);
}

}  // namespace
}  // namespace leasehold::test
