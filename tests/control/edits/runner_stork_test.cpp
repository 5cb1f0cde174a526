// The sequences with which Stork edits subnets and shared networks, as its sources configmodule.go
// and subnetcmdfactory.go have them. It sends a sequence to each server in turn, and stops at the
// first error.
#include "tests/control/edits/editing.h"

namespace leasehold::test {
namespace {

class StorkEdits : public Editing {
  protected:
    using Sequence = std::vector<std::pair<std::string, std::string>>;

    void start(bool with_database) {
        for (int i = 0; i < 3; ++i) with_database ? following() : alone();
    }
    /// Returns the number of new revisions. No frontend hears of one until it gets a command.
    std::uint64_t play(const Sequence& sequence, const std::string& expected) {
        const std::uint64_t before = head();
        for (SmallFrontend& frontend : frontends_) {
            for (const auto& [command, arguments] : sequence) done(frontend, command, arguments);
        }
        for (SmallFrontend& frontend : frontends_) EXPECT_EQ(subnets(frontend), expected);
        return head() - before;
    }
    /// Stork writes `csv-format` always, and null for a relay without addresses.
    std::string body(int lifetime) const {
        return "`id`: 1, `subnet`: `@1`, `valid-lifetime`: " + std::to_string(lifetime) +
               ", `pools`: [{`pool`: `@1.10-@1.20`, `pool-id`: 7}], `relay`: {`ip-addresses`: "
               "null}, "
               "`option-data`: [{`code`: " +
               dns_code() +
               ", `csv-format`: true, `data`: `@1.1`, `space`: `dhcp#`}], "
               "`allocator`: `iterative`, `interface`: ``, `user-context`: {`subnet-name`: `floor "
               "1`}" +
               (GetParam() == Family::V4
                    ? ", `4o6-interface`: ``, `4o6-interface-id`: ``, `4o6-subnet`: ``"
                    : ", `rapid-commit`: false");
    }
    void edit_subnets_and_networks(bool with_database) {
        start(with_database);
        const std::uint64_t one = with_database ? 1 : 0;
        const std::string subnet = "`subnet#`: [{" + body(600) + "}]";
        const std::string in_old = "`id`: 1, `name`: `old`", in_new = "`id`: 1, `name`: `new`";
        EXPECT_EQ(play({{"network#-add", "`shared-networks`: [{`name`: `old`}]"}}, ""), one);
        EXPECT_EQ(
            play({{"network#-add",
                   "`shared-networks`: [{`name`: `new`, `subnet#`: [{`id`: 2, `subnet`: `@2`}]}]"}},
                 "2:new"),
            one);
        EXPECT_EQ(play({{"subnet#-add", subnet}, {"network#-subnet-add", in_old}}, "1:old 2:new"),
                  2 * one);
        EXPECT_EQ(play({{"subnet#-update", "`subnet#`: [{" + body(700) + "}]"},
                        {"network#-subnet-del", in_old},
                        {"network#-subnet-add", in_new}},
                       "1:new 2:new"),
                  3 * one);
        // Each server deletes the network again, so each makes revisions.
        play({{"network#-del", "`name`: `new`, `subnets-action`: `keep`"},
              {"network#-add", "`shared-networks`: [{`name`: `new`, `valid-lifetime`: 800}]"},
              {"network#-subnet-add", in_new},
              {"network#-subnet-add", "`id`: 2, `name`: `new`"}},
             "1:new 2:new");
        for (const SmallFrontend& frontend : frontends_) {
            EXPECT_EQ(config(frontend).subnet(1)->lifetimes.standard, 700U);
            EXPECT_EQ(config(frontend).subnet(2)->lifetimes.standard, 800U);
        }
        EXPECT_EQ(play({{"network#-del", "`name`: `new`, `subnets-action`: `keep`"},
                        {"network#-add", "`shared-networks`: [{`name`: `renamed`}]"},
                        {"network#-subnet-add", "`id`: 1, `name`: `renamed`"},
                        {"network#-subnet-add", "`id`: 2, `name`: `renamed`"}},
                       "1:renamed 2:renamed"),
                  4 * one);
        EXPECT_EQ(play({{"network#-subnet-del", "`id`: 1, `name`: `renamed`"},
                        {"subnet#-del", "`id`: 1"}},
                       "2:renamed"),
                  2 * one);
        EXPECT_EQ(play({{"network#-del", "`name`: `renamed`, `subnets-action`: `delete`"}}, ""),
                  one);
    }
};

INSTANTIATE_TEST_SUITE_P(Families, StorkEdits, testing::Values(Family::V4, Family::V6));

TEST_P(StorkEdits, WorkInMemory) { edit_subnets_and_networks(false); }

TEST_P(StorkEdits, WorkOnOneDatabase) { edit_subnets_and_networks(true); }

TEST_P(StorkEdits, ReplaceAReservationOnOneDatabase) {
    start(true);
    play({{"subnet#-add", "`subnet#`: [{" + body(600) + "}]"}}, "1");
    const auto add = [&](const std::string& address) -> Sequence {
        return {
            {"reservation-add", "`reservation`: {`subnet-id`: 1, `hw-address`: `020000000001`, " +
                                    reserving(address) + "}"}};
    };
    EXPECT_EQ(play(add("@1.5"), "1"), 1U);
    EXPECT_EQ(
        play({{"reservation-del",
               "`subnet-id`: 1, `identifier-type`: `hw-address`, `identifier`: `020000000001`"}},
             "1"),
        1U);
    EXPECT_EQ(play(add("@1.6"), "1"), 1U);
    done(frontends_[0], "reservation-get", "`subnet-id`: 1, `ip-address`: `@1.6`");
}

/// Stork sends these once for each database, and returns the keys that it does not know.
TEST_P(StorkEdits, WorkWithTheRemoteCommands) {
    SmallFrontend& frontend = following();
    const auto set = [&](const std::string& network) {
        done(frontend, "remote-subnet#-set",
             "`server-tags`: [`all`], `subnets`: [{" + body(600) + ", `shared-network-name`: `" +
                 network + "`, `metadata`: {`server-tags`: [`all`]}}]");
    };
    done(frontend, "network#-add", "`shared-networks`: [{`name`: `lab`}]");
    set("lab");
    EXPECT_EQ(subnets(frontend), "1:lab");
    set("");
    EXPECT_EQ(subnets(frontend), "1");
    done(frontend, "remote-subnet#-del-by-id", "`subnets`: [{`id`: 1}]");
    EXPECT_EQ(subnets(frontend), "");
}

}  // namespace
}  // namespace leasehold::test
