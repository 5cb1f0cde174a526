// control-sockets, control-socket and Control-agent: where commands are taken, and from whom.
#include <algorithm>

#include "tests/config/parsing.h"

namespace leasehold {
namespace {

using config_test::errors;
using config_test::loaded;
using config_test::notes;
using config_test::parse;
using config_test::texts;
using Type = ControlSocketConfig::Type;

config_test::Settings with_sockets(const std::string& list, const config_test::Words& files = {}) {
    return loaded("{\"Dhcp4\": {\"control-sockets\": [" + list + "]}}", files);
}

std::string errors_of(const std::string& list, const config_test::Words& files = {}) {
    return errors("{\"Dhcp4\": {\"control-sockets\": [" + list + "]}}", files);
}

TEST(ConfigControl, ReadsEveryKindOfSocket) {
    const config_test::Settings config = with_sockets(R"(
        { "socket-type": "unix", "socket-name": "/run/kea/kea4-ctrl-socket" },
        { "socket-type": "http" },
        { "socket-type": "http", "socket-address": "::1", "socket-port": 8001 },
        { "socket-type": "https", "socket-port": 8002, "trust-anchor": "ca.pem",
          "cert-file": "me.pem", "key-file": "me.key", "cert-required": false })");
    ASSERT_EQ(config.control_sockets.size(), 4U);
    EXPECT_EQ(config.control_sockets[0].path, "/run/kea/kea4-ctrl-socket");
    EXPECT_EQ(config.control_sockets[1].type, Type::Http);
    EXPECT_EQ(config.control_sockets[1].address.text(), "127.0.0.1");
    EXPECT_EQ(config.control_sockets[1].port, 8000);
    EXPECT_EQ(config.control_sockets[2].address.text(), "::1");
    EXPECT_EQ(config.control_sockets[2].port, 8001);
    EXPECT_EQ(config.control_sockets[3].type, Type::Https);
    EXPECT_EQ(config.control_sockets[3].key_file, "me.key");
    EXPECT_FALSE(config.control_sockets[3].cert_required);
}

TEST(ConfigControl, TakesTheOldKeyword) {
    const config_test::Settings config = loaded(
        R"({"Dhcp4": {"control-socket": {"socket-type": "unix", "socket-name": "/run/k"}}})");
    ASSERT_EQ(config.control_sockets.size(), 1U);
    EXPECT_EQ(config.control_sockets[0].path, "/run/k");
    EXPECT_NE(errors(R"({"Dhcp4": {
        "control-socket": {"socket-type": "unix", "socket-name": "/run/k"}, "control-sockets": []}})")
                  .find("older name"),
              std::string::npos);
}

TEST(ConfigControl, ReadsWhoMaySendCommands) {
    const config_test::Settings config = with_sockets(
        R"({ "socket-type": "http", "authentication": {
        "type": "basic", "realm": "l\u00e4ases", "directory": "/etc/kea", "clients": [
            { "user": "admin", "password": "1234" },
            { "user-file": "who", "password-file": "/secret" },
            { "password-file": "both" } ] } })",
        {{"/etc/kea/who", "stork\n"}, {"/secret", "a b\n"}, {"/etc/kea/both", "uptime:5:6\n"}});
    ASSERT_EQ(config.control_sockets.size(), 1U);
    EXPECT_EQ(config.control_sockets[0].realm, "l\xc3\xa4\x61ses");
    const std::vector<ControlClient> clients{
        {"admin", "1234"}, {"stork", "a b"}, {"uptime", "5:6"}};
    EXPECT_EQ(config.control_sockets[0].clients, clients);
}

