// The library `limits` in batches, in races, and with housekeeping. tests/talks/limits has the
// rules.

#include <gtest/gtest.h>

#include "domain/limits/limits.h"
#include "server/database/housekeeping.h"
#include "server/database/subnet_counts.h"
#include "tests/server/lab.h"
#include "tests/server/lab6.h"
#include "tests/server/log_file.h"

namespace leasehold {
namespace {

Config with_subnet_limit(Config config, std::uint32_t addresses) {
    Limits limits;
    limits.subnets[config.subnets.front().id].addresses = addresses;
    limits.has_lease_limits = true;
    config.limits = std::make_shared<const Limits>(std::move(limits));
    return config;
}

Config ten_addresses_limited_to(std::uint32_t addresses) {
    return with_subnet_limit(config_with_pool("192.0.2.10", "192.0.2.19"), addresses);
}

TEST(ResponderLimits, ServesABatchUpToTheLimitInOneCommit) {
    Lab lab(ten_addresses_limited_to(2));
    ASSERT_TRUE(lab.hear(
        {request_of(1, "192.0.2.11"), request_of(2, "192.0.2.12"), request_of(3, "192.0.2.13")}));
    EXPECT_EQ(types_of(lab.sent), (Types{MessageType4::Ack, MessageType4::Ack, MessageType4::Nak}));
    EXPECT_EQ(lab.store.commits, 1U);
    EXPECT_EQ(lab.observer.events.back(), EventKind::ClassLimit);
    EXPECT_EQ(lab.observer.details.back(),
              "the subnet with the id 1 has reached its address-limit");
}

TEST(ResponderLimits, BlamesTheLimitIfADiscoverAsksForTheAddressThatHasTheSlot) {
    Lab lab(ten_addresses_limited_to(1));
    ASSERT_TRUE(lab.hear({request_of(1, "192.0.2.11")}));
    lab.store.look_ups = 0;
    ASSERT_TRUE(lab.hear({datagram(wishing(message(MessageType4::Discover, 2), "192.0.2.11"))}));
    EXPECT_EQ(lab.observer.events, (std::vector{EventKind::Allocated, EventKind::ClassLimit}));
    EXPECT_EQ(lab.store.look_ups, 1U) << "the frontend has searched the pool in vain";
}

TEST(ResponderLimits, BlamesTheLimitIfARequestAsksForTheAddressThatHasTheSlot) {
    Lab lab(with_subnet_limit(small_config6(), 1));
    lab.cluster.publish(std::make_shared<const ClusterView>(ClusterView{{{}, {kServerDuid}}, {}}));
    Responder6 responder(lab.store, lab.config, lab.view, lab.cluster, lab.observer,
                         [] { return kHostNow; });
    for (std::uint8_t client = 1; client <= 2; ++client) {
        Packet6 packet = message6(MessageType6::Request, client);
        packet.options.append(option6::kServerId, kServerDuid);
        write_ia({Ia::Kind::Na, 1, 0, 0, {{ip("2001:db8:1::11"), 128, 0, 0, {}}}, {}},
                 packet.options);
        ASSERT_TRUE(responder.respond(std::vector{datagram(packet)}, into(lab.sent)));
    }
    EXPECT_EQ(lab.observer.events, (std::vector{EventKind::Allocated, EventKind::ClassLimit}));
}

TEST(ResponderLimits, SendsNoNakAfterLostRacesWhileASlotIsFree) {
    Lab lab(ten_addresses_limited_to(2));
    lab.store.always_conflict = true;
    ASSERT_TRUE(lab.hear({request_of(1, "192.0.2.11")}));
    EXPECT_TRUE(lab.sent.empty());
    EXPECT_EQ(lab.observer.events, std::vector{EventKind::LostRace});
}

TEST(ResponderLimits, SendsNoStatusAfterLostRacesWhileASlotIsFree) {
    Lab lab(with_subnet_limit(small_config6(), 2));
    lab.cluster.publish(std::make_shared<const ClusterView>(ClusterView{{{}, {kServerDuid}}, {}}));
    Responder6 responder(lab.store, lab.config, lab.view, lab.cluster, lab.observer,
                         [] { return kHostNow; });
    Packet6 packet = solicit();
    packet.type = MessageType6::Request;
    packet.options.append(option6::kServerId, kServerDuid);
    lab.store.always_conflict = true;
    ASSERT_TRUE(responder.respond(std::vector{datagram(packet)}, into(lab.sent)));
    EXPECT_TRUE(lab.sent.empty());
    EXPECT_EQ(lab.observer.events, std::vector{EventKind::LostRace});
}

TEST(ResponderLimits, ALargeSubnetLimitGoesByTheCount) {
    Lab lab(ten_addresses_limited_to(kSlotsMax + 1));
    const auto count_is = [&](std::int64_t leases) {
        LeaseCounts counts;
        counts.pools[{LeaseKind::V4, 1, 0}].assigned = leases;
        publish_subnet_counts(counts, {lab.config, lab.view, lab.cluster});
    };
    count_is(kSlotsMax);
    ASSERT_TRUE(lab.hear({request_of(1, "192.0.2.11")}));
    count_is(kSlotsMax + 1);
    ASSERT_TRUE(lab.hear({request_of(2, "192.0.2.12")}));
    ASSERT_TRUE(lab.hear({request_of(1, "192.0.2.11")}));
    EXPECT_EQ(types_of(lab.sent), (Types{MessageType4::Ack, MessageType4::Nak, MessageType4::Ack}));
}

TEST(ResponderLimits, HousekeepingDeletesTheSlotsOfEndedLeases) {
    for (const bool keeps_house : {false, true}) {
        Lab lab(ten_addresses_limited_to(2));
        ASSERT_TRUE(lab.hear({request_of(1, "192.0.2.11")}));
        lab.now = lab.now + seconds(1'000'000);
        const Log log = silent_log();
        SharedValue<LeaseCounts> counts;
        const auto open = [&]() -> Result<Stores> {
            return Stores{std::make_unique<MemoryLeaseStore>(lab.database, Random(7))};
        };
        Housekeeping work(ReconnectingStore(open, {}, "housekeeping", log),
                          {{lab.config, lab.view, lab.cluster}}, counts, log);
        if (keeps_house) work.tick(kHostNow);
        EXPECT_EQ(lab.database->forget_slots(), keeps_house ? 0U : 1U);
    }
}

/// A hosts database that puts every client into the class "gold".
class GoldHosts : public HostStore {
  public:
    Result<std::vector<std::vector<Reservation>>> look_up(
        Family /*family*/, std::span<const HostQuestion> questions) override {
        std::vector<std::vector<Reservation>> answers(questions.size());
        for (std::size_t i = 0; i < questions.size(); ++i) {
            if (questions[i].identifiers.empty()) continue;
            Reservation& host = answers[i].emplace_back();
            host.subnet_id = 1;
            host.identifier = questions[i].identifiers.front();
            host.classes = {"gold"};
        }
        return answers;
    }
};

TEST(ResponderLimits, CountsTheClassesOfAHostsDatabaseAndTheOthersOnce) {
    Config config = config_with_pool("192.0.2.10", "192.0.2.19");
    config.asks_hosts_databases = config.classifies = true;
    Limits limits;
    limits.classes["ALL"].rate = parse_rate("3 packets per hour");
    limits.classes["gold"].rate = parse_rate("2 packets per hour");
    limits.has_rates = true;
    config.limits = std::make_shared<const Limits>(std::move(limits));
    Lab lab(std::move(config));
    GoldHosts hosts;
    Responder responder(
        lab.store, lab.config, lab.view, lab.cluster, lab.observer, [] { return kHostNow; },
        &hosts);
    for (std::uint8_t client = 1; client <= 4; ++client) {
        ASSERT_TRUE(responder.respond(std::vector{datagram(discover(client))}, into(lab.sent)));
    }
    EXPECT_EQ(lab.observer.details,
              (std::vector<std::string>{
                  "", "", "the class 'gold' exceeds its rate-limit of 2 packets per hour",
                  "the class 'ALL' exceeds its rate-limit of 3 packets per hour"}));
}

}  // namespace
}  // namespace leasehold
