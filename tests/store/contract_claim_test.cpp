#include "codec/context/shortened_lifetime.h"
#include "domain/ending_changes.h"
#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

const Ip kAddress = address(10);
const Ip kOther = address(11);

TEST_P(Contract, AFreeAddressIsTakenForItsLifetime) {
    const DatabaseTime before = bed_->now();
    const Lease row = taken(1, kAddress);
    const DatabaseTime after = bed_->now();
    EXPECT_GE(row.expires_at, before + seconds(kLifetime));
    EXPECT_LE(row.expires_at, after + seconds(kLifetime));
    EXPECT_NE(row.write_id, 0U);
    EXPECT_EQ(row_at(kAddress), row) << "what is reported is what the database has";
}

TEST_P(Contract, EveryColumnComesBackAsItWasWritten) {
    Lease lease = wish(1, kAddress);
    lease.pool_id = 7;
    lease.subnet_id = 4'294'967'295;
    lease.iaid = 4'000'000'000;
    lease.owner = Bytes(266, 0xff);
    lease.hwaddr = Bytes(20, 0x00);
    lease.client_id = Bytes(255, 0x27);
    lease.preferred_lifetime = 1800;
    lease.hostname = "h\"ost'\\{,}\xc3\xa4.example";
    lease.fqdn_forward = true;
    lease.relay_id = {0x00, 0x5c, 0x22};
    lease.remote_id = Bytes(255, 0x5c);
    lease.user_context = R"({"a": [1, "\\x00"], "b": null})";
    const Lease row = taken(lease);
    lease.expires_at = row.expires_at;
    lease.changed_at = row.changed_at;
    lease.write_id = row.write_id;
    EXPECT_EQ(row, lease);
    EXPECT_EQ(row_at(kAddress), lease);
}

TEST_P(Contract, OnesOwnAddressIsRenewed) {
    const Lease first = taken(1, kAddress);
    const Lease second = taken(1, kAddress);
    EXPECT_GE(second.expires_at, first.expires_at);
    EXPECT_NE(second.write_id, first.write_id);
    EXPECT_EQ(second.changed_at, first.changed_at) << "neither owner nor state changed";
    EXPECT_EQ(bed_->rows().size(), 1U);
}

TEST_P(Contract, ALiveLeaseOfAnotherIsNotTaken) {
    const Lease row = taken(1, kAddress);
    EXPECT_EQ(kind_of(claim(2, kAddress)), kConflict);
    EXPECT_EQ(row_at(kAddress), row);
}

TEST_P(Contract, AnExpiredLeaseOfAnotherIsTakenOnlyAfterTheSkewMargin) {
    use_wide_margin();
    taken(1, kAddress);
    bed_->pass(seconds(kLifetime) + kWideMargin - seconds(60));
    EXPECT_EQ(kind_of(claim(2, kAddress)), kConflict);
    bed_->pass(seconds(61));
    const Lease row = taken(2, kAddress);
    EXPECT_EQ(row.owner, wish(2, kAddress).owner);
    EXPECT_TRUE(facts(question(1)).mine.empty()) << "the former owner owns nothing now";
}

TEST_P(Contract, OnesOwnExpiredLeaseIsTakenAtOnce) {
    taken(1, kAddress);
    bed_->pass(seconds(kLifetime + 1));
    EXPECT_EQ(kind_of(claim(1, kAddress)), kApplied);
}

/// Nobody is to have the address for its lifetime.
Lease quarantine(const Ip& at) {
    Lease lease = wish(1, at);
    lease.owner.clear();
    lease.hwaddr.clear();
    lease.client_id.clear();
    lease.hostname.clear();
    lease.state = LeaseState::Declined;
    return lease;
}

TEST_P(Contract, AFreeAddressIsTakenOutOfUse) {
    const Lease row = taken(quarantine(kAddress));
    EXPECT_EQ(row_at(kAddress), row);
    EXPECT_TRUE(row.owner.empty());
    EXPECT_EQ(kind_of(claim(1, kAddress)), kConflict);
    bed_->pass(seconds(kLifetime) + kSkewMargin + seconds(1));
    EXPECT_EQ(kind_of(claim(1, kAddress)), kApplied);
}

