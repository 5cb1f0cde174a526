// Where DhcpDdns comes from, and how it fits Dhcp4 and Dhcp6.
#include "tests/config/parsing.h"

namespace leasehold {
namespace {

constexpr auto kNamesDdnsFile =
    "Dhcp4: {dhcp-ddns: {enable-updates: true, config-file: d2/d2.conf}}\n";

config_test::Words ddns_files() {
    return {{"d2/d2.conf", R"(// Kea's comments
{ "DhcpDdns": {
  "ip-address": "127.0.0.1", "port": 53001, /* and its includes */
  <?include "keys.json"?>
  "forward-ddns": { "ddns-domains": [
    { "name": "a.test.", "key-name": "k", "dns-servers": [ { "ip-address": "::1" } ] } ] },
  "reverse-ddns": {} } })"},
            {"d2/keys.json",
             R"("tsig-keys": [ { "name": "k", "algorithm": "HMAC-MD5", "secret-file": "/s" } ],)"},
            {"/s", "AQID\n"}};
}

TEST(ConfigDnsFile, ReadsKeasFileAsItIs) {
    const auto parsed = config_test::parse(kNamesDdnsFile, ddns_files());
    ASSERT_EQ(config_test::texts(parsed.errors), "");
    EXPECT_EQ(parsed.config->dns->forward.at("a.test").servers.at(0).key->secret, (Bytes{1, 2, 3}));
    ASSERT_EQ(parsed.notes.size(), 1U);
    EXPECT_TRUE(parsed.notes[0].text().starts_with("d2/d2.conf:3: DhcpDdns/ip-address: has no"));
    EXPECT_FALSE(parsed.configs.written->root().has("DhcpDdns"));
    EXPECT_EQ(parsed.configs.written->dns_files(),
              (std::vector<std::string>{"d2/d2.conf", "d2/keys.json", "/s"}));
}

TEST(ConfigDnsFile, JoinsOnlyTheLinesOfAWrappedSecret) {
    const std::string full(64, 'A');
    const std::pair<std::string, std::size_t> rows[] = {{full + "\r\nAA==\r\n", 49},
                                                        {"\xef\xbb\xbf" + full + "\nAA==", 49},
                                                        {full + "\n# a note\n", 48},
                                                        {"AAAA\nAAAA\n", 3}};
    for (const auto& [text, size] : rows) {
        auto files = ddns_files();
        files["/s"] = text;
        const auto parsed = config_test::parse(kNamesDdnsFile, files);
        ASSERT_EQ(config_test::texts(parsed.errors), "");
        EXPECT_EQ(parsed.config->dns->forward.at("a.test").servers.at(0).key->secret, Bytes(size));
    }
}

TEST(ConfigDnsFile, ErrorsNameTheFileAndLine) {
    const auto errors_with = [](const std::string& path, const std::string& text) {
        auto files = ddns_files();
        files[path] = text;
        return config_test::errors(kNamesDdnsFile, files);
    };
    EXPECT_EQ(errors_with("/s", "key \"k\" {"),
              "d2/keys.json:1: DhcpDdns/tsig-keys[0]/secret-file: in /s: expected the secret in "
              "base64: in the output of tsig-keygen, that is the text between the quotes after "
              "'secret'\n");
    EXPECT_TRUE(errors_with("d2/d2.conf", "{ \"DhcpDdns\": {\n\"prot\": 1 } }")
                    .starts_with("d2/d2.conf:2: DhcpDdns/prot: unknown keyword"));
    for (const char* other : {"", "*TopSecret", "{ \"DhcpDdns\": 1 }"}) {
        EXPECT_EQ(errors_with("d2/d2.conf", other),
                  "d2/d2.conf: expected the section 'DhcpDdns', as in kea-dhcp-ddns.conf\n");
    }
    EXPECT_EQ(config_test::errors(kNamesDdnsFile),
              "test.conf:1: Dhcp4/dhcp-ddns/config-file: no file 'd2/d2.conf'\n");
}

TEST(ConfigDnsFile, IsTheOnlySourceOfZones) {
    const auto errors_with = [](const std::string& more) {
        return config_test::texts(config_test::parse(kNamesDdnsFile + more, ddns_files()).errors);
    };
    EXPECT_EQ(errors_with("Dhcp6: {dhcp-ddns: {config-file: d2/d2.conf}}\nDhcpDdns: {}"), "");
    EXPECT_EQ(errors_with("Dhcp6: {dhcp-ddns: {config-file: other}}"),
              "test.conf:2: Dhcp6/dhcp-ddns/config-file: differs from the one at test.conf:1: both "
              "families use the same zones, so name one file\n");
    EXPECT_EQ(errors_with("DhcpDdns: {dns-server-timeout: 9}"),
              "test.conf:1: Dhcp4/dhcp-ddns/config-file: there is also a section DhcpDdns at "
              "test.conf:2: keep one of them\n");
}

TEST(ConfigDnsFile, KeaDhcp4SkipsTheSectionUnlessConfigFileNamesItsFile) {
    const auto load = [](const std::string& client) {
        const std::string text = "Dhcp4: {dhcp-ddns: {" + client + "}}\nDhcpDdns: {port: 1}\n";
        const ReadFile read_file = [&](const std::string& path) -> Result<std::string> {
            EXPECT_EQ(path, "/etc/kea/all.conf");
            return text;
        };
        return load_config("/etc/kea/all.conf",
                           {.read_file = read_file, .others = OtherSections::Skip});
    };
    const LoadedConfig skipped = load("");
    EXPECT_FALSE(skipped.configs.process->dns);
    EXPECT_TRUE(skipped.notes.at(0).message.ends_with("name this file in dhcp-ddns/config-file"));
    EXPECT_TRUE(load("config-file: all.conf").configs.process->dns);
}

TEST(ConfigDnsSection, NotesAHalfThatIsMissing) {
    const std::string enabled = "Dhcp6: {dhcp-ddns: {enable-updates: true}}\n";
    const auto notes_have = [](const std::string& text, const char* part) {
        return config_test::notes(text).find(part) != std::string::npos;
    };
    EXPECT_TRUE(notes_have("Dhcp4: {}\nDhcpDdns: {tsig-keys: []}", "has no effect until"));
    EXPECT_TRUE(notes_have(enabled, "requests go to kea-dhcp-ddns, which confirms nothing"));
    EXPECT_TRUE(notes_have(enabled + "DhcpDdns: {forward-ddns: {}}", "no name gets into DNS"));
    EXPECT_EQ(config_test::notes("Dhcp4: {}\nDhcpDdns: {}"), "");
    EXPECT_FALSE(config_test::loaded6(enabled + "DhcpDdns: {}").dns);
}

TEST(ConfigDnsSection, RefusesGssTsigOutsideDhcpDdnsOnlyIfUpdatesAreEnabled) {
    const std::string enabled = "Dhcp6: {dhcp-ddns: {enable-updates: true}}\n";
    const std::string dhcp = "Dhcp4: {hooks-libraries: [{library: libdhcp_gss_tsig.so}]}\n";
    EXPECT_EQ(config_test::texts(config_test::parse(dhcp).errors), "");
    EXPECT_NE(config_test::errors(enabled + dhcp).find("move this entry"), std::string::npos);
}

}  // namespace
}  // namespace leasehold
