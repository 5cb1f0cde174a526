// A DHCPv6 message that asks for leases gets a reply, however often its claims fail.

#include <gtest/gtest.h>

#include <functional>
#include <set>

#include "tests/server/lab.h"
#include "tests/server/lab6.h"

namespace leasehold {
namespace {

/// A store that reports a conflict for every exchange that claims a prefix.
struct PrefixesLocked : DirectedStore {
    using DirectedStore::DirectedStore;

    Result<std::vector<Outcome>> commit(std::span<const Writes> batch) override {
        for (const Claim& claim : batch.front().claims) {
            if (!locked || claim.lease.kind != LeaseKind::Pd) continue;
            Outcome outcome{Outcome::Kind::Conflict, {}, {}};
            if (names_the_claim) outcome.lost = claim.lease.address;
            if (at_conflict) at_conflict(batch);
            return std::vector{outcome};
        }
        return DirectedStore::commit(batch);
    }

    bool remember(const Lease& lease) override {
        remembered.push_back(lease);
        return true;
    }

    std::vector<Lease> remembered;
    bool locked = false, names_the_claim = false;
    std::function<void(std::span<const Writes>)> at_conflict;
};

struct RoundsLab {
    DatabaseTime now = kNow;
    MemoryLeaseStore memory{std::make_shared<MemoryDatabase>([this] { return now; }), Random(1)};
    PrefixesLocked store{memory};
    ConfigHolder config;
    SharedPoolView view{Family::V6};
    ClusterHolder cluster{ClusterView{{{}, {kServerDuid}}, {}}};
    ListeningObserver observer;
    Responder6 responder{store, config, view, cluster, observer, [this] { return host_time(now); }};

    explicit RoundsLab(Config values = small_config6()) {
        view.with([&](PoolView& pools) { pools.serve(values.subnets); });
        config.publish(std::make_shared<const Config>(std::move(values)));
    }