TEST(ConfigControl, ReadsRoles) {
    const config_test::Settings config = with_sockets(R"(
        { "socket-type": "unix", "socket-name": "a", "role": "operator" },
        { "socket-type": "http", "role": "read-only", "authentication": { "clients": [
            { "user": "grafana", "password": "1234" },
            { "user": "ops", "password": "1234", "role": "Admin" } ] } })");
    ASSERT_EQ(config.control_sockets.size(), 2U);
    EXPECT_EQ(config.control_sockets[0].role, Role::Operator);
    const std::vector<ControlClient> clients{{"grafana", "1234", Role::ReadOnly},
                                             {"ops", "1234", Role::ReadOnly}};
    EXPECT_EQ(config.control_sockets[1].clients, clients);
    EXPECT_NE(errors_of(R"({ "socket-type": "unix", "socket-name": "a", "role": "root" })")
                  .find("read-only"),
              std::string::npos);
}

TEST(ConfigControl, GivesAUserTheLowerOfItsRoleAndThatOfItsSocket) {
    const std::string text = R"(Dhcp4: {control-sockets: [{socket-type: http, role: operator,
        authentication: {clients: [{user: a, password: x, role: admin},
                                   {user: b, password: x, role: read-only}]}}]})";
    const std::vector<ControlClient> clients{{"a", "x", Role::Operator},
                                             {"b", "x", Role::ReadOnly}};
    EXPECT_EQ(loaded(text).control_sockets.at(0).clients, clients);
    EXPECT_NE(notes(text).find("clients[0]/role: counts as 'operator'"), std::string::npos);
}

// Who writes "authentication" does not want everybody in.
TEST(ConfigControl, RefusesWhatWouldLetEverybodyIn) {
    for (const std::string clients : {"", R"("clients": [])"}) {
        EXPECT_NE(errors_of(R"({ "socket-type": "http", "authentication": {)" + clients + "} }")
                      .find("would let everybody in"),
                  std::string::npos);
    }
    EXPECT_NE(errors_of(R"({ "socket-type": "http", "authentication": {
                  "clients": [ { "password": "1234" } ] } })")
                  .find("expected a user's name"),
              std::string::npos);
    EXPECT_NE(errors_of(R"({ "socket-type": "http", "authentication": {
                  "clients": [ { "user": "a", "password-file": "gone" } ] } })")
                  .find("no file 'gone'"),
              std::string::npos);
}

TEST(ConfigControl, SaysOnceWhatIsWrongWithAFileOfUserAndPassword) {
    const std::string socket = R"({ "socket-type": "http", "authentication": {
        "clients": [ { "password-file": "both" } ] } })";
    const std::string place =
        "test.conf:2: Dhcp4/control-sockets[0]/authentication/clients[0]/password-file: ";
    EXPECT_EQ(errors_of(socket), place + "no file 'both'\n");
    EXPECT_EQ(errors_of(socket, {{"both", "secret\n"}}),
              place + "expected 'user:password' in the file, since no 'user' stands beside it\n");
}

std::string with_client(const std::string& client) {
    return R"({ "socket-type": "http", "authentication": { "clients": [ )" + client + " ] } }";
}

TEST(ConfigControl, ReadsFilesOfUsersAndPasswordsAsEditorsSaveThem) {
    const std::string client = with_client(R"({ "user-file": "/u", "password-file": "/p" })");
    for (const std::string end : {"", "\n", "\r\n", "\r", "\n# since May\n"}) {
        for (const std::string mark : {"", "\xef\xbb\xbf"}) {
            const config_test::Settings config = with_sockets(
                client, {{"/u", mark + "b\xc3\xa4r" + end}, {"/p", mark + "a b" + end}});
            EXPECT_EQ(config.control_sockets.at(0).clients,
                      (std::vector<ControlClient>{{"b\xc3\xa4r", "a b"}}));
        }
    }
}

// Python's requests sends passwords in Latin-1, and the first release took such files.
TEST(ConfigControl, TakesAPasswordFileInLatin1WithANote) {
    const std::string socket = with_client(R"({ "user": "a", "password-file": "/p" })");
    const auto read =
        parse(R"({"Dhcp4": {"control-sockets": [)" + socket + "]}}", {{"/p", "p\xe4ss\n"}});
    ASSERT_NE(read.config, nullptr) << texts(read.errors);
    EXPECT_EQ(read.config->control_sockets.at(0).clients.at(0).password, "p\xe4ss");
    EXPECT_NE(texts(read.notes).find("/p: the file is not in UTF-8"), std::string::npos);
}

