// The warnings of a dry run about settings that load, but are probably mistakes.
#include "tests/control/edits/editing.h"

namespace leasehold::test {
namespace {

class LikelyMistakes : public Editing {
  protected:
    /// Expects one warning with these words, or none if they are empty.
    void expect_warning(SmallFrontend& frontend, const std::string& command,
                        const std::string& arguments, const std::string& words) {
        const Json found = done(frontend, command, arguments + ", `dry-run`: true")
                               .value("likely-mistakes", Json::object());
        EXPECT_EQ(found.value("count", 0), words.empty() ? 0 : 1) << arguments << found;
        EXPECT_NE(found.dump().find(words), std::string::npos) << arguments << found;
    }
    std::string reservation(const std::string& address,
                            const std::string& hwaddr = "020000000001") const {
        return "`reservation`: {`subnet-id`: 1, `hw-address`: `" + hwaddr + "`, " +
               reserving(address) + "}";
    }
    static std::string subnet(const std::string& more = "") {
        return "`subnet#`: [{`id`: 1, `subnet`: `@1`" + (more.empty() ? "" : ", " + more) + "}]";
    }
    static std::string router(const std::string& address) {
        return "`option-data`: [{`name`: `routers`, `data`: `" + address + "`}]";
    }
};
class LikelyMistakes4 : public LikelyMistakes {};

INSTANTIATE_TEST_SUITE_P(Families, LikelyMistakes, testing::Values(Family::V4, Family::V6));
INSTANTIATE_TEST_SUITE_P(Families, LikelyMistakes4, testing::Values(Family::V4));

TEST_P(LikelyMistakes, OnlyAnIpv4SubnetNeedsARouter) {
    for (SmallFrontend* frontend : {&alone(), &following()}) {
        expect_warning(*frontend, "subnet#-add", subnet(),
                       GetParam() == Family::V4 ? "10.1.0.0/24 has no router" : "");
    }
}

TEST_P(LikelyMistakes, AReservationIsCheckedWithoutItsUnchangedSubnet) {
    SmallFrontend& frontend = following("", subnet());
    expect_warning(frontend, "reservation-add", reservation("@1.7"), "");
    expect_warning(frontend, "reservation-add", reservation("@1.7", "0200000001"), "has 5 octets");
}

TEST_P(LikelyMistakes, AnUnusableAddressCannotBeReserved) {
    SmallFrontend& frontend = following("", subnet());
    const auto text_for = [&](const char* address) {
        return send(frontend, "reservation-add", reservation(address)).value("text", "");
    };
    const bool is_v4 = GetParam() == Family::V4;
    EXPECT_TRUE(text_for("@1.0").contains(is_v4 ? "network address" : "anycast address"));
    EXPECT_EQ(text_for("@1.255").contains("broadcast address"), is_v4);
    EXPECT_EQ(config(frontend).reservations.all().size(), is_v4 ? 0U : 1U);
}

TEST_P(LikelyMistakes4, ARouterMayComeFromAnyScope) {
    const std::string own = router("@1.1");
    for (const std::string& global : {own, "`client-classes`: [{`name`: `a`, " + own + "}]"}) {
        expect_warning(alone(global), "subnet#-add", subnet(), "");
    }
    SmallFrontend& frontend = alone(router("@2.1"));
    expect_warning(frontend, "subnet#-add", subnet(), "the router 10.2.0.1 is outside");
    expect_warning(frontend, "subnet#-add", subnet(own), "");
    expect_warning(frontend, "subnet#-add", subnet("`pools`: [{`pool`: `@1.8/29`, " + own + "}]"),
                   "");
    expect_warning(frontend, "network#-add",
                   "`shared-networks`: [{`name`: `n`, " + own + ", " + subnet() + "}]", "");
}

TEST_P(LikelyMistakes4, ASubnetMayDoWithoutARouterOnPurpose) {
    for (const std::string option :
         {"`code`: 3, `never-send`: true", "`code`: 121, `data`: `0.0.0.0/0 - @1.1`"}) {
        expect_warning(alone(), "subnet#-add", subnet("`option-data`: [{" + option + "}]"), "");
    }
}

TEST_P(LikelyMistakes4, StaticRoutesNeedADefaultRoute) {
    const std::string routes = "`option-data`: [{`code`: 121, `data`: `10.0.0.0/17 - @1.2";
    SmallFrontend& frontend = alone(routes + "`}]");
    expect_warning(frontend, "subnet#-add", subnet(router("@1.1")), "has no default route");
    expect_warning(frontend, "subnet#-add", subnet(routes + ", 0.0.0.0/0 - @1.1`}]"), "");
    const std::string pool =
        "`pools`: [{`pool`: `@1.10 - @1.20`, " + routes + ", 0.0.0.0/0 - @1.1`}]}]";
    expect_warning(frontend, "subnet#-add", subnet(pool), "has no default route");
}

TEST_P(LikelyMistakes4, AReservedRouterIsFoundWhicheverComesLast) {
    SmallFrontend& frontend = alone(subnet(router("@1.1")));
    expect_warning(frontend, "reservation-add", reservation("@1.1"), "10.1.0.1 is the router");
    done(frontend, "reservation-add", reservation("@1.2"));
    expect_warning(frontend, "subnet#-update", subnet(router("@1.2")), "10.1.0.2 is the router");
}

TEST_P(LikelyMistakes4, RemovingTheGlobalRouterAffectsEverySubnet) {
    SmallFrontend& frontend = following("", subnet());
    done(frontend, "remote-option#-global-set",
         "`server-tags`: [`all`], `options`: [{`name`: `routers`, `data`: `@1.1`}]");
    expect_warning(frontend, "config-undo", "`revision`: 1", "has no router");
}

TEST_P(LikelyMistakes4, APointToPointLinkHasNoBroadcastAddress) {
    SmallFrontend& frontend = alone("`subnet#`: [{`id`: 1, `subnet`: `@1.0/31`}]");
    for (const char* address : {"@1.0", "@1.1"})
        expect_warning(frontend, "reservation-add", reservation(address), "");
}

TEST_P(LikelyMistakes4, ARouterCannotHaveAnEndOfItsSubnet) {
    expect_warning(alone(), "subnet#-add", subnet(router("@1.0")), "is the network address");
    expect_warning(alone(), "subnet#-add", subnet(router("@1.255")), "is the broadcast address");
}

TEST_P(LikelyMistakes4, AMaskMustBeThatOfThePrefix) {
    const std::string mask = "`option-data`: [{`name`: `subnet-mask`, `data`: `255.255.255.";
    SmallFrontend& frontend = alone(router("@1.1"));
    expect_warning(frontend, "subnet#-add", subnet(mask + "0`}]"), "");
    expect_warning(frontend, "subnet#-add", subnet(mask + "252`}]"), "255.255.255.252");
}

TEST_P(LikelyMistakes, ANameServerCannotHaveALoopbackAddress) {
    const bool is_v4 = GetParam() == Family::V4;
    const std::string option =
        is_v4 ? "[{`code`: 6, `data`: `@1.2, 127.0.0.53`}]" : "[{`code`: 23, `data`: `@1.2, ::1`}]";
    expect_warning(alone(is_v4 ? router("@1.1") : ""), "subnet#-add",
                   subnet("`option-data`: " + option), "is a loopback address");
    expect_warning(following("", subnet()), "remote-option#-global-set",
                   "`server-tags`: [`all`], `options`: " + option, "is a loopback address");
}

TEST_P(LikelyMistakes, TheRemovalOfAPoolThatDoesNotExistSaysSo) {
    const std::string pool = "`pools`: [{`pool`: `@1.10-@1.20`}]";
    SmallFrontend& frontend = following("", subnet(pool));
    EXPECT_TRUE(
        answers(send(frontend, "subnet#-delta-del", subnet("`pools`: [{`pool`: `@1.10-@1.15`}]")),
                0, spelt("No such pool exists: @1.10-@1.15")));
    EXPECT_FALSE(send(frontend, "subnet#-delta-del", subnet(pool)).dump().contains("No such"));
}

TEST_P(LikelyMistakes, AGlobalReservationSaysIfNoSubnetLooksForIt) {
    const std::string host = "`reservation`: {`subnet-id`: 0, `hw-address`: `020000000001`}";
    EXPECT_TRUE(answers(send(alone(subnet()), "reservation-add", host), 0, "true nowhere"));
    EXPECT_FALSE(send(alone(subnet("`reservations-global`: true")), "reservation-add", host)
                     .dump()
                     .contains("nowhere"));
}

}  // namespace
}  // namespace leasehold::test
