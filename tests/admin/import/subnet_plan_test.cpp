#include "admin/import/subnet_plan.h"

#include <gtest/gtest.h>

#include "codec/own_address.h"

namespace leasehold {

namespace {

Result<SubnetPlan> parse(std::string_view text) {
    const ReadFile no_files = [](const std::string& path) -> Result<std::string> {
        return fail("cannot read the file " + path);
    };
    return parse_subnet_plan(text, "kea.conf", no_files);
}

std::vector<PlannedSubnet> subnets(std::string_view text) {
    const auto plan = parse(text);
    EXPECT_TRUE(plan) << plan.error().message;
    return plan ? plan->subnets() : std::vector<PlannedSubnet>();
}

Ip ip(const char* text) { return Ip::from_text(text).value(); }

TEST(SubnetPlan, ReadsKeasFileWhateverElseStandsInIt) {
    const auto found = subnets(R"({ "Dhcp4": { // Kea's comments
        "valid-lifetime": 3600, "match-client-id": false, "no-such-keyword": [ 1 ],
        "client-classes": [ { "name": "slow", "max-valid-lifetime": 9000 } ],
        "subnet4": [ { "id": 1, "subnet": "192.0.2.0/24", "match-client-id": true,
                       "max-valid-lifetime": 7000,
                       "pools": [ { "pool": "192.0.2.10 - 192.0.2.20" },
                                  { "pool": "192.0.2.64/26" } ] } ],
        "shared-networks": [ { "name": "n", "valid-lifetime": 86400,
            "subnet4": [ { "id": 2, "subnet": "198.51.100.0/24" } ] } ] } })");
    ASSERT_EQ(found.size(), 2U);
    const PlannedSubnet first = {
        LeaseKind::V4,
        1,
        Prefix::from_text("192.0.2.0/24").value(),
        {{ip("192.0.2.10"), ip("192.0.2.20")}, {ip("192.0.2.64"), ip("192.0.2.127")}},
        {},
        9000,
        true};
    EXPECT_EQ(found[0], first);
    EXPECT_EQ(found[1].lifetime_max, 86400U);
    EXPECT_FALSE(found[1].match_client_id);
}

TEST(SubnetPlan, InheritsALifetimeAndItsLimitsSeparately) {
    const auto longest = [](const std::string& global, const std::string& own) {
        return subnets("Dhcp4: {" + global + ", subnet4: [{subnet: 192.0.2.0/24, " + own + "}]}\n")
            .at(0)
            .lifetime_max;
    };
    EXPECT_EQ(longest("max-valid-lifetime: 9000", "valid-lifetime: 600"), 9000U);
    EXPECT_EQ(longest("valid-lifetime: 9000", "valid-lifetime: 600"), 600U);
    EXPECT_EQ(longest("min-valid-lifetime: 9000", "id: 1"), 9000U);
}

TEST(SubnetPlan, TellsWhoseAnAddressOrAPrefixIs) {
    const auto plan = parse(R"({ "Dhcp6": { "subnet6": [
        { "id": 3, "subnet": "2001:db8:1::/48",
          "pd-pools": [ { "prefix": "2001:db8:8000::", "prefix-len": 40, "delegated-len": 56 } ] },
        { "id": 4, "subnet": "2001:db8:2::/48" } ] } })");
    ASSERT_TRUE(plan) << plan.error().message;
    EXPECT_EQ(plan->of(LeaseKind::Na, ip("2001:db8:2::1"))->id, 4U);
    EXPECT_EQ(plan->of(LeaseKind::Pd, ip("2001:db8:8000:100::"))->id, 3U);
    EXPECT_EQ(plan->of(LeaseKind::Na, ip("2001:db8:8000:100::")), nullptr);
    EXPECT_EQ(plan->of(LeaseKind::V4, ip("192.0.2.1")), nullptr);
    EXPECT_EQ(plan->by_id(LeaseKind::Pd, 3)->id, 3U);
    EXPECT_EQ(plan->by_id(LeaseKind::V4, 3), nullptr);
}

TEST(SubnetPlan, SaysWhatASubnetLacksAndWhere) {
    const auto subnet = [](const std::string& more) {
        return parse("{ \"Dhcp4\": {\n\"subnet4\": [ { \"subnet\": \"192.0.2.0/24\", " + more +
                     " } ] } }");
    };
    const std::string place = "the configuration kea.conf:2: 192.0.2.0/24: ";
    EXPECT_EQ(subnet(R"("id": "one")").error().message,
              place + "expected a number as 'id': leases name their subnet by it");
    EXPECT_EQ(subnet(R"("id": 1, "pools": [ { "pool": "192.0.2.100/24" } ])").error().message,
              place +
                  "pool: expected a range 'first - last' or a prefix; '192.0.2.100/24' has bits "
                  "set beyond its length; did you mean 192.0.2.0/24?");
    EXPECT_EQ(parse("{ \"Logging\": {} }").error().message,
              "the configuration kea.conf has neither 'Dhcp4' nor 'Dhcp6'");
    EXPECT_FALSE(parse(R"({ "Dhcp4": { "subnet4": [ { "id": 1, "subnet": "192.0.2.0/24",
        "pools": [ { "pool": "198.51.100.1 - 198.51.100.9" } ] } ] } })"));
}

