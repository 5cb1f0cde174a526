#include "server/packets/observer_packets.h"

#include <gtest/gtest.h>

#include <atomic>
#include <deque>
#include <sstream>
#include <thread>

#include "domain/v6/engine6.h"
#include "server/packets/packet_text.h"
#include "server/runtime/clock.h"
#include "tests/server/lab.h"
#include "tests/server/lab6.h"
#include "tests/server/log_file.h"

namespace leasehold {
namespace {

std::string line_of(const Event& event, Packet4 packet = selecting("192.0.2.10"),
                    LogSeverity severity = LogSeverity::Info) {
    LogFile file(severity, kDebugBasic);
    Counters counters;
    // The request points into its configuration.
    World world;
    PacketObserver(file.log(), counters).decided(world.read(std::move(packet)), event);
    return file.text();
}

TEST(PacketObserver, LabelsTheClientAsKeaDoes) {
    EXPECT_EQ(label_of(discover(1)), "[hwtype=1 02:00:00:00:00:01], cid=[no info], tid=0x1234");
    EXPECT_EQ(label_of(with(discover(1), option4::kClientIdentifier, hex("01aabb"))),
              "[hwtype=1 02:00:00:00:00:01], cid=[01:aa:bb], tid=0x1234");
}

TEST(PacketObserver, SaysALeaseInOneLineWithKeasId) {
    EXPECT_EQ(line_of({EventKind::Allocated, ip("192.0.2.10"), {}, 3600}),
              "INFO  [kea-dhcp4.leases] DHCP4_LEASE_ALLOC [hwtype=1 02:00:00:00:00:01], "
              "cid=[no info], tid=0x1234: lease 192.0.2.10 has been allocated for 3600 seconds\n");
}

TEST(PacketObserver, EveryEventHasItsId) {
    const std::pair<EventKind, const char*> ids[] = {
        {EventKind::Offered, " DHCP4_LEASE_OFFER "},
        {EventKind::Renewed, " DHCP4_LEASE_ALLOC "},
        {EventKind::Reused, " DHCP4_LEASE_REUSE "},
        {EventKind::RenewedInOutage, " LEASEHOLD_LEASE_TOLD_AGAIN "},
        {EventKind::Released, " DHCP4_RELEASE "},
        {EventKind::ReleaseIgnored, " DHCP4_RELEASE_FAIL "},
        {EventKind::Declined, " DHCP4_DECLINE_LEASE "},
        {EventKind::DeclineIgnored, " DHCP4_DECLINE_LEASE_NOT_FOUND "},
        {EventKind::FoundInUse, " DHCP4_SERVER_INITIATED_DECLINE "},
        {EventKind::Informed, " DHCP4_INFORM_DIRECT_REPLY "},
        {EventKind::Refused, " DHCP4_PACKET_NAK_0004 "},
        {EventKind::NotForUs, " DHCP4_PACKET_DROP_0003 "},
        {EventKind::UnknownClient, " DHCP4_NO_LEASE_INIT_REBOOT "},
        {EventKind::NoSubnet, " DHCP4_SUBNET_SELECTION_FAILED "},
        {EventKind::PoolExhausted, " ALLOC_ENGINE_V4_ALLOC_FAIL "},
        {EventKind::LeaseLimit, " LEASEHOLD_LEASE_LIMIT "},
        {EventKind::DeclineLimit, " LEASEHOLD_DECLINE_LIMIT "},
        {EventKind::LostRace, " ALLOC_ENGINE_V4_LOST_RACE "},
        {EventKind::Outdated, " DHCP4_PACKET_OUTDATED "},
        {EventKind::Malformed, " DHCP4_PACKET_DROP_0007 "},
    };
    for (const auto& [kind, id] : ids) {
        const std::string line =
            line_of({kind, ip("192.0.2.10"), "a detail"}, discover(), LogSeverity::Debug);
        EXPECT_NE(line.find(id), std::string::npos) << line;
    }
}

TEST(PacketObserver, LogsAFailedSendWithTheIdOfItsFamily) {
    LogFile file(LogSeverity::Info, kDebugBasic);
    Counters counters;
    PacketObserver(file.log(), counters).send_failed(Family::V6, {"no route"});
    EXPECT_NE(file.text().find(" DHCP6_PACKET_SEND_FAIL no route"), std::string::npos);
}

TEST(PacketObserver, CountsUnderKeasNames) {
    const Log log = silent_log();
    Counters counters;
    PacketObserver observer(log, counters);
    observer.received(datagram(discover()));
    observer.received({{1, 2, 3}, by_broadcast(), kHostNow});
    observer.malformed({{1, 2, 3}, by_broadcast(), kHostNow}, {"too short"});
    observer.batch(3);
    observer.batch(2);
    observer.store_failed(Family::V4, {"away"}, 5);
    EXPECT_EQ(counters.value(Counter::Received), 2U);
    EXPECT_EQ(counters.value(Counter::DiscoverReceived), 1U);
    EXPECT_EQ(counters.value(Counter::UnknownReceived), 1U);
    EXPECT_EQ(counters.value(Counter::ParseFailed), 1U);
    EXPECT_EQ(counters.value(Counter::BatchLargest), 3U);
    EXPECT_EQ(counters.value(Counter::ProcessingFailed), 5U);
    EXPECT_EQ(counters.text().substr(0, 42), "pkt4-received=2 pkt4-discover-received=1 p");
    EXPECT_NE(counters.text().find("batch-largest=3"), std::string::npos);
}

TEST(PacketObserver, CountsAFailureInTheFamilyOfItsMessages) {
    const Log log = silent_log();
    Counters counters({Family::V4, Family::V6});
    PacketObserver observer(log, counters);
    observer.store_failed(Family::V6, {"away"}, 5);
    observer.send_failed(Family::V6, {"no route"});
    EXPECT_EQ(counters.value(counter_of(Family::V6, Counter::ProcessingFailed)), 5U);
    EXPECT_EQ(counters.value(counter_of(Family::V6, Counter::SendFailed)), 1U);
    EXPECT_EQ(counters.value(Counter::ProcessingFailed) + counters.value(Counter::SendFailed), 0U);
}

TEST(PacketObserver, CountsDhcp6UnderItsOwnNames) {
    LogFile file;
    Counters counters({Family::V6});
    PacketObserver observer(file.log(), counters);
    observer.received(datagram(solicit()));
    observer.received(datagram(message6(MessageType6::Rebind)));
    observer.malformed(datagram(solicit()), {"too short"});
    const Config config = small_config6();
    const auto request =
        read_request6(solicit(), by_multicast(), config, {{}, {kServerDuid}}).value();
    observer.decided(request, {EventKind::PoolExhausted, {}, {}});
    observer.decided(request, {EventKind::Renewed, ip("2001:db8:1::10"), {}, 3600});
    Event reused{EventKind::Reused, ip("2001:db8:1::10"), {}, 3600};
    observer.decided(request, reused);
    reused.prefix_length = 56;
    observer.decided(request, reused);
    const std::string text = counters.text();
    for (const char* counted :
         {"pkt6-received=2 pkt6-solicit-received=1 ", " pkt6-rebind-received=1 ",
          " pkt6-parse-failed=1 ", " v6-allocation-fail=1 ", " leases-renewed=1 ",
          " subnet[1].v6-allocation-fail=1", " subnet[1].v6-ia-na-lease-reuses=1",
          " subnet[1].v6-ia-pd-lease-reuses=1"}) {
        EXPECT_NE(text.find(counted), std::string::npos) << counted << " in " << text;
    }
    EXPECT_EQ(text.find("pkt4"), std::string::npos) << text;
    EXPECT_NE(file.text().find(" DHCP6_LEASE_RENEW duid=[00:03:00:01:02:00:00:00:00:01], tid="),
              std::string::npos)
        << file.text();
}

TEST(PacketObserver, SaysHowLongADelegatedPrefixIs) {
    LogFile file;
    Counters counters({Family::V6});
    const Config config = small_config6();
    const auto request =
        read_request6(solicit(), by_multicast(), config, {{}, {kServerDuid}}).value();
    Event event{EventKind::Allocated, ip("2001:db8:100::"), {}, 3600};
    event.prefix_length = 56;
    PacketObserver(file.log(), counters).decided(request, event);
    EXPECT_NE(file.text().find(" DHCP6_PD_LEASE_ALLOC "), std::string::npos) << file.text();
    EXPECT_NE(file.text().find(": lease 2001:db8:100::/56 has been allocated for 3600 seconds"),
              std::string::npos)
        << file.text();
}

/// What an observer that hears of this event has counted, beside nothing.
std::string counted(const World& world, const Event& event) {
    const Log log = silent_log();
    Counters counters;
    PacketObserver(log, counters).decided(world.read(discover()), event);
    std::string all;
    std::istringstream words(counters.text());
    for (std::string word; words >> word;) {
        if (!word.ends_with("=0")) all += word + " ";
    }
    return all;
}

TEST(PacketObserver, CountsAllocationsThatFailedAsKeaDoes) {
    World world;
    EXPECT_EQ(counted(world, {EventKind::PoolExhausted, {}, {}}),
              "v4-allocation-fail=1 v4-allocation-fail-subnet=1 v4-allocation-fail-classes=1 "
              "subnet[1].v4-allocation-fail=1 subnet[1].v4-allocation-fail-subnet=1 "
              "subnet[1].v4-allocation-fail-classes=1 ");
    world.config.shared_networks = {{"floor", {1}}};
    world.subnet().network = 0;
    world.subnet().pools.clear();
    EXPECT_EQ(counted(world, {EventKind::PoolExhausted, {}, {}}),
              "v4-allocation-fail-shared-network=1 v4-allocation-fail-no-pools=1 "
              "v4-allocation-fail-classes=1 subnet[1].v4-allocation-fail-shared-network=1 "
              "subnet[1].v4-allocation-fail-no-pools=1 subnet[1].v4-allocation-fail-classes=1 ");
}

// The thread that reads the sockets and the one that pings.
TEST(PacketObserver, TwoThreadsThatDropAtOnceWriteOneLine) {
    constexpr int kRounds = 3000;
    const Datagram dropped = datagram(discover());
    const Queued queued{dropped, peek4(dropped.wire)};
    LogFile file;
    Counters counters;
    std::deque<PacketObserver> observers;
    for (int round = 0; round < kRounds; ++round) observers.emplace_back(file.log(), counters);
    std::atomic<int> arrived = 0;
    const auto drop = [&] {
        int due = 0;
        for (PacketObserver& observer : observers) {
            due += 2;
            ++arrived;
            while (arrived < due) continue;  // a thread that sleeps comes too late
            observer.queue_full(queued);
        }
    };
    std::jthread other(drop);
    drop();
    other.join();
    const std::string text = file.text();
    std::size_t lines = 0;
    for (std::size_t at = 0; (at = text.find("DHCP4_PACKET_QUEUE_FULL", at)) != text.npos; ++at)
        ++lines;
    EXPECT_EQ(lines, kRounds);
}

TEST(PacketObserver, CountsWhatAFloodCostsByWhereItCameFrom) {
    Event crowded{EventKind::Offered, ip("192.0.2.10"), {}};
    crowded.not_kept = true;
    EXPECT_EQ(counted({}, crowded), "offers-not-kept=1 from[eth0].offers-not-kept=1 ");

    LogFile file;
    Counters counters;
    PacketObserver observer(file.log(), counters);
    const Datagram dropped = datagram(relayed(discover(), "192.0.2.254"));
    for (int i = 0; i < 3; ++i) observer.queue_full({dropped, peek4(dropped.wire)});
    EXPECT_EQ(counters.value(Counter::QueueFull), 3U);
    EXPECT_NE(counters.text().find(" from[192.0.2.254].pkt4-queue-full=3"), std::string::npos);
    EXPECT_EQ(file.text(),
              "WARN  [kea-dhcp4.packets] DHCP4_PACKET_QUEUE_FULL more comes in than can be "
              "answered: 1 messages were dropped, the last one came by 192.0.2.254\n");
}

// People search for who had an address, and nobody for who was offered one.
TEST(PacketObserver, SumsUpWhatAFloodRepeatsButNotLeases) {
    LogFile file;
    Counters counters;
    World world;
    PacketObserver observer(file.log(), counters);
    const auto lines = [&](const std::string& word) {
        std::istringstream all(file.text());
        std::size_t count = 0;
        for (std::string line; std::getline(all, line);) count += line.find(word) != line.npos;
        return count;
    };
    for (std::uint8_t client = 0; client < 200; ++client) {
        const Request4 request = world.read(discover(client));
        observer.decided(request, {EventKind::Offered, ip("192.0.2.10"), {}});
        observer.decided(request, {EventKind::Allocated, ip("192.0.2.10"), {}, 3600});
    }
    EXPECT_EQ(lines("DHCP4_LEASE_ALLOC"), 200U);
    EXPECT_LE(lines("DHCP4_LEASE_OFFER"), 2 * kLinesMax);  // the second may change meanwhile
    observer.tick(MonotonicTime::never());
    EXPECT_GE(lines(" more of these lines within a second are left out"), 1U);

    for (int i = 0; i < 200; ++i) {
        observer.decided(world.read(discover(7)), {EventKind::Renewed, ip("192.0.2.10"), {}, 3600});
    }
    EXPECT_LE(lines("has been extended"), 2 * kLinesMaxForClient);
    observer.tick(MonotonicTime::never());
    EXPECT_GE(lines("DHCP4_LEASE_ALLOC [hwtype=1 02:00:00:00:00:07], cid=[no info]: "), 1U);
}

TEST(PacketObserver, CountsSoManyPlacesAtMost) {
    Counters counters;
    for (int i = 0; i < 1000; ++i) counters.add_from(std::to_string(i), Counter::QueueFull);
    EXPECT_EQ(counters.by_place().size(), 256U);
    EXPECT_EQ(counters.value(Counter::QueueFull), 1000U);
}

TEST(PacketObserver, CountsAnswersByTheirType) {
    const Log log = silent_log();
    Counters counters;
    PacketObserver observer(log, counters);
    World world;
    const Request4 request = world.read(discover());
    observer.sent(request, *world.hear(discover()).reply, milliseconds(3));
    observer.sent(request, *world.hear(selecting("192.0.2.10")).reply, milliseconds(3));
    observer.sent(request, *world.hear(selecting("203.0.113.1")).reply, milliseconds(3));
    EXPECT_EQ(counters.value(Counter::Sent), 3U);
    EXPECT_EQ(counters.value(Counter::OfferSent), 1U);
    EXPECT_EQ(counters.value(Counter::AckSent), 1U);
    EXPECT_EQ(counters.value(Counter::NakSent), 1U);
    EXPECT_EQ(counters.histograms().at(Counter::NakSent).sum(), 3000U);
}

TEST(PacketObserver, MeasuresDatabasesAndBatches) {
    const Log log = silent_log();
    Counters counters;
    PacketObserver observer(log, counters);
    observer.asked(DatabaseCall::Write, milliseconds(7), true);
    observer.asked(DatabaseCall::Write, milliseconds(1), false);
    observer.batch(5);
    EXPECT_EQ(counters.value(Counter::DatabaseWritesFailed), 1U);
    EXPECT_EQ(counters.histograms().at(Counter::DatabaseWrites).sum(), 8000U);
    EXPECT_EQ(counters.histograms().at(Counter::Batches).count(3), 1U) << "above 4, up to 8";
}

TEST(PacketObserver, TellsOfOptionsThatTheClientHasNoRoomFor) {
    LogFile file;
    Counters counters;
    World world;
    PacketObserver observer(file.log(), counters);
    const Request4 request = world.read(discover());
    Reply4 reply = *world.hear(discover()).reply;
    observer.sent(request, reply, milliseconds(3));
    EXPECT_EQ(file.text().find("LEASEHOLD_OPTIONS_LEFT_OUT"), std::string::npos);
    reply.packet.options.set(option4::kVendorOptions, Bytes(600));
    observer.sent(request, reply, milliseconds(3));
    EXPECT_NE(file.text().find("which have no room for these options: 43"), std::string::npos);
}

/// What the log has at INFO of two clients' DISCOVERs and REQUESTs while the first is traced.
class TracedClient : public testing::Test {
  protected:
    void hear(std::vector<Datagram> batch) {
        for (Datagram& one : batch) one.received = monotonic_now();
        (void)responder.respond(batch, into(sent));
    }
    std::size_t count(const std::string& word) const {
        std::size_t found = 0;
        const std::string text = file.text();
        for (std::size_t at = 0; (at = text.find(word, at)) != text.npos; ++at) ++found;
        return found;
    }

