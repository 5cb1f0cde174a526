// Reservations that hosts databases keep: how often they are asked, and what becomes of the answer.

#include <gtest/gtest.h>

#include <algorithm>

#include "domain/clients/hosts.h"
#include "tests/server/lab.h"
#include "tests/server/lab6.h"

namespace leasehold {
namespace {

/// Hosts in memory, asked as HostQuestion says.
class HostsInMemory : public HostStore {
  public:
    std::vector<Reservation> hosts;
    std::vector<HostQuestion> asked;
    bool away = false;
    std::size_t calls = 0;

    Result<std::vector<std::vector<Reservation>>> look_up(
        Family /*family*/, std::span<const HostQuestion> questions) override {
        ++calls;
        if (away) return fail("the hosts database is away");
        std::vector<std::vector<Reservation>> answers;
        for (const HostQuestion& question : questions) {
            asked.push_back(question);
            std::vector<Reservation>& answer = answers.emplace_back();
            for (const Reservation& host : hosts) {
                if (is_asked_for(question, host)) answer.push_back(host);
            }
        }
        return answers;
    }

  private:
    static bool is_asked_for(const HostQuestion& question, const Reservation& host) {
        const auto has = [](const auto& all, const auto& one) {
            return std::ranges::find(all, one) != all.end();
        };
        for (const Prefix& asked : question.prefixes) {
            for (const Prefix& reserved : host.prefixes) {
                if (asked.contains(reserved.address) || reserved.contains(asked.address))
                    return true;
            }
        }
        return has(question.subnet_ids, host.subnet_id) &&
               (has(question.identifiers, host.identifier) ||
                std::ranges::any_of(addresses_of(host), [&](const Ip& address) {
                    return has(question.addresses, address);
                }));
    }
};

Reservation host_of(std::uint8_t client, std::string_view address) {
    Reservation host;
    host.identifier = {IdentifierType::HwAddress, {2, 0, 0, 0, 0, client}};
    host.subnet_id = 1;
    host.address = ip(address);
    return host;
}

/// A frontend with hosts in a database, and those of client 1 in the file besides.
struct HostsLab {
    DatabaseTime now = kNow;
    std::shared_ptr<MemoryDatabase> database =
        std::make_shared<MemoryDatabase>([this] { return now; });
    MemoryLeaseStore memory{database, Random(1)};
    HostsInMemory hosts;
    ConfigHolder config;
    SharedPoolView view;
    ClusterHolder cluster{ClusterView{{{kServer}}, {}}};
    ListeningObserver observer;
    std::vector<Outgoing> sent;
    Responder responder{memory, config, view, cluster, observer, [this] { return host_time(now); },
                        &hosts};

    explicit HostsLab(Config values = config_with_pool("192.0.2.10", "192.0.2.11")) {
        values.asks_hosts_databases = true;
        values.classifies = true;
        config.publish(std::make_shared<const Config>(std::move(values)));
    }
    HostsLab(const HostsLab&) = delete;

