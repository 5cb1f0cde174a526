// reservation-bulk-apply, reservation-add-next and pool-map, with both places for reservations.

#include "base/text.h"
#include "tests/control/edits/editing.h"
#include "tests/store/bed.h"
#include "tests/store/troubled_session.h"

namespace leasehold::test {

namespace {

class ManyReservations : public Editing {
  public:
    static constexpr auto kSubnet =
        "`subnet#`: [{`id`: 1, `subnet`: `@1`, `pools`: [{`pool`: `@1.2 - @1.6`}]}]";

    /// One frontend with config-control, and one with a hosts database.
    std::vector<SmallFrontend*> sites() {
        SmallFrontend& stored = alone(kSubnet);
        stored.hosts.emplace_back(bed->session());
        return {&following("", kSubnet), &stored};
    }
    static std::string client(int number) {
        return "`hw-address`: `02:00:00:00:00:0" + std::to_string(number) + "`";
    }
    std::string host(int number, const std::string& address, const std::string& more = "") const {
        return "{" + client(number) + ", " + reserving(address) + more + "}";
    }
    Json apply(SmallFrontend& site, const std::vector<std::string>& hosts,
               const std::string& more = "") {
        return send(site, "reservation-bulk-apply",
                    "`reservations`: [" + join(hosts, ",") + "]" + more);
    }
    Json all(SmallFrontend& site) {
        return send(site, "reservation-get-all", "`subnet-id`: 1")["arguments"]["hosts"];
    }
    void lease(SmallFrontend& site, int number, const std::string& more = "") {
        const std::string digit = std::to_string(number);
        done(site, "lease#-add",
             client(number) + ", `iaid`: 1, `duid`: `01:02:0" + digit + "`, `ip-address`: `@1." +
                 digit + "`" + more);
    }
    Json next(SmallFrontend& site, int number, const std::string& more = "") {
        return send(site, "reservation-add-next",
                    "`reservation`: {`subnet-id`: 1, " + client(number) + "}" + more);
    }

    Json map_from(SmallFrontend& site, const std::string& address) {
        const std::string type = GetParam() == Family::V4 ? "V4" : "IA_NA";
        return done(
            site, "pool-map",
            "`subnet-id`: 1, `limit`: 6, `from`: `" + address + "`, `type`: `" + type + "`");
    }
    static std::string states_in(const Json& map) {
        return join(map["addresses"], " ", [](const Json& one) { return one.value("state", ""); });
    }
    SmallFrontend& troubled_site() {
        SmallFrontend& site = alone(kSubnet);
        site.hosts.emplace_back(
            std::unique_ptr<Session>(std::make_unique<TroubledSession>(bed->session(), log)));
        return site;
    }

