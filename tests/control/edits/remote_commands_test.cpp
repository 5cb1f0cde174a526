// The rules of the remote- commands. The transcripts remote4 and remote6 have each one's answers.
#include "tests/control/edits/editing.h"

namespace leasehold::test {
namespace {

class RemoteCommands : public Editing {
  protected:
    RemoteCommands() {
        for (const std::string tag : {"east", "west"}) {
            done(east_, "remote-server#-set", "`servers`: [{`server-tag`: `" + tag + "`}]");
        }
    }
    Json set_subnet(int id, const std::string& tags, const std::string& prefix = "") {
        const std::string number = std::to_string(id);
        return send(east_, "remote-subnet#-set",
                    "`server-tags`: [" + tags + "], `subnets`: [{`id`: " + number +
                        ", `subnet`: `" + (prefix.empty() ? "@" + number : prefix) +
                        "`, `shared-network-name`: null}]");
    }
    std::string listed(const std::string& tags) {
        const Json answer = send(east_, "remote-subnet#-list", "`server-tags`: [" + tags + "]");
        std::string ids;
        for (const Json& one : answer["arguments"]["subnets"]) ids += one["id"].dump();
        return ids;
    }

    SmallFrontend& east_ = following("east");
};

INSTANTIATE_TEST_SUITE_P(Families, RemoteCommands, testing::Values(Family::V4, Family::V6));

TEST_P(RemoteCommands, GiveAnObjectToOneTagSeveralAllOrNone) {
    int id = 0;
    for (const char* tags : {"`EAST`", "`west`, `east`", "`all`", "null", "`west`"}) {
        EXPECT_TRUE(answers(set_subnet(++id, tags), 0));
    }
    EXPECT_EQ(subnets(east_), "1 2 3");
    EXPECT_EQ(subnets(following("west")), "2 3 5");
    EXPECT_EQ(subnets(following()), "3");
    EXPECT_EQ(listed("`west`"), "235");
    EXPECT_EQ(listed("`west`, `east`"), "1235");
    EXPECT_EQ(listed("`all`"), "3");
    EXPECT_EQ(listed("null"), "4");
    EXPECT_TRUE(answers(set_subnet(6, "`north`"), 1, "server 'north' does not exist"));
    EXPECT_TRUE(answers(set_subnet(6, ""), 1, "server-tags"));
    EXPECT_TRUE(answers(set_subnet(6, "`east`, null"), 1, "server-tags"));
}

TEST_P(RemoteCommands, PreferTheValueOfATagAndForgetItWithItsServer) {
    const auto lifetime = [&](const std::string& tag) {
        return done(
            east_, "remote-global-parameter#-get",
            "`server-tags`: [`" + tag + "`], `parameters`: [`valid-lifetime`]")["parameters"];
    };
    set_subnet(1, "`east`");
    set_subnet(2, "`east`, `west`");
    set_subnet(3, "`all`");
    done(east_, "remote-global-parameter#-set",
         "`server-tags`: [`east`], `parameters`: {`valid-lifetime`: 100}");
    done(east_, "remote-global-parameter#-set",
         "`server-tags`: [`all`], `parameters`: {`valid-lifetime`: 200}");
    EXPECT_EQ(config(east_).subnet(3)->lifetimes.standard, 100U);
    const Json of_all = json("{`valid-lifetime`: 200, `metadata`: {`server-tags`: [`all`]}}");
    EXPECT_EQ(lifetime("west"), of_all);
    EXPECT_EQ(
        done(east_, "remote-global-parameter#-get-all", "`server-tags`: [`east`]")["parameters"],
        Json::array({lifetime("east")}));
    EXPECT_TRUE(answers(send(east_, "remote-global-parameter#-del",
                             "`server-tags`: [`west`], `parameters`: [`valid-lifetime`]"),
                        3));
    done(east_, "remote-server#-del", "`servers`: [{`server-tag`: `east`}]");
    EXPECT_EQ(lifetime("east"), of_all);
    EXPECT_EQ(subnets(east_), "3");
    EXPECT_EQ(listed("null"), "1");
    EXPECT_EQ(listed("`west`"), "23");
}

TEST_P(RemoteCommands, BringNoProgramPathSocketOrCredential) {
    const std::uint64_t before = head();
    for (const std::string setting :
         {"`hooks-libraries`: [{`library`: `libdhcp_run_script.so`}]",
          "`lease-database`: {`password`: `x`}", "`lease-database.password`: `x`",
          "`control-sockets`: []", "`loggers`: []", "`dhcp-ddns`: {`config-file`: `/etc/kea/d2`}",
          "`dhcp-ddns.server-ip`: `::1`", "`subnet#`: []", "`dhcp-ddns`: 1",
          "`server-tag`: `west`"}) {
        EXPECT_TRUE(answers(
            send(east_, "remote-global-parameter#-set",
                 "`server-tags`: [`all`], `parameters`: {`renew-timer`: 9, " + setting + "}"),
            1, "stay in each frontend's file"))
            << setting;
    }
    EXPECT_EQ(head(), before);
}

TEST_P(RemoteCommands, RenumberASubnetWithItsReservations) {
    set_subnet(1, "`all`");
    done(east_, "reservation-add", "`reservation`: {`subnet-id`: 1, `hw-address`: `020000000001`}");
    EXPECT_TRUE(answers(set_subnet(2, "`all`", "@1"), 0));
    EXPECT_EQ(subnets(east_), "2");
    done(east_, "reservation-get-all", "`subnet-id`: 2");
    set_subnet(3, "`all`");
    EXPECT_TRUE(answers(set_subnet(3, "`all`", "@1"), 1));
    done(east_, "remote-subnet#-del-by-prefix", "`subnets`: [{`subnet`: `@1`}]");
    set_subnet(2, "`all`");
    EXPECT_TRUE(config(east_).reservations.empty());
}

TEST_P(RemoteCommands, KeepTheOrderOfClasses) {
    const auto set = [&](const std::string& fields, const std::string& more = "") {
        return send(east_, "remote-class#-set",
                    "`server-tags`: [`all`], `client-classes`: [{" + fields + "}]" + more);
    };
    set("`name`: `c`");
    set("`name`: `a`, `test`: `member('c')`");
    set("`name`: `b`", ", `follow-class-name`: `c`");
    set("`name`: `b`, `valid-lifetime`: 5", ", `follow-class-name`: null");
    EXPECT_EQ(classes(east_), "c b a");
    set("`name`: `b`, `follow-class-name`: `a`");
    EXPECT_EQ(classes(east_), "c a b");
    EXPECT_EQ(done(east_, "remote-class#-get-all",
                   "`server-tags`: [`east`]")["client-classes"][0]["name"],
              "c");
    EXPECT_TRUE(answers(set("`name`: `c`, `follow-class-name`: `a`"), 1, "not before this one"));
    EXPECT_TRUE(answers(set("`name`: `c`, `follow-class-name`: `c`"), 1, "follow-class-name"));
    EXPECT_TRUE(answers(send(east_, "remote-class#-del", "`client-classes`: [{`name`: `c`}]"), 1,
                        "'c' is not defined"));
}

TEST_P(RemoteCommands, FindAnOptionByItsOwnDefinitionAndKeepOneForEachClass) {
    const std::string tag = "`server-tags`: [`east`], ", code = "`options`: [{`code`: 222}]";
    done(east_, "remote-option-def#-set",
         tag + "`option-defs`: [{`code`: 222, `name`: `floor`, `type`: `uint8`}]");
    for (const std::string fields : {"`name`: `floor`, `data`: `1`", "`code`: 222, `data`: `2`",
                                     "`code`: 222, `data`: `3`, `client-classes`: [`KNOWN`]"}) {
        done(east_, "remote-option#-global-set", tag + "`options`: [{" + fields + "}]");
    }
    const Json shown = done(east_, "remote-option#-global-get", tag + code)["options"];
    ASSERT_EQ(shown.size(), 2U);
    EXPECT_EQ(shown[0]["data"], "2");
    EXPECT_TRUE(
        answers(send(east_, "remote-option#-global-set",
                     "`server-tags`: [`west`], `options`: [{`name`: `floor`, `data`: `1`}]"),
                1, "floor"));
    EXPECT_EQ(done(east_, "remote-option#-global-del", tag + code)["count"], 2);
}

}  // namespace
}  // namespace leasehold::test
