#include "server/dns/dns_service.h"

#include <atomic>
#include <future>

#include "control/controlled_frontend.h"
#include "domain/settings/process_settings.h"
#include "server/dns/event_log.h"
#include "store/memory/memory_lease_store.h"
#include "tests/server/dns/fake_dns_server.h"
#include "tests/server/log_file.h"

namespace leasehold::wire_test {
namespace {

class DnsKeepers : public testing::Test {
  protected:
    void load(bool enable_updates) {
        auto config = std::make_shared<Config>();
        config->dhcp_ddns = {enable_updates, fake.server.address, fake.server.port};
        auto process = std::make_shared<ProcessSettings>();
        process->dns.emplace().forward["example.org"] = {"example.org", {fake.server}};
        service.prepare({config, nullptr, process}, {}).value().apply();
    }
    std::string keeper() { return database->dns().backlog(Family::V4, "dns4").value().keeper; }

    FakeDnsServer fake;
    LogFile file;
    Counters counters;
    std::shared_ptr<MemoryDatabase> database =
        std::make_shared<MemoryDatabase>([] { return DatabaseTime{wall_now().us}; });
    std::atomic<unsigned> opened = 0;
    std::function<bool()> connects = [] { return true; };
    /// A keeper's first call is about its duty.
    struct UnreliableDuties final : DutyStore {
        explicit UnreliableDuties(DnsKeepers& fixture) : of(fixture) {}
        Result<DutyState> take_duty(const DutyClaim& claim, Duration length) override {
            ++calls;
            if (!of.connects()) return fail("the database is away");
            return of.database->duties().take_duty(claim, length);
        }
        Result<void> release_duty(const DutyClaim& claim) override {
            return of.database->duties().release_duty(claim);
        }
        Result<DutyHolders> holders() override { return of.database->duties().holders(); }

        DnsKeepers& of;
        std::atomic<unsigned> calls = 0;
    } duties{*this};
    DnsService service{{"a",
                        [this](const SessionPurpose&) {
                            ++opened;
                            Stores stores = memory_stores(database, Random(1));
                            stores.duties = &duties;
                            return stores;
                        },
                        file.log(), counters}};
};

TEST_F(DnsKeepers, AReloadSwitchesTheKeeperOnAndOff) {
    load(false);
    service.start();
    load(true);
    ASSERT_TRUE(test::eventually([&] { return keeper() == "a"; }));
    FrontendStatus on, off;
    EXPECT_TRUE(test::eventually([&] {
        service.report(on);
        return on.dns.contains(Family::V4);
    }));
    load(true);
    load(false);
    service.report(off);
    EXPECT_TRUE(off.dns.empty());
    EXPECT_TRUE(service.stop(seconds(60)));
    EXPECT_EQ(keeper(), "");
    EXPECT_EQ(opened, 1U);
}

TEST_F(DnsKeepers, SendsUpdatesOnceTheDatabaseIsBack) {
    DnsRecord orphan{.id = {Ip::v4(0xc0000201), 1}, .name = "pc.example.org", .dhcid = Bytes(35)};
    orphan.forward = DnsState::Present;
    ASSERT_TRUE(database->dns().request({&orphan, 1}));
    connects = [this] { return duties.calls > 1; };
    load(true);
    service.start();
    EXPECT_TRUE(test::eventually([&] {
        if (fake.has_datagram()) fake.reply(answer_to(fake.receive()));
        return counters.value(Counter::DnsRecordsRemoved) == 1;
    }));
    EXPECT_TRUE(service.stop(seconds(60)));
    EXPECT_NE(file.text().find("[kea-dhcp4.ddns] LEASEHOLD_DNS_REMOVED IPv4: pc.example.org"),
              std::string::npos);
    EXPECT_NE(file.text().find("LEASEHOLD_DNS_DATABASE"), std::string::npos);
}

TEST_F(DnsKeepers, NeitherAReloadNorStopWaitsForAHangingDatabase) {
    std::promise<bool> answer;
    connects = [later = answer.get_future().share()] { return later.get(); };
    load(true);
    service.start();
    EXPECT_TRUE(test::eventually([&] { return duties.calls == 1; }));
    load(false);
    EXPECT_FALSE(service.stop(milliseconds(10)));
    answer.set_value(false);
    EXPECT_TRUE(service.stop(seconds(60)));
}

TEST_F(DnsKeepers, CountsEveryEventButLimitsTheLines) {
    DnsEventLog events(Family::V4, file.log(), counters);
    const MonotonicTime start{seconds(100).us};
    for (int i = 0; i < 100; ++i) {
        events.note(DnsEvent::NoZone, "pc", start);
        events.note(DnsEvent::Added, "pc", start);
    }
    events.note(DnsEvent::NoZone, "pc", start + kLogLimitPeriod);
    events.tick(start + kLogLimitPeriod);
    EXPECT_EQ(counters.value(Counter::DnsNoZone), 101U);
    EXPECT_EQ(counters.value(Counter::DnsRecordsAdded), 100U);
    const std::string text = file.text();
    EXPECT_EQ(std::ranges::count(text, '\n'), kLinesMax + 3);
    EXPECT_NE(text.find("(100 times since"), std::string::npos);
    EXPECT_NE(text.find("omitted 80 more lines"), std::string::npos);
}

}  // namespace
}  // namespace leasehold::wire_test
