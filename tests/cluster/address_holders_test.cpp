#include "cluster/sharing/address_holders.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "base/random.h"
#include "cluster/gossip_codec.h"

namespace leasehold {
namespace {

/// Frontends on one link, with a kernel that lets addresses expire and answers probes.
class SharedLink {
  public:
    struct Node {
        std::string name;
        AddressHolders holders{name};
        Fitness fitness = Fitness::Well;
        bool runs = true;
        int gossip_side = 0, link_side = 0;
        std::map<Ip, MonotonicTime> expires = {};
    };

    SharedLink(std::size_t frontends, const std::vector<const char*>& texts) {
        for (const char* text : texts) addresses.push_back(Ip::from_text(text).value());
        for (std::size_t i = 0; i < frontends; ++i) nodes.push_back({"node" + std::to_string(i)});
    }

    void run(Duration time) {
        for (const MonotonicTime end = now + time; now < end; now = now + AddressHolders::kStep) {
            for (Node& node : nodes) {
                if (node.runs) step(node);
            }
            for (const Ip& address : addresses)
                most_holders = std::max(most_holders, holders(address).size());
        }
    }
    std::vector<Node*> holders(const Ip& address) {
        std::vector<Node*> found;
        for (Node& node : nodes) {
            if (node.expires[address] > now) found.push_back(&node);
        }
        return found;
    }
    /// nullptr unless exactly one frontend has the address, and runs.
    Node* holder(std::size_t which = 0) {
        const std::vector<Node*> found = holders(addresses[which]);
        return found.size() == 1 && found.front()->runs ? found.front() : nullptr;
    }

    std::vector<Ip> addresses;
    std::vector<Node> nodes;
    MonotonicTime now{seconds(1000).us};
    bool has_stranger = false;
    unsigned loss_percent = 0, takes = 0, probes = 0;
    std::size_t most_holders = 0;
    Random random{1};