TEST_P(Contract, ManyAddressesAreTakenOutOfUseAtOnceAndNoLiveLeaseIs) {
    const Lease live = taken(1, kAddress);
    const auto claiming = [](const Ip& at) { return Writes{{}, {{quarantine(at)}}}; };
    const auto outcomes =
        store_->commit(std::vector{claiming(kAddress), claiming(kOther), claiming(address(12))});
    ASSERT_TRUE(outcomes) << outcomes.error().message;
    EXPECT_EQ((*outcomes)[0].kind, kConflict);
    EXPECT_EQ((*outcomes)[1].kind, kApplied);
    EXPECT_EQ((*outcomes)[2].kind, kApplied);
    EXPECT_EQ(row_at(kAddress), live);
    EXPECT_EQ(row_at(kOther)->state, LeaseState::Declined);
}

TEST_P(Contract, AReleasedLeaseIsAnybodysAtOnce) {
    commit(change(release(taken(1, kAddress))));
    EXPECT_EQ(kind_of(claim(1, kAddress)), kApplied);
    commit(change(release(*row_at(kAddress))));
    EXPECT_EQ(kind_of(claim(2, kAddress)), kApplied);
}

/// Two frontends with different lifetimes may answer one message, and the client takes either
/// reply.
TEST_P(Contract, ALeaseIsShortenedOnlyByAClaimThatHasSeenIt) {
    const Lease row = taken(1, kAddress);
    Lease shorter = wish(1, kAddress);
    shorter.valid_lifetime = 60;
    EXPECT_EQ(kind_of(claim(shorter)), kConflict);
    EXPECT_EQ(row_at(kAddress), row);
    shorter.write_id = row.write_id;
    EXPECT_EQ(kind_of(claim(shorter)), kApplied);
}

TEST_P(Contract, TheRowOfADeletedLeaseStaysUntilThatWouldHaveEnded) {
    commit(deletion_of(taken(1, kAddress)));
    bed_->pass(seconds(kLifetime - 60));
    EXPECT_EQ(reclaim(0), 0U);
    EXPECT_GT(end_of_deleted(row_at(kAddress).value()), facts(question(1)).now);
    bed_->pass(seconds(120));
    EXPECT_EQ(reclaim(0), 1U);
    EXPECT_EQ(row_at(kAddress), std::nullopt);
}

TEST_P(Contract, TheRowOfAShortenedLeaseStaysUntilItsPromisedEnd) {
    const DatabaseTime now = facts(question(1)).now;
    const auto shorten = [&](const Ip& address, DatabaseTime promised) {
        Lease lease = wish(address == kAddress ? 1 : 2, address);
        lease.user_context = with_promised_end("", promised.us / seconds(1).us);
        EXPECT_EQ(kind_of(claim(lease)), kApplied);
    };
    const Ip overdue = kAddress.plus(1);
    shorten(kAddress, now + seconds(std::int64_t{10} * kLifetime));
    shorten(overdue, now);
    bed_->pass(seconds(std::int64_t{2} * kLifetime));
    EXPECT_EQ(reclaim(0), 2U) << "both are marked as expired";
    bed_->pass(seconds(kLifetime));
    EXPECT_EQ(reclaim(0), 1U);
    EXPECT_NE(row_at(kAddress), std::nullopt);
    EXPECT_EQ(row_at(overdue), std::nullopt);
}

/// The database's clock ran ahead for a while.
TEST_P(Contract, ALeaseThatWasFoundExpiredTooEarlyIsStillItsClients) {
    const Duration ahead = seconds(2 * kLifetime);
    taken(1, kAddress);
    bed_->pass(ahead);
    ASSERT_TRUE(store_->reclaim({}, 10, 3600));
    ASSERT_EQ(row_at(kAddress)->state, LeaseState::ExpiredReclaimed);
    bed_->pass(Duration{} - ahead + seconds(60));
    EXPECT_EQ(kind_of(claim(2, kAddress)), kConflict);
    EXPECT_EQ(kind_of(claim(1, kAddress)), kApplied);
}