    std::vector<std::string> hear(std::vector<Datagram> batch) {
        sent.clear();
        for (Datagram& each : batch) each.received = host_time(now);
        last = responder.respond(batch, into(sent));
        std::vector<std::string> addresses;
        for (const Outgoing& out : sent) addresses.push_back(decoded(out).yiaddr.text());
        return addresses;
    }
    Result<void> last;
};

using Texts = std::vector<std::string>;

TEST(ResponderHosts, ALeaseThatWasReservedForAnotherSinceIsNotExtended) {
    HostsLab lab;
    ASSERT_EQ(lab.hear({request_of(1, "192.0.2.10")}), Texts{"192.0.2.10"});
    const std::vector<Lease> before = lab.database->rows();
    lab.now = lab.now + seconds(500);
    lab.hosts.hosts = {host_of(2, "192.0.2.10")};
    lab.hear({datagram(extending("192.0.2.10"))});
    EXPECT_EQ(types_of(lab.sent), Types{MessageType4::Nak});
    EXPECT_EQ(lab.database->rows(), before);
}

TEST(ResponderHosts, AsksOnceForTheWholeBatchWhoTheyAre) {
    HostsLab lab;
    lab.hosts.hosts = {host_of(1, "192.0.2.200"), host_of(2, "192.0.2.201")};
    EXPECT_EQ(lab.hear({datagram(discover(1)), datagram(discover(2))}),
              (Texts{"192.0.2.200", "192.0.2.201"}));
    EXPECT_EQ(lab.hosts.calls, 1U);
}

TEST(ResponderHosts, AsksOnceForARenewal) {
    HostsLab lab;
    EXPECT_EQ(lab.hear({request_of(1, "192.0.2.10")}), Texts{"192.0.2.10"});
    EXPECT_EQ(lab.hosts.calls, 1U);
    ASSERT_EQ(lab.hosts.asked.size(), 1U);
    EXPECT_EQ(lab.hosts.asked.front().addresses, std::vector<Ip>{ip("192.0.2.10")});
}

TEST(ResponderHosts, OffersNobodyWhatADatabaseReservesForAnother) {
    HostsLab lab;
    lab.hosts.hosts = {host_of(9, "192.0.2.10")};
    for (std::uint8_t client = 1; client <= 4; ++client) {
        EXPECT_EQ(lab.hear({datagram(wishing(discover(client), "192.0.2.10"))}),
                  Texts{"192.0.2.11"});
        lab.now = lab.now + kOfferHold + seconds(1);
        lab.view.with([&](PoolView& view) { view.observe(lab.now); });
    }
    EXPECT_EQ(lab.hear({datagram(discover(9))}), Texts{"192.0.2.10"});
}

TEST(ResponderHosts, RefusesWhatADatabaseReservesForAnother) {
    HostsLab lab;
    lab.hosts.hosts = {host_of(9, "192.0.2.10")};
    lab.hear({request_of(1, "192.0.2.10")});
    EXPECT_EQ(types_of(lab.sent), Types{MessageType4::Nak});
}

TEST(ResponderHosts, MovesAClientWhoseLeaseADatabaseReservesForAnotherSince) {
    HostsLab lab;
    EXPECT_EQ(lab.hear({request_of(1, "192.0.2.10")}), Texts{"192.0.2.10"});
    lab.hosts.hosts = {host_of(9, "192.0.2.10")};
    EXPECT_EQ(lab.hear({datagram(discover(1))}), Texts{"192.0.2.11"});
}

TEST(ResponderHosts, TakesTheFileBeforeADatabase) {
    Config values = config_with_pool("192.0.2.10", "192.0.2.11");
    values.reservations = Reservations({host_of(1, "192.0.2.100")});
    HostsLab lab(std::move(values));
    lab.hosts.hosts = {host_of(1, "192.0.2.200")};
    EXPECT_EQ(lab.hear({datagram(discover(1))}), Texts{"192.0.2.100"});
}

TEST(ResponderHosts, TakesTheFirstIdentifierBeforeTheFile) {
    Config values = config_with_pool("192.0.2.10", "192.0.2.11");
    values.reservations = Reservations({host_of(1, "192.0.2.100")});
    values.host_identifiers = {IdentifierType::ClientId, IdentifierType::HwAddress};
    HostsLab lab(std::move(values));
    lab.hosts.hosts = {host_of(1, "192.0.2.200")};
    lab.hosts.hosts.front().identifier = {IdentifierType::ClientId, hex("01aabb")};
    EXPECT_EQ(lab.hear({datagram(with(discover(1), option4::kClientIdentifier, hex("01aabb")))}),
              Texts{"192.0.2.200"});
}

TEST(ResponderHosts, DropsWhomADatabasePutsIntoDrop) {
    HostsLab lab;
    lab.hosts.hosts = {host_of(1, "192.0.2.200")};
    lab.hosts.hosts.front().classes = {"DROP"};
    EXPECT_EQ(lab.hear({datagram(discover(1)), datagram(discover(2))}).size(), 1U);
}

TEST(ResponderHosts, AnswersNobodyWhoseReservationsCannotBeRead) {
    HostsLab lab;
    lab.hosts.away = true;
    EXPECT_EQ(lab.hear({datagram(discover(1))}), Texts{});
    EXPECT_EQ(lab.observer.unserved, 1U);
    lab.hosts.away = false;
    EXPECT_EQ(lab.hear({datagram(discover(1))}).size(), 1U);
}

TEST(ResponderHosts, AsksNothingWhereReservationsDoNotCount) {
    Config values = config_with_pool("192.0.2.10", "192.0.2.11");
    values.subnets.front().reservation_modes.in_subnet = false;
    HostsLab lab(std::move(values));
    EXPECT_EQ(lab.hear({datagram(discover(1))}).size(), 1U);
    EXPECT_EQ(lab.hosts.calls, 0U);
}

/// The same of DHCPv6: client 9 has an address and a prefix of the pools reserved.
struct HostsLab6 {
    std::shared_ptr<MemoryDatabase> database =
        std::make_shared<MemoryDatabase>([] { return kNow; });
    MemoryLeaseStore memory{database, Random(1)};
    HostsInMemory hosts;
    ConfigHolder config;
    SharedPoolView view{Family::V6};
    ClusterHolder cluster{ClusterView{{{}, {kServerDuid}}, {}}};
    ListeningObserver observer;
    Responder6 responder{memory, config, view, cluster, observer, [] { return host_time(kNow); },
                         &hosts};

