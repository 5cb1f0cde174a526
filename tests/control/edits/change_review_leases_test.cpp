// The confirmation of a change that takes addresses from live leases.
#include "tests/control/edits/editing.h"
#include "tests/store/bed.h"

namespace leasehold::test {
namespace {

class EndangeredLeases : public Editing {
  protected:
    static constexpr auto kConfirmed = ", `protect-leases`: false";

    static std::string subnet(const std::string& more = "", const std::string& pool = "") {
        return "`subnet#`: [{`id`: 1, `subnet`: `@1`, `pools`: [{`pool`: `@1.10-@1.20`" + pool +
               "}]" + more + "}]";
    }
    static std::string staff(const std::string& test) {
        return "`client-classes`: [{`name`: `staff`, `test`: `" + test + "`}]";
    }
    std::string client() const {
        return GetParam() == Family::V4 ? "`hw-address`: `02:00:00:00:00:01`"
                                        : "`duid`: `02:00:00:00:00:01`";
    }
    void give_lease(SmallFrontend& frontend, const std::string& address = "@1.10", int id = 1) {
        done(frontend, "lease#-add",
             client() + ", `iaid`: 1, `subnet-id`: " + std::to_string(id) + ", `ip-address`: `" +
                 address + "`");
    }
    /// The dry run finds the danger, the command is refused, and only its confirmation changes
    /// anything.
    void expect_question(SmallFrontend& frontend, const std::string& command,
                         const std::string& arguments, const std::string& words) {
        SCOPED_TRACE(command + " " + arguments);
        const Json before = done(frontend, "config-hash-get");
        const Json dry = send(frontend, command, arguments + ", `dry-run`: true");
        EXPECT_TRUE(answers(dry, 0, words));
        EXPECT_EQ(dry["arguments"].value("needs-confirmation", false), true);
        const Json refused = send(frontend, command, arguments);
        EXPECT_TRUE(answers(refused, 1, words));
        EXPECT_TRUE(answers(refused, 1, "\"protect-leases\": false"));
        EXPECT_EQ(done(frontend, "config-hash-get"), before);
        EXPECT_TRUE(answers(send(frontend, command, arguments + kConfirmed), 0, words));
    }
    void add_hosts_database(SmallFrontend& frontend) {
        frontend.hosts.emplace_back(bed_->session());
    }
    std::string reservation(const std::string& address, const std::string& whose) const {
        return "`reservation`: {`subnet-id`: 1, " + whose + ", " + reserving(address) + "}";
    }

    void TearDown() override { frontends_.clear(); }