    std::vector<Outgoing> hear(std::vector<Datagram> batch) {
        for (Datagram& each : batch) each.received = host_time(now);
        std::vector<Outgoing> sent;
        EXPECT_TRUE(responder.respond(batch, into(sent)));
        return sent;
    }
    /// The associations of the reply; none without a reply.
    std::vector<Ia> say(MessageType6 type, const std::vector<Ia>& ias) {
        const std::vector<Outgoing> sent = hear({asking(type, 1, ias)});
        return sent.empty() ? std::vector<Ia>() : ias_in(sent.front());
    }
    static Datagram asking(MessageType6 type, std::uint8_t client, const std::vector<Ia>& ias) {
        Packet6 packet = message6(type, client);
        packet.options.append(option6::kServerId, kServerDuid);
        for (const Ia& ia : ias) write_ia(ia, packet.options);
        return datagram(packet);
    }
    static std::vector<Ia> ias_in(const Outgoing& sent) {
        return read_ias(decode6(sent.wire).value().options);
    }
};

const Ia kAnyAddress{Ia::Kind::Na, 1, 0, 0, {}, {}}, kAnyPrefix{Ia::Kind::Pd, 1, 0, 0, {}, {}};

bool has_only_a_status(const Ia& ia) {
    return ia.addresses.empty() && ia.options.contains(option6::kStatusCode);
}

TEST(ResponderRounds6, AnswersWithAStatusAfterItsRounds) {
    RoundsLab lab;
    lab.store.always_conflict = true;
    const std::vector<Ia> reply = lab.say(MessageType6::Request, {kAnyAddress, kAnyPrefix});
    ASSERT_EQ(reply.size(), 2U);
    EXPECT_TRUE(has_only_a_status(reply[0]));
    EXPECT_TRUE(has_only_a_status(reply[1]));
    EXPECT_EQ(lab.store.commits, kAttemptsMax);
    EXPECT_EQ(lab.observer.events, std::vector(2, EventKind::LostRace));
}

TEST(ResponderRounds6, ServesTheAssociationsWhoseClaimsDoNotFail) {
    RoundsLab lab;
    lab.store.locked = lab.store.names_the_claim = true;
    const std::vector<Ia> reply = lab.say(MessageType6::Request, {kAnyAddress, kAnyPrefix});
    ASSERT_EQ(reply.size(), 2U);
    EXPECT_EQ(reply[0].addresses.size(), 1U);
    EXPECT_TRUE(has_only_a_status(reply[1]));
    EXPECT_EQ(lab.observer.conflicts, kLossesOfGrantMax);
}

TEST(ResponderRounds6, RemembersAnEndedPrefixThatASmallerOneOverwrites) {
    for (const auto& [length, is_released] : {std::pair{52U, true}, {52U, false}, {56U, true}}) {
        RoundsLab lab;
        Lease old;
        old.kind = LeaseKind::Pd;
        old.address = Ip::from_text("2001:db8:100::").value();
        old.prefix_length = static_cast<std::uint8_t>(length);
        old.valid_lifetime = 60;
        old.owner = {1};
        const Writes claim{{}, {{old}}};
        old = lab.memory.commit({&claim, 1})->front().claimed.at(0);
        const Writes release{{{old.address, old.write_id}}, {}};
        if (is_released) old = lab.memory.commit({&release, 1})->front().changed.at(0);
        lab.now = lab.now + seconds(90);
        Ia wish = kAnyPrefix;
        wish.addresses.push_back({old.address, 56, 0, 0, {}});
        EXPECT_EQ(lab.say(MessageType6::Request, {wish}).at(0).addresses.at(0).address,
                  old.address);
        EXPECT_EQ(lab.store.remembered, length < 56 ? std::vector{old} : std::vector<Lease>());
    }
}

TEST(ResponderRounds6, ExtendsALeaseBesideANewOneThatFails) {
    RoundsLab lab;
    const Ia leased = lab.say(MessageType6::Request, {kAnyAddress}).at(0);
    lab.now = lab.now + seconds(4000);
    lab.store.locked = true;
    const std::vector<Ia> reply = lab.say(MessageType6::Renew, {leased, kAnyPrefix});
    ASSERT_EQ(reply.size(), 2U);
    EXPECT_EQ(reply[0].addresses.at(0).valid, 7200U);
    EXPECT_TRUE(has_only_a_status(reply[1]));
}

TEST(ResponderRounds6, ConfirmsTheRestOfALeaseThatItCannotExtend) {
    RoundsLab lab;
    const Ia leased = lab.say(MessageType6::Request, {kAnyPrefix}).at(0);
    lab.now = lab.now + seconds(4000);
    lab.store.locked = true;
    const std::vector<Ia> reply = lab.say(MessageType6::Renew, {leased});
    ASSERT_EQ(reply.size(), 1U);
    ASSERT_EQ(reply[0].addresses.size(), 1U);
    EXPECT_EQ(reply[0].addresses[0].address, leased.addresses[0].address);
    EXPECT_EQ(reply[0].addresses[0].valid, 3200U);
}

TEST(ResponderRounds6, KeepsAPrefixThatAnotherFrontendHasJustGivenToTheClient) {
    RoundsLab lab;
    const Ia former = lab.say(MessageType6::Request, {kAnyPrefix}).at(0);
    lab.now = lab.now + seconds(8000);
    lab.store.locked = lab.store.names_the_claim = true;
    unsigned conflicts = 0;
    lab.store.at_conflict = [&](std::span<const Writes> batch) {
        if (++conflicts < 2) return;
        // The other frontend wins the second race.
        lab.now = lab.now + seconds(1);
        EXPECT_TRUE(lab.memory.commit(batch));
        lab.store.locked = false;
    };
    const Ia given = lab.say(MessageType6::Request, {former}).at(0);
    EXPECT_EQ(conflicts, 2U);
    ASSERT_EQ(given.addresses.size(), 1U);
    EXPECT_EQ(given.addresses[0].address, former.addresses.at(0).address);
    EXPECT_EQ(given.addresses[0].valid, 7200U);
}

TEST(ResponderRounds6, ClientsOfOneBatchDoNotCompeteForAnAddress) {
    RoundsLab lab;
    std::vector<Datagram> batch;
    for (std::uint8_t client = 1; client <= 16; ++client) {
        batch.push_back(RoundsLab::asking(MessageType6::Request, client, {kAnyAddress}));
    }
    std::set<Ip> given;
    for (const Outgoing& sent : lab.hear(batch)) {
        given.insert(RoundsLab::ias_in(sent).at(0).addresses.at(0).address);
    }
    EXPECT_EQ(given.size(), 16U);
    EXPECT_EQ(lab.observer.conflicts, 0U);
}

TEST(ResponderRounds6, AnswersEveryAnonymousInformationRequestOfABatch) {
    RoundsLab lab;
    Packet6 first;
    first.type = MessageType6::InformationRequest;
    Packet6 second = first;
    second.transaction = 2;
    EXPECT_EQ(lab.hear({datagram(first), datagram(second)}).size(), 2U);
    EXPECT_EQ(lab.observer.malformed_count, 0U);
}

}  // namespace
}  // namespace leasehold
