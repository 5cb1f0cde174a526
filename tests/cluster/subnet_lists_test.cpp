#include "cluster/subnet_lists.h"

#include <gtest/gtest.h>

#include "cluster/gossip_codec.h"
#include "tests/domain/world.h"

namespace leasehold {
namespace {

/// Two frontends, "a" and "b".
class SubnetListsTest : public testing::Test {
  protected:
    /// Gives it the subnets 1 to `count`.
    void configure(std::size_t who, std::uint64_t configuration, std::uint32_t count) {
        std::vector<SubnetKey> keys;
        for (std::uint32_t id = 1; id <= count; ++id) keys.push_back({Family::V6, id, 1000 + id});
        lists_[who].set_own(configuration, keys);
        members_[who].report.configuration = configuration;
    }
    /// A quarter of a second, in which so many datagrams arrive.
    void gossip(std::size_t datagrams = 1000) {
        now_ = now_ + milliseconds(250);
        for (const std::size_t who : {0U, 1U}) {
            for (const GossipToMember& first : tick(who)) {
                std::optional<GossipMessage> next = first.message;
                for (std::size_t to = 1 - who; next && datagrams > 0; to = 1 - to, --datagrams) {
                    next = lists_[to].receive(decode_gossip(encode_gossip(*next, {}))->message,
                                              members_[to].name, now_);
                }
            }
            tick(who);
        }
    }
    std::vector<GossipToMember> tick(std::size_t who) {
        return lists_[who].tick(members_, members_[who].name, now_);
    }
    SubnetsByMember lacking(std::size_t who) const {
        const auto found = lists_[who].lacking(Family::V6);
        return found == nullptr ? SubnetsByMember{} : *found;
    }
    bool differs() const { return lists_[0].differs(members_[1], members_[0]); }

    std::vector<Member> members_{{"a", {}}, {"b", {}}};
    std::array<SubnetLists, 2> lists_;
    MonotonicTime now_;
};

TEST_F(SubnetListsTest, ComparesOnlyWithinATagAndAfterTimeToCatchUp) {
    configure(0, 1, 1);
    configure(1, 2, 2);
    members_[0].report.revision = {7, 1};
    members_[1].report.revision = {8, 1};
    gossip();
    EXPECT_FALSE(differs());
    EXPECT_EQ(lacking(1), (SubnetsByMember{{"a", {2}}}));
    members_[1].report.revision = {7, 1};
    EXPECT_TRUE(differs());
    members_[1].report.revision = {7, 2};
    gossip();
    EXPECT_FALSE(differs());
    now_ = now_ + SubnetLists::kCatchUpMax;
    members_[1].report.revision = {7, 3};
    gossip();
    EXPECT_TRUE(differs());
}

TEST_F(SubnetListsTest, FollowsARollout) {
    configure(0, 1, 1000);
    configure(1, 1, 1000);
    EXPECT_TRUE(tick(0).empty());
    configure(0, 2, 1001);
    gossip(0);
    EXPECT_EQ(lacking(0), (SubnetsByMember{{"b", {1001}}})) << "without waiting for its list";
    gossip();
    EXPECT_TRUE(lacking(1).empty());
    EXPECT_TRUE(differs());
    configure(1, 2, 1001);
    gossip();
    EXPECT_TRUE(lacking(0).empty());
    EXPECT_FALSE(differs());
}

TEST_F(SubnetListsTest, AsksAgainForAPageThatWasLost) {
    configure(0, 1, 1000);
    configure(1, 2, 999);
    gossip(5);
    gossip();
    EXPECT_EQ(lacking(0), (SubnetsByMember{{"b", {1000}}}));
    EXPECT_EQ(lists_[0].lacking(Family::V4), nullptr);
}

TEST_F(SubnetListsTest, TakesTheHashOfAnEarlierReleaseForNoDifference) {
    const auto cannot_compare = [&] { return lists_[0].cannot_compare(members_[1], members_[0]); };
    configure(0, 1, 3);
    configure(1, 1, 3);
    gossip(0);
    configure(0, 2, 3);
    gossip(0);
    EXPECT_FALSE(differs()) << "an earlier release tells no list";
    EXPECT_FALSE(cannot_compare()) << "its answer may be on its way";
    for (int i = 0; i < 40; ++i) gossip(0);
    EXPECT_FALSE(differs());
    EXPECT_TRUE(cannot_compare());
    for (int i = 0; i < 41; ++i) gossip();
    EXPECT_TRUE(differs());
    EXPECT_FALSE(cannot_compare());
    EXPECT_TRUE(lacking(0).empty());
}

TEST(SubnetKeys, ChangeWithPoolsUnlessServersHaveRoles) {
    Config config = World().config;
    const auto key = [&] {
        return subnet_keys({std::make_shared<Config>(config), nullptr})[0].key;
    };
    const std::uint64_t first = key();
    config.subnets[0].interface = "eth9";
    config.subnets[0].lifetimes.max += 1;
    EXPECT_EQ(key(), first);
    config.subnets[0].pools.push_back(config.subnets[0].pools.front());
    EXPECT_NE(key(), first);
    config.high_availability.emplace_back();
    const std::uint64_t with_roles = key();
    config.subnets[0].pools.clear();
    EXPECT_EQ(key(), with_roles);
    config.subnets[0].relay_addresses.push_back(ip("203.0.113.1"));
    EXPECT_NE(key(), with_roles);
}

}  // namespace
}  // namespace leasehold
