#include <gtest/gtest.h>

#include <deque>

#include "server/cluster/cluster_views.h"

namespace leasehold {
namespace {

using TagsByFamily = std::map<Family, std::string>;

/// The sizes of the elections of DHCPv4 and DHCPv6, as the first of these frontends sees them.
std::pair<std::size_t, std::size_t> election_sizes(const std::vector<TagsByFamily>& frontends) {
    const FamilyRelationships both = {{Family::V4, relationships_of({}, {})},
                                      {Family::V6, relationships_of({}, {})}};
    std::deque<ClusterHolders> holders;
    std::deque<ClusterViews> views;
    std::vector<Member> members(frontends.size());
    for (std::size_t i = 0; i < frontends.size(); ++i) {
        members[i] = {"f" + std::to_string(i), {}, 1, MemberState::Alive, true};
        views.emplace_back(both, members[i].name, MonotonicTime{}, holders.emplace_back());
        views.back().set_tags(frontends[i]);
    }
    for (int round = 0; round < 2; ++round) {
        for (std::size_t i = 0; i < frontends.size(); ++i) {
            views[i].look(members, {}, true, {});
            members[i].report.parts = views[i].parts();
        }
    }
    views[0].publish({}, members);
    return {holders[0].v4.current()->election.size(), holders[0].v6.current()->election.size()};
}

TEST(ElectionByTag, DividesEachFamilyByItsOwnTag) {
    const auto sizes = election_sizes({{{Family::V4, "east"}, {Family::V6, "x"}},
                                       {{Family::V4, "east"}, {Family::V6, "y"}},
                                       {{Family::V4, "west"}, {Family::V6, "east"}},
                                       {}});
    EXPECT_EQ(sizes.first, 2U);
    EXPECT_EQ(sizes.second, 1U);
}

TEST(ElectionByTag, KeepsUntaggedFrontendsWithThoseThatReadOnlyAFile) {
    EXPECT_EQ(election_sizes({{{Family::V4, ""}}, {}, {{Family::V4, "east"}}}).first, 2U);
}

}  // namespace
}  // namespace leasehold