// Each of them would be another password than was meant, or none.
TEST(ConfigControl, RefusesPasswordsThatNobodyMeans) {
    const std::string of_file = R"({ "user": "a", "password-file": "/p" })";
    struct Wrong {
        std::string client, file, says;
    };
    const Wrong all[] = {
        {of_file, "", "/p: the file is empty"},
        {of_file, "\xef\xbb\xbf \r\n", "/p: the file is empty"},
        {of_file, "\n\nsecret\n", "/p: the first line counts, and it is empty"},
        {of_file, std::string("\xff\xfes\0e\0", 6), "/p: the file is saved as UTF-16"},
        {of_file, std::string("s\0e\0", 4), "/p: the file is saved as UTF-16"},
        {R"({ "password-file": "/p" })", "a:\n", "is empty, which would let in"},
        {R"({ "user": "a", "password-file": "" })", "", "expected the name of a file"},
        {R"({ "user": "a", "password": "*****" })", "", "was hidden by config-get"},
    };
    for (const Wrong& wrong : all) {
        const std::string said = errors_of(with_client(wrong.client), {{"/p", wrong.file}});
        EXPECT_NE(said.find(wrong.says), std::string::npos) << wrong.says << "\n" << said;
        EXPECT_NE(said.find("test.conf:1: Dhcp4/control-sockets[0]/authentication/clients[0]/pass"),
                  std::string::npos)
            << said;
    }
}

TEST(ConfigControl, NotesWhatMayKeepAClientOutOrLetOthersIn) {
    struct Odd {
        std::string client, says;
    };
    const Odd all[] = {
        {R"({ "user": "a" })", "clients[0]: has no password: whoever knows the name 'a'"},
        {R"({ "user": "a", "password": "" })", "clients[0]: has no password"},
        {R"({ "user": "a", "password": "$2y$05$abc" })", "password: looks like a hash"},
        {R"({ "user": "a", "password": "${API_PASSWORD}" })", "password: is a placeholder"},
        {R"({ "user": "a", "password": "{{ vault.api }}" })", "password: is a placeholder"},
        {R"({ "user": "a ", "password": "secret" })", "user: begins or ends with a blank"},
        {R"({ "user": "a", "password": "secret " })", "password: begins or ends with a blank"},
        {R"({ "user": "a", "password": "sec\u00a0ret" })", "password: has a no-break space"},
        {R"({ "user": "a", "password-file": "/p" })", "/p: the blanks around the text do not"},
    };
    for (const Odd& odd : all) {
        const auto read = config_test::parse(
            "{\"Dhcp4\": {\"control-sockets\": [" + with_client(odd.client) + "]}}",
            {{"/p", "secret \n"}});
        EXPECT_NE(read.config, nullptr) << odd.client;
        EXPECT_NE(texts(read.notes).find(odd.says), std::string::npos) << texts(read.notes);
    }
}

// Kea's library knows more rules than there are roles. Nobody may gain rights by the move.
TEST(ConfigControl, MakesUsersReadOnlyWhereKeaLimitedThem) {
    const auto read = [](const std::string& role) {
        return loaded(
                   "Dhcp4: {hooks-libraries: [{library: /lib/libdhcp_rbac.so}], control-sockets: "
                   "[{socket-type: http, " +
                   role +
                   "authentication: {accounts: true, clients: [{user: a, password: b}, {user: c, "
                   "password: d, role: admin}]}}]}")
            .control_sockets.at(0);
    };
    EXPECT_EQ(read("").clients,
              (std::vector<ControlClient>{{"a", "b", Role::ReadOnly}, {"c", "d", Role::Admin}}));
    EXPECT_EQ(read("").role, Role::Admin) << "accounts keep their roles";
    EXPECT_EQ(read("role: operator, ").clients.at(0).role, Role::Operator);
}

