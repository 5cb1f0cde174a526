// DhcpDdns and dhcp-ddns/config-file in the commands about the configuration.
#include <gtest/gtest.h>

#include "control/configuration/config_hash.h"
#include "control/configuration/edits.h"
#include "control/configuration/named_files.h"
#include "control/requests/requests.h"
#include "tests/config/parsing.h"
#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

std::string ddns_section(const std::string& secret, const std::string& zone = "a.test") {
    return "DhcpDdns: {forward-ddns: {ddns-domains: [{name: " + zone +
           ", key-name: k, dns-servers: [{ip-address: '::1'}]}]},\n"
           "  tsig-keys: [{name: k, algorithm: HMAC-MD5, " +
           secret + "}]}\n";
}

class DnsConfigCommands : public testing::Test {
  protected:
    void SetUp() override {
        frontend_.file = "Dhcp4: {}\n" + ddns_section("secret: TopSecret123");
        ASSERT_TRUE(frontend_.reload());
    }
    Json send(const Json& request, Role role = Role::Admin) {
        Json answer = Json::parse(answer_unix(request.dump(), {"", role}, frontend_).value());
        EXPECT_EQ(answer["result"], 0) << answer;
        return answer["arguments"];
    }
    Json get(Role role = Role::Admin) { return send({{"command", "config-get"}}, role); }
    void set(const Json& arguments) { send({{"command", "config-set"}, {"arguments", arguments}}); }
    std::optional<DnsSettings> dns() const { return frontend_.configs().process->dns; }

    test::SmallFrontend frontend_;
};

TEST_F(DnsConfigCommands, KeepTheSectionUntilAnEmptyOneIsSent) {
    const auto before = dns();
    ASSERT_TRUE(before);
    set(get());
    EXPECT_EQ(dns(), before);
    set({{"Dhcp4", Json::object()}});
    send({{"command", "config-write"}});
    send({{"command", "config-reload"}});
    EXPECT_EQ(dns(), before);
    set({{"DhcpDdns", Json::object()}});
    send({{"command", "config-write"}});
    send({{"command", "config-reload"}});
    EXPECT_FALSE(dns());
}

TEST_F(DnsConfigCommands, ShowTheSectionToNoSingleServiceAndItsSecretsOnlyToAnAdmin) {
    EXPECT_FALSE(send({{"command", "config-get"}, {"service", {"dhcp4"}}}).contains("DhcpDdns"));
    EXPECT_EQ(get()["DhcpDdns"]["tsig-keys"][0]["secret"], "TopSecret123");
    const Json shown = get(Role::Operator);
    EXPECT_TRUE(shown.contains("DhcpDdns"));
    EXPECT_EQ(shown.dump().find("TopSecret"), std::string::npos);
    const Json logged = without_likely_secrets({{"DhcpDdns", {{"tsig-kys", {"TopSecret"}}}}});
    EXPECT_EQ(logged.dump().find("TopSecret"), std::string::npos);
}

TEST_F(DnsConfigCommands, AReloadChangesAKey) {
    frontend_.file = "Dhcp4: {}\n" + ddns_section("secret: AQID");
    send({{"command", "config-reload"}});
    EXPECT_EQ(dns()->forward.at("a.test").servers.at(0).key->secret, (Bytes{1, 2, 3}));
}

TEST(DnsHash, CoversZonesButNeitherSecretsNorTheirFile) {
    const auto hash = [](const std::string& text) {
        const auto parsed = config_test::parse(text, {{"d2", ddns_section("secret: CCCC")}});
        return parsed.configs.empty() ? config_test::texts(parsed.errors)
                                      : config_hash(parsed.configs);
    };
    const std::string plain = "Dhcp4: {}\n", usual = hash(plain + ddns_section("secret: AAAA"));
    EXPECT_EQ(hash(plain + ddns_section("secret: BBBB")), usual);
    EXPECT_EQ(hash("Dhcp4: {dhcp-ddns: {config-file: d2}}"), usual);
    EXPECT_NE(hash(plain + ddns_section("secret: AAAA", "b.test")), usual);
    EXPECT_NE(hash(plain), usual);
    EXPECT_EQ(hash(plain), hash(plain + "DhcpDdns: {}"));
}

