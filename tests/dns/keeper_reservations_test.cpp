// The names of reservations, with and without leases.

#include "dns/dhcid.h"
#include "dns/plan.h"
#include "tests/dns/keeper_bed.h"

namespace leasehold {
namespace {

class KeeperReservations : public KeeperBed, public testing::Test {
  protected:
    KeeperReservations() { rules.publishes_reservations = true; }

    /// For the client that give() calls by this number.
    void reserve(const Ip& at, std::uint8_t client, const std::string& name) {
        Reservation& host = reservations.emplace_back();
        host.identifier = {IdentifierType::HwAddress, {2, 0, 0, 0, 0, client}};
        host.subnet_id = kReservingSubnet;
        host.hostname = name;
        if (at.is_v4()) host.address = at;
        if (!at.is_v4()) host.prefixes = {{at, 128}};
        reload();
        run();
    }
    void unreserve_all() {
        reservations.clear();
        reload();
        run();
    }
    void resend(const Ip& at) {
        const DnsRecord request{{at}, ""};
        EXPECT_TRUE(database.dns().request({&request, 1}));
        run();
    }
    void read_hosts_database(const StoredReservations& stored,
                             MonotonicTime read_from = MonotonicTime::never()) {
        for (Frontend& frontend : frontends) {
            frontend.keeper.follow_reservations(std::make_shared<const StoredReservations>(stored),
                                                read_from);
        }
        run();
    }

    /// Reloads, and checks at each moment that the records of `switch1` are in DNS.
    void reload_without_a_gap(const std::vector<Ip>& addresses) {
        const std::string before = resolve(switch1);
        reload();
        for (int moment = 0; moment < 2000; ++moment) {
            run(milliseconds(1));
            ASSERT_EQ(resolve(switch1), before);
            for (const Ip& at : addresses) ASSERT_EQ(pointer(at), switch1);
        }
        for (const Ip& at : addresses) {
            EXPECT_EQ(row(at).forward, DnsState::Present);
            EXPECT_EQ(row(at).reverse, DnsState::Present);
        }
    }

