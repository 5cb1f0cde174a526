#include "store/revisions/lease_impact.h"

#include <gtest/gtest.h>

#include "base/text.h"
#include "config/document/normalise.h"
#include "config/document/text.h"
#include "config/objects/merge.h"
#include "store/memory/memory_lease_store.h"

namespace leasehold {
namespace {

/// Counts the queries and rows of list().
class ListCountingStore final : public LeaseStore {
  public:
    explicit ListCountingStore(LeaseStore& inner) : inner_(inner) {}
    Result<std::vector<Facts>> look_up(std::span<const Question> questions) override {
        return inner_.look_up(questions);
    }
    Result<std::vector<Outcome>> commit(std::span<const Writes>) override { return fail("wrote"); }
    Result<Page<Lease>> list(const LeaseFilter& filter, const Cursor& cursor) override {
        auto page = inner_.list(filter, cursor);
        ++queries;
        rows += page.value().rows.size();
        return page;
    }
    Result<Changes> changed_since(const Mark& mark) override { return inner_.changed_since(mark); }
    Result<std::size_t> reclaim(Share, std::size_t, std::uint32_t) override {
        return fail("wrote");
    }

    std::size_t queries = 0, rows = 0;

  private:
    LeaseStore& inner_;
};

class ConfigLeaseImpact : public testing::Test {
  protected:
    static constexpr DatabaseTime kNow = {2'000'000'000'000'000};

    /// The client's hardware address and DUID are the one octet `client`.
    void give(const Prefix& space, std::uint8_t client = 1, std::int64_t left_s = 600) {
        Lease lease;
        lease.kind = space.address.is_v4() ? LeaseKind::V4
                     : space.length == 128 ? LeaseKind::Na
                                           : LeaseKind::Pd;
        lease.address = space.address;
        lease.prefix_length = space.length;
        lease.subnet_id = 1;
        lease.owner = to_bytes(space.address.bytes());
        lease.hwaddr = lease.client_id = {client};
        lease.valid_lifetime = 3600;
        lease.expires_at = kNow + seconds(left_s);
        lease.changed_at = kNow - seconds(60);
        database_->overwrite({&lease, 1});
    }
    void give(const char* space, std::uint8_t client = 1, std::int64_t left_s = 600) {
        give(Prefix::from_text(space).value(), client, left_s);
    }
    static ConfigObjects objects_in(const std::string& yaml) {
        ConfigProblems problems("site.yaml");
        ConfigNode root = read_tree({yaml}, problems).value();
        normalise(root);
        return split(std::move(root));
    }
    std::string warned(const std::string& before, const std::string& after,
                       const std::string& file = "Dhcp4: {}") {
        const auto impact = find_lease_impact(
            store_, address_changes(objects_in(file), objects_in(before), objects_in(after)));
        std::string text;
        for (const std::string& warning : impact.value().warnings(50)) text += warning + "\n";
        return text;
    }
    static std::string subnet4(const std::string& pool, const std::string& more = "",
                               const std::string& head = "id: 1, subnet: 10.0.0.0/16") {
        return "Dhcp4: {subnet4: [{" + head + ", pools: [{pool: " + pool + "}], " + more + "}]}";
    }
    static std::string subnet6(int delegated, const std::string& more = "") {
        return "Dhcp6: {subnet6: [{id: 1, subnet: 'fd00::/64', pools: [{pool: 'fd00::/112'}], "
               "pd-pools: [{prefix: 'fd01::', prefix-len: 40, delegated-len: " +
               std::to_string(delegated) + "}], " + more + "}]}";
    }

    std::shared_ptr<MemoryDatabase> database_ =
        std::make_shared<MemoryDatabase>([] { return kNow; });
    MemoryLeaseStore memory_{database_, Random(1)};
    ListCountingStore store_{memory_};
};

TEST_F(ConfigLeaseImpact, NamesEachWayToLoseAnAddress) {
    const std::string whole = subnet4("10.0.0.0/22");
    EXPECT_EQ(warned(whole, "Dhcp4: {}"), "");
    give("10.0.0.5/32");
    give("10.0.3.5/32", 2);
    give("10.0.3.6/32", 3, -1);
    const std::string both = "DHCPv4 subnet 1: 2 live leases ",
                      one = "DHCPv4 subnet 1: 1 live lease ";
    EXPECT_EQ(warned(whole, "Dhcp4: {}"), both + "whose subnet is deleted: 10.0.0.5, 10.0.3.5\n");
    const std::string renumbered = subnet4("10.0.0.0/22", "", "id: 2, subnet: 10.0.0.0/16");
    EXPECT_EQ(warned(whole, renumbered), both + "renumbered to subnet 2: 10.0.0.5, 10.0.3.5\n");
    EXPECT_EQ(warned("Dhcp4: {}", renumbered, whole), warned(whole, renumbered));
    EXPECT_EQ(warned(whole, subnet4("10.0.0.0/24", "", "id: 1, subnet: 10.0.0.0/24")),
              one + "outside the subnet's new prefix: 10.0.3.5\n");
    EXPECT_EQ(warned(whole, subnet4("10.0.0.6 - 10.0.3.5")),
              one + "no longer in a pool: 10.0.0.5\n");
    const std::string for_second = "reservations: [{hw-address: '02', ip-address: 10.0.";
    EXPECT_EQ(warned(whole, subnet4("10.0.0.0/22", for_second + "0.5}]")),
              one + "reserved for another client: 10.0.0.5\n");
    const std::string reserved = subnet4("10.0.0.0/24", for_second + "3.5}]");
    EXPECT_EQ(warned(whole, reserved), "");
    EXPECT_EQ(warned(reserved, subnet4("10.0.0.0/24")),
              one + "no longer reserved, and in no pool: 10.0.3.5\n");
}

TEST_F(ConfigLeaseImpact, APrefixIsRenumberedAlthoughAnotherSubnetTakesItsId) {
    give("fd01:0:0:100::/56");
    const std::string renumbered =
        "Dhcp6: {subnet6: [{id: 1, subnet: 'fd02::/64'}, {id: 2, subnet: 'fd00::/64', "
        "pd-pools: [{prefix: 'fd01::', prefix-len: 40, delegated-len: 56}]}]}";
    EXPECT_EQ(warned(subnet6(56), renumbered),
              "DHCPv6 subnet 1: 1 live lease renumbered to subnet 2: fd01:0:0:100::/56\n");
}

TEST_F(ConfigLeaseImpact, CoversDelegatedPrefixes) {
    give("fd00::5/128");
    give("fd01:0:0:100::/56");
    const std::string one = "DHCPv6 subnet 1: 1 live lease ";
    EXPECT_EQ(warned(subnet6(56), subnet6(60)), one + "no longer in a pool: fd01:0:0:100::/56\n");
    for (const std::string prefix : {"fd01:0:0:110::/60", "fd01::/48"}) {
        EXPECT_EQ(warned(subnet6(56),
                         subnet6(56, "reservations: [{duid: '02', prefixes: ['" + prefix + "']}]")),
                  one + "reserved for another client: fd01:0:0:100::/56\n");
    }
    EXPECT_EQ(
        warned(subnet6(56), subnet6(56, "reservations: [{duid: '01', ip-addresses: ['fd00::5']}]")),
        "");
}

TEST_F(ConfigLeaseImpact, ReadsLittleForASmallChangeAndAsksRarelyForALargeOne) {
    for (std::uint32_t i = 0; i < 3000; ++i) give({Ip::v4(0x0a000000 + i), 32});
    const std::string whole = subnet4("10.0.0.0/20");
    EXPECT_EQ(warned(whole, subnet4("10.0.0.0/19", "valid-lifetime: 5")), "");
    EXPECT_EQ(store_.queries, 0U);
    EXPECT_EQ(warned(whole, subnet4("10.0.0.7 - 10.0.15.255")),
              "DHCPv4 subnet 1: 7 live leases no longer in a pool: 10.0.0.0, 10.0.0.1, 10.0.0.2, "
              "10.0.0.3, 10.0.0.4, ...\n");
    EXPECT_LT(store_.rows, 10U);
    std::string hosts;
    for (std::uint32_t i = 0; i < 400; ++i) {
        hosts += "{duid: '" + std::to_string(1000 + i) +
                 "', ip-address: " + Ip::v4(0x0a000000 + 10 * i).text() + "},";
    }
    EXPECT_NE(warned(whole, subnet4("10.0.0.0/20", "reservations: [" + hosts + "]"))
                  .find(" 300 live leases"),
              std::string::npos);
    EXPECT_LT(store_.queries, 10U);
}

}  // namespace
}  // namespace leasehold