TEST_P(Contract, ALeaseOfAClockThatRanAheadIsAnybodysOnceItWasFoundExpired) {
    const Duration ahead = seconds(2 * kLifetime);
    taken(1, kAddress);
    bed_->pass(ahead);
    ASSERT_TRUE(store_->reclaim({}, 10, 3600));
    bed_->pass(Duration{} - ahead - seconds(60));
    EXPECT_EQ(kind_of(claim(2, kAddress)), kApplied);
}

TEST_P(Contract, AnOfferTakesWhatIsFreeAndNoLeaseThatHasNotEnded) {
    const auto offer = [](unsigned n, const Ip& at) {
        Writes writes = claim(n, at);
        writes.claims.front().offers = true;
        writes.claims.front().lease.valid_lifetime = 10;
        return writes;
    };
    const auto outcomes =
        commit({claim(1, address(1)), offer(2, address(2)), claim(3, address(3))});
    for (const Outcome& outcome : outcomes) EXPECT_EQ(outcome.kind, kApplied);
    EXPECT_EQ(kind_of(offer(1, address(1))), kConflict) << "it would be shortened";
    EXPECT_EQ(kind_of(offer(1, address(4))), kConflict) << "it would be a second one";
    EXPECT_EQ(kind_of(offer(4, address(2))), kConflict) << "it is offered to another";
    EXPECT_EQ(kind_of(claim(2, address(2))), kApplied) << "which is why it was offered";
    EXPECT_EQ(row_at(address(1))->valid_lifetime, kLifetime);
    commit(change(release(*row_at(address(1)))));
    EXPECT_EQ(kind_of(offer(1, address(1))), kApplied);
    EXPECT_EQ(row_at(address(1))->valid_lifetime, 10U);
}

TEST_P(Contract, ALeaseReleasedForLaterIsAnothersAfterTheMargin) {
    use_wide_margin();
    Change later = let_go(taken(1, kAddress));
    later.hold_seconds = 600;
    commit(change(later));
    bed_->pass(seconds(600) + kWideMargin - seconds(60));
    EXPECT_EQ(kind_of(claim(2, kAddress)), kConflict);
    bed_->pass(seconds(61));
    EXPECT_EQ(kind_of(claim(2, kAddress)), kApplied);
}

TEST_P(Contract, ADeclinedAddressIsNobodysUntilItsQuarantineHasPassed) {
    use_wide_margin();
    commit(change(decline(taken(1, kAddress), 600)));
    EXPECT_EQ(kind_of(claim(1, kAddress)), kConflict) << "not even its former owner's";
    bed_->pass(seconds(600) + kWideMargin - seconds(60));
    EXPECT_EQ(kind_of(claim(2, kAddress)), kConflict);
    bed_->pass(seconds(61));
    EXPECT_EQ(kind_of(claim(2, kAddress)), kApplied);
}

TEST_P(Contract, AClientHoldsOneAddressInASubnet) {
    const Lease first = taken(1, kAddress);
    EXPECT_EQ(kind_of(claim(1, kOther)), kConflict) << "it has to let the first one go";
    EXPECT_EQ(row_at(kAddress), first);
    EXPECT_EQ(row_at(kOther), std::nullopt);
}

TEST_P(Contract, AClientHoldsOneAddressInEachOfTwoSubnets) {
    taken(1, kAddress);
    Lease elsewhere = wish(1, kOther);
    elsewhere.subnet_id = 2;
    elsewhere.owner = owner_key(LeaseKind::V4, 2, 0, client(1));
    taken(elsewhere);
    Question both = question(1);
    both.subnet_ids = {1, 2};
    EXPECT_EQ(facts(both).mine.size(), 2U);
}

TEST_P(Contract, AnExpiredRowOfItsOwnStillBindsAClient) {
    taken(1, kAddress);
    bed_->pass(seconds(2 * kLifetime));
    EXPECT_EQ(kind_of(claim(1, kOther)), kConflict);
    EXPECT_EQ(kind_of(move(*row_at(kAddress), kOther)), kApplied);
}

