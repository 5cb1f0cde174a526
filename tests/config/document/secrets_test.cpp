#include "config/document/secrets.h"

#include <algorithm>

#include "tests/config/parsing.h"

namespace leasehold {
namespace {

using config_test::parse;
using config_test::texts;

constexpr std::string_view kSecret = "t0p.S3cret,x";

/// Wrong in some way around a secret, which stands for @.
struct Mistake {
    const char* text;
    int line;
};

std::string written(const char* text) {
    std::string all(text);
    all.replace(all.find('@'), 1, kSecret);
    return all;
}

TEST(ConfigSecrets, AreNotShownAsUnknownKeywords) {
    for (const std::string keywords :
         {"lease-database: {type: postgresql, passwordHunter2x}",
          "lease-database: {type: postgresql, pasword:Hunter2x}",
          "lease-database: {type: postgresql, password: abc,Hunter2x}",
          "lease-database: {type: postgresql, password: abc, Hunter2x: 1}",
          "lease-database: {type: postgresql, password: abc,!Hunter2x}",
          "lease-database: {type: postgresql, password: abc,Hunter2x,Hunter2x}",
          "lease-database:\n    type: postgresql\n    password: abc\n    Hunter2x",
          "lease-database: {type: postgresql}\n  passwordHunter2x:", "cluster: {key: abc,Hunter2x}",
          "control-socket: {socket-type: http, authentication: {clients: [{user: a, Hunter2x}]}}",
          ("hooks-libraries: [{library: libdhcp_legal_log.so, parameters: {password: a, "
           "Hunter2x}}]")}) {
        const auto read = parse("Dhcp4:\n  " + keywords + "\n");
        const std::string said = texts(read.errors) + texts(read.notes);
        EXPECT_NE(said, "") << keywords;
        EXPECT_FALSE(said.contains("Hunter2x")) << said;
    }
    EXPECT_EQ(
        texts(parse("Dhcp4:\n  lease-database: {type: memfile, hots: a}").errors),
        "test.conf:2: Dhcp4/lease-database: unknown keyword in lease-database at column 35; did "
        "you mean 'host'?\n");
    EXPECT_TRUE(
        texts(parse("{\"Dhcp4\": {\"cluster\":\n {\"x\": 1}}}").errors).contains("at column 3"));
}

// A colon, a quote or a comma is missing, or the text is where something else belongs.
TEST(ConfigSecrets, AreInNoMessageWhateverIsWrong) {
    constexpr Mistake kMistakes[] = {
        {"{\"Dhcp4\": {\"lease-database\": {\n\"password\" \"@\" }}}", 2},
        {"{\"Dhcp4\": {\"lease-database\": {\n\"password\", \"@\" }}}", 2},
        {"{\"Dhcp4\": {\"lease-database\": {\n\"password: \"@\" }}}", 2},
        {"{\"Dhcp4\": {\"lease-database\": {\n\"password\": \"x\" \"@\" }}}", 2},
        {"{\"Dhcp4\": {\"lease-database\": {\n\"password\": {\"@\": 1} }}}", 2},
        {"{\"Dhcp4\": {\"lease-database\": \n\"password @\" }}", 2},
        {"Dhcp4:\n  lease-database:\n    type: mysql\n    password @\n", 4},
        {"Dhcp4:\n  lease-database:\n    type: mysql\n    password @\n    user: x\n", 4},
        {"Dhcp4:\n  lease-database:\n    password:@\n    type: mysql\n", 3},
        {"Dhcp4:\n  lease-database:\n    password @\n", 3},
        {"Dhcp4:\n  lease-database: {type: mysql, 'password:@'}\n", 2},
        {"Dhcp4:\n  lease-database:\n    password: *@\n", 3},
        {"Dhcp4:\n  lease-database:\n    password: !@\n", 3},
        {"Dhcp4:\n  lease-database:\n    port: password @\n", 3},
        {"Dhcp4:\n  lease-database:\n    type: mysql\n    pasword:@: x\n", 4},
        {"Dhcp4:\n  lease-database: {type: mysql, 'DB_PASSWORD=@'}\n", 2},
        {"Dhcp4:\n  cluster:\n    key=@\n", 3},
        {"Dhcp4:\n  cluster:\n    seeds: ['http://someone:@@192.0.2.1:x']\n", 3},
    };
    for (const Mistake& mistake : kMistakes) {
        const config_test::Parsed result = parse(written(mistake.text));
        const std::string said = texts(result.errors) + texts(result.notes);
        ASSERT_FALSE(result.errors.empty()) << mistake.text;
        EXPECT_EQ(said.find("S3cret"), std::string::npos) << mistake.text << "\n" << said;
        const bool near = std::ranges::any_of(result.errors, [&](const ConfigProblem& error) {
            return error.line >= 2 && error.line <= mistake.line + 1;
        });
        EXPECT_TRUE(near) << mistake.text << "\n" << said;
    }
}

TEST(ConfigSecrets, AreKnownByTheirKeysInEverySpelling) {
    for (const char* key :
         {"password", "Password", "db_password", "dbPassword", "DBPASSWORD", "password2",
          "password-of-admin", "pasword", "basic-auth-passwrod", "passwd", "db_pass", "secrets",
          "secert", "previous-key", "apiKey", "API_TOKEN", "keys"}) {
        EXPECT_TRUE(names_secret(key)) << key;
    }
    for (const char* key :
         {"", "password-file", "passwordFile", "key-name", "monkey", "street", "bypass", "passive",
          "hw-address", "keyboard", "key_id", "credentials-cache", "tkey-lifetime"}) {
        EXPECT_FALSE(names_secret(key)) << key;
    }
}

TEST(ConfigSecrets, DoNotFollowTheNameOfAFolder) {
    using Found = std::vector<std::string_view>;
    EXPECT_EQ(find_secrets("name: /var/lib/secrets/leases.csv"), Found{});
    EXPECT_EQ(find_secrets("trust-anchor: /run/secrets/ca.pem"), Found{});
    EXPECT_EQ(find_secrets("name: /etc/secret.d/kea-secret-leases.csv"), Found{});
    EXPECT_EQ(find_secrets(R"({"name":"/tmp/lab-4kpw/dhcp4.leases"})"), Found{});
    EXPECT_EQ(find_secrets("url: https://example.org/token/abcdef"), Found{"/abcdef"});
    EXPECT_EQ(find_secrets("url: /hook/token/abcdef"), Found{"/abcdef"});
    EXPECT_EQ(find_secrets("name: /run/db,password/abcdef"), Found{"/abcdef"});
    EXPECT_EQ(find_secrets("name: /run/db?password=abcdef"), Found{"abcdef"});

    ConfigNode database;
    database.keys = {"name", "url"};
    database.children.resize(2);
    database.children[0].text = "/var/lib/secrets/leases.csv";
    database.children[1].text = "/hook/token/abcdef";
    EXPECT_EQ(find_secrets_in_tree(database), std::vector<std::string>{"/abcdef"});
}

TEST(ConfigSecrets, AreFoundInAUrlThatLacksItsColon) {
    EXPECT_EQ(find_secrets("url: http//kea:abcdef@127.0.0.1/"),
              std::vector<std::string_view>{"abcdef"});
}

TEST(ConfigSecrets, MayHaveAnApostropheInAUrl) {
    EXPECT_EQ(find_secrets(R"(url: "http://kea:ab'cdef@192.0.2.1/")"),
              std::vector<std::string_view>{"ab'cdef"});
    EXPECT_TRUE(find_secrets("['http://192.0.2.1:8000/','ops@example.org']").empty());
    EXPECT_EQ(find_secrets("['http://kea:abcdef@192.0.2.1/','ops@example.org']"),
              std::vector<std::string_view>{"abcdef"});
}

TEST(ConfigSecrets, LeaveOtherWordsAsTheyAre) {
    EXPECT_EQ(find_secrets("key-file: /etc/a.pem\nmonkey: banana\npassword: ''\n"
                           "# password without limits\n"),
              std::vector<std::string_view>{});
    EXPECT_EQ(without_secrets("a text, not closed", {""}), "a text, not closed");
    EXPECT_EQ(without_secrets("database kean, kean4, ikean", {"kean"}),
              "database (hidden), kean4, ikean");
}

}  // namespace
}  // namespace leasehold