TEST(ConfigControl, FindsRbacWhicheverSectionNamesIt) {
    const std::string rbac = "hooks-libraries: [{library: libdhcp_rbac.so}]";
    for (const std::string& text :
         {"Dhcp4: {control-socket: {socket-type: http}, " + rbac + "}",
          "Dhcp4: {control-sockets: [{socket-type: http}]}\nDhcp6: {" + rbac + "}",
          "Dhcp4: {}\nControl-agent: {" + rbac + "}"}) {
        EXPECT_EQ(loaded(text).control_sockets.at(0).role, Role::ReadOnly) << text;
    }
}

TEST(ConfigControl, LeavesOnlyMonitoringToHostsWithoutCredentials) {
    const auto is_limited = [](const std::string& keywords) {
        return loaded("Dhcp4: {control-sockets: [{socket-type: http, " + keywords + "}]}")
            .control_sockets.at(0)
            .only_monitoring;
    };
    const std::string open = "socket-address: '::', ";
    const std::string tls = open + "trust-anchor: t, cert-file: c, key-file: k";
    EXPECT_TRUE(is_limited("socket-address: 0.0.0.0"));
    EXPECT_TRUE(is_limited(tls + ", cert-required: false"));
    EXPECT_FALSE(is_limited(tls));
    EXPECT_FALSE(is_limited("socket-address: '::1'"));
    EXPECT_FALSE(is_limited(open + "role: admin"));
    EXPECT_FALSE(is_limited(open + "authentication: {accounts: true}"));
    const std::string agent = "Dhcp4: {}\nControl-agent: {http-host: 192.0.2.1";
    EXPECT_TRUE(loaded(agent + "}").control_sockets.at(0).only_monitoring);
    EXPECT_EQ(loaded(agent + ", role: operator}").control_sockets.at(0).role, Role::Operator);
}

TEST(ConfigControl, ServesTlsWhereCertificatesAreNamed) {
    EXPECT_NE(errors_of(R"({ "socket-type": "https" })").find("https needs"), std::string::npos);
    EXPECT_NE(errors_of(R"({ "socket-type": "http", "cert-file": "me.pem" })").find("all of them"),
              std::string::npos);
    const config_test::Settings config =
        with_sockets(R"({ "socket-type": "http", "trust-anchor": "ca.pem",
                                            "cert-file": "me.pem", "key-file": "me.key" })");
    EXPECT_EQ(config.control_sockets.at(0).type, Type::Https);
}

TEST(ConfigControl, RefusesWhatCannotBeOpened) {
    struct Wrong {
        std::string socket, says;
    };
    const Wrong all[] = {
        {R"({ "socket-name": "/run/k" })", "needs 'socket-type'"},
        {R"({ "socket-type": "unix" })", "needs 'socket-name'"},
        {R"({ "socket-type": "unix", "socket-name": "/run/k", "socket-port": 8000 })",
         "socket-port: is for http and https"},
        {R"({ "socket-type": "unix", "socket-name": "/)" + std::string(107, 'x') + "\" }",
         "at most 107 octets, got 108"},
        {R"({ "socket-type": "http", "socket-name": "/run/k" })", "is for a unix socket"},
        {R"({ "socket-type": "http", "socket-address": "localhost" })", "socket-address: "},
        {R"({ "socket-type": "http" }, { "socket-type": "http", "socket-port": 8000 })",
         "a second time"},
        {R"({ "socket-type": "http", "http-headers": [ { "name": "X Y", "value": "" } ] })",
         "expected the name of an HTTP header"},
        {R"({ "socket-type": "http", "http-headers": [ { "name": "X", "value": "a\nb" } ] })",
         "without control characters"},
    };
    for (const Wrong& wrong : all) {
        EXPECT_NE(errors_of(wrong.socket).find(wrong.says), std::string::npos)
            << wrong.socket << "\n"
            << errors_of(wrong.socket);
    }
}