// As frontends do: shared networks first.
TEST(SubnetPlan, CountsSubnetsWithoutAnId) {
    const auto plan = parse(R"({ "Dhcp4": {
        "subnet4": [ { "id": 0, "subnet": "192.0.2.0/24" }, { "subnet": "198.51.100.0/24" } ],
        "shared-networks": [ { "name": "n",
            "subnet4": [ { "id": 0, "subnet": "203.0.113.0/24" } ] } ] } })");
    ASSERT_TRUE(plan) << plan.error().message;
    EXPECT_EQ(plan->of(LeaseKind::V4, ip("203.0.113.1"))->id, 1U);
    EXPECT_EQ(plan->of(LeaseKind::V4, ip("192.0.2.1"))->id, 2U);
    EXPECT_EQ(plan->of(LeaseKind::V4, ip("198.51.100.1"))->id, 3U);
}

TEST(SubnetPlan, ReadsEverySpellingOfFalse) {
    for (const std::string no : {"false", "False", "FALSE"}) {
        const auto found = subnets("Dhcp4: {match-client-id: " + no +
                                   ", subnet4: [{id: 1, subnet: 192.0.2.0/24}]}\n");
        ASSERT_EQ(found.size(), 1U);
        EXPECT_FALSE(found[0].match_client_id) << no;
    }
}

TEST(SubnetPlan, OwnersOfASharedNetworkHaveItsLowestId) {
    const auto plan = parse(R"({ "Dhcp4": { "shared-networks": [ { "name": "n", "subnet4": [
        { "id": 7, "subnet": "192.0.2.0/24" }, { "id": 5, "subnet": "198.51.100.0/24" } ] } ],
        "subnet4": [ { "id": 3, "subnet": "203.0.113.0/24" } ] } })");
    ASSERT_TRUE(plan) << plan.error().message;
    Lease lease;
    lease.client_id = {9, 8};
    for (const auto& [id, network] : {std::pair(7, 5), std::pair(5, 5), std::pair(3, 3)}) {
        lease.subnet_id = static_cast<std::uint32_t>(id);
        EXPECT_EQ(owner_of(lease, *plan).at(4), network) << id;
    }
    const auto plan6 = parse(R"({ "Dhcp6": { "shared-networks": [ { "name": "n", "subnet6": [
        { "id": 7, "subnet": "2001:db8:7::/48" }, { "id": 5, "subnet": "2001:db8:5::/48" } ] } ] } })");
    ASSERT_TRUE(plan6) << plan6.error().message;
    lease.client_id = {0, 3, 0, 1};
    lease.subnet_id = 7;
    for (const LeaseKind kind : {LeaseKind::Na, LeaseKind::Pd}) {
        lease.kind = kind;
        EXPECT_EQ(owner_of(lease, *plan6).at(4), 5);
    }
}

TEST(SubnetPlan, OwnersAreIdentifiersOfTwoOctetsOrMoreElseHardware) {
    const PlannedSubnet matches;
    PlannedSubnet matches_not;
    matches_not.match_client_id = false;
    Lease lease;
    lease.subnet_id = 1;
    lease.hwaddr = {2, 0, 0, 0, 0, 1};
    const Bytes by_hardware = {4, 0, 0, 0, 1, 0, 0, 0, 0, 1, 1, 2, 0, 0, 0, 0, 1};
    EXPECT_EQ(owner_of(lease, 1, matches), by_hardware);
    lease.client_id = {9};
    EXPECT_EQ(owner_of(lease, 1, matches), by_hardware);
    lease.client_id = {9, 8};
    EXPECT_EQ(owner_of(lease, 1, matches), (Bytes{4, 0, 0, 0, 1, 0, 0, 0, 0, 2, 9, 8}));
    EXPECT_EQ(owner_of(lease, 1, matches_not), by_hardware);
    EXPECT_EQ(owner_of(Lease(), 1, matches), Bytes());
}

TEST(SubnetPlan, AClientOwnsEachAddressThatItMadeItself) {
    Lease lease;
    lease.kind = LeaseKind::Na;
    lease.subnet_id = 1;
    lease.client_id = {0, 3, 9};
    lease.address = *Ip::from_text("2001:db8::1");
    const Bytes by_association = owner_of(lease, 1, {});
    EXPECT_EQ(by_association, (Bytes{6, 0, 0, 0, 1, 0, 0, 0, 0, 3, 0, 3, 9}));
    lease.state = LeaseState::Registered;
    const Bytes by_address = owner_of(lease, 1, {});
    EXPECT_EQ(by_address,
              owner_key(LeaseKind::Na, 1, 0, own_address(lease.address, lease.client_id)));
    lease.address = *Ip::from_text("2001:db8::2");
    EXPECT_NE(owner_of(lease, 1, {}), by_address);
}

}  // namespace

}  // namespace leasehold
