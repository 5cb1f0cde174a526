// config-get, config-set and their relatives on a frontend with a real follower.

#include "control/configuration/config_hash.h"
#include "tests/control/small_frontend.h"
#include "tests/server/revisions/follower_bed.h"

namespace leasehold::test {
namespace {

class FrontendWithRevisions final : public SmallFrontend {
  public:
    FrontendWithRevisions(UnreliableConfigStore& store, const std::string& text)
        : inner(store, text) {
        file = text;
        EXPECT_TRUE(inner.follower.start());
    }

    Configs configs() const override { return inner.follower.configs(); }
    Result<void> use(ConfigTree tree) override {
        const LoadedConfig loaded = compile(std::move(tree));
        if (loaded.configs.empty()) return fail(loaded.errors.front().text());
        return inner.follower.replace_file(loaded.configs, true);
    }
    RevisionTopic* revisions() override { return this; }
    ConfigStore& store() override { return inner.store; }
    LoadedConfig compile(ConfigTree tree) const override { return compile_config(std::move(tree)); }
    Result<void> follow(std::shared_ptr<const ConfigState> state) override {
        return inner.follower.follow(state);
    }
    std::uint64_t random_number() override { return random_.next(); }

    Json send(const std::string& command, const Json& arguments = Json::object()) {
        const Json request{{"command", command}, {"arguments", arguments}};
        return Json::parse(answer_unix(request.dump(), {"stork"}, *this).value());
    }
    Json shown() { return send("config-get")["arguments"]; }
    /// The text of a failed config-set; empty if it succeeds.
    std::string set(const Json& document) {
        const Json answer = send("config-set", document);
        return answer["result"] == 0 ? "" : answer["text"].get<std::string>();
    }

    FollowingFrontend inner;

  private:
    Random random_{7};
};

class SharedConfigSet : public testing::Test {
  protected:
    SharedConfigSet() {
        ConfigObjects first = stored_subnet(
            1, R"(,"comment":"office","option-data":[{"data":"10.0.1.1","name":"routers"}])");
        first[global("valid-lifetime")] = stored_object("600");
        first[global("comment")] = stored_object(R"("site")");
        store_.write(first);
    }
    static ObjectKey global(std::string_view name, std::string_view tag = "all") {
        return per_tag_key(Family::V4, ObjectKind::Global, name, tag);
    }
    static bool has_words(const Json& text, std::string_view words) {
        return text.get<std::string>().find(words) != std::string::npos;
    }
    std::uint64_t head() { return read_head(store_.data)->number; }
    ConfigObjects last_changes() { return store_.data.changes(head() - 1, head()).value(); }