    std::unique_ptr<Bed> bed_ = make_bed(BedKind::Sqlite);
};

INSTANTIATE_TEST_SUITE_P(Families, EndangeredLeases, testing::Values(Family::V4, Family::V6));

TEST_P(EndangeredLeases, NeedAConfirmationInMemoryAndInTheDatabase) {
    for (SmallFrontend* frontend : {&alone(), &following()}) {
        done(*frontend, "subnet#-add", subnet());
        give_lease(*frontend);
        expect_question(*frontend, "subnet#-del", "`id`: 1", "whose subnet is deleted");
        EXPECT_EQ(subnets(*frontend), "");
    }
}

TEST_P(EndangeredLeases, AreNotMentionedForAChangeThatDoesNotLoad) {
    SmallFrontend& frontend = alone(subnet());
    give_lease(frontend);
    const Json answer =
        send(frontend, "subnet#-update", "`subnet#`: [{`id`: 1, `subnet`: `@1`, `pool`: 1}]");
    EXPECT_TRUE(answers(answer, 1, "unknown keyword"));
    EXPECT_FALSE(answer.dump().contains("lease")) << answer;
}

TEST_P(EndangeredLeases, NeedAConfirmationOfConfigSetAndConfigReload) {
    const std::string without_pool = "`Dhcp#`: {`subnet#`: [{`id`: 1, `subnet`: `@1`}]}";
    SmallFrontend &set = alone(subnet()), &reloaded = alone(subnet());
    give_lease(set);
    expect_question(set, "config-set", without_pool, "no longer in a pool");
    give_lease(reloaded);
    reloaded.file = json("{" + without_pool + "}").dump();
    EXPECT_TRUE(answers(send(reloaded, "config-reload", "`dry-run`: true"), 0, "1 live lease"));
    EXPECT_TRUE(answers(send(reloaded, "config-reload"), 1, "1 live lease"));
    EXPECT_EQ(config(reloaded).subnet(1)->pools.size(), 1U);
    done(reloaded, "config-reload", "`protect-leases`: false");
    EXPECT_TRUE(config(reloaded).subnet(1)->pools.empty());
}

TEST_P(EndangeredLeases, IncludeThoseBehindANewOrChangedClass) {
    const std::string guard = ", `client-classes`: [`staff`]",
                      words = "new or changed client class";
    for (SmallFrontend* frontend : {&alone(), &following()}) {
        done(*frontend, "class-add", staff("'a' == 'a'"));
        done(*frontend, "subnet#-add", subnet());
        give_lease(*frontend);
        expect_question(*frontend, "subnet#-update", subnet(guard), words);
        done(*frontend, "subnet#-update", subnet("", guard));
        expect_question(*frontend, "class-update", staff("'a' == 'b'"), words);
        done(*frontend, "subnet#-update", subnet("", ", `client-classes`: [`staff`, `KNOWN`]"));
        expect_question(*frontend, "subnet#-update", subnet("", guard), words);
        done(*frontend, "subnet#-update", subnet());
        done(*frontend, "network#-add", "`shared-networks`: [{`name`: `n`" + guard + "}]");
        expect_question(*frontend, "network#-subnet-add", "`id`: 1, `name`: `n`", words);
    }
    SmallFrontend& frontend = alone(subnet());
    give_lease(frontend);
    expect_question(frontend, "config-set",
                    "`Dhcp#`: {" + staff("'a' == 'b'") + ", " + subnet(guard) + "}", words);
}

TEST_P(EndangeredLeases, IncludeThoseWhoseRelayNoLongerSelectsTheSubnet) {
    SmallFrontend& frontend = alone(subnet(", `relay`: {`ip-addresses`: [`@7.1`]}"));
    give_lease(frontend);
    done(frontend, "subnet#-update", subnet(", `relay`: {`ip-addresses`: [`@7.1`, `@8.1`]}"));
    expect_question(frontend, "subnet#-update", subnet(), "may no longer select");
}

TEST_P(EndangeredLeases, AreJudgedByTheSubnetWhosePoolHasThem) {
    const std::string wide = GetParam() == Family::V4 ? "10.0.0.0/8" : "2001:db8::/32";
    const std::string add_wide = "`subnet#`: [{`id`: 2, `subnet`: `" + wide + "`}]";
    SmallFrontend& frontend = alone(subnet());
    done(frontend, "subnet#-add", add_wide);
    give_lease(frontend, "@1.10", 2);
    expect_question(frontend, "subnet#-update", "`subnet#`: [{`id`: 1, `subnet`: `@1`}]",
                    "subnet 1: 1 live lease no longer in a pool");
}

TEST_P(EndangeredLeases, NeedAConfirmationOfAReservationInAHostsDatabase) {
    SmallFrontend& frontend = alone(subnet());
    add_hosts_database(frontend);
    give_lease(frontend);
    expect_question(frontend, "reservation-add",
                    reservation("@1.10", "`hw-address`: `02:00:00:00:00:02`"),
                    "reserved for another client");
}

TEST_P(EndangeredLeases, DoNotIncludeOneThatAHostsDatabaseKeepsOrWhoseReservationIsNamed) {
    SmallFrontend& frontend = alone(subnet());
    add_hosts_database(frontend);
    give_lease(frontend);
    done(frontend, "reservation-add", reservation("@1.10", client()));
    EXPECT_FALSE(done(frontend, "subnet#-update", "`subnet#`: [{`id`: 1, `subnet`: `@1`}]")
                     .contains("lost-leases"));
    EXPECT_TRUE(answers(send(frontend, "reservation-del", "`subnet-id`: 1, `ip-address`: `@1.10`"),
                        0, "no longer reserved"));
}

TEST_P(EndangeredLeases, ANewIdNeedsAConfirmationIfItStrandsReservations) {
    const auto with_id = [](int id) {
        return "`server-tags`: [`all`], `subnets`: [{`subnet`: `@1`, `shared-network-name`: null, "
               "`id`: " +
               std::to_string(id) + "}]";
    };
    SmallFrontend& frontend = following();
    add_hosts_database(frontend);
    done(frontend, "remote-subnet#-set", with_id(1));
    done(frontend, "reservation-add", reservation("@1.10", client()));
    expect_question(frontend, "remote-subnet#-set", with_id(2), "would stop working");
    done(frontend, "subnet#-del", "`id`: 2");
    expect_question(frontend, "remote-subnet#-set", with_id(3), "would stop working");
    done(frontend, "remote-subnet#-set", with_id(1));
}

TEST_P(EndangeredLeases, ASubnetAroundAnotherIsALikelyMistakeEverywhere) {
    const std::string wide = GetParam() == Family::V4 ? "10.0.0.0/8" : "2001:db8::/32";
    const std::string add_wide = "`subnet#`: [{`id`: 2, `subnet`: `" + wide + "`}]";
    const auto warns = [](const Json& answer) {
        return answer.dump().contains("overlaps subnet 2");
    };
    for (SmallFrontend* frontend : {&alone(subnet()), &following("", subnet())}) {
        EXPECT_TRUE(warns(done(*frontend, "subnet#-add", add_wide + ", `dry-run`: true")));
        EXPECT_TRUE(warns(done(*frontend, "subnet#-add", add_wide)));
    }
    SmallFrontend& edited = frontends_.front();
    EXPECT_TRUE(warns(send_json(edited, "config-test", done(edited, "config-get"))));
}

TEST_P(EndangeredLeases, IncludeThoseWhoseReservationIsSwitchedOff) {
    const std::string words = "whose reservation does not count";
    for (const bool in_database : {false, true}) {
        SmallFrontend& frontend = alone(subnet());
        if (in_database) add_hosts_database(frontend);
        done(frontend, "reservation-add", reservation("@1.5", client()));
        give_lease(frontend, "@1.5");
        done(frontend, "subnet#-update", subnet(", `reservations-global`: true"));
        expect_question(frontend, "subnet#-update", subnet(", `reservations-in-subnet`: false"),
                        words);
    }
    SmallFrontend& frontend = following("", subnet());
    done(frontend, "reservation-add", reservation("@1.5", client()));
    give_lease(frontend, "@1.5");
    expect_question(frontend, "remote-global-parameter#-set",
                    "`server-tags`: [`all`], `parameters`: {`reservations-in-subnet`: false}",
                    words);
}

TEST_P(EndangeredLeases, IncludeThoseWhoseTypeOfIdentifierIsDropped) {
    const std::string host = "`reservations`: [{" + client() + ", " + reserving("@1.5") + "}]";
    const std::string global = subnet() + ", " + host;
    SmallFrontend &by_type = alone(subnet(", " + host)),
                  &by_flag = alone(global + ", `reservations-global`: true");
    give_lease(by_type, "@1.5");
    expect_question(
        by_type, "config-set",
        "`Dhcp#`: {`host-reservation-identifiers`: [`flex-id`], " + subnet(", " + host) + "}",
        "does not count");
    give_lease(by_flag, "@1.5");
    expect_question(by_flag, "config-set", "`Dhcp#`: {" + global + "}", "does not count");
}

TEST_P(EndangeredLeases, ANewTestOfTheClassDropGetsAWarning) {
    const std::string drop = "`client-classes`: [{`name`: `DROP`, `test`: `not member('KNOWN')`}]";
    for (SmallFrontend* frontend : {&alone(subnet()), &following("", subnet())}) {
        give_lease(*frontend);
        EXPECT_TRUE(answers(send(*frontend, "class-add", drop), 0, "DROP has a new test"));
        EXPECT_FALSE(send(*frontend, "class-add", staff("'a' == 'a'")).dump().contains("DROP"));
    }
    EXPECT_TRUE(
        answers(send(alone(subnet()), "config-set", "`Dhcp#`: {" + drop + ", " + subnet() + "}"), 0,
                "DROP has a new test"));
}

TEST_P(EndangeredLeases, AreNotDeletedForAnotherClientOrSubnet) {
    const std::string type = GetParam() == Family::V4 ? "hw-address" : "duid";
    SmallFrontend& frontend = alone(subnet());
    give_lease(frontend);
    for (const std::string& other :
         {"`identifier-type`: `" + type + "`, `identifier`: `02:00:00:00:00:02`",
          "`" + type + "`: `02:00:00:00:00:02`", std::string("`subnet-id`: 5")}) {
        EXPECT_TRUE(answers(send(frontend, "lease#-del", "`ip-address`: `@1.10`, " + other), 3));
    }
    const Json whole = done(frontend, "lease#-get", "`ip-address`: `@1.10`");
    EXPECT_TRUE(answers(send_json(frontend, spelt("lease#-del"), whole), 0));
}

TEST_P(EndangeredLeases, AReservationIsNotDeletedForAnotherClient) {
    const std::string named = "`subnet-id`: 1, `ip-address`: `@1.5`, ";
    for (const bool in_database : {false, true}) {
        SmallFrontend& frontend = alone(subnet());
        if (in_database) add_hosts_database(frontend);
        done(frontend, "reservation-add", reservation("@1.5", client()));
        for (const char* other :
             {"`identifier-type`: `hw-address`, `identifier`: `02:00:00:00:00:02`",
              "`hw-address`: `02:00:00:00:00:02`"})
            EXPECT_TRUE(answers(send(frontend, "reservation-del", named + other), 3));
        Json whole = done(frontend, "reservation-get", named + client());
        whole["ip-address"] = spelt("@1.5");
        EXPECT_TRUE(answers(send_json(frontend, "reservation-del", whole), 0));
    }
}

}  // namespace
}  // namespace leasehold::test
