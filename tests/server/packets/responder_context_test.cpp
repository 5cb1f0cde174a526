// A user_context that a tool writes stays with its client's lease, and reaches no other client.

#include <gtest/gtest.h>

#include "tests/server/lab.h"
#include "tests/server/lab6.h"

namespace leasehold {
namespace {

const std::string kRoom = R"({"room":4})";

/// As lease4-update does, to every lease.
void write_context(Lab& lab, const std::string& context) {
    for (Lease row : lab.database->rows()) {
        const Change forgets{row.address, row.write_id, LeaseState::Released, false, 0};
        row.user_context = context;
        const Writes writes{{forgets}, {{row}}};
        ASSERT_EQ(lab.memory.commit({&writes, 1})->front().kind, Outcome::Kind::Applied);
    }
}

/// Long enough for a renewal to be written.
void let_half_pass(Lab& lab) {
    lab.now = lab.now + seconds(lab.database->rows().at(0).valid_lifetime / 2);
}

void expect_renewed_with(const Lab& lab, const std::string& context) {
    for (const Lease& row : lab.database->rows()) {
        EXPECT_EQ(row.user_context, context);
        EXPECT_EQ(begun_at(row), lab.now);
    }
}

TEST(UserContext, SurvivesARenewalEvenIfItIsWrittenAfterTheLookUp) {
    Lab lab;
    ASSERT_TRUE(lab.hear({datagram(selecting("192.0.2.10"))}));
    let_half_pass(lab);
    lab.store.before_commit = [&] { write_context(lab, kRoom); };
    for (int renewal = 0; renewal < 2; ++renewal) {
        ASSERT_TRUE(lab.hear({datagram(extending("192.0.2.10"))}));
        expect_renewed_with(lab, kRoom);
        let_half_pass(lab);
    }
    EXPECT_EQ(types_of(lab.sent), Types(3, MessageType4::Ack));
}

TEST(UserContext, StandsBesideWhatTheRelaySays) {
    Config config = small_config();
    config.subnets.front().stores_relay_data = true;
    Lab lab(config);
    ASSERT_TRUE(lab.hear({datagram(selecting("192.0.2.10"))}));
    write_context(lab, kRoom);
    let_half_pass(lab);
    const Packet4 renewal = relayed(extending("192.0.2.10"), "192.0.2.254");
    ASSERT_TRUE(
        lab.hear({datagram(with(renewal, option4::kRelayAgentInformation, hex("01010a")))}));
    expect_renewed_with(lab, R"({"ISC":{"relay-agent-info":{"sub-options":"0x01010a"}},"room":4})");
}

TEST(UserContext, IsNotInheritedByTheNextClientOfTheAddress) {
    const std::string address = "192.0.2.10";
    for (const Packet4& last : {extending(address), releasing(address), declining(address)}) {
        Lab lab;
        ASSERT_TRUE(lab.hear({datagram(selecting(address))}));
        write_context(lab, kRoom);
        lab.now = lab.now + seconds(1);
        ASSERT_TRUE(lab.hear({datagram(last)}));
        lab.now = lab.database->rows().at(0).expires_at + seconds(60);
        const Packet4 next = naming_server(wishing(message(MessageType4::Request, 2), address));
        ASSERT_TRUE(lab.hear({datagram(next)}));
        expect_renewed_with(lab, "");
    }
}

TEST(UserContext, SurvivesTheRenewalOfAnIpv6AddressAndPrefix) {
    Lab lab(small_config6());
    lab.cluster.publish(
        std::make_shared<const ClusterView>(ClusterView{{{kServer}, {kServerDuid}}, {}}));
    SharedPoolView view(Family::V6);
    Responder6 responder{lab.store,   lab.config,   view,
                         lab.cluster, lab.observer, [&] { return host_time(lab.now); }};
    const auto send = [&](MessageType6 type) {
        Packet6 packet = message6(type);
        packet.options.append(option6::kServerId, kServerDuid);
        write_ia({Ia::Kind::Na, 1, 0, 0, {}, {}}, packet.options);
        write_ia({Ia::Kind::Pd, 2, 0, 0, {}, {}}, packet.options);
        Datagram sent = datagram(packet);
        sent.received = host_time(lab.now);
        ASSERT_TRUE(responder.respond({&sent, 1}, into(lab.sent)));
    };
    send(MessageType6::Request);
    ASSERT_EQ(lab.rows(), 2U);
    let_half_pass(lab);
    lab.store.before_commit = [&] { write_context(lab, kRoom); };
    send(MessageType6::Renew);
    expect_renewed_with(lab, kRoom);
    EXPECT_EQ(lab.sent.size(), 2U);
}

}  // namespace
}  // namespace leasehold