  private:
    void act(Node& node, const AddressAction& action) {
        using enum AddressAction::Kind;
        if (action.kind == Take) ++takes;
        if (action.kind == Take || action.kind == Keep)
            node.expires[action.address] = now + AddressHolders::kLifetime;
        if (action.kind == Release) node.expires.erase(action.address);
        if (action.kind != Probe) return;
        ++probes;
        if (has_stranger) node.holders.hear_neighbour(action.address, "stranger", now);
        for (const Node* other : holders(action.address)) {
            if (other != &node && other->link_side == node.link_side)
                node.holders.hear_neighbour(action.address, other->name, now);
        }
    }
    void step(Node& node) {
        std::map<Ip, Fitness> own;
        for (const Ip& address : addresses) own[address] = node.fitness;
        for (const AddressAction& action : node.holders.step(own, now)) act(node, action);
        std::vector<Member> members;
        members.reserve(nodes.size());
        for (const Node& each : nodes) members.push_back({each.name, {}});
        for (const auto& [name, message] : node.holders.tell(members, now)) {
            Node& to = *std::ranges::find(nodes, name, &Node::name);
            if (to.runs && to.gossip_side == node.gossip_side && !random.chance(loss_percent, 100))
                to.holders.receive(decode_gossip(encode_gossip(message, {})).value().message, now);
        }
    }
};

TEST(AddressHolders, OneTakesTheAddressAndKeepsItWhenOthersJoin) {
    SharedLink link(5, {"192.0.2.67"});
    for (std::size_t i = 0; i < 4; ++i) link.nodes[i].runs = false;
    link.run(seconds(1));
    EXPECT_EQ(link.holder(), &link.nodes[4]);
    for (auto& node : link.nodes) node.runs = true;
    link.run(seconds(60));
    EXPECT_EQ(link.takes, 1U);
    EXPECT_EQ(link.nodes[0].holders.status(link.now).front().holder, "node4");
}

TEST(AddressHolders, ADeadHolderIsReplacedWithinThreeSecondsAndNeverClaimsAgain) {
    SharedLink link(4, {"2001:db8::67"});
    link.run(seconds(5));
    SharedLink::Node* const first = link.holder();
    first->runs = false;
    link.run(seconds(3));
    const SharedLink::Node* const second = link.holder();
    ASSERT_NE(second, nullptr);
    const std::vector<Member> members{{second->name, {}}};
    EXPECT_EQ(first->holders.tell(members, link.now).at(0).message.claims->at(0).hold,
              AddressHold::None);
    first->runs = true;
    link.run(seconds(20));
    EXPECT_EQ(link.holder(), second);
    EXPECT_EQ(link.most_holders, 1U);
}

TEST(AddressHolders, AddressesOfOneFamilyGetDifferentHoldersFirst) {
    SharedLink link(4, {"192.0.2.67", "192.0.2.68", "2001:db8::67", "2001:db8::68"});
    for (std::size_t i = 1; i < 4; ++i) link.nodes[i].runs = false;
    link.run(seconds(5));
    link.nodes[1].runs = true;
    link.run(seconds(15));
    EXPECT_NE(link.holder(0), link.holder(1));
    EXPECT_NE(link.holder(2), link.holder(3));
    link.nodes[2].runs = link.nodes[3].runs = true;
    link.run(seconds(15));
    EXPECT_EQ((std::set{link.holder(0), link.holder(1), link.holder(2), link.holder(3)}).size(),
              4U);
}

TEST(AddressHolders, TheHolderStaysIfAllLoseTheDatabaseAndGivesWayIfItAloneDoes) {
    SharedLink link(3, {"192.0.2.67"});
    link.run(seconds(5));
    SharedLink::Node* const first = link.holder();
    first->fitness = Fitness::NoDatabase;
    link.run(seconds(3));
    for (auto& node : link.nodes) node.fitness = Fitness::NoDatabase;
    link.run(seconds(60));
    EXPECT_EQ(link.takes, 1U);
    for (auto& node : link.nodes) {
        if (&node != first) node.fitness = Fitness::Well;
    }
    link.run(seconds(6));
    EXPECT_NE(link.holder(), first);
    EXPECT_NE(link.holder(), nullptr);
}

TEST(AddressHolders, AStrangerIsReportedAndProbedSeldomAndSurvivesARestart) {
    SharedLink link(3, {"192.0.2.67"});
    link.has_stranger = true;
    link.run(seconds(10));
    const auto reports = [&](SharedLink::Node& node) {
        return node.holders.status(link.now).front().stranger == "stranger";
    };
    EXPECT_EQ(std::ranges::count_if(link.nodes, reports), 1);
    link.probes = 0;
    link.run(seconds(60));
    EXPECT_LE(link.probes, 60U);
    link.has_stranger = false;
    link.run(seconds(5));
    EXPECT_EQ(link.takes, 0U);
    link.run(seconds(10));
    EXPECT_NE(link.holder(), nullptr);
    EXPECT_EQ(std::ranges::count_if(link.nodes, reports), 0);
}

TEST(AddressHolders, TheLinkPreventsASecondHolderWhileGossipIsCut) {
    SharedLink link(2, {"192.0.2.67"});
    link.run(seconds(5));
    link.nodes[1].gossip_side = 1;
    link.run(seconds(60));
    EXPECT_EQ(link.most_holders, 1U);
    link.nodes[1].link_side = 1;
    link.run(seconds(15));
    EXPECT_EQ(link.most_holders, 2U);
    link.nodes[1].gossip_side = link.nodes[1].link_side = 0;
    link.run(seconds(1));
    EXPECT_NE(link.holder(), nullptr);
}

TEST(AddressHolders, AfterAnyFaultsEachAddressSettlesOnOneOfTheFittest) {
    for (std::uint64_t seed = 1; seed <= 150; ++seed) {
        Random dice(seed);
        SharedLink link(2 + dice.below(4), {"192.0.2.67", "192.0.2.68", "2001:db8::67"});
        link.random = dice.split();
        for (int round = 0; round < 8; ++round) {
            SharedLink::Node& node = link.nodes[dice.below(link.nodes.size())];
            node.fitness = static_cast<Fitness>(dice.below(4));
            node.runs = dice.chance(2, 3);
            node.gossip_side = static_cast<int>(dice.below(2));
            node.link_side = static_cast<int>(dice.below(2));
            link.loss_percent = static_cast<unsigned>(dice.below(60));
            link.run(milliseconds(static_cast<std::int64_t>(dice.below(6000))));
        }
        link.loss_percent = 0;
        for (auto& node : link.nodes) node.gossip_side = node.link_side = 0;
        link.nodes[0].runs = true;
        link.nodes[0].fitness = Fitness::Well;
        link.run(seconds(25));
        const unsigned takes = link.takes;
        link.run(seconds(10));
        EXPECT_EQ(link.takes, takes) << "seed " << seed;
        for (std::size_t i = 0; i < link.addresses.size(); ++i) {
            ASSERT_NE(link.holder(i), nullptr) << "seed " << seed;
            EXPECT_EQ(link.holder(i)->fitness, Fitness::Well) << "seed " << seed;
        }
    }
}

}  // namespace
}  // namespace leasehold