TEST_P(Contract, AnInfiniteLeaseNeverExpires) {
    Lease lease = wish(1, kAddress);
    lease.valid_lifetime = kInfiniteLifetime;
    EXPECT_EQ(taken(lease).expires_at, DatabaseTime::never());
    bed_->pass(seconds(4'000'000'000));
    EXPECT_EQ(kind_of(claim(2, kAddress)), kConflict);
    EXPECT_EQ(reclaim(0), 0U);
    commit(change(release(*row_at(kAddress))));
    EXPECT_LT(row_at(kAddress)->expires_at, DatabaseTime::never());
}

TEST_P(Contract, TheLongestFiniteLifetimeReachesBeyond2038) {
    Lease lease = wish(1, kAddress);
    lease.valid_lifetime = kInfiniteLifetime - 1;
    const DatabaseTime before = bed_->now();
    const Lease row = taken(lease);
    EXPECT_GT(row.expires_at, before + seconds(4'294'967'290));
    EXPECT_EQ(row_at(kAddress), row);
    EXPECT_EQ(kind_of(claim(2, kAddress)), kConflict);
}

TEST_P(Contract, ALifetimeOfZeroExpiresAtOnce) {
    Lease lease = wish(1, kAddress);
    lease.valid_lifetime = 0;
    taken(lease);
    bed_->pass(kSkewMargin + seconds(1));
    EXPECT_EQ(kind_of(claim(2, kAddress)), kApplied);
}

TEST_P(Contract, EveryWriteHasAWriteIdOfItsOwn) {
    const auto outcomes = commit({claim(1, address(1)), claim(2, address(2))});
    EXPECT_NE(outcomes[0].claimed.front().write_id, outcomes[1].claimed.front().write_id);
    const auto other = bed_->store();
    const auto third = other->commit(std::vector<Writes>{claim(3, address(3))});
    EXPECT_NE(third->front().claimed.front().write_id, outcomes[0].claimed.front().write_id);
}

TEST_P(Contract, IdentifiersOf255OctetsTellClientsApart) {
    const auto lease_of = [](std::uint8_t last, const Ip& at) {
        Bytes id(255, 0x41);
        id.back() = last;
        Lease lease = wish(1, at);
        lease.client_id = id;
        lease.owner = owner_key(LeaseKind::V4, kSubnet, 0, {ClientId::Kind::ClientIdentifier, id});
        return lease;
    };
    taken(lease_of(1, kAddress));
    EXPECT_EQ(kind_of(claim(lease_of(2, kAddress))), kConflict);
    taken(lease_of(2, kOther));
    EXPECT_EQ(kind_of(claim(lease_of(1, kAddress))), kApplied);
}

TEST_P(Contract, Ipv6AddressesAndPrefixesAreLeasesToo) {
    Lease lease = wish(1, *Ip::from_text("2001:db8::1"));
    lease.kind = LeaseKind::Na;
    lease.prefix_length = 128;
    lease.owner = owner_key(LeaseKind::Na, kSubnet, 5, client(1));
    Lease prefix = lease;
    prefix.kind = LeaseKind::Pd;
    prefix.address = *Ip::from_text("2001:db8:1::");
    prefix.prefix_length = 56;
    prefix.owner = owner_key(LeaseKind::Pd, kSubnet, 5, client(1));
    const Outcome outcome = commit(Writes{{}, {{lease}, {prefix}}});
    ASSERT_EQ(outcome.kind, kApplied);
    ASSERT_EQ(outcome.claimed.size(), 2U);
    EXPECT_EQ(outcome.claimed[0].write_id, outcome.claimed[1].write_id);
    EXPECT_EQ(bed_->rows(LeaseKind::Na), std::vector{outcome.claimed[0]});
    EXPECT_EQ(bed_->rows(LeaseKind::Pd), std::vector{outcome.claimed[1]});
    EXPECT_TRUE(bed_->rows(LeaseKind::V4).empty());
}

}  // namespace
}  // namespace leasehold::test