    HostsLab6() {
        Config values = small_config6();
        values.subnets.front().pools = {{range("2001:db8:1::10", "2001:db8:1::11"), 0, {}}};
        values.subnets.front().pd_pools = {
            pool_of_prefixes("2001:db8:100::", "2001:db8:100:1ff:ffff:ffff:ffff:ffff", 56)};
        values.host_identifiers = {IdentifierType::HwAddress, IdentifierType::Duid};
        values.asks_hosts_databases = true;
        view.with([&](PoolView& pools) { pools.serve(values.subnets); });
        config.publish(std::make_shared<const Config>(std::move(values)));
        Reservation host;
        host.identifier = {IdentifierType::Duid, make_duid_ll(1, Bytes{2, 0, 0, 0, 0, 9})};
        host.subnet_id = 1;
        host.prefixes = {Prefix::from_text("2001:db8:1::10/128").value(),
                         Prefix::from_text("2001:db8:100::/56").value()};
        hosts.hosts = {host};
    }

    /// What the client is given for an address and a prefix, by this message.
    Texts say(MessageType6 type, std::uint8_t client, const Texts& named = {"::", "::"}) {
        Packet6 packet = message6(type, client);
        if (type != MessageType6::Solicit) packet.options.append(option6::kServerId, kServerDuid);
        const auto add = [&](Ia::Kind kind, const std::string& address, std::uint8_t length) {
            Ia ia{kind, 1, 0, 0, {}, {}};
            if (address != "::") ia.addresses.push_back({ip(address), length, 0, 0, {}});
            write_ia(ia, packet.options);
        };
        add(Ia::Kind::Na, named[0], 128);
        add(Ia::Kind::Pd, named[1], 56);
        std::vector<Outgoing> sent;
        EXPECT_TRUE(responder.respond(std::vector{datagram(packet)}, into(sent)));
        Texts given;
        for (const Outgoing& out : sent) {
            for (const Ia& ia : read_ias(decode6(out.wire).value().options)) {
                for (const IaAddress& one : ia.addresses) given.push_back(one.address.text());
            }
        }
        return given;
    }
};

TEST(ResponderHosts6, GivesWhatADatabaseReservesToItsClientAlone) {
    HostsLab6 lab;
    const Texts reserved = {"2001:db8:1::10", "2001:db8:100::"};
    const Texts others = {"2001:db8:1::11", "2001:db8:100:100::"};
    EXPECT_EQ(lab.say(MessageType6::Solicit, 1), others);
    EXPECT_EQ(lab.say(MessageType6::Request, 1, reserved), others) << "whatever it asks for";
    EXPECT_EQ(lab.say(MessageType6::Solicit, 9), reserved);
    EXPECT_EQ(lab.say(MessageType6::Request, 9, reserved), reserved);
}

TEST(ResponderHosts6, AStoredPrefixProtectsAllItsAddresses) {
    HostsLab6 lab;
    lab.hosts.hosts.front().prefixes = {Prefix::from_text("2001:db8:1::/112").value(),
                                        Prefix::from_text("2001:db8:100::/48").value()};
    EXPECT_EQ(lab.say(MessageType6::Solicit, 1), Texts{});
    EXPECT_EQ(lab.say(MessageType6::Request, 1, {"2001:db8:1::11", "2001:db8:100:100::"}), Texts{});
}

TEST(ResponderHosts6, DelegatesNoPrefixAroundAStoredOne) {
    HostsLab6 lab;
    lab.hosts.hosts.front().prefixes = {Prefix::from_text("2001:db8:100:f0::/60").value()};
    EXPECT_EQ(lab.say(MessageType6::Request, 1, {"2001:db8:1::10", "2001:db8:100::"}),
              (Texts{"2001:db8:1::10", "2001:db8:100:100::"}));
}

TEST(ResponderHosts6, FindsTheOnlyPrefixBesideALargeStoredOne) {
    HostsLab6 lab;
    Config values = *lab.config.current();
    values.subnets.front().pd_pools = {
        pool_of_prefixes("2001:db8:100::", "2001:db8:200:ff:ffff:ffff:ffff:ffff", 56)};
    lab.view.with([&](PoolView& pools) { pools.serve(values.subnets); });
    lab.config.publish(std::make_shared<const Config>(std::move(values)));
    lab.hosts.hosts.front().prefixes = {Prefix::from_text("2001:db8:100::/40").value()};
    EXPECT_EQ(lab.say(MessageType6::Solicit, 1).back(), "2001:db8:200::");
    EXPECT_EQ(lab.say(MessageType6::Solicit, 9).back(), "2001:db8:100::");
}

// RFC 6603 §3.
TEST(ResponderHosts6, GivesAddressesOnTheLinkThatAStoredReservationExcludes) {
    HostsLab6 lab;
    Reservation& host = lab.hosts.hosts.front();
    host.prefixes = {Prefix::from_text("2001:db8:1::/56").value()};
    host.excluded = {Prefix::from_text("2001:db8:1::/64").value()};
    ASSERT_EQ(lab.say(MessageType6::Request, 9, {"2001:db8:1::10", "::"}),
              (Texts{"2001:db8:1::10", "2001:db8:1::"}));
    const Texts offered = lab.say(MessageType6::Solicit, 1);
    ASSERT_EQ(offered.size(), 2U);
    EXPECT_EQ(offered.front(), "2001:db8:1::11");
    EXPECT_EQ(lab.say(MessageType6::Request, 1, offered), offered);
}

TEST(ResponderHosts6, AsksOnceForARenewal) {
    HostsLab6 lab;
    const Texts mine = {"2001:db8:1::11", "2001:db8:100:100::"};
    ASSERT_EQ(lab.say(MessageType6::Request, 1, mine), mine);
    lab.hosts.calls = 0;
    EXPECT_EQ(lab.say(MessageType6::Renew, 1, mine), mine);
    EXPECT_EQ(lab.hosts.calls, 1U);
}

TEST(ResponderHosts6, AnswersNobodyWhoseReservationsCannotBeRead) {
    HostsLab6 lab;
    lab.hosts.away = true;
    Packet6 packet = solicit();
    std::vector<Outgoing> sent;
    (void)lab.responder.respond(std::vector{datagram(packet)}, into(sent));
    EXPECT_TRUE(sent.empty());
    EXPECT_EQ(lab.observer.unserved, 1U);
}

}  // namespace
}  // namespace leasehold
