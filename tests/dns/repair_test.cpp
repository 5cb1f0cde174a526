#include "dns/repair.h"

#include <gtest/gtest.h>

#include "dns/dhcid.h"
#include "dns/plan.h"
#include "store/memory/memory_lease_store.h"
#include "tests/dns/fake_lookup.h"

namespace leasehold {
namespace {

class Repair : public testing::Test {
  protected:
    Repair() {
        config.ddns.send_updates = true;
        Pool& pool = config.subnets.emplace_back().pools.emplace_back();
        pool.range = {host(10), host(99)};
        EXPECT_TRUE(database->duties().take_duty(claim, seconds(10)));
    }

    static Ip host(std::uint32_t number) { return Ip::v4(0xc0000200 + number); }
    static std::string name(std::uint32_t number) {
        return "h" + std::to_string(number) + ".example.org";
    }

    Lease add_lease(const Ip& address, const std::string& hostname) {
        Lease lease;
        lease.kind = address.is_v4() ? LeaseKind::V4 : LeaseKind::Na;
        lease.address = address;
        lease.subnet_id = 7;
        lease.owner = lease.client_id = to_bytes(address.bytes());
        lease.hostname = hostname;
        lease.fqdn_forward = lease.fqdn_reverse = true;
        database->overwrite({&lease, 1});
        return lease;
    }
    void store(const DnsRecord& record) { EXPECT_TRUE(*database->dns().write(claim, {{record}})); }
    /// A lease and its row, without anything in DNS.
    DnsRecord add_row(std::uint32_t number, DnsState forward = DnsState::Present,
                      DnsState reverse = DnsState::Present) {
        const Lease lease = add_lease(host(number), name(number));
        DnsRecord record = plan(lease.address, &lease, {}, {config, now}).at(0);
        record.forward = forward;
        record.reverse = reverse;
        store(record);
        return record;
    }
    void publish(const DnsRecord& record) {
        servers.add_address(record.name, record.id.address, record.dhcid);
        servers.add_pointer(zones.reverse_place(record.id.address).owner, record.name,
                            record.dhcid);
    }

    /// Calls `meanwhile` once, when the zones have been transferred.
    RepairReport run(const RepairOptions& options = {},
                     const std::function<void()>& meanwhile = nullptr) {
        DnsRepair repair({std::make_shared<const Config>(config)}, zones, servers, options);
        for (unsigned step = 0; step < 10'000; ++step) {
            if (step == 3 && meanwhile) meanwhile();
            const std::size_t before = servers.queries;
            const bool done = repair.step(stores).value();
            EXPECT_LE(servers.queries - before, 40U);
            if (done) return repair.report();
        }
        ADD_FAILURE() << "the repair does not end";
        return {};
    }
    std::vector<DnsRequest> requests() { return *database->dns().requests(config.family, 5000); }

