// Which records the keeper puts into DNS, as leases come, change, compete and go.

#include "dns/dhcid.h"
#include "tests/dns/keeper_bed.h"

namespace leasehold {
namespace {

const std::string kName = "pc.example.org", kOtherName = "other.example.org";

/// The conflict mode, the family, and whether kea-dhcp-ddns makes the updates.
class KeeperModes : public KeeperBed, public testing::TestWithParam<std::tuple<int, Family, bool>> {
  protected:
    KeeperModes() {
        rules.conflict_mode = static_cast<ConflictMode>(std::get<0>(GetParam()));
        if (std::get<2>(GetParam())) zones.reset();
        reload();
        lease = give(first, 1, kName);
        run();
    }

    const Family family = std::get<1>(GetParam());
    const Ip first = address(1, family), second = address(2, family);
    Lease lease;
};

INSTANTIATE_TEST_SUITE_P(All, KeeperModes,
                         testing::Combine(testing::Range(0, 4),
                                          testing::Values(Family::V4, Family::V6),
                                          testing::Bool()));

TEST_P(KeeperModes, AddsBothRecords) {
    EXPECT_EQ(resolve(kName), first.text());
    EXPECT_EQ(pointer(first), kName);
    const bool with_dhcid = rules.conflict_mode != ConflictMode::NoCheckWithoutDhcid;
    EXPECT_EQ(server.node(kName)[DnsType::Dhcid].data.count(dhcid_of(lease)), with_dhcid ? 1U : 0U);
    EXPECT_EQ(row(first).forward, zones ? DnsState::Present : DnsState::Sent);
}

TEST_P(KeeperModes, ReportsAsAddedOrRemovedOnlyWhatAServerHasConfirmed) {
    end(lease);
    run();
    EXPECT_EQ(events[DnsEvent::Added], zones ? 2U : 0U);
    EXPECT_EQ(events[DnsEvent::Removed], zones ? 2U : 0U);
    EXPECT_EQ(events[DnsEvent::Sent], zones ? 0U : 4U);
}

TEST_P(KeeperModes, SendsNothingForARenewal) {
    const std::size_t before = network.messages;
    lease.expires_at = lease.expires_at + seconds(1);
    database.overwrite({&lease, 1});
    run(seconds(15));
    EXPECT_EQ(network.messages, before);
}

TEST_P(KeeperModes, FollowsARename) {
    give(first, 1, kOtherName);
    run();
    EXPECT_FALSE(server.names.contains(kName));
    EXPECT_EQ(resolve(kOtherName), first.text());
    EXPECT_EQ(pointer(first), kOtherName);
}

TEST_P(KeeperModes, FollowsAMoveAndTheWayBack) {
    give(second, 1, kName);
    run();
    EXPECT_EQ(resolve(kName), second.text());
    change(lease);
    run();
    EXPECT_EQ(resolve(kName), first.text());
}

TEST_P(KeeperModes, GivesTheNameBackToTheOlderLease) {
    const Lease newer = give(second, 1, kName);
    run();
    end(newer);
    run();
    EXPECT_EQ(resolve(kName), first.text());
    EXPECT_EQ(pointer(second), "");
}

TEST_P(KeeperModes, KeepsTheNameWhenTheOlderLeaseEnds) {
    give(second, 1, kName);
    run();
    end(lease);
    run();
    EXPECT_EQ(resolve(kName), second.text());
}

TEST_P(KeeperModes, RemovesEverythingWhenTheLeaseEnds) {
    for (const LeaseState state :
         {LeaseState::Released, LeaseState::Declined, LeaseState::ExpiredReclaimed}) {
        end(lease, state);
        run();
        EXPECT_TRUE(is_clean());
        change(lease);
        run();
        EXPECT_EQ(resolve(kName), first.text());
    }
    database.clear();
    run(seconds(7));
    EXPECT_TRUE(is_clean());
}

TEST_P(KeeperModes, GivesEachClientOfANameItsTurn) {
    const Lease rival = give(second, 2, kName);
    run();
    const bool first_stays = rules.conflict_mode != ConflictMode::NoCheckWithDhcid;
    EXPECT_EQ(resolve(kName), (first_stays ? first : second).text());
    EXPECT_EQ(pointer(second), first_stays ? "" : kName);
    end(first_stays ? lease : rival);
    run();
    EXPECT_EQ(resolve(kName), (first_stays ? second : first).text());
    EXPECT_EQ(pointer(first_stays ? second : first), kName);
}

TEST_P(KeeperModes, LeavesTheNameWithItsHolderWhenAllItsClientsAreSentAgain) {
    if (rules.conflict_mode == ConflictMode::NoCheckWithDhcid) return;
    if (rules.conflict_mode == ConflictMode::CheckWithDhcid && !zones) return;
    rules.update_on_renew = true;
    reload();
    Lease rival = give(second, 2, kName);
    run();
    // The holder's renewal is the latest, so its row is the newest.
    give(address(3, family), 3, kName);
    rival.expires_at = database_now() + seconds(rival.valid_lifetime);
    lease.expires_at = rival.expires_at + milliseconds(1);
    change(rival);
    change(lease);
    run(seconds(10));
    EXPECT_EQ(resolve(kName), first.text());
    EXPECT_EQ(row(second).forward, DnsState::Conflict);
}

TEST_P(KeeperModes, PutsThePointerUnderTheReverseZoneOfTheRules) {
    end(lease);
    run();
    rules.reverse_zone = "rev.example.net";
    rules.publishes_reservations = true;  // so that the subnet has these rules too
    if (zones) zones->reverse["example.net"] = {"example.net", {{kServer}}};
    server.zones.insert("example.net");
    reload();
    change(lease);
    run();
    EXPECT_EQ(resolve(reverse_name(first, rules.reverse_zone)), kName);
    EXPECT_EQ(pointer(first), "");
    end(lease);
    run();
    EXPECT_TRUE(is_clean());
}

TEST_P(KeeperModes, MovesThePointerWithTheReverseZone) {
    rules.publishes_reservations = true;  // so that the subnet has these rules too
    if (zones) zones->reverse["example.net"] = {"example.net", {{kServer}}};
    server.zones.insert("example.net");
    const std::string domains[] = {"", "a.example.net", "b.example.net"};
    for (const std::size_t next : {1U, 2U, 0U, 1U}) {
        rules.reverse_zone = domains[next];
        reload();
        run();
        for (const std::string& domain : domains) {
            EXPECT_EQ(resolve(reverse_name(first, domain)), domain == domains[next] ? kName : "")
                << "under '" << domain << "'";
        }
        EXPECT_EQ(resolve(kName), first.text());
    }
    // The lease ends before the keeper has seen the last change.
    end(lease);
    rules.reverse_zone = "";
    reload();
    run();
    EXPECT_TRUE(is_clean());
}

TEST_P(KeeperModes, HandsAddressAndNameToAnotherClient) {
    lease = give(first, 2, kName);
    run();
    EXPECT_EQ(resolve(kName), first.text());
    EXPECT_EQ(pointer(first), kName);
    EXPECT_EQ(row(first).dhcid, dhcid_of(lease));
}

TEST_P(KeeperModes, FollowsTheTtl) {
    lease.valid_lifetime = 9000;
    change(lease);
    run();
    EXPECT_EQ(server.node(kName).begin()->second.ttl, 3000U);
    rules.ttl = 77;
    reload();
    run();
    EXPECT_EQ(server.node(reverse_name(first))[DnsType::Ptr].ttl, 77U);
}

TEST_P(KeeperModes, UpdatesOnRenewalIfAskedTo) {
    rules.update_on_renew = true;
    for (Frontend& frontend : frontends) frontend.store.tells_quiet = true;
    reload();
    run(seconds(10));
    for (int renewal = 0; renewal < 3; ++renewal) {
        server.names.clear();
        run(seconds(10));
        EXPECT_EQ(resolve(kName), "");
        lease.expires_at = database_now() + seconds(lease.valid_lifetime);
        database.overwrite({&lease, 1});
        run(seconds(7));
        EXPECT_EQ(resolve(kName), first.text());
    }
}

class KeeperNames : public KeeperBed, public testing::Test {
  protected:
    const Ip v4 = address(1), v6 = address(1, Family::V6);
    const std::string both = v4.text() + " " + v6.text();
};

TEST_F(KeeperNames, GivesADualStackHostBothAddressesInAnyOrder) {
    for (const Duration pause : {seconds(1), Duration{}}) {
        for (const bool v4_first : {true, false}) {
            const Lease one = give(v4_first ? v4 : v6, 1, kName);
            run(pause);
            const Lease other = give(v4_first ? v6 : v4, 1, kName);
            run();
            EXPECT_EQ(resolve(kName), both);
            end(one);
            run();
            EXPECT_EQ(resolve(kName), other.address.text());
            end(other);
            run();
            EXPECT_TRUE(is_clean());
        }
    }
    EXPECT_EQ(events[DnsEvent::Conflict], 0U);
}

TEST_F(KeeperNames, PassesANameToTheOtherFamily) {
    const Lease owner = give(v4, 1, kName);
    run();
    give(v6, 2, kName);
    run();
    EXPECT_EQ(row(v6).forward, DnsState::Conflict);
    end(owner);
    run();
    EXPECT_EQ(resolve(kName), v6.text());
}

TEST_F(KeeperNames, PassesANameToBothLeasesOfADualStackHost) {
    const Lease owner = give(address(2), 2, kName);
    run();
    give(v4, 1, kName);
    give(v6, 1, kName);
    run();
    end(owner);
    run();
    EXPECT_EQ(resolve(kName), both);
}

TEST_F(KeeperNames, FollowsAMoveOfALeaseWithABorrowedDhcid) {
    const Lease lender = give(v6, 1, kName);
    run();
    give(v4, 1, kName);
    run();
    end(lender);
    run();
    give(address(2), 1, kName);
    run();
    EXPECT_EQ(resolve(kName), address(2).text());
}

TEST_F(KeeperNames, TakesOverTheRecordsOfKea) {
    const Lease lease = give(v4, 1, kName);
    server.change({true, true, true, kName, v4, dhcid_of(lease), 600});
    run();
    EXPECT_EQ(row(v4).forward, DnsState::Present);
    end(lease);
    run();
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperNames, LeavesStaticRecordsAlone) {
    server.put(kName, DnsType::A, to_bytes(v4.bytes()));
    server.put(reverse_name(v4), DnsType::Ptr, pointer_data(kName));
    const auto before = server.names;
    for (const auto mode : {ConflictMode::CheckWithDhcid, ConflictMode::CheckExistsWithDhcid}) {
        rules.conflict_mode = mode;
        reload();
        const Lease lease = give(v4, 1, kName);
        run();
        EXPECT_EQ(row(v4).forward, DnsState::Conflict);
        end(lease);
        run();
        EXPECT_EQ(server.names, before);
    }
}

TEST_F(KeeperNames, LeavesTheStaticPointerOfAClientThatUpdatesItsOwnAddressAlone) {
    for (const Ip& at : {v4, v6}) server.put(reverse_name(at), DnsType::Ptr, pointer_data(kName));
    const auto before = server.names;
    for (const auto mode : {ConflictMode::CheckWithDhcid, ConflictMode::CheckExistsWithDhcid}) {
        rules.conflict_mode = mode;
        reload();
        for (const Ip& at : {v4, v6}) {
            Lease lease = give(at, 1, kName);
            lease.fqdn_forward = false;
            change(lease);
            run();
            EXPECT_EQ(row(at).reverse, DnsState::Present);
            EXPECT_EQ(server.names, before);
            end(lease);
            run();
            EXPECT_EQ(server.names, before);
        }
    }
}

TEST_F(KeeperNames, ReplacesAPointerToAnotherNameForAClientThatUpdatesItsOwnAddress) {
    server.put(reverse_name(v4), DnsType::Ptr, pointer_data(kOtherName));
    Lease lease = give(v4, 1, kName);
    lease.fqdn_forward = false;
    change(lease);
    run();
    EXPECT_EQ(pointer(v4), kName);
    end(lease);
    run();
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperNames, RemovesAPointerWithoutDhcidAfterAChangeOfMode) {
    zones->forward.clear();
    rules.conflict_mode = ConflictMode::NoCheckWithoutDhcid;
    reload();
    const Lease lease = give(v4, 1, kName);
    run();
    rules.conflict_mode = ConflictMode::CheckWithDhcid;
    reload();
    run();
    end(lease);
    run();
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperNames, CallsARecordBesideAnAliasAConflict) {
    for (int mode = 0; mode < 4; ++mode) {
        rules.conflict_mode = static_cast<ConflictMode>(mode);
        reload();
        for (const Ip& at : {v4, v6}) {
            for (const bool forward : {true, false}) {
                const std::string alias = forward ? kName : reverse_name(at);
                server.put(alias, DnsType::Cname, pointer_data(kOtherName));
                const Lease lease = give(at, 1, kName);
                run();
                EXPECT_EQ(row(at).forward, forward ? DnsState::Conflict : DnsState::Present);
                EXPECT_EQ(row(at).reverse, forward ? DnsState::Withheld : DnsState::Conflict);
                EXPECT_NE(row(at).error.find("CNAME"), std::string::npos) << mode;
                server.names.erase(alias);
                reload();
                run();
                EXPECT_EQ(resolve(kName) + pointer(at) + row(at).error, at.text() + kName);
                end(lease);
                run();
                EXPECT_TRUE(is_clean());
            }
        }
    }
}

TEST_F(KeeperNames, ReportsOnlyTheRemovalsThatTheServerHasMade) {
    server.put(kOtherName, DnsType::A, to_bytes(address(3).bytes()));
    const Lease older = give(v4, 1, kName);
    const Lease loser = give(address(3), 3, kOtherName);
    run();
    const Lease newer = give(address(2), 1, kName);
    run();
    end(loser);
    run();
    EXPECT_EQ(events[DnsEvent::Removed], 0U);
    end(older);
    run();
    EXPECT_EQ(events[DnsEvent::Removed], 1U) << "only its PTR record was in DNS";
    end(newer);
    run();
    EXPECT_EQ(events[DnsEvent::Removed], 3U);
}

TEST_F(KeeperNames, RemovesItsAddressFromANameThatHasAnother) {
    const Lease lease = give(v4, 1, kName);
    run();
    server.put(kName, DnsType::A, to_bytes(address(9).bytes()));
    end(lease);
    run();
    EXPECT_EQ(resolve(kName), address(9).text());
}

TEST_F(KeeperNames, RetriesAConflictEveryHour) {
    frontends[1].frozen = true;
    server.put(kName, DnsType::A, to_bytes(address(9).bytes()));
    give(v4, 1, kName);
    run();
    server.names.clear();
    run(seconds(3500));
    EXPECT_EQ(resolve(kName), "");
    run(seconds(110));
    EXPECT_EQ(pointer(v4), kName);
}

TEST_F(KeeperNames, SendsNothingForAnApexOrAnInvalidName) {
    rules.conflict_mode = ConflictMode::NoCheckWithoutDhcid;
    reload();
    for (const std::string name :
         {"example.org", "*.example.org", "a..example.org", "a b.example.org", "."}) {
        const Lease lease = give(v4, 1, name);
        run();
        EXPECT_EQ(row(v4).forward, name == "example.org" ? DnsState::NoZone : DnsState::Invalid);
        EXPECT_NE(row(v4).error, "");
        EXPECT_TRUE(server.names.empty());
        end(lease);
        run();
        EXPECT_TRUE(is_clean());
    }
}

TEST_F(KeeperNames, AddsOnlyTheDirectionsThatTheLeaseAsksFor) {
    Lease lease = give(v4, 1, kName);
    run();
    lease.fqdn_forward = false;
    change(lease);
    run();
    EXPECT_EQ(resolve(kName), "");
    EXPECT_EQ(pointer(v4), kName);
}

TEST_F(KeeperNames, PrefersAClasslessReverseZone) {
    const std::string zone = "0/26.0.0.10.in-addr.arpa";
    zones->classless[address(0)] = {{address(0), address(63)}, {zone, {{kServer}}}};
    server.zones.insert(zone);
    reload();
    give(address(63), 1, kName);
    give(address(64), 2, kOtherName);
    run();
    EXPECT_EQ(resolve("63." + zone), kName);
    EXPECT_EQ(pointer(address(63)), "");
    EXPECT_EQ(pointer(address(64)), kOtherName);
}

TEST_F(KeeperNames, ResendsOnRequest) {
    give(v4, 1, kName);
    run();
    const auto before = std::exchange(server.names, {});
    ASSERT_TRUE(database.dns().request(std::vector<DnsRecord>{{{v4}, ""}}));
    run();
    EXPECT_EQ(server.names, before);
    EXPECT_TRUE(database.dns().requests(Family::V4, 1)->empty());
}

TEST_F(KeeperNames, AdoptsAStrayRecordAndRestoresTheRightOne) {
    give(v4, 1, kName);
    run();
    const auto before = server.names;
    DnsRecord stray = row(v4);
    stray.id.address = address(2);
    server.change({true, true, true, kName, address(2), stray.dhcid, 600});
    ASSERT_TRUE(database.dns().request({&stray, 1}));
    run();
    EXPECT_EQ(server.names, before);
}

}  // namespace
}  // namespace leasehold
