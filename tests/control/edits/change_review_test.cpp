// The review while the database hangs, and long series of deltas in config-apply.
#include "control/edits/delta.h"
#include "tests/control/edits/editing.h"

namespace leasehold::test {
namespace {

class ReviewedEdits : public Editing {
  protected:
    Json entry(const std::string& command, const Json& subnet) const {
        return {{"command", spelt(command)}, {"arguments", {{spelt("subnet#"), {subnet}}}}};
    }
    /// A pool of one address in wide_subnet().
    Json pool(std::uint32_t number) const {
        const std::string address = Ip::from_text(GetParam() == Family::V4 ? "10.0.0.1" : "fd00::1")
                                        ->plus_prefixes(number, GetParam() == Family::V4 ? 32 : 128)
                                        .text();
        return {{"pool", address + " - " + address}};
    }
    Json wide_subnet() const {
        return {{"id", 1}, {"subnet", GetParam() == Family::V4 ? "10.0.0.0/16" : "fd00::/64"}};
    }
};

INSTANTIATE_TEST_SUITE_P(Families, ReviewedEdits, testing::Values(Family::V4, Family::V6));

TEST_P(ReviewedEdits, NeedAConfirmationIfTheLeasesCannotBeRead) {
    for (SmallFrontend* frontend : {&alone(), &following()}) {
        frontend->store_hangs = true;
        EXPECT_TRUE(answers(send(*frontend, "subnet#-add", "`subnet#`: [{`subnet`: `@1`}]"), 0,
                            "may have had the chosen id"));
        EXPECT_TRUE(answers(send(*frontend, "subnet#-del", "`id`: 1"), 1, "could not be checked"));
        EXPECT_EQ(subnets(*frontend), "1");
        EXPECT_TRUE(answers(send(*frontend, "subnet#-del", "`id`: 1, `protect-leases`: false"), 0,
                            "could not be checked"));
        EXPECT_EQ(subnets(*frontend), "");
    }
}

TEST_P(ReviewedEdits, TakeAnyNumberOfDeltasButLimitRewritesOfALargeSubnet) {
    SmallFrontend& frontend = following();
    Json commands = Json::array({entry("subnet#-add", wide_subnet())});
    for (std::uint32_t i = 0; i < 3000; ++i) {
        commands.push_back(entry("subnet#-delta-add", {{"id", 1}, {"pools", {pool(i)}}}));
        if (i % 3 != 2) continue;
        commands.push_back(entry("subnet#-delta-del", {{"id", 1}, {"pools", {pool(i - 1)}}}));
    }
    EXPECT_TRUE(answers(send_json(frontend, "config-apply", {{"commands", commands}}), 0));
    EXPECT_EQ(config(frontend).subnets.at(0).pools.size(), 2000U);

    Json large = wide_subnet();
    large["user-context"] = {{"text", std::string(5000, 'x')}};
    commands = Json::array();
    for (int i = 1; i <= 1001; ++i) {
        large["valid-lifetime"] = i;
        commands.push_back(entry("subnet#-update", large));
    }
    EXPECT_TRUE(answers(send_json(frontend, "config-apply", {{"commands", commands}}), 1,
                        "more than 1000 times"));
}

TEST(OpenBody, EndsAsSingleDeltasWould) {
    const OptionObjectNames names(Family::V4);
    Random random(7);
    const auto below = [&](std::uint64_t limit) { return random.next() % limit; };
    const auto options = [&] {
        Json list = Json::array();
        for (auto count = below(3); count > 0; --count) {
            Json option{{"code", 3 + below(3)}, {"data", std::to_string(below(100))}};
            if (below(2) == 0) option["client-classes"] = Json::array({std::to_string(below(2))});
            list.push_back(std::move(option));
        }
        return list;
    };
    for (int round = 0; round < 100; ++round) {
        Json body{{"id", 1}};
        OpenBody open(body);
        for (int step = 0; step < 30; ++step) {
            Json delta = Json::object();
            if (below(2) == 0) delta["option-data"] = options();
            if (below(4) == 0) delta["valid-lifetime"] = step;
            for (auto count = below(3); count > 0; --count) {
                Json pool{{"pool", "10.0." + std::to_string(below(4)) + ".0/24"}};
                if (below(2) == 0) pool["option-data"] = options();
                delta["pools"].push_back(std::move(pool));
            }
            if (below(2) == 0) {
                add_delta(body, delta, names);
                open.add(delta, names);
            } else {
                remove_delta(body, delta, names);
                open.remove(delta, names);
            }
            ASSERT_EQ(open.whole(), body) << delta;
        }
    }
}

}  // namespace
}  // namespace leasehold::test