    const DatabaseTime now{1'000'000'000};
    const DutyClaim claim{"dns4", "a", 1};
    const Bytes foreign_dhcid = Bytes(35, 7);
    std::shared_ptr<MemoryDatabase> database =
        std::make_shared<MemoryDatabase>([this] { return now; });
    Stores stores = memory_stores(database, Random(1));
    Config config;
    DnsSettings zones = test::example_zones();
    test::FakeLookup servers;
};

TEST_F(Repair, FindsNothingWhereZonesAndLeasesAgree) {
    publish(add_row(10));
    servers.add_address("www.example.org", host(200), {});
    const RepairReport report = run({.apply = true, .delete_orphans = true});
    EXPECT_EQ(report.correct, 2U);
    EXPECT_TRUE(report.findings.empty());
    EXPECT_TRUE(requests().empty());
    EXPECT_EQ(servers.queries, 0U);
}

TEST_F(Repair, ResendsMissingAndWrongRecordsOnlyWithApply) {
    add_row(10);
    const DnsRecord moved = add_row(11);
    servers.add_address(moved.name, host(12), {});
    servers.add_pointer(reverse_name(host(11)), "other.example.org", foreign_dhcid);
    DnsRecord taken = add_row(13);
    taken.dhcid = foreign_dhcid;
    publish(taken);
    const RepairReport report = run();
    EXPECT_EQ(report.missing, 2U);
    EXPECT_EQ(report.wrong, 3U);
    EXPECT_EQ(report.findings.at(2).detail, "the name has the address 192.0.2.12");
    EXPECT_EQ(report.findings.at(3).detail, "it points to other.example.org");
    EXPECT_EQ(report.findings.at(4).detail, "the name has another DHCID");
    EXPECT_TRUE(requests().empty());
    EXPECT_EQ(run({.apply = true}).requests, 3U);
    EXPECT_EQ(requests().at(0).record, (DnsRecord{{host(10)}, ""}));
}

// The address changed hands in commits that were lost. If the earlier lease ends before the keeper
// has sent its pointer again, nothing replaces the other one.
TEST_F(Repair, DeletesAnOrphanedPointerThatALeaseIsExpectedToReplace) {
    const DnsRecord earlier = add_row(10);
    servers.add_address(earlier.name, host(10), earlier.dhcid);
    servers.add_pointer(reverse_name(host(10)), "later.example.org", foreign_dhcid);
    const RepairReport report = run({.apply = true, .delete_orphans = true});
    EXPECT_EQ(report.wrong, 1U);
    EXPECT_EQ(report.orphaned, 0U) << "one record is one fault";
    const auto is_deletion = [](const DnsRequest& one) {
        return one.record.name == "later.example.org" && one.record.reverse == DnsState::Present;
    };
    EXPECT_EQ(std::ranges::count_if(requests(), is_deletion), 1);
}

TEST_F(Repair, CountsNoFaultForRecordsThatAreNotExpectedInDns) {
    add_row(10, DnsState::Adding, DnsState::Adding);
    add_row(11, DnsState::Conflict, DnsState::Withheld);
    add_row(12, DnsState::Superseded, DnsState::Refused);
    add_lease(host(13), name(13));
    const RepairReport report = run({.apply = true});
    EXPECT_TRUE(report.findings.empty());
    EXPECT_EQ(report.pending, 4U);
    EXPECT_EQ(report.blocked, 2U);
    ASSERT_EQ(requests().size(), 2U);
    EXPECT_EQ(requests()[0].record.id.address, host(11));
}

TEST_F(Repair, DeletesOnlyOrphansWithADhcidInOurPoolsAndOnRequest) {
    publish({{host(20)}, name(20), foreign_dhcid});
    publish({{host(21)}, name(21)});
    publish({{host(200)}, name(200), foreign_dhcid});
    EXPECT_EQ(run({.apply = true}).orphaned, 6U);
    EXPECT_TRUE(requests().empty());
    run({.apply = true, .delete_orphans = true});
    DnsRecord forward{{host(20), record_key(name(20), foreign_dhcid)}, name(20), foreign_dhcid};
    DnsRecord reverse = forward;
    forward.forward = reverse.reverse = DnsState::Present;
    ASSERT_EQ(requests().size(), 2U);
    EXPECT_EQ(requests()[0].record, forward);
    EXPECT_EQ(requests()[1].record, reverse);
}

TEST_F(Repair, KeepsTheRecordsOfALeaseWhoseUpdatesAreOff) {
    config.ddns.send_updates = false;
    add_lease(host(20), name(20));
    publish({{host(20)}, name(20), foreign_dhcid});
    EXPECT_EQ(run({.apply = true, .delete_orphans = true}).orphaned, 0U);
    EXPECT_TRUE(requests().empty());
}

TEST_F(Repair, KeepsTheRecordsOfAnImportedLeaseThatHasOnlyTheFirstLabel) {
    Lease lease = add_lease(host(20), "h20");
    lease.fqdn_forward = lease.fqdn_reverse = false;
    database->overwrite({&lease, 1});
    publish({{host(20)}, name(20), foreign_dhcid});
    EXPECT_EQ(run({.apply = true, .delete_orphans = true}).orphaned, 0U);
    EXPECT_TRUE(requests().empty());
}

TEST_F(Repair, IgnoresChangesDuringTheComparison) {
    add_row(10);
    publish({{host(20)}, name(20), foreign_dhcid});
    const RepairReport report = run({}, [&] {
        add_lease(host(10), "renamed.example.org");
        servers.records.clear();
        DnsRecord added = add_row(11);
        added.attempted_at = now;
        store(added);
        publish(added);
    });
    EXPECT_TRUE(report.findings.empty());
    EXPECT_EQ(report.correct, 2U);
}

TEST_F(Repair, QueriesKnownNamesWithoutTheRightToTransfer) {
    servers.allows_transfers = false;
    for (std::uint32_t number = 10; number < 60; ++number) publish(add_row(number));
    add_row(60);
    publish({{host(70)}, name(70), foreign_dhcid});
    const RepairReport report = run();
    EXPECT_EQ(report.correct, 100U);
    EXPECT_EQ(report.missing, 2U);
    EXPECT_EQ(report.orphaned, 0U);
    EXPECT_FALSE(report.zones.at(0).transferred);
    EXPECT_EQ(report.zones.at(0).error, "the transfer was refused");
}

TEST_F(Repair, QueriesAZoneThatDoesNotFitInMemory) {
    publish(add_row(10));
    const RepairReport report = run({.records_max = 3});
    EXPECT_EQ(report.correct, 2U);
    EXPECT_TRUE(report.zones.at(0).transferred);
    EXPECT_FALSE(report.zones.at(1).transferred);
}

TEST_F(Repair, GivesUpADeadServerAndUsesTheNext) {
    servers.dead = {host(53)};
    for (std::uint32_t number = 10; number < 60; ++number) {
        publish(add_row(number));
        zones.forward[name(number + 100)] = {name(number + 100), {{host(53)}}};
    }
    zones.forward["example.org"].servers.push_back({host(54)});
    const RepairReport report = run();
    EXPECT_EQ(report.correct, 50U);
    EXPECT_EQ(report.unchecked, 50U);
    EXPECT_LE(servers.timeouts, 6U);
}

TEST_F(Repair, CountsAllFaultsOfOneZoneAndListsTheFirst) {
    for (std::uint32_t number = 0; number < 1200; ++number) add_row(number);
    const RepairReport report = run({.zone = "example.org"});
    EXPECT_EQ(report.missing, 1200U);
    EXPECT_EQ(report.findings.size(), kRepairFindingsMax);
    EXPECT_EQ(report.zones.size(), 1U);
}

TEST_F(Repair, FindsOrphansInClasslessAndIpv6Zones) {
    zones.classless[host(0)] = {{host(0), host(63)}, {"0/26.2.0.192.in-addr.arpa", {{host(53)}}}};
    zones.reverse["ip6.arpa"] = {"ip6.arpa", {{host(53)}}};
    const Ip address6 = *Ip::from_text("2001:db8::a1f");
    for (const Ip& address : {host(20), address6}) publish({{address}, name(20), foreign_dhcid});
    servers.add_pointer("junk.2.0.192.in-addr.arpa", name(20), foreign_dhcid);
    for (const Ip& address : {host(20), address6}) {
        config.family = address.is_v4() ? Family::V4 : Family::V6;
        const RepairReport report = run();
        ASSERT_EQ(report.orphaned, 2U);
        EXPECT_EQ(report.findings[1].type, DnsType::Ptr);
        EXPECT_EQ(report.findings[1].address, address);
    }
}

}  // namespace
}  // namespace leasehold