    const std::string switch1 = "switch1.example.org";
    const Ip v4 = address(2000), v6 = address(2000, Family::V6);
};

TEST_F(KeeperReservations, ComeAndGoWithTheReservationInBothFamilies) {
    reserve(v4, 1, "Switch1");
    reserve(v6, 2, switch1 + ".");
    EXPECT_EQ(resolve(switch1), v4.text() + " " + v6.text());
    EXPECT_EQ(pointer(v4), switch1);
    EXPECT_EQ(pointer(v6), switch1);
    unreserve_all();
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperReservations, GoWhenTheSettingIsSwitchedOff) {
    reserve(v4, 1, "switch1");
    rules.publishes_reservations = false;
    reload();
    run();
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperReservations, MoveTheirPointerWithTheReverseZone) {
    zones->reverse["example.net"] = {"example.net", {{kServer}}};
    server.zones.insert("example.net");
    reserve(v4, 1, "switch1");
    const std::string domains[] = {"", "a.example.net", "b.example.net"};
    for (const std::size_t next : {1U, 2U, 0U, 1U}) {
        rules.reverse_zone = domains[next];
        reload();
        run();
        for (const std::string& domain : domains) {
            EXPECT_EQ(resolve(reverse_name(v4, domain)), domain == domains[next] ? switch1 : "")
                << "under '" << domain << "'";
        }
        EXPECT_EQ(resolve(switch1), v4.text());
    }
    rules.reverse_zone = "";
    unreserve_all();
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperReservations, StayUntouchedWhileTheirLeasesComeAndGo) {
    reserve(v4, 1, "switch1");
    const auto before = network.messages_to;
    const Lease lease = give(v4, 1, switch1);
    run();
    end(lease);
    run(seconds(60));
    EXPECT_EQ(resolve(switch1), v4.text());
    EXPECT_EQ(network.messages_to, before);
}

TEST_F(KeeperReservations, TakeOverFromALeaseAndHandBackToIt) {
    give(v4, 1, switch1);
    run();
    reserve(v4, 1, "switch1");
    EXPECT_TRUE(is_reserved(row(v4)));
    EXPECT_EQ(resolve(switch1) + " " + pointer(v4), v4.text() + " " + switch1);
    unreserve_all();
    EXPECT_FALSE(is_reserved(row(v4)));
    EXPECT_EQ(resolve(switch1) + " " + pointer(v4), v4.text() + " " + switch1);
}

TEST_F(KeeperReservations, WaitWhileAnotherClientHasTheAddress) {
    const Lease stranger = give(v4, 9, "stranger.example.org");
    reserve(v4, 1, "switch1");
    EXPECT_EQ(resolve(switch1), "");
    end(stranger);
    run();
    EXPECT_EQ(resolve(switch1) + " " + pointer(v4), v4.text() + " " + switch1);
}

TEST_F(KeeperReservations, NeverReplaceNorRemoveAStaticRecordInAnyMode) {
    server.put(switch1, DnsType::A, to_bytes(v4.bytes()));
    server.put(reverse_name(v4), DnsType::Ptr, pointer_data(switch1));
    server.put(reverse_name(v6), DnsType::Ptr, pointer_data("static.example.org"));
    const auto before = server.names;
    for (const ConflictMode mode : {ConflictMode::CheckWithDhcid, ConflictMode::NoCheckWithDhcid,
                                    ConflictMode::NoCheckWithoutDhcid}) {
        rules.conflict_mode = mode;
        reserve(v4, 1, "switch1");
        reserve(v6, 2, "switch2");
        EXPECT_EQ(row(v4).forward, DnsState::Conflict);
        EXPECT_TRUE(row(v4).error.ends_with("dns-repair with apply")) << "resending needs a lease";
        EXPECT_EQ(resolve("switch2.example.org"), v6.text());
        EXPECT_EQ(pointer(v6), "static.example.org");
        EXPECT_EQ(row(v6).reverse, DnsState::Conflict);
        unreserve_all();
        EXPECT_EQ(server.names, before);
    }
}

TEST_F(KeeperReservations, KeepClientsFromTheirNamesButPairWithTheHostsOtherLease) {
    reserve(v4, 1, "switch1");
    give(address(5), 9, switch1);
    give(address(5, Family::V6), 1, switch1);
    run();
    EXPECT_EQ(resolve(switch1), v4.text() + " " + address(5, Family::V6).text());
}

TEST_F(KeeperReservations, GoAlthoughALeaseOfTheOtherFamilyHasReplacedTheDhcid) {
    rules.conflict_mode = ConflictMode::CheckExistsWithDhcid;
    reserve(v4, 1, "switch1");
    give(v6, 9, switch1);
    run();
    unreserve_all();
    EXPECT_EQ(resolve(switch1), v6.text());
}

TEST_F(KeeperReservations, PointToTheLeasedOneOfTwoAddresses) {
    reserve(v4, 1, "switch1");
    reserve(address(2001), 2, "switch1");
    give(address(2001), 2, switch1);
    run();
    EXPECT_EQ(resolve(switch1), address(2001).text());
}

TEST_F(KeeperReservations, MoveAMarkedNameToTheLeasedOneOfTwoAddresses) {
    rules.conflict_mode = ConflictMode::NoCheckWithoutDhcid;
    reserve(v4, 1, "switch1");
    reserve(address(2001), 2, "switch1");
    for (const auto& [at, client] : {std::pair(address(2001), 2), std::pair(v4, 1)}) {
        const Lease lease = give(at, static_cast<std::uint8_t>(client), switch1);
        run();
        EXPECT_EQ(resolve(switch1), at.text());
        resend(at);
        EXPECT_EQ(row(at).forward, DnsState::Present);
        end(lease);
        run();
    }
    unreserve_all();
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperReservations, SpareAStaticPointerWhenALeasedHostIsRenamed) {
    server.put(reverse_name(v4), DnsType::Ptr, pointer_data("static.example.org"));
    reserve(v4, 1, "switch1");
    give(v4, 1, switch1);
    run();
    reservations.clear();
    reserve(v4, 1, "switch2");
    EXPECT_EQ(resolve("switch2.example.org"), v4.text());
    EXPECT_EQ(pointer(v4), "static.example.org");
}

TEST_F(KeeperReservations, FollowARenamingAtOnceForAHostThatIsReservedByItsClientId) {
    reserve(v4, 1, "switch1");
    reservations.back().identifier.type = IdentifierType::ClientId;
    reload();
    give(v4, 1, switch1);
    run();
    reservations.back().hostname = "switch2";
    reload();
    run(seconds(120));
    EXPECT_EQ(resolve(switch1), "");
    EXPECT_EQ(resolve("switch2.example.org"), v4.text());
}

TEST_F(KeeperReservations, TakeFromALeaseWhatItAsksFor) {
    Lease lease = give(v4, 1, switch1);
    const ReservedNames names{{{v4, {switch1}}}};
    Config config;
    config.ddns = rules;
    const auto planned = [&](const DnsSettings* own_zones) {
        return plan(v4, &lease, {}, {config, database_now(), {}, own_zones, &names}).at(0);
    };
    EXPECT_EQ(planned(&*zones).hwaddr, lease.hwaddr);
    EXPECT_EQ(planned(nullptr).reverse, DnsState::Adding) << "through kea-dhcp-ddns";
    lease.fqdn_forward = false;
    EXPECT_EQ(planned(&*zones).forward, DnsState::Unused);
}

TEST_F(KeeperReservations, NeedNoDhcidInTheModeWithoutOne) {
    rules.conflict_mode = ConflictMode::NoCheckWithoutDhcid;
    const Lease stranger = give(v4, 9, "stranger.example.org");
    reserve(v4, 1, "switch1");
    reserve(v6, 1, "switch1");
    end(stranger);
    run();
    EXPECT_EQ(resolve(switch1) + " " + pointer(v4), v4.text() + " " + v6.text() + " " + switch1);
    EXPECT_TRUE(std::ranges::none_of(
        server.names, [](const auto& name) { return name.second.contains(DnsType::Dhcid); }));

    reservations.front().hostname = "switch2";
    reload();
    run();
    EXPECT_EQ(resolve(switch1), v6.text());
    EXPECT_EQ(pointer(v4), "switch2.example.org");
    give(v4, 9, "stranger.example.org");
    unreserve_all();
    EXPECT_EQ(server.names.size(), 2U) << "only the stranger's name and PTR record";
}

TEST_F(KeeperReservations, SpareAStaticRecordThatHasReplacedTheirsBesideTheMarker) {
    rules.conflict_mode = ConflictMode::NoCheckWithoutDhcid;
    reserve(v4, 1, "switch1");
    resend(v4);
    EXPECT_EQ(row(v4).forward, DnsState::Present);
    server.names.erase(reverse_name(v4));
    server.put(reverse_name(v4), DnsType::Ptr, pointer_data("static.example.org"));
    resend(v4);
    EXPECT_EQ(pointer(v4), "static.example.org");
    server.names.erase(switch1);
    server.put(switch1, DnsType::A, to_bytes(address(7).bytes()));
    resend(v4);
    EXPECT_EQ(resolve(switch1), address(7).text());
}

TEST_F(KeeperReservations, GetAMarkedNameWhenItsOtherHolderHasGone) {
    rules.conflict_mode = ConflictMode::NoCheckWithoutDhcid;
    reserve(v4, 1, "switch1");
    const Lease stranger = give(address(5), 9, switch1);
    run();
    end(stranger);
    run();
    EXPECT_EQ(resolve(switch1), v4.text());
    reserve(address(2001), 2, "switch1");
    reservations.erase(reservations.begin());
    reload();
    run();
    EXPECT_EQ(resolve(switch1), address(2001).text());
}

TEST_F(KeeperReservations, GoOnceSambaHasTheirZoneAgain) {
    add_zone("example.org", {{kServer, 53, std::nullopt, std::make_shared<GssServer>()}});
    rules.conflict_mode = ConflictMode::NoCheckWithoutDhcid;
    reserve(v4, 1, "switch1");
    server.hidden_zones = {"example.org"};
    unreserve_all();
    EXPECT_EQ(resolve(switch1), v4.text());
    server.hidden_zones.clear();
    run(seconds(60));
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperReservations, ResolveWhileTheModeSwapsDhcidAndMarker) {
    using enum ConflictMode;
    for (const std::vector<Ip>& addresses : {std::vector{v4}, {v6}, {v4, v6}}) {
        for (const Ip& at : addresses) reserve(at, 1, "switch1");
        for (const ConflictMode mode : {NoCheckWithoutDhcid, CheckWithDhcid, NoCheckWithoutDhcid,
                                        CheckExistsWithDhcid, NoCheckWithoutDhcid}) {
            rules.conflict_mode = mode;
            reload_without_a_gap(addresses);
            EXPECT_EQ(is_marked(row(addresses.front())), mode == NoCheckWithoutDhcid);
            EXPECT_EQ(server.node(switch1).contains(DnsType::Dhcid), mode != NoCheckWithoutDhcid);
        }
        rules.conflict_mode = CheckWithDhcid;
        unreserve_all();
        EXPECT_TRUE(is_clean());
    }
}

TEST_F(KeeperReservations, ResolveWhileTheyReplaceALeasesRecordsAndHandThemBack) {
    for (int mode = 0; mode < 4; ++mode) {
        rules.conflict_mode = static_cast<ConflictMode>(mode);
        rules.publishes_reservations = false;
        reserve(v4, 1, "switch1");
        const Lease lease = give(v4, 1, switch1);
        run();
        for (const bool publishes : {true, false}) {
            rules.publishes_reservations = publishes;
            reload_without_a_gap({v4});
            EXPECT_EQ(is_reserved(row(v4)), publishes);
        }
        end(lease);
        unreserve_all();
        EXPECT_TRUE(is_clean()) << mode;
    }
}

TEST_F(KeeperReservations, ResolveWhileTheServerRefusesTheirMarkers) {
    reserve(v4, 1, "switch1");
    server.refused_types = {DnsType::Txt};
    rules.conflict_mode = ConflictMode::NoCheckWithoutDhcid;
    reload();
    run(seconds(400));
    EXPECT_EQ(resolve(switch1), v4.text());
    server.refused_types.clear();
    run(seconds(400));
    EXPECT_EQ(resolve(switch1) + " " + pointer(v4), v4.text() + " " + switch1);
    EXPECT_TRUE(is_marked(row(v4)));
}

TEST_F(KeeperReservations, KeepAClientFromTheirNameWithoutDhcids) {
    rules.conflict_mode = ConflictMode::NoCheckWithoutDhcid;
    reserve(v4, 1, "switch1");
    give(address(5), 9, switch1);
    run();
    EXPECT_EQ(resolve(switch1), v4.text());
}

TEST_F(KeeperReservations, TakeOverWhatAnEarlierServerWroteWhenTheirHostGetsALease) {
    const Lease lease = give(v4, 1, switch1);
    run();
    const Bytes text = interim_guard_of(lease).value_or(DhcpdGuard{}).value;
    Writer interim;
    interim.u8(static_cast<std::uint8_t>(text.size()));
    interim.bytes(text);
    for (const auto& [type, guard] :
         {std::pair(DnsType::Dhcid, dhcid_of(lease)), std::pair(DnsType::Txt, interim.take())}) {
        end(give(v4, 9, ""));
        run();
        server.put(switch1, DnsType::A, to_bytes(v4.bytes()));
        server.put(switch1, type, guard);
        reserve(v4, 1, "switch1");
        EXPECT_EQ(row(v4).forward, DnsState::Conflict);
        change(lease);
        run();
        EXPECT_EQ(row(v4).forward, DnsState::Present);
        end(lease);
        unreserve_all();
        EXPECT_TRUE(is_clean());
    }
}

TEST_F(KeeperReservations, AreResentOnceTheHostsDatabaseIsRead) {
    has_hosts_database = true;
    reload();
    run();
    const StoredReservations stored{{kReservingSubnet, v4, 32, {}, "switch1"}};
    read_hosts_database(stored);
    frontends.front().frozen = true;
    start(Family::V4);
    run(seconds(60));
    server.names.erase(switch1);
    const DnsRecord request{{v4}, ""};
    ASSERT_TRUE(database.dns().request({&request, 1}));
    run(seconds(5));
    read_hosts_database(stored);
    EXPECT_EQ(resolve(switch1), v4.text());
}

TEST_F(KeeperReservations, StayUntilANewKeeperHasReadTheHostsDatabase) {
    has_hosts_database = true;
    reload();
    run();
    read_hosts_database({{kReservingSubnet, v4, 32, {}, "switch1"}});
    EXPECT_EQ(resolve(switch1), v4.text());
    frontends.front().frozen = true;
    const Frontend& successor = start(Family::V4);
    run(seconds(60));
    ASSERT_TRUE(successor.keeper.holds_duty());
    EXPECT_EQ(resolve(switch1), v4.text());
    read_hosts_database({}, MonotonicTime{});
    EXPECT_EQ(resolve(switch1), v4.text()) << "a read from before it took the duty";
    read_hosts_database({});
    EXPECT_TRUE(is_clean());
}

TEST_F(KeeperReservations, ReturnAfterTheirRowsAreLost) {
    has_hosts_database = true;
    reload();
    run();
    StoredReservations stored;
    for (unsigned i = 0; i < 2500; ++i) {
        stored.push_back({kReservingSubnet, address(i), 32, {}, "pc" + std::to_string(i)});
    }
    read_hosts_database(stored);
    drain(seconds(60));
    const DnsRecord lost = row(address(2499));
    server.names.erase(lost.name);
    ASSERT_TRUE(
        database.dns().write(frontends.front().keeper.claim(), {.erase = {lost.id}}).value());
    run(seconds(120));
    EXPECT_EQ(resolve(lost.name), address(2499).text());
}

TEST_F(KeeperReservations, AreSentAgainDailyForAServerThatDeletesOldRecords) {
    rules.update_on_renew = true;
    reserve(v4, 1, "switch1");
    ReservedNames names{{{v4, {switch1, {}, row(v4).ttl, true}}}};
    names.by_address[v4].hwaddr = row(v4).hwaddr;
    const Config config;
    const auto planned_after = [&](Duration time) {
        return plan(v4, nullptr, {row(v4)}, {config, database_now() + time, {}, &*zones, &names});
    };
    EXPECT_TRUE(planned_after(seconds(60)).empty());
    EXPECT_EQ(planned_after(seconds(86'400)).at(0).forward, DnsState::Adding);
}

}  // namespace
}  // namespace leasehold
