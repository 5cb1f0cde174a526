// The subnet, network, class and reservation commands, in memory and under config-control.
#include "base/text.h"
#include "control/configuration/config_hash.h"
#include "tests/control/edits/editing.h"

namespace leasehold::test {
namespace {

using EditsInMemory = Editing;
using EditsInDatabase = Editing;
INSTANTIATE_TEST_SUITE_P(Families, EditsInMemory, testing::Values(Family::V4, Family::V6));
INSTANTIATE_TEST_SUITE_P(Families, EditsInDatabase, testing::Values(Family::V4, Family::V6));

constexpr auto kFirstSubnet = "`subnet#`: [{`id`: 1, `subnet`: `@1`}]";
constexpr auto kFirstHost =
    "`reservation`: {`subnet-id`: 1, `duid`: `00:03:00:01:02:00:00:00:00:01`}";

TEST_P(EditsInMemory, LastUntilAReloadUnlessTheyAreWritten) {
    SmallFrontend& frontend = alone();
    done(frontend, "subnet#-add", kFirstSubnet);
    done(frontend, "config-reload");
    EXPECT_EQ(subnets(frontend), "");
    done(frontend, "subnet#-add", kFirstSubnet);
    done(frontend, "reservation-add", kFirstHost);
    done(frontend, "config-write");
    done(frontend, "config-reload");
    EXPECT_EQ(subnets(frontend), "1");
    EXPECT_EQ(config(frontend).reservations.all().size(), 1U);
}

TEST_P(EditsInMemory, TakeBackWhatGetShowsAndKeepReservations) {
    SmallFrontend& frontend = alone(
        "`shared-networks`: [{`name`: `lab`, `valid-lifetime`: 900, `subnet#`: [{`subnet`: `@1`, "
        "`comment`: `c`, `pools`: [{`pool`: `@1.10 - @1.20`}], `reservations`: [{`hw-address`: "
        "`02-00-00-00-00-01`, `comment`: `h`, " +
        reserving("@1.5") + "}]}]}]");
    Json shown = done(frontend, "subnet#-get", "`id`: 1");
    EXPECT_TRUE(answers(send_json(frontend, spelt("subnet#-update"), shown), 0));
    EXPECT_EQ(done(frontend, "subnet#-get", "`id`: 1"), shown);
    shown[spelt("subnet#")][0]["reservations"][0]["hostname"] = "changed";
    EXPECT_TRUE(answers(send_json(frontend, spelt("subnet#-update"), shown), 1, "reservation-add"));

    const Json network = done(frontend, "network#-get", "`name`: `lab`");
    done(frontend, "network#-del", "`name`: `lab`, `subnets-action`: `delete`");
    EXPECT_TRUE(config(frontend).reservations.empty());
    EXPECT_TRUE(answers(send_json(frontend, spelt("network#-add"), network), 0));
    EXPECT_EQ(done(frontend, "network#-get", "`name`: `lab`"), network);

    done(frontend, "subnet#-update", kFirstSubnet);
    EXPECT_EQ(subnets(frontend), "1:lab");
    EXPECT_FALSE(config(frontend).reservations.empty());
    done(frontend, "subnet#-del", "`id`: 1");
    done(frontend, "subnet#-add", kFirstSubnet);
    EXPECT_TRUE(config(frontend).reservations.empty());
}

TEST_P(EditsInMemory, KeepTheIdsOfSubnetsThatTheFileDoesNotNumber) {
    SmallFrontend& frontend = alone("`subnet#`: [{`subnet`: `@1`}, {`subnet`: `@2`}]");
    done(frontend, "subnet#-del", "`id`: 1");
    EXPECT_EQ(done(frontend, "subnet#-add", "`subnet#`: [{`subnet`: `@3`}]")["subnets"][0]["id"],
              3);
    done(frontend, "subnet#-add", "`subnet#`: [{`id`: 4294967294, `subnet`: `@4`}]");
    done(frontend, "subnet#-add", "`subnet#`: [{`subnet`: `@5`}]");
    EXPECT_EQ(subnets(frontend), "1 2 3 4294967294");
}

TEST_P(EditsInMemory, ApplyDeltasToPoolsAndOptionsInAnySpelling) {
    SmallFrontend& frontend = alone(
        "`subnet#`: [{`id`: 1, `subnet`: `@1`, `renew-timer`: 9, `user-context`: {`a`: 1}, "
        "`pools`: [{`pool`: `@1.10 - @1.20`}], `option-data`: [{`name`: `" +
        dns() + "`, `data`: `@1.1`}]}]");
    const std::string option = "`option-data`: [{`code`: " + dns_code() + ", `data`: `@1.2`}]";
    const auto written = [&] {
        return body_of(*split(frontend.configs().written->root()).at(subnet_key(GetParam(), 1)));
    };
    done(frontend, "subnet#-delta-add",
         "`subnet#`: [{`id`: 1, `user-context`: {`b`: 2}, " + option +
             ", `pools`: [{`pool`: `@1.10-@1.20`, " + option + "}, {`pool`: `@1.30-@1.40`}]}]");
    EXPECT_EQ(
        written(),
        json("{`id`: 1, `subnet`: `@1`, `renew-timer`: 9, `user-context`: {`a`: 1, `b`: 2}, " +
             option + ", `pools`: [{`pool`: `@1.10 - @1.20`, " + option +
             "}, {`pool`: `@1.30-@1.40`}]}"));
    const std::string named = "`option-data`: [{`name`: `" + dns() + "`}]";
    done(frontend, "subnet#-delta-del",
         "`subnet#`: [{`id`: 1, `subnet`: `@1`, `renew-timer`: 0, `user-context`: {`a`: 0}, " +
             named + ", `pools`: [{`pool`: `@1.10-@1.20`, " + named +
             "}, {`pool`: `@1.30 - @1.40`}]}]");
    EXPECT_EQ(written(), json("{`id`: 1, `subnet`: `@1`, `user-context`: {`b`: 2}, `pools`: "
                              "[{`pool`: `@1.10 - @1.20`}]}"));
    for (const std::string wrong : {"`renew-timr`: 0", "`pools`: 0", "`pools`: [{`pool`: `x`}]"}) {
        EXPECT_TRUE(answers(
            send(frontend, "subnet#-delta-del", "`subnet#`: [{`id`: 1, " + wrong + "}]"), 1));
    }
}

TEST_P(EditsInMemory, NameTheFrontendsThatDiffer) {
    SmallFrontend &first = alone(), &second = alone();
    for (SmallFrontend* frontend : {&first, &second}) frontend->join_pair();
    const auto gossip = [&](SmallFrontend& to, const SmallFrontend& from) {
        to.members[1].report.dhcp6_alone = GetParam() == Family::V6;
        to.members[1].report.configuration =
            std::stoull(config_hash(from.configs()).substr(0, 16), nullptr, 16);
    };
    gossip(first, second);
    const Json answer = send(first, "subnet#-add", kFirstSubnet);
    EXPECT_TRUE(answers(answer, 0, "another configuration: b."));
    EXPECT_EQ(answer["arguments"]["differing-frontends"], json("[`b`]"));
    gossip(second, first);
    EXPECT_FALSE(done(second, "subnet#-add", kFirstSubnet).contains("differing-frontends"));
}

TEST_P(EditsInMemory, ChangeReservationsOnlyOnRequestIfThereIsAHostsDatabase) {
    SmallFrontend& frontend = alone(std::string(kFirstSubnet) +
                                    ", `hosts-databases`: [{`type`: `sqlite`, `name`: `/data/h`}]");
    const std::string host = kFirstHost;
    EXPECT_TRUE(answers(send(frontend, "reservation-add", host), 1, "Host database not available"));
    EXPECT_TRUE(answers(send(frontend, "reservation-add", host + ", `base-revision`: 1"), 1,
                        "base-revision"));
    EXPECT_TRUE(
        answers(send(frontend, "config-apply",
                     "`commands`: [{`command`: `reservation-add`, `arguments`: {" + host + "}}]"),
                1, "cannot write to a hosts database"));
    const Json request{{"command", "reservation-add"},
                       {"arguments", json("{" + host + ", `operation-target`: `memory`}")}};
    // Without a StoreAccess there is an answer only if the command does not need the store thread.
    EXPECT_EQ(answer_unix(request.dump(), {"ops", Role::Operator}, frontend),
              "{\"result\":0,\"text\":\"Host added.\"}\n");
    EXPECT_TRUE(answers(
        send(frontend, "reservation-get-all", "`subnet-id`: 1, `operation-target`: `memory`"), 0));
    EXPECT_TRUE(answers(
        send(frontend, "reservation-get-all", "`subnet-id`: 1, `operation-target`: `database`"),
        3));
}

TEST_P(EditsInMemory, RefuseWhatNeedsTheDatabase) {
    SmallFrontend& frontend = alone();
    for (const char* command :
         {"remote-subnet#-list", "remote-subnet#-set", "config-log", "config-revert"}) {
        EXPECT_TRUE(answers(send(frontend, command), 2, "add config-control"));
        EXPECT_EQ(done(frontend, "list-commands").dump().find(spelt(command)), std::string::npos);
    }
    EXPECT_TRUE(
        answers(send(frontend, "subnet#-del", "`id`: 1, `base-revision`: 0"), 1, "config-control"));
}

TEST_P(EditsInDatabase, WaitUntilTheDatabaseIsRead) {
    SmallFrontend& frontend = alone();
    frontend.use_config_control(store_, {{GetParam(), ""}});
    for (const char* command :
         {"subnet#-add", "remote-subnet#-list", "config-log", "reservation-add"}) {
        EXPECT_TRUE(answers(send(frontend, command), 1, "has not read its configuration"));
    }
}

TEST_P(EditsInDatabase, MakeOneRevisionThatEveryFrontendGets) {
    SmallFrontend &first = following("east"), &second = following("west");
    EXPECT_EQ(done(first, "subnet#-add",
                   std::string(kFirstSubnet) + ", `comment`: `new floor`")["revision"],
              1);
    EXPECT_EQ(subnets(first), "1");
    EXPECT_EQ(done(second, "reservation-add", kFirstHost)["revision"], 2);
    EXPECT_EQ(subnets(second), "1");
    ASSERT_TRUE(first.pull());
    EXPECT_FALSE(config(first).reservations.empty());
    EXPECT_EQ(
        done(first, "config-log", "`from`: 1")["revisions"],
        json("[{`revision`: 1, `time`: 1767225600, `author`: `ops`, `comment`: `new floor`}]"));
    done(first, "subnet#-del", "`id`: 1");
    EXPECT_TRUE(read_state(*store_, nullptr).value()->objects.empty());
}

TEST_P(EditsInDatabase, RefuseAnOutdatedBaseAndAWrongResult) {
    SmallFrontend &first = following(), &second = following();
    done(first, "subnet#-add", std::string(kFirstSubnet) + ", `base-revision`: 0");
    EXPECT_TRUE(
        answers(send(second, "subnet#-del", "`id`: 1, `base-revision`: 0"), 4, "is 1, not 0"));
    EXPECT_TRUE(answers(send(second, "subnet#-delta-add",
                             "`subnet#`: [{`id`: 1, `pools`: [{`pool`: `@2.1-@2.2`}]}]"),
                        1, spelt("DHCPv# subnet 1: pools[0]/pool: ")));
    EXPECT_TRUE(answers(
        send(second, "subnet#-add", "`subnet#`: [{`id`: 1, `subnet`: `@1`, `renew-timer`: 1}]"), 1,
        "already in use"));
    EXPECT_EQ(head(), 1U);
}

TEST_P(EditsInDatabase, SayIfTheRevisionIsNotServedAndPassOnNotes) {
    SmallFrontend& frontend = following();
    frontend.cannot_follow = "no such interface";
    const Json answer = send(frontend, "subnet#-add",
                             "`subnet#`: [{`id`: 1, `subnet`: `@1`, `allocator`: `random`}]");
    EXPECT_TRUE(answers(answer, 0, "has revision 1, but this frontend cannot serve it"));
    EXPECT_TRUE(answers(answer, 0, "no such interface"));
    EXPECT_TRUE(answers(answer, 0, spelt("Note: DHCPv# subnet 1: allocator")));
    EXPECT_EQ(answer["arguments"]["in-use"], false);
    EXPECT_EQ(head(), 1U);
}

TEST_P(EditsInDatabase, KeepTagsAndLeaveOtherTagsAlone) {
    SmallFrontend &east = following("east"), &west = following("west");
    done(east, "remote-server#-set", "`servers`: [{`server-tag`: `East`}]");
    done(east, "network#-add", "`shared-networks`: [{`name`: `lab`}]");
    done(east, "remote-subnet#-set",
         "`server-tags`: [`east`], `subnets`: [{`id`: 1, `subnet`: `@1`, `shared-network-name`: "
         "`lab`}]");
    done(east, "subnet#-update", "`subnet#`: [{`id`: 1, `subnet`: `@1`, `renew-timer`: 9}]");
    const std::uint64_t before = head();
    EXPECT_TRUE(answers(send(west, "subnet#-update", kFirstSubnet), 1, R"(tags ["east"])"));
    EXPECT_TRUE(answers(send(west, "subnet#-add", kFirstSubnet), 1, R"(tags ["east"])"));
    EXPECT_TRUE(answers(send(west, "subnet#-del", "`id`: 1"), 3, R"(tags ["east"])"));
    EXPECT_TRUE(answers(send(west, "network#-del", "`name`: `lab`"), 1, R"(tags ["east"])"));
    EXPECT_TRUE(answers(send(west, "reservation-add", kFirstHost), 1, "is not configured"));
    EXPECT_EQ(head(), before);
    EXPECT_EQ(done(west, "subnet#-add", "`subnet#`: [{`subnet`: `@2`}]")["subnets"][0]["id"], 2);
    EXPECT_EQ(subnets(west), "2");
}

TEST_P(EditsInDatabase, OverrideTheFileButDeleteNothingOfIt) {
    SmallFrontend& frontend = following(
        "",
        "`shared-networks`: [{`name`: `lab`}], `subnet#`: [{`id`: 2, `subnet`: `@2`}, "
        "{`id`: 1, `subnet`: `@1`, `reservations`: [{`duid`: `00:03:00:01:02:00:00:00:00:01`}]}]");
    const auto is_refused = [&](const std::string& command, const std::string& arguments) {
        return answers(send(frontend, command, arguments), 1, "is in this frontend's file");
    };
    done(frontend, "subnet#-update", kFirstSubnet);
    EXPECT_EQ(head(), 0U);
    EXPECT_TRUE(is_refused("subnet#-del", "`id`: 1"));
    EXPECT_TRUE(is_refused("network#-del", "`name`: `lab`"));
    EXPECT_TRUE(is_refused(
        "reservation-del",
        "`subnet-id`: 1, `identifier-type`: `duid`, `identifier`: `00030001020000000001`"));
    done(frontend, "network#-subnet-add", "`id`: 1, `name`: `lab`");
    EXPECT_EQ(subnets(frontend), "1:lab 2");
    EXPECT_FALSE(config(frontend).reservations.empty());
    EXPECT_TRUE(is_refused("subnet#-del", "`id`: 1"));
    // Either would silently replace the file's subnet 2.
    EXPECT_TRUE(answers(send(frontend, "subnet#-add", "`subnet#`: [{`id`: 3, `subnet`: `@2`}]"), 1,
                        "already exists"));
    EXPECT_TRUE(answers(send(frontend, "subnet#-update", "`subnet#`: [{`id`: 1, `subnet`: `@2`}]"),
                        1, "already exists"));
    done(frontend, "remote-subnet#-set",
         "`server-tags`: [`all`], `subnets`: [{`id`: 3, `subnet`: `@2`, `shared-network-name`: "
         "null}]");
    EXPECT_EQ(subnets(frontend), "1:lab 3");
    EXPECT_TRUE(is_refused("subnet#-del", "`id`: 3"));
    EXPECT_TRUE(answers(send(frontend, "remote-subnet#-del-by-id", "`subnets`: [{`id`: 1}]"), 0,
                        "stays in use"));
    EXPECT_EQ(subnets(frontend), "1 3");
}

TEST_P(EditsInDatabase, TakeTheClassesOfTheFileAlong) {
    SmallFrontend& frontend =
        following("", "`client-classes`: [{`name`: `z`}, {`name`: `y`, `test`: `member( 'z')`}]");
    EXPECT_TRUE(
        answers(send(frontend, "class-del", "`name`: `y`"), 1, "is in this frontend's file"));
    done(frontend, "class-add", "`client-classes`: [{`name`: `a`, `test`: `member('y')`}]");
    done(frontend, "class-add", "`client-classes`: [{`name`: `a`, `test`: `member('y')`}]");
    EXPECT_EQ(head(), 1U);
    done(frontend, "class-update", "`client-classes`: [{`name`: `z`, `valid-lifetime`: 5}]");
    EXPECT_EQ(classes(frontend), "z y a");
    EXPECT_EQ(classes(following()), "z y a");
    EXPECT_TRUE(answers(send(frontend, "class-del", "`name`: `z`"), 1, "is used by class 'y'"));
    done(frontend, "class-del", "`name`: `a`");
    done(frontend, "class-del", "`name`: `y`");
    EXPECT_TRUE(answers(send(frontend, "class-del", "`name`: `z`"), 1, "would return"));
    EXPECT_EQ(classes(frontend), "z");
}

TEST_P(EditsInDatabase, LeaveAFamilyWithoutConfigControlInMemory) {
    SmallFrontend& frontend = frontends_.emplace_back();
    frontend.file = "Dhcp4: {}\nDhcp6: {}\n";
    ASSERT_TRUE(frontend.reload());
    const Family other = GetParam() == Family::V4 ? Family::V6 : Family::V4;
    frontend.use_config_control(store_, {{other, ""}});
    ASSERT_TRUE(frontend.pull());
    const Json stored = json_for("{`shared-networks`: [{`name`: `stored`}]}");
    const std::string network = other == Family::V4 ? "network4-" : "network6-";
    EXPECT_TRUE(answers(send_json(frontend, network + "add", stored), 0));
    done(frontend, "subnet#-add", kFirstSubnet);
    EXPECT_EQ(head(), 1U);
    // The network has not become part of the file.
    EXPECT_TRUE(answers(send_json(frontend, network + "del", {{"name", "stored"}}), 0));
    EXPECT_EQ(subnets(frontend), "1");
    EXPECT_TRUE(answers(send(frontend, "remote-server#-get-all"), 2));
}

}  // namespace
}  // namespace leasehold::test