// Kea 2 had a control agent, with a section of its own in the file.
TEST(ConfigControl, MapsAControlAgentToControlSockets) {
    const std::string text = R"({ "Dhcp4": {}, "Control-agent": {
        "http-host": "192.0.2.5", "http-port": 8001, "role": "admin", "control-sockets": {
            "dhcp4": { "comment": "main", "socket-type": "unix", "socket-name": "/run/kea4" } } } })";
    const config_test::Settings config = loaded(text);
    ASSERT_EQ(config.control_sockets.size(), 2U);
    EXPECT_EQ(config.control_sockets[0].address.text(), "192.0.2.5");
    EXPECT_EQ(config.control_sockets[0].port, 8001);
    EXPECT_EQ(config.control_sockets[1].path, "/run/kea4");
    EXPECT_EQ(notes(text),
              "test.conf:1: Control-agent: there is no control agent: this frontend itself takes "
              "commands at 192.0.2.5 port 8001 and /run/kea4, as control-sockets in Dhcp4 would "
              "say\n");
}

/// A pair, of which this server is "a"; `own`: what its entry says besides.
std::string pair_of(const std::string& relationship, const std::string& own,
                    const std::string& sockets = "") {
    return R"({"Dhcp4": {"lease-database": {"type": "postgresql", "name": "l", "user": "u"},)" +
           sockets + R"("hooks-libraries": [{"library": "libdhcp_ha.so", "parameters": {
        "high-availability": [{"this-server-name": "a", "mode": "load-balancing", )" +
           relationship + R"("peers": [
            {"name": "b", "url": "http://192.0.2.2:8005/", "role": "secondary"},
            {"name": "a", "role": "primary", )" +
           own + "}]}]}}]}}";
}

// Kea's dedicated listener: partners and scripts send a server its commands there.
TEST(ConfigControl, TakesHaCommandsAtTheServersOwnUrl) {
    const std::string url = R"("url": "http://192.0.2.1:8005/")";
    const auto plain = loaded(pair_of("", url)).control_sockets;
    ASSERT_EQ(plain.size(), 1U);
    EXPECT_EQ(plain[0].type, ControlSocketConfig::Type::Http);
    EXPECT_EQ(plain[0].address.text(), "192.0.2.1");
    EXPECT_EQ(plain[0].port, 8005);
    EXPECT_TRUE(plain[0].restricted);
    for (const char* open : {"192.0.2.1", "a.example"}) {
        const std::string text = pair_of(R"("restrict-commands": false, )",
                                         R"("url": "http://)" + std::string(open) + R"(:8005/")");
        EXPECT_TRUE(loaded(text).control_sockets.at(0).only_monitoring) << open;
    }
    const auto guarded = loaded(pair_of(R"("restrict-commands": false, "trust-anchor": "t",
        "cert-file": "c", "key-file": "k", "require-client-certs": false, )",
                                        R"("url": "https://192.0.2.1:8005/", "cert-file": "own",
        "basic-auth-user": "foo", "basic-auth-password": "bar")"))
                             .control_sockets;
    ASSERT_EQ(guarded.size(), 1U);
    EXPECT_EQ(guarded[0].type, ControlSocketConfig::Type::Https);
    EXPECT_EQ(guarded[0].cert_file, "own");
    EXPECT_EQ(guarded[0].key_file, "k");
    EXPECT_FALSE(guarded[0].cert_required);
    EXPECT_FALSE(guarded[0].restricted);
    EXPECT_FALSE(guarded[0].only_monitoring);
    EXPECT_EQ(guarded[0].clients, (std::vector<ControlClient>{{"foo", "bar"}}));
    // Where a control socket listens already, it takes these commands too.
    const std::string everywhere = R"("control-sockets": [{"socket-type": "http",
        "socket-address": "0.0.0.0", "socket-port": 8005}], )";
    EXPECT_EQ(loaded(pair_of("", url, everywhere)).control_sockets.size(), 1U);
    EXPECT_NE(errors(pair_of("", R"("url": "https://192.0.2.1:8005/")")).find("https needs"),
              std::string::npos);
}

TEST(ConfigControl, UsesTlsAtTheOwnUrlWheneverCertificatesAreGiven) {
    const std::string url = R"("url": "http://192.0.2.1:8005/")";
    const std::string files = R"("trust-anchor": "t", "cert-file": "c", "key-file": "k", )";
    for (const std::string& text : {pair_of(files, url), pair_of("", files + url)}) {
        const ControlSocketConfig socket = loaded(text).control_sockets.at(0);
        EXPECT_EQ(socket.type, Type::Https);
        EXPECT_TRUE(socket.cert_required);
    }
    // Kea's way to exempt one peer.
    const std::string none = R"("trust-anchor": "", "cert-file": "", "key-file": "", )";
    EXPECT_EQ(loaded(pair_of(files, none + url)).control_sockets.at(0).type, Type::Http);
    EXPECT_NE(errors(pair_of(R"("cert-file": "c", )", url)).find("TLS needs"), std::string::npos);
}

TEST(ConfigControl, LetsNoControlSocketWeakenTheOwnUrlSilently) {
    const std::string url = R"("url": "http://192.0.2.1:8005/")";
    const std::string files = R"("trust-anchor": "t", "cert-file": "c", "key-file": "k", )";
    const auto socket = [](const std::string& more) {
        return R"("control-sockets": [{)" + more +
               R"("socket-type": "http", "socket-address": "0.0.0.0", "socket-port": 8005}], )";
    };
    EXPECT_NE(errors(pair_of(files, url, socket(""))).find("asks for TLS"), std::string::npos);
    EXPECT_NE(notes(pair_of(files, url, socket(files + R"("cert-required": false, )")))
                  .find("asks for no certificate"),
              std::string::npos);
    const std::string user = R"("basic-auth-user": "a", "basic-auth-password": "b", )";
    EXPECT_NE(notes(pair_of("", user + url, socket(""))).find("asks for no password"),
              std::string::npos);
}

// As in Kea, and in the first release.
TEST(ConfigControl, AsksForNoPasswordOfAPeerThatNamesNoUser) {
    const std::string text =
        pair_of("", R"("url": "http://192.0.2.1:8005/", "basic-auth-password": "bar")");
    EXPECT_EQ(loaded(text).control_sockets.at(0).clients, std::vector<ControlClient>());
    EXPECT_NE(notes(text).find("basic-auth-password: has no effect"), std::string::npos);
}

TEST(ConfigDocument, IsTheSameForFilesThatSayTheSame) {
    const config_test::Settings json = loaded(R"({ "Dhcp4": { // a comment
        "valid-lifetime": 4000, "user-context": { "b": [1, 2.5, null, "3"], "a": true },
        "subnet4": [ { "id": 1, "subnet": "192.0.2.0/24", "comment": "12" } ] } })");
    const config_test::Settings yaml = loaded(
        "Dhcp4:\n"
        "  subnet4: [{subnet: 192.0.2.0/24, comment: 12, id: 1}]\n"
        "  user-context: {a: true, b: [1, 2.5, null, '3']}\n"
        "  valid-lifetime: 4000\n");
    EXPECT_EQ(json.document,
              R"({"Dhcp4":{"subnet4":[{"comment":"12","id":1,"subnet":"192.0.2.0/24"}],)"
              R"("user-context":{"a":true,"b":[1,2.5,null,"3"]},"valid-lifetime":4000}})");
    EXPECT_EQ(yaml.document, json.document);
}

TEST(ConfigDocument, WritesNumbersAsJsonHasThem) {
    EXPECT_EQ(
        loaded("Dhcp4: {user-context: {a: [.5, 1., 0.50, 007, 007.5, 1e3, +1, .inf]}}\n").document,
        R"({"Dhcp4":{"user-context":{"a":[0.5,1,0.5,7,7.5,1000,"+1",".inf"]}}})");
}

TEST(ConfigDocument, WritesTextsThatJsonHasToEscape) {
    EXPECT_EQ(loaded("Dhcp4: {comment: \"a\\tb\\\"c\\\\\"}\n").document,
              R"({"Dhcp4":{"comment":"a\tb\"c\\"}})");
}

}  // namespace
}  // namespace leasehold