    UnreliableConfigStore store_;
};

TEST_F(SharedConfigSet, MakesNoRevisionOfAnUneditedDocument) {
    FrontendWithRevisions a(store_, following_file(", subnet4: [{subnet: 192.0.2.1/24, id: 9}]") +
                                        "Dhcp6: {config-control: {use-lease-database: true}}\n");
    const std::string file = a.file;
    Json shown = a.shown();
    EXPECT_EQ(a.set(shown), "");
    shown.erase("hash");
    EXPECT_EQ(a.set(shown), "");
    EXPECT_EQ(head(), 1U);
    EXPECT_EQ(a.send("config-write")["result"], 0);
    EXPECT_EQ(a.file, file);
}

TEST_F(SharedConfigSet, ChangesAGlobalAsStorkDoes) {
    FrontendWithRevisions a(store_, following_file()), b(store_, following_file());
    Json cached = a.shown();
    cached.erase("hash");
    cached["Dhcp4"]["valid-lifetime"] = 1200;
    EXPECT_EQ(a.set(cached), "");
    EXPECT_EQ(b.set(cached), "");
    EXPECT_EQ(head(), 2U);
    EXPECT_EQ(last_changes().size(), 1U);
    EXPECT_EQ(read_head(store_)->author, "stork");
    EXPECT_EQ(b.configs().v4->subnets.at(0).lifetimes.standard, 1200U);
}

TEST_F(SharedConfigSet, ShowsStorkTheLibrariesTheTagAndTheDatabase) {
    FrontendWithRevisions a(store_, following_file(", lease-database: {type: mysql, name: n, "
                                                   "user: u, host: h, password: secret}"));
    const Json dhcp = a.shown()["Dhcp4"];
    EXPECT_TRUE(has_words(dhcp["hooks-libraries"].dump(), "libdhcp_cb_cmds.so"));
    EXPECT_TRUE(has_words(dhcp["hooks-libraries"].dump(), "libdhcp_subnet_cmds.so"));
    EXPECT_EQ(dhcp["server-tag"], "all");
    EXPECT_EQ(dhcp["config-control"]["config-databases"].at(0)["host"], "h");
    EXPECT_EQ(a.send("server-tag-get")["arguments"]["server-tag"], "all");
}

TEST_F(SharedConfigSet, ChangesASubnetOnlyWithTheCurrentHash) {
    FrontendWithRevisions a(store_, following_file());
    Json edited = a.shown();
    edited["Dhcp4"]["subnet4"][0]["renew-timer"] = 50;
    Json without_hash = edited;
    without_hash.erase("hash");
    EXPECT_FALSE(has_words(a.send("config-test", without_hash)["text"], "would refuse"))
        << "the section has a copy of the hash";
    without_hash["Dhcp4"]["config-control"].erase("shown-hash");
    EXPECT_TRUE(has_words(a.set(without_hash), "DHCPv4 subnet 1 differs"));
    EXPECT_TRUE(has_words(a.send("config-test", without_hash)["text"], "would refuse"));
    EXPECT_FALSE(has_words(a.send("config-test", edited)["text"], "would refuse"));
    EXPECT_EQ(head(), 1U);
    EXPECT_EQ(a.send("config-set", edited)["arguments"]["revision"], 2);
    EXPECT_EQ(last_changes().at(subnet_key(Family::V4, 1))->body,
              R"({"comment":"office","id":1,"option-data":[{"data":"10.0.1.1","name":"routers"}],)"
              R"("renew-timer":50,"subnet":"10.0.1.0/24"})");
    edited["Dhcp4"]["subnet4"] = Json::array();
    EXPECT_EQ(a.send("config-set", edited)["result"], 4);
    edited["hash"] = a.shown()["hash"];
    EXPECT_EQ(a.set(edited), "");
    EXPECT_TRUE(a.configs().v4->subnets.empty());
}

TEST_F(SharedConfigSet, LosesNoChangeOfAWriterThatCameFirst) {
    FrontendWithRevisions a(store_, following_file());
    Json edited = a.shown();
    edited["Dhcp4"]["subnet4"][0]["renew-timer"] = 50;
    edited["Dhcp4"]["interfaces-config"]["interfaces"] = {"eth0"};
    store_.write(stored_subnet(1, R"(,"rebind-timer":70)"));
    EXPECT_EQ(a.send("config-set", edited)["result"], 4);
    EXPECT_EQ(head(), 2U);
    EXPECT_TRUE(a.configs().v4->interfaces.choices.empty()) << "the local part is undone";
    EXPECT_EQ(a.send("config-backend-pull")["result"], 0);
    EXPECT_EQ(a.configs().v4->subnets.at(0).renewal_times.rebind, 70U);
}

TEST_F(SharedConfigSet, KeepsLocalSettingsLocalAndWritesOnlyThose) {
    FrontendWithRevisions a(store_, following_file());
    store_.is_down = true;
    Json edited = a.shown();
    edited["Dhcp4"]["interfaces-config"]["interfaces"] = {"eth0"};
    EXPECT_EQ(a.set(edited), "");
    EXPECT_EQ(a.send("interface-add", {{"interfaces", {"eth1"}}})["result"], 0);
    EXPECT_EQ(a.configs().v4->subnets.size(), 1U);
    EXPECT_EQ(a.send("config-write")["result"], 0);
    EXPECT_EQ(Json::parse(a.file), Json::parse(R"({"Dhcp4": {
        "config-control": {"use-lease-database": true},
        "interfaces-config": {"interfaces": ["eth0", "eth1"]}}})"));
}

TEST_F(SharedConfigSet, RefusesWhatOnlyTheFileCanChange) {
    FrontendWithRevisions a(store_, following_file(", subnet4: [{subnet: 192.0.2.0/24, id: 9}]"));
    const auto with = [&](const std::string& key, const Json& value) {
        Json edited = a.shown();
        edited["Dhcp4"][key] = value;
        return a.set(edited);
    };
    EXPECT_TRUE(has_words(with("subnet4", Json::array()), "subnet 9 is missing"));
    EXPECT_TRUE(has_words(with("server-tag", "west"), "cannot change"));
    EXPECT_TRUE(has_words(with("config-control", Json::object()), "cannot change"));
    EXPECT_TRUE(has_words(
        with("config-control", {{"use-lease-database", true}, {"config-fetch-wait-time", 9}}),
        "cannot change"));
    EXPECT_EQ(head(), 1U);
}

TEST_F(SharedConfigSet, RespectsTheObjectsOfOtherTags) {
    ConfigObjects more = stored_subnet(2, "", {"west"});
    more[global("valid-lifetime", "east")] = stored_object("700", {"east"});
    more[{Family::V4, ObjectKind::Class, "w"}] = stored_object(R"({"name":"w"})", {"west"});
    more[class_order_key(Family::V4)] = stored_object(R"(["w"])");
    store_.write(more);
    FrontendWithRevisions a(store_,
                            following_file(", server-tag: east, client-classes: [{name: f}]"));
    Json edited = a.shown();
    edited["Dhcp4"]["valid-lifetime"] = 800;
    edited["Dhcp4"]["client-classes"].push_back({{"name", "e"}});
    EXPECT_EQ(a.set(edited), "");
    const ConfigObjects changes = last_changes();
    EXPECT_EQ(changes.at(global("valid-lifetime", "east"))->body, "800");
    EXPECT_FALSE(changes.contains(global("valid-lifetime")));
    EXPECT_EQ(changes.at(class_order_key(Family::V4))->body, R"(["w","f","e"])");
    EXPECT_NE(a.configs().v4->client_class("f"), nullptr);
    edited = a.shown();
    edited["Dhcp4"]["subnet4"].push_back({{"id", 2}, {"subnet", "192.0.2.0/24"}});
    EXPECT_TRUE(has_words(a.set(edited), "exists already for other server tags"));
}

TEST_F(SharedConfigSet, HashesWhatIsServedAndNoSecret) {
    const auto hash = [&](const std::string& file) {
        return config_hash(FrontendWithRevisions(store_, file).configs());
    };
    const std::string plain = hash(following_file());
    EXPECT_EQ(plain, hash(following_file(", valid-lifetime: 5, server-tag: x, subnet4: [{id: 1, "
                                         "subnet: 10.0.1.0/24}]",
                                         ", config-fetch-wait-time: 9")));
    EXPECT_NE(plain, hash(following_file(", renew-timer: 5")));
    std::set<std::string> hashes = {plain};
    for (const char* more :
         {R"(,"interface":"eth0")", R"(,"interface":"eth1")",
          R"(,"user-context":{"password":"one"})", R"(,"user-context":{"password":"two"})"}) {
        store_.write(stored_subnet(1, more));
        hashes.insert(hash(following_file()));
    }
    EXPECT_EQ(hashes.size(), 4U);
}

TEST(ConfigThread, GetsTheCommandsThatChangeTheConfiguration) {
    SmallFrontend frontend;
    for (const std::size_t padding : {0U, 5000U}) {
        ControlRequest request{{"ops"},
                               R"({"command": "config-reload"})" + std::string(padding, ' ')};
        request.may_change_thread = true;
        EXPECT_FALSE(answer_unix(request, frontend, nullptr).has_value());
        EXPECT_TRUE(request.needs_config_thread);
        request.may_change_thread = false;
        EXPECT_EQ(Json::parse(answer_unix(request, frontend, nullptr).value().body)["result"], 0);
    }
}

}  // namespace
}  // namespace leasehold::test