    LogFile file;
    Counters counters;
    ClientTraces traces;
    PacketObserver observer{file.log(), counters, &traces};
    Lab lab;
    std::vector<Outgoing> sent;
    Responder responder{lab.store,   lab.config, lab.view,
                        lab.cluster, observer,   [this] { return host_time(lab.now); }};
};

TEST_F(TracedClient, IsToldOfAtEachStep) {
    traces.set({IdentifierType::HwAddress, {2, 0, 0, 0, 0, 1}}, 60, {}, monotonic_now());
    Packet4 named = with(discover(1), option4::kHostName, text("a\nb"));
    hear({datagram(named), datagram(discover(2))});
    const std::string label = " [hwtype=1 02:00:00:00:00:01], cid=[no info], tid=0x1234: ";
    const std::string offered = decoded(sent.front()).yiaddr.text();
    for (const std::string& line : {
             "DEBUG [kea-dhcp4.packets] DHCP4_PACKET_RECEIVED" + label +
                 "DHCPDISCOVER from 0.0.0.0:68 to 255.255.255.255 over interface eth0; "
                 "host-name=0x610a62\n",
             "DHCP4_SUBNET_SELECTED" + label +
                 "subnet 192.0.2.0/24 (id 1) for what comes by eth0\n",
             "LEASEHOLD_LEASES_FOUND" + label +
                 "leases of the client: none; candidates: " + offered + " (free)",
             "DHCP4_LEASE_OFFER" + label + "lease " + offered + " is offered\n",
             "DHCP4_PACKET_SEND" + label + "DHCPOFFER from 192.0.2.1 to " + offered +
                 ":68 on "
                 "interface eth0; yiaddr " +
                 offered + "; ",
         }) {
        EXPECT_EQ(count(line), 1U) << line << "in\n" << file.text();
    }
    hear({request_of(1, offered)});
    EXPECT_EQ(count("LEASEHOLD_LEASES_COMMITTED" + label + "leases written: " + offered +
                    "/32 for 1000 seconds; ended: none\n"),
              1U)
        << file.text();
    EXPECT_EQ(count("DEBUG"), count(label) - 2) << "an offer and a lease are at INFO";
    EXPECT_EQ(count("02:00:00:00:00:02"), 1U) << "the other client's offer";
}

TEST_F(TracedClient, IsToldOfWithItsClassesAndReservation) {
    traces.set({IdentifierType::HwAddress, {2, 0, 0, 0, 0, 1}}, 60, {}, monotonic_now());
    World world;
    Reservation host;
    host.identifier = {IdentifierType::HwAddress, {2, 0, 0, 0, 0, 1}};
    host.subnet_id = 1;
    host.address = ip("192.0.2.50");
    world.config.reservations = Reservations({host});
    world.config.host_identifiers = {IdentifierType::HwAddress};
    world.config.classifies = true;
    observer.understood(world.read(discover(1)));
    EXPECT_EQ(count("; classes ALL, KNOWN; the reservation of hw-address=02:00:00:00:00:01 has "
                    "192.0.2.50\n"),
              1U)
        << file.text();
    host.identifier.value = {9};
    world.config.reservations = Reservations({host});
    observer.understood(world.read(discover(1)));
    EXPECT_EQ(count("; classes ALL, UNKNOWN; no reservation by hw-address=02:00:00:00:00:01\n"), 1U)
        << file.text();
}

TEST_F(TracedClient, HearsWhyNobodyAnswers) {
    traces.set({IdentifierType::HwAddress, {2, 0, 0, 0, 0, 1}}, 60, {}, monotonic_now());
    lab.store.fail_look_up = true;
    hear({datagram(discover(1)), datagram(discover(2))});
    EXPECT_EQ(count("the client hears nothing, since the database failed: the database is away"),
              1U);
    observer.copied(datagram(discover(1)));
    observer.copied(datagram(discover(2)));
    EXPECT_EQ(count("DHCP4_PACKET_DROP_0011 hw-address=02:00:00:00:00:01: a copy of"), 1U);
    EXPECT_EQ(count("DHCP4_PACKET_DROP_0011"), 1U);
}

TEST_F(TracedClient, CannotFloodTheLog) {
    traces.set({IdentifierType::HwAddress, {2, 0, 0, 0, 0, 1}}, 60, {}, monotonic_now());
    const MonotonicTime start = monotonic_now();
    for (int i = 0; i < 300; ++i) hear({datagram(discover(1))});
    const auto time = static_cast<std::size_t>((monotonic_now() - start).us / 1'000'000);
    EXPECT_LE(count("DHCP4_PACKET_RECEIVED"), (time + 2) * kLinesMaxForClient);
    observer.tick(MonotonicTime::never());
    EXPECT_GE(count("DHCP4_PACKET_RECEIVED hw-address=02:00:00:00:00:01: "), 1U);
}

TEST_F(TracedClient, MayBeOneOfDhcp6) {
    traces.set({IdentifierType::Duid, hex("00030001020000000001")}, 60, {}, monotonic_now());
    const Config config = small_config6();
    const auto request =
        read_request6(solicit(), by_multicast(), config, {{}, {kServerDuid}}).value();
    observer.understood(request);
    EXPECT_EQ(count("DHCP6_PACKET_RECEIVED duid=[00:03:00:01:02:00:00:00:00:01], tid="), 1U)
        << file.text();
    EXPECT_EQ(count("DHCP6_SUBNET_SELECTED"), 1U);
}

TEST(PacketObserver, RefusalIsCountedAndSaysWhy) {
    LogFile file;
    Counters counters;
    World world;
    PacketObserver(file.log(), counters)
        .refused(world.read(selecting("192.0.2.10")), "hostname is not UTF-8");
    EXPECT_EQ(counters.value(Counter::Refused), 1U);
    EXPECT_NE(file.text().find("WARN  [kea-dhcp4.bad-packets] DHCP4_PACKET_PROCESS_REFUSED"),
              std::string::npos);
    EXPECT_NE(file.text().find("hostname is not UTF-8"), std::string::npos);
}

}  // namespace
}  // namespace leasehold