    SessionLog log;
    const std::unique_ptr<Bed> bed = make_bed(BedKind::Sqlite);
};

TEST_P(ManyReservations, ListsEveryWrongEntryAndWritesNothing) {
    for (SmallFrontend* site : sites()) {
        ASSERT_TRUE(answers(apply(*site, {host(1, "@1.11")}), 0, "1 added"));
        const Json answer =
            apply(*site, {host(3, "@1.12"), host(2, "@1.12"), host(3, "@1.13"), host(4, "@1.11"),
                          host(5, "@2.5"), host(6, "@1.16", ", `hostnam`: `x`"), "7",
                          "{`subnet-id`: 1, `hw-address`: `nonsense`}"});
        const Json& errors = answer.at("arguments").at("errors");
        std::size_t position = 0;
        for (const char* words : {"also listed", "listed twice", "already reserved",
                                  "none of your subnets", "hostnam", "a map", "'hw-address'"}) {
            const Json& error = errors.at(position);
            EXPECT_EQ(error["position"], ++position);
            EXPECT_NE(error.value("text", "").find(words), std::string::npos) << error;
        }
        EXPECT_EQ(all(*site).size(), 1U);
    }
}

TEST_P(ManyReservations, ChangesOnlyTheGivenKeysAndSwapsAddresses) {
    for (SmallFrontend* site : sites()) {
        const std::vector first{host(1, "@1.11", ", `hostname`: `a`, `comment`: `desk`"),
                                host(2, "@1.12", ", `hostname`: `b`")};
        EXPECT_EQ(apply(*site, first, ", `dry-run`: true")["arguments"]["changes"].size(), 2U);
        EXPECT_TRUE(answers(apply(*site, first), 0, "2 added"));
        EXPECT_TRUE(answers(apply(*site, first), 0, "2 unchanged"));
        EXPECT_TRUE(
            answers(apply(*site, {host(1, "@1.12"), host(2, "@1.11", ", `hostname`: null")}), 0,
                    "2 changed"));
        EXPECT_EQ(
            done(*site, "reservation-get", "`subnet-id`: 1, `ip-address`: `@1.12`")["hostname"],
            "a");
        EXPECT_EQ(all(*site).at(1)["hostname"], "");
        EXPECT_TRUE(answers(
            apply(*site, {host(3, "@1.11")}, ", `deleted-reservations`: [" + first[1] + "]"), 0,
            "1 added, 0 changed, 1 deleted"));
    }
}

TEST_P(ManyReservations, UnblockingRestoresWhatWasThere) {
    for (SmallFrontend* site : sites()) {
        apply(*site, {host(1, "@1.11", ", `client-classes`: [`lab`]")});
        const Json before = all(*site);
        const std::vector both{"{`subnet-id`: 1, " + client(1) + "}",
                               "{`subnet-id`: 1, " + client(2) + "}"};
        EXPECT_TRUE(answers(apply(*site, both, ", `block`: true"), 0, "1 added, 1 changed"));
        EXPECT_EQ(all(*site).at(0)["client-classes"], json("[`lab`, `DROP`]"));
        EXPECT_TRUE(answers(apply(*site, both, ", `block`: false"), 0, "1 changed, 1 deleted"));
        EXPECT_EQ(all(*site), before);
    }
}

TEST_P(ManyReservations, UnblockingKeepsAnEntryOfAnAllowList) {
    for (SmallFrontend* site : sites()) {
        for (const char* step : {"", ", `block`: false", ", `block`: true", ", `block`: false"}) {
            apply(*site, {"{`subnet-id`: 1, " + client(1) + "}"}, step);
            EXPECT_EQ(all(*site).size(), 1U) << step;
        }
    }
}

TEST_P(ManyReservations, RefusesABlockThatWouldHaveNoEffect) {
    SmallFrontend& site = alone(
        "`subnet#`: [{`id`: 1, `subnet`: `@1`, `reservations-in-subnet`: false}], "
        "`shared-networks`: [{`name`: `n`, `subnet#`: [{`id`: 2, `subnet`: `@2`}, {`id`: 3, "
        "`subnet`: `@3`}]}]");
    apply(site, {host(1, "@3.9")});
    const auto block = [&](const std::string& subnet) {
        return apply(site, {"{`subnet-id`: " + subnet + ", " + client(1) + "}"}, ", `block`: true");
    };
    EXPECT_TRUE(answers(block("0"), 1, "global reservations"));
    EXPECT_TRUE(answers(block("1"), 1, "reservations-in-subnet"));
    EXPECT_TRUE(answers(block("2"), 1, "comes first"));
    EXPECT_TRUE(answers(block("3"), 0));
}

TEST_P(ManyReservations, LosesNothingToARepeatOrToTheOtherFamily) {
    const std::string other = GetParam() == Family::V4 ? "2001:db8::5" : "10.1.0.5";
    for (SmallFrontend* site : sites()) {
        for (int i = 0; i < 2; ++i)
            apply(*site, {host(1, "@1.11", ", `comment`: `desk`, `user-context`: {`rack`: 1}")});
        EXPECT_TRUE(
            answers(apply(*site, {host(2, "@1.12")},
                          ", `deleted-reservations`: [" + host(1, other, ", `subnet-id`: 1") + "]"),
                    1, "other family"));
        EXPECT_EQ(all(*site).size(), 1U);
        EXPECT_NE(all(*site).dump().find("desk"), std::string::npos);
    }
}

TEST_P(ManyReservations, MapsASubnetAndReservesWhatIsFree) {
    for (SmallFrontend* site : sites()) {
        lease(*site, 2);
        lease(*site, 3, ", `state`: 1");
        lease(*site, 4);
        EXPECT_TRUE(answers(apply(*site, {host(1, "@1.4")}, ", `protect-leases`: true"), 1));
        EXPECT_TRUE(answers(apply(*site, {host(1, "@1.4")}), 1));
        apply(*site, {host(1, "@1.4")}, ", `protect-leases`: false");
        EXPECT_EQ(next(*site, 5)["arguments"]["ip-address"], spelt("@1.5"));
        EXPECT_TRUE(answers(next(*site, 5), 1, "duplicate"));
        const Json map = map_from(*site, "@1.1");
        EXPECT_EQ(states_in(map), "excluded leased declined conflict reserved free");
        EXPECT_EQ(map["next"], spelt("@1.7"));
        EXPECT_EQ(map["previous"], Ip::from_text(spelt("@1.0")).value().text());
        EXPECT_TRUE(answers(next(*site, 6), 0));
        EXPECT_TRUE(answers(next(*site, 7), 4, "no address is free"));
        EXPECT_EQ(next(*site, 7, ", `range`: `@1`")["arguments"]["ip-address"], spelt("@1.1"));
    }
}

TEST_P(ManyReservations, WarnsWhenTheConfigurationOverridesAHostsDatabase) {
    EXPECT_TRUE(
        answers(apply(*sites().back(), {host(1, "@1.11")}, ", `operation-target`: `memory`"), 0,
                "were not compared"));
}

TEST_P(ManyReservations, SkipsAnAddressThatAnotherFrontendHasJustReserved) {
    SmallFrontend &first = following("", kSubnet), &lagging = following("", kSubnet);
    EXPECT_EQ(next(first, 1)["arguments"]["ip-address"], spelt("@1.2"));
    EXPECT_EQ(next(lagging, 2)["arguments"]["ip-address"], spelt("@1.3"));
}

TEST_P(ManyReservations, ReservesOneAddressAlthoughTheCommitIsInDoubt) {
    SmallFrontend& site = troubled_site();
    log.trouble = Trouble::AfterCommit;
    log.times = 1;
    EXPECT_EQ(next(site, 1)["arguments"]["ip-address"], spelt("@1.2"));
    EXPECT_EQ(log.times, 0U);
    EXPECT_EQ(all(site).size(), 1U);
}

TEST_P(ManyReservations, WarnsOfStoredReservationsThatANewPrefixStrands) {
    SmallFrontend& site = *sites().back();
    apply(site, {host(1, "@1.11"), host(2, "@1.12"), "{`subnet-id`: 1, " + client(3) + "}"});
    EXPECT_TRUE(answers(
        send(site, "subnet#-update", "`dry-run`: true, `subnet#`: [{`id`: 1, `subnet`: `@2`}]"), 0,
        spelt("outside the new prefix: 2 in DHCPv# subnet 1.")));
}

TEST_P(ManyReservations, MapsAnAddressThatIsReservedTwiceAsAConflict) {
    SmallFrontend& site = *sites().back();
    apply(site, {host(1, "@1.11"), host(2, "@1.12")});
    apply(site, {host(1, "@1.11"), host(3, "@1.12")}, ", `operation-target`: `memory`");
    EXPECT_EQ(states_in(map_from(site, "@1.11")),
              "reserved conflict excluded excluded excluded excluded");
}

INSTANTIATE_TEST_SUITE_P(, ManyReservations, ::testing::Values(Family::V4, Family::V6));

}  // namespace

}  // namespace leasehold::test
