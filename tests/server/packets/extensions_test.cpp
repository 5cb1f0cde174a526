// A renewal needs no look-up, and ends as it would have ended with one.

#include <gtest/gtest.h>

#include "tests/server/lab.h"
#include "tests/server/lab6.h"

namespace leasehold {
namespace {

constexpr std::string_view kLeased = "192.0.2.10";

/// Client 1 has had kLeased for half of its lifetime.
struct RenewalLab : Lab {
    explicit RenewalLab(const Packet4& request = selecting(kLeased), Config values = small_config())
        : Lab(std::move(values)) {
        store.extends = true;
        EXPECT_TRUE(hear({datagram(request)}));
        now = now + seconds(500);
        sent.clear();
        store.look_ups = store.commits = 0;
    }
    Lease lease() const { return database->rows().at(0); }
};

Packet4 named(Packet4 packet, std::string_view name) {
    return with(std::move(packet), option4::kHostName, text(name));
}

TEST(Extensions, ARenewalIsOneCommitWithoutALookUp) {
    RenewalLab lab;
    ASSERT_TRUE(lab.hear({datagram(extending(kLeased))}));
    EXPECT_EQ(types_of(lab.sent), Types{MessageType4::Ack});
    EXPECT_EQ(lab.observer.events.back(), EventKind::Renewed);
    EXPECT_EQ(begun_at(lab.lease()), lab.now);
    EXPECT_EQ(lab.store.look_ups, 0U);
    EXPECT_EQ(lab.store.commits, 1U);
}

TEST(Extensions, AStoredNameStaysAndNeedsNoLookUp) {
    RenewalLab lab(named(selecting(kLeased), "printer"));
    ASSERT_TRUE(lab.hear({datagram(extending(kLeased))}));
    EXPECT_EQ(types_of(lab.sent), Types{MessageType4::Ack});
    EXPECT_EQ(lab.lease().hostname, "printer");
    EXPECT_EQ(lab.store.look_ups, 0U);
}

TEST(Extensions, ANewNameIsWrittenBeforeTheAck) {
    RenewalLab lab(named(selecting(kLeased), "printer"));
    ASSERT_TRUE(lab.hear({datagram(named(extending(kLeased), "scanner"))}));
    EXPECT_EQ(types_of(lab.sent), Types{MessageType4::Ack});
    EXPECT_EQ(lab.lease().hostname, "scanner");
}

TEST(Extensions, ARenewalStillCorrectsTheSubnetId) {
    RenewalLab lab;
    Lease of_former_subnet = lab.lease();
    of_former_subnet.subnet_id = 9;
    lab.database->overwrite({&of_former_subnet, 1});
    ASSERT_TRUE(lab.hear({datagram(extending(kLeased))}));
    EXPECT_EQ(types_of(lab.sent), Types{MessageType4::Ack});
    EXPECT_EQ(lab.lease().subnet_id, 1U);
}

TEST(Extensions, AYoungLeaseIsConfirmedWithoutAWrite) {
    RenewalLab lab;
    lab.now = lab.now - seconds(400);
    const Lease before = lab.lease();
    ASSERT_TRUE(lab.hear({datagram(extending(kLeased))}));
    EXPECT_EQ(lab.observer.events.back(), EventKind::Reused);
    EXPECT_EQ(decoded(lab.sent.at(0)).options.u32(option4::kLeaseTime), 900U);
    EXPECT_EQ(lab.lease(), before);
    EXPECT_EQ(lab.observer.conflicts, 0U);
}

TEST(Extensions, AnotherClientsLeaseIsRefusedAndStaysAsItIs) {
    RenewalLab lab;
    const Lease before = lab.lease();
    const Packet4 other = configured(message(MessageType4::Request, 2), kLeased);
    ASSERT_TRUE(lab.hear({datagram(other, by_unicast(kLeased))}));
    EXPECT_EQ(types_of(lab.sent), Types{MessageType4::Nak});
    EXPECT_EQ(lab.lease(), before);
}

TEST(Extensions, ALeaseOutsideThePoolsIsNotExtended) {
    RenewalLab lab;
    const Lease before = lab.lease();
    lab.config.publish(
        std::make_shared<const Config>(config_with_pool("192.0.2.50", "192.0.2.60")));
    ASSERT_TRUE(lab.hear({datagram(extending(kLeased))}));
    EXPECT_EQ(types_of(lab.sent), Types{MessageType4::Nak});
    EXPECT_EQ(lab.lease(), before);
}

TEST(Extensions, AFailedCommitSendsNoAck) {
    RenewalLab lab;
    lab.store.fail_commit = true;
    EXPECT_FALSE(lab.hear({datagram(extending(kLeased))}));
    EXPECT_TRUE(lab.sent.empty());
    EXPECT_EQ(lab.observer.unserved, 1U);
}

TEST(Extensions, AMixedBatchKeepsItsSingleCommit) {
    RenewalLab lab;
    ASSERT_TRUE(lab.hear({datagram(extending(kLeased)), request_of(2, "192.0.2.11")}));
    EXPECT_EQ(types_of(lab.sent), Types(2, MessageType4::Ack));
    EXPECT_EQ(lab.store.commits, 1U);
}

TEST(Extensions, ManyRenewalsAmongOtherMessagesNeedNoLookUpAndShareTheCommit) {
    RenewalLab lab(selecting(kLeased), config_with_pool("192.0.2.10", "192.0.2.99"));
    std::vector<Datagram> requests, renewals;
    for (std::uint8_t n = 20; n < 30; ++n) {
        const std::string address = "192.0.2." + std::to_string(n);
        requests.push_back(request_of(n, address));
        renewals.push_back(datagram(configured(message(MessageType4::Request, n), address)));
    }
    ASSERT_TRUE(lab.hear(requests));
    lab.now = lab.now + seconds(500);
    lab.sent.clear();
    lab.store.questions_asked = lab.store.commits = 0;
    renewals.push_back(request_of(2, "192.0.2.11"));
    ASSERT_TRUE(lab.hear(renewals));
    EXPECT_EQ(types_of(lab.sent), Types(11, MessageType4::Ack));
    EXPECT_EQ(lab.store.questions_asked, 1U);
    EXPECT_EQ(lab.store.commits, 1U);

    lab.now = lab.now + seconds(500);
    lab.sent.clear();
    lab.store.fail_look_up = true;
    renewals.back() = request_of(3, "192.0.2.12");
    EXPECT_FALSE(lab.hear(renewals));
    EXPECT_TRUE(lab.sent.empty());
    EXPECT_EQ(lab.observer.unserved, 11U);
}

TEST(Extensions, AreHardlyTriedWhileTheyFail) {
    RenewalLab lab;
    lab.now = lab.now - seconds(400);
    for (int i = 0; i < 200; ++i) ASSERT_TRUE(lab.hear({datagram(extending(kLeased))}));
    EXPECT_EQ(lab.sent.size(), 200U);
    EXPECT_LE(lab.store.commits, 10U);
    for (int i = 0; i < 70; ++i) {
        lab.now = lab.now + seconds(500);
        lab.store.look_ups = 0;
        ASSERT_TRUE(lab.hear({datagram(extending(kLeased))}));
    }
    EXPECT_EQ(lab.store.look_ups, 0U);
}

TEST(Extensions, RenewAnIpv6AddressAndPrefixTogether) {
    Config config = small_config6();
    config.subnets.front().lifetimes = {86400, 86400, 86400};
    config.subnets.front().preferred = {3600, 3600, 3600};
    Lab lab(std::move(config));
    lab.store.extends = true;
    lab.cluster.publish(
        std::make_shared<const ClusterView>(ClusterView{{{kServer}, {kServerDuid}}, {}}));
    SharedPoolView view(Family::V6);
    Responder6 responder(lab.store, lab.config, view, lab.cluster, lab.observer,
                         [&] { return host_time(lab.now); });
    const auto send = [&](MessageType6 type) {
        Ia na{Ia::Kind::Na, 1, 0, 0, {}, {}}, pd{Ia::Kind::Pd, 2, 0, 0, {}, {}};
        for (const Lease& row : lab.database->rows()) {
            Ia& ia = row.kind == LeaseKind::Na ? na : pd;
            ia.addresses.push_back({row.address, row.prefix_length, 0, 0, {}});
        }
        Packet6 packet = message6(type);
        packet.options.append(option6::kServerId, kServerDuid);
        for (const Ia& ia : {na, pd}) write_ia(ia, packet.options);
        ASSERT_TRUE(responder.respond(std::vector{datagram(packet)}, into(lab.sent)));
    };
    send(MessageType6::Request);
    ASSERT_EQ(lab.rows(), 2U);
    lab.now = lab.now + seconds(1800);
    lab.store.look_ups = 0;
    send(MessageType6::Renew);
    EXPECT_EQ(lab.sent.size(), 2U);
    EXPECT_EQ(lab.store.look_ups, 0U);
    for (const Lease& row : lab.database->rows()) EXPECT_EQ(begun_at(row), lab.now);
}

}  // namespace
}  // namespace leasehold