Json with_kerberos(const std::string& changed = "", const Json& value = nullptr) {
    Json root = Json::parse(R"({"Dhcp4": {}, "DhcpDdns": {
        "forward-ddns": {"ddns-domains": [{"name": "a.test", "dns-servers": [{"ip-address": "::1"}]}]},
        "hooks-libraries": [{"library": "libddns_gss_tsig.so", "parameters": {
            "client-keytab": "FILE:/srv/a.keytab", "server-principal": "DNS/dc",
            "servers": [{"id": "dc", "ip-address": "::1"}]}}]}})");
    if (changed.empty()) return root;
    root[Json::json_pointer("/DhcpDdns/hooks-libraries/0/parameters/" + changed)] = value;
    return root;
}

TEST(KerberosOfCommand, MayBeKeptOrTunedButNotSentElsewhere) {
    const AllowedFiles allowed(named_files(tree_of(with_kerberos())), {});
    EXPECT_TRUE(allowed.check(tree_of(with_kerberos("tkey-lifetime", 100))));
    EXPECT_FALSE(AllowedFiles({}, {}).check(tree_of(with_kerberos("client-keytab", ""))));
    for (const std::string changed :
         {"client-keytab", "credentials-cache", "client-principal", "server-principal",
          "servers/0/client-principal", "servers/0/ip-address", "servers/1/ip-address"}) {
        ConfigNode sent = tree_of(with_kerberos(changed, "/etc/kea/other"));
        EXPECT_FALSE(allowed.check(sent)) << changed;
        allowed.avoid_refused(sent);
        EXPECT_EQ(json_of(sent).dump().find("/etc/kea/other"), std::string::npos) << changed;
    }
}

TEST(DnsHash, CoversPrincipalsButNotTheKeytab) {
    const auto hash = [](const Json& root) {
        return config_hash(config_test::parse(root.dump()).configs);
    };
    EXPECT_NE(hash(with_kerberos("client-principal", "other")), hash(with_kerberos()));
    EXPECT_EQ(hash(with_kerberos("client-keytab", "/other")), hash(with_kerberos()));
}

TEST(DnsFileOfCommand, ReplacesTheZonesInUse) {
    const Json sent = Json::parse(R"({"Dhcp4": {"dhcp-ddns": {"config-file": "new"}}})");
    for (const std::string& in_use : {"Dhcp6: {}\n" + ddns_section("secret: AAAA"),
                                      std::string("Dhcp6: {dhcp-ddns: {config-file: old}}")}) {
        const Configs served =
            config_test::parse("Dhcp4: {}\n" + in_use, {{"old", "DhcpDdns: {}"}}).configs;
        const Json tree = json_of(replaced_by(sent, served, served).value().root);
        EXPECT_FALSE(tree.contains("DhcpDdns"));
        EXPECT_EQ(tree["Dhcp6"].dump().find("config-file"), std::string::npos);
    }
}

TEST(DnsFileOfCommand, MayNameOnlyAllowedFiles) {
    const auto errors = [](const std::string& content) {
        const ReadFile read_file = [&](const std::string& path) -> Result<std::string> {
            EXPECT_TRUE(path.starts_with("/etc/kea/") && path.find("..") == path.npos) << path;
            return path == "/etc/kea/d2" ? content : "AAAA";
        };
        const Json sent =
            Json::parse(R"({"Dhcp4": {"dhcp-ddns": {"config-file": "/etc/kea/d2"}}})");
        ConfigTree tree{tree_of(sent), Origins("test.conf"), AllowedFiles({}, {}).for_loader()};
        return config_test::texts(compile_config(std::move(tree), {read_file}).errors);
    };
    EXPECT_EQ(errors(ddns_section("secret-file: /etc/kea/secret")), "");
    for (const std::string& content :
         {ddns_section("secret-file: /srv/secret"), std::string("{ <?include \"../other\"?> }")}) {
        EXPECT_NE(errors(content).find("a command may not name the file"), std::string::npos);
    }
}

}  // namespace
}  // namespace leasehold
