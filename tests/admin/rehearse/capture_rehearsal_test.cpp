// Which differences a rehearsal reports, and which it must not.

#include "admin/rehearse/capture_rehearsal.h"

#include <sstream>

#include "codec/ia.h"
#include "codec/option_defs6.h"
#include "tests/admin/admin_words.h"
#include "tests/admin/rehearse/old_traffic.h"

namespace leasehold::test {
namespace {

Bytes octets_of(std::string_view text) { return to_bytes(as_bytes(text)); }
Packet4 discover_of(std::uint8_t client) { return client_message(MessageType4::Discover, client); }

Packet4 request_of(std::uint8_t client, std::uint8_t host, bool selects = true) {
    Packet4 packet = client_message(MessageType4::Request, client);
    packet.options.set_ip4(option4::kRequestedAddress, in_subnet(host));
    if (selects) packet.options.set_ip4(option4::kServerIdentifier, in_subnet(3));
    return packet;
}

class CaptureRehearsalTest : public testing::Test {
  protected:
    void see(const Packet4& packet) { frames_.emplace_back(now_, as_ip_packet(packet)); }
    void see(const Packet6& packet) {
        const Bytes payload = encode(packet);
        Writer out;
        out.u64(0x6000000000001101);
        out.bytes(Ip::from_text("fe80::1")->bytes());
        out.bytes(kAllRelaysAndServers6.bytes());
        out.u16(kClientPort6);
        out.u16(kServerPort6);
        out.u32(static_cast<std::uint32_t>(payload.size() + 8) << 16U);
        out.bytes(payload);
        frames_.emplace_back(now_, out.take());
    }
    void answer(const Packet4& request, std::uint8_t host, std::uint32_t lifetime = 3600) {
        now_ = now_ + seconds(1);
        see(request);
        see(old_reply(request, host, lifetime));
    }
    void join(std::uint8_t client, std::uint8_t host, std::uint32_t lifetime = 3600) {
        answer(discover_of(client), host, lifetime);
        answer(request_of(client, host), host, lifetime);
    }
    void store(std::uint8_t client, std::uint8_t host, std::int64_t begins_in_s) {
        Lease& lease = stored_.emplace_back();
        lease.address = in_subnet(host);
        lease.subnet_id = 1;
        lease.hwaddr = {2, 0, 0, 0, 0, client};
        lease.owner = owner_key(LeaseKind::V4, 1, 0, {.value = {1, 2, 0, 0, 0, 0, client}});
        lease.valid_lifetime = 3600;
        lease.changed_at = now_ + seconds(begins_in_s);
        lease.expires_at = lease.changed_at + seconds(3600);
    }

    void expect_causes(std::size_t count, const std::vector<std::string>& parts = {}) {
        const LoadedConfig loaded = parse_config(config_, "new.yaml");
        ASSERT_TRUE(loaded.errors.empty()) << loaded.errors.front().text();
        RehearsalSite site(loaded.configs, loaded.configs.main_family());
        for (const Lease& lease : stored_) site.leases().add_stored(lease);
        CaptureRehearsal rehearsal;
        rehearsal.add_family(site, settings_);
        for (const auto& [at, bytes] : frames_) rehearsal.add({FrameFormat::RawIp, at, bytes});
        std::ostringstream out;
        EXPECT_EQ(rehearsal.finish(out).value(), count) << out.str();
        expect_says(out.str(), parts);
        missing_ = site.leases().missing(now_);
        is_complete_ = rehearsal.is_complete() && !rehearsal.has_other_family();
    }

    std::string config_ = moved_config();
    CaptureSettings settings_;
    DatabaseTime now_{seconds(1'700'000'000).us};
    std::vector<std::pair<DatabaseTime, Bytes>> frames_;
    std::vector<Lease> stored_;
    std::vector<LeaseBook::Missing> missing_;
    bool is_complete_ = false;
};

TEST_F(CaptureRehearsalTest, FollowsTheOldServersChoicesAndIgnoresCopies) {
    join(1, 77);
    see(request_of(1, 77));
    see(old_reply(discover_of(1), 78));  // the partner's late offer
    answer(request_of(2, 20, /*selects=*/false), 20);
    expect_causes(0, {"saw 2 clients, and compared 3 answers"});
}

TEST_F(CaptureRehearsalTest, CountsEachClientOnceAndEscapesItsText) {
    config_ = moved_config("", "boot-file-name: new, option-data: [{code: 3, data: 192.0.2.9}],");
    for (Packet4 request : {discover_of(1), request_of(1, 20), discover_of(2)}) {
        request.options.set(option4::kVendorClass, octets_of("phone\x1b\n"));
        Packet4 reply = old_reply(request, static_cast<std::uint8_t>(19 + request.xid));
        reply.options.set_ip4(150, in_subnet(5));
        reply.options.set_ip4(option4::kRouters, in_subnet(1));
        reply.file = "old";
        reply.siaddr = in_subnet(2);
        see(request);
        see(reply);
    }
    expect_causes(4, {"2 clients would lose option 150", R"(phone\x1b\x0a (2))", "192.0.2.0/24 (2)",
                      "was 192.0.2.1; would be 192.0.2.9; from subnet 192.0.2.0/24",
                      "another value of boot-file-name", "lose next-server"});
    settings_.ignored = {"150", "routers", "boot-file-name", "next-server"};
    expect_causes(0);
}

TEST_F(CaptureRehearsalTest, AcceptsOtherFormsOfTheSameValues) {
    config_ = moved_config(
        "boot-file-name: boot, option-data: [{code: 6, data: 192.0.2.2}, {code: 15, data: org},"
        "{code: 119, data: 'x.org, y.org'}, {code: 43, csv-format: false, data: '010107020108'}],");
    Packet4 request = discover_of(1);
    request.options.set(option4::kHostName, octets_of("My_PC"));
    request.options.set(option4::kClientIdentifier, {1, 2, 3});
    Packet4 reply = old_reply(request, 20);
    reply.options.set(15, {'o', 'r', 'g', 0});
    reply.options.set_ip4(28, in_subnet(255));
    reply.options.set(43, {2, 1, 8, 1, 1, 7, 255});
    reply.options.set_u32(58, 1700);
    reply.options.set_u32(59, 3050);
    reply.options.set(67, {'b', 'o', 'o', 't', 0});
    reply.options.set(119, {1, 'x', 3, 'o', 'r', 'g', 0, 1, 'y', 3, 'o', 'r', 'g', 0});
    see(request);
    see(reply);
    expect_causes(0);
    frames_.pop_back();
    reply.options.set(option4::kHostName, octets_of("printer"));
    reply.options.set_u32(58, 600);
    reply.options.erase(15);
    see(reply);
    expect_causes(3, {"was 'printer'", "another renew-timer", "gain option 15"});
}

TEST_F(CaptureRehearsalTest, ExcusesTheMcltOnceTheClientGetsTheFullLifetime) {
    join(1, 20, 600);
    expect_causes(1, {"longer valid-lifetime", "MCLT", "from the global scope"});
    answer(request_of(1, 20, false), 20);
    expect_causes(0);
}

TEST_F(CaptureRehearsalTest, TellsCachedLeasesFromChangedLifetimes) {
    join(1, 20);
    now_ = now_ + seconds(599);
    answer(request_of(1, 20, false), 20, 3000);
    answer(request_of(2, 21, false), 21, 3417);
    expect_causes(0);
    join(3, 22, 3000);
    join(4, 23, 3000);
    join(5, 24, 7200);
    expect_causes(2, {"2 clients would get a longer", "1 client would get a shorter"});
}

TEST_F(CaptureRehearsalTest, FindsALostReservationOncePerClient) {
    join(1, 200);
    expect_causes(1, {"another address: the old one is in no pool"});
    answer(request_of(2, 201, false), 201);
    expect_causes(2, {"refused with DHCPNAK: the address is in no pool"});
}

TEST_F(CaptureRehearsalTest, ReportsARefusalEvenAfterAnIgnoredMove) {
    config_ = moved_config("client-classes: [{name: DROP, test: 'option[60].exists'}],");
    settings_.ignored = {"address"};
    join(1, 200);
    expect_causes(0);
    Packet4 request = discover_of(1);
    request.options.set(option4::kVendorClass, octets_of("system"));
    answer(request, 200);
    expect_causes(1, {"would get no answer"});
}

TEST_F(CaptureRehearsalTest, DoesNotExcuseALifetimeByAnotherSubnet) {
    config_ =
        "Dhcp4: {valid-lifetime: 3600, subnet4: [{id: 1, subnet: 192.0.2.0/25, pools: [{pool: "
        "192.0.2.16/28}]}, {id: 2, subnet: 192.0.2.128/25, pools: [{pool: 192.0.2.192/28}]}]}";
    settings_.ignored = {"1"};
    join(1, 20, 3000);
    Packet4 same = discover_of(1), cached = discover_of(2);
    same.giaddr = cached.giaddr = in_subnet(129);
    answer(same, 200);
    answer(cached, 201, 3417);
    expect_causes(1, {"1 client would get a longer"});
}

TEST_F(CaptureRehearsalTest, MissesALeaseAfterNoImportOrAnOldOne) {
    join(1, 20);
    expect_causes(0);
    EXPECT_FALSE(missing_.at(0).is_new);
    store(1, 20, -7200);
    expect_causes(0);
    EXPECT_EQ(missing_.size(), 1U);
}

TEST_F(CaptureRehearsalTest, ReportsAChangedSubnetIdUnlessTheFrontendsWouldFixIt) {
    store(1, 20, -600);
    Packet4 renewal = client_message(MessageType4::Request, 1);
    renewal.ciaddr = in_subnet(20);
    answer(renewal, 20);
    expect_causes(0);
    config_.replace(config_.find("id: 1"), 5, "id: 7");
    expect_causes(1, {"the subnet's id differs", "was 1; would be 7"});
    config_.insert(config_.find("subnet4"), "sanity-checks: {lease-checks: fix}, ");
    expect_causes(0);
}

TEST_F(CaptureRehearsalTest, KnowsWhenAnswersWereLeftOut) {
    join(1, 20);
    Packet6 other;
    see(other);
    expect_causes(0);
    EXPECT_TRUE(is_complete_);
    other.type = MessageType6::Reply;
    see(other);
    expect_causes(0);
    EXPECT_FALSE(is_complete_);
    frames_.back().second.pop_back();
    expect_causes(0, {"Truncated"});
    EXPECT_FALSE(is_complete_);
    frames_.back().second = encode(
        UdpPacket{in_subnet(2), in_subnet(1), kServerPort4, kServerPort4, 0, 64, {kBootReply}});
    expect_causes(0, {"Undecodable"});
    EXPECT_FALSE(is_complete_);
    frames_.back().second.at(25) = 3;  // the UDP length
    expect_causes(0, {"Undecodable"});
    EXPECT_FALSE(is_complete_);
}

TEST_F(CaptureRehearsalTest, NamesTheRelayOfALostSubnet) {
    Packet4 request = discover_of(1);
    request.giaddr = *Ip::from_text("203.0.113.1");
    answer(request, 20);
    expect_causes(1, {"would get no answer", "configured for the relay address 203.0.113.1"});
}

TEST_F(CaptureRehearsalTest, ReportsOnlyClientsThatNoServerEverAnswered) {
    for (std::uint8_t client = 1; client <= 3; ++client) see(discover_of(client));
    see(request_of(2, 21));  // to a partner that is not in the capture
    now_ = now_ + seconds(60);
    join(1, 20);
    see(discover_of(4));
    expect_causes(1, {"1 client would now be answered", "02:00:00:00:00:03", "very end"});
}

TEST_F(CaptureRehearsalTest, KnowsWhenTheCaptureHasFilledAPool) {
    for (std::uint8_t host = 10; host <= 99; ++host) join(host, host);
    see(discover_of(1));
    now_ = now_ + seconds(60);
    Packet4 release = client_message(MessageType4::Release, 50);
    release.ciaddr = in_subnet(50);
    see(release);
    see(discover_of(2));
    join(10, 10);
    expect_causes(1, {"1 client would now", "00:02 (was ignored; would be 192.0.2.50"});
}

TEST_F(CaptureRehearsalTest, InfersTheLinkOfDirectClients) {
    Packet4 ignored = discover_of(1), served = discover_of(2);
    ignored.giaddr = served.giaddr = Ip();
    see(ignored);
    answer(served, 20);
    expect_causes(1, {"1 client would now be answered"});
}

TEST_F(CaptureRehearsalTest, DecidesOnlyByStoredLeasesThatAreOlderThanTheRequest) {
    join(1, 20);
    store(1, 30, 600);
    store(2, 20, 600);
    expect_causes(0);
    store(2, 20, -600);
    expect_causes(1, {"the old one is leased to another client"});
}

TEST_F(CaptureRehearsalTest, ComparesAddressesPrefixesAndOptionsOfDhcpv6) {
    const auto configure = [&](const std::string& more) {
        config_ = "Dhcp6: {valid-lifetime: 900, subnet6: [{id: 2, subnet: '2001:db8:2::/64'}, {" +
                  more + ", id: 1, subnet: '2001:db8::/64', pools: [{pool: '2001:db8::/80'}]}]}";
    };
    Packet6 request;
    request.options.set(option6::kClientId, {0, 3, 0, 1, 2, 0, 0, 0, 0, 1});
    Packet6 reply = request;
    request.options.set_u16(option6::kOptionRequest, option6::kDnsServers);
    const Ip address = *Ip::from_text("2001:db8::77"), prefix = *Ip::from_text("2001:db8:8:100::");
    for (Ia ia : {Ia{Ia::Kind::Na, 7, 0, 0, {{address, 128, 600, 900, {}}}, {}},
                  Ia{Ia::Kind::Pd, 7, 0, 0, {{prefix, 56, 600, 900, {}}}, {}}}) {
        write_ia(ia, reply.options);
        ia.addresses.clear();
        write_ia(ia, request.options);
    }
    reply.type = MessageType6::Advertise;
    reply.options.set(option6::kDnsServers, to_bytes(Ip::from_text("2001:db8::53")->bytes()));
    see(request);
    see(reply);
    const std::string same =
        "preferred-lifetime: 600, pd-pools: [{prefix: '2001:db8:8::', prefix-len: 48,"
        "delegated-len: 56}], option-data: [{code: 23, data: '2001:db8::53'}";
    configure(same + "]");
    expect_causes(0);
    configure(same + ", {name: sntp-servers, data: '2001:db8::77'}]");
    expect_causes(1, {"the old one is that of a router, relay or server"});
    configure("preferred-lifetime: 300");
    expect_causes(3, {"no prefix: no pool of prefixes", "lose option 23", "shorter preferred"});
}

TEST(ReplyPairingTest, GivesUpTheOldestRequestWhenItsMemoryIsFull) {
    ReplyPairing pairing;
    CapturedDatagram datagram;
    datagram.udp.payload.resize(ReplyPairing::kSizeMax / 2);
    CapturedMessage message;
    pairing.add_request(datagram, message);
    EXPECT_FALSE(pairing.take_due({}));
    ++message.transaction;
    pairing.add_request(datagram, message);
    EXPECT_TRUE(pairing.take_due({}));
    EXPECT_FALSE(pairing.take_due({}));
}

TEST(ReadFrameTest, FindsTheDatagramInEachFormatDespiteWrongChecksums) {
    Bytes packet = as_ip_packet(discover_of(1));
    ++packet[10];
    ++packet[26];
    const std::pair<FrameFormat, const char*> headers[] = {
        {FrameFormat::Ethernet, "ffffffffffff0200000000010800"},
        {FrameFormat::Ethernet, "ffffffffffff02000000000188a80005810000060800"},
        {FrameFormat::LinuxCooked, "00010001000602000000000100000800"},
        {FrameFormat::LinuxCooked2, "0800000000000007000101060200000000010000"}};
    for (const auto& [format, header] : headers) {
        Bytes frame = from_hex(header + to_hex(packet)).value();
        EXPECT_EQ(std::get<CapturedDatagram>(read_frame({format, {}, frame})).udp.payload,
                  encode(discover_of(1), 1472));
        while (!frame.empty()) {
            frame.pop_back();
            EXPECT_EQ(std::get<FrameFault>(read_frame({format, {}, frame})), FrameFault::Truncated);
        }
    }
}

}  // namespace
}  // namespace leasehold::test
